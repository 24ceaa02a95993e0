//! What stood against a decision, as REST answers have it. Clients rely on it, so fields may only be added.

use model::decision::{DeclinedPoint, Disagreement, Waiver};
use model::gate::Override;
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;
use uuid::Uuid;

use super::answers::RetirementItem;
use crate::rest::{PersonRef, ToSchema};
use crate::reviews::answers::OverrideState;

/// An objection in spite of which a text was accepted.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct DisagreementItem {
    /// To retire it, pass this in place of a risk's id.
    pub id: Uuid,
    pub by: PersonRef,
    /// Such as `Jonas disagreed.` or `Jonas objected, and Ada overruled it.`
    pub heading: String,
    /// Plain text.
    pub words: String,
    /// Who dismissed or overrode the objection, and why. Null if its writer gave way.
    pub overruled: Option<OverrideState>,
    /// The version whose merge kept it.
    pub version: i32,
    /// The number of that merge's proposal.
    pub proposal: i32,
    /// The thread that has the argument. Null for a request for changes without one, and if it moved here with the design.
    pub thread: Option<Uuid>,
    /// Null while it stands.
    pub retired: Option<RetirementItem>,
}

impl From<Disagreement> for DisagreementItem {
    fn from(disagreement: Disagreement) -> Self {
        let heading = disagreement.heading();
        let Disagreement { id, by, words, overruled, version, proposal, thread, retired } = disagreement;
        Self {
            id: id.0,
            by: by.into(),
            heading,
            words,
            overruled: overruled.map(Into::into),
            version,
            proposal,
            thread: thread.map(|thread| thread.0),
            retired: retired.map(Into::into),
        }
    }
}

/// A point that an author declined, with the start of both sides' words as plain text.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct DeclinedItem {
    pub thread: Uuid,
    pub raised_by: PersonRef,
    /// The first comment, or what was suggested.
    pub comment: String,
    pub declined_by: PersonRef,
    /// Can be empty.
    pub answer: String,
}

impl From<DeclinedPoint> for DeclinedItem {
    fn from(DeclinedPoint { thread, raised, answer }: DeclinedPoint) -> Self {
        Self { thread: thread.0, raised_by: raised.by.into(), comment: raised.body, declined_by: answer.by.into(), answer: answer.body }
    }
}

/// A requirement that an admin overrode, or a blocking comment that an admin dismissed.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct OverrideItem {
    /// Such as `The requirement “Approved” was overridden`.
    pub what: String,
    /// The admin's name.
    pub by: String,
    pub reason: String,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
}

impl From<Waiver> for OverrideItem {
    fn from(Waiver { what, how: Override { by, reason, at } }: Waiver) -> Self {
        Self { what, by: by.name, reason, at }
    }
}
