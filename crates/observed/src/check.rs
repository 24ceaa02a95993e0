//! Holds a model against an observation. Only what was seen can be a finding, because not seen never means absent.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use architecture::property::Property;
use architecture::sentence::list_quoted;
use architecture::{ComponentKind, DependencyMode, Element, Model};
use serde::Serialize;

use crate::{Arrow, Observation, counted};
use declared::Declared;
use pairing::Pairing;

mod declared;
mod effect;
mod pairing;

pub use pairing::Pair;

/// Each effect takes two simulations, so only the first findings get one.
const MAX_EFFECTS: usize = 100;

/// How a model compares with what was observed.
#[derive(Debug, Serialize)]
pub struct Verdict {
    /// The number of observed arrows that concern the model.
    pub compared: usize,
    /// Those of a flow come first, then the most frequent.
    pub findings: Vec<MissingCall>,
    /// The observed names that are no component.
    pub unpaired_names: Vec<String>,
    /// The entry operations that make calls and are no flow.
    pub unpaired_operations: Vec<String>,
    /// Sentences about what could not be compared.
    pub notes: Vec<String>,
}

/// An observed arrow that the model, or one of its flows, does not have.
#[derive(Debug, Serialize)]
pub struct MissingCall {
    pub from: String,
    pub to: String,
    pub flow: Option<String>,
    /// The traces that have it, or the calls that a list gives.
    pub count: u64,
    /// The traces of the flow, or else of the file. `None` for a list.
    pub traces: Option<u64>,
    pub line: usize,
    pub column: usize,
    pub says: String,
    pub effect: Option<String>,
    pub asks: &'static str,
}

impl Verdict {
    /// A file that has nothing in common with the model proves nothing, and so does not pass.
    pub fn passes(&self) -> bool {
        self.compared > 0 && self.findings.is_empty()
    }
}

/// Finds the observed calls that a model lacks.
pub fn check(model: &Model, seen: &Observation, pairs: &[Pair]) -> Verdict {
    let pairing = Pairing::new(model, seen, pairs);
    let checker = Checker { model, seen, declared: Declared::new(model, &pairing.named), pairing };
    let compared: Vec<Arrow> = seen.arrows.keys().copied().filter(|arrow| checker.concerns_model(*arrow)).collect();
    let mut gaps: Vec<Gap> = compared.iter().flat_map(|arrow| checker.gaps(*arrow)).collect();
    gaps.sort_by_key(|gap| (gap.flow.is_none(), Reverse(gap.count), checker.title(gap.arrow.0), checker.title(gap.arrow.1)));
    let findings = gaps.iter().enumerate().map(|(nth, gap)| checker.finding(gap, nth < MAX_EFFECTS)).collect();

    let Pairing { candidates, entries, .. } = &checker.pairing;
    let unknown = seen.named_parts().into_iter().filter(|part| candidates[*part].is_empty());
    let unpaired_names: Vec<String> = unknown.map(|part| seen.parts[part].name.clone()).collect();
    let paired: BTreeSet<&usize> = entries.iter().flatten().collect();
    let mut others: Vec<_> = seen.entries.iter().enumerate().filter(|(at, one)| !paired.contains(at) && !one.arrows.is_empty()).collect();
    others.sort_by_key(|(_, entry)| Reverse(entry.traces));
    let unpaired_operations: Vec<String> = others.iter().map(|(_, entry)| seen.flow_name(entry)).collect();

    let mut notes = seen.notes.clone();
    notes.extend(pairs.iter().filter_map(|pair| checker.note_on_idle(pair)));
    notes.extend(note_on_unpaired("component", &unpaired_names));
    notes.extend(note_on_unpaired("flow", &unpaired_operations).filter(|_| !model.flows.is_empty()));
    notes.extend(seen.note_on_addresses(|part| !candidates[part].is_empty()));
    Verdict { compared: compared.len(), findings, unpaired_names, unpaired_operations, notes }
}

fn note_on_unpaired(noun: &str, names: &[String]) -> Option<String> {
    let (first, list) = (names.first()?, list_quoted(&names.iter().map(String::as_str).collect::<Vec<_>>()));
    Some(format!("The design has no {noun} for {list}. If it uses another name, add --same \"{first}=NAME\"."))
}

struct Checker<'a> {
    model: &'a Model,
    seen: &'a Observation,
    pairing: Pairing,
    declared: Declared<'a>,
}

/// A finding before it is put into words.
struct Gap {
    arrow: Arrow,
    flow: Option<usize>,
    count: u64,
    traces: u64,
}

impl Checker<'_> {
    fn title(&self, part: usize) -> &str {
        self.pairing.component[part].map_or(&self.seen.parts[part].name, |one| self.model.components[one].title())
    }

    /// A design is often about a part of what runs, so one end of the arrow must be a component that it describes itself.
    fn concerns_model(&self, (from, to): Arrow) -> bool {
        let component = |part: usize| self.pairing.component[part].map(|one| &self.model.components[one]);
        let is_described =
            |part| component(part).is_some_and(|one| one.kind != ComponentKind::External && !one.notes.is_set(Property::See));
        (is_described(from) || is_described(to)) && (!self.seen.parts[to].is_address || component(to).is_some())
    }

    fn gaps(&self, arrow: Arrow) -> Vec<Gap> {
        let (traffic, candidates) = (&self.seen.arrows[&arrow], &self.pairing.candidates);
        let may_be_message = traffic.mode != Some(DependencyMode::Call);
        let lacks = |flow| !self.declared.leads(&candidates[arrow.0], &candidates[arrow.1], may_be_message, flow);
        let mut gaps = Vec::new();
        for (flow, entries) in self.pairing.entries.iter().enumerate() {
            let entries = entries.iter().map(|entry| &self.seen.entries[*entry]);
            let count = entries.clone().filter_map(|entry| entry.arrows.get(&arrow)).sum();
            if count > 0 && lacks(Some(flow)) {
                gaps.push(Gap { arrow, flow: Some(flow), count, traces: entries.map(|entry| entry.traces).sum() });
            }
        }
        if gaps.is_empty() && lacks(None) {
            gaps.push(Gap { arrow, flow: None, count: traffic.count, traces: self.seen.traces });
        }
        gaps
    }

    fn finding(&self, &Gap { arrow, flow, count, traces }: &Gap, has_effect: bool) -> MissingCall {
        let (model, ends) = (self.model, [arrow.0, arrow.1]);
        let [caller, target] = ends.map(|part| self.title(part));
        let name = |part: usize| self.pairing.component[part].map_or(&self.seen.parts[part].name, |one| &model.components[one].name);
        let [from, to] = ends.map(|part| name(part).clone());
        let component = ends.iter().find_map(|part| self.pairing.component[*part]).map_or(Element::System, Element::Component);
        let place = model.notes(flow.map_or(component, Element::Flow)).span;
        let effect = if has_effect { self.effect(arrow, flow) } else { None };
        let verb = if self.seen.mode(arrow) == DependencyMode::Call { "calls" } else { "sends to" };
        let often = if traces == 0 { counted(count, "time") } else { format!("in {count} of {}", counted(traces, "trace")) };
        let flow = flow.map(|flow| model.flows[flow].name.clone());
        let says = match &flow {
            Some(flow) => format!("“{flow}” also {verb} “{target}”, {often}, from “{caller}”."),
            None => format!("“{caller}” also {verb} “{target}”, {often}."),
        };
        let (traces, asks) = ((traces > 0).then_some(traces), "Needed, or is there a fallback?");
        MissingCall { from, to, flow, count, traces, line: place.line, column: place.column, says, effect, asks }
    }

    fn note_on_idle(&self, pair: &Pair) -> Option<String> {
        let (model, seen, Pair { observed, designed }) = (self.model, self.seen, pair);
        let is_used = seen.parts.iter().any(|part| model.components.iter().any(|component| pair.joins_part(part, component)))
            || seen.entries.iter().any(|entry| model.flows.iter().any(|flow| pair.joins_entry(seen, entry, flow)));
        (!is_used).then(|| format!("--same matches nothing: “{observed}” must be in the observed file, and “{designed}” in the design."))
    }
}
