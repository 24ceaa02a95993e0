//! The formula for "the flow works", over the replicas and zones that do not simply multiply.

use super::bdd::{ALWAYS, Bdd, Formula, NEVER};
use crate::Element;
use crate::budget::Budget;
use crate::faults::{FaultGraph, Need, NodeSubject, Replicas, takeover_uptime};
use crate::property::Property;
use crate::walk::Needs;

pub struct FormulaBuilder<'a> {
    graph: &'a FaultGraph<'a>,
    pub bdd: Bdd<'a>,
    /// For each zone that is in use, that it works, apart from the zones around it.
    zones: Vec<Option<Formula>>,
    /// For each component that is in use, that enough of its replicas work, and that its first one does.
    components: Vec<Option<(Formula, Formula)>>,
}

/// Returns whether a component's availability depends on nothing that others depend on too.
pub fn is_independent(graph: &FaultGraph, component: usize) -> bool {
    let Replicas { zones, shared, .. } = &graph.replicas[component];
    !zones.iter().chain(shared).any(|zone| graph.zone_can_fail[*zone]) && !graph.has_failover_needs(component)
}

impl<'a> FormulaBuilder<'a> {
    pub fn new(graph: &'a FaultGraph<'a>, budget: &'a Budget) -> Self {
        Self { graph, bdd: Bdd::new(budget), zones: vec![None; graph.enclosing.len()], components: vec![None; graph.replicas.len()] }
    }

    /// Returns the formula that these required nodes work and that all choices are met.
    pub fn build(&mut self, required: &[usize], needs: &Needs) -> Option<Formula> {
        let mut terms = Vec::new();
        for node in required {
            terms.push(self.own(*node)?);
        }
        // Required nodes stay `ALWAYS` here, because the flow fails without them anyway.
        let mut works = vec![ALWAYS; self.graph.nodes.len()];
        for node in needs.alternatives.iter().rev() {
            works[*node] = self.own(*node)?;
        }
        let mut has_changed = true;
        while std::mem::take(&mut has_changed) {
            for &node in &needs.alternatives {
                let mut formula = works[node];
                for need in self.graph.nodes[node].needs.iter().filter(|need| needs.counts(need)) {
                    let met = self.met(need, &works)?;
                    formula = self.bdd.and(formula, met)?;
                }
                has_changed |= std::mem::replace(&mut works[node], formula) != formula;
            }
        }
        for need in needs.choices.iter().rev() {
            terms.push(self.met(need, &works)?);
        }
        // Starting with the last variables keeps each step as small as its own term.
        terms.into_iter().rev().try_fold(ALWAYS, |all, term| self.bdd.and(all, term))
    }

    fn met(&mut self, need: &Need, works: &[Formula]) -> Option<Formula> {
        need.any_of.iter().try_fold(NEVER, |any, node| self.bdd.or(any, works[*node]))
    }

    /// Returns the formula that a node works, apart from its needs.
    fn own(&mut self, node: usize) -> Option<Formula> {
        match self.graph.nodes[node].part {
            NodeSubject::Whole(component) => Some(self.component(component)?.0),
            NodeSubject::Active(component) => Some(self.component(component)?.1),
            NodeSubject::Standby(_) => Some(ALWAYS),
            NodeSubject::Takeover(dependency) => {
                let uptime = takeover_uptime(&self.graph.model.dependencies[dependency].notes);
                self.bdd.variable(Element::Dependency(dependency), Some(uptime))
            }
        }
    }

    fn component(&mut self, component: usize) -> Option<(Formula, Formula)> {
        if self.components[component].is_some() {
            return self.components[component];
        }
        let (replicas, owner) = (&self.graph.replicas[component], Element::Component(component));
        let mut whole = self.all_zones(&replicas.shared)?;
        // The zones get their variables first, so that those of the component follow each other.
        let all_zones = self.all_zones(&replicas.zones)?;
        let mut active = ALWAYS;
        if (all_zones == ALWAYS || replicas.only_zone().is_some()) && !self.graph.has_failover_needs(component) {
            let enough = self.bdd.variable(owner, replicas.availability)?;
            whole = self.bdd.and(whole, all_zones).and_then(|zones| self.bdd.and(zones, enough))?;
        } else {
            for shard in 0..replicas.shards as usize {
                let mut each = Vec::new();
                for replica in 0..replicas.count as usize {
                    let zone = self.all_zones(replicas.zone_of(shard, replica).as_slice())?;
                    each.push(self.bdd.variable(owner, replicas.one).and_then(|works| self.bdd.and(zone, works))?);
                }
                whole = self.bdd.at_least(replicas.needed as usize, &each).and_then(|enough| self.bdd.and(whole, enough))?;
                active = self.bdd.and(active, each[0])?;
            }
            whole = self.bdd.variable(owner, Some(replicas.settled)).and_then(|settled| self.bdd.and(whole, settled))?;
        }
        self.components[component] = Some((whole, active));
        self.components[component]
    }

    /// Returns the formula that all these zones work, and the zones around them.
    fn all_zones(&mut self, zones: &[usize]) -> Option<Formula> {
        let mut all = ALWAYS;
        for &zone in zones.iter().flat_map(|zone| self.graph.enclosing[*zone].iter().rev()) {
            if self.zones[zone].is_none() {
                let up = self.graph.model.zones[zone].notes.fraction(Property::Availability).unwrap_or(1.0);
                self.zones[zone] = self.bdd.variable(Element::Zone(zone), Some(up));
            }
            all = self.bdd.and(all, self.zones[zone]?)?;
        }
        Some(all)
    }
}
