//! Finds the code spans, brackets and quotations of a paragraph. A mark without its partner encloses nothing.

use std::collections::HashMap;
use std::ops::Range;

/// Each opening mark with its closing one. A link is two pairs of brackets.
const PAIRS: [(char, char); 12] = [
    ('(', ')'),
    ('[', ']'),
    ('"', '"'),
    ('\'', '\''),
    ('“', '”'),
    ('‘', '’'),
    ('„', '“'),
    ('«', '»'),
    ('»', '«'),
    ('（', '）'),
    ('「', '」'),
    ('『', '』'),
];

/// Byte ranges that include their marks, in order and apart.
pub struct Enclosures(Vec<Range<usize>>);

impl Enclosures {
    /// Returns whether an offset lies between two marks.
    pub fn contain(&self, at: usize) -> bool {
        self.0.get(self.0.partition_point(|range| range.end <= at)).is_some_and(|range| range.start < at)
    }

    /// Takes a range that ends after all others.
    fn add(&mut self, mut range: Range<usize>) {
        while let Some(inner) = self.0.pop_if(|last| last.end > range.start) {
            range.start = range.start.min(inner.start);
        }
        self.0.push(range);
    }
}

pub fn can_close(sign: char) -> bool {
    PAIRS.iter().any(|(_, closing)| *closing == sign)
}

pub fn find(text: &str) -> Enclosures {
    let mut found = Enclosures(Vec::new());
    let mut open: [Vec<usize>; PAIRS.len()] = Default::default();
    let code_ends = code_ends(text);
    let mut done = 0;
    for (at, sign) in text.char_indices().filter(|(_, sign)| !sign.is_alphanumeric() && !sign.is_whitespace()) {
        if at < done {
            continue;
        }
        let (before, end) = (&text[..at], at + sign.len_utf8());
        // An apostrophe closes nothing in "it's", and opens nothing in "users'". Nor does the sign for inches.
        let may_close = !(matches!(sign, '\'' | '’') && text[end..].starts_with(char::is_alphanumeric));
        let may_open = !(matches!(sign, '\'' | '"') && before.ends_with(char::is_alphanumeric));
        if sign == '`' && !before.ends_with('\\') {
            if let Some(&code_end) = code_ends.get(&at) {
                found.add(at..code_end);
                done = code_end;
            }
        } else if may_close && let Some(start) = PAIRS.iter().position(|pair| pair.1 == sign).and_then(|kind| open[kind].pop()) {
            found.add(start..end);
        } else if may_open && let Some(kind) = PAIRS.iter().position(|pair| pair.0 == sign) {
            open[kind].push(at);
        }
    }
    found
}

/// Maps the start of each run of backticks to the end of the next run that is as long.
fn code_ends(text: &str) -> HashMap<usize, usize> {
    let (mut ends, mut last_of_length) = (HashMap::new(), HashMap::new());
    let mut end = 0;
    while let Some(start) = text[end..].find('`').map(|at| end + at) {
        end = text.len() - text[start..].trim_start_matches('`').len();
        ends.extend(last_of_length.insert(end - start, start).map(|earlier| (earlier, end)));
    }
    ends
}
