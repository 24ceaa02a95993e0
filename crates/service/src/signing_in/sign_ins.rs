//! Signing in with a password, and who may do that.

use db::accounts::{Account, AccountKind};
use model::account::Caller;
use model::error::AppError;
use model::ids::AccountId;
use model::sign_in::{ProviderLink, SignInOptions};

use super::company_sign_in::Arrival;
use crate::access::require_session;
use crate::operating::security_events::Action;
use crate::{Actor, ClientInfo, Error, Result, Service, SignInStep, SignedIn};

pub(crate) fn passwords_are_off() -> Error {
    Error::forbidden("Passwords are switched off on this Quorum. Use your company's sign-in.")
}

pub(crate) fn suspended() -> Error {
    Error::forbidden("This account is suspended. Contact the operator of this Quorum.")
}

impl Service {
    pub async fn get_sign_in_options(&self, client: &ClientInfo) -> Result<SignInOptions> {
        let lapsed = db::sessions::find_lapsed(&self.db, &client.session, self.clock.now()).await?;
        Ok(SignInOptions {
            is_server_closed: self.is_closed().await?,
            providers: self.provider_links().await?,
            passwords: db::instance::allows_passwords(&self.db).await?,
            renew: lapsed.map(|session| session.provider),
            needs_passkey: self.find_awaiting_passkey(client).await?.is_some(),
        })
    }

    pub(crate) async fn provider_links(&self) -> Result<Vec<ProviderLink>> {
        let providers = db::providers::list(&self.db).await?;
        Ok(providers.into_iter().map(|row| ProviderLink { slug: row.provider.slug, name: row.provider.name }).collect())
    }

    pub async fn sign_in(&self, email: &str, password: &str, client: &ClientInfo) -> Result<SignInStep> {
        let (account, actor) = (db::accounts::find_by_email(&self.db, email.trim()).await?, Actor::from(client));
        let is_correct = self.is_password(email, account.as_ref(), password, client).await?;
        let subject = account.as_ref().map(|account| account.id);
        // What was typed as an unknown address is not recorded, because it may be a password.
        let refusal = match account {
            Some(account) if is_correct && account.suspended => suspended(),
            Some(account) if is_correct => match self.may_sign_in_with_password(&account).await {
                Ok(()) => return self.after_password(&account, password, None, actor).await,
                Err(refusal) => refusal,
            },
            _ => Error::invalid("", "Incorrect e-mail address or password."),
        };
        self.log_event(actor, Action::SignInRefused, subject, &refusal.to_string()).await?;
        Err(refusal)
    }

    /// Asks for a passkey if the account has one, or else signs in. With an `arrival`, that also links the identity.
    pub(crate) async fn after_password(
        &self,
        account: &Account,
        password: &str,
        arrival: Option<Arrival>,
        actor: Actor,
    ) -> Result<SignInStep> {
        self.upgrade_hash(account, password).await?;
        if let Some(request) = self.request_passkey(account.id, arrival.as_ref()).await? {
            return Ok(SignInStep::Passkey(request));
        }
        Ok(SignInStep::Done(self.complete_sign_in(account.id, arrival, "with a password", actor).await?))
    }

    pub(crate) async fn complete_sign_in(&self, account: AccountId, arrival: Option<Arrival>, how: &str, actor: Actor) -> Result<SignedIn> {
        let mut change = self.change_as(actor.known_as(account)).await?;
        if let Some(arrival) = arrival {
            change.log(Action::IdentityLinked, account, &format!("{}, {how}", arrival.provider_name));
            return self.admit(change, account, &arrival).await;
        }
        change.log(Action::SignedIn, account, how);
        change.commit().await?;
        Ok(account.into())
    }

    /// Stands before every use, change and reset of a password.
    pub(crate) async fn may_use_password(&self, account: &Account) -> Result<()> {
        if account.kind != AccountKind::Person {
            return Err(Error::forbidden("Guests, machines and the sample’s people have no password."));
        }
        if account.operator || db::instance::allows_passwords(&self.db).await? { Ok(()) } else { Err(passwords_are_off()) }
    }

    /// A provider that has blocked somebody must also keep them out of Quorum, so a linked account's password may not sign in.
    pub(crate) async fn may_sign_in_with_password(&self, account: &Account) -> Result<()> {
        self.may_use_password(account).await?;
        if db::instance::password_signs_in(&self.db, account.id).await? {
            return Ok(());
        }
        Err(Error::forbidden("This account is linked to your company's sign-in. Use that instead of the password."))
    }

    /// Asks a signed-in person for their password again, before a change that could take the account from them.
    pub(crate) async fn require_password(&self, caller: &Caller, (field, password): (&str, &str), client: &ClientInfo) -> Result<Account> {
        require_session(caller)?;
        let account = db::accounts::find_by_id(&self.db, caller.account).await?.ok_or(AppError::SignedOut)?;
        self.may_use_password(&account).await?;
        if !self.is_password(&caller.email, Some(&account), password, client).await? {
            self.log_event(caller.into(), Action::PasswordRefused, Some(caller.account), "").await?;
            return Err(Error::invalid(field, "Your current password is incorrect."));
        }
        Ok(account)
    }

    /// Checks a password within the limits on guesses. It takes as long without an account.
    pub(crate) async fn is_password(&self, email: &str, account: Option<&Account>, password: &str, client: &ClientInfo) -> Result<bool> {
        let charge = self.limit_sign_in(email, account.map(|account| account.id), &client.address).await?;
        let is_correct = self.config.passwords.verify(password, account.and_then(|account| account.password_hash.as_deref())).await?;
        if is_correct {
            self.refund(charge).await?;
        }
        Ok(is_correct)
    }

    /// Replaces a weak hash with one that has the current parameters, while the password is available.
    async fn upgrade_hash(&self, account: &Account, password: &str) -> Result<()> {
        let Some(old) = account.password_hash.as_deref().filter(|hash| sign_in::passwords::is_outdated(hash)) else { return Ok(()) };
        let new = self.config.passwords.hash(password).await?;
        let mut change = self.change_without_role().await?;
        db::accounts::upgrade_hash(&mut change.tx, account.id, old, &new).await?;
        change.commit().await
    }
}
