//! Shortens an excerpt to what fits a thread's card: the passage, the changes, and a little of what surrounds them.

use super::pieces::{Content, Piece, Role};
use crate::compare::tokens::Key;
use crate::tree::Inline;

/// The characters of context on each side of the passage and of a change.
const CONTEXT_CHARS: usize = 60;
/// A long passage, deletion or insertion keeps this many characters at each end.
const END_CHARS: usize = 200;
/// Changes that are further before the passage are left out, so that it is reached.
const MAX_CHARS_BEFORE: usize = 400;
/// What is left from the passage on, however many changes follow.
const MAX_CHARS_AFTER: usize = 900;
/// Leaving out less than this would save nothing.
const MIN_OMITTED_CHARS: usize = 12;

const ELLIPSIS: Content<'static> = Content::Text("…");

/// `start` is the index of the passage's first piece, and `is_cut` tells whether text is already missing at the start and at the end.
pub fn shorten<'t>(pieces: &[Piece<'t>], start: usize, is_cut: (bool, bool)) -> Vec<Piece<'t>> {
    let (mut kept, mut at, mut passage) = (Vec::new(), 0, 0);
    for run in pieces.chunk_by(|one, other| one.0 == other.0) {
        if at <= start {
            passage = kept.len();
        }
        let (is_first, is_last) = (at == 0, at + run.len() == pieces.len());
        let (head, tail) = match run[0].0 {
            Role::Context if is_first && is_last => (2 * CONTEXT_CHARS, 0),
            Role::Context => (if is_first { 0 } else { CONTEXT_CHARS }, if is_last { 0 } else { CONTEXT_CHARS }),
            _ => (END_CHARS, END_CHARS),
        };
        omit_middle(run, head, tail, &mut kept);
        at += run.len();
    }
    let from = passage - fitting(kept[..passage].iter().rev(), MAX_CHARS_BEFORE);
    let to = passage + fitting(kept[passage..].iter(), MAX_CHARS_AFTER);
    let edge = |is_cut: bool, piece: Option<&Piece<'t>>| {
        (is_cut && !matches!(piece, Some((_, Content::Text("…"))))).then_some((Role::Context, ELLIPSIS))
    };
    let (first, last) = (edge(is_cut.0 || from > 0, kept.get(from)), edge(is_cut.1 || to < kept.len(), kept[..to].last()));
    first.into_iter().chain(kept[from..to].iter().copied()).chain(last).collect()
}

/// Returns whether the shortened pieces still show every change. A card names a picture, but does not show it.
pub fn is_whole(all: &[Piece<'_>], kept: &[Piece<'_>]) -> bool {
    let is_change =
        |piece: &&Piece<'_>| matches!(piece, (Role::Deleted | Role::Inserted | Role::Restyled, Content::Token(_)) | (Role::Note, _));
    let is_picture = |piece: &Piece<'_>| matches!(piece.1, Content::Token(token) if token.run.is_some_and(|run| matches!(run.content, Inline::Picture(_))));
    all.iter().filter(is_change).count() == kept.iter().filter(is_change).count() && !all.iter().any(is_picture)
}

/// Appends pieces of one role, with an ellipsis for those between the first `head` and the last `tail` characters.
fn omit_middle<'t>(run: &[Piece<'t>], head: usize, tail: usize, kept: &mut Vec<Piece<'t>>) {
    if fitting(run.iter(), head + tail + MIN_OMITTED_CHARS) == run.len() {
        return kept.extend(run);
    }
    let is_word = |piece: &Piece<'_>| !matches!(piece.1, Content::Token(token) if token.is_blank());
    let (first, last) = (&run[..fitting(run.iter(), head)], &run[run.len() - fitting(run.iter().rev(), tail)..]);
    kept.extend(&first[..first.iter().rposition(is_word).map_or(0, |at| at + 1)]);
    kept.push((run[0].0, if head > 0 && tail > 0 { Content::Text(" … ") } else { ELLIPSIS }));
    kept.extend(&last[last.iter().position(is_word).unwrap_or(last.len())..]);
}

/// Returns how many pieces fit into a number of characters.
fn fitting<'p>(pieces: impl Iterator<Item = &'p Piece<'p>>, room: usize) -> usize {
    let mut used = 0;
    let fits = |piece: &&Piece<'_>| {
        used += match piece.1 {
            Content::Token(token) => match token.key {
                Key::Text(text) | Key::Formula(text, _) => text.chars().count(),
                _ => 1,
            },
            Content::Text(text) => text.chars().count(),
            Content::Addresses(_) => CONTEXT_CHARS,
        };
        used <= room
    };
    pieces.take_while(fits).count()
}
