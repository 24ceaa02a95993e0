//! The direction controls (UAX #9) that a line with right-to-left letters needs. No line needs an override.

use std::ops::Range;

/// A mark looks this far for a letter, which keeps a line of marks linear.
const MAX_DISTANCE: usize = 200;

pub struct Line<'a> {
    characters: &'a [char],
    /// The position of each right-to-left letter.
    rtl: Vec<usize>,
}

impl<'a> Line<'a> {
    pub fn new(characters: &'a [char]) -> Self {
        Self { characters, rtl: (0..characters.len()).filter(|&at| is_rtl(characters[at])).collect() }
    }

    /// Returns whether a control may stand here. `run` is all the invisible characters around it.
    pub fn allows(&self, at: usize, run: &Range<usize>) -> bool {
        let (before, after) = (&self.characters[..run.start], &self.characters[run.end..]);
        if self.rtl.is_empty() || splits_word(before, after) {
            return false;
        }
        match self.characters[at] {
            '\u{200e}' | '\u{202a}'..='\u{202c}' | '\u{2066}'..='\u{2069}' => true,
            // Among English words these marks would only swap numbers.
            '\u{200f}' | '\u{61c}' => {
                first_letter(before.iter().rev()).is_none_or(is_rtl)
                    || first_letter(after.iter()).is_some_and(is_rtl)
                    || first_letter(before.iter()).is_some_and(is_rtl)
            }
            _ => false,
        }
    }

    /// Hides each control that has no partner or a hidden one, each empty pair, and each right-to-left pair without such a letter.
    pub fn check_pairs(&self, hidden: &mut [bool]) {
        let mut open = Vec::new();
        for (at, &character) in self.characters.iter().enumerate() {
            match character {
                '\u{202a}' | '\u{202b}' | '\u{202d}' | '\u{202e}' | '\u{2066}'..='\u{2068}' => open.push(at),
                '\u{202c}' | '\u{2069}' => {
                    let is_isolate = |start: usize| self.characters[start] >= '\u{2066}';
                    match open.pop_if(|start| is_isolate(*start) == (character == '\u{2069}')) {
                        Some(start) if !hidden[start] && !hidden[at] && self.is_needed(start, at) => {}
                        Some(start) => (hidden[start], hidden[at]) = (true, true),
                        None => hidden[at] = true,
                    }
                }
                _ => {}
            }
        }
        for start in open {
            hidden[start] = true;
        }
    }

    fn is_needed(&self, start: usize, end: usize) -> bool {
        let has_rtl = self.rtl.get(self.rtl.partition_point(|&at| at < start)).is_some_and(|&at| at < end);
        if matches!(self.characters[start], '\u{202b}' | '\u{2067}') { has_rtl } else { start + 1 < end }
    }
}

/// Returns whether a number or a Latin word goes on across the gap, where a control would reorder its parts.
fn splits_word(before: &[char], after: &[char]) -> bool {
    let is_part =
        |character: &char| character.is_ascii_alphanumeric() || matches!(character, '\u{660}'..='\u{669}' | '\u{6f0}'..='\u{6f9}');
    let goes_on = |side: &mut dyn Iterator<Item = &char>| {
        side.take(4).find(|&&next| !matches!(next, '.' | ',') && !super::is_invisible(next)).is_some_and(is_part)
    };
    goes_on(&mut before.iter().rev()) && goes_on(&mut after.iter())
}

fn first_letter<'a>(characters: impl Iterator<Item = &'a char>) -> Option<char> {
    characters.take(MAX_DISTANCE).copied().find(|&character| character.is_ascii_alphabetic() || is_rtl(character))
}

/// The letters of the blocks that run from right to left, without Hebrew's and Arabic's points, which are easy to overlook.
fn is_rtl(character: char) -> bool {
    matches!(
        u32::from(character),
        0x5d0..=0x5f2 | 0x620..=0x64a | 0x66e..=0x6d3 | 0x710..=0x8c9 | 0xfb1d..=0xfdff | 0xfe70..=0xfefc | 0x1_0800..=0x1_0fff | 0x1_e800..=0x1_efff
    )
}
