//! Rules for practice 2, "Choose consistency and availability": whether an objective can be met.

use super::failure::{is_assumed_single, is_open_error};
use super::group_on_system;
use crate::Element;
use crate::analysis::RuleInput;
use crate::availability::{Availability, MINUTES_PER_MONTH, Reach, describe_cause};
use crate::decimal;
use crate::finding::{Findings, Rule, Severity};
use crate::property::Property;
use crate::sentence::{format_objective, format_percent, list_components, list_flows};

pub const RULES: &[Rule] = &[
    Rule {
        id: "F206",
        severity: Severity::Error,
        title: "Objective out of reach",
        why: "However well it is run, a flow is no more available than the components it depends on.",
        fix: "Start with the component that causes the most downtime: add replicas or a fallback, or remove it. Or lower the objective.",
        source: "B. Treynor and others, “The Calculus of Service Availability”, 2017",
        find: out_of_reach,
    },
    Rule {
        id: "F207",
        severity: Severity::Note,
        title: "Availability unknown",
        why: "Quorum does not guess missing figures, so it cannot tell whether the objective is met.",
        fix: "Add the availability of one replica: availability 99.9%. Use the provider's published figure, or your own from last year.",
        source: "B. Treynor and others, “The Calculus of Service Availability”, 2017",
        find: unknown_availability,
    },
];

fn out_of_reach(input: &RuleInput, findings: &mut Findings) {
    let model = input.model;
    let unmet = |flow: usize| model.objective(flow).filter(|objective| input.flows[flow].reach(*objective) == Reach::OutOf);
    let misses: Vec<_> =
        (0..model.flows.len()).filter_map(|flow| unmet(flow).map(|goal| (flow, goal, excuse(input, flow, goal)))).collect();
    let do_most_miss = misses.iter().filter(|(.., excuse)| excuse.is_none()).count() * 2 >= model.flows.len();
    for (number, objective, excuse) in misses {
        let availability = &input.flows[number];
        let Availability { at_most, accepted, .. } = availability;
        let [lost, allowed] = [*at_most, objective].map(|share| (1.0 - share) * MINUTES_PER_MONTH);
        // Enough digits to tell the two apart.
        let digits = (1..6).find(|digits| decimal::format(lost, *digits) != decimal::format(allowed, *digits)).unwrap_or(6);
        let minutes = |minutes: f64| decimal::format(minutes, digits);
        let cause = availability.largest_causes(1).pop();
        let cause =
            cause.map(|(cause, cost)| format!(" The largest part, {}, comes from {}.", minutes(cost), describe_cause(model, cause)));
        let message = format!(
            "“{}” can be {} at most {} of the time, but its objective is {}. That is {} minutes a month without it, where {} are allowed.{}",
            model.flows[number].name,
            if accepted.is_some() { "done without delay" } else { "available" },
            format_percent(at_most.min(0.999_999)),
            format_objective(objective),
            minutes(lost),
            minutes(allowed),
            cause.unwrap_or_default()
        );
        let finding = findings.add(Element::Flow(number), message).concerns(&[number]);
        if let Some(advice) = excuse {
            finding.advise(Severity::Warning, advice);
        } else if !do_most_miss && !model.flows[number].notes.is_set(Property::Slo) {
            finding
                .advise(Severity::Warning, "It only inherits the system's objective. If it matters less than others, give it its own slo.");
        }
    }
    let largest_cause = |flow| {
        let Element::Flow(flow) = flow else { return None };
        let (cause, _) = input.flows[flow].largest_causes(1).pop()?;
        // A finding on what another design describes would not be shown.
        let is_elsewhere = matches!(cause, Element::Component(_)) && model.notes(cause).is_set(Property::See);
        (!is_elsewhere).then_some(cause)
    };
    findings.group(2, &largest_cause, &|cause, _, flows| {
        let lowest = flows.iter().copied().reduce(|one, other| if input.flows[other].at_most < input.flows[one].at_most { other } else { one });
        let (names, cause, lowest) = (list_flows(model, flows), describe_cause(model, cause), lowest.unwrap_or_default());
        format!(
            "The objectives of {names} are out of reach, and nothing causes more of their downtime than {cause}. “{}” can reach at most {}, but its objective is {}.",
            model.flows[lowest].name,
            format_percent(input.flows[lowest].at_most.min(0.999_999)),
            format_objective(model.objective(lowest).unwrap_or_default())
        )
    });
}

/// Returns advice if a missed objective needs no error of its own: the flow is only late, F101 reports the cause, or replicas are unknown.
fn excuse(input: &RuleInput, flow: usize, objective: f64) -> Option<&'static str> {
    let Availability { at_most, accepted, downtime, .. } = &input.flows[flow];
    let [lost, stopped, allowed] =
        [*at_most, accepted.map_or(*at_most, |(_, most)| most), objective].map(|share| (1.0 - share) * MINUTES_PER_MONTH);
    if accepted.is_some() && stopped <= allowed {
        return Some("It is accepted often enough, and only done late. If that is fine, end the flow at its queue.");
    }
    let minutes_of = |counts: &dyn Fn(Element) -> bool| -> Vec<f64> {
        downtime.iter().filter(|(cause, _)| counts(*cause)).map(|(_, minutes)| *minutes).collect()
    };
    let reported = minutes_of(&|cause| is_open_error(input, cause, flow));
    let assumed: f64 = minutes_of(&|cause| matches!(cause, Element::Component(one) if is_assumed_single(input, one))).iter().sum();
    let is_most = |minutes: f64| minutes > lost / 2.0;
    if is_most(reported.iter().sum()) || reported.iter().any(|minutes| stopped - minutes <= allowed) {
        return Some("Start with its single point of failure (F101), which is reported as an error.");
    }
    let is_assumed = assumed > 0.0 && (is_most(assumed + reported.iter().sum::<f64>()) || stopped - assumed <= allowed);
    is_assumed.then_some("This counts no spare where the text names none. Answer the questions about replicas first.")
}

fn unknown_availability(input: &RuleInput, findings: &mut Findings) {
    let model = input.model;
    for (number, availability @ Availability { unknown, .. }) in input.flows.iter().enumerate() {
        if model.objective(number).is_some_and(|objective| availability.reach(objective) == Reach::Unknown) && !unknown.is_empty() {
            let (name, unknown_parts) = (&model.flows[number].name, list_components(model, unknown));
            let message = format!("Whether “{name}” meets its objective depends on the availability of {unknown_parts}.");
            let finding = findings.add(Element::Flow(number), message).concerns(&[number]);
            if unknown.iter().all(|one| model.components[*one].notes.is_set(Property::See)) {
                finding.fix = "The team's map adds what the other design says.";
            }
        }
    }
    group_on_system(input, findings, "depend on components that have no availability");
}
