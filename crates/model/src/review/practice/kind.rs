//! Which checklist a design has. Operations and stored rows call that its kind.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::ids::ChecklistId;

/// A built-in checklist or a team's own. Written as a word or a UUID.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub enum DesignKind {
    NewService,
    DataMigration,
    ApiChange,
    IncidentFollowUp,
    Own(ChecklistId),
}

impl DesignKind {
    pub const BUILT_IN: [Self; 4] = [Self::NewService, Self::DataMigration, Self::ApiChange, Self::IncidentFollowUp];

    /// Returns a built-in checklist's value in the database and in forms.
    pub fn built_in_key(self) -> Option<&'static str> {
        match self {
            Self::NewService => Some("new_service"),
            Self::DataMigration => Some("data_migration"),
            Self::ApiChange => Some("api_change"),
            Self::IncidentFollowUp => Some("incident_follow_up"),
            Self::Own(_) => None,
        }
    }

    pub fn built_in_name(self) -> Option<&'static str> {
        match self {
            Self::NewService => Some("New service"),
            Self::DataMigration => Some("Data migration"),
            Self::ApiChange => Some("API change"),
            Self::IncidentFollowUp => Some("Incident follow-up"),
            Self::Own(_) => None,
        }
    }

    pub fn own_id(self) -> Option<ChecklistId> {
        if let Self::Own(id) = self { Some(id) } else { None }
    }
}

impl fmt::Display for DesignKind {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Own(id) => fmt::Display::fmt(id, out),
            _ => out.write_str(self.built_in_key().unwrap_or_default()),
        }
    }
}

impl std::str::FromStr for DesignKind {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        let built_in = Self::BUILT_IN.into_iter().find(|kind| kind.built_in_key() == Some(word));
        built_in.or_else(|| word.parse().ok().map(Self::Own)).ok_or_else(|| format!("“{word}” is not a checklist"))
    }
}

impl TryFrom<String> for DesignKind {
    type Error = String;

    fn try_from(word: String) -> Result<Self, String> {
        word.parse()
    }
}

impl From<DesignKind> for String {
    fn from(kind: DesignKind) -> Self {
        kind.to_string()
    }
}
