//! A passage or a change in a diagram, told by the names of its parts instead of its source.

use std::collections::BTreeMap;

use super::Excerpt;
use crate::changes::diff::Hunk;
use crate::drawings::diagrams::Diagrams;
use crate::drawings::diagrams::change::{DiagramChange, Line, compare_names};
use crate::drawings::diagrams::drawing::Drawing;

/// More would bury the answer on the card.
const MAX_LINES: usize = 6;

pub struct DrawnChanges<'d> {
    old: &'d Diagrams,
    new: &'d Diagrams,
    /// By the start of an old diagram: what it has become, and the change if that is wholly understood.
    edited: BTreeMap<usize, (&'d Drawing, Option<DiagramChange<'d>>)>,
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

    /// Lists the changes of a changed block, and says whether those are all.
    pub fn list(&self, block: &Hunk) -> Option<(String, bool)> {
        let change = self.edited.get(&self.old.drawing_at(&block.old)?.span.start)?.1.as_ref()?;
        Some(join(&change.lines.iter().collect::<Vec<_>>()))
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
        let is_own = |line: &&Line<'_>| line.sides.old.zip(part).is_some_and(|(old, part)| old.span == part.span);
        let (own_lines, others): (Vec<_>, Vec<_>) = change.lines.iter().partition(is_own);
        let (list, is_whole) = join(&others);
        if let [line] = own_lines[..] {
            (own.html, own.changed) = (as_name(&line.html), true);
        }
        if part.is_none() {
            (own.html, own.changed) = (own.html + &list, true);
        } else if !list.is_empty() {
            own.nearby.push(list);
        }
        Some(DrawnPassage { own, blocks, is_whole })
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

fn join(lines: &[&Line<'_>]) -> (String, bool) {
    let more = lines.len().saturating_sub(MAX_LINES);
    let shown = lines.iter().take(MAX_LINES).map(|line| line.html.clone()).chain((more > 0).then(|| format!("and {more} more")));
    (shown.collect::<Vec<_>>().join("<br>"), more == 0)
}
