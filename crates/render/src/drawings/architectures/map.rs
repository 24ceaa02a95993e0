//! Builds the sentences, lists and diagram of a team's map.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::sync::Arc;

use architecture::joined::{Design, JoinedModel};
use architecture::loss::{ComponentHealth, DependencyGraph, Impact};
use architecture::simulation::Simulation;
use architecture::{Element, Model};
pub use ended::EndedDesign;
use ended::EndedReference;
use model::ids::DesignId;
use model::map::{MapList, MapQuery, MapRow, MapView};
use model::sentence::join_with_others;
use systems::Systems;

use super::simulation::TOO_LARGE;
use crate::extracts::search::fold::fold;

mod component;
mod ended;
mod namesakes;
mod proposals;
mod rehearsal;
mod systems;

/// With more components, the names in a diagram are unreadable.
const MAX_DIAGRAM_COMPONENTS: usize = 40;
/// Rows per list; the others can be found by searching.
const MAX_ROWS: usize = 20;
/// Names per sentence.
const MAX_NAMES: usize = 3;

#[derive(Clone)]
pub struct DesignModel {
    pub design: DesignId,
    /// The name by which other designs refer to it: `D-12`.
    pub id: String,
    pub number: i32,
    pub title: String,
    pub model: Arc<Model>,
}

#[derive(Default)]
pub struct ProposalModels {
    pub design: i32,
    pub number: i32,
    pub title: String,
    /// The model of the accepted text.
    pub before: Arc<Model>,
    /// The model of the proposal's text.
    pub after: Arc<Model>,
}

/// The models of a team's designs and proposals.
pub struct TeamModels {
    /// The team's slug.
    pub team: String,
    /// Ordered by number.
    pub accepted: Vec<DesignModel>,
    pub open: Vec<ProposalModels>,
    /// What [`Self::follow_successors`] has redirected.
    references: Vec<EndedReference>,
}

/// The joined models, with the state of the page.
struct Map<'a> {
    team: &'a TeamModels,
    query: &'a MapQuery,
    joined: JoinedModel<'a>,
    systems: Systems,
    /// What is switched off, and the effect.
    simulation: Simulation,
}

impl DesignModel {
    pub fn as_design(&self) -> Design<'_> {
        Design { id: &self.id, model: &self.model }
    }
}

impl TeamModels {
    pub fn new(team: String, accepted: Vec<DesignModel>, open: Vec<ProposalModels>) -> Self {
        Self { team, accepted, open, references: Vec::new() }
    }

    /// Returns the map for a search by a component's name or a part of it, or `None` if there are no components.
    pub fn map(&self, query: &MapQuery) -> Option<MapView> {
        let joined = self.join(self.accepted.iter().map(DesignModel::as_design).collect(), query);
        if joined.model.components.is_empty() {
            return None;
        }
        let search = query.component.trim();
        let exactly = joined.find(search).map(|only| vec![only]).or_else(|| joined.namesakes().remove(search));
        let matches = exactly.unwrap_or_else(|| matching(&joined.model, search));
        let simulation = Simulation::run(&joined.model, &query.without.names());
        let map = Map { team: self, query, systems: Systems::new(&self.accepted, &joined), joined, simulation };
        let selected = if let [only] = matches[..] { (!search.is_empty()).then_some(only) } else { None };
        let mut view = selected.map_or_else(|| map.overview(search, matches.clone()), |only| map.component_map(only));
        map.add_rehearsal(&mut view, selected);
        map.add_ended(&mut view, &matches);
        map.add_namesakes(&mut view, &matches);
        view.lists.extend(search.is_empty().then(|| map.list_systems()).flatten());
        Some(view)
    }

    /// Joins designs, and the namesakes that the page asks for.
    fn join<'a>(&self, designs: Vec<Design<'a>>, query: &MapQuery) -> JoinedModel<'a> {
        let all = self.accepted.iter().flat_map(|design| &design.model.components).map(|component| component.name.as_str());
        let as_one: Vec<&str> = if query.join.names() == ["*"] { all.collect() } else { query.join.names() };
        JoinedModel::new(designs, &as_one)
    }
}

impl Map<'_> {
    /// Lists several components, those with the worst failure first.
    fn overview(&self, search: &str, mut matches: Vec<usize>) -> MapView {
        let model = &self.joined.model;
        let graph = DependencyGraph::new(model);
        let (impacts, _) = graph.impacts();
        matches.sort_by_key(|one| (Reverse((impacts[*one].stops.len(), impacts[*one].down, impacts[*one].degraded)), *one));
        let count = plural(matches.len(), "component");
        let has_diagram = search.is_empty() && matches.len() <= MAX_DIAGRAM_COMPONENTS;
        let (heading, summary) = match matches.len() {
            0 => (format!("No components match “{search}”"), "Try a shorter name. The map shows only accepted designs."),
            _ if !search.is_empty() => (format!("{count} matching “{search}”"), "Choose one to see its connections."),
            _ if has_diagram => (count, "The combined architecture of all accepted designs."),
            _ => (count, "There are too many for one diagram. Search for a component to see its connections."),
        };
        matches.retain(|one| !search.is_empty() || model.can_fail_at_once(*one));
        let row = |one: &usize| {
            let impact = &impacts[*one];
            let effect = failure_effect(model, impact, &plural(impact.down, "component"));
            MapRow { name: self.title_with_system(*one), ..self.row(*one, effect, Vec::new()) }
        };
        MapView {
            heading,
            says: [summary].into_iter().chain(graph.is_incomplete().then_some(TOO_LARGE)).map(str::to_owned).collect(),
            differences: Vec::new(),
            switches: Vec::new(),
            pictures: if has_diagram { self.pictures_of_all() } else { Vec::new() },
            lists: list_of("Whose failure hurts most", &matches, row).into_iter().collect(),
        }
    }

    /// Returns a component's row in a list.
    fn row(&self, component: usize, summary: String, designs: Vec<i32>) -> MapRow {
        let declared = &self.joined.model.components[component];
        let link = self.link(&MapQuery { component: declared.name.clone(), ..self.query.clone() });
        MapRow { name: self.title(component), link, says: summary, designs }
    }

    fn title(&self, component: usize) -> String {
        title(&self.joined, component)
    }

    /// Returns the address of the page in another state.
    fn link(&self, MapQuery { component, without, join }: &MapQuery) -> String {
        let given = [("component", component.clone()), ("without", without.clone().into()), ("join", join.clone().into())];
        let given = given.into_iter().filter(|(_, value)| !value.is_empty());
        format!("/teams/{}/map?{}", self.team.team, url::form_urlencoded::Serializer::new(String::new()).extend_pairs(given).finish())
    }
}

/// Returns a component's label or name, with its full name if other systems use that name too.
fn title(joined: &JoinedModel, component: usize) -> String {
    let declared = &joined.model.components[component];
    let needs_name = declared.label.is_some() && declared.name != joined.own_name(component);
    if needs_name { format!("{} ({})", declared.title(), declared.name) } else { declared.title().into() }
}

/// Returns the components whose name or label contains `search`.
fn matching(model: &Model, search: &str) -> Vec<usize> {
    let search = fold(search);
    let contains_search = |text: &str| fold(text).contains(&search);
    let components = model.components.iter().enumerate();
    components.filter(|(_, component)| contains_search(&component.name) || contains_search(component.title())).map(|(one, _)| one).collect()
}

/// Returns the components that go down when this one fails.
fn taken_down(graph: &DependencyGraph, component: usize) -> Vec<usize> {
    let health = graph.component_health(&[Element::Component(component)]);
    (0..health.len()).filter(|one| *one != component && health[*one] == ComponentHealth::Down).collect()
}

/// Counts components and their designs: “7 components in 4 designs”.
fn count_with_designs(joined: &JoinedModel, components: &[usize]) -> String {
    let designs: BTreeSet<usize> = components.iter().flat_map(|one| &joined.component_sources[*one]).map(|(design, _)| *design).collect();
    format!("{} in {}", plural(components.len(), "component"), plural(designs.len(), "design"))
}

/// Describes the effect of a failure; `down` is the wording for what it takes down.
fn failure_effect(model: &Model, impact: &Impact, down: &str) -> String {
    let mut effects = Vec::new();
    if impact.down > 0 {
        effects.push(format!("takes down {down}"));
    }
    if impact.degraded > 0 {
        effects.push(format!("degrades {}", plural(impact.degraded, "component")));
    }
    for (verb, flows) in [("stops", &impact.stops), ("delays", &impact.delays)].into_iter().filter(|(_, flows)| !flows.is_empty()) {
        let flows: Vec<String> = flows.iter().map(|flow| format!("“{}”", model.flows[*flow].name)).collect();
        effects.push(format!("{verb} {}", join_names(&flows)));
    }
    if effects.is_empty() {
        effects.push("affects nothing else".into());
    }
    format!("Its failure {}.", join_with_others(effects, 0))
}

/// Returns the first rows of a list, or `None` if it is empty.
fn list_of<T>(title: &str, all: &[T], row: impl Fn(&T) -> MapRow) -> Option<MapList> {
    let others = all.len().saturating_sub(MAX_ROWS);
    (!all.is_empty()).then(|| MapList { title: title.into(), rows: all.iter().take(MAX_ROWS).map(row).collect(), others })
}

/// Joins the first few names and counts the rest.
fn join_names(names: &[String]) -> String {
    join_with_others(names.iter().take(MAX_NAMES).cloned().collect(), names.len().saturating_sub(MAX_NAMES))
}

/// “1 design”, “4 designs”.
fn plural(count: usize, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}

#[cfg(test)]
mod tests;
