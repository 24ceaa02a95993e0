//! A passage or a change in a diagram, told by the names of its parts instead of its source.

use std::collections::BTreeMap;

use super::list::Found;
use super::{Excerpt, Written};
use crate::changes::diff::Hunk;
use crate::drawings::diagrams::Diagrams;
use crate::drawings::diagrams::change::{DiagramChange, Line, compare_names};
use crate::drawings::diagrams::drawing::Drawing;
use crate::drawings::diagrams::part::PlacedPart;

/// More would bury the answer on the card.
pub const MAX_LINES: usize = crate::MAX_EXCERPT_LINES;

pub struct DrawnChanges<'d> {
    old: &'d Diagrams,
    new: &'d Diagrams,
    /// By the start of an old diagram: what it has become, and the change if that is wholly understood.
    edited: BTreeMap<usize, (&'d Drawing, Option<DiagramChange>)>,
}

/// What a card says of a passage in a Mermaid diagram.
pub struct DrawnPassage {
    pub own: Excerpt,
    /// The diagram in both texts.
    pub blocks: Hunk,
    /// Whether the card lists all of the diagram's changes.
    pub is_whole: bool,
}

impl Excerpt {
    /// Compares the names that a part of a diagram has in two texts. A removed part has an empty name.
    pub fn of_part(old: &str, new: &str) -> Self {
        Self { html: as_name(&compare_names(old, new)), changed: old != new, ..Self::default() }
    }
}

impl<'d> DrawnChanges<'d> {
    pub fn new(old: &'d Diagrams, new: &'d Diagrams, changed: &[Hunk]) -> Self {
        let pairs = changed.iter().filter_map(|hunk| old.drawing_at(&hunk.old).zip(new.drawing_at(&hunk.new)));
        Self { old, new, edited: pairs.map(|(was, is)| (was.span.start, (is, DiagramChange::between(was, is)))).collect() }
    }

    /// Lists the changed parts of a changed block, or returns `None` if only its source can show what changed.
    pub fn list(&self, block: &Hunk, passages: &[Hunk]) -> Option<Vec<Found>> {
        let old = self.old.drawing_at(&block.old)?;
        let found = self.edited.get(&old.span.start)?.1.as_ref()?.lines.iter().map(|line| {
            let is_own = |passage: &Hunk| {
                self.old.drawing_at(&passage.old).is_some_and(|own| own.span == old.span)
                    && self.old.part_at(&passage.old).is_none_or(|part| is_about(line, part))
            };
            let [was, is] = [&line.sides.old, &line.sides.new].map(|part| part.as_ref().map_or(0..0, |part| part.span.clone()));
            let (bytes, written) = (Hunk { old: was, new: is }, Written { html: as_name(&line.html), is_whole: true });
            Found {
                sentence: bytes.clone(),
                bytes,
                written,
                passages: (0..passages.len()).filter(|index| is_own(&passages[*index])).collect(),
            }
        });
        Some(found.collect())
    }

    /// Returns `None` outside Mermaid diagrams, and where only the source can show what changed.
    pub fn passage(&self, passage: &Hunk) -> Option<DrawnPassage> {
        let (old, mut own) = (self.old.drawing_at(&passage.old)?, self.names(passage)?);
        let Some((new, change)) = self.edited.get(&old.span.start) else {
            let same = self.new.drawing_at(&passage.new).filter(|new| new.source == old.source).map(|new| new.span.clone());
            let new = same.or_else(|| passage.new.is_empty().then(|| passage.new.clone()))?;
            return Some(DrawnPassage { own, blocks: Hunk { old: old.span.clone(), new }, is_whole: false });
        };
        let (part, blocks) = (self.old.part_at(&passage.old), Hunk { old: old.span.clone(), new: new.span.clone() });
        let Some(change) = change else { return own.changed.then_some(DrawnPassage { own, blocks, is_whole: false }) };
        let Some(part) = part else {
            let lines = change.lines.iter().take(MAX_LINES).map(|line| line.html.clone()).collect();
            (own.html, own.changed) = (own.html + &join(lines, change.lines.len().saturating_sub(MAX_LINES)), true);
            return Some(DrawnPassage { own, blocks, is_whole: change.lines.len() <= MAX_LINES });
        };
        let line = change.lines.iter().find(|line| is_about(line, part));
        if let Some(line) = line {
            (own.html, own.changed) = (as_name(&line.html), true);
        }
        Some(DrawnPassage { own, blocks, is_whole: line.is_some() && change.lines.len() == 1 })
    }

    /// Returns the name that goes before the source of a passage, if the passage is in a part.
    pub fn lead(&self, passage: &Hunk) -> String {
        self.old.part_at(&passage.old).and_then(|_| self.names(passage)).unwrap_or_default().html
    }

    fn names(&self, passage: &Hunk) -> Option<Excerpt> {
        Some(Excerpt::of_part(self.old.name_at(&passage.old)?, self.new.name_at(&passage.new).unwrap_or_default()))
    }
}

fn as_name(html: &str) -> String {
    format!("<span class=\"part-name\">{html}</span>")
}

fn is_about(line: &Line, part: &PlacedPart) -> bool {
    line.sides.old.as_ref().is_some_and(|old| old.span == part.span)
}

/// Puts each line on its own, and counts the `more` that are left out.
pub fn join(mut lines: Vec<String>, more: usize) -> String {
    lines.extend((more > 0).then(|| format!("and {more} more")));
    lines.join("<br>")
}
