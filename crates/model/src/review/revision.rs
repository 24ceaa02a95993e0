//! Revisions: frozen snapshots that reviews refer to.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use crate::account::Person;

/// A revision as shown in lists and pickers.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct RevisionSummary {
    /// Starts at 1.
    pub number: i32,
    pub title: String,
    /// The person who sent it for review.
    pub by: Person,
    #[serde(with = "time::serde::rfc3339")]
    #[cfg_attr(feature = "typescript", ts(as = "String"))]
    pub at: OffsetDateTime,
    /// The accepted version that it was based on.
    pub base: i32,
}

/// One side of a comparison.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum ComparisonSide {
    /// The accepted text that the proposal is based on; empty for a new design.
    Accepted,
    /// A revision by number.
    Revision(i32),
    /// The current text.
    Live,
    /// The current text with every applicable open suggestion applied.
    Suggested,
    /// An accepted version of the design; 0 is the empty text.
    Version(i32),
    /// The live text at a seq of its log: a point on its timeline.
    At(i64),
}

impl std::fmt::Display for ComparisonSide {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Accepted => f.write_str("accepted"),
            Self::Revision(number) => write!(f, "{number}"),
            Self::Live => f.write_str("live"),
            Self::Suggested => f.write_str("suggested"),
            Self::Version(number) => write!(f, "v{number}"),
            Self::At(seq) => write!(f, "at-{seq}"),
        }
    }
}

impl std::str::FromStr for ComparisonSide {
    type Err = String;

    /// Parses the URL form: `accepted`, `live`, `suggested`, a revision's number, a version as `v3`, or a timeline point as `at-120`.
    fn from_str(word: &str) -> Result<Self, String> {
        let unknown = || {
            format!(
                "Cannot compare with “{word}”: use accepted, live, suggested, a revision (2), a version (v3) or a timeline point (at-120)"
            )
        };
        let side = match word {
            "accepted" => Some(Self::Accepted),
            "live" => Some(Self::Live),
            "suggested" => Some(Self::Suggested),
            other => match (other.strip_prefix("at-"), other.strip_prefix('v')) {
                (Some(seq), _) => parse_unsigned(seq).map(Self::At),
                (_, Some(number)) => parse_unsigned(number).map(Self::Version),
                _ => other.parse().ok().map(Self::Revision),
            },
        };
        side.ok_or_else(unknown)
    }
}

/// Parses a number that has no sign.
fn parse_unsigned<N: std::str::FromStr>(digits: &str) -> Option<N> {
    digits.parse().ok().filter(|_| digits.bytes().all(|byte| byte.is_ascii_digit()))
}

#[cfg(test)]
mod tests {
    use super::ComparisonSide;

    #[test]
    fn a_side_round_trips_through_its_string() {
        for side in [
            ComparisonSide::Accepted,
            ComparisonSide::Live,
            ComparisonSide::Suggested,
            ComparisonSide::Revision(3),
            ComparisonSide::Version(0),
            ComparisonSide::At(120),
        ] {
            assert_eq!(side.to_string().parse(), Ok(side));
        }
        for word in ["", "at-", "at--1", "at-+1", "v", "v-1", "x"] {
            assert!(word.parse::<ComparisonSide>().is_err(), "{word}");
        }
    }
}
