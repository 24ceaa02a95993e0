//! Writes new blocks with their words marked against old blocks, which may have another structure.

use std::iter::Peekable;

use super::addresses::AddressChange;
use super::tokens::Token;
use super::word_diff::{Aside, Fate, LineEnds, WordDiff};
use super::{DiffSide, DiffWriter, tokens};
use crate::html::escape;
use crate::tree::{Block, BlockAnchor, BlockKind, InlineMark};

/// A word diff, and how much of it is written.
struct Cursor<'d, 't> {
    old: &'d [Token<'t>],
    new: &'d [Token<'t>],
    fates: Vec<Fate>,
    asides: Peekable<std::vec::IntoIter<(usize, Aside)>>,
    /// The index of the next new token.
    at: usize,
}

impl DiffWriter<'_, '_> {
    /// Compares the content of blocks word by word.
    pub(super) fn diff_words(&mut self, old: &[Block<'_>], new: &[Block<'_>]) {
        let reflowed = !matches!((old, new), ([old], [new]) if old.kind.is_leaf() && new.kind.is_leaf() && is_code(old) == is_code(new));
        let line_ends = if reflowed && !old.iter().chain(new).all(is_code) { LineEnds::Reflowed } else { LineEnds::Compared };
        let (before, after) = (tokens::of(old), tokens::of(new));
        match (WordDiff::new(&before, &after, line_ends), old, new) {
            (Some(WordDiff { fates, asides }), ..) => {
                self.write_flow(new, &mut Cursor { old: &before, new: &after, fates, asides: asides.into_iter().peekable(), at: 0 });
            }
            (None, [old], [new]) if !reflowed => {
                self.open_compared(new);
                self.write_marked(DiffSide::Old, "", |marker| marker.writer.runs(&old.runs));
                self.write_marked(DiffSide::New, "", |marker| marker.writer.runs(&new.runs));
                self.writer.close(new);
            }
            (None, ..) => {
                for (side, block) in old.iter().map(|old| (DiffSide::Old, old)).chain(new.iter().map(|new| (DiffSide::New, new))) {
                    self.mark_block(side, "block", block);
                }
            }
        }
    }

    fn write_flow(&mut self, blocks: &[Block<'_>], cursor: &mut Cursor<'_, '_>) {
        for block in blocks {
            self.open_compared(block);
            if block.kind.is_leaf() {
                self.write_leaf(cursor);
            }
            self.write_flow(&block.blocks, cursor);
            self.writer.close(block);
        }
    }

    /// Opens a block. A diagram becomes plain code, because the page could not draw it and would hide the marks if it could.
    fn open_compared(&mut self, block: &Block<'_>) {
        if !block.kind.is_diagram() {
            return self.open_block(block);
        }
        let kind = BlockKind::Code(String::new());
        self.open_block(&Block { kind, anchor: BlockAnchor::None, span: block.span.clone(), blocks: Vec::new(), runs: Vec::new() });
    }

    /// Writes the new tokens up to the next gap, and what stands between them.
    fn write_leaf(&mut self, cursor: &mut Cursor<'_, '_>) {
        let mut open: &[InlineMark] = &[];
        loop {
            while let Some((_, aside)) = cursor.asides.next_if(|(at, _)| *at <= cursor.at) {
                open = self.write_aside(&aside, cursor.old, open);
            }
            let Some(first) = cursor.new.get(cursor.at).filter(|token| token.run.is_some()) else { break };
            let (fate, limit) = (cursor.fates[cursor.at], cursor.asides.peek().map_or(cursor.new.len(), |(at, _)| *at));
            let length = (cursor.at..limit).take_while(|&at| cursor.fates[at] == fate && cursor.new[at].is_in_run_of(first)).count();
            self.writer.switch_marks(open, first.marks());
            open = first.marks();
            let tokens = &cursor.new[cursor.at..cursor.at + length];
            match fate {
                Fate::Kept => self.write_tokens(tokens),
                Fate::Inserted => self.write_marked(DiffSide::New, "", |marker| marker.write_tokens(tokens)),
                Fate::Restyled => self.write_element("span", "restyled", |marker| marker.write_tokens(tokens)),
            }
            cursor.at += length;
        }
        cursor.at += 1;
        self.writer.switch_marks(open, &[]);
    }

    /// Returns the marks left open.
    fn write_aside<'t>(&mut self, aside: &Aside, old: &[Token<'t>], mut open: &'t [InlineMark]) -> &'t [InlineMark] {
        match aside {
            Aside::Change(deleted) => {
                self.start_change();
                for tokens in old[deleted.clone()].chunk_by(Token::is_in_run_of) {
                    self.writer.switch_marks(open, tokens[0].marks());
                    open = tokens[0].marks();
                    self.write_marked(DiffSide::Old, "", |marker| marker.write_tokens(tokens));
                }
                return open;
            }
            Aside::Style(style) if style.is_empty() => return open,
            Aside::Style(style) => {
                self.writer.switch_marks(open, &[]);
                self.write_element("span", "diff-note", |marker| escape::content(&mut marker.writer.out, style));
            }
            Aside::Addresses(change) => {
                self.writer.switch_marks(open, &[]);
                self.write_element("span", "diff-note", |marker| marker.write_addresses(change));
            }
        }
        &[]
    }

    fn write_addresses(&mut self, change: &AddressChange) {
        self.writer.out.push_str(change.noun);
        for (side, addresses) in [(DiffSide::Old, &change.old), (DiffSide::New, &change.new)] {
            for address in addresses {
                self.writer.out.push(' ');
                self.write_marked(side, "", |marker| escape::content(&mut marker.writer.out, address));
            }
        }
    }

    /// Writes tokens of one run, or a line end for the gap between two old blocks, because invisible characters are judged by line.
    fn write_tokens(&mut self, tokens: &[Token<'_>]) {
        match tokens::join(tokens) {
            Some(run) => self.writer.run(&run),
            None => self.writer.out.push('\n'),
        }
    }
}

fn is_code(block: &Block<'_>) -> bool {
    matches!(block.kind, BlockKind::Code(_) | BlockKind::Raw { .. })
}
