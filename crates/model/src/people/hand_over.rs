//! What somebody would leave behind in a team.

use serde::{Deserialize, Serialize};

use super::account::Person;

/// What a form sends in place of a successor's id when nobody takes over.
pub const NOBODY: &str = "nobody";

/// One person's work in one team, in sentences that pages and commands both show.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Holdings {
    /// The team's slug.
    pub team: String,
    pub team_name: String,
    /// What a successor takes over, such as "Owns D-1 Ledger and D-4".
    pub passes_on: Vec<String>,
    /// What ends or stays, whoever the successor is.
    pub notes: Vec<String>,
    /// Who could take over; empty if there is nothing to take.
    pub successors: Vec<Person>,
}

/// What erasing somebody would do.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ErasurePlan {
    pub teams: Vec<Holdings>,
    /// Where somebody has typed their name or address, such as `payments/D-1` or `payments/integrations`.
    pub still_named_in: Vec<String>,
}
