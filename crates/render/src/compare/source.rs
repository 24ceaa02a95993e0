//! The line diff as a table: both line numbers, a sign, and the line with its changed words marked. Each line carries its source offset, so
//! that it can be commented on.

use std::fmt::Write as _;
use std::ops::Range;

use super::DiffSide;
use crate::Targets;
use crate::changes::diff;
use crate::changes::diff::Hunk;
use crate::html::{escape, sanitise};
use crate::utf16::Utf16Offsets;

/// Unchanged lines shown around a change.
const CONTEXT: usize = 3;

/// More rows than any document has lines. A longer diff is unreadable and a browser would not show it.
const MAX_ROWS: usize = 40_000;

/// Returns the sanitised table and the number of hunks, each of which has an `id`. Equal texts give no rows.
pub fn table(from: &str, to: &str, targets: &Targets) -> (String, u32) {
    let out = String::from("<table class=\"source-diff\"><tbody>");
    let mut table = Table { old: Lines::new(from), new: Lines::new(to), rows: 0, changes: 0, out };
    let hunks = diff::lines(from, to);
    let mut shown = 0;
    for (index, hunk) in hunks.iter().enumerate().take(MAX_ROWS) {
        let (old, new) = (table.old.numbers(&hunk.old), table.new.numbers(&hunk.new));
        table.context(shown, old.start, new.start, index > 0);
        table.hunk(hunk, &old, &new);
        shown = old.end;
    }
    if let Some(last) = hunks.last().filter(|_| table.rows <= MAX_ROWS) {
        let new = table.new.numbers(&last.new).end;
        let rest = table.old.count() - shown;
        table.unchanged(shown..shown + rest.min(CONTEXT), new);
        table.folded(rest.saturating_sub(CONTEXT));
    }
    if table.rows > MAX_ROWS {
        table.out.push_str("<tr class=\"fold\"><td colspan=\"4\">… the rest is too long to show …</td></tr>");
    }
    for key in targets.changed_pictures() {
        table.picture(key, targets.old_pictures.contains_key(key));
    }
    table.out.push_str("</tbody></table>");
    (sanitise::clean_source_diff(table.out), table.changes)
}

/// A text's lines.
struct Lines<'a> {
    text: &'a str,
    units: Utf16Offsets<'a>,
    /// The start of each line, then the end of the last.
    starts: Vec<usize>,
}

impl<'a> Lines<'a> {
    fn new(text: &'a str) -> Self {
        let newlines = text.match_indices('\n').map(|(at, _)| at + 1).filter(|&at| at < text.len());
        let mut starts: Vec<usize> = std::iter::once(0).chain(newlines).chain([text.len()]).collect();
        // An empty text has no lines.
        starts.dedup();
        Self { text, units: Utf16Offsets::new(text), starts }
    }

    fn count(&self) -> usize {
        self.starts.len() - 1
    }

    /// Converts a byte range of whole lines to zero-based line numbers.
    fn numbers(&self, range: &Range<usize>) -> Range<usize> {
        let line = |at: usize| self.starts.partition_point(|&start| start < at).min(self.count());
        line(range.start)..line(range.end)
    }

    /// Returns a line's byte range without the line break.
    fn range(&self, line: usize) -> Range<usize> {
        let range = self.starts[line]..self.starts[line + 1];
        range.start..range.start + self.text[range.clone()].trim_end_matches('\n').len()
    }

    /// Opens a line's cell.
    fn cell(&self, line: usize, out: &mut String) {
        let _ = write!(out, "<td data-s=\"{}\">", self.units.at(self.starts[line]));
    }
}

struct Table<'a> {
    old: Lines<'a>,
    new: Lines<'a>,
    rows: usize,
    changes: u32,
    out: String,
}

impl Table<'_> {
    /// Counts a row, even past the limit, and returns whether it fits.
    fn reserve_row(&mut self) -> bool {
        self.rows += 1;
        self.rows <= MAX_ROWS
    }

    /// Writes the unchanged lines between two hunks, folding a long range.
    fn context(&mut self, from: usize, to: usize, new_end: usize, after_change: bool) {
        let lead = if after_change { CONTEXT } else { 0 };
        let new_start = new_end - (to - from);
        if to - from <= lead + CONTEXT {
            return self.unchanged(from..to, new_start);
        }
        self.unchanged(from..from + lead, new_start);
        self.folded(to - from - lead - CONTEXT);
        self.unchanged(to - CONTEXT..to, new_end - CONTEXT);
    }

    fn unchanged(&mut self, old: Range<usize>, new: usize) {
        for (index, line) in old.enumerate() {
            if !self.reserve_row() {
                return;
            }
            let _ = write!(self.out, "<tr><td>{}</td><td>{}</td><td></td>", line + 1, new + index + 1);
            self.new.cell(new + index, &mut self.out);
            escape::attribute(&mut self.out, &self.old.text[self.old.range(line)]);
            self.out.push_str("</td></tr>\n");
        }
    }

    /// Names a picture that changed, which no line shows.
    fn picture(&mut self, key: &str, is_replaced: bool) {
        self.changes += 1;
        let _ = write!(self.out, "<tr class=\"ins\" id=\"change-{}\"><td></td><td></td><td></td><td>", self.changes);
        escape::content(&mut self.out, &format!("The picture {key} {}.", if is_replaced { "was replaced" } else { "is new" }));
        self.out.push_str("</td></tr>\n");
    }

    fn folded(&mut self, lines: usize) {
        let noun = if lines == 1 { "line" } else { "lines" };
        if lines > 0 && self.reserve_row() {
            let _ = write!(self.out, "<tr class=\"fold\"><td colspan=\"4\">… {lines} unchanged {noun} …</td></tr>");
        }
    }

    /// Writes the removed lines, then the added lines.
    fn hunk(&mut self, hunk: &Hunk, old: &Range<usize>, new: &Range<usize>) {
        let (before, after) = (&self.old.text[hunk.old.clone()], &self.new.text[hunk.new.clone()]);
        let words = if before.is_empty() || after.is_empty() {
            Vec::new()
        } else {
            drop_if_noisy(coalesce(diff::words(before, after), before), before.len())
        };
        let marks = |side: DiffSide| words.iter().map(move |word| if side == DiffSide::Old { &word.old } else { &word.new });
        let olds: Vec<Range<usize>> = marks(DiffSide::Old).map(|range| shift(range, hunk.old.start)).collect();
        let new_ranges: Vec<Range<usize>> = marks(DiffSide::New).map(|range| shift(range, hunk.new.start)).collect();
        let rows = old.clone().map(|line| (DiffSide::Old, line)).chain(new.clone().map(|line| (DiffSide::New, line)));
        for (index, (side, line)) in rows.enumerate() {
            self.line(side, line, if side == DiffSide::Old { &olds } else { &new_ranges }, index == 0);
        }
    }

    fn line(&mut self, side: DiffSide, line: usize, marks: &[Range<usize>], is_first: bool) {
        if !self.reserve_row() {
            return;
        }
        let (lines, name) = if side == DiffSide::Old { (&self.old, "del") } else { (&self.new, "ins") };
        let _ = write!(self.out, "<tr class=\"{name}\"");
        if is_first {
            self.changes += 1;
            let _ = write!(self.out, " id=\"change-{}\"", self.changes);
        }
        let number = line + 1;
        let _ = match side {
            DiffSide::Old => write!(self.out, "><td>{number}</td><td></td><td>−</td>"),
            DiffSide::New => write!(self.out, "><td></td><td>{number}</td><td>+</td>"),
        };
        lines.cell(line, &mut self.out);
        let range = lines.range(line);
        let mut at = range.start;
        let first = marks.partition_point(|mark| mark.end <= range.start);
        for mark in marks[first..].iter().take_while(|mark| mark.start < range.end) {
            let mark = mark.start.max(range.start)..mark.end.min(range.end);
            if mark.is_empty() {
                continue;
            }
            escape::attribute(&mut self.out, &lines.text[at..mark.start]);
            let _ = write!(self.out, "<{name}>");
            escape::attribute(&mut self.out, &lines.text[mark.clone()]);
            let _ = write!(self.out, "</{name}>");
            at = mark.end;
        }
        escape::attribute(&mut self.out, &lines.text[at..range.end]);
        self.out.push_str("</td></tr>\n");
    }
}

/// Joins changed words separated only by spaces, so that a deleted phrase reads as a whole.
fn coalesce(words: Vec<Hunk>, before: &str) -> Vec<Hunk> {
    let mut joined: Vec<Hunk> = Vec::with_capacity(words.len());
    for word in words {
        match joined.last_mut() {
            Some(last) if before[last.old.end..word.old.start].bytes().all(|byte| byte == b' ') => {
                (last.old.end, last.new.end) = (word.old.end, word.new.end);
            }
            _ => joined.push(word),
        }
    }
    joined
}

/// Drops the word marks if nearly every word changed, because the lines then read better without them.
fn drop_if_noisy(words: Vec<Hunk>, length: usize) -> Vec<Hunk> {
    let removed_len: usize = words.iter().map(|word| word.old.len()).sum();
    if removed_len * 4 > length * 3 { Vec::new() } else { words }
}

fn shift(range: &Range<usize>, by: usize) -> Range<usize> {
    range.start + by..range.end + by
}
