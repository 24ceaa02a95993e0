//! A comment without its markup, for places that show only text.

use model::comment_pictures::{DESCRIPTION, without_cut_picture};
use pulldown_cmark::{Event, TagEnd};

use crate::parse::markdown::{Events, plain_text};

/// Returns the words of a comment as plain text, or its source if it has neither words nor a picture.
///
/// A mention becomes the name, and each block a line.
pub fn strip_markup(markdown: &str) -> String {
    let (mut words, mut fallback) = (String::new(), markdown);
    for (event, _) in Events::new(without_cut_picture(markdown)) {
        if matches!(event, Event::End(TagEnd::Image)) {
            fallback = DESCRIPTION;
        }
        let line_break = if words.ends_with('\n') { "" } else { "\n" };
        words.push_str(match &event {
            // In a comment, `Vec<u8>` is likelier than a tag.
            Event::Html(text) | Event::InlineHtml(text) => text,
            Event::End(TagEnd::Emphasis | TagEnd::Strong | TagEnd::Strikethrough | TagEnd::Link) => "",
            Event::End(TagEnd::TableCell | TagEnd::Image) => " ",
            Event::End(_) => line_break,
            Event::Start(tag) if matches!(tag.to_end(), TagEnd::List(_)) => line_break,
            event => plain_text(event).unwrap_or_default(),
        });
    }
    if words.trim().is_empty() { fallback.to_owned() } else { words.trim().to_owned() }
}

#[cfg(test)]
mod tests {
    use model::sentence::{strip_tags, truncate_quote};

    use super::strip_markup;

    #[test]
    fn the_server_and_the_browser_find_the_same_words() {
        for (markdown, words) in [
            ("Is **60** too *early*?", "Is 60 too early?"),
            ("2 * 3 < 7 & `&lt;` in [the \"log\"](https://example.org/?a=1&b=2)", "2 * 3 < 7 & &lt; in the \"log\""),
            ("One.\n\n* Two\n  * Three\n* Four", "One. Two Three Four"),
        ] {
            assert_eq!(truncate_quote(&strip_markup(markdown), 100), words);
            assert_eq!(truncate_quote(&strip_tags(&crate::comment(markdown)), 100), words);
        }
    }

    #[test]
    fn a_picture_is_named_and_its_address_never_shows() {
        let address = format!("/pictures/{}-80x80.png", "a".repeat(64));
        for (start, words) in [("See:\n\n![Picture]", "See: Picture"), ("![]", "Picture"), ("![Flow]", "Flow")] {
            let markdown = format!("{start}({address})");
            assert_eq!(truncate_quote(&strip_markup(&markdown), 100), words);
            assert_eq!(truncate_quote(&strip_tags(&crate::comment(&markdown)), 100), words);
        }
        assert_eq!(strip_markup("See:\n\n![Picture](/pictures/aaa"), "See:");
    }

    #[test]
    fn each_block_is_a_line() {
        assert_eq!(strip_markup("# One\n\nTwo\nthree\n\n* Four\n* Five\n"), "One\nTwo three\nFour\nFive");
    }
}
