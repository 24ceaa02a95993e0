//! The practices that a review checks, their questions, and the kinds of design that decide which questions apply.
//!
//! The six practices come from T. Johnson, “6 Best Practices Every Backend Dev Should Know”.

use serde::{Deserialize, Serialize};

mod checklists;
mod questions;
mod status;

pub use checklists::Checklists;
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

/// The kind of a design, which decides the questions that apply to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DesignKind {
    NewService,
    DataMigration,
    ApiChange,
    IncidentFollowUp,
}

impl DesignKind {
    pub const ALL: [Self; 4] = [Self::NewService, Self::DataMigration, Self::ApiChange, Self::IncidentFollowUp];

    /// Returns the value used in the database and forms.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::NewService => "new_service",
            Self::DataMigration => "data_migration",
            Self::ApiChange => "api_change",
            Self::IncidentFollowUp => "incident_follow_up",
        }
    }

    /// Returns the label shown to users.
    pub fn title(self) -> &'static str {
        match self {
            Self::NewService => "New service",
            Self::DataMigration => "Data migration",
            Self::ApiChange => "API change",
            Self::IncidentFollowUp => "Incident follow-up",
        }
    }
}

impl std::str::FromStr for DesignKind {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        Self::ALL.into_iter().find(|kind| kind.as_str() == word).ok_or_else(|| format!("“{word}” is not a kind of design"))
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
