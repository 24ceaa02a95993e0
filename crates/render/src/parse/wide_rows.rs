//! A table is as wide as its widest row. The parser drops the cells beyond the header, as GitHub does, so it gets a copy of the text in
//! which such a header has empty cells added.

use std::ops::Range;

use pulldown_cmark::{Event, Options, Parser, Tag};

/// The parser fills up short rows with at most this many cells, and misreads the rest of the text after that.
const MAX_CELLS: usize = 1 << 18;

/// Returns whether a row of the table with this source has words beyond the header's `columns`.
pub fn has_wide_row(table: &str, columns: usize) -> bool {
    lines(table).any(|(_, row)| width(row) > columns)
}

/// Parses a text with all its cells. The ranges are those of `text`, in which an added cell is empty.
pub fn parse(text: &str, options: Options) -> Vec<(Event<'static>, Range<usize>)> {
    let (mut widened, mut copied) = (String::new(), 0);
    // Each addition's range in `widened`, and its offset in `text`.
    let mut additions: Vec<(Range<usize>, usize)> = Vec::new();
    for (event, table) in Parser::new_ext(text, options).into_offset_iter() {
        let Event::Start(Tag::Table(columns)) = event else { continue };
        for (end, cells) in missing_cells(&text[table.clone()], columns.len()) {
            widened.push_str(&text[copied..table.start + end]);
            copied = table.start + end;
            additions.push((widened.len()..widened.len() + cells.len(), copied));
            widened.push_str(&cells);
        }
    }
    widened.push_str(&text[copied..]);
    let original = |offset: usize| {
        let before = &additions[..additions.partition_point(|(added, _)| added.start <= offset)];
        before.last().map_or(offset, |(added, at)| at + offset.saturating_sub(added.end))
    };
    let events = Parser::new_ext(&widened, options).into_offset_iter();
    events.map(|(event, range)| (event.into_static(), original(range.start)..original(range.end))).collect()
}

/// Returns what the header and the delimiter row lack, each with the offset of its end.
fn missing_cells(table: &str, columns: usize) -> Vec<(usize, String)> {
    let widest = lines(table).map(|(_, row)| width(row)).max().unwrap_or(0);
    if widest <= columns || widest * lines(table).count() > MAX_CELLS {
        return Vec::new();
    }
    let add = |((end, row), cell): ((usize, &str), &str)| {
        let is_closed = row.ends_with('|') && !row.ends_with("\\|");
        (end, cell.repeat(widest - columns + usize::from(!is_closed)))
    };
    lines(table).zip([" |", "-|"]).map(add).collect()
}

/// Returns the offset where each line ends, and the line without its quotation's margin and its padding.
fn lines(table: &str) -> impl Iterator<Item = (usize, &str)> {
    let mut start = 0;
    let all = table.split(['\n', '\r']).map(move |line| {
        let end = start + line.len();
        start = end + 1;
        (end, line.trim_start_matches([' ', '\t', '>']).trim_end_matches([' ', '\t']))
    });
    all.filter(|(_, row)| !row.is_empty())
}

/// Counts a row's cells up to the last that is not empty. A pipe after a backslash is text.
fn width(row: &str) -> usize {
    let row = row.strip_prefix('|').unwrap_or(row).trim_end_matches([' ', '\t', '|']);
    1 + row.match_indices('|').filter(|(at, _)| !row[..*at].ends_with('\\')).count()
}
