//! Keeps it the authors' turn from an accepted version's arrival until they send the revision that it calls for.

use db::context::ProposalContext;
use db::inbox::{DoneFilter, Notification};
use model::inbox::{Arrival, InboxDetail, InboxReason};
use model::proposal::ProposalState;

use crate::Result;
use crate::change::{Change, NoRole};
use crate::review::reviews::authors;

impl Change<NoRole> {
    /// Tells the authors of a proposal in review that a version has reached it. A conflict is announced by its own job.
    pub async fn announce_arrival(&mut self, context: &ProposalContext) -> Result<()> {
        let proposal = context.proposal;
        let newest = db::revisions::find_latest(&mut *self.tx, proposal).await?;
        let is_outdated = context.state == ProposalState::InReview && newest.is_some_and(|newest| newest.base < context.base);
        if is_outdated && db::conflicts::find_facts(&mut *self.tx, proposal).await?.open == 0 {
            let authors = authors(&mut *self.tx, context, i64::MAX).await?;
            let merger = db::conflicts::find_merger(&mut *self.tx, context.design, context.base).await?;
            if let Some(actor) = merger.or(authors.first().copied()) {
                let detail = &InboxDetail { version: Some(context.base), arrival: Some(Arrival::Clean), ..InboxDetail::default() };
                let (team, at) = (context.team, self.at);
                self.notify(&authors, Notification { reason: InboxReason::Conflict, team, proposal, thread: None, actor, detail, at })
                    .await?;
            }
        }
        Ok(())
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
