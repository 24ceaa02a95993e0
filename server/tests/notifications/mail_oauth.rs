//! Signing in to Microsoft 365: tokens, and the causes of its refusals.

use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};

use mail::{Email, MailError, Mailer};
use model::mailing::Delivery;
use platform::clock::Clock;
use sqlx::PgPool;
use time::Duration;

use crate::notifications::mail_entra::{Microsoft, refusal};
use crate::notifications::mail_fixture::Office;
use crate::notifications::mail_server::{Encryption, MailServer, TEXT};

const NO_BASIC: &str = "550 5.7.30 Basic authentication is not supported for Client Submission.";
const NO_SMTP_AUTH: &str = "535 5.7.139 Authentication unsuccessful, SmtpClientAuthentication is disabled for the Tenant.";
const NO_MAILBOX: &str = "430 4.2.0 STOREDRV; mailbox logon failure; STOREDRV.Submission.Exception:ConnectionFailedTransientException";

async fn send(mailer: &Mailer) -> Result<(), MailError> {
    mailer.send("bo@example.org", Email::plain("Hello", "A text.")).await
}

#[tokio::test]
async fn a_token_is_shared_and_is_replaced_before_it_expires_and_after_a_refusal() {
    let (microsoft, minutes) = (Microsoft::start(Encryption::Off).await, Arc::new(AtomicI64::new(0)));
    let (start, passed) = (Clock::system().now(), minutes.clone());
    let mailer = microsoft.mailer(Clock::from_fn(move || start + Duration::minutes(passed.load(Ordering::SeqCst))));
    futures::future::try_join_all((0..4).map(|_| send(&mailer))).await.unwrap();
    for (minute, issued) in [(54, 1), (56, 2)] {
        minutes.store(minute, Ordering::SeqCst);
        assert_eq!((send(&mailer).await, microsoft.issued()), (Ok(()), issued), "{minute}");
    }
    microsoft.mail.accept_only_tokens(Vec::new());
    assert_eq!((send(&mailer).await, microsoft.issued(), microsoft.mail.texts().len()), (Ok(()), 3, 7));
}

#[testkit::test]
async fn an_invitation_outlasts_microsofts_refusals_and_the_operator_sees_each_cause(db: PgPool) {
    let microsoft = Microsoft::start(Encryption::Off).await;
    let office = Office::open_with(db, microsoft.mail.clone(), microsoft.mailer(Clock::system())).await;
    let expect = async |cause: &str| {
        assert_eq!((office.retry_after(Duration::HOUR).await, office.delivery().await), (0, Some(Delivery::Delayed)), "{cause}");
        let error = office.status().await.mail_error.unwrap().text;
        assert!(error.contains(cause) && !error.contains("hunter2") && !error.contains("recipient"), "{cause}: {error}");
    };
    microsoft.set_fault(Some(refusal(503, "temporarily_unavailable", 90_033, "A transient error has occurred.")));
    office.invite("bo@example.org").await;
    expect("The token endpoint is not available").await;
    microsoft.set_fault(Some(refusal(401, "invalid_client", 7_000_222, "The provided client secret keys are expired.")));
    expect("The client secret has expired").await;
    microsoft.set_fault(None);
    microsoft.set_consent(false);
    expect("SMTP.SendAsApp").await;
    assert_eq!(microsoft.issued(), 1, "a new token that is refused is not replaced within the attempt");
    microsoft.set_consent(true);
    microsoft.mail.answer("AUTH", NO_SMTP_AUTH);
    expect("SMTP AUTH is switched off").await;
    microsoft.mail.answer(TEXT, NO_MAILBOX);
    expect("may not open the mailbox").await;
    microsoft.mail.recover();
    assert_eq!((office.retry_after(Duration::HOUR).await, office.delivery().await), (1, Some(Delivery::Sent)));
}

#[tokio::test]
async fn a_password_that_microsoft_no_longer_takes_leads_to_the_oauth_settings() {
    let server = MailServer::start(Encryption::Off).await;
    for (step, answer) in [
        ("AUTH", NO_BASIC),
        ("RCPT", NO_BASIC),
        ("AUTH", "535 5.7.139 Authentication unsuccessful, basic authentication is disabled."),
        ("EHLO", "250-mx\r\n250 AUTH XOAUTH2"),
    ] {
        server.answer(step, answer);
        let error = send(&server.mailer()).await.unwrap_err();
        assert!(matches!(&error, MailError::Settings(text) if text.contains("QUORUM_SMTP_OAUTH_TENANT")), "{answer}: {error:?}");
    }
}
