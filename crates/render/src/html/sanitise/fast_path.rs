//! The sanitiser's fast path: checks HTML against the allow list without building a DOM, which costs as much as all the rendering.
//!
//! It accepts only the writer's own spelling: tags closed in order, every attribute quoted. No allowed element changes how a browser parses
//! its content, as `script`, `style` or `svg` would, so a browser sees the same tags as this scan.

use super::{TAGS, is_allowed};

/// Elements without an end tag.
const VOID: [&str; 4] = ["br", "hr", "img", "input"];

/// Returns true if the HTML is certainly clean. False means that it needs the full sanitiser.
pub fn is_clean(html: &str) -> bool {
    let (mut open, mut rest) = (Vec::new(), html);
    while let Some((_, tag)) = split(rest, b'<') {
        // The writer escapes `<` and `>` in attributes, as the full sanitiser does.
        let Some((tag, behind)) = split(tag, b'>').filter(|(tag, _)| !tag.contains('<')) else { return false };
        rest = behind;
        if let Some(name) = tag.strip_prefix('/') {
            if open.pop() != Some(name) {
                return false;
            }
            continue;
        }
        let (name, attributes) = split(tag, b' ').unwrap_or((tag, ""));
        // Authors nest their own elements freely, and a browser mends some nestings by closing what is around them.
        if attributes.starts_with("class=\"html") || !TAGS.contains(&name) || !are_attributes_clean(name, attributes) {
            return false;
        }
        if !VOID.contains(&name) {
            open.push(name);
        }
    }
    open.is_empty()
}

/// Like `split_once`, whose searcher takes longer to set up than these few bytes take to read.
fn split(text: &str, sign: u8) -> Option<(&str, &str)> {
    let at = text.bytes().position(|byte| byte == sign)?;
    Some((&text[..at], &text[at + 1..]))
}

/// Returns whether all attributes are allowed and written as `key="value"`, separated by single spaces.
fn are_attributes_clean(element: &str, mut attributes: &str) -> bool {
    while !attributes.is_empty() {
        let Some((key, behind)) = split(attributes, b'=') else { return false };
        let Some((value, behind)) = behind.strip_prefix('"').and_then(|quoted| split(quoted, b'"')) else { return false };
        if !is_allowed(element, key, value) || (key == "href" && !is_unambiguous(value)) {
            return false;
        }
        attributes = match behind.strip_prefix(' ') {
            Some(next) if !next.is_empty() => next,
            _ if behind.is_empty() => behind,
            _ => return false,
        };
    }
    true
}

/// Returns whether a URL's scheme can be read without decoding or normalising it. This only narrows the allow list.
///
/// A browser takes everything before the first colon as the scheme, ignoring white space, unless `/`, `?` or `#` comes first. An entity
/// could hide a colon.
fn is_unambiguous(address: &str) -> bool {
    let known = ["http://", "https://", "mailto:"].iter().any(|scheme| address.starts_with(scheme));
    let first = address.split(['/', '?', '#']).next().unwrap_or_default();
    known || !first.contains([':', '&', '\\'])
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::super::AMMONIA;
    use super::*;

    #[test]
    fn the_writers_output_takes_the_fast_path() {
        for html in [
            "",
            "text &amp; more",
            "<p data-b=\"0-3\"><span data-s=\"0\">one</span><br>two</p>\n",
            "<ul><li class=\"task\"><input type=\"checkbox\" disabled=\"\" checked=\"\"> done</li></ul>",
            "<a href=\"#section\" class=\"anchor\" aria-label=\"Link to this section\"></a>",
            "<a href=\"docs/other.md?a=b:c&amp;d#e\" rel=\"noopener nofollow\">there</a><a href=\"mailto:a@example.org\">mail</a>",
            "<table class=\"source-diff\"><tbody><tr class=\"del\" id=\"change-1\"><td data-s=\"0\"><del>a</del></td></tr>\n</tbody></table>",
            "<table><tbody><tr class=\"fold\"><td colspan=\"4\">… 9 unchanged lines …</td></tr></tbody></table>",
        ] {
            assert!(is_clean(html), "{html}");
        }
    }

    #[test]
    fn other_html_does_not_take_the_fast_path() {
        for html in [
            "<script>alert(1)</script>",
            "<SCRIPT></SCRIPT>",
            "<p",
            "<p>",
            "</p>",
            "<p></div>",
            "<!-- -->",
            "<p/>",
            "<p onclick=\"alert(1)\"></p>",
            "<p style=\"color: red\"></p>",
            "<p id=a></p>",
            "<p id='a'></p>",
            "<p id=\"a\"onclick=\"alert(1)\"></p>",
            "<p id=\"a\" ></p>",
            "<p\nonclick=\"alert(1)\"></p>",
            "<p id=\"a>b\"></p>",
            "<a href=\"<p title=\"></a>",
            "<a href=\"javascript:alert(1)\"></a>",
            "<a href=\" javascript:alert(1)\"></a>",
            "<a href=\"java&#115;cript&colon;alert(1)\"></a>",
            "<a href=\"data:text/html,x\"></a>",
            "<div href=\"https://example.org\"></div>",
            "<img src=\"https://example.org/a.png\">",
            "<img src=\"data:image/svg+xml;base64,AAAA\">",
            "<a href=\"data:image/png;base64,AAAA\"></a>",
            "<input type=\"text\">",
            "<svg></svg>",
        ] {
            assert!(!is_clean(html), "{html}");
            assert!(!AMMONIA.clean(html).to_string().contains("data:"), "{html}");
        }
    }

    proptest! {
        #[test]
        fn ammonia_removes_nothing_that_the_fast_path_accepts(
            pieces in prop::collection::vec(prop::sample::select(vec![
                "<p>", "</p>", "<em>", "</em>", "<a href=\"", "https://a", "java", "script:", "\">", "</a>", "<", ">", "\"", " ", "=", "x", "&lt;",
                "<script>", "</script>", "<p title=\"", "\" onclick=\"", "<br>", "<!--", "-->", "/", "&#58;", "\t",
            ]), 0..12),
        ) {
            let html = pieces.concat();
            if is_clean(&html) {
                let cleaned = AMMONIA.clean(&html).to_string();
                // Ammonia may close and repeat tags as a browser would, but must not remove a tag, an attribute or a URL.
                for kind in ["<", "=\"", "script:"] {
                    let count = |html: &str| html.matches(kind).count();
                    prop_assert!(count(&cleaned) >= count(&html), "{} became {}", html, cleaned);
                }
            }
        }
    }
}
