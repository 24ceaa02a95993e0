//! Changes a thread's kind, resolves it and reopens it.

use api::threads::{ResolveThread, SetThreadKind};
use async_trait::async_trait;
use bus::Hint;
use db::inbox::DoneFilter;
use db::locks::TeamLock;
use db::threads::ThreadRow;
use model::account::Caller;
use model::ids::{ProposalId, ThreadId};
use model::inbox::InboxReason;
use model::role::Permission;
use model::suggestion::SuggestionState;
use model::thread::{Kind, Outcome};

use super::blocking::require_unlocked;
use super::disagree::{is_declined, require_no_disagreement};
use super::notes::validate_kind;
use super::questions::end_question;
use super::replies::end_turn;
use crate::change::Change;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<SetThreadKind> for Service {
    async fn handle(&self, caller: &Caller, SetThreadKind { thread, kind }: SetThreadKind) -> Result<()> {
        if let Some((grant, _)) = self.authorize_draft(caller, thread).await? {
            validate_kind(kind)?;
            let mut change = self.change_team(grant, TeamLock::Shared).await?;
            // A draft that was published just now is a thread by now.
            if db::drafts::update_kind(&mut change.tx, thread, caller.account, kind).await? {
                return change.commit().await;
            }
        }
        let (grant, _) = self.authorize_thread(caller, thread, Permission::Judge).await?;
        let (mut change, _, row) = self.change_thread(grant, thread).await?;
        require_unlocked(&row, caller.account)?;
        if row.by.id != Some(caller.account) && !change.by.role.may(Permission::Administer) {
            return Err(Error::forbidden("Only the person who wrote this comment, or an admin, can change how it is marked."));
        }
        db::threads::update_kind(&mut change.tx, thread, validate_kind(kind)?).await?;
        change.commit().await
    }
}

#[async_trait]
impl Handle<ResolveThread> for Service {
    /// The starter of a thread that someone else resolved becomes its resolver, which says that they are satisfied.
    async fn handle(&self, caller: &Caller, ResolveThread { thread, resolved }: ResolveThread) -> Result<()> {
        let (grant, _) = self.authorize_thread(caller, thread, Permission::Judge).await?;
        let (mut change, _, row) = self.change_thread(grant, thread).await?;
        match (resolved, &row.resolved) {
            (true, None) => {
                // A follow-up has to be ticked off, although its suggestion can no longer be accepted.
                if row.proposal.is_none() && db::decisions::is_follow_up(&mut *change.tx, thread).await? {
                    reject_open_suggestion(&mut change, thread).await?;
                }
                require_decided(&mut change, thread).await?;
                require_unlocked(&row, caller.account)?;
                resolve(&mut change, &row).await?;
                if row.proposal.is_none() {
                    end_question(&mut change, thread).await?;
                }
            }
            (true, Some(_)) if row.by.id == Some(caller.account) => resolve_as_starter(&mut change, &row).await?,
            (false, Some(_)) => reopen(&mut change, &row).await?,
            (true, Some(_)) | (false, None) => {}
        }
        if resolved {
            // Their earlier "Not yet" would reopen it with their review.
            db::drafts::delete_answer(&mut change.tx, thread, caller.account, Some(Outcome::NotYet)).await?;
        }
        end_turn(&mut change, thread).await?;
        if let Some(proposal) = row.proposal {
            change.end_nudge(proposal).await?;
        }
        change.commit().await
    }
}

/// Makes the caller, who started the thread, its resolver.
pub(super) async fn resolve_as_starter(change: &mut Change, row: &ThreadRow) -> Result<()> {
    match &row.resolved {
        None => resolve(change, row).await,
        Some((by, _)) if by.id != row.by.id => Ok(db::threads::confirm_resolved(&mut change.tx, row.id, change.at).await?),
        Some(_) => Ok(()),
    }
}

/// Resolves `all` of the caller's open points with their approval, or only their summaries.
/// Call it before their drafts are published, which stay open.
///
/// Risks, follow-ups, parked and declined points stay open too, for the merge to sort. They stop blocking it.
pub(crate) async fn resolve_own_points(change: &mut Change, proposal: ProposalId, all: bool) -> Result<()> {
    let summaries = db::reviews::list_open_points(&mut *change.tx, proposal, change.by.account).await?;
    let points = db::threads::list_own_points(&mut *change.tx, proposal, change.by.account).await?;
    for (thread, is_left_for_decision) in points.into_iter().filter(|(thread, _)| all || summaries.contains(thread)) {
        let row = db::threads::find(&mut *change.tx, thread).await?.ok_or_else(|| Error::not_found("thread"))?;
        if !is_left_for_decision && !is_declined(change, thread).await? {
            resolve(change, &row).await?;
            end_turn(change, thread).await?;
        } else if row.kind == Kind::Blocking {
            db::threads::update_kind(&mut change.tx, thread, Kind::Question).await?;
        }
        change.broadcast(Hint::Threads { team: change.by.team, id: proposal });
    }
    Ok(())
}

/// Resolves the thread of a suggestion that was just decided or withdrawn. A follow-up stays open until somebody says that it is done.
pub(crate) async fn resolve_unless_follow_up(change: &mut Change, thread: ThreadId) -> sqlx::Result<()> {
    if db::decisions::is_follow_up(&mut *change.tx, thread).await? {
        return Ok(());
    }
    db::threads::resolve(&mut change.tx, thread, change.by.account, change.at).await
}

/// Resolves the thread of a retired risk or an answered follow-up, if it is still open.
pub(crate) async fn resolve_if_open(change: &mut Change, thread: ThreadId) -> Result<()> {
    let Some(row) = db::threads::find(&mut *change.tx, thread).await?.filter(|row| row.resolved.is_none()) else { return Ok(()) };
    reject_open_suggestion(change, thread).await?;
    resolve(change, &row).await?;
    if let Some(id) = row.page_proposal() {
        change.broadcast(Hint::Threads { team: change.by.team, id });
    }
    end_turn(change, thread).await
}

/// Refuses an open suggestion.
pub(super) async fn require_decided(change: &mut Change, thread: ThreadId) -> Result<()> {
    if db::suggestions::lock(&mut change.tx, thread).await?.is_some_and(|suggestion| suggestion.state == SuggestionState::Open) {
        return Err(Error::conflict("undecided", "This is a suggestion. Accept or reject it instead."));
    }
    Ok(())
}

/// Ends the thread's suggestion, if it has an open one, without applying it.
pub(crate) async fn reject_open_suggestion(change: &mut Change, thread: ThreadId) -> sqlx::Result<()> {
    if db::suggestions::lock(&mut change.tx, thread).await?.is_some_and(|suggestion| suggestion.state == SuggestionState::Open) {
        db::suggestions::update_state(&mut change.tx, thread, SuggestionState::Rejected).await?;
    }
    Ok(())
}

/// Clears the notification of the person who had the thread as a follow-up.
pub(crate) async fn end_follow_up(change: &mut Change, thread: ThreadId) -> Result<()> {
    change.clear_notifications(DoneFilter { reason: Some(InboxReason::FollowUp), thread: Some(thread), ..DoneFilter::default() }).await
}

async fn resolve(change: &mut Change, row: &ThreadRow) -> Result<()> {
    db::threads::resolve(&mut change.tx, row.id, change.by.account, change.at).await?;
    let Some(assignee) = row.turn_state().assignee else { return Ok(()) };
    let assignment =
        DoneFilter { account: Some(assignee), reason: Some(InboxReason::Reply), thread: Some(row.id), ..DoneFilter::default() };
    end_follow_up(change, row.id).await?;
    // Their home lists the follow-up even without a notification.
    change.broadcast(Hint::Inbox { account: assignee });
    change.clear_notifications(assignment).await
}

/// Reopens a thread and, unless that was accepted, its suggestion. It ends a dismissal, because the admin has not seen this objection.
pub(super) async fn reopen(change: &mut Change, row: &ThreadRow) -> Result<()> {
    require_no_disagreement(change, row).await?;
    let suggestion = db::suggestions::lock(&mut change.tx, row.id).await?;
    db::threads::reopen(&mut change.tx, row.id).await?;
    db::threads::end_dismissal(&mut change.tx, row.id).await?;
    if suggestion.is_some_and(|suggestion| suggestion.state != SuggestionState::Accepted) {
        db::suggestions::update_state(&mut change.tx, row.id, SuggestionState::Open).await?;
    }
    Ok(())
}
