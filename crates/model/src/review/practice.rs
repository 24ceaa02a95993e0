//! The practices that a review checks, their questions, and the checklists that decide which questions apply.
//!
//! The six practices come from T. Johnson, “6 Best Practices Every Backend Dev Should Know”.

use serde::{Deserialize, Serialize};

mod checklists;
mod kind;
mod questions;
mod status;

pub use checklists::{ChecklistSummary, Checklists};
pub use kind::DesignKind;
pub use questions::{BuiltInQuestion, ModelEvidence, built_in_questions};
pub use status::{Answer, AnswerChoice, ArchitectureFindings, Checklist, QuestionStatus, summary};

/// A design practice that reviews check.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Practice {
    /// Surviving failures.
    Failure,
    /// The trade-off between consistency and availability.
    Consistency,
    /// Security and infrastructure.
    Foundation,
    /// What the system depends on.
    Dependencies,
    /// Metrics, alerts and objectives.
    Monitoring,
    /// The review itself, and the people that the design affects.
    People,
}

impl Practice {
    pub const ALL: [Self; 6] = [Self::Failure, Self::Consistency, Self::Foundation, Self::Dependencies, Self::Monitoring, Self::People];

    /// Returns the value used in forms.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Failure => "failure",
            Self::Consistency => "consistency",
            Self::Foundation => "foundation",
            Self::Dependencies => "dependencies",
            Self::Monitoring => "monitoring",
            Self::People => "people",
        }
    }

    /// Returns the label shown to users.
    pub fn title(self) -> &'static str {
        match self {
            Self::Failure => "Design for failure",
            Self::Consistency => "Choose consistency and availability",
            Self::Foundation => "Solid foundation",
            Self::Dependencies => "Minimise dependencies",
            Self::Monitoring => "Monitor and measure",
            Self::People => "People",
        }
    }
}

/// A question about a design. "Yes" is always the good answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Question {
    /// A stable id such as `Q101`. A team's own question gets a random id when it is saved.
    #[serde(default)]
    pub id: String,
    pub practice: Practice,
    /// Whether it is high-risk, so that merging needs a good answer. Defaults to false because forms omit unticked checkboxes.
    #[serde(default)]
    pub high: bool,
    /// The question's text.
    pub asks: String,
    /// Why it matters.
    pub why: String,
}

impl Question {
    /// Returns whether a team added it.
    pub fn is_custom(&self) -> bool {
        !self.id.starts_with('Q')
    }
}

#[cfg(test)]
mod tests;
