//! What the clicks that write into an architecture block send and get back.

use serde::{Deserialize, Serialize};

use crate::ids::ThreadId;

/// Names a finding in a way that holds across versions of a text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FindingName {
    /// The rule's id, such as `F101`.
    pub rule: String,
    /// The type of its element, such as `component`.
    pub noun: String,
    /// The name of its element.
    pub element: String,
}

/// What became of a click that writes into the text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ArchitectureEdit {
    /// The suggestion's thread; `None` if the text itself was edited.
    pub suggestion: Option<ThreadId>,
}

/// A text's architecture with the flow of one of its sequence diagrams.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct SequenceAnalysis {
    /// An SVG.
    pub picture: String,
    /// The first sentences about failure.
    pub lead: Vec<String>,
    /// A sentence about what the diagram has and the block lacks.
    pub left_out: String,
    /// The block to add, with its fences; `None` if the text has that flow already.
    pub block: Option<String>,
    /// The diagram's own title, which may be empty.
    pub title: String,
    pub participants: Vec<SequenceParticipant>,
}

/// A participant of a sequence diagram, which the author can tick.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct SequenceParticipant {
    pub id: String,
    pub title: String,
    /// Whether the text's model or the participant's symbol says that the participant can fail.
    pub can_fail: bool,
    /// Whether the text's model has the participant already, so that a tick changes nothing.
    pub is_in_model: bool,
}

/// What the author says about a sequence diagram.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct SequenceChoice {
    /// The flow's name.
    pub flow: String,
    /// The ids of the participants that can fail separately.
    pub separate: Vec<String>,
}

/// The boxes, arrows and messages of a diagram.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct DiagramParts {
    /// The JSON that a rendered text has in `data-parts`.
    pub parts: String,
}
