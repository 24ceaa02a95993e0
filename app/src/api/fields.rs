//! Doors to [`crate::backend::Fields`]; `app/editor/src/field-drafts.ts` calls them.

use leptos::prelude::*;
use leptos::server_fn::codec::Json;

use crate::error::AppError;

/// One's drafts in a team.
#[server(prefix = "/rpc", endpoint = "fields/list", input = Json)]
pub async fn list_field_drafts(team: String) -> Result<Vec<(String, String)>, AppError> {
    let (visit, backend) = super::asked()?;
    backend.field_drafts(&visit.signed_in()?, &team).await
}

/// Keeps or forgets one.
#[server(prefix = "/rpc", endpoint = "fields/keep", input = Json)]
pub async fn keep_field(team: String, field: String, text: String) -> Result<(), AppError> {
    let (visit, backend) = super::asked()?;
    backend.keep_field(&visit.signed_in()?, &team, &field, &text).await
}
