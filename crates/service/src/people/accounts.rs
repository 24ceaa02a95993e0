//! Accounts: signing up, passwords and sessions.

use api::accounts::{RenameAccount, SetUp, SignUp};
use async_trait::async_trait;
use model::account::{Caller, InvitationPreview, Me};
use model::error::AppError;
use model::ids::AccountId;
use sign_in::secrets;

use crate::access::require_session;
use crate::input::identifiers;
use crate::operating::security_events::Action;
use crate::signing_in::password_reset::{announce_password, replace_password};
use crate::signing_in::passwords;
use crate::{ClientInfo, Error, Handle, Result, Service};

mod address;
mod create;

pub(crate) use create::{insert_account, redeem_invitation};

/// The same error whatever makes the invitation unusable.
fn invalid_invitation() -> Error {
    Error::missing("This invitation has been used, has expired or was revoked. Ask for a new one.")
}

#[async_trait]
impl Handle<RenameAccount> for Service {
    async fn handle(&self, caller: &Caller, RenameAccount { name }: RenameAccount) -> Result<()> {
        require_session(caller)?;
        let name = identifiers::name("name", &name)?;
        let mut change = self.change_without_role().await?;
        db::accounts::update_name(&mut change.tx, caller.account, name).await?;
        change.commit().await
    }
}

impl Service {
    pub async fn needs_set_up(&self) -> Result<bool> {
        Ok(!db::accounts::any_exist(&self.db).await?)
    }

    pub async fn set_up(&self, form: SetUp, client: &ClientInfo) -> Result<AccountId> {
        let charge = self.limit_form("set-up", &client.address).await?;
        self.check_set_up_code(&form.code)?;
        self.refund(charge).await?;
        self.create_first_account(form, client.into()).await
    }

    pub async fn get_invitation(&self, invitation: &str) -> Result<InvitationPreview> {
        let hash = secrets::hash(invitation);
        db::invitations::find_by_token(&self.db, &hash, self.clock.now()).await?.ok_or_else(invalid_invitation)
    }

    pub async fn sign_up(&self, form: SignUp, client: &ClientInfo) -> Result<AccountId> {
        let charge = self.limit_form("sign-up", &client.address).await?;
        let account = self.create_invited_account(form, client.into()).await?;
        self.refund(charge).await?;
        Ok(account)
    }

    pub async fn reset_password(&self, link: &str, password: &str, revoke_tokens: bool, client: &ClientInfo) -> Result<()> {
        let charge = self.limit_form("reset", &client.address).await?;
        self.set_password_by_link(link, password, revoke_tokens, client.into()).await?;
        self.refund(charge).await
    }

    pub async fn change_password(&self, caller: &Caller, current: &str, new: &str, revoke_tokens: bool, client: &ClientInfo) -> Result<()> {
        require_session(caller)?;
        passwords::check(new, passwords::MIN_ON_PAGES, &caller.email, &caller.name).await.map_err(|error| on_field("new", error))?;
        self.require_password(caller, ("current", current), client).await?;
        let password_hash = self.config.passwords.hash(new).await?;
        let mut change = self.change_as(caller).await?;
        replace_password(&mut change, caller.account, Some(&password_hash), &client.session).await?;
        change.log(Action::PasswordChanged, caller.account, "");
        if revoke_tokens {
            change.revoke_all_tokens(caller.account).await?;
        }
        announce_password(&mut change, &caller.email).await?;
        change.commit().await
    }

    pub async fn get_me(&self, caller: &Caller) -> Result<Me> {
        let teams = db::accounts::list_memberships(&self.db, caller.account).await?;
        let needs = self.list_needs(caller, &teams).await?;
        // A token is limited to one team.
        let recent = if caller.token.is_none() { db::home::list_recent(&self.db, caller.account).await? } else { Vec::new() };
        let sample = self.find_sample(caller, None).await?;
        Ok(Me {
            account: caller.account,
            name: caller.name.clone(),
            email: caller.email.clone(),
            operator: caller.operator,
            is_server_closed: self.is_closed().await?,
            teams,
            waiting: needs.len().try_into().unwrap_or(u32::MAX),
            needs,
            recent,
            sample,
        })
    }
}

/// Moves a validation error to another field of the form.
fn on_field(field: &str, error: Error) -> Error {
    match error {
        Error(AppError::Invalid { message, .. }) => Error::invalid(field, message),
        error => error,
    }
}
