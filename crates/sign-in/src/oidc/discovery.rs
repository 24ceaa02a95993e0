//! A provider's configuration and keys (OpenID Connect Discovery 1.0).

use openidconnect::core::{
    CoreAuthDisplay, CoreClaimName, CoreClaimType, CoreClientAuthMethod, CoreGrantType, CoreJsonWebKey, CoreJweContentEncryptionAlgorithm,
    CoreJweKeyManagementAlgorithm, CoreResponseMode, CoreResponseType, CoreSubjectIdentifierType,
};
use openidconnect::{AdditionalProviderMetadata, DiscoveryError, IssuerUrl, ProviderMetadata};
use platform::outgoing::is_secure;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::issuers::{is_entra, is_google};
use super::transport::Transport;
use super::{ProviderError, refused};

const NO_KEYS: &str = "The provider publishes no key to check its tokens with. Choose a signing key there, such as one for RS256.";

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Prompts {
    /// From Initiating User Registration via OpenID Connect 1.0. Any JSON, so that an odd value stops no sign-in.
    #[serde(default)]
    prompt_values_supported: Value,
}

impl AdditionalProviderMetadata for Prompts {}

pub type Metadata = ProviderMetadata<
    Prompts,
    CoreAuthDisplay,
    CoreClientAuthMethod,
    CoreClaimName,
    CoreClaimType,
    CoreGrantType,
    CoreJweContentEncryptionAlgorithm,
    CoreJweKeyManagementAlgorithm,
    CoreJsonWebKey,
    CoreResponseMode,
    CoreResponseType,
    CoreSubjectIdentifierType,
>;

/// An issuer has the same configuration's address with and without a last slash (section 4.1), so the configuration says which is meant.
pub async fn discover(issuer: &str) -> Result<Metadata, ProviderError> {
    let url = |issuer: String| IssuerUrl::new(issuer).map_err(|error| refused(&error));
    let mut found = Metadata::discover_async(url(issuer.into())?, &Transport).await;
    if matches!(found, Err(DiscoveryError::Validation(_))) {
        let other = issuer.strip_suffix('/').map_or_else(|| format!("{issuer}/"), str::to_owned);
        let second = Metadata::discover_async(url(other)?, &Transport).await;
        if !matches!(second, Err(DiscoveryError::Validation(_))) {
            found = second;
        }
    }
    let metadata = found.map_err(|error| match error {
        DiscoveryError::Request(error) => error,
        // authentik without a signing key publishes `{}`.
        DiscoveryError::Parse(error) if error.to_string().contains("missing field `keys`") => ProviderError::Refused(NO_KEYS.into()),
        error => refused(&error),
    })?;
    if !is_secure(metadata.authorization_endpoint().url()) {
        return Err(ProviderError::Refused("The provider's sign-in page does not use https.".into()));
    }
    Ok(metadata)
}

/// Returns whether `prompt=select_account` is known to work. Keycloak ignores it without an error (keycloak/keycloak#42064).
pub fn has_account_chooser(metadata: &Metadata) -> bool {
    let listed = metadata.additional_metadata().prompt_values_supported.as_array();
    is_google(metadata.issuer()) || is_entra(metadata.issuer()) || listed.is_some_and(|values| values.contains(&"select_account".into()))
}
