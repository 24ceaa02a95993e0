//! Sends e-mail over SMTP. Every e-mail was either requested or has an unsubscribe link.

use std::sync::Arc;
use std::time::Duration;

use lettre::Address;
use lettre::message::Mailbox;

mod email;
mod error;
mod relay;
mod session;

pub use email::{Email, RecurringParts};
pub use error::MailError;
pub use relay::InvalidUrl;
use relay::Relay;
pub use session::LONGEST_SESSION;
use session::Session;

/// The time for each step of a test. It is short, because a person waits and no e-mail is at stake.
const TEST_LIMIT: Duration = Duration::from_secs(15);

/// An SMTP client. Cheap to clone.
#[derive(Clone, Debug)]
pub struct Mailer {
    relay: Arc<Relay>,
    from: Mailbox,
}

impl Mailer {
    /// Takes the mail server's URL: `smtp://` (unencrypted, for a local relay), `smtp://…?tls=required`, `smtp://…?tls=opportunistic` or
    /// `smtps://`, optionally with `user:password@`, and with the name to greet with as its path.
    pub fn new(url: &str, from: Mailbox) -> Result<Self, InvalidUrl> {
        Ok(Self { relay: Arc::new(Relay::parse(url)?), from })
    }

    /// Connects and signs in, and sends nothing.
    pub async fn test(&self) -> Result<(), MailError> {
        Box::pin(Session::open(&self.relay, TEST_LIMIT)).await.map(Session::close)
    }

    /// Makes one attempt, which can take up to [`LONGEST_SESSION`].
    pub async fn send(&self, to: &str, email: Email) -> Result<(), MailError> {
        let to: Address = to.parse().map_err(|error| MailError::Refused(format!("The recipient's address is invalid: {error}.")))?;
        let text = email.format(&self.from, &to).map_err(|error| MailError::Refused(format!("The e-mail cannot be written: {error}.")))?;
        let mut session = Box::pin(Session::open(&self.relay, LONGEST_SESSION)).await?;
        let result = session.send(&self.from.email, &to, &text).await;
        session.close();
        result
    }
}
