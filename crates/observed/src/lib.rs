//! The calls that a running system made, from its traces or from a tracer's list of dependencies.
//!
//! [`read()`] gives an [`Observation`], [`to_block`] starts a model from it, and [`check()`] holds a model against it.

use std::collections::{BTreeMap, BTreeSet};

use architecture::{ComponentKind, DependencyMode};

mod block;
mod check;
mod error;
mod names;
mod read;

pub use block::to_block;
pub use check::{MissingCall, Pair, Verdict, check};
pub use error::{EXPECTED, ReadError};
pub use read::read;

/// A start and a target, as indexes of parts.
type Arrow = (usize, usize);

/// What one file shows.
#[derive(Debug, Default)]
pub struct Observation {
    parts: Vec<ObservedComponent>,
    arrows: BTreeMap<Arrow, Traffic>,
    entries: Vec<Entry>,
    /// Zero for a list of dependencies.
    traces: u64,
    /// Sentences about what was left out.
    pub notes: Vec<String>,
}

/// A service, store or queue, or a host that was called.
#[derive(Debug)]
struct ObservedComponent {
    name: String,
    kind: ComponentKind,
    /// An address can match a component, but is never printed.
    is_address: bool,
    /// The product of a store or queue, such as `postgresql`.
    product: Option<String>,
}

#[derive(Debug, Default)]
struct Traffic {
    /// Traces, or the calls that a list gives.
    count: u64,
    /// `None` if the file does not tell.
    mode: Option<DependencyMode>,
}

/// An operation at which traces begin.
#[derive(Debug, Default)]
struct Entry {
    service: usize,
    /// The service, or the queue that it consumes.
    start: usize,
    operation: String,
    traces: u64,
    /// The number of its traces that have each arrow.
    arrows: BTreeMap<Arrow, u64>,
}

impl Observation {
    fn flow_name(&self, entry: &Entry) -> String {
        format!("{}: {}", self.parts[entry.service].name, entry.operation)
    }

    fn mode(&self, arrow: Arrow) -> DependencyMode {
        let has_queue = [arrow.0, arrow.1].iter().any(|part| self.parts[*part].kind == ComponentKind::Queue);
        if has_queue { DependencyMode::Send } else { self.arrows[&arrow].mode.unwrap_or(DependencyMode::Call) }
    }

    /// Returns the parts that may be printed, in an order that does not depend on the file's.
    fn named_parts(&self) -> Vec<usize> {
        let ends = self.arrows.keys().flat_map(|(from, to)| [*from, *to]);
        let used: BTreeSet<usize> = ends.chain(self.entries.iter().map(|entry| entry.start)).collect();
        let mut named: Vec<usize> = used.into_iter().filter(|part| !self.parts[*part].is_address).collect();
        named.sort_by_key(|part| (self.parts[*part].kind, &self.parts[*part].name));
        named
    }

    /// Names the callers of hosts that stay unknown, since their other calls would look complete.
    fn note_on_addresses(&self, is_known: impl Fn(usize) -> bool) -> Option<String> {
        let unknown = self.arrows.keys().filter(|(_, to)| self.parts[*to].is_address && !is_known(*to));
        let callers: BTreeSet<&str> = unknown.map(|(from, _)| self.parts[*from].name.as_str()).collect();
        let list = architecture::sentence::list_quoted(&Vec::from_iter(callers));
        (!list.is_empty()).then(|| format!("Some calls from {list} are left out, because no span names the service that they go to."))
    }
}

fn counted(count: u64, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}
