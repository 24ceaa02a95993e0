//! Merges a revision although the text was edited since, and moves those edits into a new proposal.

use api::proposals::{MergeProposal, MergeRevisionOnly};
use async_trait::async_trait;
use model::account::Caller;
use model::gate::{Gate, GateFacts};
use model::proposal::MergeResult;
use model::proposal::why::AFTER_REVISION;
use model::revision::ComparisonSide;
use model::role::Permission;

use super::judge::gate_not_met;
use crate::library::designs::{InitialChanges, OpenedProposal, ProposalDraft};
use crate::writing::pictures;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<MergeRevisionOnly> for Service {
    /// Restores the revision, merges it and opens the new proposal. If the merge is refused, the later text is restored. The later text is
    /// also on the timeline, so a crash in between loses nothing.
    async fn handle(
        &self,
        caller: &Caller,
        MergeRevisionOnly { proposal, revision, summary, outcomes, risks }: MergeRevisionOnly,
    ) -> Result<MergeResult> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Write).await?;
        let gate = Gate::evaluate(&GateFacts { text_as_revised: true, ..self.current_gate_input(proposal).await?.facts });
        if !gate.is_met() {
            return Err(gate_not_met(&gate));
        }
        let later_pictures = self.load_shown_side(proposal, ComparisonSide::Live).await?.pictures;
        let later = self.restore_side(caller, proposal, ComparisonSide::Revision(revision)).await?;
        let pictures = pictures::changed(&self.load_side(proposal, ComparisonSide::Revision(revision)).await?.pictures, &later_pictures);
        let merged = self.handle(caller, MergeProposal { proposal, revision, summary, outcomes, risks }).await;
        if later.is_none() && pictures.is_empty() {
            return merged;
        }
        let later = later.unwrap_or(ComparisonSide::Revision(revision));
        if merged.is_err() {
            self.restore_side(caller, proposal, later).await?;
            self.change_pictures(grant, proposal, &pictures, &[]).await?;
            return merged;
        }
        let from = db::proposals::find_page(&self.db, proposal, caller.account, grant.role).await?;
        let from = from.ok_or_else(|| Error::not_found("proposal"))?;
        let base = self.load_side(proposal, ComparisonSide::Revision(revision)).await?.markdown;
        let edited = self.load_side(proposal, later).await?.markdown;
        let why = format!("{AFTER_REVISION}{revision}, which was merged without them.");
        let draft = ProposalDraft { title: &from.title, why: &why, changes: Some(InitialChanges { base, edited }), pictures };
        let OpenedProposal { number, .. } = self.fork_proposal(grant, from.design, draft).await?;
        merged.map(|merged| MergeResult { rest: Some(number), ..merged })
    }
}
