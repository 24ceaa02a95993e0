//! Drafts of fields: what somebody has typed and not sent, where their device may not or cannot keep it.

use async_trait::async_trait;

use crate::error::Result;
use crate::model::account::Caller;

/// Each person's own; nobody else reads them.
#[async_trait]
pub trait Fields: Send + Sync {
    /// The caller's in a team: the name of each field, and its text.
    async fn field_drafts(&self, caller: &Caller, team: &str) -> Result<Vec<(String, String)>>;

    /// Keeps what a field holds; an empty text forgets it.
    async fn keep_field(&self, caller: &Caller, team: &str, field: &str, text: &str) -> Result<()>;
}
