//! The view model of the architecture page. The server analyses the text and sends a diagram and finished sentences.

use serde::{Deserialize, Serialize};

use crate::name_list::NameList;

/// The state of the architecture page, as its URL has it. Unknown names are ignored.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ArchitectureQuery {
    /// The selected component.
    pub component: String,
    /// The components and zones to switch off.
    pub without: NameList,
    /// The highlighted flow.
    pub flow: String,
    /// Its current step, counted from 1.
    pub step: String,
}

/// Everything that the architecture page shows.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ArchitecturePage {
    /// An SVG in which each component links to its details; empty if the text describes no architecture.
    pub picture: String,
    /// Links that switch each zone off or back on.
    pub zones: Vec<ArchitectureLink>,
    /// Links that highlight each flow, or end that.
    pub flows: Vec<ArchitectureLink>,
    /// The highlighted flow.
    pub tour: Option<FlowTour>,
    /// What is switched off, and the effect.
    pub rehearsal: Option<FailureSimulation>,
    /// The components and zones whose failure hurts most, each with the link that rehearses it.
    pub worst: Option<ArchitectureList>,
    /// The selected component.
    pub chosen: Option<SelectedComponent>,
    /// Flows, findings and parse errors. Empty lists are left out.
    pub lists: Vec<ArchitectureList>,
}

/// A link on the architecture page. An `href` that starts with `?` stays on the page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ArchitectureLink {
    /// The link's label.
    pub words: String,
    pub href: String,
    /// Whether its target is selected or switched off.
    pub current: bool,
}

/// A flow that is highlighted, or walked step by step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FlowTour {
    /// The flow's name, and the step.
    pub title: String,
    /// Sentences about the step, or about the whole flow.
    pub lines: Vec<String>,
    /// `None` before the first step.
    pub previous: Option<ArchitectureLink>,
    /// Leads from the last step back to the whole flow. `None` if it has no arrows.
    pub next: Option<ArchitectureLink>,
}

/// The effect of switching components or zones off.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FailureSimulation {
    /// What is switched off, and what fails as a result.
    pub says: String,
    /// The effect on each flow.
    pub flows: Vec<ArchitectureEntry>,
    /// The link that switches everything back on.
    pub end: ArchitectureLink,
    /// The whole result as Markdown, for posting in a thread.
    pub exhibit: String,
    /// The URL that reproduces it.
    pub here: String,
}

/// The details of the selected component.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SelectedComponent {
    pub title: String,
    /// Its kind, its owner and the effect of its failure.
    pub lines: Vec<String>,
    /// The link that switches it off or back on.
    pub switch: ArchitectureLink,
    /// The section of the text that describes it.
    pub section: ArchitectureLink,
    /// Its dependencies.
    pub needs: Vec<ArchitectureLink>,
    /// The components that depend on it.
    pub needed_by: Vec<ArchitectureLink>,
    pub findings: Vec<ArchitectureEntry>,
}

/// A titled list of flows, findings or parse errors.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ArchitectureList {
    pub name: String,
    /// An introduction to the list; may be empty.
    pub about: String,
    /// Most important first. Without any, the list is one collapsed line.
    pub entries: Vec<ArchitectureEntry>,
    /// The less important ones, which are collapsed.
    pub rest: Vec<ArchitectureEntry>,
}

/// A flow, a finding or a parse error.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ArchitectureEntry {
    pub sign: EntryStatus,
    /// The status as a word.
    pub word: String,
    pub title: String,
    pub lines: Vec<String>,
    /// The findings that it stands for, which are collapsed.
    pub includes: Vec<String>,
    /// The component that it is about.
    pub link: Option<ArchitectureLink>,
    /// How to settle it, if it is an open finding.
    pub actions: Option<FindingActions>,
}

/// What identifies a finding, and the ways to settle it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FindingActions {
    pub rule: String,
    /// The type of its element, such as "component".
    pub noun: String,
    pub element: String,
    /// A question's answers, each as its label and the words that it writes.
    pub answers: Vec<(String, String)>,
    pub can_accept: bool,
}

/// The status of an entry, which decides its colour.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum EntryStatus {
    #[default]
    Plain,
    Good,
    Doubtful,
    Bad,
}
