//! Finds the sections in which two texts differ, without parsing either text. Pure.

use std::ops::Range;

/// What opens and closes the blocks, apart from code, inside which a line that starts with `#` is no heading.
const RAW_BLOCKS: [(&str, &str); 6] =
    [("<!--", "-->"), ("<pre", "</pre"), ("<script", "</script"), ("<style", "</style"), ("<textarea", "</textarea"), ("$$", "$$")];

/// The bytes from the last heading before the first difference to the end of the first heading after the last one.
pub(super) struct Window {
    pub start: usize,
    /// The length of what follows it, in both texts.
    pub rest: usize,
    /// The link definitions outside it, without which its links would read as plain text.
    pub definitions: String,
}

impl Window {
    pub fn between(old: &str, new: &str) -> Self {
        let same = |pair: &(u8, u8)| pair.0 == pair.1;
        let prefix = old.bytes().zip(new.bytes()).take_while(same).count();
        let suffix = old.bytes().rev().zip(new.bytes().rev()).take(old.len().min(new.len()) - prefix).take_while(same).count();
        let (before, after) = (headings(old), headings(new));
        let start = before.iter().rfind(|line| line.end < prefix).map_or(0, |line| line.start);
        let is_in_both = |line: &&Range<usize>| {
            let distance = old.len() - line.start;
            distance <= suffix && after.binary_search_by_key(&(new.len() - distance), |other| other.start).is_ok()
        };
        let rest = before.iter().find(is_in_both).map_or(0, |line| old.len() - line.end);
        // A changed definition changes links anywhere.
        if definitions(&old[start..old.len() - rest]).ne(definitions(&new[start..new.len() - rest])) {
            return Self { start: 0, rest: 0, definitions: String::new() };
        }
        let outside = definitions(&old[..start]).chain(definitions(&old[old.len() - rest..]));
        Self { start, rest, definitions: outside.flat_map(|line| ["\n", line, "\n\n"]).collect() }
    }
}

fn definitions(text: &str) -> impl Iterator<Item = &str> {
    text.lines().map(str::trim_start).filter(|line| line.starts_with('[') && line.contains("]:"))
}

/// Returns the lines that are headings after a blank line. Missing one only makes the window larger.
fn headings(text: &str) -> Vec<Range<usize>> {
    let (mut found, mut at, mut follows_blank) = (Vec::new(), 0, false);
    let (mut fence, mut raw_end): (Option<&str>, Option<&str>) = (None, None);
    for line in text.split_inclusive('\n') {
        let words = line.trim();
        if let Some(open) = fence {
            let is_closed = words.starts_with(open) && words.trim_start_matches(&open[..1]).is_empty();
            fence = fence.filter(|_| !is_closed);
        } else if let Some(end) = raw_end {
            raw_end = raw_end.filter(|_| !words.contains(end));
        } else if words.starts_with("```") || words.starts_with("~~~") {
            fence = Some(&words[..words.len() - words.trim_start_matches(&words[..1]).len()]);
        } else if follows_blank && line.starts_with('#') && line.trim_start_matches('#').starts_with(' ') {
            found.push(at..at + line.len());
        } else {
            raw_end = RAW_BLOCKS.iter().find_map(|&(open, end)| words.strip_prefix(open).filter(|rest| !rest.contains(end)).map(|_| end));
        }
        (at, follows_blank) = (at + line.len(), words.is_empty());
    }
    found
}
