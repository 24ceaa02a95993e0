//! Rules for practice 1, "Design for failure": services that others run.

use crate::analysis::RuleInput;
use crate::faults::{Link, Role};
use crate::finding::{Finding, Findings, Rule, Severity};
use crate::property::Property;
use crate::question::{Choices, Topic};
use crate::sentence::{describe_effect, list_components};
use crate::{ComponentKind, Element};

pub const RULES: &[Rule] = &[Rule {
    id: "F103",
    severity: Severity::Warning,
    title: "External service without a fallback",
    why: "It can fail at any time, and you cannot fix it yourself.",
    fix: "Say what happens while it is down: fallback \"go on without it\". Or add a second provider with any of.",
    source: "M. Nygard, Release It!, 2018, ch. 4, “Integration Points”",
    find: external_without_fallback,
}];

const FALLBACKS: Choices = &[
    ("It goes on without it", "fallback \"go on without it\""),
    ("It tries again later", "fallback \"try again later\""),
    ("It fails", "fallback none"),
];

/// Reports only dependencies that stop a flow. Work behind a queue can wait until the external service is back.
fn external_without_fallback(input: &RuleInput, findings: &mut Findings) {
    let (model, faults) = (input.model, input.faults());
    for (number, dependency) in model.dependencies.iter().enumerate().filter(|(number, _)| faults.links[*number] == Link::Call) {
        let [only] = dependency.to[..] else { continue };
        if model.components[only].kind != ComponentKind::External || !model.can_fail_at_once(only) {
            continue;
        }
        let needs = |flow: &usize| {
            input.graph.walks[*flow].uses(faults, number, Role::Required)
                && input.components[dependency.from].stops.binary_search(flow).is_ok()
        };
        let stops: Vec<usize> = input.components[only].stops.iter().copied().filter(needs).collect();
        if !stops.is_empty() {
            let message =
                format!("If the external service {} fails, {}.", list_components(model, &[only]), describe_effect(model, &stops, &[]));
            advise_on_external(input, number, findings.add(Element::Dependency(number), message).concerns(&stops));
        }
    }
    let target = |finding: &Finding| {
        let (Element::Dependency(call), Severity::Warning) = (finding.element, finding.severity) else { return None };
        Some(Element::Component(model.dependencies[call].to[0])).filter(|target| !model.notes(*target).is_set(Property::See))
    };
    findings.group_by(2, &target, &|target, _, flows| {
        format!("If the external service “{}” fails, {}.", model.title(target), describe_effect(model, flows, &[]))
    });
}

/// Chooses the advice by the part that the external service plays, and only asks about what surprises nobody.
fn advise_on_external(input: &RuleInput, dependency: usize, finding: &mut Finding) {
    let dependency = &input.model.dependencies[dependency];
    if !input.model.components[dependency.from].kind.is_operated_by_us() {
        finding.fix =
            "Requests reach it before they reach you. Add a second provider with any of, or a way around it, or accept the finding.";
    } else if dependency.notes.is_set(Property::Writes) {
        finding.fix = "Keep the work until it is back: fallback \"send it later\". Or add a second provider with any of.";
    }
    let (model, target) = (input.model, dependency.to[0]);
    if model.components[target].notes.accepts("F103") {
        return;
    }
    // Whoever writes it into a flow knows that the flow needs it, unless that spoils an objective or leaves nothing working.
    let is_plain = |flow: &usize| model.flows[*flow].steps.contains(&target) && model.objective(*flow).is_none();
    let stops_all = model.flows.len() > 2 && input.components[target].stops.len() == model.flows.len();
    if dependency.notes.is_none(Property::Fallback) {
        finding.advise(Severity::Note, "The text says that there is no fallback. Make sure that users are told what is wrong.");
    } else if finding.flows.iter().all(is_plain) && !stops_all {
        let [caller, target] = [dependency.from, target].map(|one| model.components[one].title());
        finding.ask(Topic::Fallback, finding.element, format!("What does “{caller}” do while “{target}” is down?"), FALLBACKS);
    }
}
