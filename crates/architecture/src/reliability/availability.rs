//! The availability of a flow.
//!
//! What the flow simply requires is multiplied, counting each component once. Alternatives and zones that several components share go
//! into a decision diagram, which is exact too. On using the figures, see B. Treynor and others, “The Calculus of Service Availability”.

use formula::{FormulaBuilder, is_independent};

use crate::Element;
use crate::faults::{NodeSubject, Role};
use crate::graph::distinct;
use crate::loss::DependencyGraph;
use crate::property::Property;
use crate::sentence::{NEARLY_ALWAYS, TOLERANCE};

mod bdd;
mod formula;
#[cfg(test)]
mod simulated;
mod text;

pub(crate) use text::describe_cause;
pub use text::describe_flow;

/// The assumptions behind the figures, as shown to users.
pub const ASSUMPTIONS: &str = "Replicas and zones fail independently of each other. A zone counts only if it has an availability. \
                               A standby takes over once a month. A cache, or a dependency with a fallback, does not stop a flow.";

/// Minutes in thirty days.
pub const MINUTES_PER_MONTH: f64 = 30.0 * 24.0 * 60.0;

/// The fraction of time in which a flow is done without delay, as a range.
#[derive(Clone, Debug, PartialEq)]
pub struct Availability {
    /// From 0 to 1, if components of unknown availability never work.
    pub at_least: f64,
    /// If they always work.
    pub at_most: f64,
    /// The same range for being accepted, if some of the work happens later.
    pub accepted: Option<(f64, f64)>,
    /// The components whose availability is unknown.
    pub unknown: Vec<usize>,
    /// Whether the text gives figures that narrow the range. Without them it is not shown.
    pub has_figures: bool,
    /// For each component, zone and takeover, the minutes per month that the flow would gain without its failures.
    pub downtime: Vec<(Element, f64)>,
    /// Whether its alternatives were too many to compute, so that the range leaves them open.
    pub is_too_large: bool,
}

/// Whether a flow can meet its objective.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reach {
    Within,
    Unknown,
    OutOf,
}

impl Availability {
    /// Computes a flow's availability.
    pub fn compute(graph: &DependencyGraph, flow: usize) -> Self {
        let mut done = Self::of_needs(graph, flow, Role::Later);
        if graph.walks[flow].has_later_part() {
            let accepted = Self::of_needs(graph, flow, Role::Required);
            done.accepted = Some((accepted.at_least, accepted.at_most));
            done.is_too_large |= accepted.is_too_large;
        }
        done
    }

    fn of_needs(graph: &DependencyGraph, flow: usize, least: Role) -> Self {
        let (faults, needs) = (&graph.faults, graph.needs(flow, least));
        let (mut in_series, mut entangled) = (Vec::new(), Vec::new());
        for &node in &needs.required {
            match faults.nodes[node].part {
                NodeSubject::Whole(component) if is_independent(faults, component) => in_series.push(component),
                _ => entangled.push(node),
            }
        }
        // Neighbours in the diagram should share their zones, or it has to remember the state of many zones at once.
        entangled.sort_by_key(|node| faults.replicas.get(*node).and_then(|replicas| replicas.zones.first().copied()));
        let up = |component: usize, unknown: f64| faults.replicas[component].availability.unwrap_or(unknown);
        let product = |components: &[usize], unknown| components.iter().map(|component| up(*component, unknown)).product::<f64>();

        let rest = graph.budget.with_half(|budget| {
            let mut builder = FormulaBuilder::new(faults, budget);
            let formula = builder.build(&entangled, needs)?;
            let most = builder.bdd.probabilities(1.0);
            Some((builder.bdd.probabilities(0.0)[formula as usize], most[formula as usize], builder.bdd.gains(formula, &most)))
        });
        let is_too_large = rest.is_none();
        let (rest_least, rest_most, gains) = rest.unwrap_or_else(|| {
            // Zones and alternatives can only lower what the required components reach on their own.
            in_series.extend(entangled.iter().filter(|node| **node < faults.replicas.len()));
            (0.0, 1.0, Vec::new())
        });
        let (at_least, series_most) = (product(&in_series, 0.0) * rest_least, product(&in_series, 1.0));
        let at_most = series_most * rest_most;

        let alone = in_series.iter().map(|component| (Element::Component(*component), at_most / up(*component, 1.0) - at_most));
        let shares = alone.chain(gains.into_iter().map(|(element, gain)| (element, series_most * gain)));
        let shares = shares.map(|(element, share)| (element, share * MINUTES_PER_MONTH)).filter(|(_, minutes)| *minutes > 0.0);
        let downtime: Vec<(Element, f64)> = shares.collect();

        let components = needs.required.iter().chain(&needs.alternatives).filter_map(|node| faults.nodes[*node].part.component());
        let unknown = distinct(components.clone().filter(|component| faults.replicas[*component].availability.is_none()).collect());
        let is_stated = |element: Element| faults.model.notes(element).is_set(Property::Availability);
        let has_figures = components.map(Element::Component).chain(downtime.iter().map(|(cause, _)| *cause)).any(is_stated);
        let has_figures = has_figures && (at_least > 0.0 || at_most <= NEARLY_ALWAYS);
        Self { at_least, at_most, accepted: None, unknown, has_figures, downtime, is_too_large }
    }

    /// Returns the largest causes of downtime. Equal ones keep the order of the text, whatever their last digits say.
    pub fn largest_causes(&self, count: usize) -> Vec<(Element, f64)> {
        let is_larger =
            |one: &(Element, f64), other: &(Element, f64)| if (one.1 - other.1).abs() < 1e-6 { one.0 < other.0 } else { one.1 > other.1 };
        let mut largest: Vec<(Element, f64)> = Vec::new();
        for cause in &self.downtime {
            largest.insert(largest.iter().position(|other| is_larger(cause, other)).unwrap_or(largest.len()), *cause);
            largest.truncate(count);
        }
        largest
    }

    /// Compares it with an objective, at the precision with which both are printed.
    pub fn reach(&self, objective: f64) -> Reach {
        match (self.at_least + TOLERANCE >= objective, self.at_most + TOLERANCE >= objective) {
            (true, _) => Reach::Within,
            (false, true) => Reach::Unknown,
            (false, false) => Reach::OutOf,
        }
    }
}

#[cfg(test)]
mod tests;
