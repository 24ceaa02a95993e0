//! The word diff of an excerpt's blocks as one flat list, which can be cut anywhere.

use std::ops::Range;
use std::slice::from_ref;

use crate::changes::diff::Hunk;
use crate::compare::addresses::AddressChange;
use crate::compare::similarity::{MIN_SIMILARITY, WordHashes};
use crate::compare::tokens::Token;
use crate::compare::word_diff::{Aside, Fate, LineEnds, WordDiff};
use crate::compare::{structure, tokens};
use crate::tree::Block;

/// Stands between two cells of a row.
const BETWEEN_CELLS: &str = " · ";

/// How a piece is shown.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Role {
    Context,
    /// A word of a passage that is unchanged.
    Marked,
    /// An unchanged word of a passage that changed.
    Passage,
    Deleted,
    Inserted,
    Restyled,
    Note,
}

#[derive(Clone, Copy)]
pub enum Content<'t> {
    Token(&'t Token<'t>),
    Text(&'t str),
    Addresses(&'t AddressChange),
}

pub type Piece<'t> = (Role, Content<'t>);

/// Old and new blocks, compared as one stream of words.
pub struct Compared<'t> {
    pub old: Vec<Token<'t>>,
    pub new: Vec<Token<'t>>,
    pub diff: WordDiff,
    /// How the structure changed.
    label: Option<String>,
}

impl<'t> Compared<'t> {
    pub fn new(before: &[&'t Block<'t>], after: &[&'t Block<'t>]) -> Self {
        let (old, new) = (flatten(before), flatten(after));
        let overlap = WordHashes::of(before.iter().copied()).overlap(&WordHashes::of(after.iter().copied()));
        let is_related = overlap.similarity() >= MIN_SIMILARITY || overlap.may_be_part();
        let line_ends = if before.len() == after.len() { LineEnds::Compared } else { LineEnds::Reflowed };
        let diff = is_related.then(|| WordDiff::new(&old, &new, line_ends)).flatten().unwrap_or_else(|| WordDiff::replacing(&old, &new));
        let label = match diff.asides[..] {
            [] if before.len() != after.len() => Some("Divided differently".into()),
            [] => before.iter().zip(after).find_map(|(old, new)| structure::describe_change(from_ref(*old), from_ref(*new))),
            _ => None,
        };
        Self { old, new, diff, label }
    }

    /// Compares two sentences word by word if they are related, and otherwise sets the one against the other.
    pub fn of_words(old: Vec<Token<'t>>, new: Vec<Token<'t>>, is_related: bool) -> Self {
        let by_word = is_related.then(|| WordDiff::new(&old, &new, LineEnds::Compared)).flatten();
        Self { diff: by_word.unwrap_or_else(|| WordDiff::replacing(&old, &new)), old, new, label: None }
    }

    pub fn is_changed(&self) -> bool {
        !self.diff.asides.is_empty() || self.label.is_some()
    }

    /// Returns the pieces, and the index of the first that belongs to the passage.
    ///
    /// `is_shown` tells by the index of a new token whether the change there is marked. Any other reads as the new text does.
    pub fn pieces(&self, passage: &Hunk, is_shown: &dyn Fn(usize) -> bool) -> (Vec<Piece<'_>>, usize) {
        let fate = |index: usize| self.diff.fates.get(index).map(|&fate| if is_shown(index) { fate } else { Fate::Kept });
        // A note stands after the words that it is about.
        let asides =
            self.diff.asides.iter().filter(|(at, aside)| is_shown(at.saturating_sub(usize::from(!matches!(aside, Aside::Change(_))))));
        let (old_words, new_words) = (within(&self.old, &passage.old), within(&self.new, &passage.new));
        let touches = |deleted: &Range<usize>| deleted.start.max(old_words.start) < deleted.end.min(old_words.end);
        let is_intact = new_words.clone().all(|index| fate(index) == Some(Fate::Kept))
            && !asides.clone().any(|(_, aside)| matches!(aside, Aside::Change(deleted) if touches(deleted)));
        let (mut pieces, mut start, mut asides) = (Vec::new(), None, asides.peekable());
        for index in 0..=self.new.len() {
            while let Some((_, aside)) = asides.next_if(|(at, _)| *at <= index) {
                match aside {
                    Aside::Change(deleted) => {
                        start = start.or(touches(deleted).then_some(pieces.len()));
                        pieces.extend(self.old[deleted.clone()].iter().map(|token| (Role::Deleted, Content::Token(token))));
                    }
                    Aside::Style(style) if style.is_empty() => {}
                    Aside::Style(style) => pieces.push((Role::Note, Content::Text(style))),
                    Aside::Addresses(change) => pieces.push((Role::Note, Content::Addresses(change))),
                }
            }
            let role = match fate(index) {
                None => break,
                Some(Fate::Inserted) => Role::Inserted,
                Some(Fate::Restyled) => Role::Restyled,
                Some(Fate::Kept) if !new_words.contains(&index) => Role::Context,
                Some(Fate::Kept) if is_intact => Role::Marked,
                Some(Fate::Kept) => Role::Passage,
            };
            start = start.or(new_words.contains(&index).then_some(pieces.len()));
            pieces.push((role, Content::Token(&self.new[index])));
        }
        pieces.extend(self.label.as_deref().map(|label| (Role::Note, Content::Text(label))));
        (pieces, start.unwrap_or(0))
    }
}

/// Returns the tokens of leaves and rows, with a line break between each two.
pub fn flatten<'t>(blocks: &[&'t Block<'t>]) -> Vec<Token<'t>> {
    let mut all = Vec::new();
    for &block in blocks {
        let leaves = if block.kind.is_leaf() { from_ref(block) } else { &block.blocks[..] };
        for (index, leaf) in leaves.iter().enumerate() {
            if index > 0 || !all.is_empty() {
                all.push(Token::gap(if index > 0 { BETWEEN_CELLS } else { "\n" }));
            }
            all.extend(tokens::of(from_ref(leaf)));
            // Code ends with a line break.
            all.pop_if(|token| token.run.is_some() && token.key == tokens::Key::Text("\n"));
        }
    }
    all
}

/// Returns the tokens from the first to the last that overlaps a source range.
pub fn within(tokens: &[Token<'_>], range: &Range<usize>) -> Range<usize> {
    let overlaps = |token: &Token<'_>| token.span().is_some_and(|span| span.start.max(range.start) < span.end.min(range.end));
    tokens.iter().position(overlaps).zip(tokens.iter().rposition(overlaps)).map_or(0..0, |(first, last)| first..last + 1)
}
