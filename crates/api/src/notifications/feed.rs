//! A team's feed: what happened, in order, for programs that wait for it.

use std::collections::BTreeMap;

use model::ids::ProposalId;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use time::OffsetDateTime;
use uuid::Uuid;

use crate::rest::Route::Get;
use crate::rest::{Answer, ToSchema};

operations! {
    /// Lists up to 100 events that the caller may read, oldest first, and waits if there is none. Conflicts: `cursor-expired`.
    #[derive(ToSchema)]
    ListEvents {
        /// The team's slug
        team: String,
        /// The `next` value of the previous page, or `latest` to skip what has happened. Without it, the oldest events come first.
        after: Option<String>,
        /// How many seconds to wait for an event, up to 60.
        #[serde(default)]
        #[schema(maximum = 60)]
        wait: u8,
        /// Only the events of the proposal with this id.
        #[schema(value_type = Option<Uuid>)]
        proposal: Option<ProposalId>,
    } -> EventPage, rest: {
        route: Get("/teams/{slug}/events"), id: "list_events", tag: "events",
        summary: "List a team's events in order, or wait for the next.",
        answer: Answer::json::<Self, EventPage>(200, "Up to 100 events; none if the wait has ended"),
        conflicts: Some("`cursor-expired`: events are kept for 30 days, or a backup was restored. Read the state, and go on from `latest`"),
    };
}

/// One page of events.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct EventPage {
    /// Oldest first.
    pub items: Vec<Event>,
    /// Pass it as `after`. It moves on even if the page is empty.
    pub next: String,
    /// Present if a restore from a backup took back events that the reader has seen. The page goes on without a gap; read the state again.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub restored: bool,
}

/// Something that happened to a design. It holds no texts or comments.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Event {
    /// Also a cursor for `after`.
    pub id: String,
    /// Such as `proposal.reviewed`. Later releases may add types.
    pub r#type: String,
    #[serde(with = "time::serde::rfc3339")]
    pub timestamp: OffsetDateTime,
    pub data: EventData,
}

/// What an event is about. Its type adds further fields.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct EventData {
    /// The team's slug.
    pub team: String,
    pub design: EventDesign,
    pub proposal: Option<EventProposal>,
    /// The name of the person who did it, if it is known.
    pub actor: Option<String>,
    pub actor_id: Option<Uuid>,
    /// The name of the token that it came by.
    pub via: Option<String>,
    /// The page of the proposal, or else of the design.
    pub url: String,
    #[serde(flatten)]
    pub details: BTreeMap<String, Value>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct EventDesign {
    pub number: i32,
    /// Its title today.
    pub title: String,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct EventProposal {
    pub id: Uuid,
    pub number: i32,
}
