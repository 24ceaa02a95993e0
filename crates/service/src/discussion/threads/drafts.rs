//! Draft comments and replies, which are published with their author's review or one at a time before it.
//!
//! Drafts are invisible to everyone else: only their author's pages get a hint, and the design is not marked as changed.

use api::threads::{DiscardDraft, DraftReply, PublishDraft};
use async_trait::async_trait;
use bus::Hint;
use db::comments::NewComment;
use db::context::ProposalContext;
use db::drafts::PublishedDraft;
use db::inbox::FeedbackCounts;
use db::locks::TeamLock;
use model::account::Caller;
use model::error::AppError;
use model::ids::{AccountId, CommentId, ProposalId, ThreadId};
use model::inbox::InboxDetail;
use model::role::Permission;
use platform::clock::fresh_id;

use super::mentions::notify_new_mentions;
use super::replies::{check_comment_limit, notify_of_reply};
use super::resolve::end_blocking_override;
use super::start::{check_thread_limit, notify_authors};
use crate::access::Grant;
use crate::change::Change;
use crate::people::account_limits::Cost;
use crate::writing::state::require_open;
use crate::{Error, Handle, Result, Service};

/// Per person and proposal; a review with more would be a document of its own.
const MAX_DRAFTS: i64 = 100;

#[async_trait]
impl Handle<DraftReply> for Service {
    async fn handle(&self, caller: &Caller, DraftReply { thread, body }: DraftReply) -> Result<CommentId> {
        let (grant, _) = self.authorize_thread(caller, thread, Permission::Discuss).await?;
        self.charge(caller, Cost::Comment)?;
        let body = &self.prepare_comment(grant.team, &body).await?;
        let (mut change, context, _) = self.change_thread(grant, thread).await?;
        // A thread on the accepted text has no review to wait for.
        require_open(context.state)?;
        add_draft(&mut change, context.proposal).await?;
        check_comment_limit(&mut *change.tx, thread).await?;
        let id = CommentId(fresh_id());
        db::drafts::insert_reply(&mut change.tx, context.proposal, NewComment { id, thread, by: caller.account, body, at: change.at })
            .await?;
        change.commit().await?;
        Ok(id)
    }
}

#[async_trait]
impl Handle<DiscardDraft> for Service {
    async fn handle(&self, caller: &Caller, DiscardDraft { thread: draft }: DiscardDraft) -> Result<()> {
        let (grant, proposal) = self.authorize_draft(caller, draft).await?.ok_or_else(no_draft)?;
        let mut change = self.change_team(grant, TeamLock::Shared).await?;
        let withdrawn = db::drafts::withdraw(&mut change.tx, draft, caller.account).await?;
        if !withdrawn && !db::drafts::delete(&mut change.tx, draft, caller.account).await? {
            return Err(no_draft());
        }
        change.broadcast(Hint::Drafts { account: caller.account, id: proposal });
        change.commit().await
    }
}

#[async_trait]
impl Handle<PublishDraft> for Service {
    async fn handle(&self, caller: &Caller, PublishDraft { thread: draft }: PublishDraft) -> Result<()> {
        let (grant, proposal) = self.authorize_draft(caller, draft).await?.ok_or_else(no_draft)?;
        let (mut change, context) = self.change_proposal(grant, proposal).await?;
        let PublishedDraft { thread, new_thread_kind: begins, is_suggestion: suggests } =
            publish(&mut change, &context, Some(draft), &[]).await?.pop().ok_or_else(no_draft)?;
        if begins.is_some() {
            let quote = db::threads::find(&mut *change.tx, thread).await?.map(|row| row.passage.quote);
            let detail = InboxDetail { quote, started: !suggests, suggested: suggests, ..InboxDetail::default() };
            notify_authors(&mut change, &context, thread, &detail, &[]).await?;
        }
        change.commit().await
    }
}

impl Service {
    /// Returns the proposal of one of the caller's drafts, or `None` if they have no such draft or have left its team.
    pub(super) async fn authorize_draft(&self, caller: &Caller, draft: ThreadId) -> Result<Option<(Grant, ProposalId)>> {
        let Some(proposal) = db::drafts::find_proposal(&self.db, draft, caller.account).await? else { return Ok(None) };
        match self.authorize_proposal(caller, proposal, Permission::Discuss).await {
            Err(Error(AppError::NotFound(_))) => Ok(None),
            grant => Ok(Some((grant?, proposal))),
        }
    }
}

fn no_draft() -> Error {
    Error::not_found("draft")
}

/// Checks that the caller has room for another draft, and keeps the change from everyone else.
pub(super) async fn add_draft(change: &mut Change, proposal: ProposalId) -> Result<()> {
    let account = change.by.account;
    if db::drafts::count(&mut *change.tx, proposal, account).await? >= MAX_DRAFTS {
        return Err(Error::conflict("too-many-drafts", "You have reached the limit of 100 draft comments. Publish them first."));
    }
    change.broadcast_only(Hint::Drafts { account, id: proposal });
    Ok(())
}

/// Publishes the caller's drafts with their verdict, of which `authors` are notified anyway, and counts them. A token's verdict leaves
/// the drafts alone, because its owner may still be writing them.
pub(crate) async fn publish_drafts(
    change: &mut Change,
    caller: &Caller,
    context: &ProposalContext,
    authors: &[AccountId],
) -> Result<FeedbackCounts> {
    if caller.token.is_some() {
        return Ok(FeedbackCounts { comments: 0, suggestions: 0 });
    }
    let published = publish(change, context, None, authors).await?;
    let suggestions = published.iter().filter(|draft| draft.is_suggestion).count();
    Ok(FeedbackCounts { comments: published.len() - suggestions, suggestions })
}

/// Publishes all of the caller's drafts, or `only` one, and notifies everyone concerned apart from `except`.
async fn publish(
    change: &mut Change,
    context: &ProposalContext,
    only: Option<ThreadId>,
    except: &[AccountId],
) -> Result<Vec<PublishedDraft>> {
    let proposal = context.proposal;
    let published = db::drafts::publish(&mut change.tx, proposal, change.by.account, only, change.at).await?;
    check_thread_limit(&mut change.tx, proposal, 0).await?;
    for PublishedDraft { thread, new_thread_kind: begins, .. } in &published {
        change.broadcast(Hint::Threads { team: context.team, id: proposal });
        if let Some(kind) = begins {
            end_blocking_override(change, Some(proposal), *kind).await?;
            notify_new_mentions(change, proposal, *thread, except).await?;
        } else {
            notify_of_reply(change, context, *thread, except).await?;
        }
    }
    Ok(published)
}
