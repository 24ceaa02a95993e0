//! Following a flow: which dependencies count for it. Availability, losses, timeouts and chains of calls all come from this one walk.
//!
//! An arrow that some flow walks counts for the flows that walk it. An arrow that no flow walks counts for all that pass its start.

use crate::faults::{FaultGraph, Link, Role};
use crate::property::Property;
use crate::{ComponentKind, Dependency, Flow, Hop};

mod needs;

pub use needs::Needs;

/// What one flow uses.
pub struct Walk {
    /// The role of each dependency, should the flow reach its start.
    pub roles: Vec<Role>,
    /// The nodes that it reaches, each after those that it needs.
    pub order: Vec<usize>,
    /// Whether it reaches each node.
    pub reaches: Vec<bool>,
}

/// What all flows together say about the dependencies.
struct Usage<'a> {
    graph: &'a FaultGraph<'a>,
    /// Each dependency's role in a flow that does not mention it.
    unmentioned: Vec<Role>,
    /// The dependencies that some flow walks, each with those flows and whether every flow of their system that gets there walks it.
    walked: Vec<(usize, Vec<usize>, bool)>,
    /// The dependencies that hold only for some flows.
    restricted: Vec<usize>,
}

impl Walk {
    fn new(graph: &FaultGraph, roles: Vec<Role>, starts: &[usize]) -> Self {
        let mut reaches = vec![false; graph.nodes.len()];
        let order = graph.post_order(starts, (&roles, Role::Optional), &[], &mut reaches);
        Self { roles, order, reaches }
    }

    /// Follows every flow.
    pub fn of_flows(graph: &FaultGraph) -> Vec<Self> {
        let usage = Usage::new(graph);
        graph.model.flows.iter().map(|flow| Self::new(graph, usage.roles(flow), &flow.steps[..1])).collect()
    }

    /// Returns what components need apart from any one flow: a component is down only without what all its flows need.
    pub fn of_components(graph: &FaultGraph, flows: &[Self]) -> Self {
        let mut roles: Vec<Role> = (0..graph.links.len()).map(|dependency| usual_role(graph, dependency)).collect();
        // For each dependency, whether some flow that gets there does not require it, and whether some flow uses it at once.
        let (mut is_spared, mut is_used) = (vec![false; roles.len()], vec![false; roles.len()]);
        for walk in flows {
            for &dependency in walk.order.iter().filter_map(|node| graph.outgoing.get(*node)).flatten() {
                is_spared[dependency] |= walk.roles[dependency] != Role::Required;
                is_used[dependency] |= matches!(walk.roles[dependency], Role::Optional | Role::Required);
            }
        }
        for (dependency, role) in roles.iter_mut().enumerate().filter(|(dependency, _)| is_spared[*dependency]) {
            *role = (*role).min(if is_used[dependency] { Role::Optional } else { Role::Unused });
        }
        Self::new(graph, roles, &(0..graph.nodes.len()).collect::<Vec<_>>())
    }

    /// Returns what the components that no flow reaches use.
    pub fn of_the_rest(graph: &FaultGraph, flows: &[Self]) -> Self {
        let rest: Vec<usize> = (0..graph.outgoing.len()).filter(|one| !flows.iter().any(|walk| walk.reaches[*one])).collect();
        let mut roles = vec![Role::Unused; graph.links.len()];
        rest.iter().flat_map(|one| &graph.outgoing[*one]).for_each(|dependency| roles[*dependency] = usual_role(graph, *dependency));
        Self::new(graph, roles, &rest)
    }

    /// Returns whether the flow reaches a dependency, and gives it at least this role.
    pub fn uses(&self, graph: &FaultGraph, dependency: usize, least: Role) -> bool {
        self.roles[dependency] >= least && self.reaches[graph.model.dependencies[dependency].from]
    }

    /// Returns whether some of the flow's work happens after it is accepted.
    pub fn has_later_part(&self) -> bool {
        self.roles.contains(&Role::Later)
    }
}

/// Returns the lines for the same arrow that a line with `for` replaces in its flows.
fn replaced_by(graph: &FaultGraph, dependency: usize) -> impl Iterator<Item = usize> {
    let lines = &graph.model.dependencies;
    let siblings = if lines[dependency].notes.is_set(Property::For) { &graph.outgoing[lines[dependency].from][..] } else { &[] };
    siblings.iter().copied().filter(move |other| lines[*other].to == lines[dependency].to && !lines[*other].notes.is_set(Property::For))
}

/// Returns the role of a dependency that no flow mentions.
fn usual_role(graph: &FaultGraph, dependency: usize) -> Role {
    match graph.links[dependency] {
        Link::Call | Link::Failover => Role::Required,
        Link::OptionalCall | Link::Enqueue => Role::Optional,
        Link::Message | Link::Callback => Role::Unused,
    }
}

/// Returns the role of a dependency that a flow mentions. `is_later` says whether its start is behind a queue or message.
fn mentioned_role(graph: &FaultGraph, dependency: usize, is_later: bool) -> Role {
    match graph.links[dependency] {
        Link::OptionalCall => Role::Optional,
        _ if graph.model.dependencies[dependency].notes.is_set(Property::Fallback) => Role::Optional,
        Link::Message => Role::Later,
        _ if is_later => Role::Later,
        _ => Role::Required,
    }
}

impl<'a> Usage<'a> {
    fn new(graph: &'a FaultGraph<'a>) -> Self {
        let model = graph.model;
        let (mut walkers, mut visitors) = (vec![Vec::new(); model.dependencies.len()], vec![Vec::new(); model.components.len()]);
        for (number, flow) in model.flows.iter().enumerate() {
            let add = |flows: &mut Vec<usize>| flows.extend((flows.last() != Some(&number)).then_some(number));
            for hop in &flow.hops {
                replaced_by(graph, hop.dependency).chain([hop.dependency]).for_each(|line| add(&mut walkers[line]));
            }
            flow.steps.iter().for_each(|step| add(&mut visitors[*step]));
        }
        let mut usage = Self { graph, unmentioned: Vec::new(), walked: Vec::new(), restricted: Vec::new() };
        for (number, (dependency, walkers)) in model.dependencies.iter().zip(walkers).enumerate() {
            let is_restricted = dependency.notes.is_set(Property::For);
            usage.unmentioned.push(if is_restricted || !walkers.is_empty() { Role::Unused } else { usual_role(graph, number) });
            if is_restricted {
                usage.restricted.push(number);
            } else if let Some(system) = walkers.first().map(|flow| model.flows[*flow].system) {
                let count = |flows: &[usize]| flows.iter().filter(|flow| model.flows[**flow].system == system).count();
                let is_always_walked = count(&walkers) == count(&visitors[dependency.from]);
                usage.walked.push((number, walkers, is_always_walked));
            }
        }
        usage
    }

    fn roles(&self, flow: &Flow) -> Vec<Role> {
        let (graph, model) = (self.graph, self.graph.model);
        let mut roles = self.unmentioned.clone();
        let mut is_step = vec![false; model.components.len()];
        flow.steps.iter().for_each(|step| is_step[*step] = true);
        for (number, walkers, is_always_walked) in &self.walked {
            let Dependency { from, to, .. } = &model.dependencies[*number];
            // An alternative to one of the steps leads back to this flow's own way.
            let rejoins = !is_step[*from] && to.iter().any(|to| is_step[*to]);
            // Another system's flows are all that is known of what its components need.
            let is_foreign = *is_always_walked && walkers.iter().all(|walker| model.flows[*walker].system != flow.system);
            if rejoins || is_foreign {
                roles[*number] = usual_role(graph, *number);
            }
        }
        // An outside system that starts the flow is waiting for the answer.
        for &number in &graph.outgoing[flow.steps[0]] {
            if graph.links[number] == Link::Callback && flow.hops.is_empty() {
                roles[number] = mentioned_role(graph, number, false);
            }
        }
        for &number in &self.restricted {
            if model.dependencies[number].notes.words(Property::For).contains(&flow.name) {
                replaced_by(graph, number).for_each(|other| roles[other] = Role::Unused);
                roles[number] = mentioned_role(graph, number, false);
            }
        }
        let later = later_hops(graph, flow);
        flow.hops.iter().for_each(|hop| roles[hop.dependency] = Role::Unused);
        let mut hop_roles: Vec<Role> = Vec::new();
        for (number, (hop, is_later)) in flow.hops.iter().zip(later).enumerate() {
            // A fallback before a queue gets the work accepted, but it is done only behind the queue.
            let waits_in_queue =
                model.components[hop.to].kind == ComponentKind::Queue && flow.hops.iter().any(|next| next.previous == Some(number));
            let role = mentioned_role(graph, hop.dependency, is_later).max(if waits_in_queue { Role::Later } else { Role::Unused });
            // What lies behind any other fallback is optional too, even if the flow needs its start for something else.
            let role = role.min(hop.previous.map_or(Role::Required, |hop| hop_roles[hop]));
            roles[hop.dependency] = roles[hop.dependency].max(role);
            hop_roles.push(role);
        }
        roles
    }
}

/// Returns whether each hop happens after the flow is accepted: it is a message, leaves a queue, calls back, or follows such a hop.
pub fn later_hops(graph: &FaultGraph, flow: &Flow) -> Vec<bool> {
    let mut later: Vec<bool> = Vec::new();
    for &Hop { previous, dependency, .. } in &flow.hops {
        let from = graph.model.dependencies[dependency].from;
        let is_later = match graph.links[dependency] {
            Link::Message => true,
            Link::Callback => previous.is_some_and(|hop| is_ours(graph, flow.hops[hop].dependency)),
            _ => graph.model.components[from].kind == ComponentKind::Queue,
        };
        later.push(is_later || previous.is_some_and(|hop| later[hop]));
    }
    later
}

/// Returns whether a dependency starts at a component that we operate.
fn is_ours(graph: &FaultGraph, dependency: usize) -> bool {
    graph.model.components[graph.model.dependencies[dependency].from].kind.is_operated_by_us()
}
