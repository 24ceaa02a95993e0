//! Draft suggestions, private until their author submits a review. A reviewer's new suggestions are drafts, as their comments are.

use api::suggestions::MoveSuggestionToDrafts;
use async_trait::async_trait;
use db::context::ProposalContext;
use db::inbox::DoneFilter;
use db::suggestions::EditRow;
use model::account::Caller;
use model::ids::ThreadId;
use model::role::Permission;
use model::suggestion::{SuggestionSaveResult, SuggestionState};
use sqlx::PgConnection;

use super::decide::{already_decided, no_suggestion};
use super::save::{id_taken, new_thread, too_many_threads};
use crate::change::Change;
use crate::discussion::threads::MAX_OPEN_THREADS;
use crate::review::reviews::authors;
use crate::{Error, Handle, Result, Service};

/// Whether an unpublished suggestion is a draft: it is one already, or the caller is a reviewer now.
pub(super) async fn should_be_draft(change: &mut Change, context: &ProposalContext, thread: ThreadId) -> sqlx::Result<bool> {
    let account = change.by.account;
    let is_author = authors(&mut *change.tx, context, i64::MAX).await?.contains(&account);
    Ok(context.state.joins_review(is_author) || db::drafts::find_proposal(&mut *change.tx, thread, account).await?.is_some())
}

/// Returns whether a suggestion has comments or draft replies, which must not be deleted with its thread.
pub(super) async fn has_replies(tx: &mut PgConnection, thread: ThreadId) -> sqlx::Result<bool> {
    Ok(db::comments::list_participants(&mut *tx, thread).await?.1 > 0 || db::drafts::has_reply(tx, thread).await?)
}

/// Saves a draft suggestion, or discards it if it has no edits.
pub(super) async fn save_draft(
    change: &mut Change,
    context: &ProposalContext,
    thread: ThreadId,
    edition: i32,
    edits: &[EditRow],
) -> Result<SuggestionSaveResult> {
    let (proposal, account) = (context.proposal, change.by.account);
    let Some(new) = new_thread(change, context, thread, edits) else {
        db::drafts::delete(&mut change.tx, thread, account).await?;
        return Ok(SuggestionSaveResult::Kept);
    };
    // Checked now, so that publishing the review cannot fail on it.
    if db::threads::find(&mut *change.tx, thread).await?.is_some() {
        return Err(id_taken().into());
    }
    if !db::drafts::upsert_suggestion(&mut change.tx, new, edition, edits).await? {
        return Ok(SuggestionSaveResult::Decided);
    }
    let open = db::threads::count_open(&mut *change.tx, proposal).await?;
    if open + db::drafts::count(&mut *change.tx, proposal, account).await? > MAX_OPEN_THREADS {
        return Err(too_many_threads());
    }
    Ok(SuggestionSaveResult::Kept)
}

#[async_trait]
impl Handle<MoveSuggestionToDrafts> for Service {
    async fn handle(&self, caller: &Caller, MoveSuggestionToDrafts { thread }: MoveSuggestionToDrafts) -> Result<()> {
        let (grant, _) = self.authorize_thread(caller, thread, Permission::Discuss).await?;
        let (mut change, context, row) = self.change_thread(grant, thread).await?;
        let suggestion = db::suggestions::lock(&mut change.tx, thread).await?.ok_or_else(no_suggestion)?;
        if row.by.id != Some(caller.account) {
            return Err(Error::forbidden("You can only move your own suggestions to your review."));
        }
        if suggestion.state != SuggestionState::Open {
            return Err(already_decided(suggestion.state));
        }
        if has_replies(&mut change.tx, thread).await? {
            return Err(Error::conflict("discussed", "This suggestion already has replies, so it must stay visible."));
        }
        if row.proposal.is_none() {
            return Err(Error::conflict("merged", "This text is merged, so you can no longer add the suggestion to a review."));
        }
        let edits: Vec<EditRow> =
            db::suggestions::list_edits(&mut *change.tx, &[thread]).await?.into_iter().map(|(_, edit)| edit).collect();
        change.clear_notifications(DoneFilter { thread: Some(thread), ..DoneFilter::default() }).await?;
        db::threads::delete(&mut change.tx, thread).await?;
        save_draft(&mut change, &context, thread, suggestion.edition + 1, &edits).await?;
        change.commit().await
    }
}
