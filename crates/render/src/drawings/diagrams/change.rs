//! The change of a Mermaid diagram, as one drawing and as a list in words.

use mermaid::compare::{Fate, Union, changes};
use model::bridge::diagrams::{ShownChange, Sign, SignedLine, SignedPart};

use super::drawing::Drawing;
use super::part::PlacedPart;
use crate::changes::diff;
use crate::hidden::unseen;
use crate::html::{escape, sanitise};
use crate::utf16::Utf16Offsets;

pub struct DiagramChange {
    source: String,
    /// The parts of that source.
    drawn: Vec<Sides>,
    pub lines: Vec<Line>,
}

/// A part before and after, and its sign if the two differ.
pub struct Sides {
    pub old: Option<PlacedPart>,
    pub new: Option<PlacedPart>,
    sign: Option<Sign>,
}

/// One entry of the list.
pub struct Line {
    pub sides: Sides,
    /// Sanitised.
    pub html: String,
}

impl DiagramChange {
    /// Returns `None` unless the list is the whole difference, and no style may hide a label.
    pub fn between(old: &Drawing, new: &Drawing) -> Option<Self> {
        let (old, diagram) = (old.relettered(new)?, new.diagram.as_ref()?);
        let fates = changes(old.diagram.as_ref()?, diagram)
            .filter(|_| !unseen::may_hide_label(&old.source) && !unseen::may_hide_label(&new.source))?;
        let union = Union::new(&new.source, diagram, &fates)?;
        let sides = |fate: Fate<'_>| {
            let (was, is) = fate.sides();
            Sides {
                old: was.and_then(|part| old.placed(part)).cloned(),
                new: is.and_then(|part| new.placed(part)).cloned(),
                sign: sign(fate),
            }
        };
        let line = |(fate, note): (Fate<'_>, &str)| {
            let sides = sides(fate);
            let [was, is] = [&sides.old, &sides.new].map(|part| part.as_ref().map_or("", |part| &part.name));
            Line { html: compare_names(was, is) + note, sides }
        };
        let lines = listed(&fates).into_iter().map(line).collect();
        Some(Self { drawn: union.fates.into_iter().map(sides).collect(), source: union.source, lines })
    }

    pub fn shown(&self, old_units: &Utf16Offsets<'_>, new_units: &Utf16Offsets<'_>) -> ShownChange<'_> {
        let parts = self.drawn.iter().filter_map(|Sides { old, new, sign }| {
            let part = new.as_ref().map(|part| part.shown(new_units)).or_else(|| old.as_ref().map(|part| part.shown(old_units)))?;
            Some(SignedPart { part, sign: *sign })
        });
        let lines = self.lines.iter().filter_map(|line| Some(SignedLine { sign: line.sides.sign?, html: &line.html }));
        ShownChange { source: &self.source, parts: parts.collect(), lines: lines.collect() }
    }
}

fn sign(fate: Fate<'_>) -> Option<Sign> {
    match fate {
        Fate::Same(..) => None,
        Fate::Changed(..) => Some(Sign::Changed),
        Fate::Removed(_) => Some(Sign::Removed),
        Fate::Added(_) => Some(Sign::Added),
    }
}

/// Returns the changes, each with what its name does not say. A new or removed box takes in its only arrow, if that has no label.
fn listed<'d>(fates: &[Fate<'d>]) -> Vec<(Fate<'d>, &'static str)> {
    let (mut arrows, boxes): (Vec<Fate<'d>>, Vec<Fate<'d>>) =
        fates.iter().filter(|fate| sign(**fate).is_some()).partition(|fate| fate.part().target.is_some());
    let is_reshaped = |fate: Fate<'_>| matches!(fate, Fate::Changed(old, new) if old.shape != new.shape);
    let mut lines = Vec::new();
    for fate in boxes {
        let id = &fate.part().id;
        let touches = |arrow: &Fate<'_>| arrow.part().target.as_ref().is_some_and(|target| target == id || arrow.part().id == *id);
        let is_leaf = !matches!(fate, Fate::Changed(..)) && fates.iter().filter(|arrow| touches(arrow)).count() == 1;
        let own =
            arrows.iter().position(|arrow| is_leaf && touches(arrow) && arrow.part().label.is_empty()).map(|index| arrows.remove(index));
        lines.push((fate, own.map_or(if is_reshaped(fate) { ", with another shape" } else { "" }, |_| ", with its arrow")));
    }
    lines.extend(arrows.into_iter().map(|fate| (fate, if is_reshaped(fate) { ", with another kind of arrow" } else { "" })));
    lines
}

/// Returns the new name with its words marked against the old one, as sanitised HTML. Either may be empty.
pub fn compare_names(old: &str, new: &str) -> String {
    let mut hunks = diff::words(old, new);
    // Neighbouring words read as one replacement.
    hunks.dedup_by(|next, last| {
        let is_neighbour = new[last.new.end..next.new.start].trim().is_empty();
        if is_neighbour {
            (last.old.end, last.new.end) = (next.old.end, next.new.end);
        }
        is_neighbour
    });
    let (mut html, mut at) = (String::new(), 0);
    for hunk in hunks {
        escape::content(&mut html, &new[at..hunk.new.start]);
        at = hunk.new.end;
        for (tag, words) in [("del", &old[hunk.old]), ("ins", &new[hunk.new])].into_iter().filter(|(_, words)| !words.is_empty()) {
            html.extend(["<", tag, ">"]);
            escape::content(&mut html, words);
            html.extend(["</", tag, ">"]);
        }
    }
    escape::content(&mut html, &new[at..]);
    sanitise::clean(html)
}
