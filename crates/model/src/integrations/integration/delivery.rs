//! What was sent to a connection, or waits for it.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use crate::ids::DeliveryId;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DeliveryState {
    Waiting,
    Delivered,
    /// There was nothing to send, for example because the design is restricted.
    Skipped,
    /// It is not tried again, unless an admin asks for that.
    Failed,
}

impl DeliveryState {
    /// Returns the value used in the database.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Waiting => "waiting",
            Self::Delivered => "delivered",
            Self::Skipped => "skipped",
            Self::Failed => "failed",
        }
    }
}

impl std::str::FromStr for DeliveryState {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        let found = [Self::Waiting, Self::Delivered, Self::Skipped, Self::Failed].into_iter().find(|state| state.as_str() == word);
        found.ok_or_else(|| format!("“{word}” is not a state of a delivery"))
    }
}

/// A line in a connection's log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Delivery {
    pub id: DeliveryId,
    /// Such as `proposal.sent`.
    pub r#type: String,
    /// The number of the design that it is about.
    pub design: Option<i32>,
    pub state: DeliveryState,
    pub attempts: i32,
    /// What became of the last attempt.
    pub outcome: Option<String>,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// When it is tried next, if it waits after a failure.
    #[serde(with = "time::serde::rfc3339::option")]
    pub next_attempt: Option<OffsetDateTime>,
}
