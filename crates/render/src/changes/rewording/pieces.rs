//! Writes a change as a few lines of plain text: the removed and added words among their neighbours.

use std::ops::Range;
use std::slice::from_ref;

use model::why::Piece;

use super::groups::Group;
use super::sides::Word;
use crate::changes::diff::Hunk;

/// About what an excerpt holds at most.
pub const MAX_CHARS: usize = 600;

/// Longer runs of changed words, and of kept ones, lose their middle.
const MAX_CHANGED_CHARS: usize = 240;
const MAX_KEPT_CHARS: usize = 80;

/// With more differences than this, the old and the new words are easier to read whole.
const MAX_HUNKS: usize = 4;

/// `shown` is the new words to write, and `is_cut` tells whether their sentence goes on before and after them.
pub fn write([old, new]: &Group<'_>, hunks: &[Hunk], shown: Range<usize>, is_cut: (bool, bool)) -> Vec<Piece> {
    let (first, last) = (&hunks[0], &hunks[hunks.len() - 1]);
    let whole = Hunk { old: first.old.start..last.old.end, new: first.new.start..last.new.end };
    let (mut pieces, mut at) = (Vec::new(), shown.start);
    keep(&mut pieces, if is_cut.0 { "…" } else { "" });
    for hunk in if hunks.len() > MAX_HUNKS { from_ref(&whole) } else { hunks } {
        let (removed, added) = (&old.words[hunk.old.clone()], &new.words[hunk.new.clone()]);
        keep_words(&mut pieces, &new.words[at..hunk.new.start], at == shown.start && hunk.old.start == first.old.start);
        if hunk.new.start > shown.start {
            keep(&mut pieces, added.first().or(removed.first()).map_or("", |word| word.gap));
        }
        let with_address = join(removed) == join(added);
        pieces.extend((!removed.is_empty()).then(|| Piece::Removed(changed(removed, with_address))));
        pieces.extend((!added.is_empty()).then(|| Piece::Added(changed(added, with_address))));
        at = hunk.new.end;
    }
    keep_words(&mut pieces, &new.words[at..shown.end], false);
    keep(&mut pieces, if is_cut.1 { "…" } else { "" });
    pieces
}

fn keep_words(pieces: &mut Vec<Piece>, words: &[Word<'_>], is_first: bool) {
    keep(pieces, words.first().filter(|_| !is_first).map_or("", |word| word.gap));
    keep(pieces, &shorten(&join(words), MAX_KEPT_CHARS));
}

fn keep(pieces: &mut Vec<Piece>, text: &str) {
    if let Some(Piece::Kept(last)) = pieces.last_mut() {
        last.push_str(text);
    } else if !text.is_empty() {
        pieces.push(Piece::Kept(text.to_owned()));
    }
}

/// The address is shown if nothing else tells the two sides apart.
fn changed(words: &[Word<'_>], with_address: bool) -> String {
    let address = words.iter().find_map(|word| word.address).filter(|_| with_address);
    shorten(&address.map_or_else(|| join(words), |address| format!("{} ({address})", join(words))), MAX_CHANGED_CHARS)
}

fn join(words: &[Word<'_>]) -> String {
    words.iter().flat_map(|word| [word.gap, word.text]).skip(1).collect()
}

/// Leaves out the middle of a long text, between words if there are any.
fn shorten(text: &str, limit: usize) -> String {
    if text.chars().count() <= limit {
        return text.to_owned();
    }
    let head = text.char_indices().nth(limit * 2 / 3).map_or(text, |(at, _)| &text[..at]);
    let tail = text.char_indices().nth_back(limit / 4).map_or("", |(at, _)| &text[at..]);
    format!("{} … {}", head.rsplit_once(' ').map_or(head, |(whole, _)| whole), tail.split_once(' ').map_or(tail, |(_, whole)| whole))
}
