//! Joining the architectures of several designs into one.
//!
//! A name belongs to its system. Two components are the same if their designs name the same system, or one says `see` the other's.

use std::collections::BTreeMap;

use crate::attributes::Attributes;
use crate::graph::distinct;
use crate::property::{Property, Value};
use crate::{Component, ComponentKind, Dependency, Element, Flow, Hop, Model, Zone};
use names::Names;

mod names;

/// A design's model, with the name by which `see` can refer to the design: `D-12`.
#[derive(Clone, Copy)]
pub struct Design<'a> {
    pub id: &'a str,
    pub model: &'a Model,
}

/// The models of several designs, as one.
pub struct JoinedModel<'a> {
    designs: Vec<Design<'a>>,
    /// Each property has its most common value, with the systems' defaults applied. A name that several systems use has its system
    /// added: `Shop/redis` for a component, `Pay (Shop)` for a flow.
    pub model: Model,
    /// For each component, the designs that have it and its index in each.
    pub component_sources: Vec<Vec<(usize, usize)>>,
    /// For each dependency, the designs that have it.
    pub dependency_sources: Vec<Vec<usize>>,
}

impl<'a> JoinedModel<'a> {
    /// Joins designs. Components with a name in `as_one` are the same whatever their systems.
    pub fn new(designs: Vec<Design<'a>>, as_one: &[&str]) -> Self {
        let names = Names::new(&designs, as_one, false);
        Self::with_names(designs, names)
    }

    /// Joins designs and adds the system to every name, so that a name means the same in two joined models.
    pub fn with_full_names(designs: Vec<Design<'a>>) -> Self {
        let names = Names::new(&designs, &[], true);
        Self::with_names(designs, names)
    }

    fn with_names(designs: Vec<Design<'a>>, names: Names) -> Self {
        let mut joined = Self { designs, model: Model::default(), component_sources: Vec::new(), dependency_sources: Vec::new() };
        joined.add_zones();
        for (name, sources) in &names.components {
            let component = joined.component(&names, name, sources);
            joined.model.components.push(component);
        }
        let dependencies = joined.add_dependencies(&names);
        joined.add_flows(&names, &dependencies);
        joined.component_sources = names.components.into_values().collect();
        joined
    }

    /// Returns the index of the component with this name.
    pub fn find(&self, name: &str) -> Option<usize> {
        self.model.components.binary_search_by(|component| component.name.as_str().cmp(name)).ok()
    }

    /// Returns the name that a component has in its designs.
    pub fn own_name(&self, component: usize) -> &'a str {
        let (design, number) = self.component_sources[component][0];
        &self.designs[design].model.components[number].name
    }

    /// Returns the names that stand for several components, each with those components.
    pub fn namesakes(&self) -> BTreeMap<&'a str, Vec<usize>> {
        let mut by_name: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
        (0..self.model.components.len()).for_each(|component| by_name.entry(self.own_name(component)).or_default().push(component));
        by_name.retain(|_, components| components.len() > 1);
        by_name
    }

    /// Groups the designs that describe a component by the value that `ask` returns. More than one value means that they disagree.
    pub fn group_by_value<T: Ord>(&self, component: usize, ask: impl Fn(&'a Model, usize) -> Option<T>) -> BTreeMap<T, Vec<usize>> {
        let mut answers: BTreeMap<T, Vec<usize>> = BTreeMap::new();
        for (design, number) in self.describing(&self.component_sources[component]) {
            if let Some(answer) = ask(self.designs[design].model, number) {
                answers.entry(answer).or_default().push(design);
            }
        }
        answers
    }

    /// Leaves out the declarations that only refer to another design or are only implied, unless all are such.
    fn describing(&self, sources: &[(usize, usize)]) -> Vec<(usize, usize)> {
        let distance = |(design, number): &(usize, usize)| {
            let notes = &self.designs[*design].model.components[*number].notes;
            (notes.is_set(Property::See), notes.is_implied)
        };
        let nearest = sources.iter().map(distance).min();
        sources.iter().copied().filter(|source| Some(distance(source)) == nearest).collect()
    }

    /// Zones are places that systems share, so they are joined by name.
    fn add_zones(&mut self) {
        let mut zones: BTreeMap<&str, Vec<&Zone>> = BTreeMap::new();
        for zone in self.designs.iter().flat_map(|design| &design.model.zones) {
            zones.entry(&zone.name).or_default().push(zone);
        }
        let join = |(name, all): (&str, Vec<&Zone>)| Zone {
            name: name.into(),
            label: most_common(all.iter().filter_map(|zone| zone.label.as_deref())).map(str::to_owned),
            notes: most_common_values(&all.iter().map(|zone| zone.notes.clone()).collect::<Vec<_>>()),
        };
        self.model.zones = zones.into_iter().map(join).collect();
    }

    fn component(&self, names: &Names, name: &str, sources: &[(usize, usize)]) -> Component {
        let declarations = sources.iter().map(|(design, number)| &self.designs[*design].model.components[*number]);
        let stated_kind = most_common(declarations.filter(|one| !one.notes.is_implied).map(|one| one.kind));
        let sources = self.describing(sources);
        let all = || sources.iter().map(|(design, number)| &self.designs[*design].model.components[*number]);
        let effective = |&(design, number): &(usize, usize)| {
            let model = self.designs[design].model;
            let mut notes = model.components[number].notes.clone();
            for property in [Property::Owner, Property::On, Property::Shares] {
                let default = model.system.notes.values.get(&property).filter(|_| model.is_ours(number) || property == Property::Owner);
                if let Some(value) = default.filter(|_| !notes.is_set(Property::See)) {
                    notes.values.entry(property).or_insert_with(|| value.clone());
                }
            }
            // Only a name that is a component or zone of the same design says what it runs on here.
            match notes.word(Property::On).map(|host| (names.component(design, host), model.find_zone(host))) {
                Some((Some(host), _)) => _ = notes.values.insert(Property::On, Value::Word(host.into())),
                Some((None, None)) => _ = notes.values.remove(&Property::On),
                _ => {}
            }
            rename(&mut notes, Property::From, &|name| names.component(design, name));
            notes
        };
        Component {
            name: name.into(),
            // If its own design only names it, a design that refers to it may know more.
            kind: most_common(all().filter(|one| !one.notes.is_implied).map(|one| one.kind))
                .or(stated_kind)
                .unwrap_or(if all().all(|one| one.kind == ComponentKind::Client) { ComponentKind::Client } else { ComponentKind::Service }),
            label: most_common(all().filter_map(|one| one.label.as_deref())).map(str::to_owned),
            technology: most_common(all().filter_map(|one| one.technology.as_deref())).map(str::to_owned),
            notes: Attributes {
                is_implied: stated_kind.is_none(),
                ..most_common_values(&sources.iter().map(effective).collect::<Vec<_>>())
            },
        }
    }

    /// Returns for each design the new index of each of its dependencies.
    fn add_dependencies(&mut self, names: &Names) -> Vec<Vec<usize>> {
        let mut same = BTreeMap::new();
        for (design, Design { model, .. }) in self.designs.iter().enumerate() {
            for (number, dependency) in model.dependencies.iter().enumerate() {
                let to = distinct(dependency.to.iter().map(|to| names.places[design][*to]).collect());
                let mut notes = dependency.notes.clone();
                rename(&mut notes, Property::For, &|name| names.flow(design, name));
                let key = (names.places[design][dependency.from], to, dependency.mode, notes.words(Property::For).to_vec());
                same.entry(key).or_insert_with(Vec::new).push((design, number, notes));
            }
        }
        let mut places: Vec<Vec<usize>> = self.designs.iter().map(|design| vec![0; design.model.dependencies.len()]).collect();
        for (place, ((from, to, mode, _), sources)) in same.into_iter().enumerate() {
            for (design, number, _) in &sources {
                places[*design][*number] = place;
            }
            let protocols =
                sources.iter().filter_map(|(design, number, _)| self.designs[*design].model.dependencies[*number].protocol.as_deref());
            let protocol = most_common(protocols).map(str::to_owned);
            let (designs, all): (Vec<usize>, Vec<Attributes>) = sources.into_iter().map(|(design, _, notes)| (design, notes)).unzip();
            let mut notes = most_common_values(&all);
            // These soften a dependency, so they count only if every design agrees, and a failure is never understated.
            for property in [Property::Fallback, Property::Failover].into_iter().filter(|one| !all.iter().all(|notes| notes.is_set(*one))) {
                notes.values.remove(&property);
            }
            self.model.dependencies.push(Dependency { from, to, mode, protocol, notes });
            self.dependency_sources.push(designs);
        }
        places
    }

    /// Of a system's flows with one name, that of the last design is kept.
    fn add_flows(&mut self, names: &Names, dependencies: &[Vec<usize>]) {
        let mut flows = BTreeMap::new();
        for (design, Design { model, .. }) in self.designs.iter().enumerate() {
            let place = |component: usize| names.places[design][component];
            for (number, flow) in model.flows.iter().enumerate() {
                let hops = flow.hops.iter().map(|hop| Hop { dependency: dependencies[design][hop.dependency], to: place(hop.to), ..*hop });
                let mut notes = Attributes::default();
                let objective =
                    [Element::Flow(number), Element::System].iter().find_map(|one| model.notes(*one).values.get(&Property::Slo));
                notes.values.extend(objective.map(|value| (Property::Slo, value.clone())));
                let name = names.flow(design, &flow.name).unwrap_or(&flow.name).to_owned();
                let steps = flow.steps.iter().map(|step| place(*step)).collect();
                flows.insert(name.clone(), Flow { name, steps, hops: hops.collect(), system: design, notes });
            }
        }
        self.model.flows = flows.into_values().collect();
    }
}

/// Replaces the names in a list.
fn rename<'a>(notes: &mut Attributes, property: Property, new_name: &dyn Fn(&str) -> Option<&'a str>) {
    if let Some(Value::Words(words)) = notes.values.get_mut(&property) {
        *words = words.iter().map(|word| new_name(word).unwrap_or(word).to_owned()).collect();
    }
}

/// Returns the most common value of each property.
fn most_common_values(all: &[Attributes]) -> Attributes {
    if let [only] = all {
        return Attributes { values: only.values.clone(), ..Attributes::default() };
    }
    let mut notes = Attributes::default();
    for property in Property::all() {
        let values: Vec<(String, &Value)> =
            all.iter().filter_map(|one| one.values.get(&property)).map(|value| (value.to_string(), value)).collect();
        let chosen = most_common(values.iter().map(|(text, _)| text));
        notes.values.extend(values.iter().find(|(text, _)| Some(text) == chosen).map(|(_, value)| (property, (*value).clone())));
    }
    notes
}

/// Returns the most common value. Ties go to the smallest.
fn most_common<T: Copy + Ord>(declarations: impl Iterator<Item = T>) -> Option<T> {
    let mut declarations: Vec<T> = declarations.collect();
    declarations.sort_unstable();
    // `max_by_key` returns the last of equal maxima, hence the reversal.
    declarations.chunk_by(T::eq).rev().max_by_key(|same| same.len()).map(|same| same[0])
}

#[cfg(test)]
mod tests;
