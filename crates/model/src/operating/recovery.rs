//! A server after a restore. It stays closed until an operator has repeated the lost changes of access, and opens it.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use crate::sign_in::SecurityEvent;

/// Why a request is refused meanwhile.
pub const CLOSED: &str = "Quorum was restored from a backup, and is closed until its operator has checked who has access. Try again later.";

/// What a restore undoes, by who can repeat it.
pub const CHANGES_TO_REPEAT: [(&str, &str); 4] = [
    (
        "Operators",
        "Suspensions, erasures, removed operators, revoked guest links, and changes to providers and to the rules for signing in.",
    ),
    ("Teams’ admins", "Removed members, roles, groups, invitations, a team’s access, integrations, and what was archived or deleted."),
    ("Designs’ editors", "Restrictions and readers."),
    ("Everybody", "Changed passwords and addresses, removed passkeys, ended sessions and revoked tokens. An operator can end these too."),
];

/// The last restore.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Restore {
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// When its backup began. For a dump or a snapshot, it is the time of the last activity in it.
    #[serde(with = "time::serde::rfc3339::option")]
    pub backup: Option<OffsetDateTime>,
    /// Whether the operator is still reminded of what it has undone.
    pub is_recent: bool,
    pub is_closed: bool,
    /// Empty once the server is open.
    pub admissions: Vec<Admission>,
}

/// Somebody whom an operator has admitted to the closed server, or a team's admin who could be.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Admission {
    pub name: String,
    pub email: String,
    /// The names of the teams of which they are an admin.
    pub teams: Vec<String>,
    pub is_admitted: bool,
}

/// The changes of access in the log of the server before the restore.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LoggedChanges {
    /// Those that the restore has undone, oldest first.
    pub lost: Vec<SecurityEvent>,
    /// How many others the log has.
    pub kept: usize,
}

impl LoggedChanges {
    pub fn sentence(&self) -> String {
        match (self.lost.len(), self.kept) {
            (0, 0) => "This file has no change of access, not even from before the backup. Check that it is the old server’s log, as \
                       plain text that is not compressed."
                .into(),
            (0, _) => "The backup has every change of access in this log, so there is nothing to repeat.".into(),
            (1, _) => "The restore has undone one change of access in this log. Repeat it.".into(),
            (lost, _) => format!("The restore has undone {lost} changes of access in this log. Repeat them in this order."),
        }
    }
}
