//! The data that all tabs of a proposal's page share.

use api::proposals::GetProposal;
use async_trait::async_trait;
use model::account::Caller;
use model::ids::ProposalId;
use model::proposal::{ProposalPage, ProposalState};
use model::role::Permission;

use crate::review::gate_input::gate_input_as_revised;
use crate::{Error, Handle, Result, Service};

/// Revisions offered in menus. No one compares with an older one, and links to it still work.
const MAX_REVISIONS: i64 = 200;

#[async_trait]
impl Handle<GetProposal> for Service {
    async fn handle(&self, caller: &Caller, GetProposal { team, design, number }: GetProposal) -> Result<ProposalPage> {
        let (grant, design) = self.authorize_design(caller, &team, design, Permission::Read).await?;
        let missing = || Error::not_found("proposal");
        let id = db::proposals::find_by_number(&self.db, design, number).await?.ok_or_else(missing)?;
        let frame = db::proposals::find_page(&self.db, id, caller.account, grant.role).await?.ok_or_else(missing)?;
        let revisions = db::proposals::list_revisions(&self.db, id, MAX_REVISIONS).await?;
        let mergeable = frame.state == ProposalState::InReview && grant.role.may(Permission::Write) && self.passes_gate(id).await?;
        Ok(ProposalPage { revisions, mergeable, ..frame })
    }
}

impl Service {
    /// Returns whether the newest revision would pass the gate. It ignores the live text, so that the page never waits for a room.
    async fn passes_gate(&self, proposal: ProposalId) -> Result<bool> {
        let mut db = self.db.acquire().await?;
        let context = db::context::find(&mut *db, proposal).await?;
        let Some((context, newest)) = context.zip(db::revisions::find_latest(&mut *db, proposal).await?) else { return Ok(false) };
        Ok(gate_input_as_revised(&mut db, &context, &newest).await?.gate().is_met())
    }
}
