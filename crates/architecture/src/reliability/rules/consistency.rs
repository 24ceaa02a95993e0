//! Rules for practice 2, "Choose consistency and availability": stale reads, lost and conflicting writes.

use super::failure::is_pair;
use super::recovery::sources_of;
use super::{group_on_system, program_of};
use crate::analysis::RuleInput;
use crate::calls::is_call;
use crate::finding::{Findings, Rule, Severity};
use crate::graph::distinct;
use crate::property::Property;
use crate::question::{Choices, Topic};
use crate::sentence::{describe_effect, list_components};
use crate::{Component, ComponentKind, Element};

pub const RULES: &[Rule] = &[
    Rule {
        id: "F201",
        severity: Severity::Note,
        title: "No stated guarantees",
        why: "Without stated guarantees, everyone codes against their own assumptions.",
        fix: "Add consistency strong or consistency eventual. For a queue, add its guarantee, such as delivery at-least-once.",
        source: "M. Kleppmann, Designing Data-Intensive Applications, 2017, ch. 9",
        find: missing_guarantees,
    },
    Rule {
        id: "F202",
        severity: Severity::Error,
        title: "May read stale data",
        why: "Copies lag behind, so a read can show money that is already spent or a permission that was revoked.",
        fix: "Read from the store that receives the writes, or use consistency eventual if stale data is acceptable.",
        source: "M. Kleppmann, Designing Data-Intensive Applications, 2017, ch. 5, “Problems with Replication Lag”",
        find: stale_reads,
    },
    Rule {
        id: "F204",
        severity: Severity::Warning,
        title: "Store with several writers",
        why: "Writers that do not know each other's rules overwrite each other's changes.",
        fix: "Let one component do all the writing, and have the others call it.",
        source: "M. Kleppmann, Designing Data-Intensive Applications, 2017, ch. 7, “Preventing Lost Updates”",
        find: several_writers,
    },
    Rule {
        id: "F205",
        severity: Severity::Error,
        title: "No majority after one failure",
        why: "A strongly consistent store works only while more than half of its replicas can reach each other.",
        fix: "Spread an odd number of replicas across three zones. If one is active and a standby takes over, say how quickly: takeover 1m.",
        source: "S. Gilbert and N. Lynch, “Brewer's Conjecture”, 2002",
        find: without_majority,
    },
    Rule {
        id: "F208",
        severity: Severity::Note,
        title: "A takeover may lose writes",
        why: "A copy that is sent changes without waiting is always a moment behind.",
        fix: "Wait for the standby before confirming a write, or accept the finding and say how much may be lost.",
        source: "M. Kleppmann, Designing Data-Intensive Applications, 2017, ch. 5, “Handling Node Outages”",
        find: lossy_takeovers,
    },
];

const STALE: Choices = &[("Yes", "consistency eventual"), ("No, it needs the latest", "consistency strong")];
const STANDBY: Choices = &[("No, writes wait for the standby", "standby-copy sync"), ("Yes, the last ones", "standby-copy async")];
const TAKEOVER: Choices = &[("Yes, within a minute", "takeover 1m"), ("No, both must work", "needs 2")];

fn missing_guarantees(input: &RuleInput, findings: &mut Findings) {
    for (one, store) in input.model.components.iter().enumerate() {
        let (property, what) = match store.kind {
            ComponentKind::Database | ComponentKind::Storage => (Property::Consistency, "which consistency it guarantees"),
            ComponentKind::Queue => (Property::Delivery, "which delivery guarantee it offers"),
            _ => continue,
        };
        if !store.notes.is_set(property) && input.model.is_ours(one) {
            findings.add(Element::Component(one), format!("“{}” does not say {what}.", store.title()));
        }
    }
    group_on_system(input, findings, "do not say what they guarantee");
}

fn stale_reads(input: &RuleInput, findings: &mut Findings) {
    let (components, sources) = (&input.model.components, sources_of(input));
    let lags = |store: &&Component| store.kind == ComponentKind::Cache || store.notes.word(Property::Consistency) == Some("eventual");
    for (number, read) in input.model.dependencies.iter().enumerate() {
        let store = read.to.iter().map(|to| &components[*to]).find(lags);
        if let (Some("strong"), Some(store)) = (read.notes.word(Property::Consistency), store) {
            let message = format!("“{}” needs the latest data, which “{}” cannot guarantee.", components[read.from].title(), store.title());
            findings.add(Element::Dependency(number), message);
        }
        let [copy] = read.to[..] else { continue };
        let is_silent = !read.notes.is_set(Property::Consistency) && !read.notes.is_set(Property::Writes);
        let may_lag =
            components[copy].kind == ComponentKind::Database && components[copy].notes.word(Property::Consistency) != Some("strong");
        let flows = &input.components[copy].stops;
        let is_awaited = is_call(input.faults(), number) && !flows.is_empty() && !input.components[read.from].stops.is_empty();
        if let Some(source) = sources[copy].first().filter(|_| is_silent && may_lag && is_awaited) {
            let [reader, copy, source] = [read.from, copy, *source].map(|one| components[one].title());
            let (element, message) =
                (Element::Dependency(number), format!("When “{copy}” lags behind “{source}”, “{reader}” misses what was just written."));
            let finding = findings.add(element, message).concerns(flows);
            finding.severity = if store.is_some() { Severity::Error } else { Severity::Note };
            finding.ask(Topic::StaleRead, element, format!("Can “{reader}” work with outdated data from “{copy}”?"), STALE);
        }
    }
}

/// Processes of one program know each other's rules, so they count as one writer.
fn several_writers(input: &RuleInput, findings: &mut Findings) {
    let model = input.model;
    let mut is_called = vec![false; model.components.len()];
    for (_, call) in model.dependencies.iter().enumerate().filter(|(number, _)| is_call(input.faults(), *number)) {
        call.to.iter().for_each(|to| is_called[*to] = true);
    }
    let mut writers = vec![Vec::new(); model.components.len()];
    for write in model.dependencies.iter().filter(|dependency| dependency.notes.is_set(Property::Writes)) {
        let program = program_of(input, write.from);
        let program = input.faults().guests[program].map_or(program, |guest| program_of(input, guest.host));
        for to in &write.to {
            writers[*to].push(program);
        }
    }
    for (number, (store, writers)) in model.components.iter().zip(writers.into_iter().map(distinct)).enumerate() {
        let is_apart = |writer: &usize| input.faults().hosts[*writer].is_none_or(|host| writers.binary_search(&host).is_err());
        let writers: Vec<usize> = writers.iter().copied().filter(is_apart).collect();
        if store.kind.is_source_of_truth() && writers.len() > 1 {
            let finding =
                findings.add(Element::Component(number), format!("{} write to “{}”.", list_components(model, &writers), store.title()));
            // Files are written whole, and the steps of one flow, or a service and its background job, are designed together.
            let take_turns = model.flows.iter().any(|flow| writers.iter().all(|writer| flow.steps.contains(writer)));
            let has_own_job =
                matches!(writers[..], [one, other] if is_called[one] != is_called[other] && model.owner(one) == model.owner(other));
            if take_turns || has_own_job || store.kind == ComponentKind::Storage {
                finding.severity = Severity::Note;
            }
        }
    }
}

fn without_majority(input: &RuleInput, findings: &mut Findings) {
    let (model, faults) = (input.model, input.faults());
    for (number, (store, impact)) in model.components.iter().zip(&input.components).enumerate().filter(|(_, (_, one))| one.affects_flows())
    {
        let (replicas, name, element) = (&faults.replicas[number], store.title(), Element::Component(number));
        let zones = distinct(replicas.zones.clone());
        let fatal = zones.iter().filter(|zone| faults.nodes[number].struck_by.contains(&(model.components.len() + **zone)));
        let fatal: Vec<String> = fatal.map(|zone| format!("“{}”", model.zones[*zone].title())).collect();
        let effect = || describe_effect(model, &impact.stops, &impact.delays);
        let message = if !model.needs_majority(number) {
            let is_unchecked =
                store.notes.is_set(Property::Takeover) && store.kind.is_source_of_truth() && !faults.has_failover_needs(number);
            if let ([one, other], true) = (&zones[..], is_unchecked) {
                let (one, other) = (model.zones[*one].title(), model.zones[*other].title());
                let message = format!(
                    "If “{one}” and “{other}” cannot reach each other, the standby of “{name}” may take over while the other still writes."
                );
                findings
                    .add(element, message)
                    .advise(Severity::Note, "Say what decides between them, in a third zone: db -> etcd failover.");
            }
            continue;
        } else if is_pair(input, number) {
            format!("“{name}” is strongly consistent, so without a takeover it needs both of its replicas. If one fails, {}.", effect())
        } else if zones.len() > 1 && !fatal.is_empty() {
            format!(
                "If zone {} fails or is cut off, “{name}” has no majority of its {} replicas, so {}.",
                fatal.join(" or "),
                replicas.count,
                effect()
            )
        } else {
            continue;
        };
        let finding = findings.add(element, message).concerns(&impact.stops);
        finding.severity = if impact.stops.is_empty() { Severity::Warning } else { Severity::Error };
        if is_pair(input, number) {
            finding.ask(Topic::Takeover, element, format!("Does a standby of “{name}” take over?"), TAKEOVER);
        }
    }
}

fn lossy_takeovers(input: &RuleInput, findings: &mut Findings) {
    let (model, sources) = (input.model, sources_of(input));
    let mut report = |element: Element, store: usize, standby: &str, flows: &[usize]| {
        let name = model.components[store].title();
        let message = format!("If {standby} takes over, the last writes to “{name}” may be lost.");
        let asks = format!("Are confirmed writes to “{name}” lost when {standby} takes over?");
        let topic = if element == Element::Component(store) { Topic::Takeover } else { Topic::PromotedCopy };
        findings.probe(element, message, flows, (topic, Element::Component(store), asks), (Property::StandbyCopy, STANDBY));
    };
    for (number, write) in model.dependencies.iter().enumerate().filter(|(_, dependency)| dependency.notes.is_set(Property::Writes)) {
        let source_of = |copy: &usize| Some((*copy, *sources[*copy].iter().find(|source| write.to.contains(source))?));
        if let Some((copy, source)) = write.to.iter().find_map(source_of) {
            report(Element::Dependency(number), source, &list_components(model, &[copy]), &input.components[write.from].stops);
        }
    }
    for (one, Component { kind, notes, .. }) in model.components.iter().enumerate() {
        let may_lag = notes.is_set(Property::Takeover) && notes.word(Property::Consistency) != Some("strong");
        if *kind == ComponentKind::Database && may_lag && input.components[one].affects_flows() {
            report(Element::Component(one), one, "its standby", &input.components[one].stops);
        }
    }
}
