//! The bodies of the REST answers. Clients rely on them, so fields may only be added.

use model::gate::{DismissedComment, Gate, Override, Requirement};
use model::ids::ReviewId;
use model::review::{Review, ReviewBoard, ReviewStatus};
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::rest::{PersonRef, ToSchema, all, enums, word};

/// A newly published review.
#[derive(Serialize, ToSchema)]
pub struct ReviewRef {
    /// The review's id.
    id: Uuid,
}

impl From<ReviewId> for ReviewRef {
    fn from(id: ReviewId) -> Self {
        Self { id: id.0 }
    }
}

/// The gate of a proposal.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct GateState {
    /// True if nothing blocks the merge.
    pub met: bool,
    /// In display order.
    pub requirements: Vec<RequirementState>,
}

impl From<Gate> for GateState {
    fn from(gate: Gate) -> Self {
        let met = gate.is_met();
        Self { met, requirements: gate.requirements.into_iter().map(RequirementState::from).collect() }
    }
}

/// One requirement.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct RequirementState {
    /// `in_review`, `approved`, `owners_approved`, `no_changes_requested`, `no_blocking_thread`, `no_architecture_error`,
    /// `text_as_revised`, `base_current` or `practices_met`. `conflicts_resolved` and, after a restore from a backup, `authors_known` are
    /// listed while they are unmet, and `comment_time` if the rules have a time for comments.
    pub name: String,
    /// True in every state except `unmet`.
    pub met: bool,
    /// `met`, `unmet`, `overridden` (an admin waived it for this revision) or `not_applicable` (the team does not require it).
    pub state: String,
    /// The reason for the state.
    pub why: String,
    /// Who can meet it. Empty unless it is unmet.
    pub who: String,
    /// The admin's override for this revision, if any.
    pub overridden: Option<OverrideState>,
    /// For `no_blocking_thread`: the open blocking threads that an admin has dismissed. If that is all of them, `overridden` is the last.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub dismissed: Vec<DismissedThread>,
    /// For `comment_time` while it runs: when it ends, in RFC 3339 format.
    #[serde(default, with = "time::serde::rfc3339::option", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub until: Option<time::OffsetDateTime>,
}

impl From<Requirement> for RequirementState {
    fn from(requirement: Requirement) -> Self {
        let met = requirement.passes();
        let Requirement { name, state, why, who, overridden, dismissed, until } = requirement;
        let overridden = overridden.map(OverrideState::from);
        Self { name: word(name), met, state: word(state), why, who, overridden, dismissed: all(dismissed), until }
    }
}

/// A blocking thread that an admin has taken off the gate.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct DismissedThread {
    pub thread: Uuid,
    pub started_by: PersonRef,
    pub dismissal: OverrideState,
}

impl From<DismissedComment> for DismissedThread {
    fn from(DismissedComment { thread, starter, dismissal }: DismissedComment) -> Self {
        Self { thread: thread.0, started_by: starter.into(), dismissal: dismissal.into() }
    }
}

/// An override of a requirement.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct OverrideState {
    /// Who overrode it.
    pub by: String,
    /// The reason given.
    pub reason: String,
    /// When it was overridden, in RFC 3339 format.
    #[serde(with = "time::serde::rfc3339")]
    #[schema(value_type = String)]
    pub at: time::OffsetDateTime,
}

impl From<Override> for OverrideState {
    fn from(Override { by, reason, at }: Override) -> Self {
        Self { by: by.name, reason, at }
    }
}

/// A proposal's reviews, and whom it waits for.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ReviewList {
    /// Newest first.
    pub items: Vec<ReviewItem>,
    /// The reviewers whose review is awaited.
    pub awaited: Vec<PersonRef>,
    /// Null before the first revision.
    pub request: Option<RequestItem>,
}

/// What the newest revision was sent with.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct RequestItem {
    pub by: PersonRef,
    /// The note to the reviewers, as sanitised HTML. It can be empty.
    pub note_html: String,
    /// The headings of the sections that the token's account is asked to read. Empty for everything.
    pub sections: Vec<String>,
    /// When the awaited reviews are due, such as `2027-01-31`.
    pub due: Option<String>,
}

impl From<ReviewBoard> for ReviewList {
    fn from(ReviewBoard { reviews, reviewers, request, due, .. }: ReviewBoard) -> Self {
        let awaited = reviewers.into_iter().filter(|reviewer| reviewer.awaited).map(|reviewer| reviewer.person.into()).collect();
        let request = request.map(|request| RequestItem {
            by: request.by.into(),
            note_html: request.html,
            sections: request.sections.into_iter().map(|(heading, _)| heading).collect(),
            due: due.map(|due| due.date),
        });
        Self { items: all(reviews), awaited, request }
    }
}

#[derive(Serialize, Deserialize, ToSchema)]
pub struct ReviewItem {
    pub id: Uuid,
    pub by: PersonRef,
    pub revision: i32,
    #[schema(value_type = enums::Verdicts, inline)]
    pub verdict: String,
    /// Markdown.
    pub summary: String,
    /// False once it is replaced, withdrawn or dismissed, or its reviewer can no longer give it.
    pub stands: bool,
    #[serde(with = "time::serde::rfc3339")]
    pub at: time::OffsetDateTime,
}

impl From<Review> for ReviewItem {
    fn from(Review { id, by, revision, verdict, summary, standing, at, .. }: Review) -> Self {
        Self { id: id.0, by: by.into(), revision, verdict: verdict.as_str().into(), summary, stands: standing == ReviewStatus::Stands, at }
    }
}
