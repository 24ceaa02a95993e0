//! Refuses changes that the state of a design or proposal does not allow.

use db::designs::LockedDesign;
use model::design::DesignState;
use model::lifecycle::is_retired;
use model::proposal::ProposalState;

use crate::{Error, Result};

pub(crate) fn require_not_archived(archived: bool) -> Result<()> {
    if archived {
        return Err(Error::conflict("archived", "This design is archived and read-only. An admin can unarchive it."));
    }
    Ok(())
}

/// Refuses a design that is superseded or withdrawn: it takes no new proposals and no merges.
pub(crate) fn require_not_over(state: DesignState) -> Result<()> {
    if is_retired(state) {
        let message = format!("This design is {}, so its text cannot change. An admin can reinstate it.", state.as_str());
        return Err(Error::conflict("design-over", message));
    }
    Ok(())
}

/// Refuses a statement about a version that is no longer the newest, because its speaker has not seen the amendment.
pub(crate) fn require_newest_version(design: &LockedDesign, version: i32) -> Result<()> {
    if design.version != version {
        return Err(Error::conflict("base-moved", "The design was amended meanwhile. Reload the page, and read that amendment first."));
    }
    Ok(())
}

/// Refuses a proposal that is merged or closed.
pub(crate) fn require_open(state: ProposalState) -> Result<()> {
    let message = match state {
        ProposalState::Draft | ProposalState::InReview => return Ok(()),
        ProposalState::Merged => "This text is merged and read-only. Propose a change to the design instead.",
        ProposalState::Closed => "This text is closed and read-only. An editor can reopen it.",
    };
    Err(Error::conflict("not-open", message))
}
