//! Admins can override the requirements that are people's judgement, but not that the text is the one that was reviewed.

use api::reviews::{OverrideRequirement, RemoveOverride};
use async_trait::async_trait;
use bus::Hint;
use db::context::ProposalContext;
use db::revisions::RevisionRow;
use model::account::Caller;
use model::gate::{RequirementName, RequirementStatus};
use model::inbox::MentionContext;
use model::input::markdown_fields;
use model::proposal::ProposalState;
use model::role::Permission;

use crate::change::Change;
use crate::discussion::threads::blocking::dismiss;
use crate::library::history::Event;
use crate::review::gate_input::gate_input_as_revised;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<OverrideRequirement> for Service {
    async fn handle(
        &self,
        caller: &Caller,
        OverrideRequirement { proposal, revision, requirement, reason }: OverrideRequirement,
    ) -> Result<()> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Administer).await?;
        let reason = markdown_fields::required("reason", &reason)?;
        if !requirement.can_be_overridden() {
            let message = "This cannot be overridden: the merged text must be the text that was reviewed.";
            return Err(Error::invalid("requirement", message));
        }
        let (mut change, context) = self.change_proposal(grant, proposal).await?;
        let newest = require_in_review(&mut change, &context, revision).await?;
        // Edits since the revision do not affect the requirements that can be overridden.
        let gate = gate_input_as_revised(&mut change.tx, &context, &newest, change.at).await?.gate();
        if !gate.requirements.iter().any(|candidate| candidate.name == requirement && candidate.state == RequirementStatus::Unmet) {
            return Err(nothing_to_override());
        }
        if requirement == RequirementName::NoBlockingThread {
            dismiss(&mut change, &context, None, reason).await?;
        } else {
            db::overrides::delete(&mut change.tx, proposal, requirement).await?;
            db::overrides::insert(&mut change.tx, (proposal, revision, requirement), caller.account, reason, change.at).await?;
            change.check_comment_time(proposal).await?;
            change.notify_named(proposal, MentionContext::Reason, reason, &[]).await?;
        }
        change.record(&context, &Event::Overrode { revision, requirement, reason: reason.into() });
        change.commit().await
    }
}

#[async_trait]
impl Handle<RemoveOverride> for Service {
    async fn handle(&self, caller: &Caller, RemoveOverride { proposal, requirement }: RemoveOverride) -> Result<()> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Administer).await?;
        let (mut change, context) = self.change_proposal(grant, proposal).await?;
        let was_overridden = if requirement == RequirementName::NoBlockingThread {
            change.broadcast(Hint::Threads { team: context.team, id: proposal });
            db::threads::end_dismissals(&mut change.tx, proposal).await?
        } else {
            db::overrides::delete(&mut change.tx, proposal, requirement).await?
        };
        if !was_overridden {
            return Err(Error::conflict("not-overridden", "This is no longer overridden."));
        }
        change.record(&context, &Event::OverrideRemoved { requirement });
        change.commit().await
    }
}

/// Returns the revision, or fails unless it is the newest and in review. An admin decides only about what they could have read.
pub(crate) async fn require_in_review(change: &mut Change, context: &ProposalContext, revision: i32) -> Result<RevisionRow> {
    let newest = db::revisions::find_latest(&mut *change.tx, context.proposal).await?;
    newest.filter(|newest| newest.number == revision && context.state == ProposalState::InReview).ok_or_else(|| {
        Error::conflict("not-newest-revision", "You can only override this for the newest revision in review. Read it, then decide again.")
    })
}

pub(crate) fn nothing_to_override() -> Error {
    Error::conflict("nothing-to-override", "This no longer blocks the merge.")
}
