//! Rules for practice 1, "Design for failure": crashes and bad changes that reach every replica.

use super::bystanders;
use crate::analysis::RuleInput;
use crate::finding::{Findings, Rule, Severity};
use crate::property::Property;
use crate::question::{Choices, Topic};
use crate::sentence::describe_effect;
use crate::{ComponentKind, Element};

pub const RULES: &[Rule] = &[
    Rule {
        id: "F116",
        severity: Severity::Warning,
        title: "Crashes what it runs on",
        why: "Input that crashes one replica is tried on the next, until none is left for the other work.",
        fix: "Give it a process and a memory limit of its own: on-crash alone.",
        source: "M. Nygard, Release It!, 2018, ch. 5, “Bulkheads”",
        find: shared_processes,
    },
    Rule {
        id: "F119",
        severity: Severity::Warning,
        title: "Change reaches everything at once",
        why: "A bad setting breaks every replica that gets it.",
        fix: "Send it to a few first, and stop if they fail: rolled-out gradually.",
        source: "B. Beyer and others, The Site Reliability Workbook, 2018, ch. 16",
        find: sudden_changes,
    },
];

const CRASHES: Choices = &[("No, it is isolated", "on-crash alone"), ("Yes, they share a process", "on-crash with-host")];

fn shared_processes(input: &RuleInput, findings: &mut Findings) {
    let model = input.model;
    for (one, guest) in input.faults().guests.iter().enumerate() {
        let Some(guest) = guest else { continue };
        let mut flows = bystanders(input, guest.host, one);
        if flows.is_empty() && (guest.crashes_host || guest.takes_messages) {
            flows.clone_from(&input.components[guest.host].stops);
        }
        if flows.is_empty() {
            continue;
        }
        let (element, name, host) = (Element::Component(one), model.components[one].title(), model.components[guest.host].title());
        let message = format!(
            "“{name}” runs inside “{host}”. If a message or request crashes it or uses up its memory, one replica after another goes down, and {}.",
            describe_effect(model, &flows, &[])
        );
        let asks = format!("Does a crash of “{name}” take “{host}” down?");
        findings.probe(element, message, &flows, (Topic::SharedProcess, element, asks), (Property::OnCrash, CRASHES));
    }
}

/// The change lands on the flow's last step that other flows need.
fn sudden_changes(input: &RuleInput, findings: &mut Findings) {
    let model = input.model;
    for (number, flow) in model.flows.iter().enumerate() {
        let name = &flow.name;
        if flow.notes.word(Property::RolledOut) != Some("at-once") {
            continue;
        }
        let others =
            |step: usize| input.components[step].stops.iter().copied().filter(|other| model.flows[*other].steps[0] != flow.steps[0]);
        let Some(&target) = flow.steps[1..]
            .iter()
            .rfind(|step| model.components[**step].kind != ComponentKind::External && others(**step).next().is_some())
        else {
            continue;
        };
        let (element, flows, target) = (Element::Flow(number), others(target).collect::<Vec<_>>(), &model.components[target]);
        let all = if matches!(target.kind, ComponentKind::Service | ComponentKind::Client) { "instance" } else { "reader" };
        let all = format!("every {all} of “{}” at once", target.title());
        let message = format!("If “{name}” brings a bad change to {all}, {}.", describe_effect(model, &flows, &[]));
        findings.add(element, message).concerns(&flows);
    }
}
