//! The words and other inline elements of some blocks, as one list.

use std::borrow::Cow;
use std::ops::Range;
use std::sync::Arc;

use crate::changes::diff;
use crate::tree::{Block, Inline, InlineMark, Run, TextSpan};

/// A word, a separator, or another inline element.
#[derive(Clone)]
pub struct Token<'t> {
    /// `None` for the gap between two blocks.
    pub run: Option<&'t Run<'t>>,
    /// The byte range in the run's text.
    part: Range<usize>,
    pub key: Key<'t>,
}

/// What a token is compared by. Formatting and link addresses are left out, so that changing them hides no changed word.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum Key<'t> {
    Text(&'t str),
    Formula(&'t str, &'t [InlineMark]),
    Break,
    Task(bool),
    Note(&'t str),
    Picture(&'t str),
}

/// Re-wrapping a paragraph is not a change, and splitting one changes no word.
const SPACE: Key<'static> = Key::Text(" ");

impl<'t> Token<'t> {
    /// Returns a gap between two blocks, with the text that stands for it.
    pub fn gap(text: &'static str) -> Self {
        Self { run: None, part: 0..0, key: Key::Text(text) }
    }

    /// Returns the source range of a word or a picture.
    pub fn span(&self) -> Option<Range<usize>> {
        match &self.run?.content {
            Inline::Text(text) if text.exact => Some(text.span.start + self.part.start..text.span.start + self.part.end),
            Inline::Text(text) => Some(text.span.clone()),
            Inline::Picture(picture) => Some(picture.span.clone()),
            _ => None,
        }
    }

    pub fn is_blank(&self) -> bool {
        matches!(self.key, Key::Text(text) if text.trim().is_empty())
    }

    pub fn marks(&self) -> &'t [InlineMark] {
        self.run.map_or(&[], |run| &run.marks)
    }

    pub fn is_in_run_of(&self, other: &Self) -> bool {
        self.run.map(std::ptr::from_ref) == other.run.map(std::ptr::from_ref)
    }
}

/// Returns the tokens of all leaves in the blocks, with a gap between each two leaves.
pub fn of<'t>(blocks: &'t [Block<'t>]) -> Vec<Token<'t>> {
    let mut tokens = Vec::new();
    collect(blocks, &mut tokens);
    tokens.pop();
    tokens
}

fn collect<'t>(blocks: &'t [Block<'t>], tokens: &mut Vec<Token<'t>>) {
    for block in blocks {
        for run in &block.runs {
            split(run, tokens);
        }
        if block.kind.is_leaf() {
            tokens.push(Token { run: None, part: 0..0, key: SPACE });
        }
        collect(&block.blocks, tokens);
    }
}

fn split<'t>(run: &'t Run<'t>, tokens: &mut Vec<Token<'t>>) {
    let mut add = |part: Range<usize>, key: Key<'t>| tokens.push(Token { run: Some(run), part, key });
    match &run.content {
        // A formula is one token, because half of it cannot be drawn.
        Inline::Text(text) if run.is_formula() => {
            add(0..text.displayed.len(), Key::Formula(&text.displayed, &run.marks[run.marks.len() - 1..]));
        }
        // So is an address, which is then shown whole on both sides.
        Inline::Text(text) if shows_its_address(run) => add(0..text.displayed.len(), Key::Text(&text.displayed)),
        Inline::Text(text) => {
            let mut at = 0;
            for word in diff::word_pieces(&text.displayed) {
                add(at..at + word.len(), Key::Text(word));
                at += word.len();
            }
        }
        Inline::SoftBreak => add(0..0, SPACE),
        Inline::Break => add(0..0, Key::Break),
        Inline::Task(done) => add(0..0, Key::Task(*done)),
        Inline::Note(label, _) => add(0..0, Key::Note(label)),
        Inline::Picture(picture) => add(0..0, Key::Picture(&picture.address)),
    }
}

/// Returns whether a run is a link whose text says where it leads: a bare URL, or a design's number.
pub fn shows_its_address(run: &Run<'_>) -> bool {
    let (Inline::Text(text), Some(InlineMark::Link { href, title, .. })) = (&run.content, run.marks.last()) else { return false };
    let is_design = || text.displayed.strip_prefix("D-").is_some_and(|number| is_design_address(href, number));
    title.is_empty() && (**href == *text.displayed || is_design())
}

fn is_design_address(href: &str, number: &str) -> bool {
    href.starts_with("/teams/") && href.strip_suffix(number).is_some_and(|rest| rest.ends_with("/designs/"))
}

/// Returns neighbouring tokens of one run as a run, or `None` for gaps.
pub fn join<'t>(tokens: &[Token<'t>]) -> Option<Run<'t>> {
    let (first, last) = (tokens.first()?, tokens.last()?);
    let (run, range) = (first.run?, first.part.start..last.part.end);
    let content = match &run.content {
        Inline::Text(text) => {
            let span = if text.exact { text.span.start + range.start..text.span.start + range.end } else { text.span.clone() };
            Inline::Text(TextSpan { displayed: Cow::Borrowed(&text.displayed[range]), span, exact: text.exact })
        }
        Inline::SoftBreak => Inline::SoftBreak,
        Inline::Break => Inline::Break,
        Inline::Task(done) => Inline::Task(*done),
        Inline::Note(label, number) => Inline::Note(label.clone(), *number),
        Inline::Picture(picture) => Inline::Picture(picture.clone()),
    };
    Some(Run { content, marks: Arc::clone(&run.marks) })
}
