//! What a flow cannot do without, and the single failures that follow from it.

use super::Walk;
use crate::budget::Budget;
use crate::faults::{FaultGraph, Need, Role};
use crate::graph::distinct;

/// A flow's needs, split into the many that are simply required and the few that have alternatives.
pub struct Needs {
    roles: Vec<Role>,
    least: Role,
    /// The nodes that must all work.
    pub required: Vec<usize>,
    /// The needs of those nodes that have alternatives, none of which is required anyway.
    pub choices: Vec<Need>,
    /// The nodes that the choices lead to, each after those that it needs.
    pub alternatives: Vec<usize>,
}

impl Needs {
    /// Collects the needs with at least a role, from a flow's first step.
    pub fn new(graph: &FaultGraph, walk: &Walk, first: usize, least: Role) -> Self {
        let roles = &walk.roles[..];
        let mut is_required = vec![false; graph.nodes.len()];
        is_required[first] = true;
        let (mut required, mut choices, mut next) = (vec![first], Vec::new(), 0);
        while let Some(&node) = required.get(next) {
            for need in graph.nodes[node].needs.iter().filter(|need| need.counts(roles, least)) {
                match need.any_of[..] {
                    [only] if !std::mem::replace(&mut is_required[only], true) => required.push(only),
                    [_] => {}
                    _ => choices.push(need),
                }
            }
            next += 1;
        }
        let choices: Vec<Need> = choices.into_iter().filter(|need| !need.has_any(&is_required)).cloned().collect();
        let starts: Vec<usize> = choices.iter().flat_map(|need| &need.any_of).copied().collect();
        let alternatives = graph.post_order(&starts, (roles, least), &is_required, &mut is_required.clone());
        Self { roles: roles.to_vec(), least, required, choices, alternatives }
    }

    /// Returns whether the flow has this need, should it reach its start.
    pub fn counts(&self, need: &Need) -> bool {
        need.counts(&self.roles, self.least)
    }

    /// Returns whether each failure alone leaves a need unmet.
    pub fn single_failures(&self, graph: &FaultGraph, budget: &Budget) -> Vec<bool> {
        let mut is_fatal = vec![false; graph.struck.len()];
        self.required.iter().flat_map(|node| &graph.nodes[*node].struck_by).for_each(|failure| is_fatal[*failure] = true);
        let striking = self.alternatives.iter().flat_map(|node| &graph.nodes[*node].struck_by);
        for failures in distinct(striking.copied().filter(|failure| !is_fatal[*failure]).collect()).chunks(64) {
            if budget.spend(graph.nodes.len() / 8 + self.choices.len()).is_none() {
                break;
            }
            let mut down = graph.strike(failures);
            graph.spread(&self.alternatives, (&self.roles, self.least), &mut down, budget);
            let fatal = self.choices.iter().fold(0, |any, need| any | need.unmet(&down));
            failures.iter().enumerate().for_each(|(bit, failure)| is_fatal[*failure] = fatal >> bit & 1 == 1);
        }
        is_fatal
    }
}
