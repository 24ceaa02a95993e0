//! Invites a list of addresses, and sends invitations again, from a page or a command.

use api::invitations::{ChangeInvitedRole, InvitePeople, ResendInvitation};
use async_trait::async_trait;
use db::invitations::{AddressStanding, RenewedInvitation};
use db::locks::TeamLock;
use model::account::Caller;
use model::error::AppError;
use model::ids::InvitationId;
use model::role::Role;
use model::team::{Invited, NewLink};
use sign_in::secrets;

use super::{LIFETIME, SUSPENDED, Unsent, describe, insert, is_suspended, log_sent, require_not_suspended};
use crate::change::Change;
use crate::input::addresses;
use crate::operating::security_events::Action;
use crate::{Actor, Error, Handle, Result, Service};

#[async_trait]
impl Handle<InvitePeople> for Service {
    async fn handle(&self, caller: &Caller, InvitePeople { team: slug, emails, role }: InvitePeople) -> Result<Vec<Invited>> {
        let grant = self.authorize_admin(caller, &slug).await?;
        let emails = addresses::parse(&emails)?;
        // This lock keeps two admins from inviting the same address at once.
        let mut change = self.change_team(grant, TeamLock::Members).await?;
        if !emails.is_empty() {
            return self.invite_each(change, &slug, emails, role).await;
        }
        let unsent = insert(&mut change, &slug, None, role).await?;
        self.send_and_commit(change, vec![Ok(unsent)]).await
    }
}

#[async_trait]
impl Handle<ResendInvitation> for Service {
    async fn handle(&self, caller: &Caller, ResendInvitation { team: slug, invitation }: ResendInvitation) -> Result<NewLink> {
        let grant = self.authorize_admin(caller, &slug).await?;
        let mut change = self.change_team(grant, TeamLock::Shared).await?;
        let unsent = renew(&mut change, &slug, invitation).await?;
        let link = self.send_invitation(&mut change, unsent).await?;
        change.commit().await.map(|()| link)
    }
}

#[async_trait]
impl Handle<ChangeInvitedRole> for Service {
    async fn handle(&self, caller: &Caller, ChangeInvitedRole { team: slug, invitation, role }: ChangeInvitedRole) -> Result<()> {
        let grant = self.authorize_admin(caller, &slug).await?;
        let mut change = self.change_team(grant, TeamLock::Shared).await?;
        let changed = db::invitations::update_role(&mut change.tx, grant.team, invitation, role, change.at).await?.ok_or_else(has_ended)?;
        log_sent(&mut change, Action::InvitationChanged, &describe(&slug, &changed.role, changed.email.as_deref()));
        change.commit().await
    }
}

impl Service {
    /// Invites a list on the command line, in the name of the admin `by`.
    pub async fn invite_for(&self, by: &str, slug: &str, emails: &str, role: Role) -> Result<Vec<Invited>> {
        let emails = require_addresses(emails)?;
        self.invite_each(self.change_for_admin(by, slug).await?, slug, emails, role).await
    }

    /// Sends the open invitations to a list again on the command line, in the name of the admin `by`.
    pub async fn resend_for(&self, by: &str, slug: &str, emails: &str) -> Result<Vec<Invited>> {
        let (emails, mut outcomes) = (require_addresses(emails)?, Vec::new());
        let mut change = self.change_for_admin(by, slug).await?;
        for email in emails {
            let standing = db::invitations::find_standing(&mut *change.tx, change.by.team, &email, change.at).await?;
            outcomes.push(match standing {
                _ if is_suspended(&mut change, &email).await? => Err(skip(email, SUSPENDED)),
                AddressStanding { is_member: true, .. } => Err(is_member(email)),
                AddressStanding { invitation: Some(id), .. } => Ok(renew(&mut change, slug, InvitationId(id)).await?),
                AddressStanding { .. } => Err(skip(email, "has no open invitation")),
            });
        }
        self.send_and_commit(change, outcomes).await
    }

    /// An invitation names its inviter and ends with their role, so a command needs one too.
    async fn change_for_admin(&self, email: &str, slug: &str) -> Result<Change> {
        self.team_by_slug(slug).await?;
        let grant = self.authorize_admin(&self.caller_by_email(email).await?, slug).await.map_err(|error| match error.0 {
            AppError::NotFound(_) => Error::invalid("by", format!("{email} is not in the team {slug}. Name one of its admins with --by.")),
            _ => error,
        })?;
        let mut change = self.change_team(grant, TeamLock::Members).await?;
        change.actor = Actor::default();
        Ok(change)
    }

    async fn invite_each(&self, mut change: Change, slug: &str, emails: Vec<String>, role: Role) -> Result<Vec<Invited>> {
        let mut outcomes = Vec::new();
        for email in emails {
            let standing = db::invitations::find_standing(&mut *change.tx, change.by.team, &email, change.at).await?;
            outcomes.push(match standing {
                _ if is_suspended(&mut change, &email).await? => Err(skip(email, SUSPENDED)),
                AddressStanding { is_member: true, .. } => Err(is_member(email)),
                AddressStanding { role: Some(role), .. } => Err(skip(email, &format!("is already invited as {role}"))),
                AddressStanding { .. } => Ok(insert(&mut change, slug, Some(&email), role).await?),
            });
        }
        self.send_and_commit(change, outcomes).await
    }

    async fn send_and_commit(&self, mut change: Change, outcomes: Vec<Result<Unsent, Invited>>) -> Result<Vec<Invited>> {
        let mut invited = Vec::new();
        for outcome in outcomes {
            invited.push(match outcome {
                Ok(unsent) => Invited {
                    invitation: Some(unsent.id),
                    email: unsent.email.clone(),
                    link: Some(self.send_invitation(&mut change, unsent).await?),
                    skipped: None,
                },
                Err(skipped) => skipped,
            });
        }
        change.commit().await.map(|()| invited)
    }
}

/// The link that was shown before ends, because its holder could otherwise still use it after losing the admin role.
async fn renew(change: &mut Change, slug: &str, id: InvitationId) -> Result<Unsent> {
    let (secret, by, times) = (secrets::link(), change.by, [change.at, change.at + LIFETIME]);
    let renewed = db::invitations::renew(&mut change.tx, (by.team, id), (by.account, &secrets::hash(&secret)), times).await?;
    let RenewedInvitation { role, email } = renewed.ok_or_else(has_ended)?;
    require_not_suspended(change, email.as_deref()).await?;
    log_sent(change, Action::InvitationResent, &describe(slug, &role, email.as_deref()));
    Ok(Unsent { id, email, secret })
}

fn require_addresses(list: &str) -> Result<Vec<String>> {
    Some(addresses::parse(list)?).filter(|emails| !emails.is_empty()).ok_or_else(|| Error::invalid("emails", "The list has no address."))
}

fn is_member(email: String) -> Invited {
    skip(email, "is already a member")
}

fn skip(email: String, reason: &str) -> Invited {
    Invited { skipped: Some(format!("{email} {reason}.")), email: Some(email), link: None, invitation: None }
}

fn has_ended() -> Error {
    Error::missing("This invitation has been used, has expired or was revoked.")
}
