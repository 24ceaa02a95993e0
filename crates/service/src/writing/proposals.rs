//! Proposals: their port, and lookups that several use cases share.

use db::proposals::ProposalInfo;
use model::ids::ProposalId;

use super::state::{require_not_archived, require_open};
use crate::{Error, Result, Service};

mod candidates;
mod close;
mod hold;
pub(crate) mod invisible;
mod leftovers;
mod outline;
mod page;
mod refresh;
mod sides;

pub(crate) use sides::SideText;

impl Service {
    /// Returns a proposal's design and state. The caller has checked access.
    pub(crate) async fn proposal_info(&self, proposal: ProposalId) -> Result<ProposalInfo> {
        db::proposals::find_info(&self.db, proposal).await?.ok_or_else(|| Error::not_found("proposal"))
    }

    /// As [`Self::proposal_info`], but fails if the text cannot be edited now. The log checks that again when it appends the edit.
    pub(crate) async fn require_editable(&self, proposal: ProposalId) -> Result<ProposalInfo> {
        let info = self.proposal_info(proposal).await?;
        require_not_archived(info.archived)?;
        require_open(info.state)?;
        if let Some(holder) = &info.held_by {
            return Err(Error::conflict("held", format!("{} put this text on hold. An editor must release it first.", holder.name)));
        }
        Ok(info)
    }
}
