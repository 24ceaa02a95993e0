//! Invitations to an address that a provider vouches for. That proves as much as the mailed link, so the link is not needed.

use db::identities::invited;
use db::locks::TeamLock;
use model::ids::{AccountId, InvitationId, TeamId};
use sign_in::secrets;

use super::Arrival;
use crate::operating::audit::MemberEvent;
use crate::people::teams::add_member;
use crate::{Actor, Result, Service};

impl Service {
    /// Lists the invitations to an arrival's address, if that is verified. `holder` is the account that has it.
    pub(super) async fn find_invitations(&self, arrival: &Arrival, holder: Option<AccountId>) -> Result<Vec<(InvitationId, TeamId)>> {
        let Some(email) = arrival.email().filter(|_| arrival.identity.is_verified) else { return Ok(Vec::new()) };
        Ok(invited::list(&self.db, email, holder, self.clock.now()).await?)
    }

    /// Accepts the invitations to the address, if it is this account's. One team at a time, because each is locked.
    pub(super) async fn accept_invitations(&self, account: AccountId, arrival: &Arrival, actor: Actor) -> Result<()> {
        let invitations = self.find_invitations(arrival, Some(account)).await?;
        let Some(email) = arrival.email().filter(|_| !invitations.is_empty()) else { return Ok(()) };
        if db::accounts::find_by_email(&self.db, email).await?.is_none_or(|holder| holder.id != account) {
            return Ok(());
        }
        // Whoever came by a link goes on to its page, which must still find the invitation.
        let linked = match arrival.invitation() {
            Some(secret) => db::invitations::find_team(&self.db, &secrets::hash(secret)).await?,
            None => None,
        };
        for (id, team) in invitations.into_iter().filter(|(_, team)| Some(*team) != linked) {
            let mut change = self.change_as(actor).await?;
            // Before the invitation, because every change of the members may end it.
            db::locks::team(&mut *change.tx, team, TeamLock::Members).await?;
            if let Some((role, inviter)) = invited::redeem(&mut change.tx, id, account, change.at).await? {
                add_member(&mut change, MemberEvent { team, account, by: Some(inviter) }, role).await?;
                change.commit().await?;
            }
        }
        Ok(())
    }
}
