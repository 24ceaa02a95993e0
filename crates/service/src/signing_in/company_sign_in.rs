//! Company sign-in: the way to a provider and back. `identify` decides whose account it is, and `confirm` asks where that is in doubt.

use model::ids::AccountId;
use model::provider::{Identity, Provider};
use model::sign_in::is_local_path;
use serde::{Deserialize, Serialize};
use sign_in::oidc::{Identified, ProviderError, Secrets, is_same_issuer};
use subtle::ConstantTimeEq;
use url::Url;

use crate::operating::security_events::Action;
use crate::{Actor, ClientInfo, Error, PROOF_LIFETIME, Result, Service, SignedIn};

mod confirm;
mod identify;
mod invited;

pub(crate) use confirm::remove_ways_in;
pub(crate) use identify::Arrival;

/// A cookie holds 4 KB, and `next` is in one.
const MAX_NEXT_BYTES: usize = 2_000;

/// Why a browser is sent to a provider.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Purpose {
    SignIn,
    /// After signing out, so that the provider does not sign the same person in again at once.
    ChooseAccount,
    /// The same, for a provider that is not known to have an account chooser. All must support this (Core 1.0, section 15.1).
    SignInAgain,
    /// To confirm a session without a form.
    Renew,
    /// To add an identity to the account that is signed in.
    Link,
}

/// A sign-in on its way. Only the browser stores it, so strangers fill no table.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Attempt {
    /// The provider's slug.
    pub provider: String,
    pub purpose: Purpose,
    /// The local path to go to afterwards.
    pub next: String,
    pub secrets: Secrets,
}

/// The query that a provider sends a browser back with.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub struct ProviderAnswer {
    pub state: String,
    code: String,
    iss: Option<String>,
    error: Option<String>,
    error_description: String,
}

/// What the browser does next.
#[derive(Debug)]
pub enum Outcome {
    ToProvider(Url, Attempt),
    /// It gets a new session, and goes to this path.
    SignedIn(SignedIn, String),
    /// It keeps its session, and goes to this path.
    Proceed(String),
    /// It must prove the address, with this secret in a cookie.
    Confirm(String),
    /// Its session has ended. It goes to this path after signing in.
    Ended(String),
}

impl Service {
    pub async fn begin_company_sign_in(&self, slug: &str, mut purpose: Purpose, next: &str, client: &ClientInfo) -> Result<Outcome> {
        let (provider, now) = (self.find_provider(slug).await?, self.clock.now());
        let next = if is_local_path(next) && next.len() <= MAX_NEXT_BYTES { next } else { "/" }.to_owned();
        let lapsed = db::sessions::find_lapsed(&self.db, &client.session, now).await?.filter(|session| session.provider == slug);
        let mut parameters = Vec::new();
        if let Some(session) = &lapsed {
            purpose = Purpose::Renew;
            parameters.extend([("prompt", "none"), ("login_hint", session.email.as_str())]);
            // A browser that is sent to a provider that is away does not come back.
            if let Err(error) = self.providers.refresh(&provider, now).await {
                return self.provider_failed(&provider, &error, (purpose, next), client).await;
            }
        }
        let authorized = async {
            if purpose == Purpose::ChooseAccount && !self.providers.has_account_chooser(&provider, now).await? {
                purpose = Purpose::SignInAgain;
            }
            match purpose {
                Purpose::ChooseAccount => parameters.push(("prompt", "select_account")),
                Purpose::SignInAgain => parameters.push(("prompt", "login")),
                _ => {}
            }
            self.providers.authorize((&provider, &self.config.links.sign_in_return(slug)), &parameters, now).await
        }
        .await;
        match authorized {
            Ok((url, secrets)) => Ok(Outcome::ToProvider(url, Attempt { provider: provider.slug, purpose, next, secrets })),
            Err(error) => {
                self.limit_company_sign_in(&client.address).await?;
                self.provider_failed(&provider, &error, (purpose, next), client).await
            }
        }
    }

    /// `attempt` is what the browser has stored for the answer's state.
    pub async fn finish_company_sign_in(
        &self,
        slug: &str,
        attempt: Option<Attempt>,
        answer: ProviderAnswer,
        client: &ClientInfo,
    ) -> Result<Outcome> {
        let provider = self.find_provider(slug).await?;
        let is_ours =
            |attempt: &Attempt| attempt.provider == slug && bool::from(attempt.secrets.state.as_bytes().ct_eq(answer.state.as_bytes()));
        let Some(Attempt { purpose, next, secrets, .. }) = attempt.filter(is_ours).filter(|attempt| is_local_path(&attempt.next)) else {
            return Err(Error::forbidden("This sign-in was not started in this browser, or took more than ten minutes. Start again."));
        };
        let charge = self.limit_company_sign_in(&client.address).await?;
        let identified = match answer.error.as_deref() {
            _ if answer.iss.as_ref().is_some_and(|issuer| !is_same_issuer(issuer, &provider.issuer)) => {
                Err(ProviderError::Refused("The response came from a different issuer than the one that is set up.".into()))
            }
            // The person is no longer signed in at the provider, which is no fault.
            Some(_) if purpose == Purpose::Renew => {
                self.refund(charge).await?;
                return self.sign_out(client).await.map(|()| Outcome::Ended(next));
            }
            Some(error) if purpose == Purpose::ChooseAccount && error != "access_denied" => {
                self.refund(charge).await?;
                return self.begin_company_sign_in(slug, Purpose::SignInAgain, &next, client).await;
            }
            Some(error) => Err(ProviderError::Refused(format!("The provider answered “{error}”. {}", answer.error_description))),
            None => {
                self.providers
                    .identify((&provider, &self.config.links.sign_in_return(slug)), (&answer.code, &secrets), self.clock.now())
                    .await
            }
        };
        let Identified { identity, address_failure } = match identified {
            Ok(identified) => identified,
            Err(error) => return self.provider_failed(&provider, &error, (purpose, next), client).await,
        };
        // Only a first sign-in needs the address.
        if let Some(error) = address_failure.filter(|_| purpose != Purpose::Link)
            && db::identities::find_account(&self.db, &identity).await?.is_none()
        {
            return self.provider_failed(&provider, &error, (purpose, next), client).await;
        }
        let arrival = Arrival { identity, provider_name: provider.name.clone(), next };
        let outcome =
            if purpose == Purpose::Link { self.link(arrival, client).await? } else { self.arrive(&provider, arrival, client).await? };
        self.refund(charge).await?;
        Ok(outcome)
    }

    pub(crate) async fn find_provider(&self, slug: &str) -> Result<Provider> {
        db::providers::find_by_slug(&self.db, slug).await?.ok_or_else(|| Error::missing("There is no such way to sign in."))
    }

    /// Tells the operator why, and the person what to do. A session is extended once if its provider is away.
    async fn provider_failed(
        &self,
        provider: &Provider,
        error: &ProviderError,
        (purpose, next): (Purpose, String),
        client: &ClientInfo,
    ) -> Result<Outcome> {
        let is_away = matches!(error, ProviderError::Away(_));
        if is_away && purpose == Purpose::Renew {
            let mut change = self.change_as(client).await?;
            let proof = [change.at, change.at + PROOF_LIFETIME];
            if let Some(account) = db::sessions::extend_proof(&mut change.tx, &client.session, provider.id, proof).await? {
                db::providers::mark_problem(&mut change.tx, provider.id, &printable(&error.to_string()), change.at).await?;
                change.log(Action::ProofExtended, account, &provider.name);
                return change.commit().await.map(|()| Outcome::Proceed(next));
            }
        }
        self.note_refusal(provider, None, &error.to_string(), client.into()).await?;
        Err(if is_away {
            Error::unavailable(format!("{} cannot be reached. Try again in a few minutes.", provider.name))
        } else {
            Error::forbidden(format!(
                "{} did not sign you in. If this happens again, ask the operator of this Quorum, who can see why.",
                provider.name
            ))
        })
    }

    async fn note_refusal(&self, provider: &Provider, subject: Option<AccountId>, reason: &str, actor: Actor) -> Result<()> {
        let mut change = self.change_as(actor).await?;
        db::providers::mark_problem(&mut change.tx, provider.id, &printable(reason), change.at).await?;
        change.log(Action::SignInRefused, subject, &format!("{}: {reason}", provider.name));
        change.commit().await
    }
}

/// Tells the operator why a person's list of groups is incomplete.
fn groups_problem(identity: &Identity, email: &str) -> String {
    match &identity.groups_failure {
        Some(why) => {
            format!("The groups of {email} are not known, so rules do not remove this person from any team or group. {}", printable(why))
        }
        None => format!(
            "{email} has more groups than the provider sends, so rules do not remove this person from any team or group. \
             Have the provider send fewer groups."
        ),
    }
}

/// Shortens words that a provider or a browser has chosen.
fn printable(text: &str) -> String {
    text.chars().filter(|character| !character.is_control()).take(500).collect()
}
