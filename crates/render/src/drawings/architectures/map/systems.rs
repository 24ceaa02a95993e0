//! The systems on the map: which components each has, their list, and the diagrams that frame them.

use std::collections::{BTreeMap, BTreeSet};

use architecture::diagram::systems::svg;
use architecture::joined::JoinedModel;
use architecture::property::Property;
use model::map::{MapList, MapRow};

use super::{DesignModel, Map, join_names, list_of, plural};

/// The systems that the designs describe or refer to.
pub struct Systems {
    all: Vec<System>,
    /// The system of each component; `None` if several describe it, because the page joins namesakes.
    of_components: Vec<Option<usize>>,
    /// All systems of each component.
    homes: Vec<BTreeSet<usize>>,
}

struct System {
    name: String,
    /// Empty if designs only refer to it.
    designs: Vec<usize>,
    /// The number of its components, including those that it shares.
    size: usize,
}

impl Systems {
    pub fn new(designs: &[DesignModel], joined: &JoinedModel) -> Self {
        // As for `see`, a system is found by its name or by one of its designs' ids, in any case.
        let (mut all, mut by_name, mut of_designs) = (Vec::new(), BTreeMap::new(), Vec::new());
        let mut find_or_add = |all: &mut Vec<System>, key: &str, name: String, id: Option<&str>| {
            let system = *by_name.entry(key.to_lowercase()).or_insert(all.len());
            by_name.extend(id.map(|id| (id.to_lowercase(), system)));
            all.extend((system == all.len()).then(|| System { name, designs: Vec::new(), size: 0 }));
            system
        };
        for (number, DesignModel { id, title, model, .. }) in designs.iter().enumerate() {
            let named = &model.system.name;
            let (key, name) = if named.is_empty() { (id, format!("{id} {title}")) } else { (named, named.clone()) };
            let system = find_or_add(&mut all, key, name, Some(id));
            all[system].designs.extend((!model.components.is_empty()).then_some(number));
            of_designs.push(system);
        }
        let (mut of_components, mut all_homes) = (Vec::new(), Vec::new());
        for sources in &joined.component_sources {
            let referral = |&(design, number): &(usize, usize)| {
                let notes = &designs[design].model.components[number].notes;
                notes.word(Property::See).filter(|_| notes.is_set(Property::See))
            };
            let describing = sources.iter().filter(|source| referral(source).is_none());
            let mut homes: BTreeSet<usize> = describing.map(|(design, _)| of_designs[*design]).collect();
            if homes.is_empty() {
                homes.extend(sources.iter().filter_map(referral).map(|name| find_or_add(&mut all, name, name.to_owned(), None)));
            }
            for home in &homes {
                all[*home].size += 1;
            }
            of_components.push(homes.first().copied().filter(|_| homes.len() == 1));
            all_homes.push(homes);
        }
        Self { all, of_components, homes: all_homes }
    }
}

impl Map<'_> {
    /// Names a component in a list that mixes systems: “Ledger (Books)”.
    pub(super) fn title_with_system(&self, component: usize) -> String {
        let systems: Vec<String> = self.systems.homes[component].iter().map(|system| self.systems.all[*system].name.clone()).collect();
        let label = self.joined.model.components[component].label.as_deref();
        format!("{} ({})", label.unwrap_or_else(|| self.joined.own_name(component)), join_names(&systems))
    }

    /// Lists the systems that designs describe, with the systems that each depends on.
    pub(super) fn list_systems(&self) -> Option<MapList> {
        let Systems { all, of_components, .. } = &self.systems;
        let described: Vec<usize> = (0..all.len()).filter(|system| !all[*system].designs.is_empty()).collect();
        list_of("Systems", &described, |&system| {
            let own = self.joined.model.dependencies.iter().filter(|dependency| of_components[dependency.from] == Some(system));
            let used: BTreeSet<usize> = own.flat_map(|dependency| &dependency.to).filter_map(|to| of_components[*to]).collect();
            let used: Vec<String> = used.into_iter().filter(|other| *other != system).map(|other| all[other].name.clone()).collect();
            let more = if used.is_empty() { String::new() } else { format!(" It uses {}.", join_names(&used)) };
            let size = plural(all[system].size, "component");
            let designs = self.numbers(&all[system].designs);
            let link = format!("/teams/{}/designs/{}", self.team.team, designs[0]);
            MapRow { name: all[system].name.clone(), link, says: format!("{size}.{more}"), designs }
        })
    }

    /// Draws every component, in one diagram for each set of systems that arrows connect.
    pub(super) fn pictures_of_all(&self) -> Vec<String> {
        let Systems { all, of_components, .. } = &self.systems;
        let mut set_of: Vec<usize> = of_components.iter().map(|system| system.unwrap_or(all.len())).collect();
        for dependency in &self.joined.model.dependencies {
            for &to in &dependency.to {
                let (kept, merged) = (set_of[dependency.from].min(set_of[to]), set_of[dependency.from].max(set_of[to]));
                set_of.iter_mut().filter(|set| **set == merged).for_each(|set| *set = kept);
            }
        }
        let draw = |set: &usize| {
            let components: Vec<usize> = (0..set_of.len()).filter(|component| set_of[*component] == *set).collect();
            let systems: BTreeSet<usize> = components.iter().filter_map(|component| of_components[*component]).collect();
            let names: Vec<String> = systems.into_iter().map(|system| all[system].name.clone()).collect();
            self.picture(&components, &if names.is_empty() { "the shared components".into() } else { join_names(&names) })
        };
        set_of.iter().collect::<BTreeSet<_>>().into_iter().map(draw).collect()
    }

    /// Draws some components. It shows no findings, because each design shows its own.
    pub(super) fn picture(&self, components: &[usize], of: &str) -> String {
        let mut part = self.joined.model.submodel(components);
        part.system.name = of.into();
        for (drawn, &component) in part.components.iter_mut().zip(components) {
            // The frame says which system it is in.
            drawn.label.get_or_insert_with(|| self.joined.own_name(component).into());
        }
        let system = |component: &usize| Some(self.systems.all[self.systems.of_components[*component]?].name.as_str());
        svg(&part, &components.iter().map(system).collect::<Vec<_>>(), &self.simulation.of_submodel(components))
    }
}
