//! The two answers to "Was it built as approved?". A difference goes back to the people who approved.

use api::standing::{MarkBuilt, ReportDifference};
use async_trait::async_trait;
use model::account::Caller;
use model::design::DesignState;
use model::ids::{AccountId, ProposalId};
use model::input::text_fields;
use model::picture::PictureMap;
use model::role::Permission;
use sqlx::PgPool;

use super::lifecycle::required_permission;
use super::{OpenedProposal, ProposalDraft};
use crate::library::history::{Event, Subject};
use crate::writing::state::require_newest_version;
use crate::{Error, Handle, Result, Service};

/// The title of an amendment that describes what was built. Its author can rename it.
const TITLE: &str = "As built";

#[async_trait]
impl Handle<MarkBuilt> for Service {
    async fn handle(&self, caller: &Caller, MarkBuilt { team, number, version }: MarkBuilt) -> Result<()> {
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Write).await?;
        let (mut change, current) = self.change_design(grant, design).await?;
        require_newest_version(&current, version)?;
        if model::lifecycle::is_retired(current.state) {
            return Err(Error::conflict("no-such-step", "This design has ended. An admin can reinstate it."));
        }
        required_permission(&current, DesignState::Implemented)?;
        change.set_state(&current, DesignState::Implemented, None, "").await?;
        change.commit().await
    }
}

#[async_trait]
impl Handle<ReportDifference> for Service {
    async fn handle(&self, caller: &Caller, ReportDifference { team, number, why }: ReportDifference) -> Result<(ProposalId, i32)> {
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Write).await?;
        let why = text_fields::why(&why)?;
        if why.is_empty() {
            return Err(Error::invalid("why", "Say how it differs."));
        }
        let draft = ProposalDraft { title: TITLE, why, changes: None, pictures: PictureMap::new() };
        let (mut change, OpenedProposal { id, number, .. }) = self.begin_fork(grant, design, draft).await?;
        let approvers = db::decisions::list_approvers(&mut *change.tx, design).await?;
        let others: Vec<AccountId> = approvers.iter().filter_map(|person| person.id).filter(|id| *id != caller.account).collect();
        // They hear of the request when the amendment is sent, because until then there is nothing to review.
        db::review_requests::insert_missing(&mut change.tx, id, &others, caller.account, change.at).await?;
        change.record(Subject { design, proposal: Some(id) }, &Event::BuiltDifferently { reason: why.into() });
        change.commit().await.map(|()| (id, number))
    }
}

/// Returns whether a proposal was opened by [`ReportDifference`].
pub(crate) async fn describes_what_was_built(db: &PgPool, proposal: ProposalId) -> sqlx::Result<bool> {
    db::history::has_verb(db, proposal, &Event::BuiltDifferently { reason: String::new() }.row().0).await
}
