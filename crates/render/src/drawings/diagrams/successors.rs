//! Which part of another text a part has become, so that a thread stays on its box when that is relabelled or lettered anew, or its line moves.

use std::collections::{HashMap, HashSet};
use std::hash::Hash;
use std::ops::Range;

use mermaid::compare::align;

use super::Diagrams;
use super::drawing::Drawing;
use super::part::PlacedPart;
use crate::utf16::Utf16Offsets;

/// In UTF-16 units.
type Span = (u32, u32);

#[derive(Debug)]
struct Successor {
    span: Span,
    reach: Span,
    /// `None` if the part was removed.
    to: Option<Span>,
}

#[derive(Debug)]
pub struct Successors(Vec<Successor>);

impl Successors {
    /// `carry` follows a range by its words, which pairs the diagrams.
    pub fn new(
        (old, from): (&Diagrams, &Utf16Offsets<'_>),
        (new, to): (&Diagrams, &Utf16Offsets<'_>),
        carry: impl Fn(Span) -> Span,
    ) -> Self {
        let units = |offsets: &Utf16Offsets<'_>, bytes: &Range<usize>| (offsets.at(bytes.start), offsets.at(bytes.end));
        let mut pairs = Pairs::default();
        pairs.add_unique(&old.model, &new.model, |part| &part.key);
        // A component's name is its label too, so a component without a namesake is left to the comparison of words.
        let mut known: Vec<&PlacedPart> = old.model.iter().filter(|part| pairs.0.contains_key(&part.span)).collect();
        for drawing in old.drawings.iter().filter(|drawing| drawing.diagram.is_some()) {
            let mut found = new.overlapping(&to.byte_range(carry(units(from, &drawing.span))));
            if let (Some(other), None) = (found.next(), found.next())
                && pairs.add_drawing(drawing, other).is_some()
            {
                known.extend(&drawing.parts);
            }
        }
        let successor = |part: &PlacedPart| Successor {
            span: units(from, &part.span),
            reach: units(from, &part.reach),
            to: pairs.0.get(&part.span).map(|span| units(to, span)),
        };
        Self(known.into_iter().map(successor).collect())
    }

    /// Returns `None` for a range in no part. Some words of a part stay as they were `carried`, if that is inside the part's successor.
    pub fn follow(&self, range: Span, carried: Span) -> Option<Span> {
        let contains = |outer: Span, inner: Span| inner.0 < inner.1 && outer.0 <= inner.0 && inner.1 <= outer.1;
        let part = self.0.iter().filter(|part| contains(part.reach, range)).min_by_key(|part| part.span.1 - part.span.0)?;
        Some(part.to.map_or((carried.0, carried.0), |to| if !contains(range, part.span) && contains(to, carried) { carried } else { to }))
    }

    pub fn weight(&self) -> usize {
        size_of_val(self.0.as_slice())
    }
}

/// The new bytes of each part, by its old bytes.
#[derive(Default)]
struct Pairs(HashMap<Range<usize>, Range<usize>>);

impl Pairs {
    fn add_drawing(&mut self, old: &Drawing, new: &Drawing) -> Option<()> {
        let old = &old.relettered(new)?;
        let (before, after) = (old.diagram.as_ref()?, new.diagram.as_ref()?);
        let aligned =
            align(before, after)?.into_iter().filter_map(|fate| Some((old.placed(fate.sides().0?)?, new.placed(fate.sides().1?)?)));
        let mut own = Self::default();
        // First, because the line diff takes two swapped messages between the same ends for reworded ones.
        own.add_unique(&old.parts, &new.parts, |part| (&part.key, &part.label));
        let taken: HashSet<_> = own.0.values().cloned().collect();
        for (was, is) in aligned.filter(|(_, is)| !taken.contains(&is.span)) {
            own.0.entry(was.span.clone()).or_insert_with(|| is.span.clone());
        }
        // Many messages have the same ends, so those say nothing about a message that has also moved.
        let count = if before.kind == mermaid::Kind::Sequence { before.boxes.len() } else { old.parts.len() };
        own.add_unique(&old.parts[..count], &new.parts, |part| &part.key);
        own.add_unique(&old.parts, &new.parts, |part| &part.name);
        self.0.extend(own.0);
        Some(())
    }

    /// Pairs the parts that are still free and are the only ones with their identity on both sides.
    fn add_unique<'p, K: Hash + Eq>(&mut self, old: &'p [PlacedPart], new: &'p [PlacedPart], identity: impl Fn(&'p PlacedPart) -> K) {
        let taken: HashSet<_> = self.0.values().collect();
        let mut groups: HashMap<K, [Vec<&PlacedPart>; 2]> = HashMap::new();
        let free = old.iter().filter(|part| !self.0.contains_key(&part.span)).map(|part| (0, part));
        for (side, part) in free.chain(new.iter().filter(|part| !taken.contains(&part.span)).map(|part| (1, part))) {
            groups.entry(identity(part)).or_default()[side].push(part);
        }
        self.0.extend(
            groups.values().filter(|[was, is]| was.len() == 1 && is.len() == 1).map(|[was, is]| (was[0].span.clone(), is[0].span.clone())),
        );
    }
}
