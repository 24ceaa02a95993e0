//! Addresses that no page has, but that e-mails and chat messages of a release have named.

use axum::Router;
use axum::response::Redirect;
use axum::routing::get;

use super::state::AppState;

pub fn routes() -> Router<AppState> {
    // Format 0061 named this one. The target is relative, so it keeps the team, and its page checks access.
    Router::new().route("/teams/{team}/integrations", get(async || Redirect::permanent("settings/integrations")))
}
