//! The map around one component: how designs describe it, its dependencies, and the effect of its failure.

use architecture::loss::DependencyGraph;
use architecture::property::Property;
use architecture::{Component, Dependency, DependencyMode, Element, Model};
use model::map::{MapRow, MapView};

use super::{MAX_DIAGRAM_COMPONENTS, Map, count_with_designs, failure_effect, join_names, list_of, plural, taken_down};
use crate::drawings::architectures::simulation::TOO_LARGE;

/// The diagram shows components up to this many dependencies away.
const MAX_DISTANCE: usize = 2;

impl Map<'_> {
    pub(super) fn component_map(&self, component: usize) -> MapView {
        let joined = &self.joined;
        let (whole, graph) = (&joined.model, DependencyGraph::new(&joined.model));
        let (declared, down) = (&whole.components[component], taken_down(&graph, component));
        let mut near = whole.neighbourhood(component, MAX_DISTANCE);
        let beyond = near.len().saturating_sub(MAX_DIAGRAM_COMPONENTS);
        near.truncate(MAX_DIAGRAM_COMPONENTS);
        let mut summary = vec![
            format!("{}: {}.", self.title(component), describe(whole, component)),
            failure_effect(whole, &graph.impact(Element::Component(component)), &count_with_designs(joined, &down)),
        ];
        summary.extend(graph.is_incomplete().then(|| TOO_LARGE.into()));
        if beyond > 0 {
            summary.push(format!("The diagram shows the nearest components and leaves out {}.", plural(beyond, "component")));
        }

        let arrows = || {
            let all = whole.dependencies.iter().enumerate();
            all.flat_map(|(number, dependency)| dependency.to.iter().map(move |to| (number, dependency.from, *to)))
        };
        let needs: Vec<_> = arrows().filter(|(_, from, _)| *from == component).collect();
        let needed: Vec<_> = arrows().filter(|(.., to)| *to == component).collect();
        let row = |other: usize, number: usize| {
            let dependency = &whole.dependencies[number];
            self.row(other, describe_dependency(dependency), self.numbers(&joined.dependency_sources[number]))
        };
        let lists = [
            self.affecting_proposals(component),
            list_of("Depends on", &needs, |(number, _, to)| row(*to, *number)),
            list_of("Used by", &needed, |(number, from, _)| row(*from, *number)),
            list_of("Goes down with it", &down, |one| self.row(*one, describe(whole, *one), Vec::new())),
            list_of("Described in", &joined.component_sources[component], |(design, number)| self.design_row(*design, *number)),
        ];
        MapView {
            heading: self.title(component),
            says: summary,
            differences: self.differences(component),
            switches: Vec::new(),
            pictures: vec![self.picture(&near, &format!("the components around {}", declared.title()))],
            lists: lists.into_iter().flatten().collect(),
        }
    }

    /// Returns a row with a design and its description of a component.
    fn design_row(&self, design: usize, component: usize) -> MapRow {
        let design = &self.team.accepted[design];
        let label = design.model.components[component].label.as_ref().map_or_default(|label| format!("“{label}”, "));
        MapRow {
            name: format!("D-{} {}", design.number, design.title),
            link: format!("/teams/{}/designs/{}", self.team.team, design.number),
            says: label + &describe(&design.model, component),
            designs: Vec::new(),
        }
    }

    /// Describes where designs disagree about a component.
    fn differences(&self, component: usize) -> Vec<String> {
        let joined = &self.joined;
        let kinds = joined.group_by_value(component, |model, one| stated_kind(&model.components[one]));
        let labels = joined.group_by_value(component, |model, one| model.components[one].label.as_deref());
        let owners = joined.group_by_value(component, |model, one| model.owner(one));
        let aspects = [("its kind", kinds), ("its label", labels), ("its owner", owners)];
        let with_designs = |(answer, designs): (&str, Vec<usize>)| {
            let designs: Vec<String> = self.numbers(&designs).iter().map(|number| format!("D-{number}")).collect();
            format!("{answer} in {}", join_names(&designs))
        };
        let differ = aspects.into_iter().filter(|(_, answers)| answers.len() > 1);
        differ
            .map(|(what, answers)| {
                format!("Designs disagree about {what}: {}.", answers.into_iter().map(with_designs).collect::<Vec<_>>().join("; "))
            })
            .collect()
    }

    /// Converts indexes of accepted designs into their numbers.
    pub(super) fn numbers(&self, designs: &[usize]) -> Vec<i32> {
        designs.iter().map(|design| self.team.accepted[*design].number).collect()
    }
}

/// Returns a component's kind, unless only an arrow names it.
fn stated_kind(component: &Component) -> Option<&'static str> {
    (!component.notes.is_implied).then(|| component.kind.as_str())
}

/// Describes a component's kind, technology and owner.
fn describe(model: &Model, component: usize) -> String {
    let declared = &model.components[component];
    let owner = model.owner(component).map(|owner| format!("owned by {owner}"));
    let elsewhere = declared.notes.word(Property::See).map(|system| format!("described in {system}"));
    let facts = [Some(stated_kind(declared).unwrap_or("kind not given").to_owned()), declared.technology.clone(), owner, elsewhere];
    facts.into_iter().flatten().collect::<Vec<_>>().join(", ")
}

/// Describes how one component calls another.
fn describe_dependency(dependency: &Dependency) -> String {
    let mode = match (dependency.mode, dependency.to.len()) {
        (DependencyMode::Call, 1) => "synchronous",
        (DependencyMode::Call, _) => "synchronous, with alternatives",
        (DependencyMode::Send, _) => "asynchronous",
    };
    let fallback = dependency.notes.word(Property::Fallback).map(|fallback| format!("fallback: {fallback}"));
    let facts = [Some(mode.to_owned()), dependency.protocol.clone(), fallback];
    facts.into_iter().flatten().collect::<Vec<_>>().join(", ")
}
