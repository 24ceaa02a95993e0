//! The flows and components that monitor a system, page its people or bring it back, and the failures that take them down.

use super::faults::{Link, Role};
use super::loss::{DependencyGraph, Impact};
use super::walk::{Needs, Walk};
use super::{Component, Element};

/// The beginnings of the words that mark a flow or a component as monitoring, paging or recovery.
const WATCHING: [&str; 21] = [
    "monitor",
    "alert",
    "alarm",
    "paging",
    "pager",
    "on call",
    "oncall",
    "telemetry",
    "observability",
    "status page",
    "incident",
    "outage",
    "recover",
    "restore",
    "repair",
    "roll back",
    "rollback",
    "fail over",
    "prometheus",
    "grafana",
    "datadog",
];

/// Following a component's needs takes as long as following a flow.
const MAX_WATCHING_COMPONENTS: usize = 8;

fn is_watching(name: &str) -> bool {
    let word = |letter: char| if letter.is_ascii_alphanumeric() { letter.to_ascii_lowercase() } else { ' ' };
    let words: String = [' '].into_iter().chain(name.chars().map(word)).collect();
    let mut starts = words.as_bytes().iter().enumerate().filter(|(_, letter)| **letter == b' ');
    starts.any(|(at, _)| WATCHING.iter().any(|mark| words[at + 1..].starts_with(mark)))
}

fn is_watcher(Component { name, label, technology, .. }: &Component) -> bool {
    is_watching(name) || [label, technology].into_iter().flatten().any(|words| is_watching(words))
}

/// A flow or a component that should work when others do not.
pub struct Watcher {
    pub element: Element,
    /// Whether each failure alone takes it down.
    pub is_fatal: Vec<bool>,
}

/// Finds the watchers by their names. A component counts only if no flow passes it.
pub fn find(graph: &DependencyGraph, impacts: &[Impact]) -> Vec<Watcher> {
    let (faults, model) = (&graph.faults, graph.faults.model);
    let watches = |flow: &usize| is_watching(&model.flows[*flow].name) || is_watcher(&model.components[model.flows[*flow].steps[0]]);
    let is_apart = |one: &usize| !graph.walks.iter().any(|walk| walk.reaches[*one]) && is_watcher(&model.components[*one]);
    let flows = (0..model.flows.len()).filter(watches).map(|flow| (Element::Flow(flow), &graph.walks[flow], model.flows[flow].steps[0]));
    let components = (0..model.components.len()).filter(is_apart).take(MAX_WATCHING_COMPONENTS);
    let starts: Vec<_> = flows.chain(components.map(|one| (Element::Component(one), &graph.general, one))).collect();
    let probes = if starts.is_empty() { Vec::new() } else { probes(graph, impacts) };
    let follow = |(element, walk, first): (Element, &Walk, usize)| {
        let mut roles = walk.roles.clone();
        for probe in &probes {
            roles[*probe] = Role::Unused;
        }
        let walk = Walk { roles, order: Vec::new(), reaches: Vec::new() };
        Watcher { element, is_fatal: Needs::new(faults, &walk, first, Role::Later).single_failures(faults, &graph.budget) }
    };
    starts.into_iter().map(follow).collect()
}

/// Returns the calls that only ask whether something works: those of a watcher that calls several of the flows' parts.
fn probes(graph: &DependencyGraph, impacts: &[Impact]) -> Vec<usize> {
    let (faults, model) = (&graph.faults, graph.faults.model);
    let mut is_walked = vec![false; model.dependencies.len()];
    model.flows.iter().flat_map(|flow| &flow.hops).for_each(|hop| is_walked[hop.dependency] = true);
    let reaches_flow =
        |call: &usize| faults.links[*call] == Link::Call && model.dependencies[*call].to.iter().any(|to| impacts[*to].affects_flows());
    let watchers = (0..model.components.len()).filter(|one| is_watcher(&model.components[*one]));
    let calls =
        watchers.map(|one| faults.outgoing[one].iter().copied().filter(reaches_flow).filter(|call| !is_walked[*call]).collect::<Vec<_>>());
    calls.filter(|calls| calls.len() > 1).flatten().collect()
}
