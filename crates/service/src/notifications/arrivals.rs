//! Keeps it the authors' turn from an accepted version's arrival until they send the revision that it calls for.

use db::context::ProposalContext;
use db::inbox::{DoneFilter, Notification};
use model::ids::ProposalId;
use model::inbox::{Arrival, InboxDetail, InboxReason};
use model::proposal::ProposalState;

use crate::change::Change;
use crate::review::reviews::authors;
use crate::{Result, Service};

impl Service {
    /// Tells the authors of a proposal in review that a version has reached it. A conflict is announced by its own job.
    pub(crate) async fn announce_arrival(&self, proposal: ProposalId) -> Result<()> {
        let Some((mut change, context)) = self.change_proposal_in_job(proposal).await? else { return Ok(()) };
        let newest = db::revisions::find_latest(&mut *change.tx, proposal).await?;
        let is_outdated = context.state == ProposalState::InReview && newest.is_some_and(|newest| newest.base < context.base);
        if is_outdated && db::conflicts::find_facts(&mut *change.tx, proposal).await?.open == 0 {
            let authors = authors(&mut *change.tx, &context, i64::MAX).await?;
            let merger = db::conflicts::find_merger(&mut *change.tx, context.design, context.base).await?;
            if let Some(actor) = merger.or(authors.first().copied()) {
                let detail = &InboxDetail { version: Some(context.base), arrival: Some(Arrival::Clean), ..InboxDetail::default() };
                let (team, at) = (context.team, change.at);
                change
                    .notify(&authors, Notification { reason: InboxReason::Conflict, team, proposal, thread: None, actor, detail, at })
                    .await?;
            }
        }
        change.commit().await
    }
}

impl Change {
    /// Ends the authors' turn in a draft. In a review it stays theirs, because the resolution needs a new revision.
    pub async fn announce_last_resolution(&mut self, context: &ProposalContext, version: i32) -> Result<()> {
        let (proposal, reason) = (context.proposal, InboxReason::Conflict);
        if context.state != ProposalState::InReview {
            return self.clear_notifications(DoneFilter { reason: Some(reason), proposal: Some(proposal), ..DoneFilter::default() }).await;
        }
        let authors = authors(&mut *self.tx, context, i64::MAX).await?;
        let detail = InboxDetail { version: Some(version), arrival: Some(Arrival::Resolved), ..InboxDetail::default() };
        self.notify(&authors, self.notification(proposal, reason, &detail)).await
    }
}
