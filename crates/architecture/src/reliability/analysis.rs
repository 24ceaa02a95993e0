//! The analysis of a model: blast radius, availability and findings.
//!
//! It derives what each component needs (`faults`), which of those needs count for each flow (`walk`), the availability of each flow
//! (`availability`), and then the findings (`rules`). The crate does no I/O, so the editor can run it in a web worker. Tests compare its
//! figures with an independent simulation and with worked cases, and record its errors on twenty real systems.

use std::cmp::Reverse;

use crate::attributes::Acceptance;
use crate::availability::Availability;
use crate::calls::Calls;
use crate::faults::FaultGraph;
use crate::finding::{Finding, Severity};
use crate::loss::{DependencyGraph, Impact};
use crate::span::Span;
use crate::watchers::{self, Watcher};
use crate::{Model, question, rules};

/// The rules that need `used-for` or `rolled-out`. An author can know and accept such a risk without declaring either.
const ACCEPTABLE_WITHOUT_FINDING: [&str; 2] = ["F115", "F119"];

/// The data that is computed once and shared by all rules.
pub struct RuleInput<'a> {
    pub model: &'a Model,
    pub graph: DependencyGraph<'a>,
    pub(crate) calls: Calls,
    /// The impact of losing each component.
    pub components: Vec<Impact>,
    /// The impact of losing each zone.
    pub zones: Vec<Impact>,
    /// The availability of each flow.
    pub flows: Vec<Availability>,
    pub(crate) watchers: Vec<Watcher>,
    /// Whether the components are placed in more than one zone.
    pub(crate) has_several_places: bool,
    /// For each flow, whether the same holds for the components that it cannot do without.
    pub(crate) is_spread: Vec<bool>,
}

/// The result of analysing a model.
#[derive(Default)]
pub struct Analysis {
    /// The impact of losing each component.
    pub components: Vec<Impact>,
    /// The impact of losing each zone.
    pub zones: Vec<Impact>,
    /// The availability of each flow.
    pub flows: Vec<Availability>,
    /// The components that one failure can take down, because they have no spare replica.
    pub without_spare: Vec<usize>,
    /// Whether the model was too large to follow every failure to its end.
    pub is_incomplete: bool,
    /// The worst first: by severity, then by the number of flows concerned, then by position in the text. Questions are the first notes,
    /// and their topics take turns.
    pub findings: Vec<Finding>,
    /// Acceptances that match no finding.
    pub unused_acceptances: Vec<Acceptance>,
}

impl<'a> RuleInput<'a> {
    pub fn new(model: &'a Model) -> Self {
        let graph = DependencyGraph::new(model);
        let (components, zones) = graph.impacts();
        let flows = (0..model.flows.len()).map(|flow| Availability::compute(&graph, flow)).collect();
        let spans_zones = |counts: &dyn Fn(&Impact) -> bool| {
            let counted = graph.faults.replicas.iter().zip(&components).filter(|(_, impact)| counts(impact));
            let mut places = counted.flat_map(|(replicas, _)| &replicas.zones);
            places.next().is_some_and(|first| places.any(|other| other != first))
        };
        let has_several_places = spans_zones(&|_| true);
        let is_spread = (0..model.flows.len()).map(|flow| spans_zones(&|impact| impact.stops.binary_search(&flow).is_ok())).collect();
        Self {
            watchers: watchers::find(&graph, &components),
            components,
            zones,
            flows,
            has_several_places,
            is_spread,
            calls: Calls::new(&graph),
            model,
            graph,
        }
    }

    pub(crate) fn faults(&self) -> &FaultGraph<'a> {
        &self.graph.faults
    }

    /// Returns whether the failure of one replica takes a component down.
    pub(crate) fn has_no_spare(&self, component: usize) -> bool {
        let replicas = &self.faults().replicas[component];
        replicas.count == replicas.needed && !replicas.is_role && !self.model.is_hosted(component) && self.model.can_fail_at_once(component)
    }
}

impl Analysis {
    /// Analyses a model.
    pub fn new(model: &Model) -> Self {
        let input = RuleInput::new(model);
        let mut findings: Vec<Finding> = rules::all().flat_map(|rule| rule.findings(&input)).collect();
        crate::corrections::soften_errors(model, &mut findings);
        findings.sort_by_key(|finding| {
            // A store is harder to add a spare to than a service, and what lies deeper takes more with it.
            let about = finding.question().map(|question| question.component(model));
            let depth = about.map(|one| (model.components[one].kind.is_source_of_truth(), input.components[one].down));
            let sharing = finding.is_leading().then_some(finding.rule.id);
            let place = finding.question().map_or((finding.rank(), None), |question| (Severity::Note as u8, Some(question.topic)));
            (place, finding.rank(), Reverse((sharing, finding.flows.len(), depth)), model.notes(finding.element).span.from)
        });
        question::take_turns(&mut findings);

        let mut used: Vec<Span> = findings.iter().filter_map(|finding| Some(finding.accepted.as_ref()?.span)).collect();
        used.sort_unstable();
        let mut unused_acceptances: Vec<Acceptance> = Vec::new();
        let acceptances = model.elements().flat_map(|element| &model.notes(element).accepted);
        for acceptance in acceptances.filter(|one| !ACCEPTABLE_WITHOUT_FINDING.contains(&one.rule.as_str())) {
            // A line that declares several elements gives its acceptances to each of them.
            if let Err(place) = used.binary_search(&acceptance.span) {
                used.insert(place, acceptance.span);
                unused_acceptances.push(acceptance.clone());
            }
        }
        let without_spare = (0..model.components.len()).filter(|component| input.has_no_spare(*component)).collect();
        let is_incomplete = input.graph.is_incomplete();
        let RuleInput { components, zones, flows, .. } = input;
        Self { components, zones, flows, without_spare, is_incomplete, findings, unused_acceptances }
    }
}

#[cfg(test)]
mod tests;
