//! Why a flow is down: what is lost, and how the flow comes to need it.

use super::DependencyGraph;
use crate::faults::{FaultGraph, Role};
use crate::graph::distinct;

/// The lost nodes that take a flow down.
pub struct Causes {
    /// The nearest first.
    pub lost: Vec<usize>,
    /// For each node on the way, the node before it and the dependency between them.
    before: Vec<Option<(usize, Option<usize>)>>,
}

impl DependencyGraph<'_> {
    /// Follows the unmet needs from a flow's first step to the nodes in `lost`.
    pub(crate) fn causes(&self, flow: usize, least: Role, lost: &[u64]) -> Causes {
        let (first, down) = (self.faults.model.flows[flow].steps[0], self.down_in(flow, least, lost));
        let mut causes = Causes { lost: Vec::new(), before: vec![None; lost.len()] };
        let (mut reached, mut next) = (vec![first], 0);
        while let Some(&node) = reached.get(next) {
            next += 1;
            if lost[node] != 0 {
                causes.lost.push(node);
                continue;
            }
            let needs = self.faults.nodes[node].needs.iter();
            for need in needs.filter(|need| need.counts(&self.walks[flow].roles, least) && need.unmet(&down) != 0) {
                for &other in &need.any_of {
                    if other != first && causes.before[other].is_none() {
                        causes.before[other] = Some((node, need.dependency));
                        reached.push(other);
                    }
                }
            }
        }
        causes
    }
}

impl Causes {
    /// Returns the lost components.
    pub fn components(&self, graph: &FaultGraph) -> Vec<usize> {
        distinct(self.lost.iter().filter_map(|node| graph.nodes[*node].part.component()).collect())
    }

    /// Returns the way to the nearest, such as `web -> orders ~> jobs on redis`, unless that is the first step itself.
    pub fn way(&self, graph: &FaultGraph, first: usize) -> Option<String> {
        let (mut node, mut parts) = (*self.lost.first()?, Vec::new());
        let component = |node: usize| graph.nodes[node].part.component();
        while let Some((before, dependency)) = self.before[node] {
            if let Some(here) = component(node).filter(|here| Some(*here) != component(before)) {
                let link = dependency.map_or("on", |dependency| graph.model.dependencies[dependency].mode.arrow());
                parts.extend([graph.model.components[here].title(), link]);
            }
            node = before;
        }
        parts.push(graph.model.components[first].title());
        parts.reverse();
        (parts.len() > 1).then(|| parts.join(" "))
    }
}
