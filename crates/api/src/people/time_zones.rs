//! A team's time zone, in which its due dates, reminders and weeks are counted.

use serde::Serialize;

use crate::rest::Route::{Get, Post};
use crate::rest::{Answer, ToSchema};

operations! {
    /// Lists the zones that a team can have, by name.
    ListTimeZones {} -> Vec<String>, rpc: "/rpc/time_zones/list";

    /// Returns a team's time zone.
    #[derive(ToSchema)]
    GetTimeZone {
        /// The team's slug
        team: String,
    } -> String, rpc: "/rpc/time_zones/get", rest: {
        route: Get("/teams/{slug}/time-zone"), id: "get_time_zone", tag: "designs",
        summary: "Get the time zone of the team's due dates, reminders and weeks.",
        answer: Answer::json::<Self, TimeZone>(200, "The time zone"),
    };

    /// Sets a team's time zone. Reminders that are still to come follow it. Role: admin.
    #[derive(ToSchema)]
    #[schema(as = NewTimeZone, description = "A team's new time zone.")]
    SetTimeZone {
        /// The team's slug
        team: String,
        /// An IANA name such as `America/Los_Angeles`, or `UTC`.
        #[schema(example = "America/Los_Angeles")]
        time_zone: String,
    } -> (), rpc: "/rpc/time_zones/set", rest: {
        route: Post("/teams/{slug}/time-zone"), id: "set_time_zone", tag: "designs",
        summary: "Set the team's time zone. Only an admin can.",
    };
}

/// A team's time zone.
#[derive(Serialize, ToSchema)]
pub struct TimeZone {
    /// An IANA name such as `America/Los_Angeles`, or `UTC`.
    time_zone: String,
}

impl From<String> for TimeZone {
    fn from(time_zone: String) -> Self {
        Self { time_zone }
    }
}
