//! The log of decisions across a person's teams, and its numbers by week.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use crate::account::Person;
use crate::ids::ProposalId;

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

    /// Returns the median rounded to the unit that suits it, which is "minute", "hour" or "day".
    pub fn median(&self) -> Option<(u32, &'static str)> {
        self.median_minutes.map(|minutes| match minutes {
            0..60 => (minutes, "minute"),
            60..2880 => ((minutes + 30) / 60, "hour"),
            _ => ((minutes + 720) / 1440, "day"),
        })
    }
}

/// The chart and the numbers behind it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DecisionChart {
    pub svg: String,
    /// Oldest first.
    pub weeks: Vec<Week>,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_median_is_rounded_to_a_unit_that_suits_it() {
        let said =
            [59, 60, 100, 2000, 2880, 5100].map(|minutes| Week { median_minutes: Some(minutes), ..Week::default() }.median().unwrap());
        assert_eq!(said, [(59, "minute"), (1, "hour"), (2, "hour"), (33, "hour"), (2, "day"), (4, "day")]);
    }
}
