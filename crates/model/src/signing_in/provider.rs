//! OpenID providers, and what they say about a person.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use crate::ids::ProviderId;

/// An OpenID provider.
#[derive(Clone, PartialEq, Eq)]
pub struct Provider {
    pub id: ProviderId,
    pub slug: String,
    pub name: String,
    pub issuer: String,
    pub client_id: String,
    pub secret: String,
    /// The scopes to ask for besides `openid`.
    pub scopes: Vec<String>,
    pub groups_claim: String,
    /// In lower case. Empty allows every domain.
    pub domains: Vec<String>,
    /// Whether addresses in those domains count as verified.
    pub trusted: bool,
    pub makes_accounts: bool,
}

/// What a provider has said about a person.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Identity {
    pub provider: ProviderId,
    pub subject: String,
    pub name: Option<String>,
    pub email: Option<String>,
    /// Whether the provider vouches for the address.
    pub is_verified: bool,
    pub groups: Vec<String>,
    /// False if the provider may have left groups out.
    pub has_all_groups: bool,
    /// Why no list of groups could be read, for the operator.
    #[serde(default)]
    pub groups_failure: Option<String>,
}

/// Who an account is at a provider, for the operator.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LinkedIdentity {
    /// The provider's name.
    pub provider: String,
    pub subject: String,
    /// The groups that rules read: those of the last complete list, and any that were sent since.
    pub groups: Vec<String>,
    /// `None` if the operator has linked it, and nobody has signed in with it yet.
    #[serde(with = "time::serde::rfc3339::option")]
    pub signed_in: Option<OffsetDateTime>,
}
