//! What a report leads with: what flows share, and whose failure hurts most. And what it folds away.

use super::analysis::Analysis;
use super::finding::{Basis, Finding, UNFILLED};
use super::graph::largest_first;
use super::loss::{FlowHealth, Impact};
use super::sentence::{describe_effect, describe_failure, describe_impact, join, list_any_of};
use super::{Element, Model};

/// How many questions are shown at first.
pub const MAX_QUESTIONS: usize = 3;

const MAX_LEAD_SENTENCES: usize = 3;

/// Returns the components and zones whose failure stops or delays a flow, the worst first.
pub fn worst_failures(model: &Model, analysis: &Analysis) -> Vec<Element> {
    let components = (0..analysis.components.len()).filter(|one| model.can_fail_at_once(*one)).map(Element::Component);
    let all = components.chain((0..analysis.zones.len()).map(Element::Zone));
    let failures: Vec<Element> = all.filter(|failure| impact(analysis, *failure).affects_flows()).collect();
    let weight = |failure: &Element| impact(analysis, *failure).weight(model);
    largest_first(failures.iter().map(weight)).into_iter().map(|place| failures[place]).collect()
}

/// Returns the impact of losing a component or zone.
fn impact(analysis: &Analysis, failure: Element) -> &Impact {
    static NONE: Impact = Impact { down: 0, degraded: 0, stops: Vec::new(), delays: Vec::new() };
    match failure {
        Element::Component(component) => &analysis.components[component],
        Element::Zone(zone) => &analysis.zones[zone],
        Element::System | Element::Dependency(_) | Element::Flow(_) => &NONE,
    }
}

/// Says what a failure does to the flows: “Buy” stops.
pub fn describe_loss(model: &Model, analysis: &Analysis, failure: Element) -> String {
    let impact = impact(analysis, failure);
    match failure {
        Element::Component(component) => describe_impact(model, component, impact),
        _ => describe_effect(model, &impact.stops, &impact.delays),
    }
}

/// Returns the first sentences about failure: what flows share, and then the worst failures. Those with the same effect share a sentence.
pub fn lead(model: &Model, analysis: &Analysis) -> Vec<String> {
    let shared = || analysis.findings.iter().filter(|finding| finding.rule.is_about_sharing() && finding.accepted.is_none());
    let mut sentences: Vec<String> = shared().take(MAX_LEAD_SENTENCES - 1).map(|finding| finding.message.clone()).collect();
    let mut failures = worst_failures(model, analysis);
    let names = |finding: &Finding, failure: Element| finding.element == failure || finding.includes.iter().any(|(one, _)| *one == failure);
    failures.retain(|failure| !shared().take(sentences.len()).any(|finding| names(finding, *failure)));
    while let Some(&first) = failures.first().filter(|_| sentences.len() < MAX_LEAD_SENTENCES) {
        let (worst, mut alike) = (impact(analysis, first), Vec::new());
        failures.retain(|failure| match (first, *failure) {
            (Element::Component(_), Element::Component(one)) => {
                let other = &analysis.components[one];
                let is_alike = other.stops == worst.stops && other.delays == worst.delays;
                alike.extend(is_alike.then_some(one));
                !is_alike
            }
            _ => *failure != first,
        });
        let what = if alike.is_empty() { describe_failure(model, first) } else { list_any_of(model, &alike) };
        sentences.push(format!("If {what} fails, {}.", describe_loss(model, analysis, first)));
    }
    sentences
}

/// Says which components a flow cannot do without, given the impact of losing each.
pub fn describe_needs(model: &Model, impacts: &[Impact], flow: usize) -> Option<String> {
    let causes = |(health, verb): (FlowHealth, &str)| {
        let causes: Vec<usize> =
            (0..impacts.len()).filter(|one| model.can_fail_at_once(*one) && impacts[*one].on_flow(flow) == health).collect();
        (!causes.is_empty()).then(|| format!("It {verb} if {} fails.", list_any_of(model, &causes)))
    };
    let sentences: Vec<String> =
        [(FlowHealth::Stopped, "stops"), (FlowHealth::Delayed, "is delayed")].into_iter().filter_map(causes).collect();
    (!sentences.is_empty()).then(|| sentences.join(" "))
}

/// Returns the one line that stands for all open findings about unfilled properties.
pub fn unfilled(analysis: &Analysis) -> Option<String> {
    let is_open = |finding: &&Finding| finding.accepted.is_none();
    list_unfilled(&|what| {
        analysis.findings.iter().filter(is_open).any(|finding| matches!(finding.basis, Basis::Unfilled(other) if other == what))
    })
    .map(|list| format!("Not filled in: {list}."))
}

/// Lists the kinds of property that are missing: “timeouts and owners”.
pub(crate) fn list_unfilled(is_missing: &dyn Fn(&str) -> bool) -> Option<String> {
    let missing: Vec<String> = UNFILLED.iter().filter(|(_, what)| is_missing(what)).map(|(_, what)| (*what).to_owned()).collect();
    (!missing.is_empty()).then(|| join(&missing))
}
