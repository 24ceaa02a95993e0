//! Compares two diagrams part by part. Boxes match by id, once [`relettered`] has run, and arrows and messages by a line diff and then by their ends.

use std::collections::BTreeSet;

use similar::{Algorithm, DiffTag, capture_diff_slices};

use crate::{Diagram, DiagramPart, Kind, plain};

mod letters;
mod union;

pub use letters::relettered;
pub use union::Union;

/// Matching takes quadratic time, so longer lists are not matched.
const MAX_PARTS: usize = 1_000;

/// What became of a part.
#[derive(Clone, Copy, Debug)]
pub enum Fate<'d> {
    Same(&'d DiagramPart, &'d DiagramPart),
    Changed(&'d DiagramPart, &'d DiagramPart),
    Removed(&'d DiagramPart),
    Added(&'d DiagramPart),
}

impl<'d> Fate<'d> {
    /// Returns the part in the old and in the new diagram.
    pub fn sides(self) -> (Option<&'d DiagramPart>, Option<&'d DiagramPart>) {
        match self {
            Self::Same(old, new) | Self::Changed(old, new) => (Some(old), Some(new)),
            Self::Removed(old) => (Some(old), None),
            Self::Added(new) => (None, Some(new)),
        }
    }

    /// Returns the part as it was last.
    pub fn part(self) -> &'d DiagramPart {
        let (Self::Same(_, part) | Self::Changed(_, part) | Self::Removed(part) | Self::Added(part)) = self;
        part
    }
}

/// Returns the fates of the boxes and then of the arrows, in the order of both diagrams. A moved part is removed and added.
pub fn align<'d>(old: &'d Diagram, new: &'d Diagram) -> Option<Vec<Fate<'d>>> {
    (old.kind == new.kind && old.parts().count().max(new.parts().count()) <= MAX_PARTS)
        .then(|| [by_keys(&old.boxes, &new.boxes), by_lines(&old.arrows, &new.arrows)].concat())
}

/// Like [`align`], but only if the changed parts are the whole difference and each change can be seen in a drawing.
pub fn changes<'d>(old: &'d Diagram, new: &'d Diagram) -> Option<Vec<Fate<'d>>> {
    let others = |diagram: &'d Diagram| diagram.others.iter().map(|other| &other.text);
    let fates = align(old, new).filter(|_| old.unread + new.unread == 0 && others(old).eq(others(new)))?;
    let removed: BTreeSet<_> = fates.iter().filter(|fate| matches!(fate, Fate::Removed(_))).map(|fate| fate.part().key()).collect();
    // These statements count arrows, so a removed or added arrow changes others too.
    let is_numbered = new.statements("autonumber").next().is_some();
    let is_styled = new.statements("linkStyle").any(|rest| !rest.starts_with("default"));
    let is_shown = |fate: &Fate<'_>| {
        let is_arrow = fate.part().target.is_some();
        match *fate {
            Fate::Same(..) => true,
            Fate::Changed(was, is) => {
                (was.before, &was.settings) == (is.before, &is.settings) && (was.label == is.label || plain(&was.label) != plain(&is.label))
            }
            _ if fate.part().settings.contains('{') || is_arrow && is_styled => false,
            Fate::Removed(_) => !(is_arrow && is_numbered),
            // Only a message can be drawn in both of its places.
            Fate::Added(part) => is_arrow && new.kind == Kind::Sequence || !removed.contains(&part.key()),
        }
    };
    (fates.iter().all(is_shown) && fates.iter().any(|fate| !matches!(fate, Fate::Same(..)))).then_some(fates)
}

fn by_lines<'d>(old: &'d [DiagramPart], new: &'d [DiagramPart]) -> Vec<Fate<'d>> {
    pair_up(old, new, |part| (part.key(), &part.label), by_keys)
}

fn by_keys<'d>(old: &'d [DiagramPart], new: &'d [DiagramPart]) -> Vec<Fate<'d>> {
    pair_up(old, new, |part| (part.key(), ""), |old, new| old.iter().map(Fate::Removed).chain(new.iter().map(Fate::Added)).collect())
}

type Identity<'d> = ((&'d str, Option<&'d str>), &'d str);

/// Pairs the longest run of parts with equal identities, and leaves each gap to `rest`.
fn pair_up<'d>(
    old: &'d [DiagramPart],
    new: &'d [DiagramPart],
    identity: fn(&'d DiagramPart) -> Identity<'d>,
    rest: fn(&'d [DiagramPart], &'d [DiagramPart]) -> Vec<Fate<'d>>,
) -> Vec<Fate<'d>> {
    let [before, after] = [old, new].map(|parts| parts.iter().map(identity).collect::<Vec<_>>());
    let pair = |(was, is): (&'d DiagramPart, &'d DiagramPart)| {
        if was.content() == is.content() { Fate::Same(was, is) } else { Fate::Changed(was, is) }
    };
    let steps = capture_diff_slices(Algorithm::Myers, &before, &after).into_iter().map(|step| step.as_tag_tuple());
    steps
        .flat_map(
            |(tag, was, is)| {
                if tag == DiffTag::Equal { old[was].iter().zip(&new[is]).map(pair).collect() } else { rest(&old[was], &new[is]) }
            },
        )
        .collect()
}
