//! What a report leads with: what flows share, and whose failure hurts most. And what it folds away.

use crate::analysis::Analysis;
use crate::delivery::may_lose;
use crate::finding::{Basis, Finding, OUT_OF_SCOPE, UNFILLED};
use crate::graph::largest_first;
use crate::loss::{FlowHealth, Impact};
use crate::sentence::{agree, describe_effect, describe_impact, join, list_any_of, list_failures};
use crate::{Element, Model};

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
    let shared = || analysis.findings.iter().filter(|finding| finding.is_leading() && finding.accepted.is_none());
    let (mut sentences, mut failures) = (Vec::new(), worst_failures(model, analysis));
    // The flows that the last finding says stop.
    let mut said: &[usize] = &[];
    for finding in shared().take(MAX_LEAD_SENTENCES - 1) {
        if !said.is_empty() && finding.flows == said {
            continue;
        }
        let mentions = |failure: &mut Element| finding.element == *failure || finding.includes.iter().any(|(one, _)| one == failure);
        let named: Vec<Element> = failures.extract_if(.., mentions).collect();
        // A group's message describes its worst component.
        let described = named.iter().find(|one| named.len() == 1 || matches!(one, Element::Component(_)));
        said = described.map_or(&[], |failure| &impact(analysis, *failure).stops);
        sentences.push(finding.message.clone());
    }
    let has_effect =
        |failure, stops: &[usize], delays: &[usize]| impact(analysis, failure).stops == stops && impact(analysis, failure).delays == delays;
    let again = take_alike(&mut failures, &|failure| has_effect(failure, said, &[]));
    if !again.is_empty() {
        sentences.push(format!("The same {} if {} fails.", agree(said.len(), "flow stops", "flows stop"), list_failures(model, &again)));
    }
    while let Some(&first) = failures.first().filter(|_| sentences.len() < MAX_LEAD_SENTENCES) {
        let Impact { stops, delays, .. } = impact(analysis, first);
        let losses = |failure| delays.iter().map(move |flow| may_lose(model, *flow, failure));
        let alike = take_alike(&mut failures, &|failure| has_effect(failure, stops, delays) && losses(failure).eq(losses(first)));
        sentences.push(format!("If {} fails, {}.", list_failures(model, &alike), describe_loss(model, analysis, alike[0])));
    }
    // Otherwise the parts that are left out would look harmless.
    if let Some(last) = sentences.last_mut().filter(|_| !failures.is_empty()) {
        last.push_str(" Other parts can stop or delay a flow too.");
    }
    sentences
}

/// Removes the failures with the same effect and returns them. Zones come last, so that “zone” is not read as applying to all.
fn take_alike(failures: &mut Vec<Element>, is_alike: &dyn Fn(Element) -> bool) -> Vec<Element> {
    let (mut components, zones): (Vec<_>, Vec<_>) =
        failures.extract_if(.., |one| is_alike(*one)).partition(|one| matches!(one, Element::Component(_)));
    components.extend(zones);
    components
}

/// Says which components a flow cannot do without, given the impact of losing each.
pub fn describe_needs(model: &Model, impacts: &[Impact], flow: usize) -> Option<String> {
    let causes = |health| (0..impacts.len()).filter(move |one| model.can_fail_at_once(*one) && impacts[*one].on_flow(flow) == health);
    let (losses, delays): (Vec<usize>, _) = causes(FlowHealth::Delayed).partition(|one| may_lose(model, flow, Element::Component(*one)));
    let effects = [(causes(FlowHealth::Stopped).collect(), "stops"), (delays, "is delayed"), (losses, "is delayed or lost")];
    let effects = effects.iter().filter(|(causes, _)| !causes.is_empty());
    let sentences: Vec<String> = effects.map(|(causes, verb)| format!("It {verb} if {} fails.", list_any_of(model, causes))).collect();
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
    let missing: Vec<String> =
        UNFILLED.iter().map(|(_, what)| *what).chain([OUT_OF_SCOPE]).filter(|what| is_missing(what)).map(str::to_owned).collect();
    (!missing.is_empty()).then(|| join(&missing))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_lead_says_each_effect_once() {
        let lead_of = |lines: &str| {
            let model = crate::parse::parse_model(&format!("```architecture\nzone eu\nservice db replicas 2 in eu\n{lines}")).model;
            lead(&model, &Analysis::new(&model)).join(" ")
        };
        assert_eq!(lead_of("flow \"Buy\" user -> db"), "If “db” or zone “eu” fails, “Buy” stops.");
        assert_eq!(
            lead_of("flow \"Buy\" a -> db\nflow \"Read\" b -> db"),
            "Every flow needs “db”. The same flows stop if zone “eu” fails. If “a” fails, “Buy” stops. Other parts can stop or delay a flow too."
        );
    }
}
