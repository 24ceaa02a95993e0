//! What a change does to the flows when something fails: every failure is rehearsed before and after it.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use serde::Serialize;

use crate::delivery::may_lose;
use crate::joined::{Design, JoinedModel};
use crate::loss::{DependencyGraph, FlowHealth, Impact};
use crate::sentence::{agree, list_quoted};
use crate::{Element, Model};

/// A model with the impact of losing each component and each zone.
type Rehearsed<'a> = (&'a Model, &'a [Impact], &'a [Impact]);

/// Flows that fare differently when one component or zone fails.
#[derive(Debug, PartialEq, Eq, Serialize)]
pub struct FailureChange {
    /// "component" or "zone".
    pub noun: &'static str,
    pub element: String,
    /// The element's label, or else its name.
    #[serde(skip)]
    pub title: String,
    pub flows: Vec<String>,
    /// `Works` also stands for a flow that is only degraded.
    pub before: FlowHealth,
    pub after: FlowHealth,
    /// Whether one of the delayed flows may lose its work.
    #[serde(skip)]
    pub may_be_lost: bool,
    /// Whether the change adds these flows. `before` is then `Works`.
    pub is_new: bool,
    /// For new flows, the earlier ones that fare as they do.
    pub like: Vec<String>,
}

/// Rehearses each failure that the new model has. What gets worse comes first, and zones before components, because nobody sees their
/// effect by reading the changed line. What a new flow shares with others comes before what it alone needs.
pub(super) fn failure_changes(before: Rehearsed, after: Rehearsed) -> Vec<FailureChange> {
    let old_flows: BTreeMap<&str, usize> = before.0.flows.iter().map(|flow| flow.name.as_str()).zip(0..).collect();
    let old_impacts: BTreeMap<_, _> =
        failures(before).map(|(element, impact)| ((element.noun(), before.0.name(element)), impact)).collect();
    let old_places: Vec<Option<usize>> = after.0.flows.iter().map(|flow| old_flows.get(&*flow.name).copied()).collect();
    let flow_name = |flow: usize| after.0.flows[flow].name.clone();
    let mut changes: Vec<FailureChange> = Vec::new();
    for (failure, impact) in failures(after) {
        let (noun, name) = (failure.noun(), after.0.name(failure));
        let (old_impact, first) = (old_impacts.get(&(noun, name.clone())), changes.len());
        for (flow, old) in old_places.iter().enumerate() {
            let was = old_impact.zip(*old).map_or(FlowHealth::Works, |(impact, old)| impact.on_flow(old));
            let (is, is_new) = (impact.on_flow(flow), old.is_none());
            if was == is {
                continue;
            }
            let may_be_lost = is == FlowHealth::Delayed && may_lose(after.0, flow, failure);
            if let Some(change) =
                changes[first..].iter_mut().find(|change| (change.before, change.after, change.is_new) == (was, is, is_new))
            {
                change.may_be_lost |= may_be_lost;
                change.flows.push(flow_name(flow));
                continue;
            }
            let fares_alike = |other: &usize| is_new && old_places[*other].is_some() && impact.on_flow(*other) == is;
            let like = (0..old_places.len()).filter(fares_alike).map(flow_name).collect();
            let (element, title, flows) = (name.clone(), after.0.title(failure), vec![flow_name(flow)]);
            changes.push(FailureChange { noun, element, title, flows, before: was, after: is, may_be_lost, is_new, like });
        }
    }
    changes.sort_by_key(|change| {
        let reach = Reverse((change.flows.len(), change.like.len()));
        (!change.is_worse(), Reverse(change.after), change.is_new, change.noun != "zone", reach)
    });
    changes
}

/// Returns what a change to one design does to the flows of the others, once all are joined.
pub fn effects_on_others(others: &[Design], id: &str, before: &Model, after: &Model) -> Vec<FailureChange> {
    let [before, after] = [before, after].map(|model| JoinedModel::with_full_names([others, &[Design { id, model }]].concat()).model);
    let (old, new) = (DependencyGraph::new(&before).impacts(), DependencyGraph::new(&after).impacts());
    let own: Vec<&String> = after.flows.iter().filter(|flow| flow.system == others.len()).map(|flow| &flow.name).collect();
    let mut changes = failure_changes((&before, &old.0, &old.1), (&after, &new.0, &new.1));
    changes.retain_mut(|change| {
        change.flows.retain(|flow| !own.contains(&flow));
        !change.flows.is_empty()
    });
    changes
}

fn failures((model, components, zones): Rehearsed<'_>) -> impl Iterator<Item = (Element, &Impact)> {
    let components = components.iter().enumerate().filter(|(component, _)| model.can_fail_at_once(*component));
    let zones = zones.iter().enumerate().map(|(zone, impact)| (Element::Zone(zone), impact));
    zones.chain(components.map(|(component, impact)| (Element::Component(component), impact)))
}

impl FailureChange {
    pub fn is_worse(&self) -> bool {
        self.after > self.before
    }
}

/// Returns one sentence for all failures with the same effect, and whether that effect is worse than before.
pub fn describe_failure_changes(changes: &[FailureChange]) -> Vec<(bool, String)> {
    let mut groups: Vec<Vec<&FailureChange>> = Vec::new();
    let mut places = BTreeMap::new();
    for change in changes {
        let place = *places.entry((&change.flows, change.noun, change.before, change.after, &change.like)).or_insert(groups.len());
        groups.resize(groups.len().max(place + 1), Vec::new());
        groups[place].push(change);
    }
    groups.iter().map(|same| (same[0].is_worse(), describe(same))).collect()
}

fn describe(same: &[&FailureChange]) -> String {
    let FailureChange { noun, flows, before, after, is_new, like, .. } = same[0];
    let names = list_quoted(&same.iter().map(|change| change.title.as_str()).collect::<Vec<_>>());
    let failure = match (*noun, same.len()) {
        ("zone", 1) => format!("zone {names}"),
        ("zone", _) => format!("any of the zones {names}"),
        (_, 1) => names,
        _ => format!("any of {names}"),
    };
    let verb = |one, several| agree(flows.len(), one, several);
    let now = match after {
        FlowHealth::Stopped => verb("stops", "stop"),
        FlowHealth::Delayed if same.iter().any(|change| change.may_be_lost) => verb("is delayed or lost", "are delayed or lost"),
        FlowHealth::Delayed => verb("is delayed", "are delayed"),
        FlowHealth::Works | FlowHealth::Degraded => verb("goes on", "go on"),
    };
    let past = match (before, after) {
        (FlowHealth::Stopped, _) => verb("it stopped", "they stopped"),
        (FlowHealth::Delayed, _) => verb("it was delayed", "they were delayed"),
        (_, FlowHealth::Delayed) => verb("it was not", "they were not"),
        _ => verb("it did not", "they did not"),
    };
    let list = |flows: &[String]| list_quoted(&flows.iter().map(String::as_str).collect::<Vec<_>>());
    if *is_new {
        let too = if *after == FlowHealth::Stopped { agree(like.len(), "does", "do") } else { agree(like.len(), "is", "are") };
        let like = if like.is_empty() { String::new() } else { format!(", as {} {too}", list(like)) };
        return format!("The new {} {} {now} when {failure} fails{like}.", verb("flow", "flows"), list(flows));
    }
    let flows = list(flows);
    format!("With this change, {flows} {now} when {failure} fails; before, {past}.")
}
