//! Builds a tree from the parser's events. It limits nesting, so that later stages can recurse safely.

use std::collections::HashMap;
use std::ops::Range;
use std::sync::Arc;

use pulldown_cmark::{BlockQuoteKind, CodeBlockKind, Event, Tag, TagEnd};

use super::html::OpenTags;
use super::marks::MarkStack;
use super::markup::Markup;
use super::{Align, Block, BlockAnchor, BlockKind, Element, Inline, Picture, SectionStart, TableRole, Tree, headings};
use crate::links::targets::Targets;
use crate::links::{autolink, references};
use crate::parse::markdown;
use crate::parse::markdown::{Events, heading_name, plain_text};
use crate::tree::emoji;

/// Deeper quotations and lists are flattened. Readers see no difference, and 100,000 levels would overflow the stack.
const MAX_DEPTH: usize = 40;

/// A tree under construction.
pub(super) struct Builder<'a> {
    pub(super) source: &'a str,
    pub(super) targets: &'a Targets,
    stack: Vec<OpenBlock<'a>>,
    /// One entry for each start event that has not ended yet.
    opened: Vec<Opened>,
    pub(super) marks: MarkStack,
    /// See [`Tree::unused`].
    pub(super) unused: Vec<(Range<usize>, String)>,
    /// The addresses of HTML links.
    pub(super) links: Vec<(Range<usize>, Arc<str>)>,
    /// The variants for the next `<img>`.
    pub(super) sources: Vec<Picture>,
    /// The elements whose end tags stand in the current paragraph.
    pub(super) closing: Vec<&'static str>,
    pub(super) open_tags: OpenTags,
    notes: HashMap<String, usize>,
    /// The text of the current heading.
    heading: Option<String>,
    /// The current table's column alignments, and the index of the next column.
    columns: (Vec<Align>, usize),
}

/// An open block.
pub(super) struct OpenBlock<'a> {
    pub(super) block: Block<'a>,
    by: OpenedBy,
    /// In an HTML table, the group of the next row.
    pub(super) row_group: Option<&'static str>,
}

/// What opened a block, which determines what closes it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum OpenedBy {
    /// A start event; the matching end event closes it.
    Event,
    /// A raw HTML tag; its end tag or the end of the parent closes it.
    Html,
    /// Text where a block was expected; the next block closes it.
    Text,
}

/// What a start event opened.
pub(super) enum Opened {
    Block,
    Mark,
    /// An image whose alternative text starts at this run index.
    Image(usize, String, Range<usize>),
    /// An uploaded or embedded picture whose alternative text starts at this run index.
    Picture(usize, Box<Picture>),
    /// An HTML block, with its lines so far.
    Html(Markup),
    /// A `math` fence, with its lines so far.
    Formula(String, Range<usize>),
    Nothing,
}

impl<'a> Builder<'a> {
    pub(super) fn new(source: &'a str, targets: &'a Targets) -> Self {
        let root = OpenBlock { block: Block::new(BlockKind::Root, 0..source.len()), by: OpenedBy::Event, row_group: None };
        Self {
            source,
            targets,
            stack: vec![root],
            opened: Vec::new(),
            marks: MarkStack::default(),
            unused: Vec::new(),
            links: Vec::new(),
            sources: Vec::new(),
            closing: Vec::new(),
            open_tags: OpenTags::default(),
            notes: HashMap::new(),
            heading: None,
            columns: (Vec::new(), 0),
        }
    }

    pub(super) fn build(mut self, mut observe: impl FnMut(&Events<'a>, &Event<'a>, &Range<usize>)) -> Tree<'a> {
        let mut events: Events<'a> = markdown::Events::new(self.source);
        self.front_matter(&events.front_matter);
        while let Some((event, span)) = events.next() {
            observe(&events, &event, &span);
            if let (Some(heading), Some(text)) = (&mut self.heading, plain_text(&event)) {
                heading.push_str(text);
            }
            match (event, self.opened.last_mut()) {
                (Event::Start(tag), _) => self.start(tag, span),
                (Event::End(end), _) => self.end(end),
                (Event::Html(line), Some(Opened::Html(html))) => html.push(&line, span),
                // Indentation comes as text: that of the block, which means nothing, or the rest of a tab in a later line.
                (Event::Text(spaces), Some(Opened::Html(html))) if !html.text.is_empty() => html.push(&spaces, span),
                (_, Some(Opened::Html(_))) => {}
                (Event::Text(line), Some(Opened::Formula(tex, _))) => tex.push_str(&line),
                (inline, _) => self.inline(inline, span),
            }
        }
        while self.stack.len() > 1 {
            self.pop();
        }
        self.marks.clear();
        // Each run of a link shares its address, so one that nothing shares has no text.
        let empty = self.links.into_iter().filter(|(_, href)| Arc::strong_count(href) == 1);
        self.unused.extend(empty.map(|(span, href)| (span, href.to_string())));
        self.unused.extend(self.sources.into_iter().map(|source| (source.span, source.address.to_string())));
        let mut blocks = self.stack.remove(0).block.blocks;
        Tree { headings: headings::finish(&mut blocks), blocks, unused: self.unused }
    }

    fn start(&mut self, tag: Tag<'a>, span: Range<usize>) {
        let opened = match tag {
            Tag::Paragraph => self.open(BlockKind::Paragraph, span),
            Tag::Heading { level, id, .. } => {
                self.heading = Some(String::new());
                let opened = self.open(BlockKind::Heading(level as u8), span);
                self.start_section(level as u8, id.as_deref());
                opened
            }
            Tag::BlockQuote(kind) => self.container(BlockKind::Quote(kind.map(alert)), span),
            Tag::CodeBlock(kind) if language(&kind) == "math" => {
                self.open(BlockKind::Paragraph, span.clone());
                Opened::Formula(String::new(), span)
            }
            Tag::CodeBlock(kind) => self.open(BlockKind::Code(language(&kind)), span),
            Tag::List(first) => self.container(BlockKind::List(first), span),
            Tag::Item => self.item(span),
            Tag::FootnoteDefinition(label) => self.footnote(label.to_string(), span),
            Tag::Table(alignments) => {
                self.columns = (alignments.into_iter().map(Align::from).collect(), 0);
                self.open(BlockKind::Table(self.columns.0.len()), span)
            }
            Tag::TableHead => self.row(TableRole::Column, span),
            Tag::TableRow => self.row(TableRole::Data, span),
            Tag::TableCell => self.cell(span),
            Tag::HtmlBlock => {
                self.end_text();
                Opened::Html(Markup::default())
            }
            inline => self.start_inline(inline, span),
        };
        self.opened.push(opened);
    }

    fn end(&mut self, end: TagEnd) {
        match self.opened.pop() {
            Some(Opened::Block) => {
                if let (Some(text), BlockAnchor::Section(section)) = (self.heading.take(), &mut self.frame().block.anchor) {
                    section.name = heading_name(&text);
                }
                while self.pop() != OpenedBy::Event {}
                for name in std::mem::take(&mut self.closing) {
                    self.close_element(name, 0);
                }
            }
            Some(Opened::Formula(tex, span)) => {
                self.maths(tex.into(), span, true);
                self.pop();
            }
            Some(Opened::Mark) => self.marks.pop(),
            Some(Opened::Image(runs, address, span)) => self.end_image(runs, address, span),
            Some(Opened::Picture(runs, picture)) => self.end_picture(runs, *picture),
            Some(Opened::Html(html)) => self.html_block(&html),
            Some(Opened::Nothing) if matches!(end, TagEnd::Item | TagEnd::BlockQuote(_) | TagEnd::FootnoteDefinition) => self.end_text(),
            Some(Opened::Nothing) | None => {}
        }
    }

    /// Opens a block, first closing any block that bare text opened.
    pub(super) fn open(&mut self, kind: BlockKind, span: Range<usize>) -> Opened {
        self.end_text();
        self.push(kind, span, OpenedBy::Event);
        Opened::Block
    }

    /// Opens a block, and before it the row and the cell if it would stand directly in an HTML table.
    pub(super) fn push(&mut self, kind: BlockKind, span: Range<usize>, by: OpenedBy) {
        while let Some(child) = self.top().required_child().filter(|_| !kind.fits(self.top())) {
            self.push_one(BlockKind::Element(child), span.start..span.start, OpenedBy::Html);
        }
        self.push_one(kind, span, by);
    }

    fn push_one(&mut self, mut kind: BlockKind, span: Range<usize>, by: OpenedBy) {
        if let BlockKind::Element(Element { name: "tr", group, .. }) = &mut kind {
            *group = self.frame().row_group;
        }
        self.stack.push(OpenBlock { block: Block::new(kind, span), by, row_group: None });
    }

    /// Opens a block that may nest.
    fn container(&mut self, kind: BlockKind, span: Range<usize>) -> Opened {
        self.end_text();
        if self.can_nest() { self.open(kind, span) } else { Opened::Nothing }
    }

    pub(super) fn can_nest(&self) -> bool {
        self.stack.len() < MAX_DEPTH
    }

    /// Opens an item, unless its list was flattened.
    fn item(&mut self, span: Range<usize>) -> Opened {
        self.end_text();
        if matches!(self.top(), BlockKind::List(_)) { self.open(BlockKind::Item, span) } else { Opened::Nothing }
    }

    fn row(&mut self, role: TableRole, span: Range<usize>) -> Opened {
        self.columns.1 = 0;
        self.open(BlockKind::Row(role), span)
    }

    fn cell(&mut self, span: Range<usize>) -> Opened {
        let role = if matches!(self.top(), BlockKind::Row(TableRole::Column)) { TableRole::Column } else { TableRole::Data };
        let align = self.columns.0.get(self.columns.1).copied().unwrap_or(Align::None);
        self.columns.1 += 1;
        self.open(BlockKind::Cell(role, align), span)
    }

    fn footnote(&mut self, label: String, span: Range<usize>) -> Opened {
        let number = self.footnote_number(&label);
        let opened = self.container(BlockKind::Footnote(label), span);
        if matches!(opened, Opened::Block) {
            self.frame().block.anchor = BlockAnchor::Note(number);
        }
        opened
    }

    /// Returns a footnote's number. Footnotes are numbered in order of first appearance.
    pub(super) fn footnote_number(&mut self, label: &str) -> usize {
        let next = self.notes.len() + 1;
        *self.notes.entry(label.to_lowercase()).or_insert(next)
    }

    /// Makes the innermost open block the heading of a section.
    pub(super) fn start_section(&mut self, level: u8, id: Option<&str>) {
        let section = SectionStart { level, id: id.map(str::to_owned), open_tags: self.open_tags.hash(), ..SectionStart::default() };
        self.frame().block.anchor = BlockAnchor::Section(Box::new(section));
    }

    /// Returns the kind of the innermost open block.
    pub(super) fn top(&self) -> &BlockKind {
        &self.stack[self.stack.len() - 1].block.kind
    }

    /// Returns whether the innermost open block has text.
    pub(super) fn has_runs(&self) -> bool {
        self.stack.last().is_some_and(|open| !open.block.runs.is_empty())
    }

    /// Returns how many blocks are open inside the innermost of these elements. A tag cannot reach out of a Markdown block.
    pub(super) fn find_element(&self, names: &[&str]) -> Option<usize> {
        let elements = self.stack.iter().rev().take_while(|open| open.by == OpenedBy::Html);
        elements.into_iter().position(|open| names.contains(&open.block.kind.tag_name()))
    }

    /// Returns the start of the innermost open cell, footnote or picture, or 0.
    pub(super) fn scope(&self) -> usize {
        let is_scope = |kind: &BlockKind| {
            matches!(kind, BlockKind::Cell(..) | BlockKind::Footnote(_)) || matches!(kind.tag_name(), "td" | "th" | "caption")
        };
        let picture = self.opened.iter().rev().take(MAX_DEPTH).find_map(|opened| match opened {
            Opened::Image(.., span) => Some(span.start),
            Opened::Picture(_, picture) => Some(picture.span.start),
            _ => None,
        });
        picture.or_else(|| Some(self.stack.iter().rfind(|open| is_scope(&open.block.kind))?.block.span.start)).unwrap_or(0)
    }

    /// Returns whether the current paragraph stands in such an element.
    pub(super) fn is_around_paragraph(&self, name: &str) -> bool {
        let mut around = self.stack.iter().rev().skip(1).take_while(|open| open.by == OpenedBy::Html);
        *self.top() == BlockKind::Paragraph && around.any(|open| open.block.kind.tag_name() == name)
    }

    pub(super) fn frame(&mut self) -> &mut OpenBlock<'a> {
        let last = self.stack.len() - 1;
        &mut self.stack[last]
    }

    /// Returns the block that receives text, opening a block of the given kind if the current block holds only blocks.
    pub(super) fn leaf(&mut self, kind: impl FnOnce() -> BlockKind, at: usize) -> &mut Block<'a> {
        if !self.top().is_leaf() {
            self.push(kind(), at..at, OpenedBy::Text);
        }
        &mut self.frame().block
    }

    /// Closes the current block if bare text opened it.
    pub(super) fn end_text(&mut self) {
        if self.frame().by == OpenedBy::Text {
            self.pop();
        }
    }

    /// Closes the innermost block, but never the root.
    pub(super) fn pop(&mut self) -> OpenedBy {
        if self.stack.len() == 1 {
            return OpenedBy::Event;
        }
        let Some(OpenBlock { mut block, by, .. }) = self.stack.pop() else { return OpenedBy::Event };
        if block.kind.is_leaf() {
            self.marks.clear();
            block.runs.pop_if(|run| matches!(run.content, Inline::SoftBreak));
            autolink::link(self.source, self.targets, &mut block);
            emoji::replace(self.source, &mut block);
            references::link(self.source, self.targets, &mut block);
        }
        let last_run = block.runs.iter().rev().find_map(|run| run.span().map(|span| span.end));
        let inside = block.blocks.last().map(|last| last.span.end).or(last_run).unwrap_or(0);
        block.span.end = block.span.end.max(inside);
        self.frame().block.blocks.push(block);
        by
    }
}

fn alert(kind: BlockQuoteKind) -> &'static str {
    match kind {
        BlockQuoteKind::Note => "Note",
        BlockQuoteKind::Tip => "Tip",
        BlockQuoteKind::Important => "Important",
        BlockQuoteKind::Warning => "Warning",
        BlockQuoteKind::Caution => "Caution",
    }
}

/// Returns the first word of a fence's info string.
fn language(kind: &CodeBlockKind<'_>) -> String {
    match kind {
        CodeBlockKind::Fenced(info) => info.split([' ', ',', '\t', '{']).next().unwrap_or_default().to_owned(),
        CodeBlockKind::Indented => String::new(),
    }
}
