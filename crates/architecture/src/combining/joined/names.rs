//! Deciding which components of several designs are the same, and naming components and flows so that no two share a name.

use std::collections::{BTreeMap, BTreeSet};

use super::Design;
use crate::property::Property;

/// How often a `see` that leads to another `see` is followed.
const MAX_REFERRALS: usize = 8;

pub struct Names {
    /// The joined components by name, each with the designs that have it and its index in each.
    pub components: BTreeMap<String, Vec<(usize, usize)>>,
    /// For each design, the joined index of each of its components.
    pub places: Vec<Vec<usize>>,
    /// The joined name for a design and one of its components' names.
    of_components: BTreeMap<(usize, String), String>,
    /// The same for flows.
    of_flows: BTreeMap<(usize, String), String>,
}

impl Names {
    pub fn new<'a>(designs: &[Design<'a>], as_one: &[&str], in_full: bool) -> Self {
        let (systems, as_one): (_, BTreeSet<&str>) = (systems(designs), as_one.iter().copied().collect());
        let system_of = |design: usize| systems[&designs[design].id.to_lowercase()];
        let resolve = |name: &'a str| systems.get(&name.to_lowercase()).copied().unwrap_or(name);
        let declarations =
            || designs.iter().enumerate().flat_map(|(design, one)| one.model.components.iter().map(move |one| (design, one)));
        let mut referrals = BTreeMap::new();
        for (design, component) in declarations() {
            let target = component.notes.word(Property::See).filter(|_| component.notes.is_set(Property::See)).map(resolve);
            referrals
                .extend(target.filter(|target| *target != system_of(design)).map(|target| ((system_of(design), &*component.name), target)));
        }
        let home = |design: usize, name: &'a str| {
            let way = std::iter::successors(Some(system_of(design)), |system| referrals.get(&(*system, name)).copied());
            let way: Vec<&str> = way.take(MAX_REFERRALS).collect();
            // Designs that refer to each other in a circle settle on one of them.
            let home = if way.len() == MAX_REFERRALS { way[MAX_REFERRALS / 2..].iter().min() } else { way.last() };
            if as_one.contains(name) { "" } else { home.copied().unwrap_or_default() }
        };
        let components = declarations().map(|(design, component)| (design, home(design, &component.name), component.name.as_str()));
        // A comma separates names in the page's address.
        let of_components = qualify(components.collect(), in_full, &|system, name| format!("{}/{name}", system.replace(',', "")));
        let flows =
            designs.iter().enumerate().flat_map(|(design, one)| one.model.flows.iter().map(move |flow| (design, flow.name.as_str())));
        let of_flows = qualify(flows.map(|(design, name)| (design, system_of(design), name)).collect(), in_full, &|system, name| {
            format!("{name} ({system})")
        });

        let mut components: BTreeMap<String, Vec<(usize, usize)>> = BTreeMap::new();
        for (design, one) in designs.iter().enumerate() {
            for (number, component) in one.model.components.iter().enumerate() {
                components.entry(of_components[&(design, component.name.clone())].clone()).or_default().push((design, number));
            }
        }
        let mut places: Vec<Vec<usize>> = designs.iter().map(|design| vec![0; design.model.components.len()]).collect();
        for (place, sources) in components.values().enumerate() {
            for (design, number) in sources {
                places[*design][*number] = place;
            }
        }
        Self { components, places, of_components, of_flows }
    }

    pub fn component(&self, design: usize, name: &str) -> Option<&str> {
        find(&self.of_components, design, name)
    }

    pub fn flow(&self, design: usize, name: &str) -> Option<&str> {
        find(&self.of_flows, design, name)
    }
}

fn find<'b>(names: &'b BTreeMap<(usize, String), String>, design: usize, name: &str) -> Option<&'b str> {
    names.get(&(design, name.to_owned())).map(String::as_str)
}

/// Maps each design's id and system name, in lower case, to its system. A design without a system name is a system of its own.
fn systems<'a>(designs: &[Design<'a>]) -> BTreeMap<String, &'a str> {
    let mut systems = BTreeMap::new();
    for Design { id, model } in designs {
        let name = if model.system.name.is_empty() { id } else { model.system.name.as_str() };
        let system = *systems.entry(name.to_lowercase()).or_insert(name);
        systems.insert(id.to_lowercase(), system);
    }
    systems
}

/// Names each `(design, system, name)`, adding the system where several have that name, or everywhere.
fn qualify(all: Vec<(usize, &str, &str)>, in_full: bool, with_system: &dyn Fn(&str, &str) -> String) -> BTreeMap<(usize, String), String> {
    let mut users: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for (_, system, name) in &all {
        users.entry(name).or_default().insert(system);
    }
    let shared = users.iter().filter(|(_, systems)| systems.len() > 1);
    let taken: BTreeSet<String> = shared.flat_map(|(name, systems)| systems.iter().map(|system| with_system(system, name))).collect();
    let is_unique = |name: &str| users[name].len() == 1 && !taken.contains(name);
    let joined = |system, name: &str| if is_unique(name) && !in_full { name.to_owned() } else { with_system(system, name) };
    all.iter().map(|(design, system, name)| ((*design, (*name).to_owned()), joined(system, name))).collect()
}
