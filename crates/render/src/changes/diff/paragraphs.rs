//! A word diff that keeps every letter of a paragraph which was only formatted anew.
//!
//! Its two forms share no line, so a diff of lines would go by the blank ones, and match its words with other mentions of them.

use std::ops::Range;

use super::{BUDGET, DiffSearch, Hunk, Splitter, clause_pieces, line_pieces, lists, starts, word_pieces};

/// Like [`super::words`].
pub fn words(old: &str, new: &str) -> Vec<Hunk> {
    let cuts: [Splitter; 3] = [line_pieces, clause_pieces, word_pieces];
    let (mut search, mut at) = (DiffSearch { old, new, budget: BUDGET, hunks: Vec::new() }, (0, 0));
    let mut compare = |hunk: Hunk, cuts: &[Splitter]| {
        if old.as_bytes()[hunk.old.clone()] != new.as_bytes()[hunk.new.clone()] {
            search.refine(&hunk, cuts);
        }
    };
    for pair in reformatted(old, new) {
        for (nth, (one, other)) in letters(old, pair.old).zip(letters(new, pair.new)).enumerate() {
            compare(Hunk { old: at.0..one, new: at.1..other }, if nth == 0 { &cuts } else { &cuts[2..] });
            at = (one + 1, other + 1);
        }
    }
    compare(Hunk { old: at.0..old.len(), new: at.1..new.len() }, &cuts);
    search.hunks
}

/// Returns the offsets of all bytes but ASCII's signs and white space.
fn letters(text: &str, within: Range<usize>) -> impl Iterator<Item = usize> {
    within.filter(|at| matches!(text.as_bytes()[*at], b'0'..=b'9' | b'A'..=b'Z' | b'a'..=b'z' | 0x80..))
}

/// Returns the pairs of paragraphs that differ, but have the same letters, in order.
fn reformatted(old: &str, new: &str) -> Vec<Hunk> {
    let [old, new] = [old, new].map(|text| text.split_inclusive("\n\n").collect::<Vec<_>>());
    let key = |paragraph: &&str| letters(paragraph, 0..paragraph.len()).map(|at| paragraph.as_bytes()[at]).collect::<Vec<u8>>();
    let [old_keys, new_keys] = [&old, &new].map(|all| all.iter().map(key).collect::<Vec<_>>());
    let (old_starts, new_starts, mut pairs, mut at) = (starts(&old), starts(&new), Vec::new(), (0, 0));
    for hunk in lists(&old_keys, &new_keys).into_iter().chain([Hunk { old: old.len()..old.len(), new: new.len()..new.len() }]) {
        let same = (at.0..hunk.old.start).zip(at.1..hunk.new.start).filter(|(one, other)| old[*one].trim() != new[*other].trim());
        // The hunk has the same letters too if only blank lines have come or gone.
        for Hunk { old, new } in same.map(|(one, other)| Hunk { old: one..one + 1, new: other..other + 1 }).chain([hunk.clone()]) {
            if old_keys[old.clone()].iter().flatten().eq(new_keys[new.clone()].iter().flatten()) {
                pairs.push(Hunk { old: old_starts[old.start]..old_starts[old.end], new: new_starts[new.start]..new_starts[new.end] });
            }
        }
        at = (hunk.old.end, hunk.new.end);
    }
    pairs
}

#[cfg(test)]
mod tests {
    #[test]
    fn wrapping_replaces_no_letter() {
        let (old, new) = ("* one, twö,\none, twö\n\nthe end\nof the end\n", "- one,\n  twö, one,\n  twö\n\nthe\nend of\nthe end\n");
        let mut made = old.to_owned();
        for hunk in super::words(old, new).into_iter().rev() {
            assert!(!old[hunk.old.clone()].contains(char::is_alphabetic), "{hunk:?}");
            made.replace_range(hunk.old, &new[hunk.new]);
        }
        assert_eq!(made, new);
    }
}
