//! What a queued e-mail is to say. Backups hold the queue, so links and codes are made when an attempt writes the text.

use std::net::IpAddr;

use mail::Email;
use model::ids::{AccountId, InvitationId, ProposalId, ShareId, TeamId, ThreadId};
use model::retry::{self, Retry};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::signing_in::challenges::{CODE_LIFETIME, ChallengeId};
use crate::signing_in::password_reset;
use crate::{Actor, Result, Service};

/// The serde names are stored.
#[derive(Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub(crate) enum Letter {
    Code {
        challenge: ChallengeId,
        /// The challenge as it was asked for. One that has since been replaced, perhaps for another address, gets no code.
        data: Value,
        purpose: String,
    },
    PasswordReset {
        account: AccountId,
        /// Where the request came from.
        address: Option<IpAddr>,
        /// The account that the browser was signed in to.
        #[serde(default)]
        signed_in: Option<AccountId>,
    },
    Invitation {
        invitation: InvitationId,
    },
    GuestLink {
        link: GuestLink,
    },
    GuestReply {
        link: GuestLink,
        thread: ThreadId,
        by: String,
        body: String,
    },
    Notice {
        subject: String,
        text: String,
    },
    Test {
        operator: AccountId,
    },
}

/// The link beside which the state of a guest's e-mail is shown.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub(crate) struct GuestLink {
    pub share: ShareId,
    pub team: TeamId,
    pub proposal: ProposalId,
}

/// What e-mails are about. Its text is stored.
pub(crate) enum Topic {
    Code(ChallengeId),
    PasswordReset(AccountId),
    Invitation(InvitationId),
    Share(ShareId),
    Notifications(AccountId),
    Notice,
    Test(AccountId),
}

impl std::fmt::Display for Topic {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Code(challenge) => write!(formatter, "code {challenge}"),
            Self::PasswordReset(account) => write!(formatter, "password_reset {account}"),
            Self::Invitation(invitation) => write!(formatter, "invitation {invitation}"),
            Self::Share(share) => write!(formatter, "share {share}"),
            Self::Notifications(account) => write!(formatter, "notifications {account}"),
            Self::Notice => write!(formatter, "notice"),
            Self::Test(operator) => write!(formatter, "test {operator}"),
        }
    }
}

impl Letter {
    pub(crate) fn topic(&self) -> Topic {
        match self {
            Self::Code { challenge, .. } => Topic::Code(challenge.clone()),
            Self::PasswordReset { account, .. } => Topic::PasswordReset(*account),
            Self::Invitation { invitation } => Topic::Invitation(*invitation),
            Self::GuestLink { link } | Self::GuestReply { link, .. } => Topic::Share(link.share),
            Self::Notice { .. } => Topic::Notice,
            Self::Test { operator } => Topic::Test(*operator),
        }
    }

    pub(crate) fn label(&self) -> &'static str {
        match self {
            Self::Code { .. } => "Code",
            Self::PasswordReset { .. } => "Password link",
            Self::Invitation { .. } => "Invitation",
            Self::GuestLink { .. } => "Guest link",
            Self::GuestReply { .. } => "Reply",
            Self::Notice { .. } => "Security notice",
            Self::Test { .. } => "Test",
        }
    }

    /// Returns whether it makes the earlier e-mails of its topic useless.
    pub(crate) fn replaces_earlier(&self) -> bool {
        matches!(self, Self::Code { .. } | Self::PasswordReset { .. } | Self::Invitation { .. } | Self::Test { .. })
    }

    /// Somebody waits for a code or a password link, so it is tried more often, and only while it is valid.
    pub(crate) fn retry(&self) -> Retry {
        match self {
            Self::Test { .. } => Retry { max_attempts: 1, lifetime: CODE_LIFETIME, ..retry::MAIL },
            Self::Code { .. } => Retry { pauses: &[15, 30, 60], lifetime: CODE_LIFETIME, ..retry::MAIL },
            Self::PasswordReset { .. } => Retry { pauses: &[60, 120, 240, 480, 600], lifetime: password_reset::LIFETIME, ..retry::MAIL },
            _ => retry::MAIL,
        }
    }
}

impl Service {
    /// Writes the text for one attempt. Returns `None` if what it is about has been used, revoked or replaced.
    pub(super) async fn write_letter(&self, letter: &Letter, to: &str) -> Result<Option<Email>> {
        match letter {
            Letter::Code { challenge, data, purpose } => self.write_code_mail(challenge, data, purpose).await,
            Letter::PasswordReset { account, address, signed_in } => {
                self.write_reset_mail(*account, to, Actor { account: None, address: *address }, *signed_in).await
            }
            Letter::Invitation { invitation } => self.write_invitation_mail(*invitation).await,
            Letter::GuestLink { link } => self.write_request_mail(link.share).await,
            Letter::GuestReply { thread, by, body, .. } => self.write_reply_mail(*thread, by, body).await,
            Letter::Notice { subject, text } => Ok(Some(Email::plain(subject, text))),
            Letter::Test { .. } => {
                Ok(Some(Email::plain("A test from Quorum", "You asked for this e-mail on the operator's page. Sending works.")))
            }
        }
    }
}
