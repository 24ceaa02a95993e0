//! Cuts a text into the units that are merged whole: sentences, headings, list items, table rows and lines of code.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, Tag, TagEnd};

use super::cells;
use crate::markdown::Events;

/// Put before each text, so that its first block is set off like every other.
pub const PADDING: &str = "\n\n";

/// Bounds the memory of a merge. Ten megabytes of prose have about half as many.
const MAX_UNITS: usize = 250_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// The empty unit at each end of a text.
    Edge,
    Sentence,
    /// With its level.
    Heading(u8),
    /// The first paragraph of a list item or footnote.
    Item,
    /// A line of code, HTML or front matter, or a link's definition.
    Line,
    /// The first or last line of a fenced code block.
    Fence,
    TableHeader,
    TableDelimiter,
    TableRow,
}

impl Kind {
    /// Returns whether its block falls apart without it.
    pub fn is_frame(self) -> bool {
        matches!(self, Self::Fence | Self::TableHeader | Self::TableDelimiter)
    }

    pub fn has_cells(self) -> bool {
        matches!(self, Self::TableHeader | Self::TableDelimiter | Self::TableRow)
    }
}

/// A text is the gap, the marker and the body of each of its units, in order.
#[derive(Clone, Debug)]
pub struct Unit<'a> {
    pub kind: Kind,
    /// The spaces or line ends since the previous unit.
    pub gap: &'a str,
    /// The indentation, quote marks, bullet or `#` at the start of its line.
    pub marker: &'a str,
    pub body: &'a str,
    /// The body without what only formats it, such as line wrapping and the padding of cells.
    pub key: Cow<'a, str>,
    /// The index of the first unit of its top-level block.
    pub block: usize,
    /// The index of the first unit of its paragraph, table or code block.
    pub leaf: usize,
    /// The index of the nearest heading at or before it, or 0.
    pub section: usize,
    /// Set for an item of a numbered list.
    pub list: Option<ListPlace>,
    /// Whether its side replaced a picture in it that the other side no longer shows.
    pub has_dropped_picture: bool,
}

/// Where an item is in a numbered list.
#[derive(Clone, Copy, Debug)]
pub struct ListPlace {
    /// Tells the list from the others of its text.
    pub id: usize,
    /// The number of the list's first item, from which readers see the others counted.
    pub start: u64,
    /// The number of items before it.
    pub position: usize,
}

impl Unit<'_> {
    /// Returns the marker without an item's number, which changes whenever an item is added above.
    pub fn shape(&self) -> String {
        self.marker.replace(|letter: char| letter.is_ascii_digit(), "")
    }
}

/// What the lines from one offset to the next are.
#[derive(Clone, Copy)]
struct Stretch {
    kind: Kind,
    opens_block: bool,
    list: Option<ListPlace>,
}

/// Splits a text that starts with [`PADDING`]. Returns `None` if it has too many units.
pub fn split(text: &str) -> Option<Vec<Unit<'_>>> {
    let stretches = find_stretches(text)?;
    let ends = stretches.keys().skip(1).copied().chain([text.len()]);
    let start = Unit {
        kind: Kind::Edge,
        gap: "",
        marker: "",
        body: "",
        key: "".into(),
        block: 0,
        leaf: 0,
        section: 0,
        list: None,
        has_dropped_picture: false,
    };
    let (mut units, mut at, mut block, mut section) = (vec![start.clone()], 0, 0, 0);
    for ((from, stretch), to) in stretches.iter().zip(ends) {
        let leaf = units.len();
        block = if stretch.opens_block { leaf } else { block };
        for (kind, body) in bodies(text, *from..to, stretch.kind) {
            if units.len() > MAX_UNITS {
                return None;
            }
            section = if matches!(kind, Kind::Heading(_)) { units.len() } else { section };
            let between = &text[at..body.start];
            let (gap, marker) = between.split_at(between.rfind('\n').map_or(between.len(), |end| end + 1));
            at = body.end;
            let body = &text[body];
            units.push(Unit {
                kind,
                gap,
                marker,
                body,
                key: key(kind, body),
                block,
                leaf,
                section,
                list: stretch.list,
                has_dropped_picture: false,
            });
        }
    }
    units.push(Unit { gap: &text[at..], block: units.len(), leaf: units.len(), ..start });
    Some(units)
}

/// Returns the kinds of a text's lines, by the offset of the line where each begins.
fn find_stretches(text: &str) -> Option<BTreeMap<usize, Stretch>> {
    let line_starts: Vec<usize> = text.match_indices('\n').map(|(at, _)| at + 1).chain([text.len()]).collect();
    let line_at = |offset: usize| line_starts.partition_point(|start| *start <= offset + PADDING.len()) - 1;
    let source = &text[PADDING.len()..];
    let mut stretches = BTreeMap::from([(PADDING.len(), Stretch { kind: Kind::Line, opens_block: true, list: None })]);
    let (mut depth, mut lists) = (0_usize, Vec::new());
    for (event, range) in Events::new(source) {
        let kind = match &event {
            Event::Start(tag) => kind_of(tag),
            Event::Rule => Some(Kind::Line),
            _ => None,
        };
        let place = place_in_list(&mut lists, &event, range.start);
        if let Some(kind) = kind {
            let stretch = stretches.entry(line_starts[line_at(range.start)]).or_insert(Stretch { kind, opens_block: false, list: None });
            stretch.list = stretch.list.or(place);
            stretch.opens_block |= depth == 0;
            // An item's first paragraph belongs to the item.
            if stretch.kind != Kind::Item || kind != Kind::Sentence {
                stretch.kind = kind;
            }
            // What follows a block without an event of its own is a link's definition.
            let last = range.start + source[range].trim_end().len().saturating_sub(1);
            if let Some(next) = line_starts.get(line_at(last) + 1) {
                stretches.entry(*next).or_insert(Stretch { kind: Kind::Line, opens_block: depth == 0, list: None });
            }
        }
        match event {
            Event::Start(_) => depth += 1,
            Event::End(_) => depth -= 1,
            _ => {}
        }
        if stretches.len() > 2 * MAX_UNITS {
            return None;
        }
    }
    Some(stretches)
}

/// Returns the place of the numbered item that an event starts. `lists` holds the next place in each open list.
fn place_in_list(lists: &mut Vec<Option<ListPlace>>, event: &Event<'_>, at: usize) -> Option<ListPlace> {
    match event {
        Event::Start(Tag::List(start)) => lists.push(start.map(|start| ListPlace { id: at, start, position: 0 })),
        Event::End(TagEnd::List(_)) => lists.truncate(lists.len().saturating_sub(1)),
        Event::Start(Tag::Item) => {
            let next = lists.last_mut()?.as_mut()?;
            return Some(std::mem::replace(next, ListPlace { position: next.position + 1, ..*next }));
        }
        _ => {}
    }
    None
}

fn kind_of(tag: &Tag<'_>) -> Option<Kind> {
    match tag {
        Tag::Paragraph => Some(Kind::Sentence),
        Tag::Heading { level, .. } => Some(Kind::Heading(*level as u8)),
        Tag::Item | Tag::FootnoteDefinition(_) => Some(Kind::Item),
        Tag::CodeBlock(CodeBlockKind::Fenced(_)) => Some(Kind::Fence),
        Tag::Table(_) => Some(Kind::TableRow),
        Tag::CodeBlock(_) | Tag::HtmlBlock | Tag::List(_) | Tag::BlockQuote(_) => Some(Kind::Line),
        _ => None,
    }
}

/// Returns the bodies of the units in a stretch of lines.
fn bodies(text: &str, stretch: Range<usize>, kind: Kind) -> Vec<(Kind, Range<usize>)> {
    let lines = text[stretch.clone()].split_inclusive('\n').scan(stretch.start, |at, line| {
        let start = std::mem::replace(at, *at + line.len());
        Some(start..start + line.trim_end_matches('\n').len())
    });
    let lines: Vec<Range<usize>> = lines.filter(|line| !text[line.clone()].chars().all(is_indentation)).collect();
    let (Some(first), Some(last)) = (lines.first(), lines.last()) else { return Vec::new() };
    let after_marker = |range: Range<usize>| range.start + marker_length(&text[range.clone()], kind)..range.end;
    let is_fence = |line: &Range<usize>| text[line.clone()].ends_with(['`', '~']);
    let by_line = lines.iter().cloned().enumerate().map(|(index, line)| match (kind, index) {
        (Kind::TableRow, 0) => (Kind::TableHeader, after_marker(line)),
        (Kind::TableRow, 1) => (Kind::TableDelimiter, after_marker(line)),
        (Kind::TableRow, _) => (kind, after_marker(line)),
        (Kind::Fence, _) if index == 0 || (line == *last && is_fence(&line)) => (kind, line),
        _ => (Kind::Line, line),
    });
    match kind {
        Kind::Sentence => sentences(text, after_marker(first.start..last.end)).into_iter().map(|range| (kind, range)).collect(),
        Kind::Heading(_) | Kind::Item => vec![(kind, after_marker(first.start..last.end))],
        _ => by_line.take(MAX_UNITS + 1).collect(),
    }
}

fn is_indentation(letter: char) -> bool {
    matches!(letter, ' ' | '\t' | '>')
}

fn marker_length(line: &str, kind: Kind) -> usize {
    let rest = line.trim_start_matches(is_indentation);
    let after = match kind {
        Kind::Heading(_) => Some(rest.trim_start_matches('#')),
        Kind::Item => rest.trim_start_matches(|letter: char| letter.is_ascii_digit()).strip_prefix(['-', '*', '+', '.', ')']),
        _ => None,
    };
    line.len() - after.unwrap_or(rest).trim_start_matches(' ').len()
}

/// Splits a paragraph after each full stop, question mark or exclamation mark, unless a lower-case letter follows as in "e.g. this".
fn sentences(text: &str, paragraph: Range<usize>) -> Vec<Range<usize>> {
    let (mut found, mut start, mut at) = (Vec::new(), paragraph.start, paragraph.start);
    let offset = |rest: &str| paragraph.end - rest.len();
    while let Some(stop) = text[at..paragraph.end].find(['.', '!', '?', '。', '！', '？']) {
        let from_stop = &text[at + stop..paragraph.end];
        let rest = from_stop.trim_start_matches(['.', '!', '?', '。', '！', '？', ')', '"', '\'', '”', '’', '」', '*', '_']);
        let rest = skip_footnote(rest);
        let next = rest.trim_start_matches([' ', '\t']);
        let next = next.strip_prefix('\n').map_or(next, |line| line.trim_start_matches(is_indentation));
        // Chinese and Japanese put no space after their stops.
        let is_set_off = next.len() < rest.len() || !from_stop.starts_with(['.', '!', '?']);
        at = offset(rest);
        if is_set_off && next.starts_with(|letter: char| !letter.is_lowercase()) && found.len() < MAX_UNITS {
            found.push(start..at);
            start = offset(next);
        }
    }
    found.push(start..paragraph.end);
    found
}

fn skip_footnote(text: &str) -> &str {
    let after_label =
        text.strip_prefix("[^").map(|label| label.trim_start_matches(|letter: char| letter.is_alphanumeric() || letter == '-'));
    after_label.and_then(|rest| rest.strip_prefix(']')).unwrap_or(text)
}

fn key(kind: Kind, body: &str) -> Cow<'_, str> {
    if kind.has_cells() {
        cells::split(body).into_iter().map(|cell| cells::key(kind, &body[cell])).collect::<Vec<_>>().join("|").into()
    } else if body.contains('\n') {
        // Two spaces at the end of a line are a line break that readers see.
        let body = body.trim_end().replace("  \n", "\\\n");
        body.lines().map(|line| line.trim_start_matches(is_indentation).trim_end()).collect::<Vec<_>>().join(" ").into()
    } else {
        body.trim_end().into()
    }
}
