//! "Disagree, but go ahead": a comment that resolves its writer's thread, and that the decision keeps.
//!
//! Until the merge its thread cannot be reopened, so only a withdrawal by its writer ends it.

use api::points::Posted;
use api::threads::WithdrawDisagreement;
use async_trait::async_trait;
use bus::Hint;
use db::comments::NewComment;
use db::context::ProposalContext;
use db::inbox::Notification;
use db::threads::{NewThreadRow, ThreadRow};
use model::account::Caller;
use model::anchor::Passage;
use model::ids::{AccountId, CommentId, ThreadId};
use model::inbox::{InboxDetail, InboxReason, ThreadHandover};
use model::role::Permission;
use model::thread::{Kind, Outcome};
use platform::clock::fresh_id;

use super::chosen_ids::repeated_reply;
use super::mentions::notify_new_mentions;
use super::replies::{check_comment_limit, end_turn};
use super::resolve::resolve_as_starter;
use crate::change::Change;
use crate::people::account_limits::Cost;
use crate::review::reviews::authors;
use crate::writing::state::require_open;
use crate::{Error, Handle, Result, Service};

impl Service {
    /// States the caller's disagreement in a thread of theirs that the authors have declined. The same words again change nothing.
    pub(super) async fn disagree(&self, caller: &Caller, thread: ThreadId, id: Option<CommentId>, body: &str) -> Result<Posted> {
        let (grant, _) = self.authorize_thread(caller, thread, Permission::Judge).await?;
        self.charge(caller, Cost::Comment)?;
        let body = &self.prepare_answer(grant.team, Some(Outcome::Disagree), body).await?;
        let (mut change, context, row) = self.change_thread_in_any_state(grant, thread).await?;
        if let Some(id) = repeated_reply(&mut *change.tx, caller.account, thread, id).await? {
            return Ok(Posted { id: id.0, repeated: true });
        }
        require_open(context.state)?;
        if row.by.id != Some(caller.account) {
            return Err(Error::forbidden("Only the person who started this comment can disagree with its answer. Reply instead."));
        }
        let comments = db::comments::list_by_threads(&mut *change.tx, &[thread]).await?;
        if let Some(stated) = comments.iter().find(|comment| comment.outcome == Some(Outcome::Disagree)) {
            let refusal = || Error::conflict("disagreed", "You have already disagreed here. Edit your words, or withdraw them first.");
            return (stated.body == *body).then_some(Posted { id: stated.id.0, repeated: true }).ok_or_else(refusal);
        }
        if !is_declined(&mut change, thread).await? {
            return Err(Error::conflict(
                "not-declined",
                "You can disagree once the authors have answered Won’t do or rejected your suggestion. You can also add a disagreement \
                 to your approval.",
            ));
        }
        check_comment_limit(&mut *change.tx, thread).await?;
        // Their earlier "Not yet" would reopen the thread with their review.
        db::drafts::delete_answer(&mut change.tx, thread, caller.account, Some(Outcome::NotYet)).await?;
        let id = id.unwrap_or_else(|| CommentId(fresh_id()));
        post(&mut change, &context, &row, (id, body)).await?;
        change.end_nudge(context.proposal).await?;
        change.commit().await?;
        Ok(Posted { id: id.0, repeated: false })
    }
}

#[async_trait]
impl Handle<WithdrawDisagreement> for Service {
    async fn handle(&self, caller: &Caller, WithdrawDisagreement { thread }: WithdrawDisagreement) -> Result<()> {
        let (grant, _) = self.authorize_thread(caller, thread, Permission::Judge).await?;
        let (mut change, context, row) = self.change_thread_in_any_state(grant, thread).await?;
        if !db::comments::has_disagreement(&mut *change.tx, thread).await? {
            return Err(Error::conflict("no-disagreement", "This comment has no disagreement to withdraw."));
        }
        if row.by.id != Some(caller.account) {
            return Err(Error::forbidden(format!("Only its writer ({}) can withdraw this disagreement.", row.by.name)));
        }
        require_open(context.state)?;
        db::comments::withdraw_disagreement(&mut change.tx, thread).await?;
        tell_authors(&mut change, &context, &row, ThreadHandover::DisagreementWithdrawn).await?;
        change.commit().await
    }
}

/// Adds a disagreement to the caller's approval, as a thread on the whole text. A repeated approval does not repeat it.
pub(crate) async fn add_to_approval(change: &mut Change, context: &ProposalContext, revision: i32, body: &str) -> Result<()> {
    let (&ProposalContext { team, design, proposal, .. }, by, at) = (context, change.by.account, change.at);
    if db::comments::list_disagreements(&mut *change.tx, proposal).await?.iter().any(|one| one.by.id == Some(by) && one.body == body) {
        return Ok(());
    }
    let (id, kind, passage) = (ThreadId(fresh_id()), Kind::Question, &Passage::default());
    let new = NewThreadRow { id, team, design, proposal, kind, range: None, passage, revision: Some(revision), by, at };
    db::threads::insert(&mut change.tx, new).await?;
    let row = db::threads::find(&mut *change.tx, id).await?.ok_or_else(|| Error::not_found("thread"))?;
    change.broadcast(Hint::Threads { team, id: proposal });
    post(change, context, &row, (CommentId(id.0), body)).await
}

/// Returns whether the authors' last word on a point is Won't do, or the rejection of its suggestion.
pub(super) async fn is_declined(change: &mut Change, thread: ThreadId) -> Result<bool> {
    let latest = db::comments::list_by_threads(&mut *change.tx, &[thread]).await?.iter().rev().find_map(|comment| comment.outcome);
    let suggestion = db::suggestions::lock(&mut change.tx, thread).await?;
    Ok(model::thread::is_declined(latest, suggestion.map(|suggestion| suggestion.state)))
}

/// Refuses to reopen a thread whose disagreement the merge has yet to keep.
pub(super) async fn require_no_disagreement(change: &mut Change, row: &ThreadRow) -> Result<()> {
    if row.proposal.is_some() && db::comments::has_disagreement(&mut *change.tx, row.id).await? {
        let message =
            format!("This comment ended in a disagreement. It can be reopened once {} withdraws that. Reply instead.", row.by.name);
        return Err(Error::conflict("disagreed", message));
    }
    Ok(())
}

async fn post(change: &mut Change, context: &ProposalContext, row: &ThreadRow, (id, body): (CommentId, &str)) -> Result<()> {
    let comment = NewComment { id, thread: row.id, by: change.by.account, body, at: change.at };
    db::comments::insert_with_outcome(&mut change.tx, comment, Outcome::Disagree).await?;
    resolve_as_starter(change, row).await?;
    end_turn(change, row.id).await?;
    let told = tell_authors(change, context, row, ThreadHandover::Disagreed).await?;
    notify_new_mentions(change, context.proposal, row.id, &told).await.map(drop)
}

/// Returns whom it told.
async fn tell_authors(change: &mut Change, context: &ProposalContext, row: &ThreadRow, news: ThreadHandover) -> Result<Vec<AccountId>> {
    let mut authors = authors(&mut *change.tx, context, i64::MAX).await?;
    authors.retain(|author| *author != change.by.account);
    let detail = InboxDetail { quote: Some(row.passage.subject().into()), handed: Some(news), ..InboxDetail::default() };
    let notification = Notification { thread: Some(row.id), ..change.notification(context.proposal, InboxReason::Reply, &detail) };
    change.notify(&authors, notification).await?;
    Ok(authors)
}
