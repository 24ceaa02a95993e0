//! The client of OpenID providers: the authorisation code flow with PKCE (OpenID Connect Core 1.0, section 3.1; RFC 9700).

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::SystemTime;

use claims::Claims;
use client_secret::{KnownWays, WithSecret};
use discovery::Metadata;
use model::ids::ProviderId;
use model::provider::{Identity, Provider};
use openidconnect::core::{CoreAuthenticationFlow, CoreClient, CoreIdToken, CoreJwsSigningAlgorithm};
use openidconnect::{
    AuthorizationCode, ClaimsVerificationError, ClientId, ClientSecret, CsrfToken, EndpointMaybeSet, EndpointNotSet, EndpointSet, Nonce,
    OAuth2TokenResponse, PkceCodeChallenge, PkceCodeVerifier, RedirectUrl, RequestTokenError, Scope, SignatureVerificationError,
    TokenResponse,
};
use serde::{Deserialize, Serialize};
use time::{Duration, OffsetDateTime};
use url::Url;

mod claims;
mod client_secret;
mod discovery;
mod issuers;
mod transport;

pub use issuers::{admission_warning, can_be_trusted, is_domain_allowed, is_entra, is_google, is_public, is_same_issuer, validate_issuer};

/// How long a provider's configuration and keys are used before they are fetched again.
const METADATA_LIFETIME: Duration = Duration::HOUR;
/// An unknown key causes a new fetch at most this often.
const KEY_REFETCH_PAUSE: Duration = Duration::MINUTE;
/// How far a provider's clock may be behind ours.
const CLOCK_SKEW: Duration = Duration::minutes(2);

type Client = CoreClient<EndpointSet, EndpointNotSet, EndpointNotSet, EndpointNotSet, EndpointMaybeSet, EndpointMaybeSet>;

/// Why a provider signed no one in. The text is for the operator.
#[derive(Clone, Debug, thiserror::Error)]
pub enum ProviderError {
    #[error("The provider cannot be reached: {0}")]
    Away(String),
    #[error("{0}")]
    Refused(String),
}

/// The secrets that tie a provider's answer to the browser that asked.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Secrets {
    pub state: String,
    nonce: String,
    verifier: String,
}

/// The providers' configurations and keys, as far as they were fetched.
#[derive(Default)]
pub struct Providers {
    ways: KnownWays,
    fetched: Mutex<HashMap<(ProviderId, String), Fetched>>,
}

/// Who has come back from a provider.
pub struct Identified {
    pub identity: Identity,
    /// Why userinfo failed, if the ID token has no address either.
    pub address_failure: Option<ProviderError>,
}

#[derive(Clone)]
struct Fetched {
    metadata: Arc<Metadata>,
    at: OffsetDateTime,
    /// Whether an unknown key caused this fetch.
    for_a_key: bool,
}

impl Providers {
    /// Fetches a provider's configuration and keys, and returns the issuer as it names itself and the number of keys.
    pub async fn refresh(&self, provider: &Provider, now: OffsetDateTime) -> Result<(String, usize), ProviderError> {
        let metadata = self.fetch(provider, now, false).await?.metadata;
        Ok((metadata.issuer().as_str().to_owned(), metadata.jwks().keys().len()))
    }

    /// Returns whether a provider is known to let a person choose among their accounts.
    pub async fn has_account_chooser(&self, provider: &Provider, now: OffsetDateTime) -> Result<bool, ProviderError> {
        Ok(discovery::has_account_chooser(&self.metadata(provider, now).await?.metadata))
    }

    /// Returns the provider's address to send a browser to, with further `parameters` such as `prompt`.
    pub async fn authorize(
        &self,
        (provider, redirect): (&Provider, &str),
        parameters: &[(&str, &str)],
        now: OffsetDateTime,
    ) -> Result<(Url, Secrets), ProviderError> {
        let client = client(provider, redirect, &self.metadata(provider, now).await?.metadata)?;
        let (challenge, verifier) = PkceCodeChallenge::new_random_sha256();
        let request = client.authorize_url(CoreAuthenticationFlow::AuthorizationCode, CsrfToken::new_random, Nonce::new_random);
        let request = request.add_scopes(provider.scopes.iter().cloned().map(Scope::new)).set_pkce_challenge(challenge);
        let (url, state, nonce) = parameters.iter().fold(request, |request, (name, value)| request.add_extra_param(*name, *value)).url();
        Ok((url, Secrets { state: state.into_secret(), nonce: nonce.secret().clone(), verifier: verifier.into_secret() }))
    }

    /// Exchanges the code that a browser brought back for who the person is.
    pub async fn identify(
        &self,
        (provider, redirect): (&Provider, &str),
        (code, secrets): (&str, &Secrets),
        now: OffsetDateTime,
    ) -> Result<Identified, ProviderError> {
        let fetched = self.metadata(provider, now).await?;
        let known = client(provider, redirect, &fetched.metadata)?;
        let request = known.exchange_code(AuthorizationCode::new(code.into())).map_err(|error| refused(&error))?;
        let sender = WithSecret { known: &self.ways, provider, metadata: &fetched.metadata };
        let answer = request.set_pkce_verifier(PkceCodeVerifier::new(secrets.verifier.clone())).request_async(&sender).await;
        let answer = answer.map_err(|error| match error {
            RequestTokenError::Request(error) => error,
            error => refused(&error),
        })?;
        let token = answer.id_token().ok_or_else(|| ProviderError::Refused("The provider sent no ID token.".into()))?;

        let mut verified = verify(&known, token, secrets, now);
        // A provider that gives a new key the id of an old one shows it by a wrong signature.
        let may_have_rotated = matches!(
            verified,
            Err(ClaimsVerificationError::SignatureVerification(
                SignatureVerificationError::NoMatchingKey | SignatureVerificationError::CryptoError(_)
            ))
        );
        if may_have_rotated && (!fetched.for_a_key || now - fetched.at >= KEY_REFETCH_PAUSE) {
            verified = verify(&client(provider, redirect, &self.fetch(provider, now, true).await?.metadata)?, token, secrets, now);
        }
        verified.map_err(|error| invalid_token(&error))?;

        let mut claims = Claims::of_verified(&token.to_string())?;
        if let Some(endpoint) = fetched.metadata.userinfo_endpoint().filter(|_| claims.are_incomplete(provider)) {
            match transport::get_userinfo(endpoint.as_str(), answer.access_token().secret()).await {
                Ok(more) => claims.complete(more)?,
                Err(error) => {
                    tracing::warn!(provider = provider.slug, %error, "userinfo failed");
                    let identity = claims.without_userinfo(provider, &error)?;
                    return Ok(Identified { address_failure: identity.email.is_none().then_some(error), identity });
                }
            }
        }
        Ok(Identified { identity: claims.into_identity(provider)?, address_failure: None })
    }

    async fn metadata(&self, provider: &Provider, now: OffsetDateTime) -> Result<Fetched, ProviderError> {
        let known = self.fetched.lock().unwrap_or_else(PoisonError::into_inner).get(&(provider.id, provider.issuer.clone())).cloned();
        match known.filter(|known| now - known.at < METADATA_LIFETIME) {
            Some(known) => Ok(known),
            None => self.fetch(provider, now, false).await,
        }
    }

    async fn fetch(&self, provider: &Provider, now: OffsetDateTime, for_a_key: bool) -> Result<Fetched, ProviderError> {
        let metadata = discovery::discover(&provider.issuer).await?;
        let fetched = Fetched { metadata: Arc::new(metadata), at: now, for_a_key };
        self.fetched.lock().unwrap_or_else(PoisonError::into_inner).insert((provider.id, provider.issuer.clone()), fetched.clone());
        Ok(fetched)
    }
}

fn client(provider: &Provider, redirect: &str, metadata: &Metadata) -> Result<Client, ProviderError> {
    let (id, secret) = (ClientId::new(provider.client_id.clone()), ClientSecret::new(provider.secret.clone()));
    Ok(CoreClient::from_provider_metadata(metadata.clone(), id, Some(secret))
        .set_redirect_uri(RedirectUrl::new(redirect.into()).map_err(|error| refused(&error))?))
}

/// Checks signature, issuer, audience, nonce and expiry. Only public keys count, because we know the client secret too.
fn verify(client: &Client, token: &CoreIdToken, secrets: &Secrets, now: OffsetDateTime) -> Result<(), ClaimsVerificationError> {
    use CoreJwsSigningAlgorithm as Signed;
    let algorithms = [
        Signed::RsaSsaPkcs1V15Sha256,
        Signed::RsaSsaPkcs1V15Sha384,
        Signed::RsaSsaPkcs1V15Sha512,
        Signed::RsaSsaPssSha256,
        Signed::RsaSsaPssSha384,
        Signed::RsaSsaPssSha512,
        Signed::EcdsaP256Sha256,
        Signed::EcdsaP384Sha384,
        Signed::EdDsa,
    ];
    let verifier = client.id_token_verifier().set_allowed_algs(algorithms).set_time_fn(move || SystemTime::from(now - CLOCK_SKEW).into());
    let claims = token.claims(&verifier.set_other_audience_verifier_fn(|_| true), &Nonce::new(secrets.nonce.clone()))?;
    // Zitadel lists the project and all its clients. Then only `azp` tells our tokens from theirs (Core 1.0, section 3.1.3.7).
    let is_shared = claims.audiences().iter().any(|audience| audience.as_str() != client.client_id().as_str());
    if is_shared && claims.authorized_party() != Some(client.client_id()) {
        return Err(ClaimsVerificationError::InvalidAudience("it has several, and the claim “azp” does not name this client".into()));
    }
    Ok(())
}

fn invalid_token(error: &ClaimsVerificationError) -> ProviderError {
    let needs_key = matches!(error, ClaimsVerificationError::SignatureVerification(SignatureVerificationError::DisallowedAlg(_)));
    let advice = if needs_key { " Choose a signing key at the provider, such as one for RS256." } else { "" };
    ProviderError::Refused(format!("The ID token is not valid: {}.{advice}", refused(error)))
}

fn refused(error: &dyn std::error::Error) -> ProviderError {
    ProviderError::Refused(platform::authorities::with_causes(error))
}
