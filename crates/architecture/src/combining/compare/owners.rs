//! The owners affected by a change to the architecture.

use std::collections::{BTreeMap, BTreeSet};

use super::stated_values;
use crate::{Dependency, Element, Model};

/// A component and the dependencies to and from it.
#[derive(PartialEq)]
struct ComponentContext<'a> {
    owner: Option<&'a str>,
    /// The properties of the component and of each of those dependencies.
    values: BTreeMap<String, BTreeMap<&'static str, String>>,
}

/// Returns `(owner, component)` for each component that is added, removed or changed, or has such a dependency.
///
/// Owners from before and after the change are both included.
pub fn affected_owners(before: &Model, after: &Model) -> BTreeSet<(String, String)> {
    let (before, after) = (components(before), components(after));
    let differs = |name: &&str| before.get(name) != after.get(name);
    let touched: BTreeSet<&str> = before.keys().chain(after.keys()).copied().filter(differs).collect();
    let owners = |side: &BTreeMap<&str, ComponentContext>| {
        let owned = touched.iter().filter_map(|name| Some((side.get(name)?.owner?.to_owned(), (*name).to_owned())));
        owned.collect::<BTreeSet<_>>()
    };
    &owners(&before) | &owners(&after)
}

/// Indexes the components by name.
fn components(model: &Model) -> BTreeMap<&str, ComponentContext<'_>> {
    let alone = |component| {
        let stated = BTreeMap::from([(String::new(), stated_values(model, Element::Component(component)))]);
        ComponentContext { owner: model.owner(component), values: stated }
    };
    let mut all: Vec<ComponentContext> = (0..model.components.len()).map(alone).collect();
    for (number, Dependency { from, to, .. }) in model.dependencies.iter().enumerate() {
        let arrow = Element::Dependency(number);
        let (name, stated) = (model.name(arrow), stated_values(model, arrow));
        for end in to.iter().chain([from]) {
            all[*end].values.insert(name.clone(), stated.clone());
        }
    }
    model.components.iter().map(|component| component.name.as_str()).zip(all).collect()
}
