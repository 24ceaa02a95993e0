//! The effective values of properties, with defaults applied.

use crate::attributes::Attributes;
use crate::property::Property;
use crate::{Component, ComponentKind, Model};

/// Services that their providers spread over several zones.
const HOSTED: [&str; 10] = ["s3", "gcs", "azure-blob", "r2", "dynamodb", "spanner", "bigquery", "cosmosdb", "sqs", "pubsub"];

impl Model {
    /// Returns the attributes that decide a component's property: its own, or else the system's.
    pub fn inherited(&self, component: usize, property: Property) -> &Attributes {
        let own = &self.components[component].notes;
        if own.values.contains_key(&property) { own } else { &self.system.notes }
    }

    /// Returns whether a component has a property, itself or through the system's default.
    pub fn has_property(&self, component: usize, property: Property) -> bool {
        self.inherited(component, property).is_set(property)
    }

    /// Returns a component's owner, or else the system's. A component that is described elsewhere does not take the system's.
    pub fn owner(&self, component: usize) -> Option<&str> {
        let own = &self.components[component].notes;
        let notes = if own.is_set(Property::See) { own } else { self.inherited(component, Property::Owner) };
        notes.word(Property::Owner).filter(|owner| *owner != "none")
    }

    /// Returns whether this design's authors operate and describe a component, so that they can fix what is wrong with it.
    pub fn is_ours(&self, component: usize) -> bool {
        let component = &self.components[component];
        component.kind.is_operated_by_us() && !component.notes.is_set(Property::See)
    }

    /// Returns whether a provider keeps a component's replicas, and the text says nothing else.
    pub fn is_hosted(&self, component: usize) -> bool {
        let notes = &self.components[component].notes;
        self.has_technology(component, &HOSTED) && !notes.is_set(Property::Replicas) && !notes.is_set(Property::In)
    }

    /// Returns whether a component declares one of these technologies.
    pub(crate) fn has_technology(&self, component: usize, known: &[&str]) -> bool {
        self.components[component].technology.as_ref().is_some_and(|word| known.iter().any(|one| one.eq_ignore_ascii_case(word)))
    }

    /// Returns whether a component can fail as a whole. Clients, and thousands of outside parties, fail one by one.
    pub fn can_fail_at_once(&self, component: usize) -> bool {
        let Component { kind, notes, .. } = &self.components[component];
        kind.is_operated_by_us() || *kind == ComponentKind::External && !notes.is_set(Property::Many)
    }

    /// Returns a component's number of replicas, per shard. The default is one, or one per zone.
    pub fn replicas(&self, component: usize) -> u32 {
        let notes = &self.components[component].notes;
        let has_one = notes.is_set(Property::Singleton) && !notes.is_set(Property::Takeover);
        let zones = if has_one { 1 } else { u32::try_from(notes.words(Property::In).len()).unwrap_or(u32::MAX) };
        notes.count(Property::Replicas).unwrap_or(zones.max(1))
    }

    /// Returns whether a component works only while more than half of its replicas do.
    pub fn needs_majority(&self, component: usize) -> bool {
        let notes = &self.components[component].notes;
        notes.word(Property::Consistency) == Some("strong") && !notes.is_set(Property::Takeover) && !notes.is_set(Property::Needs)
    }

    /// Returns how many of a component's replicas must work.
    pub fn needed_replicas(&self, component: usize) -> u32 {
        let replicas = self.replicas(component);
        let by_default = if self.needs_majority(component) { replicas / 2 + 1 } else { 1 };
        self.components[component].notes.count(Property::Needs).unwrap_or(by_default).min(replicas)
    }

    pub fn shards(&self, component: usize) -> u32 {
        self.components[component].notes.count(Property::Shards).unwrap_or(1)
    }

    /// Returns the index of the zone with this name.
    pub fn find_zone(&self, name: &str) -> Option<usize> {
        self.zones.iter().position(|zone| zone.name == name)
    }

    /// Returns the zones that have replicas of a component, with their counts. Replicas are spread evenly; the first zones get any extras.
    pub fn replicas_by_zone(&self, component: usize) -> Vec<(usize, u32)> {
        let named = self.components[component].notes.words(Property::In);
        let zones = named.iter().filter_map(|name| self.find_zone(name));
        let replicas = self.replicas(component).saturating_mul(self.shards(component));
        let count = u32::try_from(named.len()).unwrap_or(u32::MAX);
        zones
            .zip(0..)
            .map(|(zone, place)| (zone, replicas / count + u32::from(place < replicas % count)))
            .filter(|(_, here)| *here > 0)
            .collect()
    }

    /// Returns a flow's availability objective as a fraction.
    pub fn objective(&self, flow: usize) -> Option<f64> {
        self.flows[flow].notes.fraction(Property::Slo).or(self.system.notes.fraction(Property::Slo))
    }
}
