//! The texts and headers of e-mails.

use data_encoding::HEXLOWER;
use lettre::message::header::{ContentType, HeaderName, HeaderValue, MIME_VERSION_1_0};
use lettre::message::{Mailbox, MultiPart};
use lettre::{Address, Message};
use platform::clock::fresh_id;
use sha2::{Digest, Sha256};
use time::OffsetDateTime;
use uuid::Uuid;

/// The content of an e-mail.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Email {
    subject: String,
    text: String,
    recurring: Option<RecurringParts>,
    /// What all attempts to send it have in common: a key that is never shown, and the time when it was written.
    origin: Option<(Uuid, OffsetDateTime)>,
}

/// The extra parts of a recurring e-mail that the recipient did not request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecurringParts {
    /// The HTML version of the text.
    pub html: String,
    /// The one-click unsubscribe URL (RFC 8058).
    pub unsubscribe_url: String,
}

impl Email {
    /// Creates a recurring e-mail with an unsubscribe link.
    pub fn recurring(subject: String, text: String, recurring: RecurringParts) -> Self {
        Self { subject, text, recurring: Some(recurring), origin: None }
    }

    /// Creates the e-mail with a password reset link.
    pub fn password_reset(name: &str, link: &str) -> Self {
        let text = format!(
            "Hello {name},\n\nSomeone, probably you, asked to reset your Quorum password. To set a new one, open this link within two hours:\n\n\
             {link}\n\nIf it was not you, ignore this e-mail. Your password has not changed.\n"
        );
        Self { subject: "Reset your Quorum password".into(), text, recurring: None, origin: None }
    }

    /// Creates an e-mail of plain text.
    pub fn plain(subject: impl Into<String>, text: &str) -> Self {
        Self { subject: subject.into(), text: format!("Hello,\n\n{text}\n"), recurring: None, origin: None }
    }

    /// Creates the e-mail with a code. `purpose` completes "Enter this code to".
    pub fn code(code: &str, purpose: &str) -> Self {
        let text = format!(
            "Enter this code to {purpose}:\n\n{code}\n\nIt works for ten minutes from when you asked for it. If you did not ask for it, \
             ignore this e-mail, and give the code to no one."
        );
        Self::plain("Your Quorum code", &text)
    }

    /// Creates the e-mail with an invitation link, which ends on the day `expires`.
    pub fn invitation(by: &str, team: &str, link: &str, expires: &str) -> Self {
        let text = format!(
            "Hello,\n\n{by} invites you to the team “{team}” on Quorum, where teams write and review design documents. To join, open \
             this link before {expires}. It works only once:\n\n{link}\n"
        );
        Self { subject: format!("{by} invites you to “{team}” on Quorum"), text, recurring: None, origin: None }
    }

    /// Gives every attempt with the same key, time and text the same `Message-ID` and `Date`, so that a mailbox can drop a duplicate.
    #[must_use]
    pub fn with_origin(self, key: Uuid, written: OffsetDateTime) -> Self {
        Self { origin: Some((key, written)), ..self }
    }

    /// Returns the headers and the body, as they are sent.
    pub(super) fn format(self, from: &Mailbox, to: &Address) -> Result<Vec<u8>, lettre::error::Error> {
        let mut message = Message::builder()
            .from(from.clone())
            .to(Mailbox::new(None, to.clone()))
            .message_id(Some(self.message_id(from.email.domain())))
            .header(MIME_VERSION_1_0)
            .subject(self.subject);
        if let Some((_, written)) = self.origin {
            message = message.date(written.into());
        }
        let message = match self.recurring {
            None => message.header(ContentType::TEXT_PLAIN).body(self.text)?,
            Some(RecurringParts { html, unsubscribe_url: stop }) => message
                .raw_header(HeaderValue::new(HeaderName::new_from_ascii_str("List-Unsubscribe"), format!("<{stop}>")))
                .raw_header(HeaderValue::new(HeaderName::new_from_ascii_str("List-Unsubscribe-Post"), "List-Unsubscribe=One-Click".into()))
                .multipart(MultiPart::alternative_plain_html(self.text, html))?,
        };
        Ok(message.formatted())
    }

    /// Mail servers log the id, and the key keeps their readers from finding a code by trying all texts.
    fn message_id(&self, domain: &str) -> String {
        let (key, written) = self.origin.unwrap_or_else(|| (fresh_id(), OffsetDateTime::UNIX_EPOCH));
        let hash = Sha256::digest(format!("{key} {written} {} {}", self.subject, self.text));
        format!("<{}@{}>", HEXLOWER.encode(&hash[..16]), if domain.is_ascii() { domain } else { "quorum.invalid" })
    }
}
