//! Ends a review request without a review: the reviewer declines or delegates it, or an editor excuses them.

use api::reviews::{DeclineReview, ExcuseReviewer};
use async_trait::async_trait;
use db::context::ProposalContext;
use db::revisions::RevisionRow;
use model::account::Caller;
use model::ids::{AccountId, ProposalId};
use model::inbox::{InboxDetail, InboxReason, MentionContext};
use model::input::text_fields;
use model::role::Permission;
use sqlx::PgConnection;

use crate::access::Grant;
use crate::change::Change;
use crate::people::picker::Purpose;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<DeclineReview> for Service {
    async fn handle(&self, caller: &Caller, DeclineReview { proposal, reason, instead: delegate_to }: DeclineReview) -> Result<()> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Judge).await?;
        let delegate_to = self.resolve_delegate(grant, proposal, delegate_to.as_deref()).await?;
        let reason = if delegate_to.is_some() { text_fields::optional_reason(&reason)? } else { text_fields::reason(&reason)? };
        let (mut change, context) = self.change_proposal(grant, proposal).await?;
        let awaited = db::review_requests::list_awaited(&mut *change.tx, proposal).await?.contains(&caller.account);
        let newest = db::revisions::find_latest(&mut *change.tx, proposal).await?.filter(|_| awaited);
        let newest =
            newest.ok_or_else(|| Error::conflict("not-awaited", "No one is waiting for your review, so there is nothing to decline."))?;
        let detail = InboxDetail { revision: Some(newest.number), ..InboxDetail::default() };
        let (next, why, detail) = if let Some(to) = delegate_to {
            delegate(&mut change, &context, &newest, to).await?;
            (vec![to], InboxReason::ReviewRequested, InboxDetail { due: context.due.map(|due| due.to_string()), ..detail })
        } else {
            let notified = requesters(&mut change.tx, &context, &newest, caller.account).await?;
            (notified, InboxReason::Declined, InboxDetail { declined: Some(reason.into()), ..detail })
        };
        db::review_requests::decline(&mut change.tx, proposal, caller.account, reason, change.at).await?;
        change.notify(&next, change.notification(proposal, why, &detail)).await?;
        change.sync_review_requests(proposal, Some(caller.account)).await?;
        change.notify_named(proposal, MentionContext::Reason, reason, &next).await?;
        change.commit().await
    }
}

#[async_trait]
impl Handle<ExcuseReviewer> for Service {
    async fn handle(&self, caller: &Caller, ExcuseReviewer { proposal, account }: ExcuseReviewer) -> Result<()> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Write).await?;
        let (mut change, _) = self.change_proposal(grant, proposal).await?;
        if !db::review_requests::list_awaited(&mut *change.tx, proposal).await?.contains(&account) {
            return Err(Error::conflict("not-awaited", "No one is waiting for their review any more."));
        }
        db::review_requests::excuse(&mut change.tx, proposal, account, change.at).await?;
        change.sync_review_requests(proposal, Some(caller.account)).await?;
        change.commit().await
    }
}

impl Service {
    /// Returns the member with this name or e-mail address, who must be somebody that Send would accept.
    async fn resolve_delegate(&self, grant: Grant, proposal: ProposalId, name: Option<&str>) -> Result<Option<AccountId>> {
        let Some(name) = name else { return Ok(None) };
        let purpose = Purpose::Review(self.proposal_context(proposal).await?.design, proposal);
        let (party, _) = self.identify_member(grant, purpose, "instead", name).await?;
        party.person().map(Some).ok_or_else(|| {
            Error::invalid("instead", "Enter one person, not a group. Only the person who asked for your review can ask a group.")
        })
    }
}

/// Passes the caller's review request to someone whose approval would count.
async fn delegate(change: &mut Change, context: &ProposalContext, newest: &RevisionRow, to: AccountId) -> Result<()> {
    let authors = db::authors::list_up_to(&mut *change.tx, context.proposal, newest.seq).await?;
    if authors.iter().any(|author| author.id == Some(to)) {
        return Err(Error::invalid("instead", "They have written in this text, so their approval would not count. Choose someone else."));
    }
    let from = change.by.account;
    if to == from || !db::review_requests::delegate(&mut change.tx, context.proposal, (from, to), change.at).await? {
        return Err(Error::invalid("instead", "They have already been asked. Choose someone else, or leave this empty."));
    }
    Ok(db::review_requests::clear_declines(&mut change.tx, context.proposal, &[to.into()]).await?)
}

/// Returns who requested someone's review; for an automatic request, that is the revision's sender.
async fn requesters(
    tx: &mut PgConnection,
    context: &ProposalContext,
    newest: &RevisionRow,
    account: AccountId,
) -> sqlx::Result<Vec<AccountId>> {
    let notified = db::review_requests::list_requesters(&mut *tx, context.proposal, account).await?;
    if !notified.is_empty() {
        return Ok(notified);
    }
    let sent = db::revisions::find_sender(tx, context.proposal, newest.number).await?;
    Ok(sent.and_then(|(sender, _)| sender.id).into_iter().collect())
}
