//! The lines about what is optional: the store of pictures, the bus and mail.

use std::time::Duration;

use bytes::Bytes;
use futures::{FutureExt, StreamExt};
use mail::{Email, MailError};
use platform::authorities::with_causes;
use platform::clock::fresh_id;
use tokio::time::{Instant, sleep};

use super::Verdict;
use crate::cli::serve;
use crate::config::{PictureConfig, ServeConfig};

pub const BUCKET_ADVICE: &str = "Check QUORUM_PICTURES, AWS_ENDPOINT, AWS_REGION, AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.";
const FOLDER_ADVICE: &str = "Set QUORUM_PICTURES to a folder that the server's user may write to.";
pub const BUS_ADVICE: &str = "Check that NATS is running, and check the URL and credentials in QUORUM_BUS. The NATS user must be allowed \
    to publish and subscribe to `quorum.>`.";
pub const MAIL_ADVICE: &str = "Check the host, port, encryption, user and password in QUORUM_SMTP_URL.";

/// The bus drops messages until both connections are up, so the message is repeated.
const REPEAT_AFTER: Duration = Duration::from_millis(100);
/// One server's problem is not the answer yet, because another of the cluster may work.
const TRY_SERVERS_FOR: Duration = Duration::from_secs(5);

pub async fn pictures(settings: &PictureConfig) -> Result<Verdict, String> {
    let Some(store) = settings.store().map_err(|error| error.0)? else {
        return Ok(Verdict::Ok("Pictures are kept in the database.".into()));
    };
    let advice = if settings.pictures.as_ref().is_some_and(|url| url.scheme() == "file") { FOLDER_ADVICE } else { BUCKET_ADVICE };
    match store.round_trip().await {
        Ok(true) => Ok(Verdict::Ok("A test file was stored and read back.".into())),
        Ok(false) => Err(format!("A test file came back changed. {advice}")),
        Err(error) => Err(format!("A test file could not be stored and read back: {}. {advice}", with_causes(&error))),
    }
}

/// Sends a message from one connection to another.
pub async fn bus(address: Option<&str>) -> Result<Verdict, String> {
    let Some(address) = address else { return Ok(Verdict::Ok("No bus is set, so run only one process.".into())) };
    let connect = async || serve::connect_bus(address).await.map_err(|error| error.to_string());
    let (sender, receiver, topic) = (connect().await?, connect().await?, format!("check.{}", fresh_id().simple()));
    let (began, mut messages) = (Instant::now(), None);
    loop {
        if messages.is_none() {
            messages = receiver.subscribe(&topic).await;
        }
        sender.publish(&topic, Bytes::from_static(b"check"));
        sleep(REPEAT_AFTER).await;
        if messages.as_mut().and_then(|messages| messages.next().now_or_never()).flatten().is_some() {
            return Ok(Verdict::Ok("A test message went through NATS.".into()));
        }
        if let Some(problem) = receiver.problem().filter(|_| began.elapsed() > TRY_SERVERS_FOR) {
            return Err(problem);
        }
    }
}

pub async fn mail(settings: &ServeConfig, to: Option<&lettre::Address>) -> Result<Verdict, String> {
    let Some(mailer) = settings.mail.mailer(&settings.address).map_err(|error| error.0)? else {
        return match to {
            Some(_) => Err("--mail-to needs a mail server. Set QUORUM_SMTP_URL and QUORUM_MAIL_FROM.".into()),
            None => Ok(Verdict::Ok("No mail server is set, so people pass links on by hand.".into())),
        };
    };
    if let Some(problem) = settings.mail.password_problem() {
        return Err(problem);
    }
    // The other errors name their own setting.
    mailer.test().await.map_err(|error| match error {
        MailError::Temporary(text) => format!("{text} {MAIL_ADVICE}"),
        error => error.to_string(),
    })?;
    let Some(to) = to else {
        let accepted = mailer.oauth_mailbox().map_or("the connection".into(), |mailbox| format!("the OAuth token for {mailbox}"));
        return Ok(Verdict::Ok(format!("The mail server accepts {accepted}. --mail-to sends a test e-mail.")));
    };
    let email = Email::plain("Test from Quorum", "`quorum check` sent this e-mail. The mail settings work.");
    mailer.send(to.as_ref(), email).await.map_err(|error| {
        let advice = match error {
            MailError::Refused(_) => " Check --mail-to.",
            MailError::Temporary(_) => " Check QUORUM_MAIL_FROM, --mail-to and the user in QUORUM_SMTP_URL.",
            MailError::Settings(_) | MailError::NoToken(_) | MailError::RefusedText(_) => "",
        };
        format!("The test e-mail was not sent. {error}{advice}")
    })?;
    Ok(Verdict::Ok(format!("The mail server accepted a test e-mail to {to}.")))
}
