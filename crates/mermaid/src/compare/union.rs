//! The source that draws a change: the new diagram with the removed parts put back.

use std::collections::BTreeMap;

use super::Fate;
use crate::{Diagram, DiagramPart, Kind, scan};

pub struct Union<'d> {
    /// Only for drawing.
    pub source: String,
    /// The fate of each part of that source, in the order of [`Diagram::parts`].
    pub fates: Vec<Fate<'d>>,
}

impl<'d> Union<'d> {
    /// `new` is scanned from `source`. Returns `None` unless the result reads back as exactly these parts, each in its group.
    pub fn new(source: &str, new: &Diagram, fates: &[Fate<'d>]) -> Option<Self> {
        let mut placed: Vec<(usize, Fate<'d>)> =
            (0..fates.len()).map(|index| (offset(source, new, &fates[index..]), fates[index])).collect();
        placed.sort_by_key(|(offset, _)| *offset);
        let mut source = source.to_owned();
        for (offset, fate) in placed.iter().rev() {
            if let Fate::Removed(part) = fate {
                source.insert_str(*offset, &format!("\n{}\n", statement(new.kind, part)));
            }
        }
        let (arrows, boxes): (Vec<_>, Vec<_>) = placed.into_iter().map(|(_, fate)| fate).partition(|fate| fate.part().target.is_some());
        let (drawn, boxes) = (scan(&source)?, boxes.into_iter().map(|fate| (&fate.part().id, fate)).collect::<BTreeMap<_, _>>());
        let ordered: Vec<Fate<'d>> = drawn.boxes.iter().filter_map(|part| boxes.get(&part.id).copied()).chain(arrows).collect();
        let is_faithful = ordered.len() == fates.len() && drawn.parts().map(essence).eq(ordered.iter().map(|fate| essence(fate.part())));
        (drawn.unread == 0 && is_faithful).then_some(Self { source, fates: ordered })
    }
}

fn essence(part: &DiagramPart) -> ((&str, Option<&str>), &str, Option<usize>) {
    (part.key(), &part.label, part.before)
}

/// Returns where the first of some parts belongs in the new source. A flowchart's kept parts come before all that is put back.
fn offset(source: &str, new: &Diagram, fates: &[Fate<'_>]) -> usize {
    let part = fates[0].part();
    let limit = part.before.and_then(|index| new.others.get(index)).map(|other| other.start);
    let next =
        fates.iter().filter_map(|fate| fate.sides().1).find(|next| next.target.is_some() || next.is_declared && next.before == part.before);
    match new.kind {
        Kind::Flowchart if !matches!(fates[0], Fate::Removed(_)) => 0,
        Kind::Flowchart => limit.unwrap_or(source.len()),
        Kind::Sequence if part.target.is_none() && !part.is_declared => source.len(),
        Kind::Sequence => next.map(|next| next.span.start).into_iter().chain(limit).min().unwrap_or(source.len()),
    }
}

/// A message loses its activation, which would no longer be balanced.
fn statement(kind: Kind, DiagramPart { id, target, label, shape, is_declared, .. }: &DiagramPart) -> String {
    let (first, second) = shape.split_once(' ').unwrap_or((shape, ""));
    match (kind, target) {
        (Kind::Flowchart, None) => format!("{id}{first}\"{label}\"{second}"),
        (Kind::Flowchart, Some(target)) if label.is_empty() => format!("{id} {shape} {target}"),
        (Kind::Flowchart, Some(target)) => format!("{id} {shape}|\"{label}\"| {target}"),
        (Kind::Sequence, None) if !is_declared => String::new(),
        (Kind::Sequence, None) if label == id => format!("{shape} {id}"),
        (Kind::Sequence, None) => format!("{shape} {id} as {label}"),
        (Kind::Sequence, Some(target)) => format!("{id}{first}{target}: {label}"),
    }
}
