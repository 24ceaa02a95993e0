//! Replies, and who is notified of them.

use api::threads::Reply;
use async_trait::async_trait;
use db::comments::NewComment;
use db::context::ProposalContext;
use db::inbox::{DoneFilter, Notification};
use model::account::Caller;
use model::ids::{AccountId, CommentId, ThreadId};
use model::inbox::{InboxDetail, InboxReason};
use model::role::Permission;
use platform::clock::fresh_id;
use sqlx::PgExecutor;

use super::MAX_COMMENTS;
use super::mentions::notify_new_mentions;
use crate::change::Change;
use crate::jobs::Job;
use crate::people::account_limits::Cost;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<Reply> for Service {
    /// Works in a resolved thread too, and leaves it resolved.
    async fn handle(&self, caller: &Caller, Reply { thread, body }: Reply) -> Result<CommentId> {
        let (grant, _) = self.authorize_thread(caller, thread, Permission::Discuss).await?;
        self.charge(caller, Cost::Comment)?;
        let body = &self.prepare_comment(grant.team, &body).await?;
        let (mut change, context, _) = self.change_thread(grant, thread).await?;
        check_comment_limit(&mut *change.tx, thread).await?;
        let id = CommentId(fresh_id());
        db::comments::insert(&mut change.tx, NewComment { id, thread, by: caller.account, body, at: change.at }).await?;
        notify_of_reply(&mut change, &context, thread, &[]).await?;
        change.commit().await?;
        Ok(id)
    }
}

/// Acting in a thread ends the caller's turn in it.
pub(crate) async fn end_turn(change: &mut Change, thread: ThreadId) -> Result<()> {
    change.clear_notifications(DoneFilter { account: Some(change.by.account), thread: Some(thread), ..DoneFilter::default() }).await
}

/// Fails if the thread has reached its limit of comments.
pub(crate) async fn check_comment_limit(db: impl PgExecutor<'_>, thread: ThreadId) -> Result<()> {
    if db::comments::list_participants(db, thread).await?.1 >= MAX_COMMENTS {
        return Err(Error::conflict(
            "too-many-comments",
            "This thread has reached the limit of 500 comments. Summarise it in a new thread.",
        ));
    }
    Ok(())
}

/// Notifies the people that a reply mentions, then everyone else in the thread and the proposal's creator, apart from `except`.
pub(super) async fn notify_of_reply(change: &mut Change, context: &ProposalContext, thread: ThreadId, except: &[AccountId]) -> Result<()> {
    end_turn(change, thread).await?;
    let mentioned = notify_new_mentions(change, context.proposal, thread, except).await?;
    let Some(row) = db::threads::find(&mut *change.tx, thread).await? else { return Ok(()) };
    if db::shares::find_asker(&mut *change.tx, thread).await?.is_some() {
        let body = db::comments::find_bodies_at(&mut *change.tx, thread, change.by.account, change.at).await?;
        let by = db::accounts::find_by_id(&mut *change.tx, change.by.account).await?.map(|account| account.name).unwrap_or_default();
        change.queue(Job::MailGuest { thread, by, body });
    }
    let (participants, _) = db::comments::list_participants(&mut *change.tx, thread).await?;
    let skip = |account: &AccountId| *account == change.by.account || except.contains(account) || mentioned.contains(account);
    let people: Vec<AccountId> = participants.into_iter().chain(row.by.id).chain(context.by.id).filter(|account| !skip(account)).collect();
    let detail = InboxDetail { quote: Some(row.passage.quote), ..InboxDetail::default() };
    change
        .notify(&people, Notification { thread: Some(thread), ..change.notification(context.proposal, InboxReason::Reply, &detail) })
        .await
}
