//! [`model::decision::ThreadOutcome`] and [`model::decision::TaskFollowUp`] in the OpenAPI document.

use uuid::Uuid;

use crate::rest::{ToSchema, enums};

/// What becomes of a thread at the merge.
#[derive(ToSchema)]
pub struct ThreadFate {
    /// The thread's id.
    pub thread: Uuid,
    #[schema(value_type = enums::Fates, inline)]
    pub fate: String,
    /// The risk, or what is to be done. By default the thread's first comment.
    #[schema(required = false)]
    pub words: String,
    /// For a follow-up, the id of the account that deals with it.
    pub person: Option<Uuid>,
    /// For a follow-up, its date in the team's time zone.
    #[schema(example = "2027-01-31")]
    pub due: Option<String>,
}

/// A task that becomes a follow-up at the merge.
#[derive(ToSchema)]
pub struct FollowedTask {
    /// The task's words, or enough of them to tell it from the other unticked tasks.
    pub quote: String,
    /// If several unticked tasks have these words, which of them is meant. Starts at 1.
    pub occurrence: Option<u32>,
    /// The id of the account that deals with it.
    pub person: Uuid,
    /// Its date in the team's time zone.
    #[schema(example = "2099-01-31")]
    pub due: String,
}
