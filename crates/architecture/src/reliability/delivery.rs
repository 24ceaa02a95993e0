//! Whether the work of a delayed flow is kept until a failure is over.

use crate::property::Property;
use crate::{ComponentKind, DependencyMode, Element, Flow, Hop, Model};

/// Returns whether a flow that a failure delays may lose its work. For a failure beside the flow's steps, every message counts.
pub fn may_lose(model: &Model, flow: usize, failure: Element) -> bool {
    let flow = &model.flows[flow];
    if !has_unkept_message(model, flow) {
        return false;
    }
    let Element::Component(component) = failure else { return true };
    let name = model.components[component].name.as_str();
    let reaches_it = |hop: &&Hop| hop.to == component || model.components[hop.to].notes.word(Property::On) == Some(name);
    let way_back = |hop| std::iter::successors(Some(hop), |hop: &&Hop| Some(&flow.hops[hop.previous?]));
    let mut arrivals = flow.hops.iter().filter(reaches_it).peekable();
    arrivals.peek().is_none() || arrivals.any(|hop| way_back(hop).find_map(|hop| is_kept(model, hop)) == Some(false))
}

pub(crate) fn has_unkept_message(model: &Model, flow: &Flow) -> bool {
    flow.hops.iter().any(|hop| is_kept(model, hop) == Some(false))
}

/// Returns whether a queue or store keeps a hop's message for the receiver, or `None` if the sender notices a failure.
fn is_kept(model: &Model, hop: &Hop) -> Option<bool> {
    let arrow = &model.dependencies[hop.dependency];
    let sender = &model.components[arrow.from];
    if sender.kind == ComponentKind::Queue {
        return Some(sender.notes.word(Property::Delivery) != Some("at-most-once"));
    }
    (arrow.mode == DependencyMode::Send && model.components[hop.to].kind != ComponentKind::Queue).then(|| sender.kind.is_source_of_truth())
}

/// Says what happens to a flow that these failures delay.
pub fn describe_delay(model: &Model, flow: usize, failures: &[Element]) -> &'static str {
    if failures.iter().any(|failure| may_lose(model, flow, *failure)) { "is delayed or lost" } else { "is delayed" }
}
