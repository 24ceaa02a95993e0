//! Publishes drafts: all with a review, the replies with a revision, or one on its own.

use std::collections::{BTreeMap, BTreeSet};

use bus::Hint;
use db::context::ProposalContext;
use db::drafts::{PublishedDraft, Selection};
use db::inbox::{DoneFilter, FeedbackCounts};
use model::account::Caller;
use model::ids::{AccountId, CommentId, ThreadId};
use model::inbox::{InboxDetail, InboxReason};
use model::thread::Outcome;

use super::mentions::notify_new_mentions;
use super::replies::{PostedReply, apply_reply, notify_of_reply};
use super::start::check_thread_limit;
use crate::change::Change;
use crate::{Error, Result};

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
    let published = publish(change, context, Selection::All, authors).await?;
    let suggestions = published.iter().filter(|draft| draft.is_suggestion).count();
    Ok(FeedbackCounts { comments: published.len() - suggestions, suggestions })
}

/// Publishes the shared answers that the caller's page has `listed` with a merge. The others stay their writers' drafts.
pub(crate) async fn publish_shared(change: &mut Change, context: &ProposalContext, listed: Option<&[CommentId]>) -> Result<()> {
    post_shared(change, context, listed).await.map(drop)
}

/// Returns those of the `listed` answers that the caller may see. Fails if another author's answer has come since.
async fn require_listed(change: &mut Change, context: &ProposalContext, listed: &[CommentId]) -> Result<Vec<CommentId>> {
    let sender = change.by.account;
    let seen = db::drafts::list_shared(&mut *change.tx, context.proposal, sender).await?;
    if let Some(new) = seen.iter().find(|answer| answer.by.id != Some(sender) && !listed.contains(&answer.id)) {
        return Err(Error::conflict(
            "answers-changed",
            format!("{} has just answered a comment. Read the answers, then try again.", new.by.name),
        ));
    }
    Ok(seen.iter().map(|answer| answer.id).filter(|id| listed.contains(id)).collect())
}

/// Posts the shared answers that the caller's page has `listed`, under their writers' names.
async fn post_shared(change: &mut Change, context: &ProposalContext, listed: Option<&[CommentId]>) -> Result<Vec<PostedReply>> {
    let Some(listed) = listed else { return Ok(Vec::new()) };
    let shown = require_listed(change, context, listed).await?;
    let (sender, mut replies) = (change.by.account, Vec::new());
    for writer in db::drafts::list_sharers(&mut *change.tx, context.proposal).await? {
        change.by.account = writer;
        let posted = post(change, context, Selection::Shared(&shown)).await;
        change.by.account = sender;
        replies.extend(posted?.1);
    }
    Ok(replies)
}

/// Publishes the `listed` shared answers and the caller's draft replies with the `request` for a review, and returns whom it notified.
///
/// Each person gets one entry for all of them. For those who are awaited, that is the request itself.
pub(crate) async fn publish_answers(
    change: &mut Change,
    context: &ProposalContext,
    request: &InboxDetail,
    listed: Option<&[CommentId]>,
) -> Result<Vec<AccountId>> {
    let (proposal, sender) = (context.proposal, change.by.account);
    let mut replies = post_shared(change, context, listed).await?;
    replies.extend(post(change, context, Selection::Replies).await?.1);
    let mut own_points: BTreeMap<AccountId, BTreeSet<ThreadId>> = BTreeMap::new();
    for PostedReply { thread, concerned, .. } in &replies {
        let earlier = DoneFilter { reason: Some(InboxReason::Reply), thread: Some(thread.id), ..DoneFilter::default() };
        change.clear_notifications(earlier).await?;
        for &account in concerned.iter().filter(|account| **account != sender) {
            let is_starter = thread.by.id == Some(account);
            if is_starter || replies.iter().all(|reply| reply.by != account) {
                own_points.entry(account).or_default().extend(is_starter.then_some(thread.id));
            }
        }
    }
    let awaited = db::review_requests::list_awaited(&mut *change.tx, proposal).await?;
    for (&account, points) in &own_points {
        let (reason, detail) = if awaited.contains(&account) {
            (InboxReason::ReviewRequested, request.clone())
        } else {
            (InboxReason::Reply, InboxDetail::default())
        };
        let detail = InboxDetail { answers: Some(points.len()), ..detail };
        change.notify(&[account], change.notification(proposal, reason, &detail)).await?;
    }
    let mut notified: Vec<AccountId> = own_points.into_keys().collect();
    for PostedReply { thread, by, .. } in &replies {
        change.by.account = *by;
        let mentioned = notify_new_mentions(change, proposal, thread.id, &notified).await;
        change.by.account = sender;
        notified.extend(mentioned?);
    }
    Ok(notified)
}

/// Publishes drafts, and notifies everyone concerned apart from `except`.
pub(super) async fn publish(
    change: &mut Change,
    context: &ProposalContext,
    selection: Selection<'_>,
    except: &[AccountId],
) -> Result<Vec<PublishedDraft>> {
    let (published, replies) = post(change, context, selection).await?;
    for draft in published.iter().filter(|draft| draft.new_thread_kind.is_some()) {
        notify_new_mentions(change, context.proposal, draft.thread, except).await?;
    }
    for reply in replies {
        notify_of_reply(change, context.proposal, reply, except).await?;
    }
    Ok(published)
}

/// Turns drafts into threads and comments, and applies the replies once for each thread.
async fn post(change: &mut Change, context: &ProposalContext, selection: Selection<'_>) -> Result<(Vec<PublishedDraft>, Vec<PostedReply>)> {
    let proposal = context.proposal;
    let published = db::drafts::publish(&mut change.tx, proposal, change.by.account, selection, change.at).await?;
    if published.iter().any(|draft| draft.new_thread_kind.is_some()) {
        check_thread_limit(&mut change.tx, proposal, 0).await?;
    }
    let mut outcomes: BTreeMap<ThreadId, Option<Outcome>> = BTreeMap::new();
    for draft in &published {
        change.broadcast(Hint::Threads { team: context.team, id: proposal });
        if draft.new_thread_kind.is_none() {
            let outcome = outcomes.entry(draft.thread).or_default();
            *outcome = draft.outcome.or(*outcome);
        }
    }
    let mut replies = Vec::with_capacity(outcomes.len());
    for (thread, outcome) in outcomes {
        replies.push(apply_reply(change, context, thread, outcome).await?);
    }
    Ok((published, replies))
}
