//! Raw HTML: a few harmless elements become part of the tree, and everything else is shown literally.

use std::borrow::Cow;
use std::ops::Range;

use super::builder::{Builder, OpenedBy};
use super::{Block, BlockKind, Inline, InlineMark, TextSpan};
use crate::raw;
use crate::raw::Piece;

/// Removes the HTML comments, whether they are blocks or stand inside one.
pub fn remove_comments(blocks: &mut Vec<Block<'_>>) {
    blocks.retain(|block| block.kind != BlockKind::Raw { comment: true });
    for block in blocks {
        block.runs.retain(|run| !run.is_comment());
        remove_comments(&mut block.blocks);
    }
}

impl Builder<'_> {
    /// Adds a line of an HTML block. Tags inside a comment are only text.
    pub(super) fn html(&mut self, html: &str, span: Range<usize>) {
        let mut at = 0;
        while at < html.len() {
            let start = if self.in_comment { at } else { html[at..].find("<!--").map_or(html.len(), |found| at + found) };
            self.markup(at..start, html, &span);
            at = if start < html.len() { self.comment(start, html, &span) } else { start };
        }
    }

    /// Adds a part of a line that has no comment.
    fn markup(&mut self, part: Range<usize>, html: &str, span: &Range<usize>) {
        for (offset, piece) in raw::pieces(&html[part.clone()]) {
            let offset = part.start + offset;
            match piece {
                Piece::Open("details") => self.open_details(span.start + offset),
                Piece::Close("details") => self.close_details(),
                Piece::Open("summary") => self.open_summary(span.start + offset),
                Piece::Close("summary") => self.close_summary(),
                // Ignore white space between tags.
                Piece::Text(text) if text.trim().is_empty() && !self.top().is_leaf() => {}
                Piece::Text(text) => {
                    self.leaf(|| BlockKind::Raw { comment: false }, span.start + offset);
                    self.literal(text, offset, html, span);
                }
                inline => self.inline_piece(inline, span.start + offset),
            }
        }
    }

    /// Adds what a line has of a comment, and returns where that ends. A comment is a block of its own unless it is inside other text.
    fn comment(&mut self, start: usize, html: &str, span: &Range<usize>) -> usize {
        // The dashes that open a comment can close it too, as in `<!-->`.
        let close = html[start..].find("-->").map(|found| start + found + "-->".len());
        self.in_comment = close.is_none();
        if self.leaf(|| BlockKind::Raw { comment: true }, span.start + start).kind != (BlockKind::Raw { comment: true }) {
            let end = close.unwrap_or(html.len());
            self.marked_literal(InlineMark::Comment, &html[start..end], start, html, span);
            return end;
        }
        let end = close.filter(|&end| !html[end..].trim_start().is_empty()).unwrap_or(html.len());
        self.literal(&html[start..end], start, html, span);
        if close.is_some() {
            self.end_text();
        }
        end
    }

    /// Adds an inline tag or comment.
    pub(super) fn inline_html(&mut self, html: &str, span: Range<usize>) {
        if html.starts_with("<!--") {
            return self.marked_literal(InlineMark::Comment, html, 0, html, &span);
        }
        for (offset, piece) in raw::pieces(html) {
            match piece {
                Piece::Open("details" | "summary") | Piece::Close("details" | "summary") => {
                    self.marked_literal(InlineMark::Raw, html, 0, html, &span);
                }
                Piece::Text(text) => self.marked_literal(InlineMark::Raw, text, offset, html, &span),
                inline => self.inline_piece(inline, span.start + offset),
            }
        }
    }

    fn inline_piece(&mut self, piece: Piece<'_>, at: usize) {
        match piece {
            Piece::Open(tag) => self.marks.push_raw(InlineMark::Tag(tag)),
            Piece::Close(tag) => self.marks.pop_raw(&InlineMark::Tag(tag)),
            Piece::Break | Piece::Text(_) => self.add(Inline::Break, at),
        }
    }

    /// Adds markup that is shown literally.
    fn marked_literal(&mut self, mark: InlineMark, text: &str, offset: usize, html: &str, span: &Range<usize>) {
        let marked = self.marks.push(mark);
        self.literal(text, offset, html, span);
        if marked {
            self.marks.pop();
        }
    }

    /// Adds part of raw HTML as text. It maps exactly to the source unless the parser rewrote the line.
    fn literal(&mut self, text: &str, offset: usize, html: &str, span: &Range<usize>) {
        if self.source.get(span.clone()) == Some(html) {
            let start = span.start + offset;
            self.text(start..start + text.len());
        } else {
            let what = Inline::Text(TextSpan { displayed: Cow::Owned(text.to_owned()), span: span.clone(), exact: false });
            self.add(what, span.start);
        }
    }

    fn open_details(&mut self, at: usize) {
        self.end_html();
        if self.can_nest() {
            self.push(BlockKind::Details, at..at, OpenedBy::Html);
        }
    }

    fn close_details(&mut self) {
        self.end_html();
        if *self.top() == BlockKind::Details {
            self.pop();
        }
    }

    fn open_summary(&mut self, at: usize) {
        self.end_html();
        if *self.top() == BlockKind::Details {
            self.push(BlockKind::Summary, at..at, OpenedBy::Html);
        }
    }

    fn close_summary(&mut self) {
        if *self.top() == BlockKind::Summary {
            self.pop();
        }
    }

    /// Ends the text of an HTML block, whether or not its tags were closed.
    pub(super) fn end_html(&mut self) {
        self.in_comment = false;
        self.end_text();
        self.close_summary();
    }
}
