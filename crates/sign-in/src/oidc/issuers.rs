//! What is known of particular providers, and which issuers are accepted.

use model::error::{AppError, Result};
use model::provider::Provider;
use platform::outgoing::is_secure;
use url::Url;

/// Anybody can register at these, and all their users share one issuer.
const PUBLIC_HOSTS: [&str; 15] = [
    "accounts.google.com",
    "api.login.yahoo.com",
    "appleid.apple.com",
    "codeberg.org",
    "discord.com",
    "dropbox.com",
    "facebook.com",
    "gitlab.com",
    "huggingface.co",
    "id.twitch.tv",
    "linkedin.com",
    "login.salesforce.com",
    "orcid.org",
    "paypal.com",
    "slack.com",
];

/// Entra's tenant of all personal Microsoft accounts.
const PERSONAL_TENANT: &str = "9188040d-6c67-4c5b-b112-36a304b66dad";

/// Returns whether anybody can have an account at this issuer.
pub fn is_public(issuer: &str) -> bool {
    PUBLIC_HOSTS.contains(&host(issuer).trim_start_matches("www.")) || is_entra(issuer) && issuer.to_lowercase().contains(PERSONAL_TENANT)
}

/// Returns whether two issuers differ at most in a last slash, which a pasted address of the configuration does not show.
pub fn is_same_issuer(one: &str, other: &str) -> bool {
    one.strip_suffix('/').unwrap_or(one) == other.strip_suffix('/').unwrap_or(other)
}

pub fn is_google(issuer: &str) -> bool {
    host(issuer) == "accounts.google.com"
}

pub fn is_entra(issuer: &str) -> bool {
    let host = host(issuer);
    host == "sts.windows.net" || host.starts_with("login.microsoftonline.") || host.starts_with("login.partner.microsoftonline.")
}

/// Returns whether the operator can take addresses as verified. Strangers can type any at a public provider, but Google names the company.
pub fn can_be_trusted(issuer: &str) -> bool {
    is_google(issuer) || !is_public(issuer)
}

/// Returns whether an address is in one of a provider's domains, or a company's own provider names none.
pub fn is_domain_allowed(provider: &Provider, email: &str) -> bool {
    let domain = email.rsplit('@').next().unwrap_or_default().to_lowercase();
    provider.domains.contains(&domain) || provider.domains.is_empty() && !is_public(&provider.issuer)
}

/// Returns what the operator should know about who gets an account.
pub fn admission_warning(Provider { name, issuer, domains, makes_accounts, .. }: &Provider) -> Option<String> {
    let advice = "List your company's domains, or create accounts only for people with an invitation.";
    match (*makes_accounts && domains.is_empty(), is_public(issuer)) {
        (false, _) => None,
        (true, false) => Some(format!("Everybody who can sign in at {name} gets an account here, also its guests and customers. {advice}")),
        // Only an earlier release could save this.
        (true, true) => Some(format!(
            "Anybody can have an account at {name}, so only invited people get one here. Strangers may have got one earlier: look \
             through the accounts. {advice}"
        )),
    }
}

/// Keeps the issuer letter for letter, because it is compared that way. Only its last slash is left to the provider.
pub fn validate_issuer(issuer: &str) -> Result<&str> {
    let refuse = |message| Err(AppError::invalid("issuer", message));
    let issuer = issuer.trim_end_matches('/').strip_suffix("/.well-known/openid-configuration").unwrap_or(issuer);
    let Some(url) = Url::parse(issuer).ok().filter(|url| url.query().is_none() && url.fragment().is_none()) else {
        return refuse("Enter the issuer's URL, such as https://id.example.org.");
    };
    if !is_secure(&url) {
        return refuse("The issuer must use https. Plain http is for this machine only.");
    }
    let is_any_tenant = ["/common", "/organizations", "/consumers"].iter().any(|tenant| url.path().starts_with(tenant));
    if is_any_tenant && is_entra(issuer) {
        return refuse("This issuer signs in people of every company. Use the one with your tenant's id.");
    }
    Ok(issuer)
}

fn host(issuer: &str) -> String {
    Url::parse(issuer).ok().and_then(|url| url.domain().map(str::to_owned)).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_issuer_is_one_companys_and_uses_https() {
        assert_eq!(validate_issuer("https://id.example/a/"), Ok("https://id.example/a/"));
        assert_eq!(validate_issuer("http://localhost:4011/.well-known/openid-configuration"), Ok("http://localhost:4011"));
        for issuer in ["id.example", "http://id.example", "https://id.example?a", "https://login.microsoftonline.com/common/v2.0"] {
            assert!(validate_issuer(issuer).is_err(), "{issuer}");
        }
    }
}
