//! Passkeys as a second factor after the password (W3C Web Authentication).

use api::credentials::AddPasskey;
use async_trait::async_trait;
use model::account::Caller;
use model::ids::{AccountId, PasskeyId};
use model::sign_in::PasskeyRequest;
use sign_in::passkeys::{Passkey, RelyingParty, relying_party};
use sign_in::secrets;
use sqlx::PgExecutor;
use uuid::Uuid;

use super::challenges::{Challenge, ChallengeId, expired};
use super::company_sign_in::Arrival;
use super::passkey_hosts::explain_other_host;
use super::sign_ins::suspended;
use crate::access::require_session;
use crate::change::Change;
use crate::input::identifiers;
use crate::operating::security_events::Action;
use crate::{ClientInfo, Error, Handle, Result, Service, SignedIn};

const MAX_PASSKEYS: usize = 20;

fn not_accepted() -> Error {
    Error::invalid("", "This passkey was not accepted. Try again, or use another one.")
}

async fn list(db: impl PgExecutor<'_>, account: AccountId) -> Result<Vec<(Uuid, Passkey)>> {
    let rows = db::passkeys::list(db, account).await?;
    rows.into_iter().map(|row| Ok((row.id, serde_json::from_value(row.credential)?))).collect()
}

fn ticket_challenge(ticket: &str) -> ChallengeId {
    ChallengeId::new("passkey", ticket)
}

#[async_trait]
impl Handle<AddPasskey> for Service {
    async fn handle(&self, caller: &Caller, AddPasskey { ticket, answer }: AddPasskey) -> Result<()> {
        require_session(caller)?;
        let mut change = self.change_as(caller).await?;
        let Challenge::NewPasskey { account, name, state } = change.take_challenge(&ticket_challenge(&ticket)).await? else {
            return Err(expired());
        };
        let answer = serde_json::from_str(&answer).map_err(|_| not_accepted())?;
        let passkey = self.relying_party()?.finish_passkey_registration(&answer, &state).map_err(|_| not_accepted())?;
        let (id, credential) = (passkey.cred_id(), serde_json::to_value(&passkey)?);
        let host = self.config.links.passkey_host();
        if account != caller.account || !db::passkeys::insert(&mut change.tx, account, &name, &host, (id, &credential), change.at).await? {
            return Err(not_accepted());
        }
        change.log(Action::PasskeyAdded, account, &name);
        let text = "A passkey was added to your Quorum account. If that was not you, tell the operator of your Quorum at once.";
        change.mail_notice(&caller.email, "Your Quorum account has a new passkey", text).await?;
        change.commit().await
    }
}

impl Service {
    pub async fn begin_passkey(&self, caller: &Caller, name: &str, password: &str, client: &ClientInfo) -> Result<PasskeyRequest> {
        let name = identifiers::name("name", name)?;
        self.require_password(caller, ("password", password), client).await?;
        self.request_new_passkey(caller, name).await
    }

    pub(super) async fn request_new_passkey(&self, caller: &Caller, name: &str) -> Result<PasskeyRequest> {
        let known = list(&self.db, caller.account).await?;
        if known.len() >= MAX_PASSKEYS {
            return Err(Error::conflict("too-many-passkeys", "You have reached the limit of 20 passkeys. Remove one first."));
        }
        let known = known.iter().map(|(_, passkey)| passkey.cred_id().clone()).collect();
        let begun = self.relying_party()?.start_passkey_registration(caller.account.0, &caller.email, &caller.name, Some(known));
        let (options, state) = begun.map_err(|error| Error::internal(&error))?;
        let challenge = Challenge::NewPasskey { account: caller.account, name: name.into(), state };
        self.issue_request(serde_json::to_string(&options.public_key)?, challenge).await
    }

    pub async fn remove_passkey(&self, caller: &Caller, passkey: PasskeyId, password: &str, client: &ClientInfo) -> Result<()> {
        self.require_password(caller, ("password", password), client).await?;
        let mut change = self.change_as(caller).await?;
        change.remove_passkeys(caller.account, Some(passkey)).await?;
        // Otherwise whoever knows the password could add the next passkey.
        if db::instance::requires_passkey(&mut *change.tx).await? && list(&mut *change.tx, caller.account).await?.is_empty() {
            return Err(Error::conflict("last-passkey", "This Quorum requires a passkey. Add another one before you remove this one."));
        }
        change.end_sessions_without_second_factor(Some(caller.account)).await?;
        change.commit().await
    }

    /// Returns the request for one of an account's passkeys, or `None` if it has none.
    pub(crate) async fn request_passkey(&self, account: AccountId, arrival: Option<&Arrival>) -> Result<Option<PasskeyRequest>> {
        let passkeys: Vec<_> = list(&self.db, account).await?.into_iter().map(|(_, passkey)| passkey).collect();
        if passkeys.is_empty() {
            return Ok(None);
        }
        // The browser is asked anyway, because the host name of an older passkey is only assumed.
        let obstacle = explain_other_host(&db::passkeys::list(&self.db, account).await?, &self.config.links.passkey_host());
        let party = self.relying_party().map_err(|error| obstacle.clone().map_or(error, |why| Error::conflict("no-host-name", why)))?;
        let (options, state) = party.start_passkey_authentication(&passkeys).map_err(|error| Error::internal(&error))?;
        let challenge = Challenge::Passkey { account, state, arrival: arrival.cloned() };
        let request = self.issue_request(serde_json::to_string(&options.public_key)?, challenge).await?;
        Ok(Some(PasskeyRequest { obstacle, ..request }))
    }

    pub async fn finish_sign_in(&self, ticket: &str, answer: &str, client: &ClientInfo) -> Result<SignedIn> {
        let mut change = self.change_as(client).await?;
        let Challenge::Passkey { account, state, arrival } = change.take_challenge(&ticket_challenge(ticket)).await? else {
            return Err(expired());
        };
        let party = self.relying_party()?;
        let checked = serde_json::from_str(answer).ok().and_then(|answer| party.finish_passkey_authentication(&answer, &state).ok());
        // The passkey may have been removed since the request.
        let mut passkeys = list(&mut *change.tx, account).await?.into_iter();
        let used = checked.and_then(|checked| passkeys.find_map(|(id, mut key)| key.update_credential(&checked).map(|_| (id, key))));
        let Some((id, passkey)) = used else {
            change.log(Action::SignInRefused, account, "The passkey was not accepted.");
            change.commit().await?;
            return Err(not_accepted());
        };
        db::passkeys::touch(&mut change.tx, id, &serde_json::to_value(passkey)?, &self.config.links.passkey_host(), change.at).await?;
        let active = db::accounts::find_by_id(&mut *change.tx, account).await?.filter(|account| !account.suspended);
        change.commit().await?;
        let active = active.ok_or_else(suspended)?;
        if arrival.is_none() {
            self.may_sign_in_with_password(&active).await?;
        }
        self.complete_sign_in(account, arrival, "with a password and a passkey", client.into()).await
    }

    async fn issue_request(&self, options: String, challenge: Challenge) -> Result<PasskeyRequest> {
        let ticket = secrets::link();
        self.store_challenge(&ticket_challenge(&ticket), &challenge).await?;
        Ok(PasskeyRequest { ticket, options, obstacle: None })
    }

    pub(super) fn relying_party(&self) -> Result<RelyingParty> {
        let origin = self.config.links.passkey_origin();
        let origin =
            origin.ok_or_else(|| Error::conflict("no-host-name", "Passkeys need a host name, and this Quorum has an IP address."))?;
        relying_party(&origin).map_err(|error| Error::internal(&error))
    }
}

impl<By> Change<By> {
    /// Removes one of an account's passkeys, or all of them.
    pub async fn remove_passkeys(&mut self, account: AccountId, only: Option<PasskeyId>) -> Result<()> {
        let change = self;
        for name in db::passkeys::delete(&mut change.tx, account, only).await? {
            change.log(Action::PasskeyRemoved, account, &name);
        }
        Ok(())
    }
}
