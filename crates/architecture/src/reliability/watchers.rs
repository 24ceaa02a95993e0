//! The flows and components that monitor a system, page its people or bring it back, and the failures that take them down.

use crate::faults::{Link, Role};
use crate::loss::{DependencyGraph, Impact};
use crate::property::Property;
use crate::walk::{Needs, Walk};
use crate::{Element, Model};

/// The technologies that serve only operators.
const OPERATING: [&str; 5] = ["prometheus", "grafana", "datadog", "pagerduty", "alertmanager"];

/// Following a component's needs takes as long as following a flow.
const MAX_WATCHING_COMPONENTS: usize = 8;

/// Returns whether the text declares that an element, or the start of a flow, serves operations.
fn is_watcher(model: &Model, element: Element) -> bool {
    match (model.notes(element).word(Property::UsedFor), element) {
        (Some(stated), _) => stated == "operations",
        (None, Element::Component(one)) => model.has_technology(one, &OPERATING),
        (None, Element::Flow(flow)) => is_watcher(model, Element::Component(model.flows[flow].steps[0])),
        _ => false,
    }
}

/// A flow or a component that should work when others do not.
pub struct Watcher {
    pub element: Element,
    /// Whether each failure alone takes it down.
    pub is_fatal: Vec<bool>,
}

/// Finds the watchers. A component counts only if no flow passes it.
pub fn find(graph: &DependencyGraph, impacts: &[Impact]) -> Vec<Watcher> {
    let (faults, model) = (&graph.faults, graph.faults.model);
    let watches = |flow: &usize| is_watcher(model, Element::Flow(*flow));
    let is_apart = |one: &usize| !graph.walks.iter().any(|walk| walk.reaches[*one]) && is_watcher(model, Element::Component(*one));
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
        let is_fatal = Needs::new(faults, &walk, first, Role::Later).single_failures(faults, &graph.budget);
        Watcher { element, is_fatal }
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
    let watchers = (0..model.components.len()).filter(|one| is_watcher(model, Element::Component(*one)));
    let calls =
        watchers.map(|one| faults.outgoing[one].iter().copied().filter(reaches_flow).filter(|call| !is_walked[*call]).collect::<Vec<_>>());
    calls.filter(|calls| calls.len() > 1).flatten().collect()
}
