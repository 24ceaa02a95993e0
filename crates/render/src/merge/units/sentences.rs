//! Cuts a paragraph into sentences.

use std::ops::Range;

use super::{MAX_UNITS, is_indentation};

/// Splits a paragraph after each full stop, question mark or exclamation mark, unless a lower-case letter follows as in "e.g. this".
pub fn split(text: &str, paragraph: Range<usize>) -> Vec<Range<usize>> {
    let (mut found, mut start, mut at) = (Vec::new(), paragraph.start, paragraph.start);
    let offset = |rest: &str| paragraph.end - rest.len();
    while let Some(stop) = text[at..paragraph.end].find(['.', '!', '?', '。', '！', '？']) {
        let from_stop = &text[at + stop..paragraph.end];
        let rest = from_stop.trim_start_matches(['.', '!', '?', '。', '！', '？', ')', '"', '\'', '”', '’', '」', '*', '_']);
        let rest = skip_footnote(rest);
        let next = rest.trim_start_matches([' ', '\t']);
        let next = next.strip_prefix('\n').map_or(next, |line| line.trim_start_matches(is_indentation));
        // Chinese and Japanese put no space after their stops.
        let is_set_off = next.len() < rest.len() || !from_stop.starts_with(['.', '!', '?']);
        at = offset(rest);
        if is_set_off && next.starts_with(|letter: char| !letter.is_lowercase()) && found.len() < MAX_UNITS {
            found.push(start..at);
            start = offset(next);
        }
    }
    found.push(start..paragraph.end);
    found
}

fn skip_footnote(text: &str) -> &str {
    let after_label =
        text.strip_prefix("[^").map(|label| label.trim_start_matches(|letter: char| letter.is_alphanumeric() || letter == '-'));
    after_label.and_then(|rest| rest.strip_prefix(']')).unwrap_or(text)
}
