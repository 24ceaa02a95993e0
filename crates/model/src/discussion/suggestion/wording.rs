//! The words that stand for an edit's Markdown markers, for people who do not read those.

const FORMATS: [(&str, &str); 6] =
    [("**", "bold"), ("__", "bold"), ("~~", "strikethrough"), ("*", "italics"), ("_", "italics"), ("`", "code")];

/// Describes an edit that only adds or removes one pair of markers.
pub fn format_change(old: &str, new: &str) -> Option<String> {
    let (is_added, words, marked) = if old.len() < new.len() { (true, old, new) } else { (false, new, old) };
    if words.is_empty() {
        return None;
    }
    let inside = |open: &str| marked.strip_prefix(open)?.strip_prefix(words);
    let address = inside("[").and_then(|rest| rest.strip_prefix("](")?.strip_suffix(')')).filter(|address| !address.contains([' ', '\n']));
    if let Some(address) = address {
        return Some(if is_added { format!("Link “{words}” to {address}") } else { format!("Remove the link from “{words}”") });
    }
    let (_, name) = FORMATS.iter().find(|(marker, _)| inside(marker) == Some(*marker))?;
    Some(if is_added { format!("Format “{words}” as {name}") } else { format!("Remove {name} from “{words}”") })
}

/// A template's prompt is a comment, and leaves the text with the suggestion that answers it.
pub fn without_comment_marks(removed: &str) -> &str {
    let comment = removed.trim().strip_prefix("<!--").and_then(|rest| rest.strip_suffix("-->")).filter(|words| !words.contains("-->"));
    comment.map_or(removed, |words| words.trim().trim_start_matches("Prompt: "))
}

#[cfg(test)]
mod tests {
    use super::{format_change, without_comment_marks};

    #[test]
    fn only_a_pure_change_of_format_is_named() {
        for (old, new, named) in [
            ("the book", "**the book**", Some("Format “the book” as bold")),
            ("*a*", "a", Some("Remove italics from “a”")),
            ("a", "[a](https://example.com)", Some("Link “a” to https://example.com")),
            ("[a](b)", "a", Some("Remove the link from “a”")),
            ("a", "[a](b) not (c)", None),
            ("a", "**a b**", None),
            ("", "****", None),
        ] {
            assert_eq!(format_change(old, new).as_deref(), named);
        }
    }

    #[test]
    fn a_removed_prompt_is_shown_as_its_words() {
        assert_eq!(without_comment_marks("<!-- Prompt: Why now? -->"), "Why now?");
        assert_eq!(without_comment_marks("<!-- a --> b <!-- c -->"), "<!-- a --> b <!-- c -->");
    }
}
