//! The words of a rendered comment, for the browser, which has no Markdown parser.

/// These do not separate words.
const INLINE_TAGS: [&str; 12] = ["a", "code", "del", "em", "ins", "kbd", "mark", "s", "span", "strong", "sub", "sup"];

/// The ampersand comes last, so that nothing is unescaped twice.
const ENTITIES: [(&str, &str); 5] = [("&lt;", "<"), ("&gt;", ">"), ("&quot;", "\""), ("&nbsp;", " "), ("&amp;", "&")];

/// Returns the text of HTML that the server has written. The result is plain text, and must not be inserted as HTML.
pub fn strip_tags(html: &str) -> String {
    let (mut text, mut rest) = (String::new(), html);
    while let Some((before, tag)) = rest.split_once('<') {
        let (tag, after) = tag.split_once('>').unwrap_or_default();
        let name = tag.trim_start_matches('/').split(' ').next().unwrap_or_default();
        text.push_str(before);
        if name == "img" {
            let alt = tag.split_once(" alt=\"").and_then(|(_, value)| value.split('"').next());
            text.push_str(alt.filter(|alt| !alt.is_empty()).unwrap_or(crate::comment_pictures::DESCRIPTION));
        }
        if !INLINE_TAGS.contains(&name) {
            text.push(' ');
        }
        rest = after;
    }
    ENTITIES.into_iter().fold(text + rest, |text, (entity, character)| text.replace(entity, character))
}
