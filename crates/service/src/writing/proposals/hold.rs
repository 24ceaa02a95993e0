//! A hold stops edits of a proposal in review until it is released, merged or closed. Suggestions and threads go on.

use api::proposals::HoldProposal;
use async_trait::async_trait;
use db::log::DocumentState;
use model::account::Caller;
use model::proposal::ProposalState;
use model::role::Permission;

use crate::library::history::Event;
use crate::writing::state::require_open;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<HoldProposal> for Service {
    async fn handle(&self, caller: &Caller, HoldProposal { proposal, held }: HoldProposal) -> Result<()> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Write).await?;
        let (mut change, context) = self.change_proposal_state(grant, proposal).await?;
        require_open(context.state)?;
        if context.held == held {
            return Ok(());
        }
        let (event, state) = if held {
            if context.state != ProposalState::InReview {
                return Err(Error::conflict("not-in-review", "Only a text in review can be put on hold. Send it for review first."));
            }
            db::proposals::hold(&mut change.tx, proposal, caller.account, change.at).await?;
            (Event::Held, DocumentState::Held)
        } else {
            db::proposals::release(&mut change.tx, proposal).await?;
            (Event::Released, DocumentState::Open)
        };
        db::documents::update_state(&mut change.tx, proposal, state).await?;
        change.record(&context, &event);
        change.commit().await
    }
}
