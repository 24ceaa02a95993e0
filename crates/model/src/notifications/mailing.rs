//! A user's notification settings, and what became of e-mails.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

/// Which e-mails a user receives.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum EmailPreference {
    /// Only e-mails that they request, such as a password reset link.
    Never,
    /// When it is their turn.
    Turn,
    /// Also events in the proposals that they watch.
    Watched,
}

impl EmailPreference {
    /// Every setting, from fewest e-mails to most.
    pub const ALL: [Self; 3] = [Self::Never, Self::Turn, Self::Watched];

    /// Returns the value used in the database and forms.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Never => "never",
            Self::Turn => "turn",
            Self::Watched => "watched",
        }
    }
}

impl std::str::FromStr for EmailPreference {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        Self::ALL.into_iter().find(|choice| choice.as_str() == word).ok_or_else(|| format!("“{word}” is not an e-mail setting"))
    }
}

/// Whether a user receives direct messages from their teams' chat bots.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ChatPreference {
    Off,
    /// E-mail has only what no direct message could tell them.
    Instead,
    /// As well as e-mail.
    Both,
}

impl ChatPreference {
    pub const ALL: [Self; 3] = [Self::Off, Self::Instead, Self::Both];

    /// Returns the value used in the database and forms.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Off => "off",
            Self::Instead => "instead",
            Self::Both => "both",
        }
    }
}

impl std::str::FromStr for ChatPreference {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        Self::ALL.into_iter().find(|choice| choice.as_str() == word).ok_or_else(|| format!("“{word}” is not a setting for direct messages"))
    }
}

/// A user's setting for direct messages, and whether they reach them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Chatting {
    pub choice: ChatPreference,
    /// Whether their address is confirmed. A bot looks for no other.
    pub confirmed: bool,
    /// Whether the last direct message did not reach them.
    pub missed: bool,
}

/// How far an e-mail has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Delivery {
    Queued,
    /// An attempt has failed, and another follows.
    Delayed,
    /// It waits until the operator allows e-mail.
    Paused,
    /// The mail server has accepted it.
    Sent,
    /// The mail server refused the address.
    Refused,
    /// It refused the text, or took too long.
    GivenUp,
}

impl Delivery {
    pub fn label(self) -> &'static str {
        match self {
            Self::Queued => "E-mail queued",
            Self::Delayed => "E-mail delayed",
            Self::Paused => "E-mail paused",
            Self::Sent => "E-mail sent",
            Self::Refused => "E-mail refused",
            Self::GivenUp => "E-mail not sent",
        }
    }

    /// Says what is wrong, if anything is.
    pub fn problem(self) -> Option<&'static str> {
        match self {
            Self::Queued | Self::Sent => None,
            Self::Delayed => Some("The mail server has not taken the e-mail yet. Quorum keeps trying."),
            Self::Paused => Some("The e-mail waits until the operator allows sending."),
            Self::Refused => Some("The mail server refused the e-mail. Check the address."),
            Self::GivenUp => Some("The mail server did not take the e-mail. Tell the operator."),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MailReport {
    /// Its kind, such as "Invitation".
    pub what: String,
    pub to: String,
    pub delivery: Delivery,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// The last failure in the mail server's words, for the operator only.
    pub error: Option<String>,
}

/// The queue of e-mails, as the operator sees it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Outbox {
    /// Whether nothing goes out, as in a restored copy.
    pub paused: bool,
    pub waiting: i64,
    /// The newest e-mails that wait or have failed (at most 50).
    pub unsent: Vec<MailReport>,
    /// The caller's last test.
    pub test: Option<Delivery>,
}
