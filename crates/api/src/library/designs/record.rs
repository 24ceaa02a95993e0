//! The bodies of the REST answers about one design, its history and its decisions. Clients rely on them, so fields may only be added.

use model::decision::{DecisionSummary, FollowUp};
use model::decision_log::{LogEntry, Outcome};
use model::design::{DesignPage, HistoryEntry};
use model::page::Page;
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;
use uuid::Uuid;

pub use self::decision::{DecisionRecord, OpenThread, VoteItem};
use super::imported::ImportedDesign;
use crate::pull_requests::PullRequestItem;
use crate::rest::{PersonRef, ToSchema, all, enums};
use crate::standing::brief::StandingItem;
use crate::teams::answers::{MergeRules, OwnerItem};
use crate::texts::InvisibleCharacters;

mod decision;

/// A design, without its text.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct DesignDetails {
    pub number: i32,
    pub title: String,
    pub standing: StandingItem,
    #[schema(value_type = enums::DesignStates, inline)]
    pub state: String,
    /// The latest accepted version, or 0 if there is none.
    pub version: i32,
    pub owner: PersonRef,
    pub labels: Vec<String>,
    /// The `id` of its checklist.
    pub checklist: Option<String>,
    pub archived: bool,
    /// Whether only named readers can see it.
    pub restricted: bool,
    /// Its own rules, or those of its labels or its team.
    pub rules: MergeRules,
    /// The owners of its sections and labels.
    pub owners: Vec<OwnerItem>,
    /// Up to 50 pull requests that name it: the open ones, and then the newest.
    pub pull_requests: Vec<PullRequestItem>,
    /// The first 100 runs of invisible characters in the title and the accepted text.
    pub invisible: Vec<InvisibleCharacters>,
}

impl From<(DesignPage, Vec<InvisibleCharacters>)> for DesignDetails {
    fn from((page, invisible): (DesignPage, Vec<InvisibleCharacters>)) -> Self {
        let checklist = page.kind.map(String::from);
        let DesignPage { number, title, state, version, owner, labels, archived, readers, policy, owners, pull_requests, standing, .. } =
            page;
        let (owners, pull_requests) = (all(owners), all(pull_requests));
        let (state, restricted, rules) = (state.as_str().into(), readers.is_some(), policy.policy.into());
        Self {
            number,
            title,
            standing: standing.into(),
            state,
            version,
            owner: owner.into(),
            labels,
            checklist,
            archived,
            restricted,
            rules,
            owners,
            pull_requests,
            invisible,
        }
    }
}

/// One page of a design's history.
#[derive(Serialize, ToSchema)]
pub struct HistoryList {
    /// Newest first.
    items: Vec<HistoryItem>,
    /// Pass it as `after` to get the next page. Null on the last page.
    next: Option<String>,
}

impl From<Page<HistoryEntry>> for HistoryList {
    fn from(Page { items, next }: Page<HistoryEntry>) -> Self {
        let item = |HistoryEntry { who, what, at, .. }| HistoryItem { by: Option::map(who, PersonRef::from), what, at };
        Self { items: items.into_iter().map(item).collect(), next }
    }
}

#[derive(Serialize, ToSchema)]
pub struct HistoryItem {
    /// Null if Quorum itself did it.
    by: Option<PersonRef>,
    /// The words after their name.
    what: String,
    #[serde(with = "time::serde::rfc3339")]
    at: OffsetDateTime,
}

/// One page of a design's decisions.
#[derive(Serialize, ToSchema)]
pub struct DecisionList {
    /// Newest first.
    items: Vec<DecisionItem>,
    /// Pass it as `after` to get the next page. Null on the last page.
    next: Option<String>,
}

impl From<Page<DecisionSummary>> for DecisionList {
    fn from(Page { items, next }: Page<DecisionSummary>) -> Self {
        let item = |DecisionSummary { version, title, by, at, .. }| DecisionItem { version, title, by: PersonRef::from(by), at };
        Self { items: items.into_iter().map(item).collect(), next }
    }
}

#[derive(Serialize, Deserialize, ToSchema)]
pub struct DecisionItem {
    /// The version that the merge created.
    pub version: i32,
    pub title: String,
    /// Who merged.
    pub by: PersonRef,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
}

/// The follow-ups of a design's newest decision, and those of earlier ones that are not done.
#[derive(Serialize, ToSchema)]
pub struct FollowUpList {
    /// Earliest date first.
    items: Vec<FollowUpItem>,
}

impl From<Vec<FollowUp>> for FollowUpList {
    fn from(follow_ups: Vec<FollowUp>) -> Self {
        Self { items: all(follow_ups) }
    }
}

#[derive(Serialize, Deserialize, ToSchema)]
pub struct FollowUpItem {
    /// Resolve this thread to tick it off.
    pub thread: Uuid,
    pub words: String,
    pub person: Option<PersonRef>,
    /// A date such as `2027-01-31`.
    pub due: String,
    pub overdue: bool,
    /// Whether it is not done and its design has ended. It is then never overdue.
    #[serde(default)]
    pub paused: bool,
    pub done: bool,
    /// The start of what it was finished with, as plain text. Null while it is open, and if it was only ticked off.
    pub answer: Option<String>,
    pub answered_by: Option<PersonRef>,
}

impl From<FollowUp> for FollowUpItem {
    fn from(FollowUp { thread, words, person, due, overdue, paused, done, answer, .. }: FollowUp) -> Self {
        let (answer, answered_by) = answer.map(|answer| (answer.body, PersonRef::from(answer.by))).unzip();
        Self { thread: thread.0, words, person: person.map(PersonRef::from), due, overdue, paused, done, answer, answered_by }
    }
}

/// One page of the team's decisions.
#[derive(Serialize, ToSchema)]
pub struct DecisionLog {
    /// Newest first.
    items: Vec<LoggedDecision>,
    /// Pass it as `after` to get the next page. Null on the last page.
    next: Option<String>,
}

impl From<Page<LogEntry>> for DecisionLog {
    fn from(Page { items, next }: Page<LogEntry>) -> Self {
        Self { items: all(items), next }
    }
}

#[derive(Serialize, ToSchema)]
pub struct LoggedDecision {
    /// The design's number.
    design: i32,
    /// The design's title.
    title: String,
    standing: StandingItem,
    /// The proposal's number.
    proposal: i32,
    /// Null unless it was accepted.
    version: Option<i32>,
    /// `accepted`, `rejected` or `deferred`.
    #[schema(value_type = String)]
    outcome: Outcome,
    /// The start of its summary or reason.
    summary: String,
    /// The name of the person who decided.
    by: String,
    #[serde(with = "time::serde::rfc3339")]
    at: OffsetDateTime,
    /// Null unless an import wrote the decision. `summary` and `by` then describe the import.
    imported: Option<ImportedDesign>,
}

impl From<LogEntry> for LoggedDecision {
    fn from(LogEntry { design, title, proposal, version, outcome, summary, by, at, imported, standing, .. }: LogEntry) -> Self {
        Self {
            design,
            title,
            standing: standing.into(),
            proposal,
            version,
            outcome,
            summary,
            by: by.name,
            at,
            imported: imported.map(Into::into),
        }
    }
}
