//! Carries an approval forward to a revision that has only editorial changes.

use api::reviews::CarryApproval;
use async_trait::async_trait;
use model::account::Caller;
use model::ids::ReviewId;
use model::review::{CarriableApproval, Verdict};
use model::role::Permission;
use model::sentence::list_names;

use super::NewVerdict;
use crate::review::gate_input::GateInput;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<CarryApproval> for Service {
    async fn handle(&self, caller: &Caller, CarryApproval { proposal, revision }: CarryApproval) -> Result<ReviewId> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Judge).await?;
        let facts = self.current_gate_input(proposal).await?.facts;
        let from = facts.carry_forward_source(caller.account).filter(|_| facts.newest_revision() == Some(revision)).ok_or_else(|| {
            let message = "Your approval cannot be carried forward to this revision. Check what changed, then review the newest revision.";
            Error::conflict("nothing-to-carry", message)
        })?;
        // The check above needs no lock, because a revision, its authors and its editorial mark never change.
        self.publish_review(
            caller,
            grant,
            proposal,
            NewVerdict {
                revision,
                verdict: Verdict::Approve,
                summary: "",
                carried_from: Some(from),
                resolve_own: false,
                comment: None,
                disagreement: None,
            },
        )
        .await
    }
}

/// Returns the approval that the caller can carry forward, if any.
pub(super) fn carriable_approval(gate_input: &GateInput, caller: &Caller) -> Option<CarriableApproval> {
    let from = gate_input.facts.carry_forward_source(caller.account)?;
    let since = gate_input.facts.editorial.iter().filter(|revision| revision.number > from);
    Some(CarriableApproval { from, to: gate_input.facts.newest_revision()?, says: list_names(since.map(|revision| &revision.by)) })
}
