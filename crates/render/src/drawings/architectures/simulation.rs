//! Describes a simulated failure: what is switched off, what fails with it, and the effect on each flow.

use architecture::delivery::describe_delay;
use architecture::loss::{ComponentHealth, FlowHealth};
use architecture::sentence::list_components;
use architecture::simulation::Simulation;
use architecture::{Element, Model};
use model::architecture::{ArchitectureEntry, ArchitectureLink, EntryStatus, FailureSimulation};

use super::page_state::PageState;

pub const TOO_LARGE: &str = "The model is too large to compute every effect.";

pub fn describe(page: PageState, simulation: &Simulation) -> FailureSimulation {
    let summary = summarise(page.model, simulation);
    let entry = |flow: usize| {
        let ((sign, word), title) = (describe_health(page.model, simulation, flow), page.model.flows[flow].name.clone());
        ArchitectureEntry { sign, word: word.into(), title, lines: simulation.explanations[flow].clone(), ..ArchitectureEntry::default() }
    };
    let flows: Vec<ArchitectureEntry> = (0..simulation.outcome.flows.len()).map(entry).collect();
    let lines = flows.iter().map(|flow| format!("\n- “{}” {}. {}", flow.title, flow.word, flow.lines.join(" ")).trim_end().to_owned());
    FailureSimulation {
        exhibit: as_markdown(format!("{summary}\n{}", lines.collect::<String>()).trim_end()),
        says: summary,
        end: ArchitectureLink { words: "Switch everything on".into(), href: PageState { off: &[], ..page }.query(), current: false },
        here: PageState { selected: None, ..page }.query(),
        flows,
    }
}

/// Keeps names from being read as emphasis, links, code, formulas or mentions.
fn as_markdown(text: &str) -> String {
    text.chars().flat_map(|character| r"\`*_[]<~$&@".contains(character).then_some('\\').into_iter().chain([character])).collect()
}

/// Says what is off, and what fails with it.
pub fn summarise(model: &Model, simulation: &Simulation) -> String {
    let verb = if simulation.off.len() == 1 { "is" } else { "are" };
    let sentences = [
        Some(format!("{} {verb} off.", simulation.describe_off(model))),
        others(model, simulation, ComponentHealth::Down),
        others(model, simulation, ComponentHealth::Degraded),
        simulation.partition.clone(),
        simulation.is_incomplete.then(|| TOO_LARGE.into()),
    ];
    sentences.into_iter().flatten().collect::<Vec<_>>().join(" ")
}

/// Lists the components in this state, apart from those that were switched off.
fn others(model: &Model, simulation: &Simulation, state: ComponentHealth) -> Option<String> {
    let components = simulation.outcome.components.iter().enumerate().filter(|(_, found)| **found == state).map(|(component, _)| component);
    let found: Vec<usize> = components.filter(|component| !simulation.off.contains(&Element::Component(*component))).collect();
    let how = if state == ComponentHealth::Down { "Also down" } else { "Degraded" };
    (!found.is_empty()).then(|| format!("{how}: {}.", list_components(model, &found)))
}

/// Returns the status and the verb for what happens to a flow.
pub fn describe_health(model: &Model, simulation: &Simulation, flow: usize) -> (EntryStatus, &'static str) {
    match simulation.outcome.flows[flow] {
        FlowHealth::Works => (EntryStatus::Good, "continues"),
        FlowHealth::Degraded if simulation.overloaded[flow] => (EntryStatus::Bad, "is overloaded"),
        FlowHealth::Degraded => (EntryStatus::Doubtful, "degrades"),
        FlowHealth::Delayed => (EntryStatus::Doubtful, describe_delay(model, flow, &simulation.off)),
        FlowHealth::Stopped => (EntryStatus::Bad, "stops"),
    }
}
