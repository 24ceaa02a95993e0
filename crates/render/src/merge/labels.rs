//! Finds the units of a text that define footnotes and links, and those that cite them.

use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::ops::Range;

use pulldown_cmark::{Event, Tag};

use super::units::Unit;
use crate::parse::markdown::Events;

/// A footnote's label starts with `^`.
#[derive(Default)]
pub struct Labels {
    pub definitions: BTreeMap<String, Definition>,
    pub citations: BTreeMap<String, BTreeSet<usize>>,
}

pub struct Definition {
    pub units: Range<usize>,
    /// The address and title, or the words of the note.
    pub value: String,
    /// Whether its units hold nothing else.
    pub is_alone: bool,
}

impl Labels {
    pub fn find(text: &str, units: &[Unit<'_>]) -> Self {
        let mut labels = Self::default();
        if !text.contains("]:") {
            return labels;
        }
        let unit_at = |offset: usize| units.partition_point(|unit| unit.start <= offset) - 1;
        let define = |span: Range<usize>, value: String| {
            let end = span.start + text[span.clone()].trim_end().len();
            let (first, last) = (unit_at(span.start), unit_at(end - 1));
            let is_alone = units[first].body.trim_start().starts_with('[') && units[last].start + units[last].body.trim_end().len() <= end;
            Definition { units: first..last + 1, value, is_alone }
        };
        let events = Events::new(text);
        labels.definitions.extend(events.definitions().map(|(label, target, span)| (fold(label), define(span, target.join(" ")))));
        // A footnote inside another is part of that one, so that each byte is read once.
        let mut note_end = 0;
        for (event, span) in events {
            let cited = match event {
                Event::Start(Tag::Link { id, .. } | Tag::Image { id, .. }) if !id.is_empty() => fold(&id),
                Event::FootnoteReference(label) => fold(&format!("^{label}")),
                Event::Start(Tag::FootnoteDefinition(label)) if span.start >= note_end => {
                    note_end = span.end;
                    let words = text[span.clone()].split_once("]:").map_or_default(|(_, note)| in_one_line(note));
                    labels.definitions.entry(fold(&format!("^{label}"))).or_insert_with(|| define(span, words));
                    continue;
                }
                _ => continue,
            };
            labels.citations.entry(cited).or_default().insert(unit_at(span.end - 1));
        }
        labels
    }

    pub fn value(&self, label: &str) -> Option<&str> {
        self.definitions.get(label).map(|definition| definition.value.as_str())
    }

    /// Returns the units that cite a label.
    pub fn citing(&self, label: &str) -> impl Iterator<Item = usize> {
        self.citations.get(label).into_iter().flatten().copied()
    }
}

/// Returns everything in square brackets as a label, whether or not it is defined.
pub fn in_brackets(text: &str) -> HashSet<String> {
    text.split('[').skip(1).filter_map(|rest| rest.split_once(']')).map(|(label, _)| fold(label)).collect()
}

/// Markdown compares labels without regard to spacing and case, so `ß` is `SS`.
fn fold(label: &str) -> String {
    in_one_line(label).to_lowercase().to_uppercase()
}

fn in_one_line(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}
