//! Why an e-mail was not sent, and whose problem that is.

use lettre::transport::smtp::Error as SmtpError;

use super::session::Step;

/// The mail server chooses the words, and they are stored and logged.
const MAX_ANSWER_CHARS: usize = 500;

/// The replies that ask us to sign in, or to sign in differently (RFC 4954).
const SIGN_IN_CODES: [u16; 4] = [530, 534, 535, 538];

/// Servers such as Postfix keep their objections to the sender or to relaying until the recipient is named.
const ABOUT_US: [&str; 10] = [
    "5.1.7 ",
    "5.1.8 ",
    "5.7.60 ",
    "sender address",
    "sendasdenied",
    "client host",
    "relay access denied",
    "relaying denied",
    "relay not permitted",
    "unable to relay",
];

/// Its text has the mail server's words, which are for the operator only.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum MailError {
    /// The server is away, is silent or answered 4xx.
    #[error("{0}")]
    Temporary(String),
    /// The server does not accept our connection, credentials or sender. Another attempt works once the operator has mended that.
    #[error("{0}")]
    Settings(String),
    /// The server will never accept this recipient or this text.
    #[error("{0}")]
    Refused(String),
}

impl MailError {
    pub(super) fn at(step: Step, error: &SmtpError) -> Self {
        let answer: String = error.to_string().replace(char::is_control, " ").chars().take(MAX_ANSWER_CHARS).collect();
        let lower = answer.to_lowercase();
        let text = format!("The mail server failed at {}: {}.", step.name(), answer.trim_end_matches(['.', ' ']));
        if error.status().is_none() && lower.contains("certificate") {
            let advice = "Check the host in QUORUM_SMTP_URL. A company's own authority belongs in the system's store, or in SSL_CERT_FILE.";
            return Self::Settings(format!("{text} {advice}"));
        }
        if !error.is_permanent() && !error.is_client() {
            return Self::Temporary(text);
        }
        let wants_sign_in = error.status().is_some_and(|code| SIGN_IN_CODES.contains(&code.into()));
        match step {
            _ if wants_sign_in || step == Step::SignIn => Self::Settings(format!("{text} Check the user and password in QUORUM_SMTP_URL.")),
            Step::Greeting | Step::Encryption => Self::Settings(format!("{text} Check QUORUM_SMTP_URL.")),
            _ if step == Step::Sender || ABOUT_US.iter().any(|words| lower.contains(words)) => {
                Self::Settings(format!("{text} Check QUORUM_MAIL_FROM, and that the user in QUORUM_SMTP_URL may send from it."))
            }
            _ => Self::Refused(text),
        }
    }
}
