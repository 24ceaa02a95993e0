//! A component's replicas: where they run, how many must work, and how often that many do.

use crate::attributes::Attributes;
use crate::availability::MINUTES_PER_MONTH;
use crate::property::Property;
use crate::{ComponentKind, Model};

/// Larger numbers of replicas are scaled down to this, which keeps the binomial sum short.
const MAX_SUMMED: u32 = 10_000;
/// Shards repeat their placement after as many shards as there are zones.
const MAX_PLACEMENTS: usize = 50;

pub struct Replicas {
    /// Per shard.
    pub count: u32,
    /// How many of each shard's replicas must work.
    pub needed: u32,
    pub shards: u32,
    /// The zones that the replicas of all shards fill in turn.
    pub zones: Vec<usize>,
    /// The zones that all of them fail with.
    pub shared: Vec<usize>,
    /// Whether it is only a role of the component that it runs on, without replicas of its own.
    pub is_role: bool,
    /// The availability of one replica, if known.
    pub one: Option<f64>,
    /// The fraction of time that is not spent on taking over.
    pub settled: f64,
    /// The fraction of time that enough of them work if no zone fails, if known.
    pub availability: Option<f64>,
}

impl Replicas {
    pub fn new(model: &Model, component: usize, has_host: bool) -> Self {
        let (kind, notes) = (model.components[component].kind, &model.components[component].notes);
        let (count, needed, shards) = (model.replicas(component), model.needed_replicas(component), model.shards(component));
        let runs_itself = [Property::Replicas, Property::In, Property::Availability].iter().any(|property| notes.is_set(*property));
        let is_role = has_host && notes.is_set(Property::On) && !runs_itself;
        // A closed browser, or one of thousands of servers, is not a failure of the system.
        let is_many = notes.is_set(Property::Many) && !kind.is_operated_by_us();
        let stated = notes.fraction(Property::Availability).filter(|_| !is_many);
        let one = stated.or((kind == ComponentKind::Client || is_many || is_role).then_some(1.0));
        let settled = if count > 1 { takeover_uptime(notes) } else { 1.0 };
        let inherited = |property| if model.is_ours(component) { model.inherited(component, property) } else { notes };
        let shared = inherited(Property::Shares).words(Property::Shares).iter().map(String::as_str);
        Self {
            zones: model.replicas_by_zone(component).into_iter().map(|(zone, _)| zone).collect(),
            shared: shared.chain(inherited(Property::On).word(Property::On)).filter_map(|name| model.find_zone(name)).collect(),
            availability: one.map(|one| at_least(needed, count, one).powi(i32::try_from(shards).unwrap_or(i32::MAX)) * settled),
            count,
            needed,
            shards,
            is_role,
            one,
            settled,
        }
    }

    /// Returns the zone of one shard's replica.
    pub fn zone_of(&self, shard: usize, replica: usize) -> Option<usize> {
        let places = self.zones.len().max(1);
        self.zones.get((shard % places * (self.count as usize % places) + replica % places) % places).copied()
    }

    /// Returns whether every shard has enough replicas outside the zones that are down.
    pub fn survive(&self, zone_is_down: &[bool]) -> bool {
        let (count, places) = (self.count as usize, self.zones.len());
        let left = |shard| -> usize {
            let works = |place: &usize| self.zone_of(shard, *place).is_some_and(|zone| !zone_is_down[zone]);
            (0..places.min(count)).filter(works).map(|place| count / places + usize::from(place < count % places)).sum()
        };
        let placements = places.min(self.shards as usize).min(MAX_PLACEMENTS);
        !self.shared.iter().any(|zone| zone_is_down[*zone]) && (0..placements).all(|shard| left(shard) >= self.needed as usize)
    }

    /// Returns the zone that has all of them, if there is one.
    pub fn only_zone(&self) -> Option<usize> {
        self.zones.first().copied().filter(|first| self.zones.iter().all(|zone| zone == first))
    }
}

/// Returns the fraction of time that is left after one takeover a month.
pub fn takeover_uptime(notes: &Attributes) -> f64 {
    notes.time(Property::Takeover).map_or(1.0, |time| (1.0 - time.as_secs_f64() / 60.0 / MINUTES_PER_MONTH).max(0.0))
}

/// Returns the probability that at least `needed` of `count` independent replicas work.
fn at_least(needed: u32, count: u32, one: f64) -> f64 {
    if one >= 1.0 {
        return 1.0;
    }
    let scale = count.div_ceil(MAX_SUMMED);
    let (needed, count) = (needed.div_ceil(scale), count.div_ceil(scale));
    // The binomial terms are summed outwards from the largest, as multiples of it, because on their own they can underflow.
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "it is between 0 and count")]
    let likeliest = (f64::from(count) * one) as u32;
    let next_ratio = |working: u32| f64::from(count - working) / f64::from(working + 1) * one / (1.0 - one);
    let (mut enough, mut all) = (0.0, 0.0);
    let mut add = |working: u32, term: f64| {
        all += term;
        enough += if working >= needed { term } else { 0.0 };
        term > 1e-18
    };
    let (mut working, mut term) = (likeliest, 1.0);
    while add(working, term) && working < count {
        (working, term) = (working + 1, term * next_ratio(working));
    }
    (working, term) = (likeliest, 1.0);
    while working > 0 {
        (working, term) = (working - 1, term / next_ratio(working - 1));
        if !add(working, term) {
            break;
        }
    }
    enough / all
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn k_of_n_is_the_binomial_sum() {
        for (needed, count, one, expected) in [
            (1, 1, 0.99, 0.99),
            (1, 2, 0.9, 0.99),
            (2, 3, 0.99, 0.999_702),
            (2, 2, 0.5, 0.25),
            (1, u32::MAX, 0.01, 1.0),
            (5_001, 10_001, 0.9, 1.0),
        ] {
            assert!((at_least(needed, count, one) - expected).abs() < 1e-12, "{needed} of {count} at {one}");
        }
    }
}
