//! Proof of an address that a provider does not vouch for, or that an account has already.

use db::accounts::{Account, AccountKind};
use model::ids::AccountId;
use model::sign_in::PendingIdentity;

use super::Arrival;
use crate::change::{Change, NoRole};
use crate::operating::security_events::Action;
use crate::signing_in::challenges::{Challenge, ChallengeId, expired};
use crate::signing_in::password_reset::replace_password;
use crate::signing_in::sign_ins::suspended;
use crate::{ClientInfo, Error, Result, Service, SignInStep, SignedIn};

pub(super) fn identity_challenge(secret: &str) -> ChallengeId {
    ChallengeId::new("identity", secret)
}

impl Service {
    /// Returns the browser's arrival, and the person who has its address.
    async fn find_pending(&self, client: &ClientInfo) -> Result<(Arrival, Option<Account>)> {
        let Some(Challenge::Identity { arrival }) = self.find_challenge(&identity_challenge(&client.challenge)).await? else {
            return Err(expired());
        };
        let account = db::accounts::find_by_email(&self.db, arrival.email().ok_or_else(expired)?).await?;
        Ok((arrival, account.filter(|account| account.kind == AccountKind::Person)))
    }

    pub async fn get_pending_identity(&self, client: &ClientInfo) -> Result<PendingIdentity> {
        let (arrival, account) = self.find_pending(client).await?;
        Ok(PendingIdentity {
            email: arrival.email().unwrap_or_default().into(),
            has_account: account.is_some(),
            has_password: account.as_ref().is_some_and(|account| account.password_hash.is_some()),
            sends_mail: self.sends_mail(),
            next: if account.is_some() { arrival.next.clone() } else { self.next_for_new_account(&arrival).await? },
            provider: arrival.provider_name,
        })
    }

    /// It works while passwords are off too, because the provider has signed the person in.
    pub async fn link_by_password(&self, password: &str, client: &ClientInfo) -> Result<SignInStep> {
        let (arrival, account) = self.find_pending(client).await?;
        let account = account.ok_or_else(expired)?;
        if !self.is_password(&account.email, Some(&account), password, client).await? {
            let reason = format!("Incorrect password, to link {}.", arrival.provider_name);
            self.log_event(client.into(), Action::SignInRefused, Some(account.id), &reason).await?;
            return Err(Error::invalid("password", "This password is incorrect."));
        }
        if account.suspended {
            return Err(suspended());
        }
        self.after_password(&account, password, Some(arrival), client.into()).await
    }

    pub async fn send_identity_code(&self, client: &ClientInfo) -> Result<()> {
        let (arrival, account) = self.find_pending(client).await?;
        self.limit_form("code", &client.address).await?;
        self.require_code_is_enough(&arrival, account.as_ref(), client).await?;
        let (email, provider) = (arrival.email().unwrap_or_default().to_owned(), &arrival.provider_name);
        let purpose = match account {
            Some(_) => {
                format!("open your Quorum account with {provider} from now on. That ends its password, passkeys, sessions and tokens")
            }
            None => format!("sign in to Quorum with {provider}"),
        };
        let id = identity_challenge(&client.challenge);
        let problem = self.find_code_problem(&id).await?;
        self.mail_code(&id, &Challenge::Identity { arrival }, &email, &purpose).await?;
        // Whoever asks again learns why the last code has not come.
        problem.map_or(Ok(()), |problem| Err(Error::unavailable(problem)))
    }

    /// A code ends the account's passkeys, so it would let a mailbox alone pass the second factor.
    async fn require_code_is_enough(&self, arrival: &Arrival, account: Option<&Account>, client: &ClientInfo) -> Result<()> {
        let Some(account) = account else { return Ok(()) };
        let signed_in = self.find_signed_in(client).await?;
        let skips_passkey = signed_in != Some(account.id) && !db::passkeys::list(&self.db, account.id).await?.is_empty();
        if !skips_passkey && self.is_mailbox_enough(account.id, signed_in).await? {
            return Ok(());
        }
        self.leave_to_operator(arrival, account.id, client).await?;
        Err(Error::forbidden(
            "This account has a company sign-in or a passkey, so a code is not enough. If it is yours, sign in to it in another tab and try \
             again here. Otherwise ask the operator of this Quorum, who can now give you that account or free the address for a new one.",
        ))
    }

    /// Whoever took the address first may not own it, so nothing that they set up may remain.
    pub async fn link_by_code(&self, code: &str, client: &ClientInfo) -> Result<SignedIn> {
        let id = identity_challenge(&client.challenge);
        self.check_code(&id, code, client.into()).await?;
        let (arrival, account) = self.find_pending(client).await?;
        self.require_code_is_enough(&arrival, account.as_ref(), client).await?;
        let mut change = self.change_as(client).await?;
        change.take_challenge(&id).await?;
        let Some(account) = account else { return self.create_company_account(change, &arrival, true).await };
        change.actor = change.actor.known_as(account.id);
        remove_ways_in(&mut change, account.id).await?;
        db::accounts::confirm_email(&mut change.tx, account.id, &account.email, change.at).await?;
        db::accounts::unmark_operator_reset(&mut change.tx, account.id).await?;
        change.log(Action::IdentityLinked, account.id, &format!("{}, with a code, in place of all other ways in", arrival.provider_name));
        self.admit(change, account.id, &arrival).await
    }
}

/// Ends an account's password, sessions, passkeys, tokens and company sign-ins.
pub(crate) async fn remove_ways_in(change: &mut Change<NoRole>, account: AccountId) -> Result<()> {
    replace_password(change, account, None, &[]).await?;
    change.remove_passkeys(account, None).await?;
    change.revoke_all_tokens(account).await?;
    db::identities::delete_by_account(&mut change.tx, account).await?;
    Ok(())
}
