//! The calls that are waited for along each flow's way: their cycles, longest chains, retries and timeouts.

use std::time::Duration;

use crate::faults::{FaultGraph, Link, Role};
use crate::graph::strongly_connected;
use crate::loss::DependencyGraph;
use crate::property::Property;
use crate::walk::Walk;
use crate::{ComponentKind, Flow};

/// The number of components of a chain that are kept for its sentence.
const MAX_PATH: usize = 16;
/// Attempts are counted up to this number.
pub const MAX_WEIGHT: u64 = 1_000_000_000;

pub struct Calls {
    /// The groups of components that call each other.
    pub cycles: Vec<Vec<usize>>,
    /// For each component, the number of its group.
    pub group_of: Vec<usize>,
    /// For each group, whether one request can go round it without end.
    pub is_circled: Vec<bool>,
    /// For each component at which requests start, its chain with the most calls.
    pub longest: Vec<Option<Chain>>,
    /// The same with the most attempts.
    pub most_retried: Vec<Option<Chain>>,
    /// For each dependency, the least patient call that leads to it on some request's way, with the flow if there is one.
    pub callers: Vec<Option<(usize, Option<usize>)>>,
    /// The timeouts of those callers, in microseconds.
    patience: Vec<u64>,
    /// For each dependency, how long one attempt may take.
    pub timeouts: Vec<Option<Duration>>,
    /// For each dependency, how often it is tried.
    pub attempts: Vec<u32>,
}

/// Calls that follow each other in one request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chain {
    pub weight: u64,
    pub path: Vec<usize>,
    /// The number of its calls that are retried.
    pub retried: usize,
    /// A call behind its start that closes a cycle with retries.
    pub closing: Option<usize>,
}

/// A call to one target, with copies of the figures that every flow reads.
struct Call {
    dependency: usize,
    from: usize,
    to: usize,
    attempts: u32,
    /// Its timeout in microseconds.
    patience: u64,
    is_in_cycle: bool,
}

impl Calls {
    pub fn new(graph: &DependencyGraph) -> Self {
        let (faults, model) = (&graph.faults, graph.faults.model);
        let mut leads_to = vec![Vec::new(); model.components.len()];
        for (_, call) in model.dependencies.iter().enumerate().filter(|(number, _)| is_call(faults, *number)) {
            leads_to[call.from].extend(&call.to);
        }
        let groups = strongly_connected(&leads_to);
        let mut group_of = vec![0; leads_to.len()];
        groups.iter().enumerate().for_each(|(number, group)| group.iter().for_each(|component| group_of[*component] = number));
        let mut calls = Self {
            is_circled: vec![false; groups.len()],
            cycles: groups.into_iter().filter(|group| group.len() > 1).collect(),
            group_of,
            longest: vec![None; leads_to.len()],
            most_retried: vec![None; leads_to.len()],
            callers: vec![None; model.dependencies.len()],
            patience: vec![u64::MAX; model.dependencies.len()],
            timeouts: model.dependencies.iter().map(|call| call.notes.time(Property::Timeout)).collect(),
            attempts: model.dependencies.iter().map(|call| call.notes.count(Property::Retries).unwrap_or(0).saturating_add(1)).collect(),
        };
        let calls_of = |(from, dependencies): (usize, &Vec<usize>)| {
            let mut found = Vec::new();
            for &dependency in dependencies.iter().filter(|dependency| is_call(faults, **dependency)) {
                let (attempts, patience) = (calls.attempts[dependency], microseconds(calls.timeouts[dependency]));
                let call = |&to| Call { dependency, from, to, attempts, patience, is_in_cycle: calls.group_of[from] == calls.group_of[to] };
                found.extend(model.dependencies[dependency].to.iter().map(call));
            }
            found
        };
        let outgoing: Vec<Vec<Call>> = faults.outgoing.iter().enumerate().map(calls_of).collect();
        for (flow, walk) in graph.walks.iter().enumerate() {
            calls.follow(faults, &outgoing, walk, Some((flow, &model.flows[flow])));
        }
        calls.follow(faults, &outgoing, &Walk::of_the_rest(faults, &graph.walks), None);
        calls
    }

    /// Returns the longest that a call can take, with all its attempts.
    pub fn max_duration(&self, dependency: usize) -> Option<Duration> {
        Some(self.timeouts[dependency]?.saturating_mul(self.attempts[dependency]))
    }

    /// `outgoing` has the calls of each component.
    fn follow(&mut self, graph: &FaultGraph, outgoing: &[Vec<Call>], walk: &Walk, flow: Option<(usize, &Flow)>) {
        let count = outgoing.len();
        let (mut is_begun, mut is_finished, mut is_called) = (vec![false; count], vec![false; count], vec![false; count]);
        // The calls with the deepest first, and those that lead back to a component on the way.
        let (mut onward, mut closing) = (Vec::new(), Vec::new());
        let mut stack: Vec<(usize, bool)> = walk.order.iter().filter(|node| **node < count).map(|node| (*node, false)).collect();
        while let Some((from, is_last_visit)) = stack.pop() {
            if !is_last_visit && std::mem::replace(&mut is_begun[from], true) {
                continue;
            }
            stack.extend((!is_last_visit).then_some((from, true)));
            // What a queue hands on starts a request of its own.
            let skipped = if graph.model.components[from].kind == ComponentKind::Queue { Role::Later } else { Role::Unused };
            for call in &outgoing[from] {
                match (walk.roles[call.dependency], is_last_visit) {
                    (role, _) if role == Role::Unused || role == skipped => {}
                    (_, false) if !is_begun[call.to] => stack.push((call.to, false)),
                    (_, false) => {}
                    (_, true) if is_finished[call.to] => {
                        is_called[call.to] = true;
                        onward.push(call);
                    }
                    (_, true) => closing.push(call),
                }
            }
            is_finished[from] = is_last_visit;
        }
        let mut is_walked = vec![false; self.timeouts.len()];
        flow.iter().flat_map(|(_, flow)| &flow.hops).for_each(|hop| is_walked[hop.dependency] = true);
        self.compare_timeouts(graph, &onward, &is_walked, flow);

        // A flow that spells out its way back to an earlier step ends there. Any other cycle is without end.
        let (mut is_endless, mut has_retries) = (vec![false; self.is_circled.len()], vec![false; self.is_circled.len()]);
        let in_cycles = if closing.is_empty() { &[][..] } else { &onward };
        for call in in_cycles.iter().chain(&closing).filter(|call| call.is_in_cycle) {
            is_endless[self.group_of[call.from]] |= !is_walked[call.dependency];
            has_retries[self.group_of[call.from]] |= call.attempts > 1;
        }
        closing.retain(|call| is_endless[self.group_of[call.from]]);
        for call in &closing {
            self.is_circled[self.group_of[call.from]] = true;
        }
        closing.retain(|call| has_retries[self.group_of[call.from]]);
        let starts: Vec<usize> = walk.order.iter().copied().filter(|node| is_called.get(*node) == Some(&false)).collect();
        keep_heaviest(&mut self.longest, (&onward, &[]), &starts, 0, |behind, _| behind + 1);
        keep_heaviest(&mut self.most_retried, (&onward, &closing), &starts, 1, |behind, call| {
            behind.saturating_mul(call.attempts.into()).min(MAX_WEIGHT)
        });
    }

    /// Pairs each call with the one before it. Within a cycle every call outlasts some caller, which is the cycle's fault.
    fn compare_timeouts(&mut self, graph: &FaultGraph, calls: &[&Call], is_walked: &[bool], flow: Option<(usize, &Flow)>) {
        // For each component, the shortest timeout of a call to it, and that call.
        let mut least_patient = vec![(u64::MAX, 0); self.group_of.len()];
        for call in calls {
            if call.patience < least_patient[call.to].0 {
                least_patient[call.to] = (call.patience, call.dependency);
            }
        }
        let hops = flow.map_or(&[][..], |(_, flow)| &flow.hops);
        for call in calls {
            let (patience, caller) = if is_walked[call.dependency] {
                let before = hops.iter().find(|hop| hop.dependency == call.dependency).and_then(|hop| Some(hops[hop.previous?].dependency));
                before
                    .filter(|before| is_call(graph, *before))
                    .map_or((u64::MAX, 0), |before| (microseconds(self.timeouts[before]), before))
            } else {
                least_patient[call.from]
            };
            if patience < self.patience[call.dependency] && !call.is_in_cycle {
                self.patience[call.dependency] = patience;
                self.callers[call.dependency] = Some((caller, flow.map(|(flow, _)| flow)));
            }
        }
    }
}

/// Returns a timeout as a number that is quick to compare; the largest if there is none.
fn microseconds(timeout: Option<Duration>) -> u64 {
    timeout.map_or(u64::MAX, |time| time.as_secs().saturating_mul(1_000_000).saturating_add(time.subsec_micros().into()))
}

/// Returns whether a dependency is a call that its caller's request waits for.
pub fn is_call(graph: &FaultGraph, dependency: usize) -> bool {
    matches!(graph.links[dependency], Link::Call | Link::OptionalCall)
}

/// Finds the heaviest chain from each start. An empty chain weighs `empty`, and `weigh` adds a call to the weight behind it.
fn keep_heaviest(
    best: &mut [Option<Chain>],
    (onward, closing): (&[&Call], &[&Call]),
    starts: &[usize],
    empty: u64,
    weigh: impl Fn(u64, &Call) -> u64,
) {
    let mut heaviest: Vec<(u64, Option<&Call>)> = vec![(empty, None); best.len()];
    for call in onward {
        let weight = weigh(heaviest[call.to].0, call);
        if weight > heaviest[call.from].0 {
            heaviest[call.from] = (weight, Some(call));
        }
    }
    let closing_behind = closing_calls_behind(best.len(), onward, closing);
    for &start in starts {
        let (weight, closing) = (heaviest[start].0, closing_behind.get(start).copied().flatten());
        if (closing.is_some(), weight) > best[start].as_ref().map_or((false, empty), |chain| (chain.closing.is_some(), chain.weight)) {
            let calls = std::iter::successors(heaviest[start].1, |call| heaviest[call.to].1).take(MAX_PATH);
            let retried = calls.clone().filter(|call| call.attempts > 1).count();
            best[start] = Some(Chain { weight, path: [start].into_iter().chain(calls.map(|call| call.to)).collect(), retried, closing });
        }
    }
}

/// Returns for each component a closing call that it leads to; nothing at all if there is no such call.
fn closing_calls_behind(components: usize, onward: &[&Call], closing: &[&Call]) -> Vec<Option<usize>> {
    if closing.is_empty() {
        return Vec::new();
    }
    let mut behind = vec![None; components];
    for call in closing {
        behind[call.from] = Some(call.dependency);
    }
    for call in onward {
        behind[call.from] = behind[call.to].or(behind[call.from]);
    }
    behind
}
