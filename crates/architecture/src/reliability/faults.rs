//! The fault graph: what each part of a system needs in order to work.
//!
//! A node is down if it is lost itself, or if all alternatives of one of its needs are down. The result is the least fixed point: nodes
//! in a cycle stay up until something outside the cycle takes one of them down. Which needs count depends on the [flow](crate::walk).

use crate::budget::Budget;
use crate::graph::distinct;
use crate::property::Property;
use crate::{ComponentKind, Dependency, Element, Model};

mod links;
mod processes;
mod replicas;

pub use links::Link;
pub use replicas::{Replicas, takeover_uptime};

/// A model, indexed for simulating many failures.
///
/// A *failure* is a number: that of a component, or the number of components plus that of a zone.
pub struct FaultGraph<'a> {
    pub model: &'a Model,
    /// The components, followed by the parts that only a takeover involves.
    pub nodes: Vec<Node>,
    /// The kind of each dependency.
    pub links: Vec<Link>,
    /// For each component, its dependencies.
    pub outgoing: Vec<Vec<usize>>,
    pub replicas: Vec<Replicas>,
    /// For each component, the component that it runs on.
    pub hosts: Vec<Option<usize>>,
    /// For each component, the service that it is part of.
    pub guests: Vec<Option<processes::Guest>>,
    /// For each component, the components that it is made from.
    pub sources: Vec<Vec<usize>>,
    /// For each zone, itself and then the zones around it.
    pub enclosing: Vec<Vec<usize>>,
    /// For each zone, whether the text says how often it or a zone around it fails.
    pub zone_can_fail: Vec<bool>,
    /// For each failure, the nodes that it takes down directly.
    pub struck: Vec<Vec<usize>>,
    with_failover_needs: Vec<usize>,
}

pub struct Node {
    pub part: NodeSubject,
    pub needs: Vec<Need>,
    /// The failures that take it down directly.
    pub struck_by: Vec<usize>,
}

/// What a node stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeSubject {
    /// A component with enough replicas.
    Whole(usize),
    /// A component's first replica, which is the active one.
    Active(usize),
    /// A component as an alternative, which also needs its `failover` dependencies.
    Standby(usize),
    /// The time in which a dependency does not switch between its alternatives.
    Takeover(usize),
}

#[derive(Clone)]
pub struct Need {
    /// The nodes of which one is enough.
    pub any_of: Vec<usize>,
    /// `None` for a need that counts in every flow, such as the host.
    pub dependency: Option<usize>,
}

/// How much a dependency matters to a flow.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Role {
    Unused,
    /// Without it, the flow is degraded.
    Optional,
    /// Without it, the flow is accepted but not done.
    Later,
    /// Without it, the flow stops.
    Required,
}

impl Need {
    /// Returns whether it has at least this role.
    pub fn counts(&self, roles: &[Role], least: Role) -> bool {
        self.dependency.is_none_or(|dependency| roles[dependency] >= least)
    }

    /// Returns whether one of its alternatives is in a set.
    pub fn has_any(&self, nodes: &[bool]) -> bool {
        self.any_of.iter().any(|node| nodes[*node])
    }

    /// Returns the simulations in which all its alternatives are down.
    pub fn unmet(&self, down: &[u64]) -> u64 {
        self.any_of.iter().fold(u64::MAX, |all, node| all & down[*node])
    }
}

impl NodeSubject {
    pub fn component(self) -> Option<usize> {
        match self {
            Self::Whole(component) | Self::Active(component) | Self::Standby(component) => Some(component),
            Self::Takeover(_) => None,
        }
    }
}

impl<'a> FaultGraph<'a> {
    pub fn new(model: &'a Model) -> Self {
        let count = model.components.len();
        let mut names: Vec<(&str, usize)> = model.components.iter().map(|component| component.name.as_str()).zip(0..).collect();
        names.sort_unstable();
        let find = |name: &str| names.binary_search_by_key(&name, |(name, _)| name).ok().map(|found| names[found].1);
        let host = |component| {
            let notes =
                if model.is_ours(component) { model.inherited(component, Property::On) } else { &model.components[component].notes };
            notes.word(Property::On).and_then(find).filter(|host| *host != component)
        };
        let hosts: Vec<Option<usize>> = (0..count).map(host).collect();
        let sources = model.components.iter().map(|one| one.notes.words(Property::From).iter().filter_map(|name| find(name)).collect());
        let mut outgoing = vec![Vec::new(); count];
        model.dependencies.iter().enumerate().for_each(|(number, dependency)| outgoing[dependency.from].push(number));
        let enclosing: Vec<Vec<usize>> = (0..model.zones.len()).map(|zone| enclosing(model, zone)).collect();
        let has_figure = |zone: &usize| model.zones[*zone].notes.is_set(Property::Availability);
        let links = links::classify(model);
        let for_failover = model.dependencies.iter().zip(&links).filter(|(_, link)| **link == Link::Failover);
        let replicas: Vec<Replicas> = (0..count).map(|component| Replicas::new(model, component, hosts[component].is_some())).collect();
        let mut graph = Self {
            with_failover_needs: distinct(for_failover.map(|(dependency, _)| dependency.from).collect()),
            model,
            nodes: Vec::new(),
            links,
            outgoing,
            guests: processes::guests(model, &hosts, &replicas),
            replicas,
            sources: sources.collect(),
            hosts,
            zone_can_fail: enclosing.iter().map(|zones| zones.iter().any(has_figure)).collect(),
            enclosing,
            struck: vec![Vec::new(); count + model.zones.len()],
        };
        graph.add_nodes();
        graph.add_single_failures();
        graph
    }

    fn add_node(&mut self, part: NodeSubject, needed: Option<usize>) -> usize {
        let needs = needed.map(|node| Need { any_of: vec![node], dependency: None }).into_iter().collect();
        self.nodes.push(Node { part, needs, struck_by: Vec::new() });
        self.nodes.len() - 1
    }

    fn add_nodes(&mut self) {
        let model = self.model;
        let count = model.components.len();
        (0..count).for_each(|component| _ = self.add_node(NodeSubject::Whole(component), self.hosts[component]));
        // For each component, the node that stands for it among alternatives, and the node of its active replica.
        let (mut as_alternative, mut active): (Vec<usize>, _) = ((0..count).collect(), vec![None; count]);
        for component in 0..count {
            if !self.has_failover_needs(component) {
                continue;
            }
            if self.replicas[component].count == 1 {
                as_alternative[component] = self.add_node(NodeSubject::Standby(component), Some(component));
            } else {
                active[component] = Some(self.add_node(NodeSubject::Active(component), None));
            }
        }
        for (number, Dependency { from, to, notes, .. }) in model.dependencies.iter().enumerate() {
            let mut any_of = if to.len() > 1 { to.iter().map(|to| as_alternative[*to]).collect() } else { to.clone() };
            let mut node = *from;
            if self.links[number] == Link::Failover {
                any_of.extend(active[*from]);
                node = as_alternative[*from];
            }
            self.nodes[node].needs.push(Need { any_of, dependency: Some(number) });
            if to.len() > 1 && notes.is_set(Property::Takeover) {
                let takeover = self.add_node(NodeSubject::Takeover(number), None);
                self.nodes[node].needs.push(Need { any_of: vec![takeover], dependency: Some(number) });
            }
        }
    }

    fn add_single_failures(&mut self) {
        let count = self.model.components.len();
        let mut inside = vec![vec![false; self.enclosing.len()]; self.enclosing.len()];
        self.enclosing.iter().enumerate().for_each(|(zone, around)| around.iter().for_each(|outer| inside[*outer][zone] = true));
        for node in 0..self.nodes.len() {
            let (NodeSubject::Whole(component) | NodeSubject::Active(component)) = self.nodes[node].part else { continue };
            let Replicas { zones, shared, .. } = &self.replicas[component];
            let zones = distinct(zones.iter().chain(shared).flat_map(|zone| &self.enclosing[*zone]).copied().collect());
            let fatal = zones.into_iter().filter(|zone| self.is_lost_with(node, &inside[*zone])).map(|zone| count + zone);
            self.nodes[node].struck_by = [component].into_iter().chain(fatal).collect();
            self.nodes[node].struck_by.iter().for_each(|failure| self.struck[*failure].push(node));
        }
        for (one, guest) in self.guests.iter().enumerate() {
            if let Some(guest) = guest.filter(|guest| guest.crashes_host) {
                self.nodes[guest.host].struck_by.push(one);
                self.struck[one].push(guest.host);
            }
        }
    }

    /// Returns whether a component needs something only to take over.
    pub fn has_failover_needs(&self, component: usize) -> bool {
        self.with_failover_needs.binary_search(&component).is_ok()
    }

    /// Returns the component or zone that a failure stands for.
    pub fn element(&self, failure: usize) -> Element {
        failure.checked_sub(self.model.components.len()).map_or(Element::Component(failure), Element::Zone)
    }

    fn is_lost_with(&self, node: usize, zone_is_down: &[bool]) -> bool {
        match self.nodes[node].part {
            NodeSubject::Whole(component) => !self.replicas[component].survive(zone_is_down),
            NodeSubject::Active(component) => self.replicas[component].zones.first().is_some_and(|zone| zone_is_down[*zone]),
            NodeSubject::Standby(_) | NodeSubject::Takeover(_) => false,
        }
    }

    /// Returns the databases that a component cannot do without.
    pub fn databases_of(&self, component: usize) -> Vec<usize> {
        let calls = self.outgoing[component].iter().filter(|call| self.links[**call] == Link::Call);
        let holds_data = |to: &usize| self.model.components[*to].kind == ComponentKind::Database;
        calls.flat_map(|call| &self.model.dependencies[*call].to).copied().filter(holds_data).collect()
    }

    /// Returns 1 for each node that these components and zones take down directly, and 0 for the others.
    pub fn lost(&self, off: &[Element]) -> Vec<u64> {
        let is_off = |around: &Vec<usize>| around.iter().any(|zone| off.contains(&Element::Zone(*zone)));
        let zone_is_down: Vec<bool> = self.enclosing.iter().map(is_off).collect();
        let mut lost: Vec<u64> = (0..self.nodes.len()).map(|node| self.is_lost_with(node, &zone_is_down).into()).collect();
        for element in off {
            if let Element::Component(component) = element {
                self.struck[*component].iter().for_each(|node| lost[*node] = 1);
            }
        }
        lost
    }

    /// Starts up to 64 simulations of one failure each: every node gets a bit for each failure that takes it down directly.
    pub fn strike(&self, failures: &[usize]) -> Vec<u64> {
        let mut down = vec![0; self.nodes.len()];
        for (bit, failure) in failures.iter().enumerate() {
            self.struck[*failure].iter().for_each(|node| down[*node] |= 1 << bit);
        }
        down
    }

    /// Spreads failures along the needs that have at least a role. Two rounds are enough if `order` lists needs first and has no cycles.
    pub fn spread(&self, order: &[usize], (roles, least): (&[Role], Role), down: &mut [u64], budget: &Budget) {
        loop {
            let (mut steps, mut has_grown) = (order.len(), false);
            for &node in order {
                let mut more = 0;
                for need in self.nodes[node].needs.iter().filter(|need| need.counts(roles, least)) {
                    more |= need.unmet(down);
                    steps += need.any_of.len();
                }
                has_grown |= more & !down[node] != 0;
                down[node] |= more;
            }
            if budget.spend(steps).is_none() || !has_grown {
                return;
            }
        }
    }

    /// Returns the unseen nodes that `starts` lead to along the needs with at least a role, each after the nodes that it needs.
    ///
    /// A need is skipped if one of its alternatives is in `is_given`.
    pub fn post_order(&self, starts: &[usize], (roles, least): (&[Role], Role), is_given: &[bool], seen: &mut [bool]) -> Vec<usize> {
        let mut order = Vec::new();
        // Uses an explicit stack, because a chain of thousands of nodes would overflow the call stack.
        let mut stack: Vec<(usize, bool)> = starts.iter().rev().map(|start| (*start, false)).collect();
        while let Some((node, is_finished)) = stack.pop() {
            if is_finished {
                order.push(node);
            } else if !std::mem::replace(&mut seen[node], true) {
                stack.push((node, true));
                for need in &self.nodes[node].needs {
                    if !need.counts(roles, least) || !is_given.is_empty() && need.has_any(is_given) {
                        continue;
                    }
                    for &next in &need.any_of {
                        if !seen[next] {
                            stack.push((next, false));
                        }
                    }
                }
            }
        }
        order
    }
}

fn enclosing(model: &Model, zone: usize) -> Vec<usize> {
    let mut found = vec![zone];
    let parent = |zone: usize| model.find_zone(model.zones[zone].notes.words(Property::In).first()?);
    while let Some(outer) = parent(found[found.len() - 1]).filter(|outer| !found.contains(outer)) {
        found.push(outer);
    }
    found
}
