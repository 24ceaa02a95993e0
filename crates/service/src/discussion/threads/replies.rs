//! Replies: how they pass the turn, and who is notified of them.

use api::points::Posted;
use api::threads::Reply;
use async_trait::async_trait;
use bus::Hint;
use db::comments::{CommentRow, NewComment};
use db::context::ProposalContext;
use db::inbox::{DoneFilter, Notification};
use db::threads::ThreadRow;
use model::account::Caller;
use model::ids::{AccountId, CommentId, ProposalId, TeamId, ThreadId};
use model::inbox::{InboxDetail, InboxReason, ThreadHandover};
use model::role::Permission;
use model::thread::{Outcome, TurnState};
use platform::clock::fresh_id;
use sqlx::PgExecutor;

use super::MAX_COMMENTS;
use super::ask::find_owner;
use super::chosen_ids::repeated_reply;
use super::mentions::notify_new_mentions;
use super::questions::pass_question;
use super::repeats::{Repeats, find_same_reply};
use super::resolve::reopen;
use crate::change::Change;
use crate::jobs::Job;
use crate::people::account_limits::Cost;
use crate::review::reviews::authors;
use crate::writing::state::require_open;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<Reply> for Service {
    async fn handle(&self, caller: &Caller, Reply { id, thread, body }: Reply) -> Result<CommentId> {
        Ok(CommentId(self.post_reply(caller, thread, id, &body, Repeats::Post).await?.id))
    }
}

impl Service {
    /// Works in a resolved thread too, even after the merge, and leaves it resolved.
    pub(super) async fn post_reply(
        &self,
        caller: &Caller,
        thread: ThreadId,
        id: Option<CommentId>,
        body: &str,
        repeats: Repeats,
    ) -> Result<Posted> {
        let (grant, _) = self.authorize_thread(caller, thread, Permission::Discuss).await?;
        let body = &self.prepare_reply(caller, grant.team, body).await?;
        let (mut change, context, row) = self.change_thread_in_any_state(grant, thread).await?;
        if let Some(id) = repeated_reply(&mut *change.tx, caller.account, thread, id).await? {
            return Ok(Posted { id: id.0, repeated: true });
        }
        if context.merged_version.is_none() {
            require_open(context.state)?;
        }
        if repeats == Repeats::Skip
            && let Some(earlier) = find_same_reply(&mut change, &row, (body, None)).await?
        {
            return Ok(Posted { id: earlier.0, repeated: true });
        }
        let id = id.unwrap_or_else(|| CommentId(fresh_id()));
        add_reply(&mut change, &context, thread, (id, body)).await?;
        change.end_nudge(context.proposal).await?;
        change.commit().await?;
        Ok(Posted { id: id.0, repeated: false })
    }

    pub(crate) async fn prepare_reply(&self, caller: &Caller, team: TeamId, body: &str) -> Result<String> {
        self.charge(caller, Cost::Comment)?;
        self.prepare_comment(team, body).await
    }
}

/// Posts the caller's plain reply, passes the turn and notifies.
pub(crate) async fn add_reply(
    change: &mut Change,
    context: &ProposalContext,
    thread: ThreadId,
    (id, body): (CommentId, &str),
) -> Result<()> {
    check_comment_limit(&mut *change.tx, thread).await?;
    db::comments::insert(&mut change.tx, NewComment { id, thread, by: change.by.account, body, at: change.at }).await?;
    let reply = apply_reply(change, context, thread, None).await?;
    notify_of_reply(change, context.proposal, reply, &[]).await
}

/// Acting in a thread ends the caller's turn in it.
pub(crate) async fn end_turn(change: &mut Change, thread: ThreadId) -> Result<()> {
    change.clear_notifications(DoneFilter { account: Some(change.by.account), thread: Some(thread), ..DoneFilter::default() }).await?;
    if db::inbox::end_checked_answers(&mut change.tx, thread, change.by.account, change.at).await? {
        change.broadcast(Hint::Inbox { account: change.by.account });
    }
    Ok(())
}

/// Fails if the thread has reached its limit of comments.
pub(crate) async fn check_comment_limit(db: impl PgExecutor<'_>, thread: ThreadId) -> Result<()> {
    if db::comments::list_participants(db, thread).await?.1 >= MAX_COMMENTS {
        return Err(Error::conflict(
            "too-many-comments",
            "This comment has reached the limit of 500 replies. Summarise them in a new comment.",
        ));
    }
    Ok(())
}

/// What the caller has just posted in one thread.
pub(crate) struct PostedReply {
    pub by: AccountId,
    /// As it was before.
    pub thread: ThreadRow,
    pub outcome: Option<Outcome>,
    /// Everyone else in the thread, the proposal's creator, and those whose turn it has become.
    pub concerned: Vec<AccountId>,
}

/// Passes the turn as the caller's new comments in a thread say, and mails them to a guest who asked. It notifies no member.
pub(super) async fn apply_reply(
    change: &mut Change,
    context: &ProposalContext,
    thread: ThreadId,
    outcome: Option<Outcome>,
) -> Result<PostedReply> {
    let row = db::threads::find(&mut *change.tx, thread).await?.ok_or_else(|| Error::not_found("thread"))?;
    let authors = authors(&mut *change.tx, context, i64::MAX).await?;
    let mut concerned = match pass_question(change, context, &row, &authors).await? {
        Some(concerned) => concerned,
        None => pass_point(change, context, &row, &authors, outcome).await?,
    };
    concerned.retain(|account| *account != change.by.account);
    concerned.sort_unstable();
    concerned.dedup();
    end_turn(change, thread).await?;
    mail_to_guest(change, thread).await?;
    Ok(PostedReply { by: change.by.account, thread: row, outcome, concerned })
}

/// Passes the turn in a point of a review, and returns whom to notify.
async fn pass_point(
    change: &mut Change,
    context: &ProposalContext,
    row: &ThreadRow,
    authors: &[AccountId],
    outcome: Option<Outcome>,
) -> Result<Vec<AccountId>> {
    let (me, thread, before) = (change.by.account, row.id, row.turn_state());
    let after = turn_after(before, me, outcome, authors);
    if outcome == Some(Outcome::NotYet) {
        reopen(change, row).await?;
    } else if after.answered && !after.resolved && (matches!(outcome, Some(Outcome::Done | Outcome::WontDo)) || !before.answered) {
        db::threads::mark_answered(&mut change.tx, thread, me, change.at).await?;
    } else if before.answered && !after.answered {
        db::threads::reopen(&mut change.tx, thread).await?;
    }
    let (participants, _) = db::comments::list_participants(&mut *change.tx, thread).await?;
    let mut concerned: Vec<AccountId> = participants.into_iter().chain(row.by.id).chain(context.by.id).collect();
    if row.resolved.is_some() && context.merged_version.is_some() {
        concerned.extend(find_owner(&mut *change.tx, context.design).await?);
    }
    if after != before {
        concerned.extend(after.whose_turn(authors));
        for account in before.whose_turn(authors).into_iter().filter(|account| !concerned.contains(account)) {
            let turn =
                DoneFilter { account: Some(account), reason: Some(InboxReason::Reply), thread: Some(thread), ..DoneFilter::default() };
            change.clear_notifications(turn).await?;
        }
    }
    Ok(concerned)
}

/// Returns the state of a point after a comment.
pub(super) fn turn_after(before: TurnState, by: AccountId, outcome: Option<Outcome>, authors: &[AccountId]) -> TurnState {
    match outcome {
        Some(Outcome::NotYet) => TurnState { resolved: false, answered: false, ..before },
        Some(Outcome::Done | Outcome::WontDo) => TurnState { answered: before.answered || !before.resolved, ..before },
        Some(Outcome::Agreed | Outcome::FollowUp) => TurnState { answered: false, ..before },
        Some(Outcome::Disagree | Outcome::Risk | Outcome::Parked) => before,
        None => TurnState { answered: before.is_answered_after_reply(by, authors), ..before },
    }
}

async fn mail_to_guest(change: &mut Change, thread: ThreadId) -> Result<()> {
    if db::shares::find_asker(&mut *change.tx, thread).await?.is_some() {
        let comments = db::comments::list_by_threads(&mut *change.tx, &[thread]).await?;
        let posted: Vec<&CommentRow> = comments.iter().filter(|comment| comment.by.id == Some(change.by.account)).collect();
        let Some(last) = posted.last() else { return Ok(()) };
        let words: Vec<String> = posted.iter().filter(|comment| comment.at == last.at).map(|comment| comment.words()).collect();
        change.queue(Job::MailGuest { thread, by: last.by.name.clone(), body: words.join("\n\n") });
    }
    Ok(())
}

/// Notifies the people that a reply mentions, then the others whom it concerns, apart from `except`.
pub(super) async fn notify_of_reply(change: &mut Change, proposal: ProposalId, reply: PostedReply, except: &[AccountId]) -> Result<()> {
    let PostedReply { thread, outcome, mut concerned, .. } = reply;
    let mentioned = notify_new_mentions(change, proposal, thread.id, except).await?;
    concerned.retain(|account| !except.contains(account) && !mentioned.contains(account));
    let answer = outcome.filter(|outcome| !outcome.is_from_meeting());
    let handed = answer.map(|outcome| if outcome == Outcome::NotYet { ThreadHandover::Reopened } else { ThreadHandover::Answered });
    let detail = InboxDetail { quote: Some(thread.passage.subject().into()), handed, ..InboxDetail::default() };
    change.notify(&concerned, Notification { thread: Some(thread.id), ..change.notification(proposal, InboxReason::Reply, &detail) }).await
}
