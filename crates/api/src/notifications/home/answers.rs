//! The bodies of the REST answers. Clients rely on them, so fields may only be added.

use model::home::{Home, HomeRow};
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;
use uuid::Uuid;

use crate::rest::{PersonRef, ToSchema, all, word};

/// The work of the token's account in its team.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct HomeList {
    /// One for each proposal.
    pub items: Vec<HomeItem>,
    /// Whether a larger `rows` may list more.
    pub more: bool,
}

impl From<Home> for HomeList {
    fn from(Home { rows, more, .. }: Home) -> Self {
        Self { items: all(rows), more }
    }
}

#[derive(Serialize, Deserialize, ToSchema)]
pub struct HomeItem {
    /// The proposal's id.
    pub proposal: Uuid,
    /// `needs_you`, `ready`, `stuck`, `waiting` or `decided`.
    pub section: String,
    pub title: String,
    pub by: PersonRef,
    /// `draft`, `in_review`, `changes_requested`, `ready`, `accepted`, `rejected`, `deferred` or `closed`.
    pub status: String,
    /// What happened, who has it, or what was decided.
    pub sentence: String,
    /// The path of its page.
    pub link: String,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
}

impl From<HomeRow> for HomeItem {
    fn from(HomeRow { proposal, section, by, title, sentence, status, at, link, .. }: HomeRow) -> Self {
        Self { proposal: proposal.0, section: word(section), title, by: by.into(), status: word(status), sentence, link, at }
    }
}
