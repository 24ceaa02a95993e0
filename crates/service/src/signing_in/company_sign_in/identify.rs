//! Whose account an identity is. The provider and the subject say so, and never the address alone.

use db::accounts::{Account, AccountKind, NewAccount};
use model::ids::AccountId;
use model::provider::{Identity, Provider};
use serde::{Deserialize, Serialize};
use sign_in::oidc::is_domain_allowed;
use sign_in::secrets;

use super::Outcome;
use super::confirm::identity_challenge;
use crate::change::{Change, NoRole};
use crate::input::identifiers;
use crate::operating::security_events::Action;
use crate::people::accounts::{insert_account, redeem_invitation};
use crate::people::credentials::link_challenge;
use crate::signing_in::challenges::{Challenge, expired};
use crate::signing_in::sign_ins::suspended;
use crate::{Actor, ClientInfo, Error, PROOF_LIFETIME, Result, Service, SignedIn};

/// Someone whom a provider has sent back.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Arrival {
    pub identity: Identity,
    pub provider_name: String,
    /// The local path that they want to go to.
    pub next: String,
}

impl Arrival {
    /// Returns the address, if it is a valid one.
    pub fn email(&self) -> Option<&str> {
        identifiers::email(self.identity.email.as_deref()?).ok()
    }

    /// Returns the secret of the invitation that they came for.
    pub(super) fn invitation(&self) -> Option<&str> {
        self.next.strip_prefix("/invitations/")
    }
}

impl Service {
    /// Returns where a new account goes. Call it before the invitation is used up.
    pub(super) async fn next_for_new_account(&self, arrival: &Arrival) -> Result<String> {
        let Some(secret) = arrival.invitation() else { return Ok(arrival.next.clone()) };
        let invitation = db::invitations::find_by_token(&self.db, &secrets::hash(secret), self.clock.now()).await?;
        Ok(invitation.and_then(|invitation| invitation.design).unwrap_or_else(|| "/".into()))
    }

    pub(super) async fn arrive(&self, provider: &Provider, arrival: Arrival, client: &ClientInfo) -> Result<Outcome> {
        let known = db::identities::find_account(&self.db, &arrival.identity).await?;
        let outcome = match known {
            Some(account) => self.return_to(account, &arrival, client).await,
            None => self.first_arrival(provider, &arrival, client).await,
        };
        if let Err(refusal @ Error(model::error::AppError::Forbidden(_))) = &outcome {
            let who = arrival.email().unwrap_or(&arrival.identity.subject);
            let reason = format!("{who} was told: {refusal} Their subject is “{}”.", arrival.identity.subject);
            self.note_refusal(provider, known, &reason, client.into()).await?;
        }
        outcome
    }

    /// Renews the browser's session if it is the same account's, so that its other tabs stay signed in.
    async fn return_to(&self, account: AccountId, arrival: &Arrival, client: &ClientInfo) -> Result<Outcome> {
        let mut change = self.change_as(Actor::from(client).known_as(account)).await?;
        let proof = [change.at, change.at + PROOF_LIFETIME];
        let is_renewed = db::sessions::update_proof(&mut change.tx, &client.session, (account, arrival.identity.provider), proof).await?;
        let (who, next) = (self.admit(change, account, arrival).await?, arrival.next.clone());
        Ok(if is_renewed { Outcome::Proceed(next) } else { Outcome::SignedIn(who, next) })
    }

    async fn first_arrival(&self, provider: &Provider, arrival: &Arrival, client: &ClientInfo) -> Result<Outcome> {
        let no_address = || {
            Error::forbidden(format!(
                "{} did not send your e-mail address (the claim “email”). Ask the operator of this Quorum.",
                provider.name
            ))
        };
        let email = arrival.email().ok_or_else(no_address)?;
        let existing = db::accounts::find_by_email(&self.db, email).await?;
        match &existing {
            Some(account) if account.kind == AccountKind::Machine => {
                return Err(Error::forbidden("This address belongs to a machine's account."));
            }
            Some(account) if account.kind == AccountKind::Person => {
                if account.suspended || db::identities::list_providers(&self.db, account.id).await?.contains(&provider.id) {
                    self.leave_to_operator(arrival, account.id, client).await?;
                    return Err(Error::forbidden(format!(
                        "{email} belongs to an earlier Quorum account, which may be someone else's. Ask the operator of this Quorum, who \
                         can now give you that account or free the address for a new one."
                    )));
                }
                // They have no way to prove that the account is theirs.
                if account.password_hash.is_none() && !self.sends_mail() {
                    self.leave_to_operator(arrival, account.id, client).await?;
                }
            }
            _ => self.require_welcome(provider, arrival, email).await?,
        }
        if existing.is_none() && arrival.identity.is_verified {
            let next = self.next_for_new_account(arrival).await?;
            let who = self.create_company_account(self.change_as(client).await?, arrival, false).await?;
            return Ok(Outcome::SignedIn(who, next));
        }
        let secret = secrets::link();
        self.store_challenge(&identity_challenge(&secret), &Challenge::Identity { arrival: arrival.clone() }).await?;
        Ok(Outcome::Confirm(secret))
    }

    /// Refuses someone who may not have a new account.
    async fn require_welcome(&self, provider: &Provider, arrival: &Arrival, email: &str) -> Result<()> {
        if !db::accounts::any_exist(&self.db).await? {
            return Err(Error::forbidden("This Quorum is not set up yet. Its operator must create the first account."));
        }
        let is_invited = match arrival.invitation() {
            Some(secret) => db::invitations::find_by_token(&self.db, &secrets::hash(secret), self.clock.now()).await?.is_some(),
            None => false,
        };
        if is_invited
            || provider.makes_accounts && is_domain_allowed(provider, email)
            || !self.find_invitations(arrival, None).await?.is_empty()
        {
            return Ok(());
        }
        Err(Error::forbidden(format!("There is no account for {email} yet. Ask a team admin for an invitation.")))
    }

    /// Creates the account of a proved address. Its invitation is used up at once, so that one invitation makes one account.
    pub(super) async fn create_company_account(
        &self,
        mut change: Change<NoRole>,
        arrival: &Arrival,
        replaces_guest: bool,
    ) -> Result<SignedIn> {
        if db::recovery::is_closed(&mut *change.tx).await? {
            return Err(Error::unavailable(model::recovery::CLOSED));
        }
        let email = arrival.email().ok_or_else(expired)?;
        let name: String = arrival.identity.name.as_deref().or(email.split('@').next()).unwrap_or_default().chars().take(100).collect();
        let new = NewAccount {
            email,
            name: &name,
            kind: AccountKind::Person,
            password_hash: None,
            operator: false,
            confirmed: true,
            replaces_guest,
        };
        let account = insert_account(&mut change, new).await?;
        change.actor = change.actor.known_as(account);
        if let Some(invitation) = arrival.invitation() {
            redeem_invitation(&mut change, account, invitation).await?;
        }
        self.admit(change, account, arrival).await
    }

    /// Links an identity to the account that has just typed its password in this session.
    pub(super) async fn link(&self, arrival: Arrival, client: &ClientInfo) -> Result<Outcome> {
        let mut change = self.change_as(client).await?;
        let Challenge::Link { account } = change.take_challenge(&link_challenge(client)).await? else { return Err(expired()) };
        if db::sessions::find_caller(&mut *change.tx, &client.session, change.at).await?.is_none() {
            return Err(expired());
        }
        change.actor = change.actor.known_as(account);
        change.log(Action::IdentityLinked, account, &arrival.provider_name);
        // The link can end the sessions that began with the password, but the provider has just confirmed this one.
        db::sessions::update_provider(&mut change.tx, &client.session, arrival.identity.provider, change.at + PROOF_LIFETIME).await?;
        self.admit(change, account, &arrival).await?;
        Ok(Outcome::Proceed(arrival.next))
    }

    /// Stores the proof, takes over the provider's name and address, commits, and applies invitations and rules.
    pub(crate) async fn admit(&self, mut change: Change<NoRole>, account: AccountId, arrival: &Arrival) -> Result<SignedIn> {
        let (identity, actor) = (&arrival.identity, change.actor);
        let current =
            db::accounts::find_by_id(&mut *change.tx, account).await?.filter(|current| !current.suspended).ok_or_else(suspended)?;
        if db::identities::list_providers(&mut *change.tx, account).await?.is_empty() {
            // From now on the mailbox alone no longer opens the account.
            db::password_resets::delete_mailed(&mut change.tx, account).await?;
        }
        db::disputes::delete_by_newcomer(&mut change.tx, (identity.provider, &identity.subject)).await?;
        if !db::identities::upsert(&mut change.tx, identity, account, change.at).await? {
            return Err(Error::forbidden(format!("This {} account is linked to another Quorum account already.", arrival.provider_name)));
        }
        change.end_password_sessions(Some(account)).await?;
        if let Some(name) = identity.name.as_deref().filter(|name| *name != current.name) {
            db::accounts::update_name(&mut change.tx, account, name).await?;
        }
        if let Some(email) = arrival.email().filter(|_| identity.is_verified) {
            if !email.eq_ignore_ascii_case(&current.email) {
                follow_address(&mut change, &current, arrival, email).await?;
            }
            db::accounts::confirm_email(&mut change.tx, account, email, change.at).await?;
        }
        if !identity.has_all_groups {
            let problem = super::groups_problem(identity, &current.email);
            db::providers::mark_problem(&mut change.tx, identity.provider, &problem, change.at).await?;
        }
        db::providers::mark_success(&mut change.tx, identity.provider, change.at).await?;
        change.log(Action::SignedIn, account, &format!("with {}", arrival.provider_name));
        change.commit().await?;
        // Before the rules, because joining a team ends the invitations to it.
        if let Err(error) = self.accept_invitations(account, arrival, actor).await {
            tracing::warn!(%account, %error, "invitations were not accepted");
        }
        self.apply_rules(account, identity, Actor { account: None, ..actor }).await;
        Ok(SignedIn { account, provider: Some(identity.provider) })
    }
}

/// Gives an account the address that its provider vouches for. If a colleague's account still has that, the operator is told.
async fn follow_address(change: &mut Change<NoRole>, account: &Account, arrival: &Arrival, email: &str) -> Result<()> {
    if db::accounts::update_email(&mut change.tx, account.id, email, change.at).await? {
        change.log(Action::EmailChanged, account.id, &format!("from {} to {email}", account.email));
    } else if let Some(holder) = db::accounts::find_by_email(&mut *change.tx, email).await?
        && db::identities::list_providers(&mut *change.tx, holder.id).await?.contains(&arrival.identity.provider)
    {
        change.open_dispute(arrival, holder.id).await?;
    }
    Ok(())
}
