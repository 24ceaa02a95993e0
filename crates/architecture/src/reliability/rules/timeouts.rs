//! Rules for practice 1, "Design for failure": timeouts and retries.

use super::{affected_flows, bystanders, group_on_system};
use crate::analysis::RuleInput;
use crate::calls::{Chain, MAX_WEIGHT, is_call};
use crate::finding::{Finding, Findings, Rule, Severity};
use crate::property::Property;
use crate::question::{Choices, Topic};
use crate::sentence::{format_chain, format_duration, list_components, list_flows};
use crate::walk::later_hops;
use crate::{ComponentKind, Element};

/// The number of attempts per request from which retries are reported.
const RETRY_STORM_ATTEMPTS: u64 = 10;

pub const RULES: &[Rule] = &[
    Rule {
        id: "F105",
        severity: Severity::Note,
        title: "No timeout",
        why: "A call that hangs blocks everything that waits for it, until nothing responds.",
        fix: "Say how long one attempt may take: timeout 2s.",
        source: "M. Nygard, Release It!, 2018, ch. 5, “Timeouts”",
        find: missing_timeouts,
    },
    Rule {
        id: "F106",
        severity: Severity::Warning,
        title: "Takes longer than its caller waits",
        why: "The work continues after the caller has given up, and the caller sees an error instead of the fallback.",
        fix: "Shorten the timeout or reduce the retries, so that all attempts fit within the caller's timeout.",
        source: "B. Beyer and others, Site Reliability Engineering, 2016, ch. 22, “Latency and Deadlines”",
        find: outlasts_caller,
    },
    Rule {
        id: "F107",
        severity: Severity::Warning,
        title: "May take longer than promised",
        why: "When something fails, users wait for the timeouts rather than for the usual response time.",
        fix: "Shorten the timeout, reduce the retries, or allow the flow more time.",
        source: "B. Beyer and others, Site Reliability Engineering, 2016, ch. 22, “Latency and Deadlines”",
        find: later_than_promised,
    },
    Rule {
        id: "F108",
        severity: Severity::Warning,
        title: "Retries multiply",
        why: "Retries multiply the load on a service that is already slow, so it cannot recover.",
        fix: "Retry in only one place, ideally closest to the user.",
        source: "B. Beyer and others, Site Reliability Engineering, 2016, ch. 22, “Retries”",
        find: multiplied_retries,
    },
];

const TIMEOUTS: Choices = &[("1 second", "timeout 1s"), ("5 seconds", "timeout 5s"), ("30 seconds", "timeout 30s")];

/// Skips calls from outside, because users give up on their own and others' timeouts are not ours to set.
fn missing_timeouts(input: &RuleInput, findings: &mut Findings) {
    let mut asked = vec![false; input.model.components.len()];
    for (number, call) in input.model.dependencies.iter().enumerate() {
        if is_call(input.faults(), number) && input.calls.timeouts[number].is_none() && input.model.is_ours(call.from) {
            let element = Element::Dependency(number);
            let finding = findings.add(element, format!("{} names no timeout.", input.model.title(element)));
            if !input.model.system.notes.accepts("F105") && !call.notes.is_set(Property::OutOfScope) {
                ask_for_timeout(input, number, finding, &mut asked);
            }
        }
    }
    group_on_system(input, findings, "name no timeout");
}

/// Asks where a hanging call does more harm than a failing one: it leaves the system, has a fallback, or holds up unrelated flows.
/// Each target is `asked` about once at a time.
fn ask_for_timeout(input: &RuleInput, number: usize, finding: &mut Finding, asked: &mut [bool]) {
    let (model, call) = (input.model, &input.model.dependencies[number]);
    let (is_outside, has_fallback) = (!model.is_ours(call.to[0]), call.notes.is_set(Property::Fallback));
    let joins_services = [call.from, call.to[0]].map(|one| model.components[one].kind) == [ComponentKind::Service; 2];
    if asked[call.to[0]] || !(is_outside || has_fallback || joins_services && !bystanders(input, call.from, call.to[0]).is_empty()) {
        return;
    }
    asked[call.to[0]] = true;
    let (caller, target) = (model.components[call.from].title(), list_components(model, &call.to));
    let flows = affected_flows(input, call.from);
    let fallback = if has_fallback { " the fallback never starts, and" } else { "" };
    let effect = if flows.is_empty() { String::new() } else { format!(" That holds up {}.", list_flows(model, &flows)) };
    finding.message = format!(
        "If a call to {target} hangs with no timeout,{fallback} waiting calls use up the threads or connections of “{caller}”.{effect}"
    );
    let topic = if is_outside { Topic::OutsideCall } else { Topic::HangingCall };
    finding.concerns(&flows).ask(topic, Element::Dependency(number), format!("How long does “{caller}” wait for {target}?"), TIMEOUTS);
}

/// Says how long a call may take: “may take 9s (3 attempts of 3s)”.
fn describe_duration(input: &RuleInput, call: usize) -> String {
    let [one, all] = [input.calls.timeouts[call], input.calls.max_duration(call)].map(|time| format_duration(time.unwrap_or_default()));
    let attempts = input.calls.attempts[call];
    let parts = if attempts > 1 { format!(" ({attempts} attempts of {one})") } else { String::new() };
    format!("{} may take {all}{parts}", input.model.title(Element::Dependency(call)))
}

fn outlasts_caller(input: &RuleInput, findings: &mut Findings) {
    let model = input.model;
    for (call, caller) in input.calls.callers.iter().enumerate() {
        let Some((caller, flow)) = *caller else { continue };
        let Some(patience) = input.calls.timeouts[caller].filter(|patience| input.calls.max_duration(call) > Some(*patience)) else {
            continue;
        };
        let (duration, caller) = (describe_duration(input, call), model.components[model.dependencies[caller].from].title());
        let during = flow.map_or_default(|flow| format!(" in “{}”", model.flows[flow].name));
        let message = format!("{duration}, but{during} “{caller}” gives up after {}.", format_duration(patience));
        findings.add(Element::Dependency(call), message).concerns(flow.as_slice());
    }
}

/// On each branch, the first call with a timeout bounds everything behind it. Nobody waits for what happens later.
fn later_than_promised(input: &RuleInput, findings: &mut Findings) {
    for (number, flow) in input.model.flows.iter().enumerate() {
        let Some(promised) = flow.notes.time(Property::Within) else { continue };
        let (mut is_unbounded, mut slowest): (Vec<bool>, Option<usize>) = (Vec::new(), None);
        let longest = |call: Option<usize>| call.and_then(|call| input.calls.max_duration(call));
        for (hop, is_later) in flow.hops.iter().zip(later_hops(input.faults(), flow)) {
            let is_awaited = !is_later && is_call(input.faults(), hop.dependency) && hop.previous.is_none_or(|hop| is_unbounded[hop]);
            if is_awaited && longest(Some(hop.dependency)) > longest(slowest) {
                slowest = Some(hop.dependency);
            }
            is_unbounded.push(is_awaited && input.calls.timeouts[hop.dependency].is_none());
        }
        if let Some(call) = slowest.filter(|_| longest(slowest) > Some(promised)) {
            let message =
                format!("“{}” must finish within {}, but {}.", flow.name, format_duration(promised), describe_duration(input, call));
            findings.add(Element::Flow(number), message).concerns(&[number]);
        }
    }
}

fn multiplied_retries(input: &RuleInput, findings: &mut Findings) {
    let model = input.model;
    for Chain { weight, path, retried, closing } in input.calls.most_retried.iter().flatten() {
        let (start, chain) = (model.components[path[0]].title(), format_chain(model, path));
        // Retries on a single call do not multiply.
        let multiplies = *weight >= RETRY_STORM_ATTEMPTS && *retried > 1;
        let more = if *weight == MAX_WEIGHT { " or more" } else { "" };
        let along = multiplies.then(|| format!("One request from “{start}” can become {weight}{more} through retries: {chain}."));
        let around = closing.map(|call| {
            format!(
                "The cycle that {} closes multiplies retries on every round, until the timeouts end it.",
                model.title(Element::Dependency(call))
            )
        });
        let sentences: Vec<String> = along.into_iter().chain(around).collect();
        if !sentences.is_empty() {
            findings.add(Element::Component(path[0]), sentences.join(" "));
        }
    }
}
