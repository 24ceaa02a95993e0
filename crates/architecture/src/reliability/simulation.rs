//! Failure simulation: a user switches off components and zones, and sees the effect on each flow.

use crate::faults::{NodeSubject, Role};
use crate::graph::distinct;
use crate::loss::{DependencyGraph, FailureOutcome, FlowHealth};
use crate::property::Property;
use crate::sentence::{agree, list_components, list_elements, list_flows};
use crate::{ComponentKind, Dependency, DependencyMode, Element, Model};

/// The result of switching components and zones off.
#[derive(Debug)]
pub struct Simulation {
    /// The components and zones that are switched off.
    pub off: Vec<Element>,
    pub outcome: FailureOutcome,
    /// For each flow, sentences that give the cause, or the fallbacks in use.
    pub explanations: Vec<Vec<String>>,
    /// For each flow, whether it does without a cache that is declared `when-empty overload`.
    pub overloaded: Vec<bool>,
    /// If exactly one zone is off, what happens if it is only cut off from the others.
    pub partition: Option<String>,
    /// Whether the model was too large to follow the failure to its end.
    pub is_incomplete: bool,
}

impl Simulation {
    /// Switches off the components and zones with these names. Unknown names are ignored.
    pub fn run(model: &Model, names: &[&str]) -> Self {
        let can_be_off = |element: &Element| matches!(element, Element::Zone(_) | Element::Component(_));
        let is_named = |element: &Element| names.contains(&model.name(*element).as_str());
        let off: Vec<Element> = model.elements().filter(can_be_off).filter(is_named).collect();
        let graph = DependencyGraph::new(model);
        let (outcome, lost) = (graph.simulate(&off), graph.faults.lost(&off));
        let explain = |(flow, health): (usize, &FlowHealth)| match health {
            FlowHealth::Works => Vec::new(),
            FlowHealth::Degraded => describe_degradation(&graph, flow, &lost),
            FlowHealth::Delayed => vec![describe_cause(&graph, flow, Role::Later, &off)],
            FlowHealth::Stopped => vec![describe_cause(&graph, flow, Role::Required, &off)],
        };
        let explanations = outcome.flows.iter().enumerate().map(explain).collect();
        let is_overloaded = |(flow, health): (usize, &FlowHealth)| {
            let missing = || graph.done_without(flow, &graph.down_in(flow, Role::Later, &lost));
            *health == FlowHealth::Degraded && missing().into_iter().any(|call| overloads(model, &model.dependencies[call]))
        };
        let overloaded = outcome.flows.iter().enumerate().map(is_overloaded).collect();
        let partition = if let [Element::Zone(zone)] = off[..] { describe_partition(&graph, zone, &outcome) } else { None };
        Self { off, outcome, explanations, overloaded, partition, is_incomplete: graph.is_incomplete() }
    }

    /// Returns what is off and the components' health, for the diagram of [`Model::submodel`].
    #[must_use]
    pub fn of_submodel(&self, components: &[usize]) -> Self {
        let moved = |element: &Element| match element {
            Element::Component(component) => components.iter().position(|other| other == component).map(Element::Component),
            zone => Some(*zone),
        };
        let outcome =
            FailureOutcome { components: components.iter().map(|one| self.outcome.components[*one]).collect(), flows: Vec::new() };
        let off = self.off.iter().filter_map(moved).collect();
        Self { off, outcome, explanations: Vec::new(), overloaded: Vec::new(), partition: None, ..*self }
    }

    /// Lists what is switched off, for a sentence.
    pub fn describe_off(&self, model: &Model) -> String {
        list_elements(model, &self.off)
    }
}

/// Describes what a degraded flow is missing, and the fallbacks that it uses.
fn describe_degradation(graph: &DependencyGraph, flow: usize, lost: &[u64]) -> Vec<String> {
    let (model, down) = (graph.faults.model, graph.down_in(flow, Role::Later, lost));
    let describe = |dependency: usize| {
        let dependency = &model.dependencies[dependency];
        let (name, without) = (model.components[dependency.from].title(), list_components(model, &dependency.to));
        match dependency.notes.word(Property::Fallback).filter(|plan| *plan != "none") {
            Some(plan) if overloads(model, dependency) => format!("{} “{name}” falls back: {plan}.", describe_overload(graph, dependency)),
            Some(plan) => format!("“{name}” continues without {without}: {plan}."),
            None if overloads(model, dependency) => describe_overload(graph, dependency),
            None if model.components[dependency.to[0]].kind == ComponentKind::Cache => format!("“{name}” is slower without {without}."),
            None if dependency.mode == DependencyMode::Send => format!("“{name}” cannot send to {without}, but does not wait for it."),
            None => format!("“{name}” cannot reach {without}, which lies behind a fallback."),
        }
    };
    let explanation: Vec<String> = distinct(graph.done_without(flow, &down)).into_iter().map(describe).collect();
    if explanation.is_empty() {
        // Another alternative of an `any of` takes over.
        let steps = distinct(model.flows[flow].steps.iter().copied().filter(|step| down[*step] != 0).collect());
        return vec![format!("It continues without {}.", list_components(model, &steps))];
    }
    explanation
}

/// Returns whether the text says that the stores behind a dependency's cache cannot carry its load.
fn overloads(model: &Model, dependency: &Dependency) -> bool {
    dependency.to.iter().any(|cache| model.components[*cache].notes.word(Property::WhenEmpty) == Some("overload"))
}

fn describe_overload(graph: &DependencyGraph, call: &Dependency) -> String {
    let (faults, model) = (&graph.faults, graph.faults.model);
    let sources: Vec<usize> = call.to.iter().flat_map(|cache| &faults.sources[*cache]).copied().collect();
    let stores = distinct(if sources.is_empty() { faults.databases_of(call.from) } else { sources });
    let named = if stores.is_empty() { "what stands behind it".into() } else { list_components(model, &stores) };
    format!("Without {}, the load is too much for {named}, so the flow may stop.", list_components(model, &call.to))
}

/// Names what is lost, and the shortest way to it from the flow's first step.
fn describe_cause(graph: &DependencyGraph, flow: usize, least: Role, off: &[Element]) -> String {
    let model = graph.faults.model;
    let causes = graph.causes(flow, least, &graph.faults.lost(off));
    let Some(&node) = causes.lost.first() else { return "The model is too large to name the cause.".into() };
    let lost = causes.components(&graph.faults);
    let crashes_it = |one: &Element| matches!(one, Element::Component(guest) if graph.faults.struck[*guest].contains(&node));
    let state = match graph.faults.nodes[node].part {
        NodeSubject::Whole(host) if lost.len() == 1 && !off.contains(&Element::Component(host)) && off.iter().any(crashes_it) => {
            "crashes with what runs inside it"
        }
        NodeSubject::Whole(component) if !off.contains(&Element::Component(component)) && graph.faults.replicas[component].needed > 1 => {
            agree(lost.len(), "has too few replicas left", "have too few replicas left")
        }
        _ => agree(lost.len(), "is off", "are off"),
    };
    let way = causes.way(&graph.faults, model.flows[flow].steps[0]).map_or_default(|way| format!(": {way}"));
    format!("{} {state}{way}.", list_components(model, &lost))
}

/// Simulates the zone's own side of a partition, given the outcome on the other side.
fn describe_partition(graph: &DependencyGraph, zone: usize, outside: &FailureOutcome) -> Option<String> {
    let (faults, model) = (&graph.faults, graph.faults.model);
    let is_inside = |other: &usize| faults.enclosing[*other].contains(&zone);
    let places = distinct(faults.replicas.iter().flat_map(|replicas| &replicas.zones).copied().collect());
    let others = places.iter().filter(|other| !is_inside(other) && !faults.enclosing[zone].contains(other));
    let others: Vec<Element> = others.map(|other| Element::Zone(*other)).collect();
    if others.is_empty() || !places.iter().any(is_inside) {
        return None;
    }
    let inside = graph.simulate(&others);
    let goes_on = |outcome: &FailureOutcome, flow: usize| outcome.flows[flow] != FlowHealth::Stopped;
    let working: Vec<usize> = (0..model.flows.len()).filter(|flow| goes_on(&inside, *flow)).collect();
    let start = format!("If “{}” is only cut off from the other zones", model.zones[zone].title());
    if working.is_empty() {
        return Some(format!("{start}, no flow works inside it."));
    }
    let is_written_twice = |(number, write): &(usize, &Dependency)| {
        let uses_it = |flow: &usize| goes_on(outside, *flow) && graph.walks[*flow].uses(faults, *number, Role::Required);
        write.notes.is_set(Property::Writes) && working.iter().any(uses_it)
    };
    let stores = model.dependencies.iter().enumerate().filter(is_written_twice).flat_map(|(_, write)| &write.to).copied();
    // Whatever a standby needs in order to take over also keeps two from being active.
    let stores = distinct(stores.filter(|store| !faults.replicas[*store].zones.is_empty() && !faults.has_failover_needs(*store)).collect());
    let conflicts = if stores.is_empty() {
        String::new()
    } else {
        format!(" Both sides then write to {}, and may disagree.", list_components(model, &stores))
    };
    Some(format!("{start}, {} still {} inside it.{conflicts}", list_flows(model, &working), agree(working.len(), "works", "work")))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::{arbitrary, parse::parse_model};

    const SHOP: &str = "```architecture
zone north south
service web replicas 2 in north south
service orders in north
database ledger replicas 2 in north south
external psp
external other
queue events
web -> orders
orders -> ledger
orders -> any of (psp, other) fallback \"queue the charge\"
orders ~> events
web -> any of (psp, other)
flow \"Pay\" web -> orders -> psp
flow \"Look\" web -> psp";

    #[test]
    fn each_flow_says_whether_it_stops_and_what_is_done_instead() {
        use FlowHealth::{Degraded, Stopped as Down, Works};
        let model = parse_model(SHOP).model;
        for (off, state, explanation) in [
            (&[][..], Works, ""),
            (&["unknown"], Works, ""),
            (&["ledger"], Down, "“ledger” is off: web -> orders -> ledger."),
            (&["web", "ledger"], Down, "“web” is off."),
            (&["north"], Down, "“orders” is off: web -> orders."),
            (&["south"], Works, ""),
            (&["events"], Degraded, "“orders” cannot send to “events”, but does not wait for it."),
            (&["psp"], Degraded, "It continues without “psp”."),
        ] {
            let simulation = Simulation::run(&model, off);
            assert_eq!(
                (simulation.outcome.flows[0], simulation.explanations[0].join(" ").as_str()),
                (state, explanation),
                "without {off:?}"
            );
        }
    }

    #[test]
    fn a_fallback_is_shown_with_the_flow_that_uses_it() {
        let model = parse_model(&SHOP.replace("web -> any of (psp, other)\n", "")).model;
        let simulation = Simulation::run(&model, &["psp", "other"]);
        assert_eq!(simulation.explanations[0], ["“orders” continues without “psp” and “other”: queue the charge."]);
        assert_eq!(simulation.describe_off(&model), "“psp” and “other”");
    }

    #[test]
    fn a_lost_cache_does_what_its_line_declares() {
        const OVERLOAD: &str = "Without “recent”, the load is too much for “products”, so the flow may stop.";
        for (cache, call, is_overloaded, explanation) in [
            ("", "", false, "“web” is slower without “recent”.".to_owned()),
            ("when-empty slower", "", false, "“web” is slower without “recent”.".into()),
            ("when-empty overload", "", true, OVERLOAD.into()),
            ("when-empty overload from archive", "", true, OVERLOAD.replace("products", "archive")),
            ("when-empty overload", "fallback \"no search\"", true, format!("{OVERLOAD} “web” falls back: no search.")),
        ] {
            let parts = "service web\ndatabase products\ndatabase archive\nweb -> products\nflow \"Browse\" web -> products";
            let model = parse_model(&format!("```architecture\n{parts}\ncache recent {cache}\nweb -> recent {call}")).model;
            let simulation = Simulation::run(&model, &["recent"]);
            assert_eq!((simulation.overloaded[0], simulation.explanations[0].join(" ")), (is_overloaded, explanation), "{cache} {call}");
            assert!(!Simulation::run(&model, &["recent", "products"]).overloaded[0], "the flow stops");
        }
    }

    #[test]
    fn a_zone_that_is_cut_off_may_go_on_writing() {
        let partition = |store: &str| {
            let text =
                format!("```architecture\nzone a b c\nservice web in a b c\ndatabase db {store}\nweb -> db writes\nflow \"Pay\" web");
            Simulation::run(&parse_model(&text).model, &["a"]).partition.unwrap()
        };
        assert_eq!(partition("in a b c consistency strong"), "If “a” is only cut off from the other zones, no flow works inside it.");
        assert!(partition("in a b takeover 1m").ends_with("“Pay” still works inside it. Both sides then write to “db”, and may disagree."));
    }

    proptest! {
        #[test]
        fn every_affected_flow_has_an_explanation(model in arbitrary::model(), off in any::<u16>()) {
            let names: Vec<&str> = model.components.iter().enumerate().filter(|(bit, _)| off >> bit & 1 == 1).map(|(_, one)| one.name.as_str()).collect();
            let simulation = Simulation::run(&model, &names);
            for (explanation, health) in simulation.explanations.iter().zip(simulation.outcome.flows) {
                prop_assert_eq!(explanation.is_empty(), health == FlowHealth::Works);
                prop_assert!(!explanation.concat().contains("too large"));
            }
        }
    }
}
