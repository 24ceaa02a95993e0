//! The rules, with one file per topic, and helpers for their messages.

use crate::analysis::RuleInput;
use crate::finding::{Basis, Findings, Rule, Severity};
use crate::graph::distinct;
use crate::property::Property;
use crate::sentence::list_elements;
use crate::{ComponentKind, Element};

mod authentication;
mod availability;
mod consistency;
mod dependencies;
mod description;
mod externals;
mod failure;
mod foundation;
mod load;
mod messages;
mod observability;
mod recovery;
mod sharing;
mod spreading;
mod timeouts;
mod zones;

/// Returns every rule, ordered by practice.
pub fn all() -> impl Iterator<Item = &'static Rule> {
    let failures = [description::RULES, failure::RULES, externals::RULES, zones::RULES, timeouts::RULES, recovery::RULES, sharing::RULES];
    failures
        .into_iter()
        .chain([
            load::RULES,
            spreading::RULES,
            messages::RULES,
            consistency::RULES,
            availability::RULES,
            foundation::RULES,
            authentication::RULES,
            dependencies::RULES,
            observability::RULES,
        ])
        .flatten()
}

/// From this many findings that are all fixed in the same way, one finding on the system lists them.
const MANY: usize = 3;

/// Reports our components that do not state a property. If several do not and none does, one line on the system fixes all.
fn report_missing(input: &RuleInput, property: Property, mut components: Vec<usize>, [what, plural]: [&str; 2], findings: &mut Findings) {
    let model = input.model;
    components.retain(|one| model.is_ours(*one));
    let (speaking, silent): (Vec<usize>, Vec<usize>) = components.into_iter().partition(|one| model.has_property(*one, property));
    let states_none = |one: &usize| model.inherited(*one, property).is_none(property);
    if speaking.is_empty() && silent.len() > 1 && !silent.iter().any(states_none) {
        findings.add(Element::System, format!("No component says {what}."));
        return;
    }
    for one in silent {
        let name = model.components[one].title();
        if states_none(&one) {
            let finding = findings.add(Element::Component(one), format!("“{name}” states: {} none.", property.name()));
            finding.basis = Basis::Stated;
            finding.severity = if matches!(property, Property::Owner | Property::Metrics) { Severity::Warning } else { Severity::Note };
        } else {
            findings.add(Element::Component(one), format!("“{name}” does not say {what}."));
        }
    }
    group_on_system(input, findings, &format!("do not say {plural}"));
}

/// Returns the service whose program a component runs.
fn program_of(input: &RuleInput, component: usize) -> usize {
    let is_service = |source: &&usize| input.model.components[**source].kind == ComponentKind::Service;
    input.faults().sources[component].iter().find(is_service).copied().unwrap_or(component)
}

/// Returns the flows that stop without a shared component, although they have nothing to do with the culprit.
fn bystanders(input: &RuleInput, shared: usize, culprit: usize) -> Vec<usize> {
    input.components[shared].stops.iter().copied().filter(|flow| !input.graph.walks[*flow].reaches[culprit]).collect()
}

/// Returns the flows that stop or are delayed without a component.
fn affected_flows(input: &RuleInput, component: usize) -> Vec<usize> {
    let impact = &input.components[component];
    distinct([&impact.stops[..], &impact.delays].concat())
}

/// Lists many findings as one on the system. `predicate` says what their elements have in common.
fn group_on_system(input: &RuleInput, findings: &mut Findings, predicate: &str) {
    findings.group_by(MANY, &|finding| finding.question().is_none().then_some(Element::System), &|_, elements, _| {
        format!("{} {predicate}.", list_elements(input.model, elements))
    });
}

#[cfg(test)]
mod tests;
