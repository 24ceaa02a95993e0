//! A second method for tests: throws dice for every replica and zone, and looks whether the flow works.
//!
//! It follows the manual's rules directly on the model, and shares no code with the fault graph, the walk or the decision diagram.

use crate::attributes::Attributes;
use crate::property::Property;
use crate::{ComponentKind, Dependency, DependencyMode, Flow, Model};

/// A generator of random numbers (G. Steele and others, 2014).
pub struct Dice(pub u64);

impl Dice {
    fn happens(&mut self, probability: f64) -> bool {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ self.0 >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ mixed >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
        f64::from(u32::try_from(mixed >> 32).unwrap()) < probability * f64::from(u32::MAX)
    }

    fn is_switching(&mut self, notes: &Attributes) -> bool {
        notes.time(Property::Takeover).is_some_and(|time| self.happens(time.as_secs_f64() / (30.0 * 86_400.0)))
    }
}

/// One moment in the life of a system.
pub struct Moment {
    /// For each component, whether enough replicas work.
    has_replicas: Vec<bool>,
    /// For each component, whether the first replica of every shard works.
    has_active: Vec<bool>,
    /// For each dependency, whether it is between two alternatives.
    is_switching: Vec<bool>,
}

impl Moment {
    pub fn random(model: &Model, dice: &mut Dice) -> Self {
        let alone: Vec<bool> =
            model.zones.iter().map(|zone| dice.happens(zone.notes.fraction(Property::Availability).unwrap_or(1.0))).collect();
        let zone_works = |name: &String| {
            let zone = model.find_zone(name).unwrap();
            alone[zone] && model.zones[zone].notes.words(Property::In).iter().all(|outer| alone[model.find_zone(outer).unwrap()])
        };
        let (mut has_replicas, mut has_active) = (Vec::new(), Vec::new());
        for notes in model.components.iter().map(|component| &component.notes) {
            let zones = notes.words(Property::In);
            let count = notes.count(Property::Replicas).map_or(zones.len().max(1), |count| count as usize);
            let is_majority = notes.is_set(Property::Consistency) && !notes.is_set(Property::Takeover);
            let needed = notes.count(Property::Needs).map_or(if is_majority { count / 2 + 1 } else { 1 }, |needed| needed as usize);
            let all = count * notes.count(Property::Shards).unwrap_or(1) as usize;
            let one = notes.fraction(Property::Availability).unwrap();
            let works: Vec<bool> =
                (0..all).map(|nth| dice.happens(one) && (zones.is_empty() || zone_works(&zones[nth % zones.len()]))).collect();
            let are_enough = works.chunks(count).all(|shard| shard.iter().filter(|works| **works).count() >= needed);
            has_replicas.push(are_enough && notes.words(Property::Shares).iter().all(zone_works) && !dice.is_switching(notes));
            has_active.push(works.chunks(count).all(|shard| shard[0]));
        }
        let is_switching = model.dependencies.iter().map(|one| one.to.len() > 1 && dice.is_switching(&one.notes)).collect();
        Self { has_replicas, has_active, is_switching }
    }

    /// Returns whether a component works if it needs these dependencies.
    pub fn works(&self, model: &Model, needs: &[usize], first: usize) -> bool {
        let mut up = self.has_replicas.clone();
        // Whether each component could take over, as one of several alternatives.
        let mut can_stand_in = up.clone();
        loop {
            let before = (up.clone(), can_stand_in.clone());
            for (number, component) in model.components.iter().enumerate() {
                up[number] &= component.notes.word(Property::On).is_none() || up[0];
                can_stand_in[number] &= up[number];
            }
            for &need in needs {
                let Dependency { from, to, notes, .. } = &model.dependencies[need];
                let is_met = if let [only] = to[..] { up[only] } else { to.iter().any(|to| can_stand_in[*to]) };
                match (notes.is_set(Property::Failover), model.replicas(*from)) {
                    (false, _) => up[*from] &= is_met && !self.is_switching[need],
                    (true, 1) => can_stand_in[*from] &= is_met && !self.is_switching[need],
                    (true, _) => up[*from] &= (is_met || self.has_active[*from]) && !self.is_switching[need],
                }
            }
            if (&up, &can_stand_in) == (&before.0, &before.1) {
                return up[first];
            }
        }
    }
}

/// Returns the dependencies that a flow needs to be done, or only to be accepted.
pub fn needs(model: &Model, flow: &Flow, until_done: bool) -> Vec<usize> {
    let is = |component: &usize, kind| model.components[*component].kind == kind;
    let passes_on = |cache: &usize| {
        let calls = model.dependencies.iter().filter(|call| call.from == *cache && call.mode == DependencyMode::Call);
        calls.flat_map(|call| &call.to).any(|to| !is(to, ComponentKind::Cache))
    };
    let is_later = |hop: usize| {
        std::iter::successors(Some(hop), |hop| flow.hops[*hop].previous).any(|hop| {
            let Dependency { from, to, mode, .. } = &model.dependencies[flow.hops[hop].dependency];
            is(from, ComponentKind::Queue) || *mode == DependencyMode::Send && !to.iter().all(|to| is(to, ComponentKind::Queue))
        })
    };
    let is_optional = |Dependency { to, mode, notes, .. }: &Dependency| {
        let asks_cache = *mode == DependencyMode::Call && to.iter().all(|to| is(to, ComponentKind::Cache) && !passes_on(to));
        asks_cache && !notes.is_set(Property::Failover) || notes.is_set(Property::Fallback)
    };
    let is_behind_optional = |hop: usize| {
        let waits_in_queue =
            |hop: usize| is(&flow.hops[hop].to, ComponentKind::Queue) && flow.hops.iter().any(|next| next.previous == Some(hop));
        std::iter::successors(Some(hop), |hop| flow.hops[*hop].previous)
            .any(|hop| is_optional(&model.dependencies[flow.hops[hop].dependency]) && !(until_done && waits_in_queue(hop)))
    };
    let is_needed = |(number, dependency): &(usize, &Dependency)| {
        let own: Vec<usize> = (0..flow.hops.len()).filter(|hop| flow.hops[*hop].dependency == *number).collect();
        if !own.is_empty() {
            return own.into_iter().any(|hop| !is_behind_optional(hop) && (until_done || !is_later(hop)));
        }
        let is_walked = model.flows.iter().flat_map(|flow| &flow.hops).any(|hop| hop.dependency == *number);
        let rejoins = !flow.steps.contains(&dependency.from) && dependency.to.iter().any(|to| flow.steps.contains(to));
        dependency.mode == DependencyMode::Call && !is_optional(dependency) && (!is_walked || rejoins)
    };
    model.dependencies.iter().enumerate().filter(is_needed).map(|(number, _)| number).collect()
}
