//! Writes trees as HTML. All markup on a page comes from here, and all text and attributes are escaped here.

use std::fmt::Write as _;

use crate::drawings::diagrams::drawing::{Drawing, MAX_SCANNED_BYTES};
use crate::drawings::diagrams::part::parts_attribute;
use crate::html::escape;
use crate::tree::{Block, BlockAnchor, BlockKind, Inline, InlineMark, Run, TextSpan};
use crate::utf16::Utf16Offsets;

mod comment;
mod direction;
mod element;
mod inline;
mod table;

pub struct Options<'a> {
    /// Source offsets for `data-s` and `data-b`; `None` omits them.
    pub units: Option<Utf16Offsets<'a>>,
    pub headings: HeadingStyle,
    pub purpose: Purpose,
}

/// What a text is written for, which decides what starts folded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// Authors' `<details>` are closed.
    Reading,
    /// Authors' `<details>` are open, and long HTML comments are folded.
    Review,
    /// Both are folded unless they hold a change.
    Comparison,
}

/// How to write headings and other elements with an id.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HeadingStyle {
    /// With ids and a link to themselves.
    Linked,
    /// Without ids, because another text on the page has them.
    Plain,
    /// As bold paragraphs, because a comment must not add to the page's outline.
    Bold,
}

/// Writes blocks as unsanitised HTML.
pub fn blocks(blocks: &[Block<'_>], options: &Options<'_>) -> String {
    let mut writer = Writer::new(options.units.as_ref(), options.headings);
    writer.purpose = options.purpose;
    writer.blocks(blocks);
    writer.out
}

/// The HTML under construction.
pub struct Writer<'o, 'a> {
    pub out: String,
    /// Source offsets of the text being written.
    pub units: Option<&'o Utf16Offsets<'a>>,
    pub headings: HeadingStyle,
    pub purpose: Purpose,
    /// Whether the block holds a change, so that it must not start folded.
    pub expanded: bool,
    /// The columns and rows that the next HTML cell covers in a comparison, which has those of both tables.
    pub cell_span: Option<(usize, usize)>,
    /// How many more bytes of diagrams are scanned for their parts.
    pub scan_budget: usize,
    /// Whether the next tag also carries the offsets of its only run.
    is_run: bool,
    /// For each open block, whether it runs from right to left.
    rtl: Vec<bool>,
}

impl<'o, 'a> Writer<'o, 'a> {
    pub fn new(units: Option<&'o Utf16Offsets<'a>>, headings: HeadingStyle) -> Self {
        Self {
            out: String::new(),
            units,
            headings,
            purpose: Purpose::Reading,
            expanded: false,
            cell_span: None,
            scan_budget: MAX_SCANNED_BYTES,
            is_run: false,
            rtl: Vec::new(),
        }
    }

    pub fn blocks(&mut self, blocks: &[Block<'_>]) {
        for block in blocks {
            self.block(block);
        }
    }

    /// Writes a block. A block's only run gets no element of its own, which saves a third of the elements in a long text.
    pub fn block(&mut self, block: &Block<'_>) {
        let only = self.units.and(only_run(block));
        self.is_run = only.is_some();
        self.open(block);
        match only {
            Some(text) => escape::content(&mut self.out, &text.displayed),
            None => self.content(block),
        }
        self.close(block);
    }

    /// Writes a block's content.
    pub fn content(&mut self, block: &Block<'_>) {
        if let Some(words) = comment::prompt_words(block) {
            return self.text(&words);
        }
        match (&block.kind, block.runs.as_slice()) {
            // The `code` element already has the offset.
            (BlockKind::Code(_), [Run { content: Inline::Text(text), .. }]) if text.exact => {
                escape::content(&mut self.out, &text.displayed);
            }
            _ => self.runs(&block.runs),
        }
        self.blocks(&block.blocks);
    }

    /// Writes a block's opening tags.
    pub fn open(&mut self, block: &Block<'_>) {
        let around = self.rtl.last() == Some(&true);
        // Rows have no direction of their own, so that the columns keep one order.
        let own = if matches!(block.kind, BlockKind::Root | BlockKind::Row(_)) || block.kind.tag_name() == "tr" {
            None
        } else {
            direction::is_rtl(block)
        };
        self.rtl.push(own.unwrap_or(around));
        match &block.kind {
            BlockKind::Root | BlockKind::Plain => {}
            BlockKind::Paragraph => self.tag("p", "", block),
            BlockKind::Heading(level) => self.open_heading(*level, block),
            BlockKind::Quote(None) => self.tag("blockquote", "", block),
            BlockKind::Quote(Some(alert)) => {
                let class = format!(" class=\"alert alert-{}\" role=\"note\"", alert.to_lowercase());
                self.tag("div", &class, block);
                let _ = write!(self.out, "<p class=\"alert-title\">{alert}</p>");
            }
            BlockKind::Code(language) => self.open_code(language, block),
            BlockKind::List(None) => self.tag("ul", "", block),
            BlockKind::List(Some(1)) => self.tag("ol", "", block),
            BlockKind::List(Some(first)) => self.tag("ol", &format!(" start=\"{first}\""), block),
            BlockKind::Item => self.tag("li", if is_task(block) { " class=\"task\"" } else { "" }, block),
            BlockKind::Table(_) | BlockKind::FrontMatter | BlockKind::Row(_) | BlockKind::Cell(..) => self.open_table_part(block),
            BlockKind::Footnote(_) => self.open_footnote(block),
            BlockKind::Rule => self.tag("hr", "", block),
            BlockKind::Details { open } if *open || self.expanded || self.purpose == Purpose::Review => {
                self.tag("details", " open=\"\"", block);
            }
            BlockKind::Details { .. } => self.tag("details", "", block),
            BlockKind::Element(element) => self.open_element(*element, block),
            BlockKind::Summary => self.tag("summary", "", block),
            BlockKind::Raw { .. } if self.is_folded_comment(block) => self.open_folded_comment(block),
            BlockKind::Raw { .. } if comment::prompt_words(block).is_some() => self.tag("div", " class=\"raw comment prompt\"", block),
            BlockKind::Raw { comment } => self.tag("div", if *comment { " class=\"raw comment\"" } else { " class=\"raw\"" }, block),
            BlockKind::Unseen(label) => {
                self.tag("div", " class=\"raw unseen\"", block);
                self.out.extend(["<span class=\"diff-note label\">", *label, "</span>"]);
            }
        }
    }

    /// Writes a block's closing tags.
    pub fn close(&mut self, block: &Block<'_>) {
        self.rtl.pop();
        let tags = match &block.kind {
            BlockKind::Root | BlockKind::Plain | BlockKind::Rule => "",
            BlockKind::Paragraph => "</p>",
            BlockKind::Heading(level) => return self.close_heading(*level, block),
            BlockKind::Quote(None) => "</blockquote>",
            BlockKind::Code(_) => "</code></pre>",
            BlockKind::List(None) => "</ul>",
            BlockKind::List(Some(_)) => "</ol>",
            BlockKind::Item => "</li>",
            BlockKind::Raw { .. } if self.is_folded_comment(block) => "</details>",
            BlockKind::Quote(Some(_)) | BlockKind::Footnote(_) | BlockKind::Raw { .. } | BlockKind::Unseen(_) => "</div>",
            BlockKind::Table(_) | BlockKind::FrontMatter | BlockKind::Row(_) | BlockKind::Cell(..) => table::close(block),
            BlockKind::Details { .. } => "</details>",
            BlockKind::Element(element) => return self.close_element(*element),
            BlockKind::Summary => "</summary>",
        };
        self.out.push_str(tags);
        // Line breaks between blocks keep the HTML readable; inside leaf blocks they would be text.
        if !block.kind.is_leaf() {
            self.out.push('\n');
        }
    }

    /// Writes `<name attributes data-b="…">`.
    pub fn tag(&mut self, name: &str, attributes: &str, block: &Block<'_>) {
        let dir = self.dir();
        self.out.extend(["<", name, attributes, dir]);
        match &block.anchor {
            BlockAnchor::Term(number) => self.attribute("id", &format!("t-{number}")),
            BlockAnchor::Named(id) => self.id(id),
            BlockAnchor::Section(section) => self.id(&section.anchor),
            BlockAnchor::None | BlockAnchor::Note(_) => {}
        }
        if let Some(units) = self.units {
            self.number(" data-b=\"", units.at(block.span.start), "-");
            self.number("", units.at(block.span.end), "\"");
        }
        if let Some(text) = only_run(block).filter(|_| std::mem::take(&mut self.is_run)) {
            self.offsets(text);
        }
        self.out.push('>');
    }

    /// Writes a hand-made `id`, unless another text on the page has it.
    fn id(&mut self, id: &str) {
        if self.headings == HeadingStyle::Linked {
            self.attribute("id", id);
        }
    }

    fn attribute(&mut self, name: &str, value: &str) {
        self.out.extend([" ", name, "=\""]);
        escape::attribute(&mut self.out, value);
        self.out.push('"');
    }

    /// Writes a number between two texts. A long text has half a million offsets, and `write!` is several times slower.
    fn number(&mut self, before: &str, mut number: u32, after: &str) {
        let (mut digits, mut start) = ([b'0'; 10], 10);
        while number > 0 || start == digits.len() {
            start -= 1;
            digits[start] += (number % 10) as u8;
            number /= 10;
        }
        self.out.push_str(before);
        self.out.extend(digits[start..].iter().map(|&digit| char::from(digit)));
        self.out.push_str(after);
    }

    /// Returns the `dir` attribute of the innermost open block, if its direction differs from its parent's.
    fn dir(&self) -> &'static str {
        match self.rtl[..] {
            [true] | [.., false, true] => " dir=\"rtl\"",
            [.., true, false] => " dir=\"ltr\"",
            _ => "",
        }
    }

    fn open_heading(&mut self, level: u8, block: &Block<'_>) {
        if self.headings == HeadingStyle::Bold {
            let _ = write!(self.out, "<p{}><strong>", self.dir());
        } else {
            self.tag(&format!("h{level}"), "", block);
        }
    }

    fn close_heading(&mut self, level: u8, block: &Block<'_>) {
        match (&block.anchor, self.headings) {
            (_, HeadingStyle::Bold) => self.out.push_str("</strong></p>"),
            (BlockAnchor::Section(section), HeadingStyle::Linked) => {
                self.out.push_str("<a class=\"anchor\" href=\"#");
                escape::attribute(&mut self.out, &section.anchor);
                let _ = write!(self.out, "\" aria-label=\"Link to this section\"></a></h{level}>");
            }
            _ => {
                let _ = write!(self.out, "</h{level}>");
            }
        }
    }

    /// Opens a code block with its language for the highlighter. A Mermaid block is also marked, so that the page replaces it with the
    /// diagram.
    fn open_code(&mut self, language: &str, block: &Block<'_>) {
        let mermaid = if block.kind.is_diagram() { " class=\"mermaid-source\"" } else { "" };
        let parts = self.units.and_then(|units| Some(parts_attribute(&Drawing::of(block, &mut self.scan_budget)?.parts, units)));
        self.tag("pre", &format!("{mermaid} tabindex=\"0\"{}", parts.unwrap_or_default()), block);
        self.out.push_str("<code");
        if !language.is_empty() {
            self.out.push_str(" class=\"language-");
            // White space, which an entity can put there, would begin another class.
            escape::attribute(&mut self.out, language.split(char::is_whitespace).next().unwrap_or_default());
            self.out.push('"');
        }
        if let [Run { content: Inline::Text(text @ TextSpan { exact: true, .. }), .. }] = block.runs.as_slice() {
            self.offsets(text);
        }
        self.out.push('>');
    }

    fn open_footnote(&mut self, block: &Block<'_>) {
        let BlockAnchor::Note(number) = block.anchor else { return self.tag("div", " class=\"footnote\"", block) };
        let id = if self.headings == HeadingStyle::Linked { format!(" id=\"n-{number}\"") } else { String::new() };
        self.tag("div", &format!(" class=\"footnote\"{id}"), block);
        let _ = write!(self.out, "<sup>{number}</sup> ");
    }
}

/// Returns a block's text if it is a single unformatted run.
fn only_run<'b, 'a>(block: &'b Block<'a>) -> Option<&'b TextSpan<'a>> {
    match (&block.kind, block.runs.as_slice()) {
        (BlockKind::Paragraph | BlockKind::Heading(_) | BlockKind::Cell(..), [Run { content: Inline::Text(text), marks }])
            if marks.is_empty() && !text.span.is_empty() =>
        {
            Some(text)
        }
        _ => None,
    }
}

/// Returns whether an item starts with a checkbox.
fn is_task(item: &Block<'_>) -> bool {
    let first = item.blocks.first().and_then(|block| block.runs.first());
    matches!(first, Some(Run { content: Inline::Task(_), .. }))
}

fn is_link(mark: &InlineMark) -> bool {
    matches!(mark, InlineMark::Link { .. })
}
