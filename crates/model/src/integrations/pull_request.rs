//! Pull requests at a code host, the designs that they name, and whether they may be merged.

use std::fmt;

use serde::{Deserialize, Serialize};

/// Each costs a few queries whenever one of them changes.
pub const MAX_NAMED: usize = 20;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum PullRequestState {
    Open,
    Merged,
    Closed,
}

impl PullRequestState {
    /// Returns the value used in the database and REST.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Open => "open",
            Self::Merged => "merged",
            Self::Closed => "closed",
        }
    }
}

impl std::str::FromStr for PullRequestState {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        let mut all = [Self::Open, Self::Merged, Self::Closed].into_iter();
        all.find(|state| state.as_str() == word).ok_or_else(|| format!("“{word}” is not a state of a pull request"))
    }
}

/// A pull request on the page of a design that it names.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct PullRequest {
    /// Such as `acme/ledger#7`.
    pub name: String,
    pub title: String,
    /// Its page, with http or https.
    pub url: Option<String>,
    pub state: PullRequestState,
    /// Whether it last changed before the accepted version was merged.
    pub is_earlier: bool,
}

/// Returns whether the code for the accepted version seems complete.
pub fn are_merged(pull_requests: &[PullRequest]) -> bool {
    pull_requests.iter().all(|one| one.state != PullRequestState::Open)
        && pull_requests.iter().any(|one| one.state == PullRequestState::Merged && !one.is_earlier)
}

/// `D-12`, `D-12@v3` or `D-12/P-4`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DesignName {
    pub number: i32,
    pub version: Option<i32>,
    pub proposal: Option<i32>,
}

impl fmt::Display for DesignName {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "D-{}", self.number)?;
        match (self.version, self.proposal) {
            (Some(version), _) => write!(formatter, "@v{version}"),
            (None, Some(proposal)) => write!(formatter, "/P-{proposal}"),
            (None, None) => Ok(()),
        }
    }
}

/// What a pull request names, as one team reads it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Named {
    /// The team's designs, and at most one more than [`MAX_NAMED`].
    pub designs: Vec<DesignName>,
    /// Whether it has a name with another slug. Nobody looks whether there is such a team.
    pub has_other_team: bool,
}

impl Named {
    /// Adds a name. One of a version or a proposal replaces the design's own, as it asks for more.
    pub fn add(&mut self, new: DesignName) {
        let whole = DesignName { version: None, proposal: None, ..new };
        if self.designs.iter().any(|old| *old == new || (new == whole && old.number == new.number)) {
            return;
        }
        if let Some(old) = self.designs.iter_mut().find(|old| **old == whole) {
            *old = new;
        } else if self.designs.len() <= MAX_NAMED {
            self.designs.push(new);
        }
    }

    /// Returns the reason to give if nothing blocks the designs, or if there are none.
    pub fn describe(&self, team: &str, requires_design: bool) -> String {
        let names: Vec<String> = self.designs.iter().map(ToString::to_string).collect();
        let own = match names.len() {
            0 if requires_design => format!("Name a design of {team}, such as with a line “Design: D-12”."),
            0 => format!("It names no design of {team}."),
            1 => format!("{} is approved and current.", names[0]),
            _ => format!("{} are approved and current.", names.join(", ")),
        };
        if self.has_other_team { format!("{own} Other teams’ designs are not checked here.") } else { own }
    }
}

/// Whether a pull request may be merged. It has numbers of designs, and never their titles.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CodeGate {
    pub passes: bool,
    pub why: String,
    /// The page of what holds it, or else of what it names first, or else of the team.
    pub url: String,
}
