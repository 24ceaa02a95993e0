//! Closes a proposal whose commits were reverted.

use model::ids::ProposalId;

use super::FileChange;
use crate::access::Grant;
use crate::blocking::run_cpu;
use crate::writing::pictures::{self, require_editable};
use crate::{Result, Service};

impl Service {
    /// Returns the proposal's number if the file is its version again, and nobody else has changed the proposal.
    pub(super) async fn close_if_undone(&self, grant: Grant, proposal: ProposalId, file: &FileChange) -> Result<Option<i32>> {
        let held = db::versions::find_by_number(&self.db, file.design, file.request.base.unwrap_or_default()).await?;
        let Some(held) = held.filter(|held| file.is(&held.text, &held.pictures.0)) else { return Ok(None) };
        let context = self.proposal_context(proposal).await?;
        let Some(accepted) = db::versions::find_by_number(&self.db, file.design, context.base).await? else { return Ok(None) };
        let known = accepted.pictures.0.clone().into_iter().chain(pictures::changed(&held.pictures.0, &file.base.1)).collect();
        let (sent, live) = (file.base.0.clone(), self.rooms.read(proposal).await?.text);
        let shown = pictures::shown_in(&live, &context.pictures).await?;
        let is_untouched = run_cpu(live.len(), move || render::merge_texts(&held.text, &sent, &accepted.text).text == live).await?;
        if !is_untouched || !pictures::changed(&known, &shown).is_empty() {
            return Ok(None);
        }
        let (mut change, context) = self.change_proposal_state(grant, proposal).await?;
        require_editable(&context)?;
        file.remember(&mut change, None, file.request.base).await?;
        change.close(&context, "Its changes were undone in git.", None).await?;
        change.commit().await.map(|()| Some(context.number))
    }
}
