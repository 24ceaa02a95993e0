//! Whether code that depends on a design may proceed, and which proposals would change the design.

use api::designs::GetClearance;
use async_trait::async_trait;
use model::account::Caller;
use model::ids::DesignId;
use model::lifecycle::{Clearance, NamedText, PendingProposal};
use model::role::Permission;

use crate::people::samples::limits::require_gate;
use crate::{Error, Handle, Result, Service};

/// Only this many of the newest proposals are considered, because each open one costs a read of its live text.
const MAX_PROPOSALS: i64 = 20;

#[async_trait]
impl Handle<GetClearance> for Service {
    async fn handle(&self, caller: &Caller, GetClearance { team, number, version, proposal }: GetClearance) -> Result<Clearance> {
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Read).await?;
        require_gate(&self.db, grant.team).await?;
        self.load_clearance(design, number, version, proposal).await
    }
}

impl Service {
    /// The caller has checked access.
    pub(crate) async fn load_clearance(
        &self,
        design: DesignId,
        number: i32,
        version: Option<i32>,
        proposal: Option<i32>,
    ) -> Result<Clearance> {
        let named = self.find_named_text(design, version, proposal).await?;
        let bare = self.load_bare_clearance(design, number).await?;
        let mut proposals = Vec::new();
        for summary in db::proposals::list(&self.db, design, None, MAX_PROPOSALS).await? {
            if summary.state.is_open() {
                let gate = self.current_gate_input(summary.id).await?.gate();
                proposals.push(PendingProposal {
                    id: summary.id,
                    number: summary.number,
                    title: summary.title,
                    state: summary.state,
                    gate,
                });
            }
        }
        let closed_as = db::decisions::find_refusal(&self.db, design).await?.map(|refusal| refusal.closed_as);
        Ok(Clearance { closed_as, proposals, named, ..bare })
    }

    /// Loads only what decides whether the design passes.
    pub(crate) async fn load_bare_clearance(&self, design: DesignId, number: i32) -> Result<Clearance> {
        let not_found = || Error::not_found("design");
        let found = db::designs::find(&self.db, design).await?.ok_or_else(not_found)?;
        let lifecycle = db::designs::find_lifecycle(&self.db, design, self.clock.now()).await?.ok_or_else(not_found)?;
        let db::designs::DesignRow { title, state, version, archived, is_unreviewed: imported, .. } = found;
        Ok(Clearance { number, title, state, lifecycle, archived, version, imported, closed_as: None, proposals: Vec::new(), named: None })
    }

    async fn find_named_text(&self, design: DesignId, version: Option<i32>, proposal: Option<i32>) -> Result<Option<NamedText>> {
        match (version, proposal) {
            (Some(_), Some(_)) => Err(Error::invalid("version", "Name a version or a proposal, not both.")),
            (Some(..=0), None) => Err(Error::invalid("version", "Versions start at 1.")),
            (version, None) => Ok(version.map(NamedText::Version)),
            (None, Some(number)) => {
                let id = db::proposals::find_by_number(&self.db, design, number).await?;
                let id = id.ok_or_else(|| Error::missing(format!("This design has no proposal P-{number}.")))?;
                Ok(Some(NamedText::Proposal { number, state: self.proposal_info(id).await?.state }))
            }
        }
    }
}
