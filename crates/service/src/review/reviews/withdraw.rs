//! Withdraws and dismisses reviews.

use api::reviews::{DismissReview, WithdrawReview};
use async_trait::async_trait;
use db::inbox::DoneFilter;
use model::account::Caller;
use model::approval::is_current;
use model::ids::{AccountId, ProposalId, ReviewId};
use model::inbox::{InboxDetail, InboxReason, MentionContext};
use model::input::markdown_fields;
use model::role::Permission;
use serde_json::json;
use sqlx::PgConnection;

use crate::access::Grant;
use crate::change::Change;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<WithdrawReview> for Service {
    async fn handle(&self, caller: &Caller, WithdrawReview { review }: WithdrawReview) -> Result<()> {
        let (grant, proposal) = self.authorize_review(caller, review, Permission::Judge).await?;
        let (mut change, _) = self.change_proposal(grant, proposal).await?;
        let row = require_current(&mut change.tx, proposal, review).await?;
        if row.submitted.by.id != Some(caller.account) {
            return Err(Error::forbidden("You can only withdraw your own review. An admin can dismiss someone else's."));
        }
        db::reviews::withdraw(&mut change.tx, review, change.at).await?;
        restore_turn(&mut change, proposal, row.submitted.by.id).await?;
        change.commit().await
    }
}

#[async_trait]
impl Handle<DismissReview> for Service {
    async fn handle(&self, caller: &Caller, DismissReview { review, reason }: DismissReview) -> Result<()> {
        let (grant, proposal) = self.authorize_review(caller, review, Permission::Administer).await?;
        let reason = markdown_fields::required("reason", &reason)?;
        let (mut change, _) = self.change_proposal(grant, proposal).await?;
        let submitted = require_current(&mut change.tx, proposal, review).await?.submitted;
        db::reviews::dismiss(&mut change.tx, review, caller.account, reason, change.at).await?;
        restore_turn(&mut change, proposal, submitted.by.id).await?;
        let reviewer = Vec::from_iter(submitted.by.id.filter(|reviewer| *reviewer != caller.account));
        let (revision, quote) = (Some(submitted.revision), Some(render::strip_mentions(reason)));
        let detail = InboxDetail { dismissed: true, revision, quote, ..InboxDetail::default() };
        change.notify(&reviewer, change.notification(proposal, InboxReason::DesignChanged, &detail)).await?;
        change.notify_named(proposal, MentionContext::Reason, reason, &reviewer).await?;
        let what = json!({ "proposal": proposal, "revision": submitted.revision, "of": { "id": submitted.by.id }, "verdict": submitted.verdict, "reason": reason });
        change.audit("verdict_dismissed", what);
        change.commit().await
    }
}

impl Service {
    async fn authorize_review(&self, caller: &Caller, review: ReviewId, permission: Permission) -> Result<(Grant, ProposalId)> {
        let proposal = db::reviews::find_proposal(&self.db, review).await?.ok_or_else(|| Error::not_found("review"))?;
        Ok((self.authorize_part(caller, proposal, permission, "review").await?, proposal))
    }
}

/// Clears the authors' notifications about the verdict. If its reviewer was asked, it is their turn again.
async fn restore_turn(change: &mut Change, proposal: ProposalId, reviewer: Option<AccountId>) -> Result<()> {
    let Some(reviewer) = reviewer else { return Ok(()) };
    let verdict =
        DoneFilter { reason: Some(InboxReason::Verdict), proposal: Some(proposal), actor: Some(reviewer), ..DoneFilter::default() };
    change.clear_notifications(verdict).await?;
    change.sync_review_requests(proposal, Some(change.by.account)).await
}

/// Returns the review, or fails if it is no longer current.
async fn require_current(tx: &mut PgConnection, proposal: ProposalId, review: ReviewId) -> Result<db::reviews::ReviewRow> {
    let mut rows = db::reviews::list(tx, proposal).await?;
    let index = rows.iter().position(|row| row.id == review).ok_or_else(|| Error::not_found("review"))?;
    let submitted: Vec<_> = rows.iter().map(|row| row.submitted.clone()).collect();
    if !is_current(&submitted, index) {
        return Err(Error::conflict(
            "not-standing",
            "This review no longer counts: it was replaced, withdrawn or dismissed, or its reviewer left the team.",
        ));
    }
    Ok(rows.swap_remove(index))
}
