//! The diff of two texts, rendered or as source.
//!
//! The rendered diff first decides what happened to each block ([`plan`], [`align`]) and then writes it ([`blocks`], [`table`], [`leaf`]).

use std::fmt::Write as _;

use model::diff::{Comparison, DiffMode};

use self::plan::Change;
use super::references::KnownDesigns;
use super::utf16::Utf16Offsets;
use super::write::{HeadingStyle, Writer};
use super::{escape, sanitise};

mod addresses;
mod align;
mod blocks;
mod columns;
mod fingerprint;
mod fold;
mod leaf;
mod plan;
mod sections;
mod similarity;
mod source;
mod structure;
mod table;
mod tokens;
mod unseen;
mod word_diff;

/// Renders one view of the diff, while another thread works out which sections changed.
pub fn texts(from: &str, to: &str, view: DiffMode, known_designs: &KnownDesigns) -> Comparison {
    std::thread::scope(|scope| {
        let changed = scope.spawn(|| sections::changed(from, to));
        let (html, places) = match view {
            DiffMode::Rendered => rendered(from, to, known_designs),
            DiffMode::Source => source::table(from, to),
        };
        // Whatever panics that thread would have panicked this thread too.
        let sections = changed.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic));
        Comparison { html: html.into(), places, titles: None, sections, seq: None, old: None }
    })
}

/// Renders the new text with deletions and insertions marked, and counts the changes.
fn rendered(from: &str, to: &str, known_designs: &KnownDesigns) -> (String, u32) {
    let (old, new) = (Utf16Offsets::new(from), Utf16Offsets::new(to));
    render_diff((Some(&old), Writer::new(Some(&new), HeadingStyle::Linked)), from, to, known_designs, DiffWriter::write_folded)
}

/// Renders the diff for a page that also shows the new text.
pub fn beside_text(from: &str, to: &str, known_designs: &KnownDesigns) -> String {
    render_diff((None, Writer::new(None, HeadingStyle::Plain)), from, to, known_designs, DiffWriter::write_folded).0
}

/// Renders the diff of two versions of a comment, without ids because a page may show many.
pub fn comments(from: &str, to: &str, known_designs: &KnownDesigns) -> String {
    render_diff((None, Writer::new(None, HeadingStyle::Bold)), from, to, known_designs, DiffWriter::write_changes).0
}

fn render_diff<'o, 'a>(
    (old_units, writer): (Option<&'o Utf16Offsets<'a>>, Writer<'o, 'a>),
    from: &str,
    to: &str,
    known_designs: &KnownDesigns,
    mark: impl FnOnce(&mut DiffWriter<'o, 'a>, &[Change<'_>]),
) -> (String, u32) {
    let (old, new) = unseen::parse_both(from, to, known_designs);
    let mut marker = DiffWriter { writer, old_units, changes: 0, numbered: false, labels: Vec::new() };
    mark(&mut marker, &plan::changes(&old, &new));
    (sanitise::clean(marker.writer.out), marker.changes)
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
    /// Labels that wait for a place where HTML allows them.
    labels: Vec<String>,
}

impl DiffWriter<'_, '_> {
    /// Makes the next mark start a new change.
    fn start_change(&mut self) {
        self.numbered = false;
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
