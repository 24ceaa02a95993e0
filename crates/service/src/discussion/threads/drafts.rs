//! Draft comments and replies, which are published with their author's review or one at a time before it.
//!
//! Only the pages of those who see a draft get a hint, and the design is not marked as changed.

use api::threads::{DiscardDraft, DraftReply, PublishDraft};
use async_trait::async_trait;
use bus::Hint;
use db::comments::NewComment;
use db::drafts::{PublishedDraft, Selection};
use db::locks::TeamLock;
use model::account::Caller;
use model::error::AppError;
use model::ids::{CommentId, ProposalId, ThreadId};
use model::inbox::InboxDetail;
use model::role::Permission;
use platform::clock::fresh_id;

use super::chosen_ids::repeated_reply;
use super::publish::publish;
use super::replies::check_comment_limit;
use super::start::notify_authors;
use crate::access::Grant;
use crate::change::Change;
use crate::people::account_limits::Cost;
use crate::writing::state::require_open;
use crate::{Error, Handle, Result, Service};

/// Per person and proposal; a review with more would be a document of its own.
const MAX_DRAFTS: i64 = 100;

#[async_trait]
impl Handle<DraftReply> for Service {
    async fn handle(&self, caller: &Caller, DraftReply { id, thread, body }: DraftReply) -> Result<CommentId> {
        let (grant, _) = self.authorize_thread(caller, thread, Permission::Discuss).await?;
        self.charge(caller, Cost::Comment)?;
        let body = &self.prepare_comment(grant.team, &body).await?;
        let (mut change, context, _) = self.change_thread_in_any_state(grant, thread).await?;
        if let Some(id) = repeated_reply(&mut *change.tx, caller.account, thread, id).await? {
            return Ok(id);
        }
        // A thread on the accepted text has no review to wait for.
        require_open(context.state)?;
        add_draft(&mut change, context.proposal).await?;
        check_comment_limit(&mut *change.tx, thread).await?;
        let id = id.unwrap_or_else(|| CommentId(fresh_id()));
        let new = NewComment { id, thread, by: caller.account, body, at: change.at };
        db::drafts::insert_reply(&mut change.tx, context.proposal, new, None).await?;
        change.commit().await?;
        Ok(id)
    }
}

#[async_trait]
impl Handle<DiscardDraft> for Service {
    async fn handle(&self, caller: &Caller, DiscardDraft { thread: draft }: DiscardDraft) -> Result<()> {
        let (grant, proposal) = self.authorize_draft(caller, draft).await?.ok_or_else(no_draft)?;
        let mut change = self.change_team(grant, TeamLock::Shared).await?;
        tell_viewers(&mut change, proposal, draft).await?;
        let withdrawn = db::drafts::withdraw(&mut change.tx, draft, caller.account).await?;
        if !withdrawn && !db::drafts::delete(&mut change.tx, draft, caller.account).await? {
            return Err(no_draft());
        }
        if db::context::find(&mut *change.tx, proposal).await?.is_some_and(|context| context.merged_version.is_some()) {
            change.end_unsent(proposal).await?;
        }
        change.broadcast(Hint::Drafts { account: caller.account, id: proposal });
        change.commit().await
    }
}

#[async_trait]
impl Handle<PublishDraft> for Service {
    async fn handle(&self, caller: &Caller, PublishDraft { thread: draft }: PublishDraft) -> Result<()> {
        let (grant, proposal) = self.authorize_draft(caller, draft).await?.ok_or_else(no_draft)?;
        let before = self.proposal_context(proposal).await?;
        if let Some(version) = before.merged_version {
            return self.publish_late(grant, &before, version, draft).await;
        }
        let (mut change, context) = self.change_proposal(grant, proposal).await?;
        let PublishedDraft { thread, new_thread_kind: begins, is_suggestion: suggests, .. } =
            publish(&mut change, &context, Selection::One(draft), &[]).await?.pop().ok_or_else(no_draft)?;
        if begins.is_some() {
            let quote = db::threads::find(&mut *change.tx, thread).await?.map(|row| row.passage.subject().to_owned());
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

pub(super) fn no_draft() -> Error {
    Error::not_found("draft")
}

/// Checks that the caller has room for another draft, and keeps the change from everyone else.
pub(crate) async fn add_draft(change: &mut Change, proposal: ProposalId) -> Result<()> {
    let account = change.by.account;
    if db::drafts::count_comments(&mut *change.tx, proposal, account).await? >= MAX_DRAFTS {
        return Err(Error::conflict("too-many-drafts", "You have reached the limit of 100 unsent comments. Send them first."));
    }
    change.broadcast_only(Hint::Drafts { account, id: proposal });
    Ok(())
}

/// Refreshes the pages of the authors who see a draft as a shared answer.
pub(super) async fn tell_viewers(change: &mut Change, proposal: ProposalId, draft: ThreadId) -> Result<()> {
    for account in db::drafts::list_viewers(&mut *change.tx, draft).await? {
        change.broadcast(Hint::Drafts { account, id: proposal });
    }
    Ok(())
}
