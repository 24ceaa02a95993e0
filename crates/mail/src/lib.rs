//! Sends e-mail over SMTP. Every e-mail was either requested or has an unsubscribe link.

use std::net::Ipv4Addr;
use std::sync::Arc;
use std::time::Duration;

use lettre::Address;
use lettre::message::Mailbox;
use lettre::transport::smtp::authentication::Credentials;
use lettre::transport::smtp::extension::ClientId;
use platform::clock::Clock;
use tokio::time::timeout;
use url::Host;

mod blame;
mod email;
mod error;
mod microsoft;
mod oauth;
mod relay;
mod sender;
mod session;

pub use email::Email;
pub use error::MailError;
pub use microsoft::parse_tenant;
pub use oauth::OAuthClient;
use oauth::{Token, Tokens};
pub use relay::InvalidUrl;
use relay::Relay;
pub use sender::parse_sender;
pub use session::LONGEST_SESSION;
use session::{LONGEST_OPENING, Session};

/// The time for each step of a test. It is short, because a person waits and no e-mail is at stake.
const TEST_LIMIT: Duration = Duration::from_secs(15);

/// An SMTP client. Cheap to clone.
#[derive(Clone, Debug)]
pub struct Mailer {
    relay: Arc<Relay>,
    from: Mailbox,
    /// The name to greet with, unless the URL has one.
    own_name: ClientId,
    tokens: Option<Arc<Tokens>>,
}

impl Mailer {
    /// Takes the mail server's URL: `smtp://` (unencrypted, for a local relay), `smtp://…?tls=required`, `smtp://…?tls=opportunistic` or
    /// `smtps://`, optionally with `user:password@`, and with the name to greet with as its path.
    pub fn new(url: &str, from: Mailbox) -> Result<Self, InvalidUrl> {
        Ok(Self { relay: Arc::new(Relay::parse(url)?), from, own_name: ClientId::Ipv4(Ipv4Addr::LOCALHOST), tokens: None })
    }

    /// Signs in with XOAUTH2, as the URL's user or else as the sender. A password in the URL is no longer used.
    pub fn with_oauth(self, client: OAuthClient, clock: Clock) -> Result<Self, InvalidUrl> {
        self.relay.require_privacy()?;
        Ok(Self { tokens: Some(Arc::new(Tokens::new(client, clock))), ..self })
    }

    /// Returns the mailbox that it signs in to, if it uses OAuth.
    pub fn oauth_mailbox(&self) -> Option<&str> {
        self.tokens.as_ref().map(|_| self.mailbox())
    }

    fn mailbox(&self) -> &str {
        self.relay.user.as_deref().unwrap_or(self.from.email.as_ref())
    }

    /// Greets with the public URL's host. RFC 5321, 2.3.5, wants a full domain name or an address literal, and `localhost` is neither.
    #[must_use]
    pub fn greeting_as(self, host: &Host<&str>) -> Self {
        let own_name = match *host {
            Host::Domain("localhost") => ClientId::Ipv4(Ipv4Addr::LOCALHOST),
            Host::Domain(name) => ClientId::Domain(name.trim_end_matches('.').into()),
            Host::Ipv4(address) => ClientId::Ipv4(address),
            Host::Ipv6(address) => ClientId::Ipv6(address),
        };
        Self { own_name, ..self }
    }

    /// Connects and signs in, and sends nothing.
    pub async fn test(&self) -> Result<(), MailError> {
        Box::pin(self.open(TEST_LIMIT)).await.map(Session::close)
    }

    /// Makes one attempt, which can take up to [`LONGEST_SESSION`].
    pub async fn send(&self, to: &str, email: Email) -> Result<(), MailError> {
        let to: Address = to.parse().map_err(|error| MailError::Refused(format!("The recipient's address is invalid: {error}.")))?;
        let text =
            email.format(&self.from, &to).map_err(|error| MailError::RefusedText(format!("The e-mail cannot be written: {error}.")))?;
        let mut session = Box::pin(self.open(LONGEST_SESSION)).await?;
        let result = session.send(&self.from.email, &to, &text).await;
        session.close();
        result
    }

    async fn open(&self, limit: Duration) -> Result<Session, MailError> {
        let Some(tokens) = &self.tokens else { return Session::open(&self.relay, &self.own_name, None, limit).await };
        let opening = async {
            let token = tokens.get().await?;
            match self.open_with(tokens, &token, limit).await {
                // A kept token may have been revoked, or lack a permission that was granted since.
                Err(MailError::Settings(_)) if !token.is_new => self.open_with(tokens, &tokens.get().await?, limit).await,
                result => result,
            }
        };
        let late = |_| Err(MailError::Temporary("Signing in to the mail server took too long.".into()));
        timeout(LONGEST_OPENING, Box::pin(opening)).await.unwrap_or_else(late)
    }

    async fn open_with(&self, tokens: &Tokens, token: &Token, limit: Duration) -> Result<Session, MailError> {
        let credentials = Credentials::new(self.mailbox().into(), token.secret.clone());
        let result = Box::pin(Session::open(&self.relay, &self.own_name, Some(&credentials), limit)).await;
        if matches!(result, Err(MailError::Settings(_))) {
            tokens.forget(token).await;
        }
        result
    }
}
