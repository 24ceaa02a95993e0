//! Finds the boxes, arrows and messages in the source of a flowchart or sequence diagram, because Mermaid runs only in the browser.
//!
//! The scanners follow Mermaid's lexers (`@mermaid-js/diagram-flowchart` and `diagram-sequence`). A page uses their result only if
//! Mermaid's drawing has the same parts.

use std::collections::BTreeMap;
use std::ops::Range;

pub mod compare;
mod flowchart;
mod names;
mod preamble;
mod sequence;

pub use names::plain;

/// Mermaid's own default limit (`maxTextSize`), in characters.
pub const MAX_CHARS: usize = 50_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Flowchart,
    Sequence,
}

/// All that a source states.
#[derive(Clone, Debug)]
pub struct Diagram {
    pub kind: Kind,
    /// The boxes or participants, in the order of their first mentions.
    pub boxes: Vec<DiagramPart>,
    /// The arrows or messages, in order.
    pub arrows: Vec<DiagramPart>,
    /// Everything else, such as groups, styles, notes, comments and labels that a later label hides.
    pub others: Vec<Statement>,
    /// The number of statements that could not be read.
    pub unread: usize,
    indexes: BTreeMap<String, usize>,
}

/// A box, an arrow or a message.
#[derive(Clone, Debug, Default)]
pub struct DiagramPart {
    /// A box's id, or the id at an arrow's start.
    pub id: String,
    /// The id at an arrow's end.
    pub target: Option<String>,
    /// As written, without quotation marks.
    pub label: String,
    /// A box's brackets or keyword, or an arrow's signs, separated by a space.
    pub shape: String,
    /// Its classes and its `@{ … }`.
    pub settings: String,
    /// An index into [`Diagram::others`]: the `end` of a box's group, or the statement that follows a message.
    pub before: Option<usize>,
    /// The bytes of a box's declaration or else its first mention, of an arrow with its ends, or of a message.
    pub span: Range<usize>,
    pub is_declared: bool,
}

/// A piece of source that is no part.
#[derive(Clone, Debug)]
pub struct Statement {
    pub text: String,
    /// Its byte offset.
    pub start: usize,
}

/// Returns `None` for another kind of diagram, and for a source that is too long for Mermaid.
pub fn scan(source: &str) -> Option<Diagram> {
    if source.chars().nth(MAX_CHARS).is_some() {
        return None;
    }
    let (body, others) = preamble::blank_out(source);
    let keyword = body.trim_start().split(|letter: char| letter.is_whitespace() || letter == ';').next()?;
    let kind = match keyword {
        "flowchart" | "flowchart-elk" | "graph" => Kind::Flowchart,
        "sequenceDiagram" => Kind::Sequence,
        _ => return None,
    };
    let mut diagram = Diagram { kind, boxes: Vec::new(), arrows: Vec::new(), others, unread: 0, indexes: BTreeMap::new() };
    match kind {
        Kind::Flowchart => flowchart::scan(&body, &mut diagram),
        Kind::Sequence => sequence::scan(&body, &mut diagram),
    }
    Some(diagram)
}

impl Diagram {
    /// Returns the boxes, and then the arrows.
    pub fn parts(&self) -> impl Iterator<Item = &DiagramPart> {
        self.boxes.iter().chain(&self.arrows)
    }

    /// Returns the index of the box with an id. An arrow can also end at a group, which is no box.
    pub fn index_of(&self, id: &str) -> Option<usize> {
        self.indexes.get(id).copied()
    }

    /// Returns the other statements that start with a keyword, without the keyword.
    pub fn statements<'d>(&'d self, wanted: &'d str) -> impl Iterator<Item = &'d str> {
        self.others
            .iter()
            .map(|other| split_keyword(&other.text))
            .filter(move |(word, _)| word.eq_ignore_ascii_case(wanted))
            .map(|(_, rest)| rest)
    }

    /// Returns a box's index. Its first mention adds the box.
    fn mention(&mut self, body: &str, id: &str) -> usize {
        *self.indexes.entry(id.to_owned()).or_insert_with(|| {
            let shape = if self.kind == Kind::Flowchart { "[ ]" } else { "participant" };
            self.boxes.push(DiagramPart {
                id: id.into(),
                label: id.into(),
                shape: shape.into(),
                span: span_of(body, id),
                ..DiagramPart::default()
            });
            self.boxes.len() - 1
        })
    }

    /// The last label and shape count, and a mere repeat leaves the declaration where it is.
    fn declare(&mut self, index: usize, label: &str, shape: &str, span: Range<usize>) {
        let part = &mut self.boxes[index];
        if part.is_declared {
            if part.label == label && part.shape == shape {
                return;
            }
            self.others.push(Statement { text: ["hidden", &part.id, &part.shape, &part.label].join(" "), start: span.start });
        }
        (part.label, part.shape, part.span, part.is_declared) = (label.into(), shape.into(), span, true);
    }

    fn add_other(&mut self, body: &str, text: &str) {
        self.others.push(Statement { text: text.trim().into(), start: span_of(body, text).start });
    }
}

impl DiagramPart {
    /// Returns what identifies the part: a box's id, or an arrow's ends.
    pub fn key(&self) -> (&str, Option<&str>) {
        (&self.id, self.target.as_deref())
    }

    /// Returns all that the source says about the part, without where the source says so.
    pub fn content(&self) -> ((&str, Option<&str>), [&str; 3], Option<usize>) {
        (self.key(), [&self.label, &self.shape, &self.settings], self.before)
    }

    /// Returns a value of its `@{ … }`.
    pub fn setting(&self, name: &str) -> Option<&str> {
        setting(&self.settings, name)
    }
}

fn setting<'s>(settings: &'s str, name: &str) -> Option<&'s str> {
    let mut is_quoted = false;
    let pairs = settings.split(|sign| {
        is_quoted ^= sign == '"';
        !is_quoted && matches!(sign, ',' | '\n' | '{' | '}')
    });
    let bare = |text: &'s str| text.trim().trim_matches(['"', '\'']);
    pairs.filter_map(|pair| pair.split_once(':')).find(|(key, _)| bare(key) == name).map(|(_, value)| bare(value))
}

/// Returns where a slice of `body` is.
fn span_of(body: &str, slice: &str) -> Range<usize> {
    let start = slice.as_ptr().addr() - body.as_ptr().addr();
    start..start + slice.len()
}

fn split_keyword(statement: &str) -> (&str, &str) {
    let (word, rest) =
        statement.split_at(statement.find(|sign: char| sign.is_whitespace() || ":;{".contains(sign)).unwrap_or(statement.len()));
    (word, rest.trim_start_matches(':').trim())
}

/// Returns the `accTitle` or `accDescr` that a text starts with. Only a line's end or a brace ends its words.
fn description(text: &str) -> Option<&str> {
    let rest = ["accTitle", "accDescr"].into_iter().find_map(|keyword| text.strip_prefix(keyword))?;
    let end = match rest.trim_start().chars().next()? {
        ':' => '\n',
        '{' => '}',
        _ => return None,
    };
    text.split_inclusive(end).next()
}
