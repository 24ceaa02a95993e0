//! The parts of the server's answers that are used here. Words stay strings, because a newer server may know more of them.

use std::ops::Deref;

use serde::de::{DeserializeOwned, Error};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::Value;
use uuid::Uuid;

/// An answer that is written again with all its fields, also those that `T` does not have.
pub struct WithJson<T>(T, Value);

impl<T> Deref for WithJson<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

impl<'de, T: DeserializeOwned> Deserialize<'de> for WithJson<T> {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let json = Value::deserialize(from)?;
        Ok(Self(T::deserialize(&json).map_err(D::Error::custom)?, json))
    }
}

impl<T> Serialize for WithJson<T> {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        self.1.serialize(to)
    }
}

#[derive(Deserialize)]
pub struct List<T> {
    pub items: Vec<T>,
    pub next: Option<String>,
}

#[derive(Deserialize)]
pub struct Me {
    pub id: Uuid,
    pub name: String,
    pub team: String,
    pub scope: String,
    pub restored_at: Option<String>,
}

#[derive(Serialize, Deserialize)]
pub struct Person {
    pub id: Option<Uuid>,
    pub name: String,
    pub via: Option<String>,
}

#[derive(Deserialize)]
pub struct NewDesign {
    pub number: i32,
    pub proposal: ProposalRef,
    pub warnings: Vec<String>,
}

#[derive(Clone, Copy, Serialize, Deserialize)]
pub struct ProposalRef {
    pub id: Uuid,
    pub number: i32,
}

#[derive(Deserialize)]
pub struct ListedProposal {
    pub id: Uuid,
    pub number: i32,
    pub title: String,
    pub why: String,
    pub state: String,
}

/// Returns what a design is. Its `state` alone is `proposed` also after a rejection.
pub fn state_word<'a>(state: &'a str, closed_as: Option<&'a str>, has_nothing_open: bool) -> &'a str {
    match closed_as {
        Some(closed_as) if state == "proposed" => closed_as,
        None if state == "proposed" && has_nothing_open => "closed",
        _ => state,
    }
}

#[derive(Deserialize)]
pub struct Design {
    pub title: String,
    /// 0 while nothing is accepted.
    pub version: i32,
    #[serde(default)]
    pub restricted: bool,
}

#[derive(Deserialize)]
pub struct Proposal {
    pub number: i32,
    pub title: String,
    pub design: i32,
    pub state: String,
    pub status: String,
    pub edited: bool,
    pub base: i32,
    pub merged_version: Option<i32>,
    pub close_reason: Option<String>,
    pub open_threads: u32,
    pub conflicts: u32,
    /// Newest first.
    pub revisions: Vec<Revision>,
    pub url: String,
    pub by: Person,
    pub next: Option<NextStep>,
    #[serde(default)]
    pub awaited: Vec<Person>,
    /// Whether its design is ended.
    #[serde(default)]
    pub paused: bool,
}

impl Proposal {
    /// 0 for a draft.
    pub fn newest_revision(&self) -> i32 {
        self.revisions.first().map_or(0, |revision| revision.number)
    }
}

#[derive(Deserialize)]
pub struct NextStep {
    pub step: String,
    pub yours: bool,
    pub sentence: String,
}

/// Takes a proposal's `state`.
pub fn is_open(state: &str) -> bool {
    matches!(state, "draft" | "in_review")
}

#[derive(Deserialize)]
pub struct Revision {
    #[serde(alias = "revision")]
    pub number: i32,
    pub by: Option<Person>,
    #[serde(default)]
    pub at: String,
}

#[derive(Deserialize)]
pub struct Reviews {
    /// Newest first.
    pub items: Vec<WithJson<Review>>,
    pub awaited: Vec<Person>,
    pub request: Option<Request>,
}

#[derive(Deserialize)]
pub struct Request {
    pub by: Person,
    pub note_html: String,
    pub sections: Vec<String>,
    pub due: Option<String>,
}

#[derive(Deserialize)]
pub struct Review {
    pub id: Uuid,
    pub by: Person,
    pub revision: i32,
    pub verdict: String,
    pub summary: String,
    pub stands: bool,
}

#[derive(Deserialize)]
pub struct Thread {
    pub id: Uuid,
    pub kind: String,
    pub state: String,
    pub your_turn: bool,
    pub quote: String,
    pub passage: Option<String>,
    pub line: Option<usize>,
    pub section: Option<String>,
    pub paragraph: Option<String>,
    pub revision: Option<i32>,
    pub detached: bool,
    pub suggestion: Option<Suggestion>,
    pub comments: Vec<Comment>,
}

impl Thread {
    /// Returns whether a token of this account had the last word.
    pub fn ends_with_token_of(&self, account: Uuid) -> bool {
        let last = self.comments.last().map(|comment| &comment.by).or(self.suggestion.as_ref().map(|suggestion| &suggestion.by));
        last.is_some_and(|by| by.id == Some(account) && by.via.is_some())
    }
}

#[derive(Deserialize)]
pub struct Suggestion {
    pub by: Person,
    pub state: String,
    pub edition: i32,
    pub applies: bool,
    pub edits: Vec<Edit>,
}

#[derive(Serialize, Deserialize)]
pub struct Edit {
    pub old: String,
    pub new: String,
}

#[derive(Deserialize)]
pub struct Comment {
    pub by: Person,
    pub body: String,
    pub outcome: Option<String>,
    #[serde(default)]
    pub at: String,
}

#[derive(Deserialize)]
pub struct Conflict {
    pub id: Uuid,
    pub version: i32,
    pub mine: Option<String>,
    pub theirs: String,
    pub picture: Option<String>,
    #[serde(default)]
    pub linked: Vec<Uuid>,
}

#[derive(Deserialize)]
pub struct Gate {
    pub requirements: Vec<Requirement>,
}

#[derive(Deserialize)]
pub struct Requirement {
    pub met: bool,
    pub why: String,
}

#[derive(Deserialize)]
pub struct DesignGate {
    pub title: String,
    state: String,
    closed_as: Option<String>,
    pub passes: bool,
    pub why: String,
    pub proposals: Vec<OpenProposal>,
}

impl DesignGate {
    pub fn state(&self) -> &str {
        state_word(&self.state, self.closed_as.as_deref(), self.proposals.is_empty())
    }
}

#[derive(Deserialize)]
pub struct OpenProposal {
    pub number: i32,
    pub title: String,
    pub gate: Gate,
}

#[derive(Deserialize)]
pub struct HomeRow {
    pub section: String,
    pub title: String,
    pub sentence: String,
    pub link: String,
}

#[derive(Deserialize)]
pub struct Picture {
    pub address: String,
}

#[derive(Deserialize)]
pub struct ChangedProposal {
    pub proposal: i32,
}

#[derive(Deserialize)]
pub struct DecisionRecord {
    pub summary: Option<String>,
    pub proposal: i32,
    pub pictures: model::picture::PictureMap,
    pub votes: Vec<CastVote>,
}

#[derive(Deserialize)]
pub struct CastVote {
    pub by: Person,
    pub verdict: String,
    pub counted: bool,
}
