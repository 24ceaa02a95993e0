//! Describes the selected component: its properties, owner, dependencies and place in the text.

use architecture::analysis::Analysis;
use architecture::diagram::describe_dependency as dependency;
use architecture::finding::Basis;
use architecture::loss::Impact;
use architecture::property::Property;
use architecture::sentence::describe_impact;
use architecture::{Element, Model};
use model::architecture::{ArchitectureLink, SelectedComponent};
use model::revision::ComparisonSide;
use model::sentence::join_with_others;

use super::lists::finding;
use super::page_state::PageState;
use crate::heading_at;

pub fn describe(state: PageState, analysis: &Analysis, markdown: &str, component: usize) -> SelectedComponent {
    let model = state.model;
    let lines = model.dependencies.iter().enumerate();
    let (needs, needed_by): (Vec<_>, Vec<_>) =
        lines.filter(|(_, line)| line.from == component || line.to.contains(&component)).partition(|(_, line)| line.from == component);
    let link_to = |number, to| ArchitectureLink { words: dependency(model, number), href: state.query_selecting(to), current: false };
    let concerned: Vec<usize> = needs.iter().chain(&needed_by).map(|(number, _)| *number).collect();
    let is_relevant = |element| match element {
        Element::Component(one) => one == component,
        Element::Dependency(one) => concerned.contains(&one),
        Element::System | Element::Zone(_) | Element::Flow(_) => false,
    };
    SelectedComponent {
        title: model.components[component].title().to_owned(),
        lines: vec![
            properties(model, component),
            owner(model, component),
            failure_effect(model, component, &analysis.components[component]),
        ],
        switch: state.toggle_link(Element::Component(component)),
        section: section(state.text, markdown, model, component),
        findings: analysis
            .findings
            .iter()
            .filter(|candidate| !matches!(candidate.basis, Basis::Unfilled(_)))
            .filter(|candidate| {
                is_relevant(candidate.element) || candidate.includes.iter().any(|(element, _)| *element == Element::Component(component))
            })
            .map(|candidate| finding(state, candidate))
            .collect(),
        needs: needs.into_iter().map(|(number, line)| link_to(number, line.to[0])).collect(),
        needed_by: needed_by.into_iter().map(|(number, line)| link_to(number, line.from)).collect(),
    }
}

/// For example, “ledger: database, postgres, replicas 2”.
fn properties(model: &Model, component: usize) -> String {
    let one = &model.components[component];
    let notes = one.notes.values.iter().filter(|(property, _)| **property != Property::Owner);
    let notes = notes.map(|(property, value)| format!("{} {value}", property.name()));
    let parts = [one.kind.as_str().to_owned()].into_iter().chain(one.technology.clone()).chain(notes);
    format!("{}: {}", one.name, parts.collect::<Vec<_>>().join(", "))
}

fn owner(model: &Model, component: usize) -> String {
    model.owner(component).map_or_else(|| "The text names no owner.".into(), |owner| format!("Owned by {owner}."))
}

/// Describes the effect of its failure.
fn failure_effect(model: &Model, component: usize, impact @ Impact { down, degraded, .. }: &Impact) -> String {
    let others = |count: usize, one: &str, several: &str| match count {
        0 => None,
        1 => Some(format!("1 other component {one}")),
        count => Some(format!("{count} other components {several}")),
    };
    let stops = impact.affects_flows().then(|| describe_impact(model, component, impact));
    let parts = [stops, others(*down, "goes down", "go down"), others(*degraded, "is degraded", "are degraded")];
    match parts.into_iter().flatten().collect::<Vec<_>>() {
        parts if parts.is_empty() => "If it fails, nothing else is affected.".into(),
        parts => format!("If it fails, {}.", join_with_others(parts, 0)),
    }
}

/// Links to the section that describes it, in the same text.
fn section(text: ComparisonSide, markdown: &str, model: &Model, component: usize) -> ArchitectureLink {
    let span = model.components[component].notes.span;
    let read = if text == ComparisonSide::Live { "read".to_owned() } else { format!("read?text={text}") };
    let (label, href) = match heading_at(markdown, span.from) {
        Some((heading, anchor)) => (format!("Line {}, in “{heading}”", span.line), format!("{read}#{anchor}")),
        None => (format!("Line {}", span.line), read),
    };
    ArchitectureLink { words: label, href, current: false }
}
