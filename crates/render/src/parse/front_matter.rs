//! YAML front matter: recognised only at the very start of a text and read line by line as `key: value`.
//!
//! The parser's own extension is off because it treats any pair of `---` in the middle of a text as metadata and hides the content.

use std::ops::Range;

/// The lines between the two fences.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct FrontMatter {
    /// The offset where the body begins; 0 without front matter.
    pub end: usize,
    /// Top-level keys and their values, as byte ranges. A line without a key continues the value above.
    pub entries: Vec<Entry>,
}

/// A key and its value.
#[derive(Debug, PartialEq, Eq)]
pub struct Entry {
    pub key: Range<usize>,
    /// The value's non-empty lines, trimmed.
    pub value: Vec<Range<usize>>,
}

/// Reads a text's front matter; empty if there is none.
pub fn scan(text: &str) -> FrontMatter {
    let Some(body) = text.strip_prefix("---\n") else { return FrontMatter::default() };
    let mut entries: Vec<Entry> = Vec::new();
    let mut at = text.len() - body.len();
    for line in body.split_inclusive('\n') {
        let content = line.trim_end();
        let start = at;
        at += line.len();
        if matches!(content, "---" | "...") {
            return if entries.is_empty() { FrontMatter::default() } else { FrontMatter { end: at, entries } };
        }
        if let Some(length) = key_len(content) {
            let value = trimmed(text, start + length + 1..start + content.len()).filter(|value| !is_block_scalar(&text[value.clone()]));
            entries.push(Entry { key: start..start + length, value: value.into_iter().collect() });
        } else if let Some(entry) = entries.last_mut() {
            entry.value.extend(trimmed(text, start..start + content.len()));
        } else if !content.is_empty() && !content.starts_with('#') {
            // Not metadata: a thematic break with text under it.
            return FrontMatter::default();
        }
    }
    FrontMatter::default()
}

/// Returns a key's value as one line without quotation marks, or `None` if it is missing or empty.
pub fn value(text: &str, wanted_key: &str) -> Option<String> {
    let front_matter = scan(text);
    let entry = front_matter.entries.iter().find(|entry| text[entry.key.clone()].eq_ignore_ascii_case(wanted_key))?;
    // Unindented lines, such as comments, do not continue a value.
    let own = entry.value.iter().take_while(|line| !text[..line.start].ends_with('\n'));
    let line = own.map(|line| &text[line.clone()]).collect::<Vec<_>>().join(" ");
    let is_block = text[entry.key.end + 1..].lines().next().is_some_and(|rest| is_block_scalar(rest.trim()));
    let line = if is_block { &line } else { without_comment(&line) };
    let within = |quote: char| line.strip_prefix(quote)?.strip_suffix(quote);
    let double = within('"').map(|inside| inside.replace("\\\"", "\""));
    let bare = double.or_else(|| within('\'').map(|inside| inside.replace("''", "'"))).unwrap_or_else(|| line.to_owned());
    Some(bare.trim().to_owned()).filter(|value| !value.is_empty())
}

/// Returns a value without the comment after it. Unlike in YAML, `#12` starts none, because people mean a number by it.
pub fn without_comment(value: &str) -> &str {
    let quote = value.chars().next().filter(|first| matches!(first, '"' | '\''));
    let is_comment = |(before, comment): &(&str, &str)| {
        (before.is_empty() || before.ends_with(char::is_whitespace))
            && !comment[1..].starts_with(|next: char| next.is_ascii_digit())
            && quote.is_none_or(|quote| before[1..].trim_end().ends_with(quote))
    };
    value.match_indices('#').map(|(at, _)| value.split_at(at)).find(is_comment).map_or(value, |(before, _)| before.trim_end())
}

/// Returns whether a value is a YAML block scalar indicator: `|`, `>-`, `|2+`.
pub fn is_block_scalar(value: &str) -> bool {
    value.strip_prefix(['|', '>']).is_some_and(|how| how.len() <= 2 && how.chars().all(|sign| matches!(sign, '+' | '-' | '1'..='9')))
}

/// Returns the length of the top-level key at the start of a line.
pub fn key_len(line: &str) -> Option<usize> {
    let length = line.find(':')?;
    let word = line[..length].chars().all(|c| c.is_alphanumeric() || matches!(c, '-' | '_' | '.' | ' '));
    let separated = line[length + 1..].is_empty() || line[length + 1..].starts_with([' ', '\t']);
    (length > 0 && word && separated && !line.starts_with([' ', '-'])).then_some(length)
}

/// Trims white space from a range; `None` if nothing is left.
fn trimmed(text: &str, range: Range<usize>) -> Option<Range<usize>> {
    let slice = &text[range.clone()];
    let start = range.start + slice.len() - slice.trim_start().len();
    (!slice.trim().is_empty()).then(|| start..start + slice.trim().len())
}

#[cfg(test)]
mod tests {
    use super::{scan, value};

    #[test]
    fn keys_and_values_are_found_with_their_lines() {
        let text = "---\ntitle: \"A: b\"\nowners:\n  - ann\n  - ben\n---\n# Text\n";
        let front_matter = scan(text);
        assert_eq!(&text[front_matter.end..], "# Text\n");
        let lines: Vec<Vec<&str>> =
            front_matter.entries.iter().map(|entry| entry.value.iter().map(|line| &text[line.clone()]).collect()).collect();
        assert_eq!(lines, [vec!["\"A: b\""], vec!["- ann", "- ben"]]);
        assert_eq!(value(text, "title"), Some("A: b".into()));
        assert_eq!(value(text, "missing"), None);
    }

    #[test]
    fn a_rule_in_the_text_is_not_front_matter() {
        for text in ["---\nSome prose\n---\n", "---\n\nkey: x\n", "text\n---\nkey: x\n---\n", "---\nkey: x\n", "---\n---\n"] {
            assert_eq!(scan(text).end, 0, "{text:?}");
        }
    }
}
