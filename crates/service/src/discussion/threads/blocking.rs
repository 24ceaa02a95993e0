//! Who takes a blocking comment off the gate: its starter, or an admin who dismisses it with a reason.
//!
//! A dismissed comment stays open, so that the merge sorts it and the decision keeps it. Like an override, a dismissal covers only the
//! revision that the admin could have seen, unless there is nobody who could judge the next one.

use std::collections::BTreeMap;

use api::threads::DismissThread;
use async_trait::async_trait;
use bus::Hint;
use db::context::ProposalContext;
use db::threads::ThreadRow;
use model::account::Caller;
use model::ids::{AccountId, ProposalId, ThreadId};
use model::inbox::{InboxDetail, InboxReason, MentionContext};
use model::input::markdown_fields;
use model::role::Permission;
use model::thread::Kind;

use crate::change::Change;
use crate::library::history::Event;
use crate::review::reviews::overrides::{nothing_to_override, require_in_review};
use crate::{Error, Handle, Result, Service};

/// Returns whether the thread is somebody else's blocking comment before the merge. Whatever resolves a thread or changes its kind asks this.
pub(crate) fn is_locked(row: &ThreadRow, account: AccountId) -> bool {
    row.kind == Kind::Blocking && row.proposal.is_some() && row.by.id != Some(account)
}

pub(super) fn require_unlocked(row: &ThreadRow, account: AccountId) -> Result<()> {
    if !is_locked(row, account) {
        return Ok(());
    }
    Err(Error::forbidden(format!(
        "Only the person who started this blocking comment ({}) can resolve it or mark it differently. Answer it with Done or Won’t do \
         instead. An admin can dismiss it with a reason.",
        row.by.name
    )))
}

#[async_trait]
impl Handle<DismissThread> for Service {
    async fn handle(&self, caller: &Caller, DismissThread { thread, revision, reason }: DismissThread) -> Result<()> {
        let (grant, _) = self.authorize_thread(caller, thread, Permission::Administer).await?;
        let reason = markdown_fields::required("reason", &reason)?;
        let (mut change, context, _) = self.change_thread(grant, thread).await?;
        require_in_review(&mut change, &context, revision).await?;
        dismiss(&mut change, &context, Some(thread), reason).await?;
        change.record(&context, &Event::CommentDismissed { revision, thread, reason: reason.into() });
        change.commit().await
    }
}

/// Dismisses all comments that block the proposal, or `only` one, and tells their starters and the people whom the reason mentions.
pub(crate) async fn dismiss(change: &mut Change, context: &ProposalContext, only: Option<ThreadId>, reason: &str) -> Result<()> {
    let (proposal, admin) = (context.proposal, change.by.account);
    let starters = db::threads::dismiss(&mut change.tx, proposal, only, admin, reason, change.at).await?;
    if starters.is_empty() {
        return Err(nothing_to_override());
    }
    let mut counts: BTreeMap<AccountId, usize> = BTreeMap::new();
    for starter in starters.into_iter().flatten().filter(|starter| *starter != admin) {
        *counts.entry(starter).or_default() += 1;
    }
    let quote = render::strip_mentions(reason);
    for (&starter, &count) in &counts {
        let detail = InboxDetail { dismissed: true, comments: Some(count), quote: Some(quote.clone()), ..InboxDetail::default() };
        change.notify(&[starter], change.notification(proposal, InboxReason::DesignChanged, &detail)).await?;
    }
    change.broadcast(Hint::Threads { team: context.team, id: proposal });
    change.notify_named(proposal, MentionContext::Reason, reason, &Vec::from_iter(counts.into_keys())).await
}

/// Makes the dismissed comments block a new text again, except those whose starter has left or is a machine.
pub(crate) async fn lapse_dismissals(change: &mut Change, proposal: ProposalId) -> sqlx::Result<()> {
    if db::threads::lapse_dismissals(&mut change.tx, proposal).await? {
        change.broadcast(Hint::Threads { team: change.by.team, id: proposal });
    }
    Ok(())
}
