//! Where Microsoft 365 issues tokens, what its refusals mean, and what the operator can do about them.
//!
//! The sources are Microsoft's pages "Authenticate an IMAP, POP or SMTP connection using OAuth", "Fix issues with printers, scanners, and
//! LOB apps that send email using Microsoft 365" and "Microsoft Entra authentication and authorization error codes", and its message
//! MC786329. Its pages do not list every reply; the others are worded as its servers send them.

use url::Url;

pub(super) const PASSWORDS_ARE_OFF: &str = "The mail server no longer takes a password (basic authentication is switched off). Sign in \
    with OAuth: set QUORUM_SMTP_OAUTH_TENANT, QUORUM_SMTP_OAUTH_CLIENT_ID and QUORUM_SMTP_OAUTH_CLIENT_SECRET.";

const SMTP_AUTH_IS_OFF: &str = "SMTP AUTH is switched off for the mailbox or its organisation, which also stops OAuth. Switch it on in \
    Exchange Online: Set-CASMailbox -Identity MAILBOX -SmtpClientAuthenticationDisabled $false.";

const NO_MAILBOX_PERMISSION: &str =
    "The application may not open the mailbox. Give it FullAccess with Add-MailboxPermission in Exchange Online.";

/// Exchange gives one answer, 535 5.7.3, whichever of these is missing.
pub(super) const TOKEN_ADVICE: &str = "In Microsoft 365, the application needs the permission SMTP.SendAsApp with an admin's consent, a \
    service principal in Exchange (New-ServicePrincipal), and access to the mailbox (Add-MailboxPermission). The mailbox is the user in \
    QUORUM_SMTP_URL, or else QUORUM_MAIL_FROM.";

/// Returns the cause of an SMTP reply. It goes by the words, because 5.7.139 has many causes, and elsewhere 5.7.30 is about TLS.
pub(super) fn smtp_cause(answer: &str, uses_oauth: bool) -> Option<&'static str> {
    let answer = answer.to_lowercase();
    let says = |phrase| answer.contains(phrase);
    if says("smtpclientauthentication is disabled") {
        Some(SMTP_AUTH_IS_OFF)
    } else if says("basic authentication is not supported") || says("basic authentication is disabled") {
        Some(PASSWORDS_ARE_OFF)
    } else {
        // It comes as 430 after the text, although waiting does not help.
        (uses_oauth && says("mailbox logon failure")).then_some(NO_MAILBOX_PERMISSION)
    }
}

/// Returns the advice for the number after AADSTS.
pub(super) fn token_advice(code: Option<u64>) -> Option<&'static str> {
    Some(match code? {
        7_000_215 => "The client secret is wrong. Set QUORUM_SMTP_OAUTH_CLIENT_SECRET to the secret's value, not to its ID.",
        7_000_222 => "The client secret has expired. Create a new one in Microsoft Entra, and set QUORUM_SMTP_OAUTH_CLIENT_SECRET.",
        700_016 => "The tenant has no such application. Check QUORUM_SMTP_OAUTH_CLIENT_ID and QUORUM_SMTP_OAUTH_TENANT.",
        7_000_112 => "The application is disabled. Enable it in Microsoft Entra.",
        90_002 => "Microsoft knows no such tenant. Check QUORUM_SMTP_OAUTH_TENANT.",
        _ => return None,
    })
}

/// Returns the tenant's token endpoint, as Microsoft's "OAuth 2.0 client credentials flow" gives it.
pub fn parse_tenant(text: &str) -> Result<Url, &'static str> {
    let tenant = text.trim().to_ascii_lowercase();
    let is_name = tenant.starts_with(|first: char| first.is_ascii_alphanumeric())
        && tenant.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'.'))
        && !["common", "organizations", "consumers"].contains(&tenant.as_str());
    let url = Url::parse(&format!("https://login.microsoftonline.com/{tenant}/oauth2/v2.0/token")).ok().filter(|_| is_name);
    url.ok_or("use your directory (tenant) ID, or a domain such as acme.onmicrosoft.com. A URL belongs in QUORUM_SMTP_OAUTH_TOKEN_URL")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_tenant_names_microsofts_token_endpoint() {
        let url = parse_tenant(" Acme.onmicrosoft.com ").unwrap();
        assert_eq!(url.as_str(), "https://login.microsoftonline.com/acme.onmicrosoft.com/oauth2/v2.0/token");
        for text in ["common", "..", "Acme Inc", url.as_str()] {
            assert!(parse_tenant(text).is_err(), "{text}");
        }
    }
}
