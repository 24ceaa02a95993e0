//! A comment as it is sent to pages. An older page fails on an outcome that it does not know, so a risk is sent as parked, with a flag.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use super::{Comment, Outcome, ReactionSummary};
use crate::account::Person;
use crate::ids::CommentId;

#[derive(Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent of each other")]
pub(super) struct WireComment {
    id: CommentId,
    draft: bool,
    #[serde(default)]
    is_shared: bool,
    by: Person,
    html: String,
    body: String,
    #[serde(with = "time::serde::rfc3339")]
    #[cfg_attr(feature = "typescript", ts(as = "String"))]
    at: OffsetDateTime,
    #[serde(with = "time::serde::rfc3339::option")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<String>"))]
    edited: Option<OffsetDateTime>,
    mine: bool,
    #[serde(default)]
    outcome: Option<Outcome>,
    #[serde(default)]
    is_risk: bool,
    reactions: Vec<ReactionSummary>,
}

impl From<Comment> for WireComment {
    fn from(Comment { id, draft, is_shared, by, html, body, at, edited, mine, outcome, reactions, .. }: Comment) -> Self {
        let is_risk = outcome == Some(Outcome::Risk);
        let outcome = if is_risk { Some(Outcome::Parked) } else { outcome };
        Self { id, draft, is_shared, by, html, body, at, edited, mine, outcome, is_risk, reactions }
    }
}

impl From<WireComment> for Comment {
    fn from(WireComment { id, draft, is_shared, by, html, body, at, edited, mine, outcome, is_risk, reactions }: WireComment) -> Self {
        let outcome = if is_risk { Some(Outcome::Risk) } else { outcome };
        Self { id, draft, is_shared, by, html, body, at, edited, mine, outcome, reactions, is_provisional: false }
    }
}
