//! The JSON report of a model. `docs/architecture-reference.md` describes each field. Fields may be added but never renamed.

use std::collections::BTreeMap;

use serde::Serialize;

use crate::analysis::Analysis;
use crate::attributes::Attributes;
use crate::loss::Impact;
use crate::parse::{ParseError, ParsedModel};
use crate::property::{Property, Value};
use crate::question::Answer;
use crate::recovery::Recovery;
use crate::{DependencyMode, Element, Model};

/// A model with its analysis. Elements are referred to by name, never by index.
#[derive(Serialize)]
pub struct Report<'a> {
    pub system: &'a str,
    pub properties: &'a BTreeMap<Property, Value>,
    pub zones: Vec<ZoneReport<'a>>,
    pub components: Vec<ComponentReport<'a>>,
    pub dependencies: Vec<DependencyReport<'a>>,
    pub flows: Vec<FlowReport<'a>>,
    pub findings: Vec<FindingReport<'a>>,
    pub problems: &'a [ParseError],
}

#[derive(Serialize)]
pub struct ZoneReport<'a> {
    pub name: &'a str,
    pub label: Option<&'a str>,
    pub line: usize,
    pub properties: &'a BTreeMap<Property, Value>,
    pub loss: Loss<'a>,
}

#[derive(Serialize)]
pub struct ComponentReport<'a> {
    pub name: &'a str,
    pub kind: &'static str,
    pub label: Option<&'a str>,
    pub technology: Option<&'a str>,
    pub line: usize,
    pub properties: &'a BTreeMap<Property, Value>,
    pub loss: Loss<'a>,
    /// What a restore takes and loses, if it has a backup.
    pub recovery: Option<String>,
}

#[derive(Serialize)]
pub struct DependencyReport<'a> {
    pub from: &'a str,
    pub any_of: Vec<&'a str>,
    pub waits: bool,
    pub protocol: Option<&'a str>,
    pub line: usize,
    pub properties: &'a BTreeMap<Property, Value>,
}

#[derive(Serialize)]
pub struct FlowReport<'a> {
    pub name: &'a str,
    pub steps: Vec<&'a str>,
    /// Each as its start and its target.
    pub arrows: Vec<[&'a str; 2]>,
    pub line: usize,
    pub properties: &'a BTreeMap<Property, Value>,
    pub availability: AvailabilityReport<'a>,
}

/// `at_least` and `at_most` are fractions from 0 to 1.
#[derive(Serialize)]
pub struct AvailabilityReport<'a> {
    pub at_least: f64,
    pub at_most: f64,
    /// The least and the most for being accepted, if some of the work happens later.
    pub accepted: Option<(f64, f64)>,
    pub unknown: Vec<&'a str>,
    pub minutes_a_month: BTreeMap<String, f64>,
    /// The same for zones and takeovers.
    pub other_minutes_a_month: BTreeMap<String, f64>,
}

#[derive(Serialize)]
pub struct Loss<'a> {
    pub down: usize,
    pub degraded: usize,
    pub stops: Vec<&'a str>,
    pub delays: Vec<&'a str>,
}

#[derive(Serialize)]
pub struct FindingReport<'a> {
    pub id: &'static str,
    pub severity: &'static str,
    pub practice: &'static str,
    pub title: &'static str,
    pub element: String,
    pub line: usize,
    pub column: usize,
    pub says: &'a str,
    pub why: &'static str,
    pub mend: &'static str,
    /// The elements whose findings it stands for.
    pub includes: Vec<String>,
    pub accepted: Option<&'a str>,
    /// What it asks, if it is a note that rests on silence.
    pub question: Option<QuestionReport<'a>>,
}

#[derive(Serialize)]
pub struct QuestionReport<'a> {
    pub asks: &'a str,
    /// The component that it is about, or at which its arrow or flow starts.
    pub component: &'a str,
    /// The component, dependency or flow whose line takes the answer.
    pub element: String,
    pub answers: Vec<Answer>,
}

impl<'a> Report<'a> {
    pub fn new(parsed: &'a ParsedModel, analysis: &'a Analysis) -> Self {
        let ParsedModel { model, problems } = parsed;
        Self {
            system: &model.system.name,
            properties: &model.system.notes.values,
            zones: model.zones.iter().zip(&analysis.zones).map(|(zone, impact)| ZoneReport::new(model, zone, impact)).collect(),
            components: model
                .components
                .iter()
                .zip(&analysis.components)
                .map(|(component, impact)| ComponentReport::new(model, component, impact))
                .collect(),
            dependencies: model.dependencies.iter().map(|dependency| DependencyReport::new(model, dependency)).collect(),
            flows: model.flows.iter().zip(&analysis.flows).map(|(flow, availability)| FlowReport::new(model, flow, availability)).collect(),
            findings: analysis.findings.iter().map(|finding| FindingReport::new(model, finding)).collect(),
            problems,
        }
    }
}

fn names<'a>(model: &'a Model, components: &[usize]) -> Vec<&'a str> {
    components.iter().map(|component| model.components[*component].name.as_str()).collect()
}

impl<'a> ZoneReport<'a> {
    fn new(model: &'a Model, zone: &'a crate::Zone, impact: &Impact) -> Self {
        Self {
            name: &zone.name,
            label: zone.label.as_deref(),
            line: zone.notes.span.line,
            properties: &zone.notes.values,
            loss: Loss::new(model, impact),
        }
    }
}

impl<'a> ComponentReport<'a> {
    fn new(model: &'a Model, component: &'a crate::Component, impact: &Impact) -> Self {
        let crate::Component { name, kind, label, technology, notes: Attributes { span, values, .. } } = component;
        let (label, technology) = (label.as_deref(), technology.as_deref());
        let recovery = Recovery::new(&component.notes).map(|recovery| recovery.describe());
        Self { name, kind: kind.as_str(), label, technology, line: span.line, properties: values, loss: Loss::new(model, impact), recovery }
    }
}

impl<'a> DependencyReport<'a> {
    fn new(model: &'a Model, dependency: &'a crate::Dependency) -> Self {
        let crate::Dependency { from, to, mode, protocol, notes: Attributes { span, values, .. } } = dependency;
        let (from, any_of) = (&model.components[*from].name, names(model, to));
        Self { from, any_of, waits: *mode == DependencyMode::Call, protocol: protocol.as_deref(), line: span.line, properties: values }
    }
}

impl<'a> FlowReport<'a> {
    fn new(model: &'a Model, flow: &'a crate::Flow, availability: &crate::availability::Availability) -> Self {
        let crate::Flow { name, steps, hops, notes: Attributes { span, values, .. }, .. } = flow;
        let minutes = |of_components: bool| {
            let causes = availability.downtime.iter().filter(|(cause, _)| matches!(cause, Element::Component(_)) == of_components);
            causes.map(|(cause, cost)| (model.name(*cause), *cost)).collect()
        };
        let availability = AvailabilityReport {
            at_least: availability.at_least,
            at_most: availability.at_most,
            accepted: availability.accepted,
            unknown: names(model, &availability.unknown),
            minutes_a_month: minutes(true),
            other_minutes_a_month: minutes(false),
        };
        let arrows =
            hops.iter().map(|hop| [model.dependencies[hop.dependency].from, hop.to].map(|end| model.components[end].name.as_str()));
        Self { name, steps: names(model, steps), arrows: arrows.collect(), line: span.line, properties: values, availability }
    }
}

impl<'a> Loss<'a> {
    fn new(model: &'a Model, impact: &Impact) -> Self {
        let names = |flows: &[usize]| flows.iter().map(|flow| model.flows[*flow].name.as_str()).collect();
        Self { down: impact.down, degraded: impact.degraded, stops: names(&impact.stops), delays: names(&impact.delays) }
    }
}

impl<'a> FindingReport<'a> {
    fn new(model: &'a Model, finding: &'a crate::finding::Finding) -> Self {
        let crate::finding::Finding { rule, element, message: says, severity, fix, includes, accepted, .. } = finding;
        let span = model.notes(*element).span;
        Self {
            id: rule.id,
            severity: severity.as_str(),
            practice: rule.practice(),
            title: rule.title,
            element: model.name(*element),
            line: span.line,
            column: span.column,
            says,
            why: rule.why,
            mend: fix,
            includes: includes.iter().map(|(element, _)| model.name(*element)).collect(),
            accepted: accepted.as_ref().map(|acceptance| acceptance.reason.as_str()),
            question: finding.question().map(|question| QuestionReport {
                asks: &question.asks,
                component: &model.components[question.component(model)].name,
                element: model.name(question.about),
                answers: question.answers(),
            }),
        }
    }
}
