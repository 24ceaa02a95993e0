//! Rules for practice 2, "Choose consistency and availability": stale reads, duplicate messages and conflicting writes.

use super::super::analysis::RuleInput;
use super::super::faults::Role;
use super::super::finding::{Answer, Findings, Rule, Severity};
use super::super::graph::distinct;
use super::super::property::Property;
use super::super::sentence::{describe_effect, list_components, list_elements};
use super::super::{Component, ComponentKind, DependencyMode, Element};
use super::failure::is_pair;
use super::recovery::sources_of;
use super::{group_on_system, program_of};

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
        id: "F203",
        severity: Severity::Warning,
        title: "Message may be processed twice",
        why: "At-least-once delivery sometimes delivers twice, which can mean a second e-mail or a second charge.",
        fix: "Have the receiver detect duplicates by a key, then mark it idempotent.",
        source: "P. Helland, “Idempotence Is Not a Medical Condition”, 2012",
        find: duplicate_messages,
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

const IDEMPOTENT: &[Answer] = &[Answer { label: "Yes", words: "idempotent" }, Answer { label: "No", words: "idempotent none" }];

const TAKEOVER: &[Answer] =
    &[Answer { label: "Yes, within a minute", words: "takeover 1m" }, Answer { label: "No, both must work", words: "needs 2" }];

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
    let components = &input.model.components;
    let lags = |store: &&Component| store.kind == ComponentKind::Cache || store.notes.word(Property::Consistency) == Some("eventual");
    for (number, read) in input.model.dependencies.iter().enumerate() {
        let store = read.to.iter().map(|to| &components[*to]).find(lags);
        if let (Some("strong"), Some(store)) = (read.notes.word(Property::Consistency), store) {
            let message = format!("“{}” needs the latest data, which “{}” cannot guarantee.", components[read.from].title(), store.title());
            findings.add(Element::Dependency(number), message);
        }
    }
}

/// It is an error if the receiver handles payments. Most other duplicates are only a nuisance.
fn duplicate_messages(input: &RuleInput, findings: &mut Findings) {
    let model = input.model;
    let components = &model.components;
    let is_harmed = |to: &&usize| {
        components[**to].kind == ComponentKind::Service && model.is_ours(**to) && !components[**to].notes.is_set(Property::Idempotent)
    };
    for (number, delivery) in model.dependencies.iter().enumerate() {
        let queue = &components[delivery.from];
        let repeats = queue.kind == ComponentKind::Queue && queue.notes.word(Property::Delivery) == Some("at-least-once");
        // A queue also calls what it needs itself, such as a coordinator.
        let delivers = || delivery.mode == DependencyMode::Send || input.graph.walks.iter().any(|walk| walk.roles[number] == Role::Later);
        if let Some(to) = delivery.to.iter().find(is_harmed).filter(|_| repeats && delivers()) {
            let effects = || input.faults().outgoing[*to].iter().map(|effect| &model.dependencies[*effect]);
            let holds_money = |store: &usize| components[*store].notes.words(Property::Data).iter().any(|class| class == "payment");
            let severity = if effects().flat_map(|effect| &effect.to).any(holds_money) { Severity::Error } else { Severity::Warning };
            let effect = effects().find(|effect| components[effect.to[0]].kind == ComponentKind::External);
            let effect = effect.or_else(|| effects().find(|effect| effect.notes.is_set(Property::Writes)));
            let effect = effect.map(|effect| format!(", so {} may get it twice", list_components(model, &effect.to)));
            let (name, effect) = (components[*to].title(), effect.unwrap_or_default());
            let message = format!("“{}” may deliver a message twice, and “{name}” is not marked idempotent{effect}.", queue.title());
            let finding = findings.add(Element::Dependency(number), message);
            finding.severity = severity;
            if !components[*to].notes.is_none(Property::Idempotent) {
                finding.ask(*to, format!("Can “{name}” safely receive a message twice?"), IDEMPOTENT);
            }
        }
    }
    let consumer = |delivery| {
        let Element::Dependency(delivery) = delivery else { return None };
        model.dependencies[delivery].to.iter().find(is_harmed).map(|to| program_of(input, *to))
    };
    findings.group(
        2,
        &|delivery| consumer(delivery).filter(|one| model.is_ours(*one)).map(Element::Component),
        &|program, deliveries, _| {
            let deliveries = list_elements(model, deliveries);
            format!(
                "{deliveries} may deliver a message twice, and the code of “{}” that receives them is not marked idempotent.",
                model.title(program)
            )
        },
    );
}

/// Processes of one program know each other's rules, so they count as one writer.
fn several_writers(input: &RuleInput, findings: &mut Findings) {
    let model = input.model;
    let mut writers = vec![Vec::new(); model.components.len()];
    for write in model.dependencies.iter().filter(|dependency| dependency.notes.is_set(Property::Writes)) {
        for to in &write.to {
            writers[*to].push(program_of(input, write.from));
        }
    }
    for (number, (store, writers)) in model.components.iter().zip(writers.into_iter().map(distinct)).enumerate() {
        if store.kind.is_source_of_truth() && writers.len() > 1 {
            findings.add(Element::Component(number), format!("{} write to “{}”.", list_components(model, &writers), store.title()));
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
            finding.ask(number, format!("Does a standby of “{name}” take over?"), TAKEOVER);
        }
    }
}

fn lossy_takeovers(input: &RuleInput, findings: &mut Findings) {
    let (model, sources) = (input.model, sources_of(input));
    for (number, write) in model.dependencies.iter().enumerate().filter(|(_, dependency)| dependency.notes.is_set(Property::Writes)) {
        let source_of = |copy: &usize| Some((*copy, *sources[*copy].iter().find(|source| write.to.contains(source))?));
        if let Some((copy, source)) = write.to.iter().find_map(source_of) {
            let (copy, source) = (model.components[copy].title(), model.components[source].title());
            findings.add(Element::Dependency(number), format!("If “{copy}” takes over, the last writes to “{source}” may be lost."));
        }
    }
}
