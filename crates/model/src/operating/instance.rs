//! The whole instance, as its operator sees it.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use crate::ids::{AccountId, DisputeId, ShareId};
use crate::mailing::Outbox;
use crate::recovery::Restore;
use crate::share::ShareKind;
use crate::sign_in::PasswordPolicy;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AccountSummary {
    pub id: AccountId,
    pub name: String,
    pub email: String,
    /// `person`, `guest` or `machine`.
    pub kind: String,
    pub operator: bool,
    pub suspended: bool,
    pub confirmed: bool,
    /// "password", "passkey" and the names of providers.
    pub ways_in: Vec<String>,
    /// The slugs of its teams.
    pub teams: Vec<String>,
    pub tokens: i64,
    /// The last request of a session that is still stored.
    #[serde(with = "time::serde::rfc3339::option")]
    pub seen: Option<OffsetDateTime>,
}

/// Someone whom a provider has sent with the address of an account that is not theirs, as far as Quorum knows.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AddressDispute {
    pub id: DisputeId,
    pub email: String,
    /// The account that has the address.
    pub account: AccountId,
    /// That account's name.
    pub holder: String,
    pub provider: String,
    /// Who the newcomer is at the provider.
    pub subject: String,
    /// What the provider calls the newcomer.
    pub name: Option<String>,
    /// Whether the provider vouches for the address.
    pub verified: bool,
    /// The newcomer's last attempt.
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TeamSummary {
    pub slug: String,
    pub name: String,
    pub open: bool,
    /// `active`, `archived` or `deleted`.
    pub state: String,
    /// The names of its admins.
    pub admins: Vec<String>,
    pub members: i64,
    pub picture_bytes: i64,
}

/// The settings of an OpenID provider, as they are typed. Lists are separated by spaces or commas.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ProviderSettings {
    pub slug: String,
    pub name: String,
    pub issuer: String,
    pub client_id: String,
    /// Never sent to a page. Empty keeps the stored secret.
    pub secret: String,
    /// The scopes to ask for besides `openid`.
    pub scopes: String,
    pub groups_claim: String,
    /// The domains whose addresses may get an account.
    pub domains: String,
    /// Whether addresses in those domains count as verified.
    pub trusted: bool,
    pub makes_accounts: bool,
    /// Whether, without domains, everybody who can sign in at the provider may get an account.
    pub everybody: bool,
}

impl ProviderSettings {
    pub const DEFAULT_SCOPES: &str = "profile email";
    pub const DEFAULT_GROUPS_CLAIM: &str = "groups";

    /// Returns the settings that a new provider starts with.
    pub fn initial() -> Self {
        Self {
            scopes: Self::DEFAULT_SCOPES.into(),
            groups_claim: Self::DEFAULT_GROUPS_CLAIM.into(),
            makes_accounts: true,
            ..Self::default()
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProviderStatus {
    pub settings: ProviderSettings,
    /// The address to register with the provider.
    pub redirect_uri: String,
    #[serde(with = "time::serde::rfc3339::option")]
    pub succeeded: Option<OffsetDateTime>,
    pub problem: Option<Incident>,
    /// Set if neither domains nor invitations limit who gets an account.
    pub warning: Option<String>,
}

/// Something that went wrong, and when.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Incident {
    pub text: String,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
}

/// The providers, and what switching passwords off would do.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SignInStatus {
    pub providers: Vec<ProviderStatus>,
    pub passwords: PasswordPolicy,
    /// Whether a password must be followed by a passkey.
    pub second_factor: bool,
    /// The people who have not signed in through a provider yet (at most 200).
    pub unlinked: Vec<String>,
    /// The tokens whose owners have not done so in the last seven days (at most 200).
    pub tokens: Vec<String>,
}

/// A guest link that works. It has no title, because the operator reads no team.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LiveShare {
    pub id: ShareId,
    pub team: String,
    pub design: i32,
    pub kind: ShareKind,
    pub email: Option<String>,
    pub by: String,
    #[serde(with = "time::serde::rfc3339")]
    pub expires: OffsetDateTime,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct UntrustedProxy {
    pub address: String,
    /// The value of `--trusted-proxies` that would trust it too.
    pub setting: String,
}

/// The pictures that were last found missing or damaged.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LostPictures {
    pub count: i64,
    pub first: Vec<LostPicture>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LostPicture {
    /// The team's slug.
    pub team: String,
    /// `None` if only restricted designs hold it.
    pub name: Option<String>,
    pub designs: Vec<i32>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct InstanceStatus {
    pub version: String,
    /// The last migration.
    pub schema: i64,
    pub database_bytes: i64,
    /// When the newest complete run of `quorum backup` began.
    #[serde(with = "time::serde::rfc3339::option")]
    pub backed_up_at: Option<OffsetDateTime>,
    pub restore: Option<Restore>,
    /// The number of addresses in dispute.
    pub disputes: i64,
    /// Where pictures are stored.
    pub picture_store: String,
    pub lost_pictures: LostPictures,
    pub failing_jobs: i64,
    pub sends_mail: bool,
    /// The number of people with notifications that are not e-mailed yet.
    pub mail_queue: i64,
    pub mail_error: Option<Incident>,
    pub outbox: Outbox,
    /// Whether the caller has a password but no passkey.
    pub lacks_passkey: bool,
    /// The proxy that the caller's own request came through, if `--trusted-proxies` does not name it.
    pub untrusted_proxy: Option<UntrustedProxy>,
}
