//! The diff of two texts, rendered or as source.
//!
//! The rendered diff first decides what happened to each block ([`plan`], [`align`]) and then writes it ([`blocks`], [`table`], [`leaf`]).

use std::fmt::Write as _;

use model::diff::{ChangedSection, Comparison, DiffMode};

use self::plan::Change;
use crate::hidden::unseen;
use crate::html::write::{HeadingStyle, Purpose, Writer};
use crate::html::{escape, sanitise};
use crate::links::targets::Targets;
use crate::structure::sections::{Scanner, scan, wordings};
use crate::threads::side_by_side;
use crate::tree::Block;
use crate::utf16::Utf16Offsets;

mod addresses;
mod align;
mod blocks;
mod columns;
mod diagram;
pub mod excerpt;
mod fingerprint;
mod fold;
mod grid;
mod leaf;
mod plan;
pub mod sections;
mod similarity;
mod source;
pub mod strands;
mod structure;
mod table;
pub mod tokens;
mod word_diff;

/// Renders one view of the diff, and works out which sections changed.
pub fn texts(from: &str, to: &str, view: DiffMode, targets: &Targets) -> Comparison {
    let ((html, places), sections) = match view {
        DiffMode::Rendered => rendered(from, to, (&targets.of_old_text(), targets)),
        DiffMode::Source => {
            let read = |text, pictures| wordings(text, &scan(text, pictures));
            let changed = || sections::changed(&read(from, &targets.old_pictures), &read(to, &targets.pictures));
            side_by_side(|| source::table(from, to, targets), changed)
        }
    };
    Comparison { html: html.into(), places, titles: None, sections, seq: None, old: None }
}

/// Renders the new text with deletions and insertions marked, and counts the changes. Each text is parsed once, on a thread of its own.
fn rendered<'a>(from: &'a str, to: &'a str, (before, after): (&'a Targets, &'a Targets)) -> ((String, u32), Vec<ChangedSection>) {
    let parse = |text: &'a str, targets: &'a Targets| {
        let mut scanner = Scanner::default();
        let parsed = unseen::parse(text, targets, |events, event, span| scanner.observe(events, event, span));
        (parsed, scanner, Utf16Offsets::new(text))
    };
    let ((new, new_scanner, new_units), (old, old_scanner, old_units)) = side_by_side(|| parse(to, after), || parse(from, before));
    let blocks = unseen::with_changed(old, new);
    let mut writer = Writer::new(Some(&new_units), HeadingStyle::Linked);
    writer.purpose = Purpose::Comparison;
    let ((html, places), sections) = side_by_side(
        || write_diff((Some(&old_units), writer), &blocks, DiffWriter::write_folded),
        || {
            sections::changed(
                &wordings(from, &old_scanner.finish(from, &blocks.0, &before.pictures)),
                &wordings(to, &new_scanner.finish(to, &blocks.1, &after.pictures)),
            )
        },
    );
    // Freeing the trees takes about as long as checking the HTML.
    ((side_by_side(|| sanitise::clean(html), || drop(blocks)).0, places), sections)
}

/// Renders the diff for a page that also shows the new text.
pub fn beside_text(from: &str, to: &str, targets: &Targets) -> String {
    let before = targets.of_old_text();
    let blocks = parse_both(from, to, (&before, targets));
    let mut writer = Writer::new(None, HeadingStyle::Plain);
    writer.purpose = Purpose::Comparison;
    sanitise::clean(write_diff((None, writer), &blocks, DiffWriter::write_folded).0)
}

/// Renders the diff of two versions of a comment, without ids because a page may show many.
pub fn comments(from: &str, to: &str, targets: &Targets) -> String {
    let blocks = parse_both(from, to, (targets, targets));
    sanitise::clean(write_diff((None, Writer::new(None, HeadingStyle::Bold)), &blocks, DiffWriter::write_changes).0)
}

fn parse_both<'a>(from: &'a str, to: &'a str, (before, after): (&'a Targets, &'a Targets)) -> (Vec<Block<'a>>, Vec<Block<'a>>) {
    unseen::with_changed(unseen::parse(from, before, |_, _, _| {}), unseen::parse(to, after, |_, _, _| {}))
}

/// Returns the unsanitised HTML and the number of changes.
fn write_diff<'o, 'a>(
    (old_units, writer): (Option<&'o Utf16Offsets<'a>>, Writer<'o, 'a>),
    (old, new): &(Vec<Block<'_>>, Vec<Block<'_>>),
    mark: impl FnOnce(&mut DiffWriter<'o, 'a>, &[Change<'_>]),
) -> (String, u32) {
    let mut marker = DiffWriter { writer, old_units, changes: 0, numbered: false, is_one_change: false, labels: Vec::new() };
    mark(&mut marker, &plan::changes(old, new));
    (marker.writer.out, marker.changes)
}

/// The side of a diff that a piece belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum DiffSide {
    Old,
    New,
}

/// Writes the new text and marks what changed.
struct DiffWriter<'o, 'a> {
    writer: Writer<'o, 'a>,
    /// Source offsets in the old text, for deletions.
    old_units: Option<&'o Utf16Offsets<'a>>,
    changes: u32,
    /// Whether the current change already has its number.
    numbered: bool,
    /// Whether all marks belong to the current change, as in a diagram that a page shows as one drawing.
    is_one_change: bool,
    /// Labels that wait for a place where HTML allows them.
    labels: Vec<String>,
}

impl DiffWriter<'_, '_> {
    /// Makes the next mark start a new change.
    fn start_change(&mut self) {
        self.numbered = self.is_one_change;
    }

    /// Writes content inside `<del>` or `<ins>`. Deleted content gets no ids because it is no longer in the text.
    fn write_marked(&mut self, side: DiffSide, class: &str, write: impl FnOnce(&mut Self)) {
        self.write_element(if side == DiffSide::Old { "del" } else { "ins" }, class, |marker| {
            let before = (marker.writer.units, marker.writer.headings, marker.writer.expanded);
            marker.writer.expanded = true;
            if side == DiffSide::Old {
                marker.writer.units = marker.old_units;
                if marker.writer.headings == HeadingStyle::Linked {
                    marker.writer.headings = HeadingStyle::Plain;
                }
            }
            write(marker);
            (marker.writer.units, marker.writer.headings, marker.writer.expanded) = before;
        });
    }

    /// Writes an element that marks a change. The first mark of a change carries its number.
    fn write_element(&mut self, name: &str, class: &str, write: impl FnOnce(&mut Self)) {
        let _ = write!(self.writer.out, "<{name}");
        let first = !std::mem::replace(&mut self.numbered, true);
        let _ = match (class, first) {
            ("", false) => Ok(()),
            ("", true) => write!(self.writer.out, " class=\"change\""),
            (_, false) => write!(self.writer.out, " class=\"{class}\""),
            (_, true) => write!(self.writer.out, " class=\"{class} change\""),
        };
        if first {
            self.changes += 1;
            if self.writer.headings != HeadingStyle::Bold {
                let _ = write!(self.writer.out, " id=\"change-{}\"", self.changes);
            }
        }
        self.writer.out.push('>');
        write(self);
        let _ = write!(self.writer.out, "</{name}>");
    }

    /// Says what happened to the structure of the block that is written next.
    fn label(&mut self, text: &str) {
        self.labels.push(text.to_owned());
    }

    fn write_labels(&mut self) {
        if !self.labels.is_empty() {
            let text = std::mem::take(&mut self.labels).join(". ");
            self.write_element("span", "diff-note label", |marker| escape::content(&mut marker.writer.out, &text));
        }
    }
}
