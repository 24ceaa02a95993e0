//! Asks invited people for a look or a review.

use api::sharing::AskInvited;
use async_trait::async_trait;
use bus::Hint;
use db::looks::NewLook;
use model::account::Caller;
use model::ids::{InvitationId, ProposalId};
use model::role::{Permission, Role};

use crate::access::require_session;
use crate::input::identifiers;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<AskInvited> for Service {
    async fn handle(&self, caller: &Caller, AskInvited { team, number, proposal, email, review }: AskInvited) -> Result<()> {
        require_session(caller)?;
        let permission = if review { Permission::Write } else { Permission::Discuss };
        let (grant, design) = self.authorize_design(caller, &team, number, permission).await?;
        let email = identifiers::email(&email)?;
        let (mut change, _) = self.change_design(grant, design).await?;
        if !change.by.role.may(Permission::Write) && db::readers::list(&mut *change.tx, design).await?.is_some() {
            return Err(Error::invalid("email", "They cannot see this restricted design. An editor can let them in under Share."));
        }
        let subject = db::looks::find_subject(&mut *change.tx, design, proposal).await?.ok_or_else(|| Error::not_found("proposal"))?;
        let standing = db::invitations::find_standing(&mut *change.tx, grant.team, email, change.at).await?;
        let invitation = standing.invitation.ok_or_else(|| Error::invalid("email", format!("{email} has no open invitation.")))?;
        if review && standing.role.as_deref() == Some(Role::Viewer.as_str()) {
            return Err(Error::invalid("email", format!("{email} is invited as a viewer and cannot review.")));
        }
        let look = NewLook { team: grant.team, proposal: ProposalId(subject.proposal), by: caller.account, at: change.at };
        db::looks::upsert_invited(&mut change.tx, look, InvitationId(invitation), review).await?;
        change.broadcast(Hint::Proposal { team: grant.team, id: look.proposal });
        change.commit().await
    }
}
