//! Tells a proposal's authors about new conflicts, and closes the older conflicts that those replace.

use db::inbox::Notification;
use model::ids::{ConflictId, ProposalId};
use model::inbox::{InboxDetail, InboxReason};

use crate::review::reviews::authors;
use crate::{Result, Service};

impl Service {
    pub(super) async fn announce_conflicts(&self, proposal: ProposalId) -> Result<()> {
        let replaced = self.find_replaced_conflicts(proposal).await?;
        let Some((mut change, context)) = self.change_proposal_in_job(proposal).await? else { return Ok(()) };
        for conflict in replaced {
            db::conflicts::resolve(&mut change.tx, conflict, "replaced").await?;
        }
        if let Some(version) = db::conflicts::list_open(&mut *change.tx, proposal).await?.last().map(|conflict| conflict.version) {
            let authors = authors(&mut *change.tx, &context, i64::MAX).await?;
            let merger = db::conflicts::find_merger(&mut *change.tx, context.design, version).await?;
            if let Some(actor) = merger.or(authors.first().copied()) {
                let (detail, team, at) = (&InboxDetail { version: Some(version), ..InboxDetail::default() }, context.team, change.at);
                change
                    .notify(&authors, Notification { reason: InboxReason::Conflict, team, proposal, thread: None, actor, detail, at })
                    .await?;
            }
        }
        change.commit().await
    }

    /// Returns the conflicts whose passage conflicts with a later version too. Their side is no longer the accepted text.
    async fn find_replaced_conflicts(&self, proposal: ProposalId) -> Result<Vec<ConflictId>> {
        let rows = db::conflicts::list_open(&self.db, proposal).await?;
        if rows.first().map(|row| row.version) == rows.last().map(|row| row.version) {
            return Ok(Vec::new());
        }
        let (_, located) = self.locate_conflicts(proposal, rows).await?;
        Ok(located.iter().filter(|old| located.iter().any(|new| new.replaces(old))).map(|old| old.conflict.id).collect())
    }
}
