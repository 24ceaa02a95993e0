//! The changes accepted since the newest revision was sent, and whose approvals they invalidate.

use data_encoding::HEXLOWER;
use model::approval::RevisionSnapshot;
use model::ids::ProposalId;
use model::incoming::{IncomingChanges, outdated_approvers};
use model::proposal::ProposalState;
use model::revision::ComparisonSide;
use render::content_hash;

use crate::blocking::run_cpu;
use crate::review::gate_input::GateInput;
use crate::review::revisions::sections;
use crate::{Result, Service};

impl Service {
    /// Returns `None` if no version was accepted since.
    pub(super) async fn incoming_changes(&self, proposal: ProposalId, gate_input: &GateInput) -> Result<Option<IncomingChanges>> {
        let facts = &gate_input.facts;
        let newest = facts.revisions.last().filter(|newest| facts.state == ProposalState::InReview && newest.base < facts.base);
        let Some((from, number)) = newest.map(|newest| (newest.base, newest.number)) else { return Ok(None) };
        let live = self.load_shown_side(proposal, ComparisonSide::Live).await?;
        let (facts, title) = (facts.clone(), live.title.unwrap_or_default());
        run_cpu(live.markdown.len(), move || {
            let live = RevisionSnapshot {
                number: number + 1,
                base: facts.base,
                content_hash: HEXLOWER.encode(&content_hash(&title, &live.markdown)),
                sections: sections(&live.markdown, &live.pictures),
                title,
            };
            Some(IncomingChanges { from, to: facts.base, uncovered: outdated_approvers(&facts, live) })
        })
        .await
    }
}
