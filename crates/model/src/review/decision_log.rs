//! The log of decisions across a person's teams, and its numbers by week.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use crate::account::Person;
use crate::ids::ProposalId;
use crate::origin::ImportFacts;
use crate::page::Page;
use crate::search::Incomplete;
use crate::standing::{Stage, Standing};

/// What was decided.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Outcome {
    Accepted,
    Rejected,
    Deferred,
}

impl std::str::FromStr for Outcome {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        match word {
            "accepted" => Ok(Self::Accepted),
            "rejected" => Ok(Self::Rejected),
            "deferred" => Ok(Self::Deferred),
            _ => Err(format!("“{word}” is not the outcome of a decision")),
        }
    }
}

/// A row of the log.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct LogEntry {
    pub id: ProposalId,
    /// The team's slug.
    pub slug: String,
    /// The team's name.
    pub team: String,
    /// The design's number.
    pub design: i32,
    /// The design's title.
    pub title: String,
    /// The proposal's number.
    pub proposal: i32,
    /// The proposal's title, if it changed an accepted design.
    pub change: Option<String>,
    /// The version that it created, if it was accepted.
    pub version: Option<i32>,
    pub outcome: Outcome,
    /// The start of its summary, of the reason for a "no", or else of the proposal's why. Plain text, which may be empty.
    pub summary: String,
    pub by: Person,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// Set if an import wrote the decision. `summary` and `by` then describe the import.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub imported: Option<ImportFacts>,
    /// Where its design stands today.
    pub standing: Standing,
}

/// The statuses by which the list of decisions is filtered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DecisionFilter {
    /// Also implemented.
    Accepted,
    /// Also deferred.
    Rejected,
    /// Also withdrawn.
    Superseded,
}

impl DecisionFilter {
    pub const ALL: [Self; 3] = [Self::Accepted, Self::Rejected, Self::Superseded];

    /// Returns the value used in URLs and queries.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Accepted => "accepted",
            Self::Rejected => "rejected",
            Self::Superseded => "superseded",
        }
    }
}

/// One page of the list of decisions.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct DecisionList {
    pub page: Page<DecisionRow>,
    /// The number of decisions on all pages.
    pub total: u32,
    /// It ignores the filter, and is absent from later pages and where there are too few decisions to draw.
    pub chart: Option<DecisionChart>,
    pub incomplete: Option<Incomplete>,
}

/// A row of the list of decisions. Each `_html` field is escaped HTML whose only element is `<mark>`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct DecisionRow {
    pub id: ProposalId,
    pub link: String,
    pub title_html: String,
    /// Such as "Amends D-12 · Ada King".
    pub from_html: String,
    /// `None` if the author of an imported design is unknown.
    pub author: Option<Person>,
    pub summary_html: String,
    /// "Jonas disagreed."
    pub disagreed: Option<String>,
    /// How many of the risks that it accepted still stand.
    pub risks: u32,
    pub outcome: Outcome,
    /// What has become of the decision.
    pub stage: Stage,
    /// `None` if it was decided before an import.
    #[serde(with = "time::serde::rfc3339::option")]
    pub at: Option<OffsetDateTime>,
    /// The date that its imported file gave, in words.
    pub dated: Option<String>,
}

/// The decisions of one week.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Week {
    /// Its first day, as "4 January 2027".
    pub monday: String,
    pub accepted: u32,
    pub rejected: u32,
    pub deferred: u32,
    /// The median time from first sending to decision; `None` if nothing that was sent was decided.
    pub median_minutes: Option<u32>,
}

impl Week {
    pub fn total(&self) -> u32 {
        self.accepted + self.rejected + self.deferred
    }
}

/// Returns a time in the unit that suits it: "under a minute", "1 hour" or "6 days".
pub fn say_minutes(minutes: u32) -> String {
    let (count, unit) = match minutes {
        0 => return "under a minute".to_owned(),
        1..60 => (minutes, "minute"),
        60..2880 => ((minutes + 30) / 60, "hour"),
        _ => ((minutes + 720) / 1440, "day"),
    };
    format!("{count} {unit}{}", if count == 1 { "" } else { "s" })
}

/// The chart and the numbers behind it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DecisionChart {
    pub svg: String,
    /// Oldest first.
    pub weeks: Vec<Week>,
    /// Of all these weeks together; see [`Week::median_minutes`].
    pub median_minutes: Option<u32>,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_median_is_rounded_to_a_unit_that_suits_it() {
        let said = [0, 59, 60, 100, 2000, 2880, 5100].map(say_minutes);
        assert_eq!(said, ["under a minute", "59 minutes", "1 hour", "2 hours", "33 hours", "2 days", "4 days"]);
    }
}
