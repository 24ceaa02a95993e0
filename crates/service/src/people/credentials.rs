//! An account's own e-mail address and ways to sign in.

use api::credentials::{ConfirmEmail, GetAccountSecurity, ListOwnEvents, SendEmailCode};
use async_trait::async_trait;
use model::account::Caller;
use model::error::AppError;
use model::ids::{AccountId, PasskeyId};
use model::mailing::{Delivery, MailReport};
use model::page::Page;
use model::sign_in::{AccountSecurity, Passkey, ProviderLink, SecurityEvent};

use crate::access::require_session;
use crate::change::Change;
use crate::input::identifiers;
use crate::notifications::outgoing_mail::Topic;
use crate::operating::security_events::Action;
use crate::signing_in::challenges::{Challenge, ChallengeId, expired};
use crate::{ClientInfo, Error, Handle, Result, Service};

fn email_challenge(account: AccountId) -> ChallengeId {
    ChallengeId::new("email", account)
}

#[async_trait]
impl Handle<GetAccountSecurity> for Service {
    async fn handle(&self, caller: &Caller, _: GetAccountSecurity) -> Result<AccountSecurity> {
        require_session(caller)?;
        let account = db::accounts::find_by_id(&self.db, caller.account).await?.ok_or(AppError::SignedOut)?;
        let linked = db::identities::list_providers(&self.db, caller.account).await?;
        let providers = db::providers::list(&self.db).await?.into_iter().map(|row| row.provider);
        let passkeys = db::passkeys::list(&self.db, caller.account).await?.into_iter();
        Ok(AccountSecurity {
            confirmed: account.confirmed,
            by_operator: db::accounts::is_email_by_operator(&self.db, caller.account).await?,
            sends_mail: self.sends_mail(),
            uses_password: account.password_hash.is_some() && self.may_use_password(&account).await.is_ok(),
            password_signs_in: db::instance::password_signs_in(&self.db, caller.account).await?,
            passkeys: passkeys.map(|row| Passkey { id: PasskeyId(row.id), name: row.name, used: row.used_at }).collect(),
            providers: providers.map(|one| (ProviderLink { slug: one.slug, name: one.name }, linked.contains(&one.id))).collect(),
            tokens_asleep: db::tokens::are_asleep(&self.db, caller.account, self.clock.now()).await?,
            unsent_mail: self.list_unsent_mail(caller).await?,
            email: account.email,
        })
    }
}

#[async_trait]
impl Handle<ListOwnEvents> for Service {
    async fn handle(&self, caller: &Caller, ListOwnEvents { after }: ListOwnEvents) -> Result<Page<SecurityEvent>> {
        require_session(caller)?;
        self.list_events(caller.account, after).await
    }
}

#[async_trait]
impl Handle<SendEmailCode> for Service {
    async fn handle(&self, caller: &Caller, _: SendEmailCode) -> Result<()> {
        require_session(caller)?;
        self.mail_email_code(caller.account, &caller.email).await
    }
}

#[async_trait]
impl Handle<ConfirmEmail> for Service {
    async fn handle(&self, caller: &Caller, ConfirmEmail { code }: ConfirmEmail) -> Result<()> {
        require_session(caller)?;
        let id = email_challenge(caller.account);
        let Challenge::Email { email, .. } = self.check_code(&id, &code, caller.into()).await? else { return Err(expired()) };
        let mut change = self.change_as(caller).await?;
        change.take_challenge(&id).await?;
        let is_new = email != caller.email;
        if is_new {
            replace_email(&mut change, caller, &email).await?;
        }
        db::accounts::confirm_email(&mut change.tx, caller.account, &email, change.at).await?;
        db::accounts::unmark_operator_email(&mut change.tx, caller.account).await?;
        change.log(Action::EmailConfirmed, caller.account, &email);
        if is_new {
            let text =
                format!("Your Quorum account now uses the address {email}. If that was not you, tell the operator of your Quorum at once.");
            change.mail_notice(&caller.email, "The address of your Quorum account has changed", &text).await?;
        }
        change.commit().await
    }
}

impl Service {
    /// Leaves out codes that are older than a day, and notifications to an earlier address.
    async fn list_unsent_mail(&self, caller: &Caller) -> Result<Vec<MailReport>> {
        let topics = [Topic::Code(email_challenge(caller.account)), Topic::Notifications(caller.account)];
        let mut reports = self.mail_reports(topics).await?.into_iter();
        let code = reports.next().flatten().filter(|code| self.clock.now() - code.at < time::Duration::DAY);
        let notifications = reports.next().flatten().filter(|notifications| notifications.to == caller.email);
        Ok(code.into_iter().chain(notifications).filter(|report| report.delivery != Delivery::Sent).collect())
    }

    async fn mail_email_code(&self, account: AccountId, email: &str) -> Result<()> {
        let challenge = Challenge::Email { account, email: email.into() };
        self.mail_code(&email_challenge(account), &challenge, email, "confirm this address for your Quorum account").await
    }

    pub async fn change_email(&self, caller: &Caller, email: &str, password: &str, client: &ClientInfo) -> Result<bool> {
        let email = identifiers::email(email)?;
        self.require_password(caller, ("password", password), client).await?;
        self.limit_form("change-email", &client.address).await?;
        if self.sends_mail() {
            // Only the owner of the new address learns whether it has an account.
            return self.mail_email_code(caller.account, email).await.map(|()| true);
        }
        let mut change = self.change_as(caller).await?;
        replace_email(&mut change, caller, email).await?;
        change.commit().await.map(|()| false)
    }

    pub async fn allow_linking(&self, caller: &Caller, password: &str, client: &ClientInfo) -> Result<()> {
        self.require_password(caller, ("password", password), client).await?;
        self.store_challenge(&link_challenge(client), &Challenge::Link { account: caller.account }).await
    }
}

/// Identifies a session's permission to link an identity.
pub(crate) fn link_challenge(client: &ClientInfo) -> ChallengeId {
    ChallengeId::new("link", data_encoding::HEXLOWER.encode(&client.session))
}

async fn replace_email<By>(change: &mut Change<By>, caller: &Caller, email: &str) -> Result<()> {
    if !db::accounts::update_email(&mut change.tx, caller.account, email, change.at).await? {
        return Err(Error::invalid("email", "Another account uses this e-mail address."));
    }
    change.log(Action::EmailChanged, caller.account, &format!("from {} to {email}", caller.email));
    Ok(())
}
