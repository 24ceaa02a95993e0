//! [`model::decision::ThreadOutcome`] in the OpenAPI document.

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
