//! Creates teams and invitations.

use api::teams::{CreateTeam, RevokeInvitation};
use async_trait::async_trait;
use db::invitations::{NewInvitation, RevokedInvitation};
use db::locks::TeamLock;
use db::teams::TeamRow;
use mail::Email;
use model::account::Caller;
use model::error::AppError;
use model::ids::{AccountId, InvitationId, TeamId};
use model::role::Role;
use model::sentence::say_date;
use model::team::NewLink;
use platform::clock::fresh_id;
use sign_in::secrets;
use time::Duration;

use super::add_member;
use crate::access::require_operator;
use crate::change::{Change, NoRole};
use crate::input::identifiers;
use crate::notifications::outgoing_mail::Letter;
use crate::operating::audit::MemberEvent;
use crate::operating::security_events::Action;
use crate::{Actor, Error, Handle, Result, Service};

mod lists;
mod looks;

/// How long an invitation can be used.
const LIFETIME: Duration = Duration::days(7);
/// Any account can use a link, so an invitation would be a way around the suspension.
const SUSPENDED: &str = "belongs to a suspended account. Ask the operator to reactivate it, or to release the address for somebody new";

#[async_trait]
impl Handle<CreateTeam> for Service {
    async fn handle(&self, caller: &Caller, CreateTeam { slug, name, time_zone }: CreateTeam) -> Result<String> {
        require_operator(caller)?;
        let slug = if slug.is_empty() { identifiers::slugify(&name) } else { slug };
        self.create_team_with_admin(&slug, &name, &time_zone, caller.account, caller.into()).await?;
        Ok(slug)
    }
}

#[async_trait]
impl Handle<RevokeInvitation> for Service {
    async fn handle(&self, caller: &Caller, RevokeInvitation { team: slug, invitation }: RevokeInvitation) -> Result<()> {
        let grant = self.authorize_admin(caller, &slug).await?;
        let mut change = self.change_team(grant, TeamLock::Shared).await?;
        let revoked = db::invitations::revoke(&mut change.tx, grant.team, invitation, change.at).await?;
        log_revoked(&mut change, revoked.ok_or_else(|| Error::missing("This invitation does not exist or has already been used."))?);
        change.commit().await
    }
}

impl Service {
    /// Creates a team with its first admin.
    pub(crate) async fn create_team_with_admin(
        &self,
        slug: &str,
        name: &str,
        time_zone: &str,
        admin: AccountId,
        actor: Actor,
    ) -> Result<TeamId> {
        let (slug, name) = (identifiers::slug(slug)?.to_owned(), identifiers::name("name", name)?.to_owned());
        let team = TeamRow { id: TeamId(fresh_id()), slug, name };
        let mut change = self.change_as(actor).await?;
        insert_team(&mut change, &team, time_zone, admin).await?;
        change.commit().await?;
        Ok(team.id)
    }

    /// Returns the inviter's link. They can pass it on, so it is no error if the recipient has had too many e-mails.
    async fn send_invitation(&self, change: &mut Change, Unsent { id, email, secret }: Unsent) -> Result<NewLink> {
        let mailed = match email {
            Some(email) => change.mail_within_limit(&email, Letter::Invitation { invitation: id }).await?,
            None => false,
        };
        Ok(NewLink { link: self.config.links.invitation(&secret), mailed })
    }

    /// Each e-mail has a link of its own. Only the mailbox gets it, so using it proves the address.
    pub(crate) async fn write_invitation_mail(&self, id: InvitationId) -> Result<Option<Email>> {
        let (secret, mut change) = (secrets::link(), self.change_without_role().await?);
        let Some(text) = db::invitations::find_text(&mut *change.tx, id, change.at).await? else { return Ok(None) };
        db::invitations::insert_link(&mut change.tx, id, &secrets::hash(&secret)).await?;
        change.commit().await?;
        let link = self.config.links.invitation(&secret);
        Ok(Some(Email::invitation(&text.by, &text.team, &link, &say_date(text.expires_at.date()))))
    }
}

/// An invitation whose e-mail is not queued yet.
struct Unsent {
    id: InvitationId,
    email: Option<String>,
    secret: String,
}

async fn insert(change: &mut Change, slug: &str, email: Option<&str>, role: Role) -> Result<Unsent> {
    require_not_suspended(change, email).await?;
    let (id, secret) = (InvitationId(fresh_id()), secrets::link());
    let invitation = NewInvitation {
        id,
        team: change.by.team,
        token_hash: &secrets::hash(&secret),
        email,
        role,
        invited_by: change.by.account,
        created_at: change.at,
        expires_at: change.at + LIFETIME,
    };
    if !db::invitations::insert(&mut change.tx, invitation).await? {
        let message = "A team can have at most 100 open invitations, so nobody was invited. Revoke some first, or invite fewer people.";
        return Err(Error::conflict("too-many-invitations", message));
    }
    log_sent(change, Action::Invited, &describe(slug, role.as_str(), email));
    Ok(Unsent { id, email: email.map(str::to_owned), secret })
}

async fn require_not_suspended(change: &mut Change, email: Option<&str>) -> Result<()> {
    match email {
        Some(email) if is_suspended(change, email).await? => Err(Error::invalid("email", format!("{email} {SUSPENDED}."))),
        _ => Ok(()),
    }
}

async fn is_suspended(change: &mut Change, email: &str) -> Result<bool> {
    Ok(db::accounts::find_by_email(&mut *change.tx, email).await?.is_some_and(|account| account.suspended))
}

/// A command has no actor, so its event concerns the admin whom it names as the inviter.
fn log_sent(change: &mut Change, action: Action, detail: &str) {
    let inviter = change.actor.account.is_none().then_some(change.by.account);
    change.log(action, inviter, detail);
}

fn describe(slug: &str, role: &str, email: Option<&str>) -> String {
    format!("{role} in {slug}, for {}", email.unwrap_or("anyone with the link"))
}

pub(crate) async fn insert_team(change: &mut Change<NoRole>, team: &TeamRow, time_zone: &str, admin: AccountId) -> Result<()> {
    let duplicate = || AppError::invalid("slug", format!("“{}” is or was the address of a team. Choose another.", team.slug));
    db::teams::insert(&mut change.tx, team, change.at, duplicate).await?;
    super::time_zone::set_first(&mut change.tx, team.id, admin, time_zone).await?;
    change.log(Action::TeamCreated, None, &team.slug);
    add_member(change, MemberEvent { team: team.id, account: admin, by: None }, Role::Admin).await.map(drop)
}

/// Ends the invitations that are addressed to a person, in one team or in all. Any account can use a link, so a spare one is a way back in.
pub(super) async fn end_invitations_to<By>(change: &mut Change<By>, team: Option<TeamId>, account: AccountId) -> Result<()> {
    for revoked in db::invitations::revoke_by_addressee(&mut change.tx, team, account, change.at).await? {
        log_revoked(change, revoked);
    }
    Ok(())
}

pub(super) fn log_revoked<By>(change: &mut Change<By>, RevokedInvitation { team, role, email }: RevokedInvitation) {
    change.log(Action::InvitationRevoked, None, &describe(&team, &role, email.as_deref()));
}

impl<By> Change<By> {
    /// Ends the invitations that are addressed to a person, in all teams.
    pub async fn end_all_invitations_to(&mut self, account: AccountId) -> Result<()> {
        end_invitations_to(self, None, account).await
    }
}
