//! Merges a revision although the text was edited since, and moves those edits into a new proposal.

use api::proposals::{MergeProposal, MergeRevisionOnly};
use async_trait::async_trait;
use bus::Hint;
use db::log::DocumentState;
use model::account::Caller;
use model::gate::{Gate, GateFacts};
use model::ids::ProposalId;
use model::picture::PictureMap;
use model::proposal::MergeResult;
use model::proposal::why::AFTER_REVISION;
use model::revision::ComparisonSide;
use model::role::Permission;

use super::judge::gate_not_met;
use crate::access::Grant;
use crate::library::designs::{InitialChanges, OpenedProposal, ProposalDraft};
use crate::writing::pictures;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<MergeRevisionOnly> for Service {
    /// Holds the text, restores the revision, merges it and opens the new proposal. If the merge is refused, the later text is restored.
    /// The later text is also on the timeline, so a crash in between loses nothing.
    async fn handle(&self, caller: &Caller, request: MergeRevisionOnly) -> Result<MergeResult> {
        let (proposal, revision, sent) = (request.proposal, request.revision, ComparisonSide::Revision(request.revision));
        let grant = self.authorize_proposal(caller, proposal, Permission::Write).await?;
        let gate = Gate::evaluate(&GateFacts { text_as_revised: true, ..self.current_gate_input(proposal).await?.facts });
        if !gate.is_met() {
            return Err(gate_not_met(&gate));
        }
        self.require_editable(proposal).await?;
        let later_pictures = self.load_shown_side(proposal, ComparisonSide::Live).await?.pictures;
        let pictures = pictures::changed(&self.load_side(proposal, sent).await?.pictures, &later_pictures);
        self.restore_pictures(grant, proposal, sent).await?;
        self.pause_typing(grant, proposal, true).await?;
        let (later, merged) = match self.restore_words(grant, proposal, sent, None).await {
            Ok(later) => (later, self.handle(caller, MergeProposal::from(request)).await),
            Err(error) => (None, Err(error)),
        };
        match merged {
            Ok(merged) if later.is_some() || !pictures.is_empty() => {
                let rest = self.move_later_edits(grant, proposal, revision, (later.unwrap_or(sent), pictures)).await?;
                Ok(MergeResult { rest: Some(rest), ..merged })
            }
            Ok(merged) => Ok(merged),
            Err(error) => {
                if let Some(later) = later {
                    self.restore_words(grant, proposal, later, None).await?;
                }
                self.pause_typing(grant, proposal, false).await?;
                self.change_pictures(grant, proposal, &pictures, &[]).await?;
                Err(error)
            }
        }
    }
}

impl Service {
    /// A key that arrived between the restore and the merge would refuse the merge.
    async fn pause_typing(&self, grant: Grant, proposal: ProposalId, is_paused: bool) -> Result<()> {
        let (mut change, context) = self.change_proposal_state(grant, proposal).await?;
        if is_paused {
            pictures::require_editable(&context)?;
            db::proposals::hold(&mut change.tx, proposal, grant.account, change.at).await?;
            db::documents::update_state(&mut change.tx, proposal, DocumentState::Held).await?;
        } else if context.state.is_open() {
            db::proposals::release(&mut change.tx, proposal).await?;
            db::documents::update_state(&mut change.tx, proposal, DocumentState::Open).await?;
        }
        change.commit().await
    }

    /// Opens the new proposal in the name of the edits' first writer, and returns its number.
    async fn move_later_edits(
        &self,
        grant: Grant,
        proposal: ProposalId,
        revision: i32,
        (later, pictures): (ComparisonSide, PictureMap),
    ) -> Result<i32> {
        let from = db::proposals::find_page(&self.db, proposal, grant.account, grant.role).await?;
        let from = from.ok_or_else(|| Error::not_found("proposal"))?;
        let base = self.load_side(proposal, ComparisonSide::Revision(revision)).await?.markdown;
        let edited = self.load_side(proposal, later).await?.markdown;
        let why = format!("{AFTER_REVISION}{revision}, which was merged without them.");
        let draft = ProposalDraft { title: &from.title, why: &why, changes: Some(InitialChanges { base, edited }), pictures };
        let writers = db::authors::list_since(&self.db, proposal, revision).await?;
        let opener = writers.first().copied().unwrap_or(grant.account);
        let (mut change, OpenedProposal { id, number, .. }) = self.begin_fork_for(grant, opener, from.design, draft).await?;
        db::authors::insert(&mut change.tx, id, &writers, change.at).await?;
        db::proposals::mark_left_out(&mut change.tx, id, proposal).await?;
        change.broadcast(Hint::Proposal { team: grant.team, id: proposal });
        change.commit().await.map(|()| number)
    }
}
