//! The bodies of the REST answers. Clients rely on them, so fields may only be added.

use model::next_step::NextStep;
use model::proposal::{MergeResult, ProposalPage};
use model::request::{Candidate, Party};
use model::revision::RevisionSummary;
use model::unsent_answers::UnsentAnswers;
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;
use uuid::Uuid;

use crate::rest::{PersonRef, ToSchema, enums, word};
use crate::texts::InvisibleCharacters;

/// The revision that was sent.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct RevisionRef {
    /// Starts at 1.
    pub revision: i32,
    /// Only if answers that were written on the page are still drafts.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unsent_answers: Option<UnsentAnswersItem>,
}

/// The answers that stayed drafts, because a token publishes none. Only those count that the token's account sees on the page.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct UnsentAnswersItem {
    pub count: usize,
    /// The page on which their writers can send them.
    pub url: String,
    /// Says in plain words how many there are, who can send them, and where.
    pub message: String,
}

impl From<UnsentAnswers> for UnsentAnswersItem {
    fn from(UnsentAnswers { count, url, message }: UnsentAnswers) -> Self {
        Self { count, url, message }
    }
}

/// The result of a merge.
#[derive(Serialize, ToSchema)]
pub struct MergedVersion {
    /// The design's new accepted version.
    version: i32,
    /// Only if answers that were written on the page are still drafts.
    #[serde(skip_serializing_if = "Option::is_none")]
    unsent_answers: Option<UnsentAnswersItem>,
}

impl From<MergeResult> for MergedVersion {
    fn from(merged: MergeResult) -> Self {
        Self { version: merged.version, unsent_answers: merged.unsent_answers.map(Into::into) }
    }
}

/// A proposal, without its text.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ProposalDetails {
    pub id: Uuid,
    /// The number within its design: 2 for P-2.
    pub number: i32,
    pub title: String,
    /// The team's slug.
    pub team: String,
    /// The design's number.
    pub design: i32,
    #[schema(value_type = enums::ProposalStates, inline)]
    pub state: String,
    /// `draft`, `in_review`, `changes_requested`, `ready`, `accepted`, `rejected`, `deferred` or `closed`.
    pub status: String,
    /// Whether it is open while its design is superseded or withdrawn. It then asks nothing of anybody, and cannot be merged.
    pub paused: bool,
    /// The asked reviewers whose verdict is still awaited. `status` is `ready` once the gate is met, also while there are some.
    pub awaited: Vec<PersonRef>,
    /// Who opened it.
    pub by: PersonRef,
    /// Whether the live text differs from the newest revision.
    pub edited: bool,
    /// Whether its text is on hold.
    pub held: bool,
    /// The accepted version that it is based on, or 0. After its merge, that is the version that it replaced.
    pub base: i32,
    /// The version that it became.
    pub merged_version: Option<i32>,
    pub close_reason: Option<String>,
    pub open_threads: u32,
    /// The number of unresolved conflicts with the accepted text.
    pub conflicts: u32,
    /// The newest 200, newest first.
    pub revisions: Vec<RevisionItem>,
    /// The next step, as its page shows it to the token's account. Null once it has ended.
    pub next: Option<NextStepItem>,
    /// Its page.
    pub url: String,
    /// The first 100 runs of invisible characters in the title and the live text. Null if the text cannot be read now.
    pub invisible: Option<Vec<InvisibleCharacters>>,
}

impl ProposalDetails {
    pub fn new(page: ProposalPage, team: String, url: String, invisible: Option<Vec<InvisibleCharacters>>) -> Self {
        let revision = |RevisionSummary { number, title, by, at, .. }| RevisionItem { number, title, by: PersonRef::from(by), at };
        Self {
            status: word(page.status()),
            paused: page.is_paused(),
            awaited: page.awaited.into_iter().map(PersonRef::from).collect(),
            id: page.id.0,
            number: page.number,
            title: page.title,
            team,
            design: page.design_number,
            state: word(page.state),
            by: page.by.into(),
            edited: page.edited,
            held: page.held_by.is_some(),
            base: page.base,
            merged_version: page.merged_version,
            close_reason: page.close_reason,
            open_threads: page.open_threads,
            conflicts: page.conflicts,
            revisions: page.revisions.into_iter().map(revision).collect(),
            next: page.next.map(|NextStep { step, is_yours, sentence }| NextStepItem { step: word(step), yours: is_yours, sentence }),
            url,
            invisible,
        }
    }
}

/// A text that was sent for review.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct RevisionItem {
    pub number: i32,
    pub title: String,
    pub by: PersonRef,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
}

/// What somebody has to do to bring a proposal to its merge.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct NextStepItem {
    /// `resolve_conflicts`, `send`, `merge`, `answer`, `send_answers`, `revise`, `review`, `check`, `ask_reviewer`, `meet_checks` or
    /// `merge_later`.
    pub step: String,
    /// Whether the token's account has to take it.
    pub yours: bool,
    /// Such as "Waiting for Ada to send revision 2".
    pub sentence: String,
}

/// Possible reviewers.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct CandidateList {
    /// Groups, then people by name, authors last.
    pub items: Vec<CandidateItem>,
    /// Whether the list is full, so that `like` may find others.
    pub more: bool,
}

/// A group or a person who can review.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct CandidateItem {
    /// What to send among the `reviewers`: an e-mail address or a `@group`.
    pub address: String,
    /// The person's name, or those of the group's members.
    pub name: String,
    /// Whether they have written in the proposal, so that their approval would not count.
    pub author: bool,
}

impl From<Candidate> for CandidateItem {
    fn from(Candidate { who, name, about, wrote }: Candidate) -> Self {
        let (address, name) = if matches!(who, Party::Group(_)) { (name, about) } else { (about, name) };
        Self { address, name, author: wrote }
    }
}
