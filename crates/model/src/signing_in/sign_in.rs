//! The ways to sign in, and an account's own security settings.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use crate::ids::PasskeyId;

/// An OpenID provider, as the sign-in page shows it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProviderLink {
    pub slug: String,
    pub name: String,
}

/// Who may sign in with a password. Operators always may.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PasswordPolicy {
    Everybody,
    /// People whose account is linked to no provider. The others keep their password, to confirm a link or a change.
    Unlinked,
    /// Nobody else can use or get a password, and people's tokens need a recent company sign-in.
    Operators,
}

impl PasswordPolicy {
    pub const ALL: [Self; 3] = [Self::Everybody, Self::Unlinked, Self::Operators];

    /// Returns the value used in the database and in forms.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Everybody => "everybody",
            Self::Unlinked => "unlinked",
            Self::Operators => "operators",
        }
    }
}

impl std::str::FromStr for PasswordPolicy {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        Self::ALL.into_iter().find(|policy| policy.as_str() == word).ok_or_else(|| format!("“{word}” does not say who may use a password"))
    }
}

/// What the sign-in pages offer to a browser.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SignInOptions {
    /// Whether only operators and the people whom they admit can sign in, after a restore.
    pub is_server_closed: bool,
    pub providers: Vec<ProviderLink>,
    /// False if only operators may use a password.
    pub passwords: bool,
    /// The slug of the provider that must confirm this browser's session again.
    pub renew: Option<String>,
    /// Whether this browser has given a correct password, and must add the account's first passkey.
    pub needs_passkey: bool,
}

/// A request to the browser's passkey API.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PasskeyRequest {
    /// Identifies the request when its answer comes back.
    pub ticket: String,
    /// The options for the browser, as JSON.
    pub options: String,
    /// Why the browser will find none of the account's passkeys, and what to do about it.
    pub obstacle: Option<String>,
}

/// A company sign-in that is waiting for proof that the person owns the address.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PendingIdentity {
    /// The provider's name.
    pub provider: String,
    pub email: String,
    /// Whether an account uses the address already.
    pub has_account: bool,
    pub has_password: bool,
    pub sends_mail: bool,
    /// Where to go afterwards.
    pub next: String,
}

/// How an account signs in, as its owner sees it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent of each other")]
pub struct AccountSecurity {
    pub email: String,
    pub confirmed: bool,
    /// Whether the operator has chosen the address, and its owner has not confirmed it with a code yet.
    pub by_operator: bool,
    pub sends_mail: bool,
    /// Whether it has a password and may use it.
    pub uses_password: bool,
    /// False if that password only confirms changes, because the account must use its company sign-in.
    pub password_signs_in: bool,
    pub passkeys: Vec<Passkey>,
    /// Every provider, and whether the account is linked to it.
    pub providers: Vec<(ProviderLink, bool)>,
    /// Whether its tokens wait for the next company sign-in.
    pub tokens_asleep: bool,
    /// The last code and the last notifications, if they have not been sent.
    pub unsent_mail: Vec<crate::mailing::MailReport>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Passkey {
    pub id: PasskeyId,
    pub name: String,
    #[serde(with = "time::serde::rfc3339::option")]
    pub used: Option<OffsetDateTime>,
}

/// An entry in the record of sign-ins and changes of access.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SecurityEvent {
    /// The stored name, such as `signed_in`.
    pub action: String,
    /// What happened, in words.
    pub text: String,
    /// The name of the person who did it.
    pub actor: Option<String>,
    /// The name of the person that it concerns.
    pub subject: Option<String>,
    /// The client's IP address; `None` for the command line.
    pub address: Option<String>,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
}

/// Which security events to show, as typed. An empty field allows all.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct EventFilter {
    /// A stored name, such as `signed_in`.
    pub action: String,
    /// A part of the name or e-mail address of the person who did it, or whom it concerns.
    pub person: String,
    /// The first day, in UTC, such as `2027-01-31`.
    pub from: String,
    /// The last day.
    pub to: String,
    /// A part of the event's words or IP address.
    pub text: String,
}

impl EventFilter {
    /// Returns the fields that are filled in, with their names.
    pub fn fields(&self) -> impl Iterator<Item = (&'static str, &str)> {
        let all = [("action", &self.action), ("person", &self.person), ("from", &self.from), ("to", &self.to), ("text", &self.text)];
        all.into_iter().map(|(name, value)| (name, value.trim())).filter(|(_, value)| !value.is_empty())
    }
}

/// Returns whether a path stays on this site. Browsers read `//host` and `/\host` as other sites, and ignore tabs and line breaks.
pub fn is_local_path(path: &str) -> bool {
    path.starts_with('/') && !path.starts_with("//") && !path.contains(|c: char| c == '\\' || c.is_control())
}

#[cfg(test)]
mod tests {
    use super::is_local_path;

    #[test]
    fn the_redirect_after_sign_in_stays_on_this_site() {
        assert!(is_local_path("/teams/payments?q=ledger"));
        for elsewhere in ["//evil.example", "/\\evil.example", "https://evil.example", "javascript:alert(1)", "", "/\t/evil.example"] {
            assert!(!is_local_path(elsewhere), "{elsewhere}");
        }
    }
}
