//! Rules for practice 1, "Design for failure": load that takes down what others need.

use super::{bystanders, group_on_system};
use crate::analysis::RuleInput;
use crate::faults::Link;
use crate::finding::{Findings, Rule, Severity};
use crate::graph::{distinct, largest_first};
use crate::property::Property;
use crate::question::{Choices, Topic};
use crate::sentence::{describe_effect, list_components, list_flows};
use crate::{ComponentKind, Element};

/// From this many instances, callers that act together outnumber what usually serves them.
const CROWD: u32 = 50;
/// How many of a component's calls are followed, which keeps the work linear.
const MAX_FOLLOWED: usize = 8;

pub const RULES: &[Rule] = &[
    Rule {
        id: "F112",
        severity: Severity::Warning,
        title: "Cache hides the load",
        why: "If what is behind a cache cannot carry the whole load, the cache is needed after all.",
        fix: "Test the load without the cache. If it is too much, declare the cache as a database, or say what is shed: fallback \"no search\".",
        source: "B. Beyer and others, Site Reliability Engineering, 2016, ch. 22, “Slow Startup and Cold Caching”",
        find: hidden_load,
    },
    Rule {
        id: "F113",
        severity: Severity::Note,
        title: "Storm after an outage",
        why: "Work that piled up arrives at once, and can take down what has just come back.",
        fix: "Limit the rate and spread retries at random, then accept the finding and say how.",
        source: "B. Beyer and others, Site Reliability Engineering, 2016, ch. 22, “Retries”",
        find: storms,
    },
    Rule {
        id: "F117",
        severity: Severity::Warning,
        title: "Callers can overload it",
        why: "Load travels along a call, so a caller can stop flows that do not need it.",
        fix: "Give each kind of caller a limit, and turn away the rest: on-overload limit.",
        source: "B. Beyer and others, Site Reliability Engineering, 2016, ch. 21",
        find: overloads,
    },
];

const EMPTY: Choices = &[("Yes, it is only slower", "when-empty slower"), ("No", "when-empty overload")];
const OVERLOAD: Choices =
    &[("A limit for each caller", "on-overload limit"), ("It scales to that load", "on-overload scale"), ("Nothing", "on-overload fail")];

fn hidden_load(input: &RuleInput, findings: &mut Findings) {
    let model = input.model;
    let stores: Vec<Vec<usize>> = (0..model.components.len()).map(|one| distinct(input.faults().databases_of(one))).collect();
    let mut behind = vec![Vec::new(); model.components.len()];
    for (number, call) in model.dependencies.iter().enumerate() {
        if input.faults().links[number] == Link::OptionalCall && !call.notes.is_set(Property::Fallback) {
            for cache in &call.to {
                // A cache that does not say what it copies may stand before any database of its callers.
                let sources = Some(&input.faults().sources[*cache]).filter(|sources| !sources.is_empty()).unwrap_or(&stores[call.from]);
                // What fills a cache in the background passes no requests on.
                let impact = &input.components[call.from];
                if call.notes.is_set(Property::Writes) && impact.stops.is_empty() && impact.affects_flows() {
                    continue;
                }
                behind[*cache].extend(sources.iter().take(MAX_FOLLOWED).filter(|store| Some(**store) != input.faults().hosts[*cache]));
            }
        }
    }
    for (cache, stores) in behind.into_iter().enumerate().filter(|(_, stores)| !stores.is_empty()) {
        let (element, stores) = (Element::Component(cache), distinct(stores));
        let flows = distinct(stores.iter().take(MAX_FOLLOWED).flat_map(|store| &input.components[*store].stops).copied().collect());
        let (name, stores) = (model.components[cache].title(), list_components(model, &stores));
        let message = format!("Without “{name}”, or while it is empty after a restart, every request reaches {stores}.");
        let asks = format!("Can {stores} carry the whole load while “{name}” is down or empty?");
        findings.probe(element, message, &flows, (Topic::EmptyCache, element, asks), (Property::WhenEmpty, EMPTY));
    }
    if model.system.notes.accepts("F112") {
        findings.group(1, &|_| Some(Element::System), &|_, _, _| "Caches pass their whole load on while they are down or empty.".into());
    }
}

fn storms(input: &RuleInput, findings: &mut Findings) {
    let model = input.model;
    let is_guarded = |one: usize| matches!(model.components[one].notes.word(Property::OnOverload), Some("limit" | "scale"));
    let is_shared = |store: &usize| model.is_ours(*store) && !is_guarded(*store) && !input.components[*store].stops.is_empty();
    let strained: Vec<Option<usize>> =
        (0..model.components.len()).map(|one| input.faults().databases_of(one).into_iter().find(is_shared)).collect();
    for (number, dependency) in model.dependencies.iter().enumerate() {
        let (from, to) = (&model.components[dependency.from], list_components(model, &dependency.to));
        let store = strained[dependency.to[0]].filter(|_| from.kind == ComponentKind::Queue);
        let message = if let Some(store) = store {
            let (flows, store) = (list_flows(model, &input.components[store].stops), model.components[store].title());
            format!(
                "After an outage, {to} works off the backlog of “{}” at full speed. That strains “{store}”, and with it {flows}.",
                from.title()
            )
        } else if !model.can_fail_at_once(dependency.from) && input.calls.attempts[number] > 1 && !is_guarded(dependency.to[0]) {
            format!("When {to} is back after an outage, every instance of “{}” retries at the same time.", from.title())
        } else {
            continue;
        };
        findings.add(Element::Dependency(number), message);
    }
    group_on_system(input, findings, "deliver everything that piled up at once after an outage");
}

/// Returns whether each instance of a caller has its own instance of a component.
fn is_sidecar(input: &RuleInput, component: usize, caller: usize) -> bool {
    let notes = &input.model.components[component].notes;
    input.faults().hosts[component] == Some(caller) && !notes.is_set(Property::Replicas) && !notes.is_set(Property::Singleton)
}

/// Reports each component once, with its most dangerous caller: the largest crowd, or else the one that the fewest flows wait for.
fn overloads(input: &RuleInput, findings: &mut Findings) {
    let model = input.model;
    let size = |one: usize| model.replicas(one).saturating_mul(model.shards(one));
    let is_many = |one: usize| model.components[one].notes.is_set(Property::Many);
    let is_crowd = |one: usize| size(one) >= CROWD || is_many(one);
    let callees =
        |one: usize| input.faults().outgoing[one].iter().flat_map(|call| model.dependencies[*call].to.iter().map(|to| (*call, *to)));
    let danger = |one: usize| {
        if is_crowd(one) {
            model.flows.len().saturating_add(size(one) as usize)
        } else {
            model.flows.len() - input.components[one].stops.len()
        }
    };
    let mut is_reported = vec![false; model.components.len()];
    for caller in largest_first((0..model.components.len()).map(danger)) {
        let has_bystanders = |target: &usize| !bystanders(input, *target, caller).is_empty();
        for (call, first) in callees(caller).take(MAX_FOLLOWED) {
            let behind = callees(first).map(|(_, to)| to).take(if is_crowd(caller) { MAX_FOLLOWED } else { 0 });
            let mut targets = [first].into_iter().chain(behind).filter(|target| !is_sidecar(input, *target, caller));
            let shared = targets.clone().find(has_bystanders);
            let Some(target) = shared.or_else(|| targets.next()) else { continue };
            let kinds = [caller, target].map(|one| model.components[one].kind);
            let is_exposed = if is_crowd(caller) {
                kinds[1].is_operated_by_us() && (is_many(caller) || size(target) < size(caller) / 4)
            } else {
                shared.is_some() && kinds == [ComponentKind::Service, ComponentKind::Database]
            };
            let stops = &input.components[target].stops;
            if !is_exposed || stops.is_empty() || model.is_hosted(target) || std::mem::replace(&mut is_reported[target], true) {
                continue;
            }
            let flows = if shared.is_some() { bystanders(input, target, caller) } else { stops.clone() };
            let (name, victim) = (model.components[caller].title(), model.components[target].title());
            let (who, how) = match size(caller) {
                count @ CROWD.. => (format!("the {count} instances of “{name}”"), "start, reconnect or retry at once, they"),
                _ if is_many(caller) => (format!("the many instances of “{name}”"), "send, reconnect or retry at once, they"),
                _ => (format!("“{name}”"), "runs slow queries or a burst of work, it"),
            };
            // Every public entrance has many callers.
            let is_peculiar = size(caller) >= CROWD || is_many(caller) && shared.is_some();
            let topic = match kinds[1] {
                ComponentKind::Service if is_peculiar => Topic::Crowd,
                ComponentKind::Service => Topic::SharedLoad,
                _ => Topic::SharedStore,
            };
            let message = format!("If {who} {how} can overload “{victim}”. Then {}.", describe_effect(model, &flows, &[]));
            let question = (topic, Element::Component(target), format!("What keeps {who} from overloading “{victim}”?"));
            let element = if model.is_ours(target) { question.1 } else { Element::Dependency(call) };
            findings.probe(element, message, &flows, question, (Property::OnOverload, OVERLOAD));
        }
    }
}
