//! A text as a tree of blocks with inline runs: the input of the writer and of the diff.

use std::borrow::Cow;
use std::ops::Range;
use std::sync::{Arc, LazyLock};

use model::section::Heading;
use pulldown_cmark::{Alignment, Event};

use crate::links::targets::Targets;
use crate::parse::markdown::Events;

mod aliases;
mod builder;
pub mod emoji;
mod front_matter;
mod headings;
mod html;
mod inline;
mod marks;
mod markup;
mod picture_size;

pub use headings::SectionStart;
pub use html::{Element, remove_comments};

/// What stands for the address of a `data:` URL that is no picture.
pub const UNSHOWN: &str = "Embedded picture that cannot be shown";

/// A parsed text.
pub struct Tree<'a> {
    /// The top-level blocks, in order.
    pub blocks: Vec<Block<'a>>,
    /// The headings, in order.
    pub headings: Vec<Heading>,
    /// HTML that has no effect, with its place.
    pub unused: Vec<(Range<usize>, String)>,
}

/// A block, which holds either blocks or runs.
pub struct Block<'a> {
    pub kind: BlockKind,
    /// The block's `id`, if any.
    pub anchor: BlockAnchor,
    /// The byte range in the source.
    pub span: Range<usize>,
    pub blocks: Vec<Block<'a>>,
    pub runs: Vec<Run<'a>>,
}

/// The kind of a block. Blocks of equal kinds have the same HTML around their content.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum BlockKind {
    /// The whole text; never written.
    Root,
    Paragraph,
    /// Text directly in a list item.
    Plain,
    /// A heading of level 1 to 6.
    Heading(u8),
    /// A quotation, or an alert: note, tip, important, warning, caution.
    Quote(Option<&'static str>),
    /// Code, with its language.
    Code(String),
    /// A list, with its first number if it is numbered.
    List(Option<u64>),
    Item,
    /// A table with its number of columns. The first row is the header.
    Table(usize),
    /// The front matter, one row per key.
    FrontMatter,
    Row(TableRole),
    Cell(TableRole, Align),
    /// A footnote's text, with its label.
    Footnote(String),
    /// A thematic break.
    Rule,
    /// `<details>`.
    Details {
        open: bool,
    },
    Element(Element),
    /// `<summary>`.
    Summary,
    /// Raw HTML that is shown literally, or a comment.
    Raw {
        /// It is one comment, and nothing else.
        comment: bool,
    },
    /// Source that renders to nothing. Only a diff and a text under review have it. Its label says what is hidden.
    Unseen(&'static str),
}

/// The role of a table row or cell.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum TableRole {
    /// A column header.
    Column,
    /// A row header.
    Row,
    Data,
}

/// A cell's alignment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Align {
    /// Follows the writing direction.
    None,
    Left,
    Centre,
    Right,
}

/// A link target. It is not part of a block's content.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BlockAnchor {
    None,
    /// A heading, in Markdown or in HTML.
    Section(Box<SectionStart>),
    /// A footnote's number.
    Note(usize),
    /// The number of a term's definition.
    Term(usize),
    /// An HTML element's `id`.
    Named(String),
}

/// A piece of inline content.
pub struct Run<'a> {
    pub content: Inline<'a>,
    /// The formatting, outermost first.
    pub marks: Marks,
}

/// Shared by neighbouring runs.
pub type Marks = Arc<[InlineMark]>;

pub enum Inline<'a> {
    Text(TextSpan<'a>),
    /// A line break in the source only.
    SoftBreak,
    /// A visible line break.
    Break,
    /// A task's checkbox and whether it is ticked.
    Task(bool),
    /// A reference to a footnote: label and number.
    Note(Cow<'a, str>, usize),
    /// Boxed, because it would make every run half as large again.
    Picture(Box<Picture>),
}

/// An uploaded or embedded picture.
#[derive(Clone)]
pub struct Picture {
    /// The URL, which needs no escaping.
    pub address: Arc<str>,
    /// Its key in the map of pictures, if the text names it by a path.
    pub key: Option<String>,
    /// Width and height as shown, in pixels.
    pub size: (u32, u32),
    /// Its share of the line's width, which comes before `size`.
    pub percent: Option<u8>,
    /// Whether it is shown as a thumbnail of a much larger picture.
    pub is_shrunk: bool,
    pub align: Align,
    /// `None` if it is for both themes.
    pub theme: Option<Theme>,
    pub alt: String,
    /// The tooltip.
    pub title: String,
    /// The byte range in the source.
    pub span: Range<usize>,
}

/// The theme in which readers see a variant of a picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Theme {
    Light,
    Dark,
    /// Both have a variant of their own.
    Neither,
}

/// Text and its position in the source.
pub struct TextSpan<'a> {
    /// The text as displayed.
    pub displayed: Cow<'a, str>,
    /// The byte range in the source.
    pub span: Range<usize>,
    /// Whether the source at `span` equals the displayed text.
    pub exact: bool,
}

/// Inline formatting. URLs are shared because a long URL may apply to many runs.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum InlineMark {
    Emphasis,
    Strong,
    Strike,
    /// Inline code.
    Code,
    /// TeX, which the page draws.
    Maths {
        /// Whether it is set on its own lines.
        display: bool,
    },
    /// Raw HTML that is shown literally.
    Raw,
    /// An HTML comment inside another block.
    Comment,
    /// `<kbd>`, `<small>`, `<sub>`, `<sup>`, `<u>`.
    Tag(&'static str),
    /// A hand-made anchor with its `id`. Only reviewers see the run's text, which is its name.
    Anchor(Arc<str>),
    /// A link with an allowed destination.
    Link {
        href: Arc<str>,
        /// The tooltip.
        title: Arc<str>,
        /// Whether it replaces an image on another host, which the content security policy does not let the page load.
        image: bool,
    },
    /// The URL of an image that can be neither shown nor linked. The run's text is its alternative text.
    Image(Arc<str>),
}

/// Parses a text without linking design references.
pub fn build(text: &str) -> Tree<'_> {
    static NOTHING: LazyLock<Targets> = LazyLock::new(Targets::default);
    build_with_links(text, &NOTHING)
}

/// Parses a text and links its references to known designs.
pub fn build_with_links<'a>(text: &'a str, targets: &'a Targets) -> Tree<'a> {
    build_observed(text, targets, |_, _, _| {})
}

/// Like [`build_with_links`], and shows each of the parser's events to `observe`, which saves it a second parse.
pub fn build_observed<'a>(text: &'a str, targets: &'a Targets, observe: impl FnMut(&Events<'a>, &Event<'a>, &Range<usize>)) -> Tree<'a> {
    builder::Builder::new(text, targets).build(observe)
}

/// Calls `each` with every block, and a block before those inside it.
pub fn visit<'a>(blocks: &[Block<'a>], each: &mut impl FnMut(&Block<'a>)) {
    for block in blocks {
        each(block);
        visit(&block.blocks, each);
    }
}

impl BlockKind {
    /// Returns whether the block holds runs rather than blocks.
    pub fn is_leaf(&self) -> bool {
        use BlockKind::{Cell, Code, Heading, Paragraph, Plain, Raw, Rule, Summary, Unseen};
        matches!(self, Paragraph | Plain | Heading(_) | Code(_) | Cell(..) | Summary | Raw { .. } | Rule | Unseen(_))
    }

    /// Returns whether the page replaces the block with a diagram.
    pub fn is_diagram(&self) -> bool {
        matches!(self, Self::Code(language) if language == "mermaid")
    }
}

impl Run<'_> {
    pub fn is_comment(&self) -> bool {
        self.marks.last() == Some(&InlineMark::Comment)
    }

    pub fn is_formula(&self) -> bool {
        matches!(self.marks.last(), Some(InlineMark::Maths { .. }))
    }
}

impl Picture {
    /// Returns what is compared of it besides its address and its words.
    pub fn layout(&self) -> ((u32, u32), Option<u8>, Align, Option<Theme>) {
        (self.size, self.percent, self.align, self.theme)
    }
}

impl Align {
    fn from_attribute(value: &str) -> Option<Self> {
        let words = [("left", Self::Left), ("center", Self::Centre), ("right", Self::Right)];
        words.into_iter().find(|(word, _)| value.eq_ignore_ascii_case(word)).map(|(_, align)| align)
    }

    /// Returns its class in the style sheet, which is empty for `None`.
    pub fn class(self) -> &'static str {
        match self {
            Self::None => "",
            Self::Left => "left",
            Self::Centre => "centre",
            Self::Right => "right",
        }
    }
}

impl From<Alignment> for Align {
    fn from(alignment: Alignment) -> Self {
        match alignment {
            Alignment::None => Self::None,
            Alignment::Left => Self::Left,
            Alignment::Center => Self::Centre,
            Alignment::Right => Self::Right,
        }
    }
}

impl<'a> Block<'a> {
    fn new(kind: BlockKind, span: Range<usize>) -> Self {
        Self { kind, anchor: BlockAnchor::None, span, blocks: Vec::new(), runs: Vec::new() }
    }

    /// Returns a run whose text is the source at `span`.
    pub(super) fn exact(source: &'a str, span: Range<usize>, marks: Marks) -> Run<'a> {
        Run { content: Inline::Text(TextSpan { displayed: Cow::Borrowed(&source[span.clone()]), span, exact: true }), marks }
    }
}
