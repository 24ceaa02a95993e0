//! Turns the start of a comment into formatted lines.

use model::references::parse_mention;

use super::{Line, Mark, Span};
use crate::tree::{self, Block, BlockAnchor, BlockKind, Inline, InlineMark, Run, TableRole};

/// A span counts as this many characters more, so that the limit also bounds the markup around it.
const SPAN_COST: usize = 20;

/// Deeper lists would leave no room on a phone.
const MAX_DEPTH: usize = 4;

/// Returns about the first `limit` characters, links included, and an ellipsis if there are more. `resolve` makes a link absolute, or drops it.
pub fn from_markdown(markdown: &str, limit: usize, resolve: &dyn Fn(&str) -> Option<String>) -> Vec<Line> {
    let mut writer = Writer { lines: Vec::new(), line: Line::default(), room: Some(limit), resolve };
    writer.blocks(&tree::build(markdown).blocks);
    writer.lines
}

struct Writer<'a> {
    lines: Vec<Line>,
    line: Line,
    /// `None` once the text is cut.
    room: Option<usize>,
    resolve: &'a dyn Fn(&str) -> Option<String>,
}

impl Writer<'_> {
    fn blocks(&mut self, blocks: &[Block<'_>]) {
        for block in blocks {
            self.block(block);
        }
    }

    fn block(&mut self, block: &Block<'_>) {
        let outer = (self.line.depth, self.line.is_quoted);
        self.line.is_quoted |= matches!(block.kind, BlockKind::Quote(_));
        if let BlockAnchor::Note(number) = block.anchor {
            self.push(Span::plain(&format!("[{number}] ")));
        }
        match block.kind {
            BlockKind::List(first) => {
                self.line.depth = (outer.0 + 1).min(MAX_DEPTH);
                for (nth, item) in (0..).zip(&block.blocks) {
                    self.line.marker = Some(first.map_or_else(|| "•".into(), |first| format!("{}.", first.saturating_add(nth))));
                    self.line.is_tight = true;
                    self.block(item);
                }
                self.line.marker = None;
            }
            BlockKind::Row(_) => {
                for (nth, cell) in block.blocks.iter().enumerate() {
                    self.push(Span::plain(if nth > 0 { " | " } else { "" }));
                    self.content(cell);
                }
            }
            _ => self.content(block),
        }
        self.end_line(matches!(block.kind, BlockKind::Row(_)));
        (self.line.depth, self.line.is_quoted) = outer;
    }

    fn content(&mut self, block: &Block<'_>) {
        let mark = match block.kind {
            BlockKind::Code(_) => Some(Mark::Code),
            BlockKind::Heading(_) | BlockKind::Summary | BlockKind::Cell(TableRole::Column, _) => Some(Mark::Bold),
            _ => None,
        };
        for run in &block.runs {
            let (marks, link) = self.format(run, mark);
            for (nth, text) in words(run).split('\n').enumerate() {
                if nth > 0 {
                    self.end_line(true);
                }
                self.push(Span { marks: marks.clone(), link: link.clone(), ..Span::plain(text) });
            }
        }
        self.blocks(&block.blocks);
    }

    fn format(&self, run: &Run<'_>, of_block: Option<Mark>) -> (Vec<Mark>, Option<String>) {
        let (mut marks, mut link) = (Vec::from_iter(of_block), None);
        for mark in run.marks.iter() {
            match mark {
                InlineMark::Emphasis => marks.push(Mark::Italic),
                InlineMark::Strong => marks.push(Mark::Bold),
                InlineMark::Strike => marks.push(Mark::Strike),
                InlineMark::Code | InlineMark::Maths { .. } => marks.push(Mark::Code),
                InlineMark::Link { href, .. } if self.room.is_some() && parse_mention(href).is_none() => link = (self.resolve)(href),
                _ => {}
            }
        }
        marks.sort_unstable();
        marks.dedup();
        (marks, link)
    }

    fn push(&mut self, mut span: Span) {
        let Some(room) = self.room.filter(|_| !span.text.is_empty()) else { return };
        let same = self.line.spans.last_mut().filter(|last| last.marks == span.marks && last.link == span.link);
        let room = room.saturating_sub(if same.is_some() { 0 } else { SPAN_COST + span.link.as_ref().map_or(0, String::len) });
        self.room = room.checked_sub(span.text.chars().count());
        if let Some((end, _)) = span.text.char_indices().nth(room) {
            // Half of a word or a number would mislead, but a script without spaces is cut anywhere.
            span.text = format!("{}…", &span.text[..span.text[..end].rfind(' ').unwrap_or(end)]);
            span.link.take_if(|_| room == 0);
        }
        match same {
            Some(last) => last.text.push_str(&span.text),
            None => self.line.spans.push(span),
        }
    }

    fn end_line(&mut self, is_next_tight: bool) {
        if !self.line.spans.is_empty() {
            let next = Line { depth: self.line.depth, is_quoted: self.line.is_quoted, ..Line::default() };
            self.lines.push(std::mem::replace(&mut self.line, next));
        }
        self.line.is_tight = is_next_tight;
    }
}

fn words(run: &Run<'_>) -> String {
    let picture =
        |alt: &str| if matches!(alt, "" | model::comment_pictures::DESCRIPTION) { "[Picture]".into() } else { format!("[Picture: {alt}]") };
    match &run.content {
        Inline::Text(text) => match run.marks.last() {
            Some(InlineMark::Image(_) | InlineMark::Link { image: true, .. }) => picture(&text.displayed),
            // Without a sign, 10<sup>6</sup> would read as 106.
            Some(InlineMark::Tag("sup")) => format!("^{}", text.displayed),
            Some(InlineMark::Tag("sub")) => format!("_{}", text.displayed),
            _ => text.displayed.to_string(),
        },
        Inline::SoftBreak => " ".into(),
        Inline::Break => "\n".into(),
        Inline::Task(is_done) => if *is_done { "☑ " } else { "☐ " }.into(),
        Inline::Note(_, number) => format!("[{number}]"),
        Inline::Picture(shown) => picture(&shown.alt),
    }
}
