//! The changed sentences of some blocks. A table row counts as one sentence, and so does a line of code.

use std::ops::Range;

use super::pieces::{Compared, flatten};
use crate::changes::diff::{self, Hunk, trimmed};
use crate::changes::rewording::split_into_sentences;
use crate::compare::tokens::{Key, Token};
use crate::tree::{Block, BlockKind, InlineMark};

/// Two sentences are related if they share this many percent of the shorter one's words.
const MIN_SHARED_PERCENT: usize = 50;

/// Finding related sentences compares each with each, so a longer run is paired in order.
const MAX_COMPARED_PAIRS: usize = 400;

/// A sentence that was edited, added or removed.
pub struct SentenceChange<'t> {
    /// The side that lacks the sentence has an empty range.
    pub bytes: Hunk,
    pub compared: Compared<'t>,
}

impl SentenceChange<'_> {
    /// Returns whether the change is in a passage.
    pub fn is_in(&self, passage: &Hunk) -> bool {
        overlaps(&self.bytes, passage)
    }
}

pub fn overlaps(change: &Hunk, passage: &Hunk) -> bool {
    let overlap = |one: &Range<usize>, other: &Range<usize>| one.start.max(other.start) < one.end.min(other.end);
    overlap(&change.old, &passage.old) || overlap(&change.new, &passage.new)
}

struct Sentence<'t> {
    bytes: Range<usize>,
    tokens: Vec<Token<'t>>,
}

impl<'t> Sentence<'t> {
    fn key(&self) -> Vec<(Key<'t>, &'t [InlineMark])> {
        self.tokens.iter().map(|token| (token.key, token.marks())).collect()
    }

    fn words(&self) -> Vec<Key<'t>> {
        self.tokens
            .iter()
            .map(|token| token.key)
            .filter(|key| !matches!(key, Key::Text(text) if !text.contains(char::is_alphanumeric)))
            .collect()
    }
}

/// Returns the changes in the order of the texts. Each side is a text with some of its innermost blocks.
pub fn changes<'t>((old_text, old): (&str, &[&'t Block<'t>]), (new_text, new): (&str, &[&'t Block<'t>])) -> Vec<SentenceChange<'t>> {
    let (before, after) = (sentences(old_text, old), sentences(new_text, new));
    let [old_keys, new_keys] = [&before, &after].map(|side| side.iter().map(Sentence::key).collect::<Vec<_>>());
    let mut changes = Vec::new();
    for hunk in diff::lists(&old_keys, &new_keys) {
        pair(&before[hunk.old], &after[hunk.new], &mut changes);
    }
    changes.retain(|change| change.compared.is_changed());
    changes
}

fn sentences<'t>(text: &str, blocks: &[&'t Block<'t>]) -> Vec<Sentence<'t>> {
    let mut all = Vec::new();
    for &block in blocks {
        let spans = split_into_sentences(text, block, &trimmed(text, &block.span));
        let mut own: Vec<Sentence<'t>> = spans.into_iter().map(|bytes| Sentence { bytes, tokens: Vec::new() }).collect();
        let mut at = 0;
        for token in flatten(&[block]) {
            let start = token.span().map_or(0, |span| span.start);
            at += own.iter().skip(at).take_while(|sentence| sentence.bytes.end <= start).count().min(own.len().saturating_sub(at + 1));
            if let Some(sentence) = own.get_mut(at) {
                sentence.tokens.push(token);
            }
        }
        // The indent of a line of code has a meaning.
        let is_filler =
            |token: &Token<'_>| if matches!(block.kind, BlockKind::Code(_)) { token.key == Key::Text("\n") } else { token.is_blank() };
        for Sentence { tokens, .. } in &mut own {
            tokens.drain(..tokens.iter().take_while(|token| is_filler(token)).count());
            tokens.truncate(tokens.iter().rposition(|token| !is_filler(token)).map_or(0, |last| last + 1));
        }
        all.extend(own.into_iter().filter(|sentence| !sentence.tokens.is_empty()));
    }
    all
}

/// Sets the most closely related sentences against each other first, and the rest in order.
fn pair<'t>(old: &[Sentence<'t>], new: &[Sentence<'t>], changes: &mut Vec<SentenceChange<'t>>) {
    if let Some((was, is)) = closest(old, new) {
        pair(&old[..was], &new[..is], changes);
        changes.push(change(old.get(was), new.get(is), true));
        pair(&old[was + 1..], &new[is + 1..], changes);
    } else {
        let is_related = |at: usize| old.get(at).zip(new.get(at)).is_some_and(|(was, is)| likeness(was, is).is_some());
        changes.extend((0..old.len().max(new.len())).map(|at| change(old.get(at), new.get(at), is_related(at))));
    }
}

fn closest(old: &[Sentence<'_>], new: &[Sentence<'_>]) -> Option<(usize, usize)> {
    if old.len() * new.len() > MAX_COMPARED_PAIRS {
        return None;
    }
    let pairs = (0..old.len()).flat_map(|was| (0..new.len()).map(move |is| (was, is)));
    let scored = pairs.filter_map(|(was, is)| Some((likeness(&old[was], &new[is])?, (was, is))));
    scored.min_by_key(|(score, _)| std::cmp::Reverse(*score)).map(|(_, pair)| pair)
}

/// Returns how many percent of their words two sentences share, or `None` if they are not related.
fn likeness(old: &Sentence<'_>, new: &Sentence<'_>) -> Option<usize> {
    let (old, new) = (old.words(), new.words());
    let shared = old.len() - diff::lists(&old, &new).iter().map(|hunk| hunk.old.len()).sum::<usize>();
    (shared > 0 && 100 * shared >= MIN_SHARED_PERCENT * old.len().min(new.len())).then(|| 200 * shared / (old.len() + new.len()))
}

fn change<'t>(old: Option<&Sentence<'t>>, new: Option<&Sentence<'t>>, is_related: bool) -> SentenceChange<'t> {
    let [(old, was), (new, is)] = [old, new].map(|side| side.map_or((0..0, Vec::new()), |side| (side.bytes.clone(), side.tokens.clone())));
    SentenceChange { bytes: Hunk { old, new }, compared: Compared::of_words(was, is, is_related) }
}
