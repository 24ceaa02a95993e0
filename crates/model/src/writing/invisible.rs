//! Characters that show nothing, yet reorder a text or carry words that only a program reads.
//!
//! One is *hidden* unless the script or the emoji around it needs it. `app/editor/src/markdown/invisible/find.ts` has the same rules.

use std::ops::Range;

mod direction;
mod names;
mod spelling;

pub use names::{code_points, decode, describe};

/// No script needs more in a row, and a longer run can carry data.
const MAX_ORDINARY_RUN: usize = 3;

/// Unicode's default ignorable code points, the control characters other than white space, and a few blanks.
fn is_invisible(character: char) -> bool {
    matches!(
        u32::from(character),
        0..=8 | 0xb | 0xe..=0x1f | 0x7f..=0x9f | 0xad | 0x34f | 0x61c | 0x115f | 0x1160 | 0x17b4 | 0x17b5 | 0x180b..=0x180f
            | 0x200b..=0x200f | 0x2028..=0x202e | 0x2060..=0x206f | 0x2800 | 0x3164 | 0xfe00..=0xfe0f | 0xfeff | 0xffa0
            | 0xfff0..=0xfffc | 0x1_bca0..=0x1_bca3 | 0x1_d159 | 0x1_d173..=0x1_d17a | 0xe_0000..=0xe_0fff
    )
}

/// Returns whether a text has any invisible character, hidden or not.
pub fn is_in(text: &str) -> bool {
    // Without an early exit the compiler checks a chunk of ASCII in a few instructions.
    const CHUNK: usize = 256;
    let is_unusual = |chunk: &[u8]| chunk.iter().fold(false, |any, &byte| any | !matches!(byte, b' '..=b'~' | b'\n'));
    text.as_bytes().chunks(CHUNK).enumerate().any(|(index, chunk)| {
        let part = || &text[text.floor_char_boundary(index * CHUNK)..text.floor_char_boundary(index * CHUNK + chunk.len())];
        is_unusual(chunk) && part().contains(is_invisible)
    })
}

/// Returns the byte range of each run of hidden characters.
pub fn find(text: &str) -> Vec<Range<usize>> {
    let (mut runs, mut at) = (Vec::<Range<usize>>::new(), 0);
    for line in text.split_inclusive('\n') {
        if is_in(line) {
            let hidden = hidden_in(&line.chars().collect::<Vec<_>>());
            for ((start, character), _) in line.char_indices().zip(hidden).filter(|(_, is_hidden)| *is_hidden) {
                let range = at + start..at + start + character.len_utf8();
                match runs.last_mut() {
                    Some(last) if last.end == range.start => last.end = range.end,
                    _ => runs.push(range),
                }
            }
        }
        at += line.len();
    }
    runs
}

/// Replaces each run of hidden characters by its code points, as in `[U+202E]`, for places that show only plain text.
pub fn spell_out(text: &str) -> String {
    let (mut spelled, mut at) = (String::with_capacity(text.len()), 0);
    for run in find(text) {
        spelled.extend([&text[at..run.start], "[", &code_points(&text[run.clone()]), "]"]);
        at = run.end;
    }
    spelled + &text[at..]
}

/// Says for each character of a line whether it is hidden.
fn hidden_in(line: &[char]) -> Vec<bool> {
    let (mut hidden, mut at) = (vec![false; line.len()], 0);
    let directions = direction::Line::new(line);
    while at < line.len() {
        at += spelling::flag_length(&line[at..]);
        let run = at..at + line[at..].iter().take_while(|&&character| is_invisible(character)).count();
        for index in run.clone() {
            hidden[index] = run.len() > MAX_ORDINARY_RUN || !(spelling::needs(line, index) || directions.allows(index, &run));
        }
        at = run.end.max(at + usize::from(spelling::flag_length(&line[at..]) == 0));
    }
    directions.check_pairs(&mut hidden);
    hidden
}
