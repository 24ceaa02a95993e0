//! Raw HTML: a few harmless elements become part of the tree, and everything else is shown literally.

use std::borrow::Cow;
use std::ops::Range;

use super::builder::{Builder, OpenedBy};
use super::{BlockKind, Inline, InlineMark, TextSpan};
use crate::raw;
use crate::raw::Piece;

impl Builder<'_> {
    /// Adds a line of an HTML block.
    pub(super) fn html(&mut self, html: &str, span: Range<usize>) {
        for (offset, piece) in raw::pieces(html) {
            match piece {
                Piece::Open("details") => self.open_details(span.start + offset),
                Piece::Close("details") => self.close_details(),
                Piece::Open("summary") => self.open_summary(span.start + offset),
                Piece::Close("summary") => self.close_summary(),
                // Ignore white space between tags.
                Piece::Text(text) if text.trim().is_empty() && !self.top().is_leaf() => {}
                Piece::Text(text) => {
                    let comment = text.trim_start().starts_with("<!--");
                    self.leaf(|| BlockKind::Raw { comment }, span.start + offset);
                    self.literal(text, offset, html, &span);
                }
                inline => self.inline_piece(inline, span.start + offset),
            }
        }
    }

    /// Adds an inline tag or comment.
    pub(super) fn inline_html(&mut self, html: &str, span: Range<usize>) {
        for (offset, piece) in raw::pieces(html) {
            match piece {
                Piece::Open("details" | "summary") | Piece::Close("details" | "summary") => self.raw_markup(html, 0, html, &span),
                Piece::Text(text) => self.raw_markup(text, offset, html, &span),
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
    fn raw_markup(&mut self, text: &str, offset: usize, html: &str, span: &Range<usize>) {
        let marked = self.marks.push(InlineMark::Raw);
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
        self.end_text();
        self.close_summary();
    }
}
