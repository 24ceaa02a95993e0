//! Reviews: one person's verdict on one revision.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use super::account::Person;
use super::approval::Barred;
use super::ids::ReviewId;

/// What a reviewer says of a revision.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    /// Good to merge as far as this person is concerned.
    Approve,
    /// Must not be merged before this person says otherwise.
    RequestChanges,
    /// Neither.
    Comment,
}

impl Verdict {
    /// Every verdict.
    pub const ALL: [Self; 3] = [Self::Approve, Self::RequestChanges, Self::Comment];

    /// The word in the database and in REST.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Approve => "approve",
            Self::RequestChanges => "request_changes",
            Self::Comment => "comment",
        }
    }
}

impl std::str::FromStr for Verdict {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        Self::ALL
            .into_iter()
            .find(|verdict| verdict.as_str() == word)
            .ok_or_else(|| format!("“{word}” is not a verdict: choose approve, request_changes or comment"))
    }
}

/// What became of a verdict after it was given.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Standing {
    /// It stands.
    Stands,
    /// Its giver gave another one later.
    Replaced,
    /// Its giver took it back.
    Withdrawn,
    /// An admin dismissed it.
    Dismissed {
        /// Who.
        by: Person,
        /// Why.
        reason: String,
    },
    /// Its giver left the team.
    Lapsed,
    /// It is an approval that does not count while its giver cannot review.
    Barred(Barred),
}

/// One published review.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Review {
    /// Its id.
    pub id: ReviewId,
    /// Whose.
    pub by: Person,
    /// On which revision.
    pub revision: i32,
    /// What they said.
    pub verdict: Verdict,
    /// In their words, as rendered Markdown.
    pub summary_html: String,
    /// In their words, as written.
    pub summary: String,
    /// When.
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// What became of it.
    pub standing: Standing,
    /// They have written in the proposal: their approval does not count.
    pub author: bool,
    /// It is an approval of this revision that they carried forward.
    pub carried_from: Option<i32>,
}

/// An approval that its giver can carry forward to the newest revision.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Carriable {
    /// The revision that they approved.
    pub from: i32,
    /// The newest.
    pub to: i32,
    /// Who says that only wording has changed since: "Ada and Bo".
    pub says: String,
}

/// Somebody who was asked, or reviewed unasked.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Reviewer {
    /// Who.
    pub person: Person,
    /// Why they are: "Asked by Ada; in @security".
    pub why: String,
    /// The next revision will ask them.
    pub asked: bool,
    /// The newest revision waits for them.
    pub awaited: bool,
    /// Since when.
    #[serde(with = "time::serde::rfc3339::option")]
    pub since: Option<OffsetDateTime>,
    /// Their standing verdict and the revision it was given on.
    pub verdict: Option<(Verdict, i32)>,
}

/// Somebody whose turn it is, though no review is waited for: an author who has to answer one, say.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Owed {
    /// Who.
    pub person: Person,
    /// Why: "Rita requested changes on revision 2".
    pub why: String,
    /// Since when.
    #[serde(with = "time::serde::rfc3339")]
    pub since: OffsetDateTime,
}

/// Tab Review, but for the comparison itself.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ReviewBoard {
    /// Everybody asked or who reviewed unasked.
    pub reviewers: Vec<Reviewer>,
    /// For whom something else waits, by name.
    pub owed: Vec<Owed>,
    /// All reviews, newest first.
    pub reviews: Vec<Review>,
    /// The newest revision that the asking account has commented on.
    pub commented: Option<i32>,
    /// What it can do with an approval of its own.
    pub carriable: Option<Carriable>,
    /// What must be met to merge.
    pub gate: super::gate::Gate,
    /// How the questions that are asked of the design stand: "4 of 11 answered". None: none are asked.
    pub practices: Option<String>,
    /// What was accepted since the newest revision was sent.
    pub arrived: Option<super::arrived::Arrived>,
}

impl ReviewBoard {
    /// The newest revision that the asking `account` has judged or commented on: what they have seen.
    pub fn last_reviewed(&self, account: super::ids::AccountId) -> Option<i32> {
        let judged = self.reviews.iter().filter(|review| review.by.id == Some(account)).map(|review| review.revision);
        judged.chain(self.commented).max()
    }
}
