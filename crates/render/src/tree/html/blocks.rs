//! HTML elements that hold blocks. Each gets the parent that HTML demands, so a browser builds the same tree as we do.

use std::ops::Range;

use crate::parse::raw::Tag;
use crate::structure::slugs;
use crate::tree::builder::{Builder, OpenedBy};
use crate::tree::{Align, BlockAnchor, BlockKind, Inline};

/// The elements that keep their name.
const ELEMENTS: [&str; 19] =
    ["caption", "dd", "div", "dl", "dt", "h1", "h2", "h3", "h4", "h5", "h6", "li", "ol", "p", "table", "td", "th", "tr", "ul"];
/// No table has more columns or rows under one cell.
const MAX_SPAN: u16 = 200;

/// An element that Markdown has no block for, or that holds what Markdown's cannot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Element {
    pub name: &'static str,
    pub align: Align,
    /// The columns and rows that a cell covers.
    pub span: (u16, u16),
    /// The first number of a list.
    pub start: u32,
    /// For a row, the table's "header" or "footer".
    pub group: Option<&'static str>,
}

impl Element {
    fn new(name: &'static str) -> Self {
        Self { name, align: Align::None, span: (1, 1), start: 1, group: None }
    }

    /// Returns the elements that it must be directly in, if there is such a rule.
    pub fn parents(self) -> &'static [&'static str] {
        match self.name {
            "td" | "th" => &["tr"],
            "tr" | "caption" => &["table"],
            "li" => &["ul", "ol"],
            "dt" | "dd" => &["dl"],
            _ => &[],
        }
    }
}

impl BlockKind {
    /// Returns the element that must come between this block and any other content.
    pub fn required_child(&self) -> Option<Element> {
        let Self::Element(Element { name, .. }) = self else { return None };
        let children = [("table", "tr"), ("tr", "td"), ("ul", "li"), ("ol", "li"), ("dl", "dd")];
        children.into_iter().find(|(parent, _)| parent == name).map(|(_, child)| Element::new(child))
    }

    /// Returns whether it can stand directly in `parent`.
    pub fn fits(&self, parent: &Self) -> bool {
        parent.required_child().is_none() || matches!(self, Self::Element(own) if own.parents().contains(&parent.tag_name()))
    }

    /// Returns the name of the tag that opens such a block.
    pub fn tag_name(&self) -> &'static str {
        match self {
            Self::Element(element) => element.name,
            Self::Details { .. } => "details",
            Self::Summary => "summary",
            Self::Quote(_) => "blockquote",
            Self::Code(_) => "pre",
            _ => "",
        }
    }
}

impl Builder<'_> {
    /// Opens or closes a block. Returns false if the tag is none of these, or cannot stand here.
    pub(super) fn block_tag(&mut self, tag: &mut Tag<'_>, span: &Range<usize>, is_inline: bool) -> bool {
        let Some(kind) = kind_of(&tag.name) else { return false };
        let flows = is_inline || (!tag.is_end && matches!(self.top(), BlockKind::Summary | BlockKind::Code(_)));
        if flows {
            return self.block_tag_in_line(&kind, tag.is_end, span);
        }
        self.end_text();
        if tag.is_end {
            self.close_element(kind.tag_name(), span.end);
        } else if self.make_room(&kind) && self.can_nest() {
            let (level, kind) = (heading_level(kind.tag_name()), with_attributes(kind, tag));
            self.push(kind, span.clone(), OpenedBy::Html);
            // The attribute stays, so that a reviewer sees it.
            if let Some(level) = level {
                self.start_section(level, tag.get("id").map(|id| id.replace(char::is_whitespace, "")).as_deref());
            } else if let Some(id) = tag.get("id") {
                self.frame().block.anchor = BlockAnchor::Named(slugs::id(id));
            }
            if *self.top() == BlockKind::Rule {
                self.pop();
            }
        }
        true
    }

    /// In a line of text, such as a cell of a Markdown table, paragraphs and items become lines.
    fn block_tag_in_line(&mut self, kind: &BlockKind, is_end: bool, span: &Range<usize>) -> bool {
        let name = kind.tag_name();
        if is_end && self.is_around_paragraph(name) {
            self.closing.push(name);
            return true;
        }
        if matches!(name, "li" | "p" | "div") && !is_end && self.has_runs() {
            self.add(Inline::Break, span.start);
        }
        if name == "li" && !is_end {
            self.inexact_text("• ".into(), span.clone());
        }
        let level = heading_level(name).filter(|_| *self.top() == BlockKind::Summary);
        if let Some(level) = level.filter(|_| !is_end) {
            let anchor = &self.frame().block.anchor;
            let id = if let BlockAnchor::Named(id) = anchor { Some(slugs::name(id).to_owned()) } else { None };
            self.start_section(level, id.as_deref());
        }
        matches!(name, "li" | "p" | "div" | "ul" | "ol") || level.is_some()
    }

    /// Closes what stands between a new block and its parent. Returns false if it needs a parent and has none.
    fn make_room(&mut self, kind: &BlockKind) -> bool {
        if self.top().tag_name() == "p" {
            self.pop();
        }
        let parents: &[&str] = match kind {
            BlockKind::Element(Element { name: "td" | "th", .. }) => &["tr", "table"],
            BlockKind::Element(element) => element.parents(),
            BlockKind::Summary => return matches!(self.top(), BlockKind::Details { .. }),
            _ => &[],
        };
        let Some(inner) = self.find_element(parents) else { return parents.is_empty() };
        for _ in 0..inner {
            self.pop();
        }
        true
    }

    /// Closes the innermost element with this name, and what is open inside it. A stray end tag does nothing.
    pub(in crate::tree) fn close_element(&mut self, name: &str, end: usize) {
        let Some(inner) = self.find_element(&[name]) else { return };
        for _ in 0..inner {
            self.pop();
        }
        let span = &mut self.frame().block.span;
        span.end = span.end.max(end);
        self.pop();
    }
}

fn heading_level(name: &str) -> Option<u8> {
    name.strip_prefix('h')?.parse().ok()
}

fn kind_of(name: &str) -> Option<BlockKind> {
    let element = |name| BlockKind::Element(Element::new(name));
    Some(match name {
        "details" => BlockKind::Details { open: false },
        "summary" => BlockKind::Summary,
        "blockquote" => BlockKind::Quote(None),
        "pre" => BlockKind::Code(String::new()),
        "hr" => BlockKind::Rule,
        "center" => BlockKind::Element(Element { align: Align::Centre, ..Element::new("div") }),
        "figure" | "figcaption" | "section" => element("div"),
        _ => element(ELEMENTS.into_iter().find(|known| *known == name)?),
    })
}

fn with_attributes(kind: BlockKind, tag: &mut Tag<'_>) -> BlockKind {
    match kind {
        BlockKind::Details { .. } => BlockKind::Details { open: tag.take("open", |_| Some(())).is_some() },
        BlockKind::Code(_) => BlockKind::Code(tag.take("lang", |name| (name != "mermaid").then(|| name.to_owned())).unwrap_or_default()),
        BlockKind::Element(mut element) => {
            element.align = tag.take("align", Align::from_attribute).unwrap_or(element.align);
            if matches!(element.name, "td" | "th") {
                let mut span = |name| tag.take(name, |count| count.parse().ok().filter(|count| (1..=MAX_SPAN).contains(count)));
                element.span = (span("colspan").unwrap_or(1), span("rowspan").unwrap_or(1));
            } else if element.name == "ol" {
                element.start = tag.take("start", |number| number.parse().ok()).unwrap_or(1);
            }
            BlockKind::Element(element)
        }
        other => other,
    }
}
