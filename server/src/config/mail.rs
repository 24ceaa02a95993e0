//! E-mail settings.

use clap::Args;
use lettre::message::Mailbox;
use mail::{Mailer, OAuthClient, parse_sender, parse_tenant};
use platform::clock::Clock;
use platform::outgoing::is_secure;
use platform::public_url::PublicUrl;
use platform::url_password;
use url::Url;

use super::{AddressConfig, ConfigError};

/// The scope that Microsoft's "Authenticate an IMAP, POP or SMTP connection using OAuth" prescribes for client credentials.
const MICROSOFT_SCOPE: &str = "https://outlook.office365.com/.default";

/// E-mail settings. Without them, people pass links on by hand.
#[derive(Args, Clone, Debug)]
#[command(next_help_heading = "Mail")]
pub struct MailConfig {
    /// Mail server: `smtps://user:password@host`, `smtp://host:587?tls=required`, or `smtp://localhost` for a relay on this machine
    #[arg(long, env = "QUORUM_SMTP_URL", hide_env_values = true, value_name = "URL")]
    pub smtp_url: Option<String>,
    /// Sender of e-mails, such as `"Quorum <quorum@example.org>"`. A shell needs the quotes
    #[arg(long, env = "QUORUM_MAIL_FROM", value_name = "ADDRESS", value_parser = parse_sender)]
    pub mail_from: Option<Mailbox>,
    /// Sign in to Microsoft 365 with OAuth instead of a password: the directory (tenant) ID, or the tenant's domain
    #[arg(long, env = "QUORUM_SMTP_OAUTH_TENANT", value_name = "TENANT", value_parser = parse_tenant)]
    pub smtp_oauth_tenant: Option<Url>,
    /// The OAuth token endpoint for client credentials. Set it instead of the tenant
    #[arg(long, env = "QUORUM_SMTP_OAUTH_TOKEN_URL", value_name = "URL", value_parser = parse_token_url)]
    pub smtp_oauth_token_url: Option<Url>,
    /// The application (client) ID for OAuth
    #[arg(long, env = "QUORUM_SMTP_OAUTH_CLIENT_ID", value_name = "ID")]
    pub smtp_oauth_client_id: Option<String>,
    /// The value of the application's client secret
    // Microsoft's secrets can begin with a hyphen.
    #[arg(long, env = "QUORUM_SMTP_OAUTH_CLIENT_SECRET", hide_env_values = true, value_name = "SECRET", allow_hyphen_values = true)]
    pub smtp_oauth_client_secret: Option<String>,
    /// The OAuth scope to request
    #[arg(long, env = "QUORUM_SMTP_OAUTH_SCOPE", default_value = MICROSOFT_SCOPE, value_name = "SCOPE")]
    pub smtp_oauth_scope: String,
}

impl MailConfig {
    /// Returns the mailer, if a mail server is configured.
    pub fn mailer(&self, address: &AddressConfig) -> Result<Option<Mailer>, ConfigError> {
        let oauth = self.oauth_client()?;
        let (url, from) = match (&self.smtp_url, &self.mail_from) {
            (Some(url), Some(from)) => (url, from),
            (None, None) if oauth.is_none() => return Ok(None),
            (None, None) => return Err(ConfigError("Mail has OAuth settings but no server. Set QUORUM_SMTP_URL or --smtp-url.".into())),
            (Some(_), None) => return Err(ConfigError("Mail needs a sender. Set QUORUM_MAIL_FROM or --mail-from.".into())),
            (None, Some(_)) => return Err(ConfigError("Mail has a sender but no server. Set QUORUM_SMTP_URL or --smtp-url.".into())),
        };
        let invalid = |error, forms| ConfigError(format!("QUORUM_SMTP_URL is invalid ({error}). Use the form {forms}."));
        let mut mail = Mailer::new(url, from.clone()).map_err(|error| invalid(error, "smtps://user:password@host or smtp://localhost"))?;
        // Only a warning, because everything but mail works.
        if let Some(problem) = self.password_problem() {
            tracing::warn!("{problem}");
        }
        if let Some(client) = oauth {
            mail = mail.with_oauth(client, Clock::system()).map_err(|error| invalid(error, "smtp://smtp.office365.com?tls=required"))?;
        }
        // An invalid public URL is reported where it is needed.
        Ok(Some(match address.public_url().ok().as_ref().and_then(PublicUrl::host) {
            Some(host) => mail.greeting_as(&host),
            None => mail,
        }))
    }

    /// Says what to do about a URL such as `smtp://user:/password@host`, which is valid but names the user as its host.
    pub fn password_problem(&self) -> Option<String> {
        let is_misread = self.smtp_url.as_deref().is_some_and(url_password::seems_unescaped);
        is_misread.then(|| format!("QUORUM_SMTP_URL has an @ after its host: {}.", url_password::ADVICE))
    }

    fn oauth_client(&self) -> Result<Option<OAuthClient>, ConfigError> {
        if self.smtp_oauth_tenant.is_some() && self.smtp_oauth_token_url.is_some() {
            return Err(ConfigError("QUORUM_SMTP_OAUTH_TENANT and QUORUM_SMTP_OAUTH_TOKEN_URL are both set. Remove one.".into()));
        }
        let pasted = |value: &Option<String>| value.as_deref().map(str::trim).filter(|value| !value.is_empty()).map(str::to_owned);
        let token_url = self.smtp_oauth_tenant.clone().or_else(|| self.smtp_oauth_token_url.clone());
        let missing = match (token_url, pasted(&self.smtp_oauth_client_id), pasted(&self.smtp_oauth_client_secret)) {
            (None, None, None) => return Ok(None),
            (Some(token_url), Some(id), Some(secret)) => {
                return Ok(Some(OAuthClient { token_url, id, secret, scope: self.smtp_oauth_scope.trim().into() }));
            }
            (None, ..) => "QUORUM_SMTP_OAUTH_TENANT or QUORUM_SMTP_OAUTH_TOKEN_URL",
            (_, None, _) => "QUORUM_SMTP_OAUTH_CLIENT_ID",
            (.., None) => "QUORUM_SMTP_OAUTH_CLIENT_SECRET",
        };
        Err(ConfigError(format!("Mail with OAuth also needs {missing}.")))
    }
}

fn parse_token_url(text: &str) -> Result<Url, &'static str> {
    let url = Url::parse(text).ok().filter(|url| is_secure(url) && url.password().is_none());
    url.ok_or("use the form https://login.microsoftonline.com/TENANT/oauth2/v2.0/token. Plain http is for this machine only")
}
