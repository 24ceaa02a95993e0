//! Refuses a merge while a conflict is open, and says which conflicts these are.

use db::conflicts::{ConflictRow, Spot};
use model::conflict::describe_open;
use model::ids::ProposalId;
use model::sentence::{join_with_others, truncate_quote};
use sqlx::PgConnection;

use crate::{Error, Result};

/// Enough to recognise them, and short enough for a message.
const MAX_NAMED: usize = 3;
const MAX_QUOTE_CHARS: usize = 80;

/// Call it before looking for later edits, because neither sending nor leaving out those would settle a conflict.
pub(crate) async fn require_no_conflicts(tx: &mut PgConnection, proposal: ProposalId) -> Result<()> {
    let open = db::conflicts::list_open(tx, proposal).await?;
    if open.is_empty() {
        return Ok(());
    }
    let count = describe_open(u32::try_from(open.len()).unwrap_or(u32::MAX));
    let named = join_with_others(open.iter().take(MAX_NAMED).map(name).collect(), open.len().saturating_sub(MAX_NAMED));
    let message = format!(
        "This text cannot be merged yet. {count} Resolve {named}: keep mine, take theirs or write it anew. You can do that on the \
         proposal's page, with “quorum conflicts”, or with POST /proposals/{proposal}/conflicts/{{conflict}}/resolve. Then send a new \
         revision, which needs new approvals."
    );
    Err(Error::conflict("gate-not-met", message))
}

/// Quotes the proposal's words or its picture's path, or else the accepted words that it lacks.
fn name(row: &ConflictRow) -> String {
    let has_words = row.spot == Spot::Passage && !row.passage.quote.trim().is_empty();
    let words = if has_words { &row.passage.quote } else { &row.theirs };
    format!("“{}” (conflict {})", truncate_quote(words, MAX_QUOTE_CHARS), row.id)
}
