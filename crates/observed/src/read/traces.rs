//! Puts spans together into traces, and counts the arrows behind each entry operation.

use std::collections::{BTreeMap, BTreeSet};

use architecture::{ComponentKind, DependencyMode};

use super::collector::{MAX_ARROWS, NONE, Record};
use super::span::Kind;
use crate::{Arrow, Entry, Observation, ObservedComponent, ReadError, names};

type Operations = BTreeMap<u16, String>;
type Arrows = BTreeSet<(Arrow, DependencyMode)>;

/// Adds the arrows and entries of all traces to the observation.
pub fn count(mut spans: Vec<Record>, operations: &Operations, seen: &mut Observation) -> Result<(), ReadError> {
    // An exporter that tries again sends spans twice. With one parent for each id, no walk from a root can go in a circle.
    spans.sort_unstable_by_key(|span| (span.trace, span.id, span.parent, span.kind != Kind::Server));
    spans.dedup_by_key(|span| (span.trace, span.id));
    spans.retain(|span| span.id != 0);
    let mut entries: BTreeMap<(usize, &str), Entry> = BTreeMap::new();
    for spans in spans.chunk_by_mut(|one, next| one.trace == next.trace) {
        let ids: Vec<u64> = spans.iter().map(|span| span.id).collect();
        spans.sort_unstable_by_key(|span| span.parent);
        let trace = Trace { spans, parts: &seen.parts };
        let (mut all, mut by_entry) = (BTreeSet::new(), BTreeMap::<_, BTreeSet<Arrow>>::new());
        for top in spans.iter().filter(|span| ids.binary_search(&span.parent).is_err()) {
            let arrows = trace.arrows_below(top);
            for &(arrow, mode) in &arrows {
                let traffic = seen.arrows.entry(arrow).or_default();
                traffic.count += u64::from(all.insert(arrow));
                traffic.mode = Some(traffic.mode.map_or(mode, |earlier| earlier.min(mode)));
            }
            if trace.is_entry(top) {
                let (service, name) = (top.service.into(), trace.entry_name(top, operations));
                let start = trace.queue(top, Kind::Consumer).map_or(service, usize::from);
                entries.entry((service, name)).or_insert_with(|| Entry { service, start, operation: name.into(), ..Entry::default() });
                by_entry.entry((service, name)).or_default().extend(arrows.iter().map(|(arrow, _)| *arrow));
            }
        }
        for (key, arrows) in by_entry {
            let entry = entries.entry(key).or_default();
            entry.traces += 1;
            for arrow in arrows {
                *entry.arrows.entry(arrow).or_default() += 1;
            }
        }
        seen.traces += 1;
        if seen.arrows.len() + entries.len() > MAX_ARROWS {
            return Err(ReadError::TooMany(MAX_ARROWS, "arrows and entry operations"));
        }
    }
    seen.entries = entries.into_values().collect();
    Ok(())
}

struct Trace<'a> {
    /// Sorted by parent.
    spans: &'a [Record],
    parts: &'a [ObservedComponent],
}

impl Trace<'_> {
    fn children(&self, parent: u64) -> &[Record] {
        &self.spans[self.spans.partition_point(|span| span.parent < parent)..self.spans.partition_point(|span| span.parent <= parent)]
    }

    /// A trace has no root if it began in a browser or gateway that does not report, so a request without its parent is an entry then.
    fn is_entry(&self, top: &Record) -> bool {
        top.parent == 0 || self.children(0).is_empty() && matches!(top.kind, Kind::Server | Kind::Consumer)
    }

    /// A proxy gives all requests one name, so the route that it passes them on to is preferred.
    fn entry_name<'a>(&self, top: &Record, operations: &'a Operations) -> &'a str {
        let name = |span: &Record| operations.get(&span.operation).map_or("other operations", String::as_str);
        let way = std::iter::successors(Some(top), |span| if let [only] = self.children(span.id) { Some(only) } else { None });
        way.map(name).find(|name| names::is_route(name)).filter(|_| names::is_vague(name(top))).unwrap_or(name(top))
    }

    fn kind(&self, part: u16) -> Option<ComponentKind> {
        self.parts.get(usize::from(part)).map(|part| part.kind)
    }

    fn queue(&self, span: &Record, kind: Kind) -> Option<u16> {
        (span.kind == kind && self.kind(span.peer) == Some(ComponentKind::Queue)).then_some(span.peer)
    }

    fn arrows_below(&self, top: &Record) -> Arrows {
        let mut arrows = Arrows::new();
        let mut add = |from: u16, to: u16, mode| arrows.extend((from != to).then_some(((from.into(), to.into()), mode)));
        let mut open = vec![top];
        while let Some(span) = open.pop() {
            let mode = if span.kind == Kind::Producer { DependencyMode::Send } else { DependencyMode::Call };
            if let Some(queue) = self.queue(span, Kind::Consumer) {
                add(queue, span.service, DependencyMode::Send);
            } else if self.ends_at_peer(span) {
                add(span.service, span.peer, mode);
            }
            for child in self.children(span.id).iter().filter(|child| child.service != span.service) {
                if let Some(queue) = self.queue(child, Kind::Consumer).or(self.queue(span, Kind::Producer)) {
                    add(span.service, queue, DependencyMode::Send);
                    add(queue, child.service, DependencyMode::Send);
                } else {
                    add(span.service, child.service, if child.kind == Kind::Consumer { DependencyMode::Send } else { mode });
                }
            }
            open.extend(self.children(span.id));
        }
        arrows
    }

    /// Returns whether a span's own word for its target counts, because no span below it knows better.
    fn ends_at_peer(&self, span: &Record) -> bool {
        if span.peer == NONE || self.kind(span.service) != Some(ComponentKind::Service) {
            return false;
        }
        let is_answered = |span: &Record| self.children(span.id).iter().any(|child| child.service != span.service);
        let is_address = self.parts[usize::from(span.peer)].is_address;
        let takes_over = |child: &Record| child.kind == Kind::Client && (is_address || is_answered(child));
        !is_answered(span) && !self.children(span.id).iter().any(takes_over)
    }
}
