//! The changed words of a sentence, and which of them are a passage's. Two comments in one sentence must not show each other's fix.

use std::ops::Range;

use super::pieces::{Compared, within};
use super::sentences::{self, SentenceChange, overlaps};
use crate::changes::diff::Hunk;
use crate::compare::tokens::{Key, Token};
use crate::compare::word_diff::{Aside, Fate};
use crate::tree::Block;

/// Words in a row that were replaced, inserted, deleted or formatted differently.
pub struct WordEdit {
    /// Their source, with the markup next to them. A side without words has an empty range.
    pub bytes: Hunk,
    /// The indexes of their tokens.
    pub tokens: Hunk,
    /// Whether formatting, an address or only white space has changed.
    is_format: bool,
    /// The new line whose indent this is, if any. An indent belongs to every passage in its line.
    indented: Range<usize>,
}

pub struct EditedSentence<'t> {
    pub change: SentenceChange<'t>,
    pub edits: Vec<WordEdit>,
}

/// Returns the changed sentences in order. Each side is a text with some of its innermost blocks.
pub fn edited<'t>(old: (&str, &[&'t Block<'t>]), new: (&str, &[&'t Block<'t>])) -> Vec<EditedSentence<'t>> {
    let with_edits = |change: SentenceChange<'t>| {
        let Compared { old: was, new: is, diff, .. } = &change.compared;
        let edit = |tokens: Hunk| {
            let bytes =
                Hunk { old: source(old.0, &change.bytes.old, was, &tokens.old), new: source(new.0, &change.bytes.new, is, &tokens.new) };
            let is_blank = was[tokens.old.clone()].iter().chain(&is[tokens.new.clone()]).all(Token::is_blank);
            let next = is[tokens.new.end..].iter().find_map(Token::span).filter(|_| is_blank);
            let indented = next.map_or(0..0, |next| line_from(new.0, next.start));
            WordEdit { bytes, indented, is_format: is_blank || diff.fates[tokens.new.clone()].contains(&Fate::Restyled), tokens }
        };
        let edits = changed_tokens(&change.compared).into_iter().map(edit).collect();
        EditedSentence { change, edits }
    };
    sentences::changes(old, new).into_iter().map(with_edits).collect()
}

/// Returns the index of each sentence in which a passage has changed, with the indexes of those edits.
///
/// Words that are inserted or deleted at a passage's edge are outside it, because they may as well belong to what stands on the other side.
pub fn in_passage(sentences: &[EditedSentence<'_>], passage: &Hunk) -> Vec<(usize, Vec<usize>)> {
    let touched: Vec<_> = sentences.iter().enumerate().filter(|(_, sentence)| sentence.change.is_in(passage)).collect();
    let old_words = touched.iter().flat_map(|(_, sentence)| words(&sentence.change.compared.old, &passage.old));
    let new_words = touched.iter().flat_map(|(_, sentence)| words(&sentence.change.compared.new, &passage.new));
    // The diff of a sentence that is split or rewritten around the passage deletes its words and inserts them again.
    let is_intact = old_words.eq(new_words) && !touched.iter().any(|(_, sentence)| sentence.lies_in(passage));
    let own = touched.iter().map(|&(index, sentence)| {
        let is_all = sentence.lies_in(passage);
        let is_own = |edit: &WordEdit| {
            let indents = edit.indented.start.max(passage.new.start) < edit.indented.end.min(passage.new.end);
            is_all || indents || (overlaps(&edit.bytes, passage) && (edit.is_format || !is_intact))
        };
        (index, (0..sentence.edits.len()).filter(|edit| is_own(&sentence.edits[*edit])).collect::<Vec<_>>())
    });
    own.filter(|(_, edits)| !edits.is_empty()).collect()
}

impl EditedSentence<'_> {
    /// Returns whether the last edit that starts at or before a new token is one of `edits`, which ascend.
    pub fn follows_one_of(&self, edits: &[usize], token: usize) -> bool {
        let last = self.edits.partition_point(|edit| edit.tokens.new.start <= token).checked_sub(1);
        last.is_some_and(|last| edits.binary_search(&last).is_ok())
    }

    /// Returns whether a passage had all of the sentence's words.
    fn lies_in(&self, passage: &Hunk) -> bool {
        let tokens = &self.change.compared.old;
        let inside = within(tokens, &passage.old);
        let is_word = |token: &Token<'_>| match token.key {
            Key::Text(text) => text.contains(char::is_alphanumeric),
            Key::Formula(..) | Key::Picture(_) => true,
            Key::Break | Key::Task(_) | Key::Note(_) => false,
        };
        !inside.is_empty() && !tokens[..inside.start].iter().chain(&tokens[inside.end..]).any(is_word)
    }
}

fn words<'t>(tokens: &[Token<'t>], range: &Range<usize>) -> Vec<Key<'t>> {
    tokens[within(tokens, range)].iter().filter(|token| !token.is_blank()).map(|token| token.key).collect()
}

/// Returns the rest of the line from an offset, or an empty range unless only an indent stands before the offset.
fn line_from(text: &str, start: usize) -> Range<usize> {
    let (before, rest) = text.split_at_checked(start).unwrap_or_default();
    let is_first = before.trim_end_matches([' ', '\t']).ends_with('\n');
    if is_first { start..start + rest.find('\n').unwrap_or(rest.len()) } else { 0..0 }
}

/// Returns the tokens of each edit. Changes that only spaces separate are one edit.
fn changed_tokens(Compared { old, new, diff, .. }: &Compared<'_>) -> Vec<Hunk> {
    let mut edits: Vec<Hunk> = Vec::new();
    let mut add = |was: Range<usize>, is: Range<usize>| match edits.last_mut() {
        Some(last) if new[last.new.end..is.start].iter().all(|token| token.is_blank() && token.run.is_some()) => {
            (last.old.end, last.new.end) = (last.old.end.max(was.end), is.end);
        }
        _ => edits.push(Hunk { old: was, new: is }),
    };
    let (mut asides, mut old_at) = (diff.asides.iter().peekable(), 0);
    for at in 0..=new.len() {
        let fate = diff.fates.get(at).copied();
        while let Some((_, aside)) = asides.next_if(|(before, _)| *before <= at) {
            // The start of restyled words deletes nothing, and does not say where it is in the old text.
            if let Aside::Change(deleted) = aside
                && (!deleted.is_empty() || fate == Some(Fate::Inserted))
            {
                add(deleted.clone(), at..at);
                old_at = deleted.end;
            }
        }
        let old_next = if fate == Some(Fate::Inserted) { old_at } else { old.len().min(old_at + 1) };
        if matches!(fate, Some(Fate::Inserted | Fate::Restyled)) {
            add(old_at..old_next, at..at + 1);
        }
        old_at = old_next;
    }
    edits
}

/// Returns the bytes between the neighbours of some tokens, so that they include a typed `**` or a link's address.
fn source(text: &str, sentence: &Range<usize>, tokens: &[Token<'_>], own: &Range<usize>) -> Range<usize> {
    if own.is_empty() {
        return 0..0;
    }
    let start = tokens[..own.start].iter().rev().find_map(Token::span).map_or(sentence.start, |before| before.end);
    let end = tokens[own.end..].iter().find_map(Token::span).map_or(sentence.end, |after| after.start);
    // The words of a run with an escape all have the run's range.
    let spans = tokens[own.clone()].iter().filter_map(Token::span);
    let (start, end) = spans.fold((start, end), |(start, end), span| (start.min(span.start), end.max(span.end)));
    let is_padding = |sign: char| sign.is_whitespace() || sign == '|';
    let rest = text.get(start..end).unwrap_or_default().trim_start_matches(is_padding);
    if rest.is_empty() { start.min(end)..end } else { end - rest.len()..end - rest.len() + rest.trim_end_matches(is_padding).len() }
}
