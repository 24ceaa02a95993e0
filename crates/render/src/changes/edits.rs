//! The edits that turn one text into another, in the form that the live document needs.

use model::picture::url_around;

use crate::Splice;
use crate::changes::diff;
use crate::utf16::Utf16Offsets;

/// Returns word-level edits in ascending order. Unchanged words keep their identity, so cursors and threads on them stay in place.
pub fn between(from: &str, to: &str) -> Vec<Splice> {
    to_edits(from, to, with_whole_urls(to, diff::paragraphs::words(from, to)))
}

/// Widens the hunks that write a part of a picture's URL, because the log tells who has published a picture only from a whole URL.
fn with_whole_urls(to: &str, hunks: Vec<diff::Hunk>) -> Vec<diff::Hunk> {
    let mut widened: Vec<diff::Hunk> = Vec::with_capacity(hunks.len());
    for diff::Hunk { old, new } in hunks {
        let before = url_around(to, new.start).map_or(0, |url| new.start - url.start);
        let after = url_around(to, new.end).map_or(0, |url| url.end - new.end);
        match widened.last_mut() {
            Some(last) if last.new.end >= new.start - before => (last.old.end, last.new.end) = (old.end + after, new.end + after),
            _ => widened.push(diff::Hunk { old: old.start - before..old.end + after, new: new.start - before..new.end + after }),
        }
    }
    widened
}

/// Returns edits that may be part of a word. Repairing `6010` to `60` then keeps the characters that a person typed, with their author.
pub fn narrow(from: &str, to: &str) -> Vec<Splice> {
    let same = |(old, new): (char, char)| (old == new).then_some(old.len_utf8());
    let trim = |diff::Hunk { old, new }: diff::Hunk| {
        let start: usize = from[old.clone()].chars().zip(to[new.clone()].chars()).map_while(same).sum();
        let (old, new) = (old.start + start..old.end, new.start + start..new.end);
        let end: usize = from[old.clone()].chars().rev().zip(to[new.clone()].chars().rev()).map_while(same).sum();
        diff::Hunk { old: old.start..old.end - end, new: new.start..new.end - end }
    };
    to_edits(from, to, diff::words(from, to).into_iter().map(trim).collect())
}

fn to_edits(from: &str, to: &str, hunks: Vec<diff::Hunk>) -> Vec<Splice> {
    let units = Utf16Offsets::new(from);
    let edit = |hunk: diff::Hunk| Splice {
        at: units.at(hunk.old.start),
        delete: units.at(hunk.old.end) - units.at(hunk.old.start),
        insert: to[hunk.new].to_owned(),
    };
    hunks.into_iter().map(edit).collect()
}
