//! The kinds of dependency, told apart by their arrow, their properties and the components at their ends.

use crate::property::Property;
use crate::{ComponentKind, Dependency, DependencyMode, Model};

/// How a dependency ties its start to its target.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Link {
    /// The caller waits, and cannot do without.
    Call,
    /// The caller waits, but has a fallback or only asks a cache.
    OptionalCall,
    /// A message is handed to a queue.
    Enqueue,
    /// A message goes to whoever processes it.
    Message,
    /// An outside system that we call calls us in turn, later.
    Callback,
    /// A standby needs it to take over.
    Failover,
}

/// Returns the kind of each dependency.
pub fn classify(model: &Model) -> Vec<Link> {
    let kind = |component: usize| model.components[component].kind;
    let (mut calls_on, mut is_called_by_us) = (vec![false; model.components.len()], vec![false; model.components.len()]);
    for Dependency { from, to, mode, .. } in &model.dependencies {
        calls_on[*from] |= *mode == DependencyMode::Call && to.iter().any(|to| kind(*to) != ComponentKind::Cache);
        for to in to {
            is_called_by_us[*to] |= kind(*from).is_operated_by_us();
        }
    }
    let link = |Dependency { from, to, mode, notes, .. }: &Dependency| {
        let all_are = |expected| to.iter().all(|to| kind(*to) == expected);
        // A cache that passes requests on, such as a CDN, is in their way.
        let only_slows = all_are(ComponentKind::Cache) && to.iter().all(|to| !calls_on[*to]);
        let calls_back = kind(*from) == ComponentKind::External && is_called_by_us[*from] && !all_are(ComponentKind::External);
        match mode {
            DependencyMode::Send if all_are(ComponentKind::Queue) && kind(*from) != ComponentKind::Queue => Link::Enqueue,
            DependencyMode::Send => Link::Message,
            DependencyMode::Call if all_are(ComponentKind::Client) && kind(*from) != ComponentKind::Client => Link::Message,
            DependencyMode::Call if notes.is_set(Property::Failover) => Link::Failover,
            DependencyMode::Call if calls_back => Link::Callback,
            DependencyMode::Call if only_slows || notes.is_set(Property::Fallback) => Link::OptionalCall,
            DependencyMode::Call => Link::Call,
        }
    };
    model.dependencies.iter().map(link).collect()
}
