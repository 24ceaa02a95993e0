//! The bodies of the REST answers. Clients rely on them, so fields may only be added.

use model::home::{Home, HomeRow, Section};
use model::status::Status;
use serde::Serialize;
use time::OffsetDateTime;
use uuid::Uuid;

use crate::rest::{PersonRef, ToSchema, all};

/// The work of the token's account in its team.
#[derive(Serialize, ToSchema)]
pub struct HomeList {
    /// One for each proposal.
    items: Vec<HomeItem>,
    /// Whether a larger `rows` may list more.
    more: bool,
}

impl From<Home> for HomeList {
    fn from(Home { rows, more, .. }: Home) -> Self {
        Self { items: all(rows), more }
    }
}

#[derive(Serialize, ToSchema)]
pub struct HomeItem {
    /// The proposal's id.
    proposal: Uuid,
    /// `needs_you`, `ready`, `stuck`, `waiting` or `decided`.
    #[schema(value_type = String)]
    section: Section,
    title: String,
    by: PersonRef,
    /// `draft`, `in_review`, `changes_requested`, `ready`, `accepted`, `rejected`, `deferred` or `closed`.
    #[schema(value_type = String)]
    status: Status,
    /// What happened, who has it, or what was decided.
    sentence: String,
    /// The path of its page.
    link: String,
    #[serde(with = "time::serde::rfc3339")]
    at: OffsetDateTime,
}

impl From<HomeRow> for HomeItem {
    fn from(HomeRow { proposal, section, by, title, sentence, status, at, link, .. }: HomeRow) -> Self {
        Self { proposal: proposal.0, section, title, by: by.into(), status, sentence, link, at }
    }
}
