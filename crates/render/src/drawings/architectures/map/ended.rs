//! References to designs that have ended. A `see` follows the successors to the design that holds, or else says that its design has ended.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use architecture::property::{Property, Value};
use architecture::{Component, Model};
use model::map::{MapRow, MapView};
use model::standing::Standing;

use super::{DesignModel, Map, TeamModels, list_of};

/// A design that is not on the map, because it was ended, moved or archived.
pub struct EndedDesign {
    pub design: DesignModel,
    /// As anybody may know it, so it has no restricted successor.
    pub standing: Standing,
}

/// A component of an accepted design whose `see` names an ended design.
pub(super) struct EndedReference {
    /// The index of the accepted design, and that of the component in it.
    source: (usize, usize),
    redirect: Redirect,
}

/// What becomes of one such `see`.
struct Redirect {
    /// The number and the title of the ended design.
    ended: (i32, String),
    /// What `see` names instead: the successor, or a system that is called after the ended design.
    see: String,
    is_followed: bool,
    /// How the design and its successors have ended.
    says: String,
}

impl DesignModel {
    /// Returns whether a `see` in lower case means this design.
    pub fn is_called(&self, name: &str) -> bool {
        self.id.to_lowercase() == name || self.model.system.name.to_lowercase() == name
    }

    fn find(&self, component: &str) -> Option<&Component> {
        self.model.components.iter().find(|one| one.name == component)
    }

    /// A design without a `system` line is a system of its own.
    fn system(&self) -> &str {
        if self.model.system.name.is_empty() { &self.id } else { &self.model.system.name }
    }
}

impl EndedDesign {
    /// Returns the number of the design that replaced it.
    pub fn successor(&self) -> Option<i32> {
        let end = self.standing.end.as_ref().filter(|_| self.standing.moved_to.is_none())?;
        end.successor.as_ref().map(|successor| successor.number)
    }

    fn ending(&self) -> String {
        self.standing.ending().unwrap_or_else(|| "Archived.".into())
    }

    /// Returns "Books (superseded by D-3)".
    fn label(&self) -> String {
        let state = if self.standing.ending().is_some() { self.standing.stage().label().to_lowercase() } else { "archived".into() };
        format!("{} ({state}{})", self.design.system(), self.successor().map_or_default(|number| format!(" by D-{number}")))
    }
}

impl TeamModels {
    /// Returns what the models name with `see`, in lower case, and no accepted design is called.
    pub fn unknown_names(&self) -> BTreeSet<String> {
        let proposed = self.open.iter().flat_map(|open| [&open.before, &open.after]);
        let models = self.accepted.iter().map(|design| &design.model).chain(proposed);
        let names: BTreeSet<String> = models.flat_map(|model| &model.components).filter_map(see).collect();
        names.into_iter().filter(|name| !self.accepted.iter().any(|design| design.is_called(name))).collect()
    }

    /// Redirects each `see` that names one of these designs. `ended` must have their ended successors too.
    pub fn follow_successors(&mut self, ended: &[EndedDesign]) {
        let designs = Designs { accepted: &self.accepted.clone(), ended, unknown: &self.unknown_names() };
        for (index, design) in self.accepted.iter_mut().enumerate() {
            let redirects = designs.redirect(&mut design.model).into_iter();
            self.references.extend(redirects.map(|(component, redirect)| EndedReference { source: (index, component), redirect }));
        }
        for open in &mut self.open {
            designs.redirect(&mut open.before);
            designs.redirect(&mut open.after);
        }
    }

    /// Says why no design describes a joined component, if the one that its `sources` name has ended.
    pub fn notice(&self, sources: &[(usize, usize)]) -> Option<String> {
        let found = self.references.iter().find(|one| !one.redirect.is_followed && sources.contains(&one.source))?;
        Some(format!("D-{}: {}", found.redirect.ended.0, found.redirect.says))
    }
}

/// The designs that a `see` can name.
struct Designs<'a> {
    accepted: &'a [DesignModel],
    ended: &'a [EndedDesign],
    unknown: &'a BTreeSet<String>,
}

impl Designs<'_> {
    /// Rewrites the model, and returns the index of each component that it has changed.
    fn redirect(&self, model: &mut Arc<Model>) -> Vec<(usize, Redirect)> {
        let follow = |(index, component): (usize, &Component)| Some((index, self.follow(self.find_ended(component)?, &component.name)));
        let redirects: Vec<(usize, Redirect)> = model.components.iter().enumerate().filter_map(follow).collect();
        for (index, redirect) in &redirects {
            Arc::make_mut(model).components[*index].notes.values.insert(Property::See, Value::Word(redirect.see.clone()));
        }
        redirects
    }

    /// Of several ended designs of one system, it takes the newest that had the component.
    fn find_ended(&self, component: &Component) -> Option<&EndedDesign> {
        let name = see(component).filter(|name| self.unknown.contains(name))?;
        let called = self.ended.iter().filter(|ended| ended.design.is_called(&name));
        called.max_by_key(|ended| (ended.design.find(&component.name).is_some(), ended.design.number))
    }

    fn follow(&self, first: &EndedDesign, component: &str) -> Redirect {
        let next = |earlier: &&EndedDesign| self.ended.iter().find(|ended| Some(ended.design.number) == earlier.successor());
        // The limit ends a circle, which no write allows.
        let later: Vec<&EndedDesign> = std::iter::successors(next(&first), next).take(self.ended.len()).collect();
        let last = later.last().copied().unwrap_or(first);
        let holding = self.accepted.iter().find(|design| Some(design.number) == last.successor());
        let describing = holding.and_then(|holding| self.find_describing(holding, component));
        let outcome = match describing {
            Some(design) => format!("The map shows “{component}” as {} describes it.", design.id),
            None => format!("No design on the map describes “{component}” in its place."),
        };
        let endings = later.iter().map(|ended| format!("{}: {}", ended.design.id, ended.ending()));
        Redirect {
            ended: (first.design.number, first.design.title.clone()),
            see: describing.map_or_else(|| first.label(), |design| design.id.clone()),
            is_followed: describing.is_some(),
            says: [first.ending()].into_iter().chain(endings).chain([outcome]).collect::<Vec<_>>().join(" "),
        }
    }

    /// Looks in the successor and then in the other designs of its system. A line that points to an ended design describes nothing.
    fn find_describing<'a>(&'a self, successor: &'a DesignModel, component: &str) -> Option<&'a DesignModel> {
        let system = successor.system().to_lowercase();
        let mut designs = [successor].into_iter().chain(self.accepted.iter().filter(|design| design.is_called(&system)));
        designs.find(|design| design.find(component).is_some_and(|line| self.find_ended(line).is_none()))
    }
}

/// Returns what a component's `see` names, in lower case.
fn see(component: &Component) -> Option<String> {
    let name = component.notes.word(Property::See).filter(|name| !name.is_empty() && component.notes.is_set(Property::See));
    name.map(str::to_lowercase)
}

impl Map<'_> {
    /// Lists the ended designs to which the components on the page refer, each with the designs that do so.
    pub(super) fn add_ended(&self, view: &mut MapView, shown: &[usize]) {
        let sources: BTreeSet<&(usize, usize)> = shown.iter().flat_map(|component| &self.joined.component_sources[*component]).collect();
        let mut rows: BTreeMap<(&(i32, String), &String), Vec<usize>> = BTreeMap::new();
        for EndedReference { source, redirect } in self.team.references.iter().filter(|one| sources.contains(&one.source)) {
            rows.entry((&redirect.ended, &redirect.says)).or_default().push(source.0);
        }
        let rows: Vec<MapRow> = rows
            .into_iter()
            .map(|(((number, title), says), designs)| MapRow {
                name: format!("D-{number} {title}"),
                link: format!("/teams/{}/designs/{number}", self.team.team),
                says: format!("{says} Named with “see” in"),
                designs: self.numbers(&designs),
            })
            .collect();
        view.lists.extend(list_of("References to ended designs", &rows, MapRow::clone));
    }
}
