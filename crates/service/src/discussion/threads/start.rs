//! Starts threads, and attaches detached ones to another passage.

use api::threads::{AttachThread, StartThread};
use async_trait::async_trait;
use db::context::ProposalContext;
use db::inbox::Notification;
use model::account::Caller;
use model::ids::{AccountId, ProposalId, ThreadId};
use model::inbox::{InboxDetail, InboxReason};
use model::role::Permission;
use model::thread::Kind;
use platform::clock::fresh_id;
use sqlx::PgConnection;

use super::MAX_OPEN_THREADS;
use super::chosen_ids::repeated_thread;
use super::drafts::add_draft;
use super::locate::LocatedPassage;
use super::notes::validate_kind;
use super::post::{ReadyThread, post_threads};
use super::repeats::Repeats;
use crate::change::Change;
use crate::people::account_limits::Cost;
use crate::review::reviews::other_authors;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<StartThread> for Service {
    async fn handle(&self, caller: &Caller, StartThread { id, thread: new }: StartThread) -> Result<ThreadId> {
        let proposal = new.proposal;
        let grant = self.authorize_proposal(caller, proposal, Permission::Discuss).await?;
        // The passage may have changed since the first request, or the proposal may have been merged.
        if let Some(id) = repeated_thread(&self.db, caller.account, proposal, id).await? {
            return Ok(id);
        }
        validate_kind(new.kind)?;
        self.charge(caller, Cost::Comment)?;
        let body = self.prepare_comment(grant.team, &new.body).await?;
        let located = self.locate(proposal, &new.place, &new.quote).await?;
        let (mut change, context) = self.change_proposal(grant, proposal).await?;
        // The first request may have held the lock.
        if let Some(id) = repeated_thread(&mut *change.tx, caller.account, proposal, id).await? {
            return Ok(id);
        }
        let id = if new.draft {
            let id = id.unwrap_or_else(|| ThreadId(fresh_id()));
            let row = new_row(&mut change, &context, id, new.kind, &located).await?;
            add_draft(&mut change, proposal).await?;
            db::drafts::insert(&mut change.tx, row, &body).await?;
            id
        } else {
            let thread = ReadyThread { id, kind: new.kind, located, body: Some(body), edits: Vec::new() };
            ThreadId(post_threads(&mut change, &context, &[thread], Repeats::Post).await?[0].id)
        };
        change.commit().await?;
        Ok(id)
    }
}

#[async_trait]
impl Handle<AttachThread> for Service {
    async fn handle(&self, caller: &Caller, AttachThread { thread, place: target, quote }: AttachThread) -> Result<()> {
        let (grant, row) = self.authorize_thread(caller, thread, Permission::Discuss).await?;
        let proposal =
            row.proposal.ok_or_else(|| Error::conflict("merged", "This comment is on the accepted text and cannot be moved."))?;
        let located = self.locate(proposal, &target, &quote).await?;
        let (mut change, _, row) = self.change_thread(grant, thread).await?;
        if !row.detached {
            return Err(Error::conflict(
                "not-detached",
                "This comment is attached to its passage again. Write a new comment on this text.",
            ));
        }
        db::threads::attach(&mut change.tx, thread, located.range.as_ref(), &located.passage).await?;
        change.commit().await
    }
}

/// Notifies the proposal's authors of a new thread or suggestion, apart from `except`.
pub(crate) async fn notify_authors(
    change: &mut Change,
    context: &ProposalContext,
    thread: ThreadId,
    detail: &InboxDetail,
    except: &[AccountId],
) -> Result<()> {
    let mut authors = other_authors(&mut change.tx, context, i64::MAX, change.by.account).await?;
    authors.retain(|account| !except.contains(account));
    change
        .notify(&authors, Notification { thread: Some(thread), ..change.notification(context.proposal, InboxReason::Reply, detail) })
        .await
}

/// Fails if `more` new threads would exceed the limit of open threads.
pub(crate) async fn check_thread_limit(tx: &mut PgConnection, proposal: ProposalId, more: i64) -> Result<()> {
    if db::threads::count_open(&mut *tx, proposal).await? + more > MAX_OPEN_THREADS {
        return Err(Error::conflict(
            "too-many-threads",
            "This text has reached the limit of 500 open comments. Resolve some before you add another.",
        ));
    }
    Ok(())
}

/// A thread belongs to a revision if it was started on that revision, or on a live text that equals the newest one.
pub(crate) async fn new_row<'a>(
    change: &mut Change,
    context: &ProposalContext,
    id: ThreadId,
    kind: Kind,
    located: &'a LocatedPassage,
) -> sqlx::Result<db::threads::NewThreadRow<'a>> {
    let newest = db::revisions::find_latest(&mut *change.tx, context.proposal).await?;
    Ok(db::threads::NewThreadRow {
        id,
        team: context.team,
        design: context.design,
        proposal: context.proposal,
        kind,
        range: located.range.as_ref(),
        passage: &located.passage,
        revision: located.revision.or_else(|| newest.filter(|newest| newest.text == located.text).map(|newest| newest.number)),
        by: change.by.account,
        at: change.at,
    })
}
