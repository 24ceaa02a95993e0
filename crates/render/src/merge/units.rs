//! Cuts a text into the units that are merged whole: sentences, headings, list items, table rows and lines of code.

use std::borrow::Cow;
use std::ops::Range;

use super::cells;
use super::html_tables::{HtmlCell, HtmlTable};
use crate::parse::front_matter;
use crate::split_sentences;

mod stretches;

/// Put before each text, so that its first block is set off like every other.
pub const PADDING: &str = "\n\n";

/// Bounds the memory of a merge. Ten megabytes of prose have about half as many.
const MAX_UNITS: usize = 250_000;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Kind {
    /// The empty unit at each end of a text.
    #[default]
    Edge,
    Sentence,
    /// With its level.
    Heading(u8),
    /// The first paragraph of a list item or footnote.
    Item,
    /// A line of code, HTML or front matter, or a link's definition.
    Line,
    /// The first or last line of a fenced code block, or the start or end tag of an HTML table.
    Fence,
    TableHeader,
    TableDelimiter,
    TableRow,
    /// A row of an HTML table, however many lines it has.
    HtmlRow,
}

impl Kind {
    /// Returns whether its block falls apart without it.
    pub fn is_frame(self) -> bool {
        matches!(self, Self::Fence | Self::TableHeader | Self::TableDelimiter)
    }

    pub fn has_cells(self) -> bool {
        matches!(self, Self::TableHeader | Self::TableDelimiter | Self::TableRow | Self::HtmlRow)
    }
}

/// A text is the gap, the marker and the body of each of its units, in order.
#[derive(Clone, Debug, Default)]
pub struct Unit<'a> {
    pub kind: Kind,
    /// The spaces or line ends since the previous unit.
    pub gap: &'a str,
    /// The indentation, quote marks, bullet or `#` at the start of its line.
    pub marker: &'a str,
    pub body: &'a str,
    /// The offset of the body in the text without its padding.
    pub start: usize,
    /// The body without what only formats it, such as line wrapping and the padding of cells.
    pub key: Cow<'a, str>,
    /// The index of the first unit of its top-level block.
    pub block: usize,
    /// The index of the first unit of its paragraph, table or code block.
    pub leaf: usize,
    /// The index of the nearest heading at or before it, or 0.
    pub section: usize,
    /// Grows with the indentation of its paragraph, item, table or code block. In front matter, with that of its line.
    pub depth: usize,
    pub is_front_matter: bool,
    /// Empty except in a row of an HTML table.
    pub html_cells: Vec<HtmlCell>,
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

/// A unit's kind, the range of its body, and its cells if it is a row of an HTML table.
type Body = (Kind, Range<usize>, Vec<HtmlCell>);

/// Splits a text that starts with [`PADDING`]. Returns `None` if it has too many units.
pub fn split(text: &str) -> Option<Vec<Unit<'_>>> {
    let front_matter_end = front_matter::scan(&text[PADDING.len()..]).end;
    let stretches = stretches::find(text, front_matter_end)?;
    let ends: Vec<usize> = stretches.keys().skip(1).copied().chain([text.len()]).collect();
    let (mut units, mut at, mut block, mut section) = (vec![Unit::default()], 0, 0, 0);
    for ((from, stretch), to) in stretches.into_iter().zip(ends) {
        let leaf = units.len();
        block = if stretch.opens_block { leaf } else { block };
        for (kind, body, html_cells) in
            stretch.table.map_or_else(|| bodies(text, from..to, stretch.kind), |table| table_bodies(text, table))
        {
            if units.len() > MAX_UNITS {
                return None;
            }
            section = if matches!(kind, Kind::Heading(_)) { units.len() } else { section };
            let between = &text[at..body.start];
            let (gap, marker) = between.split_at(between.rfind('\n').map_or(between.len(), |end| end + 1));
            at = body.end;
            let (start, body) = (body.start - PADDING.len(), &text[body]);
            let (list, is_front_matter) = (stretch.list, start < front_matter_end);
            let mut unit =
                Unit { kind, gap, marker, body, start, block, leaf, section, is_front_matter, html_cells, list, ..Unit::default() };
            unit.key = key(&unit);
            unit.depth = units.get(leaf).filter(|_| !is_front_matter).map_or_else(|| depth(&unit), |first| first.depth);
            units.push(unit);
        }
    }
    units.push(Unit { gap: &text[at..], start: text.len() - PADDING.len(), block: units.len(), leaf: units.len(), ..Unit::default() });
    Some(units)
}

/// Returns the units of the paragraph, table or code block that starts with `leaf`.
pub fn leaf_at<'u, 'a>(units: &'u [Unit<'a>], leaf: usize) -> &'u [Unit<'a>] {
    &units[leaf..units.partition_point(|unit| unit.leaf <= leaf)]
}

/// In YAML a list can stand under its key without indentation, so a dash counts as half a space.
fn depth(unit: &Unit<'_>) -> usize {
    let indentation = unit.marker.chars().chain(unit.body.chars()).take_while(|letter| is_indentation(*letter)).count();
    2 * indentation + usize::from(unit.is_front_matter && unit.body.split_whitespace().next() == Some("-"))
}

/// Returns the lines of a stretch that hold more than indentation.
fn lines(text: &str, stretch: Range<usize>) -> impl Iterator<Item = Range<usize>> {
    let lines = text[stretch.clone()].split_inclusive('\n').scan(stretch.start, |at, line| {
        let start = std::mem::replace(at, *at + line.len());
        Some(start..start + line.trim_end_matches('\n').len())
    });
    lines.filter(move |line| !text[line.clone()].chars().all(is_indentation))
}

/// Returns the bodies of an HTML table: its two tags, its rows, and the lines between those.
fn table_bodies(text: &str, HtmlTable { start_tag, rows, end_tag }: HtmlTable) -> Vec<Body> {
    let (mut at, mut bodies) = (start_tag.end, vec![(Kind::Fence, start_tag, Vec::new())]);
    for body in rows.into_iter().map(|row| (Kind::HtmlRow, row.range, row.cells)).chain([(Kind::Fence, end_tag, Vec::new())]) {
        bodies.extend(lines(text, at..body.1.start).map(|line| (Kind::Line, line, Vec::new())));
        at = body.1.end;
        bodies.extend((!body.1.is_empty()).then_some(body));
    }
    bodies
}

/// Returns the bodies of the units in a stretch of lines.
fn bodies(text: &str, stretch: Range<usize>, kind: Kind) -> Vec<Body> {
    let lines: Vec<Range<usize>> = lines(text, stretch).collect();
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
        Kind::Sentence => {
            let Range { start, end } = after_marker(first.start..last.end);
            let sentences = split_sentences(&text[start..end]).take(MAX_UNITS + 1);
            sentences.map(|range| (kind, start + range.start..start + range.end, Vec::new())).collect()
        }
        Kind::Heading(_) | Kind::Item => vec![(kind, after_marker(first.start..last.end), Vec::new())],
        _ => by_line.take(MAX_UNITS + 1).map(|(kind, line)| (kind, line, Vec::new())).collect(),
    }
}

pub fn is_indentation(letter: char) -> bool {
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

fn key<'a>(unit: &Unit<'a>) -> Cow<'a, str> {
    let Unit { kind, body, .. } = *unit;
    if kind.has_cells() {
        let cells: Vec<_> = cells::split(unit).into_iter().map(|cell| cells::key(kind, &body[cell])).collect();
        (cells::html_frame(unit) + &cells.join("|")).into()
    } else if body.contains('\n') {
        // Two spaces at the end of a line are a line break that readers see.
        let body = body.trim_end().replace("  \n", "\\\n");
        body.lines().map(|line| line.trim_start_matches(is_indentation).trim_end()).collect::<Vec<_>>().join(" ").into()
    } else {
        body.trim_end().into()
    }
}
