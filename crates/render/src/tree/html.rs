//! Raw HTML. What GitHub shows of it becomes part of the tree, other tags are shown literally, and unused attributes are noted.

use std::borrow::Cow;
use std::fmt::Write as _;
use std::ops::Range;

use self::open_tags::Place;
use super::builder::Builder;
use super::markup::Markup;
use super::{Block, BlockKind, Inline, InlineMark, TextSpan};
use crate::parse::raw::{self, Piece, Tag};

mod blocks;
mod inline;
mod open_tags;
mod row_groups;

pub use blocks::Element;
pub use open_tags::OpenTags;

/// A tag such as `<B>` is more often a type's parameter. It counts only if its end tag is this near.
const MAX_CAPITAL_BYTES: usize = 500;

/// Removes the HTML comments, whether they are blocks or stand inside one.
pub fn remove_comments(blocks: &mut Vec<Block<'_>>) {
    blocks.retain(|block| block.kind != BlockKind::Raw { comment: true });
    for block in blocks {
        block.runs.retain(|run| !run.is_comment());
        remove_comments(&mut block.blocks);
    }
}

impl<'a> Builder<'a> {
    /// Adds an HTML block. Its text and marks end with it, but elements such as a table's cell stay open for the Markdown that follows.
    pub(super) fn html_block(&mut self, html: &Markup) {
        let pieces = raw::pieces(&html.text);
        if pieces.iter().any(|(part, piece)| *piece == Piece::Text && html.text[part.clone()].contains('<')) {
            self.open_tags.broken_block(&html.text);
        }
        for (part, piece) in pieces {
            match piece {
                Piece::Tag(tag) => self.tag(tag, html, part, false),
                Piece::Comment => self.comment(html, part),
                Piece::Text if matches!(self.top(), BlockKind::Raw { .. }) => self.literal(html, part),
                Piece::Text => self.html_text(html, part),
            }
        }
        self.end_text();
        if self.top().is_leaf() {
            self.pop();
        }
        self.marks.clear();
    }

    /// Adds a tag or comment in a paragraph, a heading or a cell.
    pub(super) fn inline_html(&mut self, text: &str, span: Range<usize>) {
        let mut html = Markup::default();
        html.push(text, span);
        for (part, piece) in raw::pieces(text) {
            match piece {
                Piece::Tag(tag) => self.tag(tag, &html, part, true),
                Piece::Comment => self.marked_literal(InlineMark::Comment, &html, part),
                Piece::Text => self.marked_literal(InlineMark::Raw, &html, part),
            }
        }
    }

    fn tag(&mut self, mut tag: Tag<'_>, html: &Markup, part: Range<usize>, is_inline: bool) {
        let span = html.span(&part);
        let is_element = !self.is_type_parameter(&html.text[part.clone()], span.end);
        if is_element || !is_inline || tag.attributes.iter().any(|(_, value)| !value.is_empty()) {
            let place = Place { start: span.start, is_inline, scope: self.scope() };
            self.open_tags.tag(&tag, &html.text[part.clone()], place);
        }
        self.row_group(&tag, &span, is_inline);
        if is_element && (self.inline_tag(&mut tag, &span) || self.block_tag(&mut tag, &span, is_inline)) {
            let is_alone = !is_inline && html.text.trim().len() == part.len();
            if is_alone && matches!(tag.name.as_str(), "del" | "s" | "strike") {
                self.note_strike(&html.text[part], tag.is_end, span);
            } else {
                self.note_attributes(&tag, span);
            }
        } else if !is_inline && matches!(self.leaf(|| BlockKind::Raw { comment: false }, span.start).kind, BlockKind::Raw { .. }) {
            self.literal(html, part);
        } else {
            self.marked_literal(InlineMark::Raw, html, part);
        }
    }

    fn is_type_parameter(&self, tag: &str, end: usize) -> bool {
        let [b'<', letter @ b'A'..=b'Z', b'>' | b' ', ..] = *tag.as_bytes() else { return false };
        let near = self.source.as_bytes()[end..].windows(4).take(MAX_CAPITAL_BYTES);
        !near.into_iter().any(|next| next.eq_ignore_ascii_case(&[b'<', b'/', letter, b'>']))
    }

    /// Notes a tag that strikes out nothing here, but whole paragraphs on a code host. The line beside the tag shows when the tag moves.
    fn note_strike(&mut self, tag: &str, is_end: bool, span: Range<usize>) {
        let text = if is_end {
            format!("{} {tag}", self.source[..span.start].trim_end().lines().next_back().unwrap_or_default())
        } else {
            format!("{tag} {}", self.source[span.end..].trim_start().lines().next().unwrap_or_default())
        };
        self.unused.push((span, text));
    }

    /// Notes the attributes that had no effect, which a reviewer is shown.
    fn note_attributes(&mut self, tag: &Tag<'_>, span: Range<usize>) {
        if !tag.attributes.is_empty() {
            let mut text = format!("<{}", tag.name);
            for (name, value) in &tag.attributes {
                let _ = if value.is_empty() { write!(text, " {name}") } else { write!(text, " {name}=\"{value}\"") };
            }
            self.unused.push((span, text + ">"));
        }
    }

    /// Adds a comment. It is a block of its own unless it is inside other text, or between the rows of a table.
    fn comment(&mut self, html: &Markup, part: Range<usize>) {
        let span = html.span(&part);
        self.open_tags.comment(&html.text[part.clone()]);
        if self.top().is_leaf() {
            return self.marked_literal(InlineMark::Comment, html, part);
        }
        if self.top().required_child().is_some() {
            return self.unused.push((span, html.text[part].to_owned()));
        }
        self.leaf(|| BlockKind::Raw { comment: true }, span.start);
        let after = html.text[part.end..].trim_start_matches([' ', '\t']);
        self.literal(html, part.start..if after.starts_with('\n') { html.text.len() - after.len() + 1 } else { part.end });
        self.end_text();
    }

    /// Adds the text between tags. Outside `<pre>`, its indentation means nothing.
    fn html_text(&mut self, html: &Markup, part: Range<usize>) {
        let is_verbatim = matches!(self.top(), BlockKind::Code(_));
        let mut at = part.start;
        for line in html.text[part].split_inclusive('\n') {
            let is_line_start = !self.has_runs() || html.text[..at].ends_with('\n');
            let words = if is_line_start && !is_verbatim { line.trim_ascii_start() } else { line };
            let start = at + line.len() - words.len();
            at += line.len();
            if is_verbatim && (self.has_runs() || line != "\n") {
                self.html_words(html, start..at);
            } else if !is_verbatim && !words.is_empty() {
                self.html_words(html, start..start + words.trim_end_matches('\n').len());
                if words.ends_with('\n') {
                    self.add(Inline::SoftBreak, 0);
                }
            }
        }
    }

    fn html_words(&mut self, html: &Markup, mut part: Range<usize>) {
        if !part.is_empty() {
            self.html_leaf(html.span(&part).start);
        }
        while let Some((entity, letters)) = raw::find_entity(&html.text[part.clone()]) {
            let entity = part.start + entity.start..part.start + entity.end;
            self.literal(html, part.start..entity.start);
            self.inexact_text(Cow::Owned(letters), html.span(&entity));
            part.start = entity.end;
        }
        self.literal(html, part);
    }

    /// Opens a block for text, unless one is open. An element has no paragraph around its text.
    fn html_leaf(&mut self, at: usize) {
        let is_bare = matches!(self.top(), BlockKind::Element(_) | BlockKind::Item);
        self.leaf(|| if is_bare { BlockKind::Plain } else { BlockKind::Paragraph }, at);
    }

    fn marked_literal(&mut self, mark: InlineMark, html: &Markup, part: Range<usize>) {
        let marked = self.marks.push(mark);
        self.literal(html, part);
        if marked {
            self.marks.pop();
        }
    }

    fn literal(&mut self, html: &Markup, part: Range<usize>) {
        for TextSpan::<'a> { displayed, span, exact } in html.spans(self.source, part) {
            if exact { self.text(span) } else { self.inexact_text(displayed, span) }
        }
    }
}
