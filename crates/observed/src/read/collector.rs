//! Keeps 32 bytes of each span until the file ends, because a span's parent can be anywhere in it.

use std::collections::{BTreeMap, BTreeSet};

use architecture::ComponentKind;
use architecture::compose::kind_of_name;

use super::span::{Kind, Span};
use super::traces;
use crate::{Observation, ObservedComponent, ReadError, names};

/// They take 128 MB, and come from several gigabytes of usual traces.
const MAX_SPANS: usize = 4_000_000;
/// Five times what a model can hold.
pub const MAX_ARROWS: usize = 100_000;
/// A crawler calls hosts without end, and must leave room for the services.
const MAX_ADDRESSES: usize = 20_000;

/// What is kept of a span. The small numbers are indexes of parts and operations.
pub struct Record {
    pub trace: u64,
    pub id: u64,
    pub parent: u64,
    pub service: u16,
    pub peer: u16,
    pub operation: u16,
    pub kind: Kind,
}

/// Stands for no index, where an `Option` would make every record a quarter larger.
pub const NONE: u16 = u16::MAX;

#[derive(Default)]
pub struct Collector {
    pub seen: Observation,
    pub spans: Vec<Record>,
    /// Why the parser was stopped.
    pub refusal: Option<ReadError>,
    /// What to say if nothing is found. It is set once the file is known to be telemetry.
    pub if_empty: Option<ReadError>,
    parts: BTreeMap<(bool, String), u16>,
    operations: BTreeMap<String, u16>,
}

impl Collector {
    pub fn add_row(&mut self, parent: &str, child: &str, calls: u64) -> Result<(), ReadError> {
        self.if_empty = Some(ReadError::Empty);
        let (from, to) = (self.service(parent)?, self.service(child)?);
        if from != to {
            let traffic = self.seen.arrows.entry((from.into(), to.into())).or_default();
            traffic.count = traffic.count.saturating_add(calls);
        }
        if self.seen.arrows.len() > MAX_ARROWS { Err(ReadError::TooMany(MAX_ARROWS, "arrows")) } else { Ok(()) }
    }

    pub fn add_span(&mut self, span: &Span) -> Result<(), ReadError> {
        if self.spans.len() == MAX_SPANS {
            return Err(ReadError::TooMany(MAX_SPANS, "spans"));
        }
        let ([trace, id, parent], kind) = (span.ids(), span.kind());
        let peer = span.peer().map_or(Ok(NONE), |peer| self.part(peer))?;
        let can_be_entry = parent == 0 || matches!(kind, Kind::Server | Kind::Consumer);
        let operation = if can_be_entry { self.operation(span.operation()) } else { NONE };
        self.spans.push(Record { trace, id, parent, service: NONE, peer, operation, kind });
        Ok(())
    }

    /// Gives a service to the spans from `first` on.
    pub fn set_service(&mut self, first: usize, name: &str) -> Result<(), ReadError> {
        let service = self.service(name)?;
        self.spans[first..].iter_mut().for_each(|span| span.service = service);
        Ok(())
    }

    fn service(&mut self, name: &str) -> Result<u16, ReadError> {
        self.part(ObservedComponent { name: names::plain(name), kind: ComponentKind::Service, is_address: false, product: None })
    }

    fn part(&mut self, part: ObservedComponent) -> Result<u16, ReadError> {
        let key = (part.is_address, part.name.clone());
        if let Some(&known) = self.parts.get(&key) {
            if part.product.is_some() {
                self.seen.parts[usize::from(known)] = part;
            }
            return Ok(known);
        }
        if part.is_address && !part.name.is_empty() && self.parts.len() >= MAX_ADDRESSES {
            return self.part(ObservedComponent { name: String::new(), ..part });
        }
        let index = next_index(self.parts.len()).ok_or(ReadError::TooMany(NONE.into(), "names of services and stores"))?;
        self.parts.insert(key, index);
        self.seen.parts.push(part);
        Ok(index)
    }

    fn operation(&mut self, name: String) -> u16 {
        match next_index(self.operations.len()) {
            Some(next) => *self.operations.entry(name).or_insert(next),
            None => self.operations.get(&name).copied().unwrap_or(NONE),
        }
    }

    pub fn finish(mut self) -> Result<Observation, ReadError> {
        match (self.spans.is_empty(), self.seen.arrows.is_empty()) {
            (true, true) => return Err(self.if_empty.unwrap_or(ReadError::OtherKind)),
            (false, false) => return Err(ReadError::Mixed),
            _ => {}
        }
        self.recognise_stores();
        self.resolve_addresses();
        let operations = self.operations.into_iter().map(|(name, index)| (index, name)).collect();
        traces::count(self.spans, &operations, &mut self.seen)?;
        if self.seen.named_parts().is_empty() { Err(ReadError::Empty) } else { Ok(self.seen) }
    }

    /// Finds the stores that pose as services: in a list, or because a driver reports under their name.
    fn recognise_stores(&mut self) {
        let reporting: BTreeSet<usize> = self.spans.iter().map(|span| span.service.into()).collect();
        let own_work = self.spans.iter().filter(|span| span.kind != Kind::Client || span.parent == 0);
        let working: BTreeSet<usize> = own_work.map(|span| span.service.into()).collect();
        for (index, part) in self.seen.parts.iter_mut().enumerate() {
            if part.is_address || part.product.is_some() || working.contains(&index) {
                continue;
            }
            let is_store = |word: &&str| kind_of_name(word) != ComponentKind::Service;
            let product = part.name.split(['-', '_', '.', ' ']).find(is_store);
            part.kind = kind_of_name(product.filter(|_| reporting.contains(&index)).unwrap_or(&part.name));
            part.product = product.filter(|_| part.kind != ComponentKind::Service).map(str::to_owned);
        }
    }

    /// Takes a host for the part of that name, as when a call failed before it arrived.
    fn resolve_addresses(&mut self) {
        let (addresses, named): (Vec<_>, Vec<_>) = self.parts.iter().partition(|((is_address, _), _)| *is_address);
        let similar: BTreeMap<String, &u16> = named.into_iter().map(|((_, name), index)| (names::key(name), index)).collect();
        let find = |host: &String| self.parts.get(&(false, host.clone())).or_else(|| similar.get(&names::key(host)).copied());
        let hosts = addresses.into_iter().filter(|((_, host), _)| !host.is_empty());
        let resolved: BTreeMap<u16, u16> = hosts.filter_map(|((_, host), index)| Some((*index, *find(host)?))).collect();
        for span in &mut self.spans {
            span.peer = resolved.get(&span.peer).copied().unwrap_or(span.peer);
        }
    }
}

fn next_index(count: usize) -> Option<u16> {
    u16::try_from(count).ok().filter(|index| *index != NONE)
}
