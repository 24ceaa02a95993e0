//! Comparing the architectures of two versions of a design.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

use crate::analysis::Analysis;
use crate::finding::{Basis, Finding};
use crate::question::Topic;
use crate::{Element, Flow, Model};

mod cause;
mod failures;
mod owners;
mod text;

pub use cause::Cause;
pub use failures::{FailureChange, describe_failure_changes, effects_on_others};
pub use owners::affected_owners;

/// The differences between two models.
#[derive(Debug, Default, PartialEq, Serialize)]
pub struct ModelComparison {
    /// Elements and properties that were added, removed or changed.
    pub changes: Vec<ModelChange>,
    pub appeared: Vec<FindingSummary>,
    pub vanished: Vec<FindingSummary>,
    /// Newly accepted findings, each with its reason.
    pub accepted: Vec<FindingSummary>,
    /// Changes in the flows' minimum and maximum availability, as fractions.
    pub availability: Vec<Difference<(f64, f64)>>,
    /// Changes in the number of other components that fail with a component or zone.
    pub blast_radius: Vec<Difference<usize>>,
    /// Changes in what a failure does to the flows, the worst first.
    pub failures: Vec<FailureChange>,
}

/// A change to an element's property, or the addition or removal of the element.
#[derive(Debug, PartialEq, Eq, Serialize)]
pub struct ModelChange {
    /// The type of element, such as "component" or "flow".
    pub noun: &'static str,
    pub element: String,
    /// `None` if the element itself was added or removed.
    pub property: Option<&'static str>,
    /// `None` if it was added.
    pub before: Option<String>,
    /// `None` if it was removed.
    pub after: Option<String>,
}

/// A finding, identified across versions by its rule and element.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct FindingSummary {
    /// The rule's id.
    pub id: &'static str,
    pub element: String,
    /// The finding's message or, for an accepted finding, the reason.
    pub says: String,
    /// What it asks, if it is a question.
    pub question: Option<String>,
    /// What the question is about.
    #[serde(skip)]
    pub topic: Option<Topic>,
    /// What is missing, if it only reports an unfilled property.
    #[serde(skip)]
    pub unfilled: Option<&'static str>,
}

/// A changed figure of an element that is in both models.
#[derive(Debug, PartialEq, Serialize)]
pub struct Difference<T> {
    /// The flow, component or zone.
    pub element: String,
    pub before: T,
    pub after: T,
}

/// One side of a comparison, with its elements indexed by type and name.
struct IndexedModel<'a> {
    model: &'a Model,
    analysis: Analysis,
    elements: BTreeMap<(&'static str, String), Element>,
}

impl ModelComparison {
    /// Compares two models.
    pub fn new(before: &Model, after: &Model) -> Self {
        Self::of(&IndexedModel::new(before), &IndexedModel::new(after))
    }

    /// Compares two models, and from the same analyses returns the findings that the change causes.
    pub fn with_caused_findings(before: &Model, after: &Model) -> (Self, Vec<Finding>) {
        let (old, new) = (IndexedModel::new(before), IndexedModel::new(after));
        let (comparison, cause) = (Self::of(&old, &new), Cause::with_findings(before, &old.analysis.findings, after));
        (comparison, new.analysis.findings.into_iter().filter(|finding| cause.causes(finding)).collect())
    }

    fn of(before: &IndexedModel, after: &IndexedModel) -> Self {
        let both: Vec<(String, Element, Element)> =
            after.elements.iter().filter_map(|(key, now)| Some((key.1.clone(), *before.elements.get(key)?, *now))).collect();
        Self {
            changes: changes(before, after),
            appeared: after.findings_not_in(before, |finding| Some(&finding.message)),
            vanished: before.findings_not_in(after, |finding| Some(&finding.message)),
            accepted: after.findings_not_in(before, |finding| Some(&finding.accepted.as_ref()?.reason)),
            availability: differences(&both, |element| before.availability(element), |element| after.availability(element)),
            blast_radius: differences(&both, |element| before.radius(element), |element| after.radius(element)),
            failures: failures::failure_changes(
                (before.model, &before.analysis.components, &before.analysis.zones),
                (after.model, &after.analysis.components, &after.analysis.zones),
            ),
        }
    }

    /// Returns whether the models are equivalent.
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}

/// Lists the changes by element and property.
fn changes(before: &IndexedModel, after: &IndexedModel) -> Vec<ModelChange> {
    let mut keys: Vec<&(&'static str, String)> = before.elements.keys().chain(after.elements.keys()).collect();
    keys.sort();
    keys.dedup();
    let mut found = Vec::new();
    for key in keys {
        let change = |property, before, after| ModelChange { noun: key.0, element: key.1.clone(), property, before, after };
        match (before.elements.get(key), after.elements.get(key)) {
            (Some(old), Some(new)) => {
                let (mut old, new) = (stated_values(before.model, *old), stated_values(after.model, *new));
                for (property, now) in new {
                    let past = old.remove(property);
                    if past.as_ref() != Some(&now) {
                        found.push(change(Some(property), past, Some(now)));
                    }
                }
                found.extend(old.into_iter().map(|(property, past)| change(Some(property), Some(past), None)));
            }
            (old, new) => found.push(change(None, old.map(|_| key.1.clone()), new.map(|_| key.1.clone()))),
        }
    }
    found
}

/// Returns everything that the text states about an element, by property name.
fn stated_values(model: &Model, element: Element) -> BTreeMap<&'static str, String> {
    let mut stated: BTreeMap<_, _> =
        model.notes(element).values.iter().map(|(property, value)| (property.name(), value.to_string())).collect();
    match element {
        Element::System => stated.extend([("name", model.system.name.clone())]),
        Element::Zone(zone) => stated.extend(model.zones[zone].label.clone().map(|label| ("label", label))),
        Element::Component(component) => {
            let component = &model.components[component];
            stated.extend([("kind", component.kind.as_str().to_owned())]);
            stated.extend(component.label.clone().map(|label| ("label", label)));
            stated.extend(component.technology.clone().map(|technology| ("technology", technology)));
        }
        Element::Dependency(dependency) => {
            stated.extend(model.dependencies[dependency].protocol.clone().map(|protocol| ("protocol", protocol)));
        }
        Element::Flow(flow) => {
            stated.extend([("steps", describe_steps(model, &model.flows[flow]))]);
        }
    }
    stated
}

/// Lists a flow's steps, with a comma before the start of each further branch: “web orders psp, web events”.
fn describe_steps(model: &Model, flow: &Flow) -> String {
    let name = |component: usize| model.components[component].name.as_str();
    let mut parts = vec![name(flow.steps[0])];
    for (number, hop) in flow.hops.iter().enumerate() {
        if hop.previous != number.checked_sub(1) {
            parts.extend([", ", name(model.dependencies[hop.dependency].from)]);
        }
        parts.extend([" ", name(hop.to)]);
    }
    parts.concat()
}

/// A finding's rule, its element's type and name, and whether it rests on a stated fact.
type FindingKey = (&'static str, &'static str, String, bool);

/// Identifies a finding by its elements, so that it stays the same when it joins or leaves a group. An answered question is another finding.
fn keys(model: &Model, finding: &Finding) -> Vec<FindingKey> {
    let elements = finding.includes.iter().map(|(element, _)| *element).chain(finding.includes.is_empty().then_some(finding.element));
    elements.map(|element| (finding.rule.id, element.noun(), model.name(element), matches!(finding.basis, Basis::Stated))).collect()
}

/// Returns the figures that differ, skipping elements that have no such figure.
fn differences<T: PartialEq>(
    both: &[(String, Element, Element)],
    before: impl Fn(Element) -> Option<T>,
    after: impl Fn(Element) -> Option<T>,
) -> Vec<Difference<T>> {
    let figures =
        both.iter().filter_map(|(name, old, new)| Some(Difference { element: name.clone(), before: before(*old)?, after: after(*new)? }));
    figures.filter(|difference| difference.before != difference.after).collect()
}

impl<'a> IndexedModel<'a> {
    fn new(model: &'a Model) -> Self {
        // The system is the same element even if it is renamed.
        let name = |element| if element == Element::System { String::new() } else { model.name(element) };
        let elements = model.elements().map(|element| ((element.noun(), name(element)), element)).collect();
        Self { model, analysis: Analysis::new(model), elements }
    }

    /// Returns the findings for which `message` gives a text on this side but not on the other.
    fn findings_not_in(&self, other: &Self, message: fn(&Finding) -> Option<&str>) -> Vec<FindingSummary> {
        let there = other.analysis.findings.iter().filter(|finding| message(finding).is_some());
        let known: BTreeSet<_> = there.flat_map(|finding| keys(other.model, finding)).collect();
        let new = self.analysis.findings.iter().filter(|finding| keys(self.model, finding).iter().any(|key| !known.contains(key)));
        new.filter_map(|finding| {
            Some(FindingSummary {
                id: finding.rule.id,
                element: self.model.name(finding.element),
                says: message(finding)?.to_owned(),
                question: finding.question().map(|question| question.asks.clone()),
                topic: finding.question().map(|question| question.topic),
                unfilled: if let Basis::Unfilled(what) = finding.basis { Some(what) } else { None },
            })
        })
        .collect()
    }

    fn availability(&self, element: Element) -> Option<(f64, f64)> {
        let Element::Flow(flow) = element else { return None };
        // Rounded, because multiplying in a different order changes the last digits.
        let share = |share: f64| (share * 1e9).round() / 1e9;
        Some((share(self.analysis.flows[flow].at_least), share(self.analysis.flows[flow].at_most)))
    }

    fn radius(&self, element: Element) -> Option<usize> {
        match element {
            Element::Component(component) => Some(self.analysis.components[component].down),
            Element::Zone(zone) => Some(self.analysis.zones[zone].down),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests;
