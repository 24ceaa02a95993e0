//! Rules for practice 1, "Design for failure": what flows share. Replicas do not help here, because they all get the same load and settings.

use super::failure::is_stated_single;
use crate::Element;
use crate::analysis::RuleInput;
use crate::faults::Role;
use crate::finding::{Findings, Rule, Severity};
use crate::graph::largest_first;
use crate::sentence::{agree, describe_effect, describe_failure, list_components, list_elements};

pub const RULES: &[Rule] = &[
    Rule {
        id: "F114",
        severity: Severity::Warning,
        title: "Every flow needs it",
        why: "Replicas do not protect against overload or a bad setting, which reach all of them at once.",
        fix: "Give a flow a fallback or an instance of its own, or accept the finding and say how changes and load are kept from reaching all of it.",
        source: "AWS Well-Architected Framework, Reliability Pillar, REL 10",
        find: needed_by_all,
    },
    Rule {
        id: "F115",
        severity: Severity::Warning,
        title: "Fails with what it watches",
        why: "Monitoring, paging and recovery are needed most during this very failure, and replicas do not protect against overload or a bad setting.",
        fix: "Give them a way that does not need it. If they only probe it, say so: fallback \"raise an alert\".",
        source: "B. Beyer and others, Site Reliability Engineering, 2016, ch. 13",
        find: blind_watchers,
    },
];

/// Returns the watchers that a failure takes down, and the other flows that it stops. Returns `None` unless there are both.
fn blinded_by(input: &RuleInput, failure: usize) -> Option<(Vec<Element>, Vec<usize>)> {
    let blinded: Vec<Element> = input.watchers.iter().filter(|watcher| watcher.is_fatal[failure]).map(|watcher| watcher.element).collect();
    let impact = input.components.iter().chain(&input.zones).nth(failure).filter(|_| !blinded.is_empty())?;
    let is_watched = |flow: &usize| input.watchers.iter().all(|watcher| watcher.element != Element::Flow(*flow));
    let watched: Vec<usize> = impact.stops.iter().copied().filter(is_watched).collect();
    (!watched.is_empty()).then_some((blinded, watched))
}

fn describe_blindness(input: &RuleInput, failure: usize) -> Option<(String, Vec<usize>)> {
    let (model, (blinded, watched)) = (input.model, blinded_by(input, failure)?);
    let is_all = watched.len() + blinded.iter().filter(|one| matches!(one, Element::Flow(_))).count() == model.flows.len();
    let (what, names) = (describe_failure(model, input.faults().element(failure)), list_elements(model, &blinded));
    let message = if is_all && watched.len() < model.flows.len() {
        format!("Every flow needs {what}, even {names}, which should work when the others do not.")
    } else {
        format!(
            "If {what} fails, {}, and {names} {} with it.",
            describe_effect(model, &watched, &[]),
            agree(blinded.len(), "fails", "fail")
        )
    };
    Some((message, watched))
}

fn blind_watchers(input: &RuleInput, findings: &mut Findings) {
    let (model, components) = (input.model, input.components.len());
    for failure in (0..input.faults().struck.len())
        .filter(|failure| *failure >= components || model.can_fail_at_once(*failure) && !is_guest(input, *failure))
    {
        if let Some((message, watched)) = describe_blindness(input, failure) {
            findings.add(input.faults().element(failure), message).concerns(&watched);
        }
    }
    findings.group(2, &|_| Some(Element::System), &|_, causes, _| {
        let causes = worst_first(input, causes);
        let first = (0..input.faults().struck.len()).find(|failure| input.faults().element(*failure) == causes[0]);
        let (first, _) = first.and_then(|failure| describe_blindness(input, failure)).unwrap_or_default();
        format!("{first} They also share {}.", list_elements(model, &causes[1..]))
    });
}

/// Leaves out what has a finding that says more, and the way that all flows take, which surprises nobody.
fn needed_by_all(input: &RuleInput, findings: &mut Findings) {
    let model = input.model;
    if model.flows.len() < 2 {
        return;
    }
    let is_on_the_way = common_way(input);
    for (one, impact) in input.components.iter().enumerate().filter(|(_, impact)| impact.stops.len() == model.flows.len()) {
        let element = Element::Component(one);
        let is_accepted = [element, Element::System].iter().any(|place| model.notes(*place).accepts("F114"));
        let is_new = model.components[one].kind.is_operated_by_us()
            && (is_accepted || !is_on_the_way[one])
            && !is_guest(input, one)
            && !is_stated_single(input, one);
        if is_new && blinded_by(input, one).is_none() {
            let finding = findings.add(element, format!("Every flow needs {}.", list_components(model, &[one]))).concerns(&impact.stops);
            // Whoever wrote it into every flow knows.
            if model.is_ours(one) && model.flows.iter().all(|flow| flow.steps.contains(&one)) {
                finding.severity = Severity::Note;
            }
        }
    }
    findings.group(2, &|_| Some(Element::System), &|_, causes, _| {
        format!("Every flow needs {}.", list_elements(model, &worst_first(input, causes)))
    });
}

/// Orders failures by how many flows and components they take down, so that a list names the root before what depends on it.
fn worst_first(input: &RuleInput, failures: &[Element]) -> Vec<Element> {
    let weight = |failure: &Element| if let Element::Component(one) = failure { input.components[*one].weight(input.model) } else { 0 };
    largest_first(failures.iter().map(weight)).into_iter().map(|place| failures[place]).collect()
}

/// Returns whether a component stops flows by crashing its host, which F116 reports.
fn is_guest(input: &RuleInput, component: usize) -> bool {
    input.faults().guests[component].is_some_and(|guest| guest.crashes_host)
}

/// Returns for each component whether all flows get to it in the same way: it is an entrance, or the step before it is common to all too.
fn common_way(input: &RuleInput) -> Vec<bool> {
    let (model, faults) = (input.model, input.faults());
    let entrances = model.flows.iter().filter_map(|flow| flow.steps.iter().find(|step| model.components[**step].kind.is_operated_by_us()));
    let (mut next, mut is_common): (Vec<usize>, _) = (entrances.copied().collect(), vec![false; model.components.len()]);
    while let Some(one) = next.pop() {
        if input.components[one].stops.len() == model.flows.len() && !std::mem::replace(&mut is_common[one], true) {
            let is_used = |call: &&usize| input.graph.walks.iter().any(|walk| walk.roles[**call] == Role::Required);
            next.extend(
                faults.outgoing[one].iter().filter(is_used).flat_map(|call| &model.dependencies[*call].to).chain(&faults.hosts[one]),
            );
        }
    }
    is_common
}
