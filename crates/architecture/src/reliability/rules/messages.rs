//! Rules about queues: messages that come twice, always fail, or are never sent.

use super::{affected_flows, program_of};
use crate::analysis::RuleInput;
use crate::faults::Role;
use crate::finding::{Findings, Rule, Severity};
use crate::graph::distinct;
use crate::property::Property;
use crate::question::{Choices, Topic};
use crate::sentence::{list_components, list_elements, list_flows};
use crate::{ComponentKind, DependencyMode, Element};

pub const RULES: &[Rule] = &[
    Rule {
        id: "F118",
        severity: Severity::Warning,
        title: "Failing message holds up the queue",
        why: "A message that can never be processed keeps its consumers from all the others.",
        fix: "Set it aside after a few attempts, and alert: on-failure dead-letter.",
        source: "G. Hohpe and B. Woolf, Enterprise Integration Patterns, 2003, “Dead Letter Channel”",
        find: failing_messages,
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
        id: "F209",
        severity: Severity::Warning,
        title: "Stored but never sent",
        why: "No transaction covers both a database and a queue.",
        fix: "Store the message with the data, and send it from there: dual-writes outbox.",
        source: "M. Kleppmann, Designing Data-Intensive Applications, 2017, ch. 11, “Keeping Systems in Sync”",
        find: dual_writes,
    },
];

const IDEMPOTENT: Choices = &[("Yes", "idempotent"), ("No", "idempotent none")];
const DELIVERIES: Choices = &[("Yes", "delivery at-least-once"), ("No, it may lose one instead", "delivery at-most-once")];
const FAILURES: Choices =
    &[("It is set aside", "on-failure dead-letter"), ("It is dropped", "on-failure drop"), ("It is retried forever", "on-failure retry")];
const DUAL_WRITES: Choices = &[
    ("An outbox sends it", "dual-writes outbox"),
    ("A later check repairs it", "dual-writes reconciled"),
    ("It is lost", "dual-writes unguarded"),
];

/// Returns whether a queue's arrow hands on messages. A queue also calls what it needs itself, such as a coordinator.
fn delivers(input: &RuleInput, arrow: usize) -> bool {
    input.model.dependencies[arrow].mode == DependencyMode::Send || input.graph.walks.iter().any(|walk| walk.roles[arrow] == Role::Later)
}

fn failing_messages(input: &RuleInput, findings: &mut Findings) {
    let model = input.model;
    for (one, queue) in model.components.iter().enumerate().filter(|(_, queue)| queue.kind == ComponentKind::Queue) {
        let arrows = &input.faults().outgoing[one];
        let receivers = arrows.iter().filter(|arrow| delivers(input, **arrow)).flat_map(|arrow| &model.dependencies[*arrow].to);
        let consumers = distinct(
            receivers.copied().filter(|to| !matches!(model.components[*to].kind, ComponentKind::Client | ComponentKind::Queue)).collect(),
        );
        let flows = affected_flows(input, one);
        // Consumers that fetch their messages have no arrow from the queue. A broker leaves the question to its topics.
        let is_consumed = !consumers.is_empty() || arrows.is_empty() && !flows.is_empty() && !input.faults().hosts.contains(&Some(one));
        if !is_consumed || queue.notes.word(Property::Delivery) == Some("at-most-once") {
            continue;
        }
        let (element, name) = (Element::Component(one), queue.title());
        let consumers = if consumers.is_empty() { "its consumers".into() } else { list_components(model, &consumers) };
        let waiting = if flows.is_empty() { "other work".into() } else { format!("the work of {}", list_flows(model, &flows)) };
        let message =
            format!("A message that “{name}” retries forever blocks or crashes {consumers} again and again, while {waiting} piles up.");
        let asks = format!("What happens to a message in “{name}” that fails every time?");
        findings.probe(element, message, &flows, (Topic::FailingMessage, element, asks), (Property::OnFailure, FAILURES));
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
        let repeats = queue.kind == ComponentKind::Queue && matches!(queue.notes.word(Property::Delivery), None | Some("at-least-once"));
        if let Some(to) = delivery.to.iter().find(is_harmed).filter(|_| repeats && delivers(input, number)) {
            let effects = || input.faults().outgoing[*to].iter().map(|effect| &model.dependencies[*effect]);
            let holds_money = |store: &usize| components[*store].notes.words(Property::Data).iter().any(|class| class == "payment");
            let severity = if effects().flat_map(|effect| &effect.to).any(holds_money) { Severity::Error } else { Severity::Warning };
            let effect = effects().find(|effect| components[effect.to[0]].kind == ComponentKind::External);
            let topic = if effect.is_some() || severity == Severity::Error { Topic::RepeatedEffect } else { Topic::RepeatedMessage };
            let effect = effect.or_else(|| effects().find(|effect| effect.notes.is_set(Property::Writes)));
            let effect = effect.map(|effect| format!(", so {} may get it twice", list_components(model, &effect.to)));
            let (name, effect) = (components[*to].title(), effect.unwrap_or_default());
            let message = format!("“{}” may deliver a message twice, and “{name}” is not marked idempotent{effect}.", queue.title());
            let finding = findings.add(Element::Dependency(number), message).concerns(&affected_flows(input, *to));
            let is_stated = queue.notes.is_set(Property::Delivery);
            finding.severity = severity;
            if !components[*to].notes.is_none(Property::Idempotent) {
                finding.severity = if is_stated { severity } else { Severity::Warning };
                finding.ask(topic, Element::Component(*to), format!("Can “{name}” safely receive a message twice?"), IDEMPOTENT);
            } else if !is_stated {
                finding.ask(
                    topic,
                    Element::Component(delivery.from),
                    format!("Can “{}” deliver a message twice?", queue.title()),
                    DELIVERIES,
                );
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

fn dual_writes(input: &RuleInput, findings: &mut Findings) {
    let (model, faults) = (input.model, input.faults());
    let target = |arrow: usize| &model.components[model.dependencies[arrow].to[0]];
    for (one, service) in model.components.iter().enumerate().filter(|(_, service)| service.kind == ComponentKind::Service) {
        let arrows = |kind| faults.outgoing[one].iter().copied().filter(move |arrow| target(*arrow).kind == kind);
        let write = arrows(ComponentKind::Database).find(|arrow| model.dependencies[*arrow].notes.is_set(Property::Writes));
        let send = arrows(ComponentKind::Queue).find(|arrow| model.dependencies[*arrow].mode == DependencyMode::Send);
        let (Some(write), Some(send)) = (write, send) else { continue };
        let does_both = |flow: &usize| [write, send].iter().all(|arrow| input.graph.walks[*flow].uses(faults, *arrow, Role::Optional));
        let flows: Vec<usize> = input.components[one].stops.iter().copied().filter(does_both).collect();
        let may_be_lost = target(send).notes.word(Property::Delivery) == Some("at-most-once");
        // A queue that is kept in the database shares its transactions.
        if flows.is_empty() || may_be_lost || faults.hosts[model.dependencies[send].to[0]] == Some(model.dependencies[write].to[0]) {
            continue;
        }
        let (element, name, store, queue) = (Element::Component(one), service.title(), target(write).title(), target(send).title());
        let message = format!("If “{name}” fails between writing to “{store}” and sending to “{queue}”, only one of the two happens.");
        let asks = format!("What happens to the message if “{name}” has written to “{store}”, but cannot send to “{queue}”?");
        findings.probe(element, message, &flows, (Topic::DualWrite, element, asks), (Property::DualWrites, DUAL_WRITES));
    }
}
