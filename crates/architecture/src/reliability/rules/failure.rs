//! Rules for practice 1, "Design for failure": single points of failure.

use super::MANY;
use super::zones::machines;
use crate::analysis::RuleInput;
use crate::availability::Reach;
use crate::finding::{Findings, Rule, Severity};
use crate::property::Property;
use crate::question::{Choices, Topic};
use crate::sentence::{describe_effect, describe_failure, describe_impact, format_duration, list_elements, list_flows};
use crate::{ComponentKind, Element};

pub const RULES: &[Rule] = &[Rule {
    id: "F101",
    severity: Severity::Error,
    title: "Single point of failure",
    why: "One crash or one restart is enough to cause an outage.",
    fix: "Run a spare replica or a standby, give its callers a fallback, or accept the finding and say how long a repair takes.",
    source: "AWS Well-Architected Framework, Reliability Pillar",
    find: single_points,
}];

const ONLY_DELAYS: &str = "Alert when work piles up. If the delay matters, run a spare replica.";
const ONLY_PLACED: &str = "These flows run wholly in that zone. Spread them, or say how many replicas it has there.";

const REPLICAS: Choices = &[("One", "replicas 1"), ("Two", "replicas 2"), ("Three", "replicas 3")];

/// Returns whether it has two replicas that need a majority, only because the text names no takeover.
pub(super) fn is_pair(input: &RuleInput, component: usize) -> bool {
    input.faults().replicas[component].count == 2 && input.model.needs_majority(component)
}

/// Returns whether F101 reports a component. Two replicas that need a majority are left to F205.
pub(super) fn is_single_point(input: &RuleInput, component: usize) -> bool {
    input.has_no_spare(component)
        && input.model.is_ours(component)
        && !is_pair(input, component)
        && input.components[component].affects_flows()
}

/// Returns whether the text says that a component has no spare: by a number, by using one of several zones, or by accepting the finding.
fn is_stated(input: &RuleInput, component: usize) -> bool {
    let (notes, replicas) = (&input.model.components[component].notes, &input.faults().replicas[component]);
    replicas.count > 1
        || notes.is_set(Property::Replicas)
        || notes.is_set(Property::Singleton)
        || input.has_several_places && replicas.only_zone().is_some()
        || is_accepted(input, component)
}

/// Returns whether the text gives only its zone, and no flow that it stops reaches beyond that. With several replicas there, F102 would only warn.
fn is_only_placed(input: &RuleInput, component: usize) -> bool {
    let (notes, replicas) = (&input.model.components[component].notes, &input.faults().replicas[component]);
    let is_placed = input.has_several_places && replicas.count == 1 && replicas.only_zone().is_some() && !notes.is_set(Property::Replicas);
    is_placed && !input.components[component].stops.iter().any(|flow| input.is_spread[*flow])
}

/// Returns whether F101 reports a component as more than a question.
pub(super) fn is_stated_single(input: &RuleInput, component: usize) -> bool {
    is_single_point(input, component) && is_stated(input, component)
}

/// Returns whether a component counts as having no spare only because the text names none.
pub(super) fn is_assumed_single(input: &RuleInput, component: usize) -> bool {
    is_single_point(input, component) && !is_stated(input, component) || is_pair(input, component)
}

fn is_accepted(input: &RuleInput, component: usize) -> bool {
    let places = [
        Some(Element::Component(component)),
        input.faults().hosts[component].map(Element::Component),
        input.faults().replicas[component].only_zone().map(Element::Zone),
        Some(Element::System),
    ];
    places.into_iter().flatten().any(|place| input.model.notes(place).accepts("F101"))
}

/// Returns whether F101 reports an element, or something that runs only in it, as an error for a flow that misses its objective, and nobody has accepted that.
pub(super) fn is_open_error(input: &RuleInput, element: Element, flow: usize) -> bool {
    let component = match element {
        Element::Component(component) => component,
        Element::Zone(zone) => {
            let mut struck = input.faults().struck[input.model.components.len() + zone].iter();
            let is_alone_there = |one: usize| input.faults().replicas.get(one).is_some_and(|replicas| replicas.only_zone() == Some(zone));
            return struck.any(|one| is_alone_there(*one) && is_open_error(input, Element::Component(*one), flow));
        }
        _ => return false,
    };
    let stops_it = input.components[component].stops.binary_search(&flow).is_ok();
    stops_it
        && is_stated_single(input, component)
        && !input.model.notes(element).is_set(Property::Singleton)
        && !is_accepted(input, component)
}

fn single_points(input: &RuleInput, findings: &mut Findings) {
    let model = input.model;
    let is_background: Vec<bool> = model.flows.iter().map(|flow| is_scheduler(input, flow.steps[0])).collect();
    for one in (0..model.components.len()).filter(|one| is_single_point(input, *one)) {
        let (component, impact, replicas) = (&model.components[one], &input.components[one], &input.faults().replicas[one]);
        let (name, effect) = (component.title(), describe_impact(model, one, impact));
        let (is_singleton, is_unknown) = (component.notes.is_set(Property::Singleton), !is_stated(input, one));
        let message = match (replicas.count, replicas.shards) {
            (1, 1) if is_singleton => {
                let pause = component.notes.time(Property::Takeover).map(|time| format!("for {}", format_duration(time)));
                format!("“{name}” must run exactly once. If it fails, {effect} {}.", pause.unwrap_or("until it is started again".into()))
            }
            (1, _) if is_unknown => format!("If “{name}” has no spare and fails, {effect}."),
            (1, 1) if let Some(zone) = replicas.only_zone().filter(|_| !component.notes.is_set(Property::Replicas)) => {
                format!("“{name}” runs only in zone “{}”. If it fails, {effect}.", model.zones[zone].title())
            }
            (1, 1) => format!("“{name}” has only one replica. If it fails, {effect}."),
            (1, shards) => {
                format!("Each of the {shards} shards of “{name}” has only one replica. For the share of one that fails, {effect}.")
            }
            (count, _) => format!("“{name}” needs all of its {count} replicas. If one fails, {effect}."),
        };
        let finding = findings.add(Element::Component(one), message).concerns(&impact.stops);
        if is_singleton {
            finding.advise(Severity::Warning, "Have it restarted on another machine by itself, and alert when it is not running.");
        } else if impact.stops.is_empty() {
            finding.advise(Severity::Warning, ONLY_DELAYS);
        } else if impact.stops.iter().all(|flow| is_background[*flow]) {
            finding.advise(Severity::Warning, "Nobody waits for this work. Alert when it is not done, and make sure that it catches up.");
        } else if is_only_placed(input, one) {
            finding.advise(Severity::Warning, ONLY_PLACED);
        } else if is_tolerable(input, &impact.stops) {
            finding.advise(Severity::Warning, "These flows meet their objectives even so. Make sure that a repair is quick.");
        }
        // A planned takeover is the remedy already, and a zone alone does not say that an archive has no spare.
        let is_archive = impact.stops.is_empty() && component.kind == ComponentKind::Storage && is_only_placed(input, one);
        if is_archive || is_singleton && component.notes.is_set(Property::Takeover) {
            finding.severity = Severity::Note;
        }
        if is_unknown {
            finding.fix = "Say how many it has: replicas 2.";
            finding.ask(Topic::Spares, Element::Component(one), format!("How many replicas does “{name}” have?"), REPLICAS);
        }
    }
    group_by_place(input, findings);
    for fix in [ONLY_DELAYS, ONLY_PLACED] {
        findings.say_once(&|finding| finding.fix == fix && finding.includes.is_empty());
    }
}

/// Returns whether a component starts work on its own: it runs once, and nothing calls it.
fn is_scheduler(input: &RuleInput, component: usize) -> bool {
    let model = input.model;
    model.components[component].notes.is_set(Property::Singleton) && !model.dependencies.iter().any(|call| call.to.contains(&component))
}

/// Returns whether flows meet their objectives, and either have objectives of their own or are the smaller part of the system.
fn is_tolerable(input: &RuleInput, flows: &[usize]) -> bool {
    let model = input.model;
    let meets_objective =
        |flow: &usize| model.objective(*flow).is_some_and(|objective| input.flows[*flow].reach(objective) == Reach::Within);
    let was_weighed = |flow: &usize| model.flows[*flow].notes.is_set(Property::Slo);
    flows.iter().all(meets_objective) && (flows.len() * 2 < model.flows.len() || flows.iter().all(was_weighed))
}

/// Reports the machine instead of everything on it, and the system if nothing in it runs twice.
fn group_by_place(input: &RuleInput, findings: &mut Findings) {
    let (model, faults, is_machine) = (input.model, input.faults(), machines(input));
    let stated = |element| if let Element::Component(one) = element { Some(one).filter(|one| is_stated(input, *one)) } else { None };
    let place = |element| {
        let component = stated(element)?;
        let host = faults.hosts[component].filter(|host| is_stated_single(input, *host)).unwrap_or(component);
        Some(faults.replicas[host].only_zone().filter(|zone| is_machine[*zone]).map_or(Element::Component(host), Element::Zone))
    };
    findings.group(2, &place, &|place, elements, _| {
        let impact = match place {
            Element::Zone(zone) => &input.zones[zone],
            Element::Component(host) => &input.components[host],
            _ => return String::new(),
        };
        let guests: Vec<Element> = elements.iter().copied().filter(|element| *element != place).collect();
        let (effect, guests) = (describe_effect(model, &impact.stops, &impact.delays), list_elements(model, &guests));
        format!("If {} fails, {effect}. It runs {guests}, with no spare anywhere else.", describe_failure(model, place))
    });
    let ours: Vec<usize> = (0..model.components.len()).filter(|one| model.is_ours(*one)).collect();
    if model.zones.is_empty() && ours.iter().all(|one| faults.replicas[*one].count == 1) {
        findings.group(MANY, &|element| stated(element).map(|_| Element::System), &|_, elements, flows| {
            let effect = if flows.is_empty() {
                "delay a flow".into()
            } else {
                format!("stop or delay a flow, among them {}", list_flows(model, flows))
            };
            format!("The text names no spare for anything. Each of {} can {effect}.", list_elements(model, elements))
        });
    }
}
