//! One of two compared texts as its innermost blocks, their sentences and their words.

use std::ops::Range;
use std::slice::from_ref;

use crate::changes::diff::trimmed;
use crate::compare::tokens::{self, Key, Token};
use crate::split_sentences;
use crate::tree::{Block, BlockKind, InlineMark};
use crate::utf16::Utf16Offsets;

/// Stands between two cells of a row.
const BETWEEN_CELLS: &str = " · ";

/// A word or a sign that a reader sees.
pub struct Word<'t> {
    pub text: &'t str,
    /// Where it links to, or the picture that it stands for.
    pub address: Option<&'t str>,
    /// What separates it from the word before.
    pub gap: &'static str,
    /// The byte range in the source.
    pub span: Range<usize>,
    /// The index of its sentence in the text.
    pub sentence: usize,
    pub is_in_row: bool,
}

impl<'t> Word<'t> {
    /// Returns what it is compared by.
    pub fn key(&self) -> (&'t str, Option<&'t str>) {
        (self.text, self.address)
    }

    pub fn is_sign(&self) -> bool {
        !self.text.contains(char::is_alphanumeric)
    }
}

pub struct Side<'t> {
    pub text: &'t str,
    /// Paragraphs, headings, code blocks and table rows with their bytes, in source order.
    pub blocks: Vec<(&'t Block<'t>, Range<usize>)>,
    /// Byte ranges, in order.
    pub sentences: Vec<Range<usize>>,
    offsets: Utf16Offsets<'t>,
}

impl<'t> Side<'t> {
    pub fn new(text: &'t str, tree: &'t [Block<'t>]) -> Self {
        let mut blocks = Vec::new();
        collect(text, tree, &mut blocks);
        blocks.sort_by_key(|(_, span)| span.start);
        // The parser can give blocks of broken HTML ranges that overlap.
        blocks.dedup_by(|(_, next), (_, last)| next.start < last.end);
        let sentences = blocks.iter().flat_map(|(block, span)| split(text, block, span)).collect();
        Self { text, blocks, sentences, offsets: Utf16Offsets::new(text) }
    }

    pub fn units_of(&self, bytes: &Range<usize>) -> (u32, u32) {
        (self.offsets.at(bytes.start), self.offsets.at(bytes.end))
    }

    pub fn bytes_of(&self, units: (u32, u32)) -> Range<usize> {
        self.offsets.byte_range(units)
    }

    /// Returns the indexes of the blocks that some bytes overlap.
    pub fn blocks_in(&self, bytes: &Range<usize>) -> Range<usize> {
        let start = self.blocks.partition_point(|(_, span)| span.end <= bytes.start);
        start..if bytes.is_empty() { start } else { self.blocks.partition_point(|(_, span)| span.start < bytes.end).max(start) }
    }

    pub fn words(&self, index: usize) -> Vec<Word<'t>> {
        let (block, whole) = (self.blocks[index].0, &self.blocks[index].1);
        let is_in_row = block.runs.is_empty();
        let cells: &'t [Block<'t>] = if is_in_row { &block.blocks } else { from_ref(block) };
        let (mut words, mut gap, mut at) = (Vec::new(), " ", whole.start);
        for cell in cells {
            for token in tokens::of(from_ref(cell)) {
                let Some((text, address)) = read(&token) else {
                    gap = if gap.is_empty() { " " } else { gap };
                    continue;
                };
                let span = token.span().unwrap_or(at..at);
                let sentence = self.sentences.partition_point(|sentence| sentence.end <= span.start);
                at = span.end;
                words.push(Word { text, address, gap: std::mem::take(&mut gap), span, sentence, is_in_row });
            }
            gap = BETWEEN_CELLS;
        }
        words
    }
}

fn collect<'t>(text: &str, tree: &'t [Block<'t>], blocks: &mut Vec<(&'t Block<'t>, Range<usize>)>) {
    for block in tree.iter().filter(|block| !matches!(block.kind, BlockKind::Raw { comment: true })) {
        if !matches!(block.kind, BlockKind::Row(_)) && block.runs.is_empty() {
            collect(text, &block.blocks, blocks);
        } else if text.get(block.span.clone()).is_some_and(|source| !source.trim().is_empty()) {
            blocks.push((block, trimmed(text, &block.span)));
        }
    }
}

/// Returns the bytes of a block's sentences. `span` is the block without the white space around it.
pub fn split(text: &str, block: &Block<'_>, span: &Range<usize>) -> Vec<Range<usize>> {
    let source = &text[span.clone()];
    let parts: Vec<Range<usize>> = match block.kind {
        BlockKind::Row(_) | BlockKind::Heading(_) => std::iter::once(0..source.len()).collect(),
        BlockKind::Code(_) => {
            let ends = source.match_indices('\n').map(|(at, _)| at).chain([source.len()]);
            ends.scan(0, |start, end| Some(std::mem::replace(start, end)..end)).collect()
        }
        _ => split_sentences(source).collect(),
    };
    parts.into_iter().map(|part| trimmed(text, &(span.start + part.start..span.start + part.end))).filter(|part| !part.is_empty()).collect()
}

/// Returns a token's text and address, or `None` for white space and for what is hidden or struck out.
fn read<'t>(token: &Token<'t>) -> Option<(&'t str, Option<&'t str>)> {
    let marks = token.marks();
    if token.is_blank() || marks.iter().any(|mark| matches!(mark, InlineMark::Comment | InlineMark::Strike | InlineMark::Anchor(_))) {
        return None;
    }
    let address = marks.iter().find_map(|mark| match mark {
        InlineMark::Link { href: address, .. } | InlineMark::Image(address) => Some(&**address),
        _ => None,
    });
    match token.key {
        Key::Text(text) | Key::Formula(text, _) => Some((text, address)),
        Key::Task(is_done) => Some((if is_done { "☑" } else { "☐" }, None)),
        Key::Picture(address) => Some(("Picture", Some(address))),
        Key::Break | Key::Note(_) => None,
    }
}
