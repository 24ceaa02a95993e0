//! Invites somebody from a design, which they find on Home after joining.

use api::sharing::InviteToLook;
use async_trait::async_trait;
use db::looks::NewLook;
use model::account::Caller;
use model::ids::{InvitationId, ProposalId};
use model::role::Permission;
use model::team::NewLink;

use super::insert;
use crate::access::require_session;
use crate::input::identifiers;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<InviteToLook> for Service {
    async fn handle(&self, caller: &Caller, InviteToLook { team, number, proposal, email, role }: InviteToLook) -> Result<Option<NewLink>> {
        require_session(caller)?;
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Administer).await?;
        let email = identifiers::email(&email)?;
        let (mut change, _) = self.change_design(grant, design).await?;
        let subject = db::looks::find_subject(&mut *change.tx, design, proposal).await?.ok_or_else(|| Error::not_found("proposal"))?;
        let standing = db::invitations::find_standing(&mut *change.tx, grant.team, email, change.at).await?;
        if standing.is_member {
            return Err(Error::invalid("email", format!("{email} is already a member.")));
        }
        let (invitation, unsent) = if let Some(open) = standing.invitation {
            (InvitationId(open), None)
        } else {
            let unsent = insert(&mut change, &team, Some(email), role).await?;
            (unsent.id, Some(unsent))
        };
        let look = NewLook { team: grant.team, proposal: ProposalId(subject.proposal), by: caller.account, at: change.at };
        db::looks::upsert(&mut change.tx, look, None, Some(invitation)).await?;
        change.commit().await?;
        let Some(unsent) = unsent else { return Ok(None) };
        Ok(Some(self.send_invitation(unsent).await))
    }
}
