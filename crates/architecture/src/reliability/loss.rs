//! What a failure does: which components go down or are degraded, and which flows stop or are delayed.

use std::cell::OnceCell;

use crate::budget::Budget;
use crate::faults::{FaultGraph, Role};
use crate::walk::{Needs, Walk};
use crate::{Element, Model};

mod causes;

/// A model with every flow followed, ready for simulating failures.
pub struct DependencyGraph<'a> {
    pub(crate) faults: FaultGraph<'a>,
    /// What each flow uses.
    pub(crate) walks: Vec<Walk>,
    /// For each flow, what it needs to be accepted and what it needs to be done, once they were asked for.
    needs: Vec<[OnceCell<Needs>; 2]>,
    /// What the components need apart from any one flow.
    pub(crate) general: Walk,
    /// Shared by everything that is computed from this graph.
    pub(crate) budget: Budget,
}

/// The health of a component.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ComponentHealth {
    Works,
    /// It works, but without a cache, with a fallback, or only for some of its flows.
    Degraded,
    Down,
}

/// The health of a flow.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, serde::Serialize)]
#[serde(rename_all = "snake_case")]
pub enum FlowHealth {
    Works,
    /// It is done, but without a cache, with a fallback or through an alternative.
    Degraded,
    /// It is accepted, but not done until the failure is over.
    Delayed,
    Stopped,
}

/// The health of every component and flow after a failure.
#[derive(Debug, PartialEq, Eq)]
pub struct FailureOutcome {
    pub components: Vec<ComponentHealth>,
    pub flows: Vec<FlowHealth>,
}

/// The blast radius of one failure.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Impact {
    /// The number of other components that go down.
    pub down: usize,
    /// The number of degraded components.
    pub degraded: usize,
    /// The flows that stop.
    pub stops: Vec<usize>,
    /// The flows that are accepted but not done.
    pub delays: Vec<usize>,
}

impl Impact {
    /// Returns what happens to a flow, as far as it is worse than being degraded.
    pub fn on_flow(&self, flow: usize) -> FlowHealth {
        match (self.stops.binary_search(&flow), self.delays.binary_search(&flow)) {
            (Ok(_), _) => FlowHealth::Stopped,
            (_, Ok(_)) => FlowHealth::Delayed,
            _ => FlowHealth::Works,
        }
    }

    /// Returns a number that grows with the flows that stop, then with those that are delayed, then with the components that go down.
    pub fn weight(&self, model: &Model) -> usize {
        (self.stops.len() * (model.flows.len() + 1) + self.delays.len()) * (model.components.len() + 1) + self.down
    }

    /// Returns whether some flow stops or is delayed.
    pub fn affects_flows(&self) -> bool {
        !self.stops.is_empty() || !self.delays.is_empty()
    }
}

impl<'a> DependencyGraph<'a> {
    pub fn new(model: &'a Model) -> Self {
        let faults = FaultGraph::new(model);
        let walks = Walk::of_flows(&faults);
        let needs = walks.iter().map(|_| Default::default()).collect();
        Self { general: Walk::of_components(&faults, &walks), needs, walks, faults, budget: Budget::new() }
    }

    /// Returns whether the model was too large, so that results may lack some effects.
    pub fn is_incomplete(&self) -> bool {
        self.budget.is_used_up()
    }

    /// Returns what a flow needs in order to be accepted (`Role::Required`) or done (`Role::Later`).
    pub(crate) fn needs(&self, flow: usize, least: Role) -> &Needs {
        let walk = &self.walks[flow];
        let differs = least == Role::Later && walk.has_later_part();
        self.needs[flow][usize::from(differs)].get_or_init(|| Needs::new(&self.faults, walk, self.faults.model.flows[flow].steps[0], least))
    }

    /// Returns the nodes that are down, as far as a flow is concerned.
    pub(crate) fn down_in(&self, flow: usize, least: Role, lost: &[u64]) -> Vec<u64> {
        let (walk, mut down) = (&self.walks[flow], lost.to_vec());
        self.faults.spread(&walk.order, (&walk.roles, least), &mut down, &self.budget);
        down
    }

    /// Returns the nodes that are down, and those that are down or degraded.
    fn spread(&self, mut down: Vec<u64>) -> (Vec<u64>, Vec<u64>) {
        let Walk { roles, order, .. } = &self.general;
        self.faults.spread(order, (roles, Role::Required), &mut down, &self.budget);
        let mut affected = down.clone();
        for (affected, node) in affected.iter_mut().zip(&self.faults.nodes) {
            node.needs.iter().filter(|need| need.counts(roles, Role::Optional)).for_each(|need| *affected |= need.unmet(&down));
        }
        self.faults.spread(order, (roles, Role::Required), &mut affected, &self.budget);
        (down, affected)
    }

    /// Returns the health of each component while these components and zones are lost.
    pub fn component_health(&self, lost: &[Element]) -> Vec<ComponentHealth> {
        let (down, affected) = self.spread(self.faults.lost(lost));
        let health = |component: usize| match (down[component], affected[component]) {
            (0, 0) => ComponentHealth::Works,
            (0, _) => ComponentHealth::Degraded,
            _ => ComponentHealth::Down,
        };
        (0..self.faults.model.components.len()).map(health).collect()
    }

    /// Simulates the simultaneous failure of components and zones.
    pub fn simulate(&self, lost: &[Element]) -> FailureOutcome {
        let nodes = self.faults.lost(lost);
        FailureOutcome {
            components: self.component_health(lost),
            flows: (0..self.walks.len()).map(|flow| self.flow_health(flow, &nodes)).collect(),
        }
    }

    fn flow_health(&self, flow: usize, lost: &[u64]) -> FlowHealth {
        let (walk, steps) = (&self.walks[flow], &self.faults.model.flows[flow].steps);
        if walk.order.iter().all(|node| lost[*node] == 0) {
            return FlowHealth::Works;
        }
        let down = self.down_in(flow, Role::Later, lost);
        if down[steps[0]] != 0 {
            let is_accepted = walk.has_later_part() && self.down_in(flow, Role::Required, lost)[steps[0]] == 0;
            return if is_accepted { FlowHealth::Delayed } else { FlowHealth::Stopped };
        }
        let is_degraded = steps.iter().any(|step| down[*step] != 0) || !self.done_without(flow, &down).is_empty();
        if is_degraded { FlowHealth::Degraded } else { FlowHealth::Works }
    }

    /// Returns the optional dependencies that a flow has to do without.
    pub(crate) fn done_without(&self, flow: usize, down: &[u64]) -> Vec<usize> {
        let walk = &self.walks[flow];
        let working = walk.order.iter().filter(|node| down[**node] == 0);
        let unmet = working.flat_map(|node| &self.faults.nodes[*node].needs).filter(|need| need.unmet(down) != 0);
        unmet.filter_map(|need| need.dependency).filter(|dependency| walk.roles[*dependency] == Role::Optional).collect()
    }

    /// Returns the blast radius of one component or zone.
    pub fn impact(&self, lost: Element) -> Impact {
        let outcome = self.simulate(&[lost]);
        let count = |health| outcome.components.iter().filter(|other| **other == health).count();
        let flows = |health| (0..outcome.flows.len()).filter(|flow| outcome.flows[*flow] == health).collect();
        Impact {
            down: count(ComponentHealth::Down) - usize::from(matches!(lost, Element::Component(_))),
            degraded: count(ComponentHealth::Degraded),
            stops: flows(FlowHealth::Stopped),
            delays: flows(FlowHealth::Delayed),
        }
    }

    /// Returns the blast radius of each component and of each zone, simulating 64 failures at a time.
    pub fn impacts(&self) -> (Vec<Impact>, Vec<Impact>) {
        let components = self.faults.model.components.len();
        let mut impacts = vec![Impact::default(); self.faults.struck.len()];
        for (flow, walk) in self.walks.iter().enumerate() {
            let fatal = |least| self.needs(flow, least).single_failures(&self.faults, &self.budget);
            let (stops, delays) = (fatal(Role::Required), if walk.has_later_part() { fatal(Role::Later) } else { Vec::new() });
            for (failure, impact) in impacts.iter_mut().enumerate() {
                if stops[failure] {
                    impact.stops.push(flow);
                } else if delays.get(failure) == Some(&true) {
                    impact.delays.push(flow);
                }
            }
        }
        let failures: Vec<usize> = (0..impacts.len()).collect();
        for (failures, impacts) in failures.chunks(64).zip(impacts.chunks_mut(64)) {
            let (down, affected) = self.spread(self.faults.strike(failures));
            for (down, affected) in down.into_iter().zip(affected).take(components) {
                for_each_bit(down, |bit| impacts[bit].down += 1);
                for_each_bit(affected & !down, |bit| impacts[bit].degraded += 1);
            }
        }
        let zones = impacts.split_off(components);
        // The failed component does not count towards its own blast radius.
        for impact in &mut impacts {
            impact.down -= 1;
        }
        (impacts, zones)
    }
}

fn for_each_bit(mut bits: u64, mut visit: impl FnMut(usize)) {
    while bits != 0 {
        visit(bits.trailing_zeros() as usize);
        bits &= bits - 1;
    }
}

#[cfg(test)]
mod tests;
