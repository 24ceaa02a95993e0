//! Acts on their way, as field drafts: one line of JSON with the act and its refusal, then the words. Each has its own, so tabs cannot
//! overwrite them.

use model::error::AppError;
use model::ids::ProposalId;
use model::outgoing::{Act, Outgoing};
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::editor;

/// The id, the act, whether it is reworded, and the server's refusal.
///
/// The flag is a number, because earlier releases stored a number there. The refusal is JSON in a string, so that the words still open in a
/// build that cannot read it.
#[derive(Serialize, Deserialize)]
struct Head(Uuid, Act, usize, #[serde(default)] Option<String>);

fn prefix(proposal: ProposalId) -> String {
    format!("outgoing {proposal} ")
}

pub(super) fn keep(proposal: ProposalId, outgoing: &Outgoing) {
    editor::keep_field(&format!("{}{}", prefix(proposal), outgoing.id), &encode_outgoing(outgoing));
}

/// Stores an act again. `path` is that of its page, which may have been left.
pub(super) fn replace(proposal: ProposalId, outgoing: &Outgoing, path: Option<String>) {
    editor::replace_field(&format!("{}{}", prefix(proposal), outgoing.id), &encode_outgoing(outgoing), path);
}

pub(super) fn forget(proposal: ProposalId, id: Uuid, path: Option<String>) {
    editor::keep_field_at(&format!("{}{id}", prefix(proposal)), "", path);
}

/// Returns what earlier pages left unconfirmed, oldest first.
pub(super) async fn load(proposal: ProposalId, path: Option<String>) -> Vec<Outgoing> {
    editor::load_field_drafts(&prefix(proposal), path).await.iter().filter_map(|stored| decode_outgoing(stored)).collect()
}

pub fn encode_outgoing(Outgoing { id, act, body, is_reworded, failure }: &Outgoing) -> String {
    let refusal = failure.as_ref().filter(|error| !matches!(error, AppError::Connection(_)));
    let head = Head(*id, act.clone(), usize::from(*is_reworded), refusal.and_then(|error| serde_json::to_string(error).ok()));
    format!("{}\n{body}", serde_json::to_string(&head).unwrap_or_default())
}

pub fn decode_outgoing(stored: &str) -> Option<Outgoing> {
    let (head, body) = stored.split_once('\n')?;
    let Head(id, act, flag, refusal) = serde_json::from_slice(head.as_bytes()).ok()?;
    let failure = match refusal.and_then(|json| serde_json::from_slice(json.as_bytes()).ok()) {
        None => AppError::Connection("The server had not confirmed this when you left the page.".into()),
        // Whoever sees this page has signed in since.
        Some(AppError::SignedOut) => AppError::Forbidden("You were signed out when you sent this.".into()),
        Some(refusal) => refusal,
    };
    Some(Outgoing { id, act, body: body.to_owned(), is_reworded: flag != 0, failure: Some(failure) })
}
