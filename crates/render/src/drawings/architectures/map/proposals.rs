//! The open proposals that affect a component, and the blast radius of their changes on the whole map.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use architecture::Component;
use architecture::compare::{describe_failure_changes, effects_on_others};
use architecture::joined::{Design, JoinedModel};
use architecture::loss::DependencyGraph;
use architecture::touched::{ElementChange, changed_elements};
use model::map::{MapList, MapRow};

use super::{DesignModel, MAX_NAMES, Map, ProposalModels, count_with_designs, join_names, list_of, taken_down, title};
use crate::drawings::architectures::simulation::TOO_LARGE;

impl Map<'_> {
    /// Lists the proposals that add, change or remove a component or one of its dependencies.
    pub(super) fn affecting_proposals(&self, joined: usize) -> Option<MapList> {
        let component = self.joined.own_name(joined);
        let designs = self.numbers(&self.joined.component_sources[joined].iter().map(|(design, _)| *design).collect::<Vec<_>>());
        let has_it = |open: &ProposalModels| {
            let Some(number) = open.after.components.iter().position(|one| one.name == component) else {
                return designs.contains(&open.design);
            };
            // It may be a namesake in another system.
            self.after_merge(open, |after, others| {
                let sources = after.component_sources.iter().find(|sources| sources.contains(&(others.len(), number)));
                sources
                    .into_iter()
                    .flatten()
                    .any(|(design, _)| designs.contains(&others.get(*design).map_or(open.design, |other| other.number)))
            })
        };
        let changes = self.team.open.iter().map(|open| (open, changed_elements(&open.before, &open.after)));
        // The cheap question comes first, because the other joins all designs.
        let touching: Vec<(&ProposalModels, Vec<ElementChange>)> =
            changes.filter(|(open, touches)| touches.iter().any(|touch| touch.involves(component)) && has_it(open)).collect();
        list_of("Drafts and proposals that affect it", &touching, |(open, touches)| self.proposal_row(open, touches, component))
    }

    fn proposal_row(&self, open: &ProposalModels, touches: &[ElementChange], component: &str) -> MapRow {
        let changes: Vec<String> =
            touches.iter().filter(|touch| touch.involves(component)).map(|touch| describe_change(open, touch)).collect();
        MapRow {
            name: format!("D-{}: {}", open.design, open.title),
            link: format!("/teams/{}/designs/{}/proposals/{}/review", self.team.team, open.design, open.number),
            says: format!("It {}. {}{}", join_names(&changes), self.blast_radius(open, touches), self.effects_on_others(open)),
            designs: Vec::new(),
        }
    }

    /// Calls `ask` with the map after a proposal's merge, and the other designs. The proposal's design comes after them.
    fn after_merge<T>(&self, open: &ProposalModels, ask: impl FnOnce(&JoinedModel, &[&DesignModel]) -> T) -> T {
        let (others, id) = (self.others(open), format!("D-{}", open.design));
        let designs = others.iter().map(|design| design.as_design()).chain([Design { id: &id, model: &open.after }]);
        ask(&self.team.join(designs.collect(), self.query), &others)
    }

    fn others(&self, open: &ProposalModels) -> Vec<&DesignModel> {
        self.team.accepted.iter().filter(|design| design.number != open.design).collect()
    }

    /// Says what a proposal does to other systems' flows when something fails, the worst first.
    fn effects_on_others(&self, open: &ProposalModels) -> String {
        let others: Vec<Design> = self.others(open).into_iter().map(DesignModel::as_design).collect();
        let effects = effects_on_others(&others, &format!("D-{}", open.design), &open.before, &open.after);
        describe_failure_changes(&effects).into_iter().take(MAX_NAMES).flat_map(|(_, sentence)| [" ".into(), sentence]).collect()
    }

    /// Describes the blast radius of the components that a proposal changes, on the map after its merge, largest first.
    fn blast_radius(&self, open: &ProposalModels, touches: &[ElementChange]) -> String {
        self.after_merge(open, |joined, others| blast_radius(joined, others.len(), touches))
    }
}

/// Words a change with the labels of its components: “adds Reports -> Ledger”.
fn describe_change(open: &ProposalModels, change: &ElementChange) -> String {
    const BETWEEN_NAMES: [char; 4] = [' ', '(', ',', ')'];
    let mut words = format!("{} ", change.verb);
    for part in change.element.split_inclusive(BETWEEN_NAMES) {
        let name = part.trim_end_matches(BETWEEN_NAMES);
        let mut declared = open.after.components.iter().chain(&open.before.components);
        let component = change.involves(name).then(|| declared.find(|component| component.name == name)).flatten();
        words.extend([component.map_or(name, Component::title), &part[name.len()..]]);
    }
    words
}

fn blast_radius(joined: &JoinedModel, design: usize, touches: &[ElementChange]) -> String {
    let graph = DependencyGraph::new(&joined.model);
    let names: BTreeSet<&str> = touches.iter().flat_map(|touch| &touch.components).map(String::as_str).collect();
    let is_touched =
        |one: &usize| names.contains(joined.own_name(*one)) && joined.component_sources[*one].iter().any(|source| source.0 == design);
    let components = (0..joined.model.components.len()).filter(is_touched);
    let mut found: Vec<(usize, Vec<usize>)> =
        components.map(|one| (one, taken_down(&graph, one))).filter(|(_, lost)| !lost.is_empty()).collect();
    found.sort_by_key(|(_, lost)| Reverse(lost.len()));
    if graph.is_incomplete() {
        return TOO_LARGE.into();
    }
    if found.is_empty() {
        return "After the merge, nothing else goes down if the changed components fail.".into();
    }
    let parts: Vec<String> =
        found.iter().take(MAX_NAMES).map(|(one, lost)| format!("{}: {}", title(joined, *one), count_with_designs(joined, lost))).collect();
    format!("Blast radius after the merge: {}.", parts.join("; "))
}
