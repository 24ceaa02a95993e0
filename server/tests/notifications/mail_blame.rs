//! Whose fault a final answer is, in the words of real mail servers.

use mail::{Email, MailError};
use model::mailing::Delivery;
use sqlx::PgPool;
use time::Duration;

use crate::common::port::free_port;
use crate::notifications::mail_fixture::Office;
use crate::notifications::mail_server::{Encryption, MailServer, TEXT};
use crate::operating::support::{quorum, run};

const DAILY_LIMIT: &str = "550-5.4.5 Daily user sending limit exceeded. For more information on Gmail\r\n550 5.4.5 sending limits go to";
const UNVERIFIED: &str =
    "554 Message rejected: Email address is not verified. The following identities failed the check in region EU-WEST-1";
const DENIED: &str = "554 5.7.1 <bo@example.org>: Recipient address rejected: Access denied";
const HELO: &str = "504 5.5.2 <box>: Helo command rejected: need fully-qualified hostname";

async fn error_for(server: &MailServer, step: &'static str, answer: &'static str) -> MailError {
    server.answer(step, answer);
    server.mailer().send("bo@example.org", Email::plain("Hello", "A text.")).await.unwrap_err()
}

#[tokio::test]
async fn the_senders_faults_name_what_the_operator_can_change() {
    let server = MailServer::start(Encryption::Off).await;
    for (step, answer, advice) in [
        ("DATA", DAILY_LIMIT, "reached a limit"),
        ("MAIL", DAILY_LIMIT, "reached a limit"),
        (TEXT, "554 5.2.2 mailbox full; STOREDRV.Submission.Exception:QuotaExceededException", "reached a limit"),
        (TEXT, UNVERIFIED, "QUORUM_MAIL_FROM"),
        (TEXT, "554 Access denied: User arn is not authorized to perform ses:SendRawEmail on resource arn", "QUORUM_MAIL_FROM"),
        (TEXT, "554 5.6.0 STOREDRV.Submission.Exception:InvalidLicenseException", "QUORUM_MAIL_FROM"),
        (TEXT, "550 5.7.1 Unusual rate of unsolicited mail from your IP address. To protect our users from spam", "QUORUM_MAIL_FROM"),
        ("RCPT", DENIED, "QUORUM_SMTP_URL"),
        ("RCPT", HELO, "QUORUM_PUBLIC_URL"),
        ("RCPT", "550 5.1.0 <quorum@example.org>: Sender address rejected: User unknown in local recipient table", "QUORUM_MAIL_FROM"),
        ("RCPT", "550-Verification failed for <q@box>\r\n550-Unrouteable address\r\n550 Sender verify failed", "QUORUM_MAIL_FROM"),
    ] {
        let error = error_for(&server, step, answer).await;
        let is_right = matches!(&error, MailError::Settings(text) if text.contains(advice) && !text.contains("recipient's"));
        assert!(is_right, "{answer}: {error:?}");
    }
}

#[tokio::test]
async fn only_a_clear_answer_blames_the_address() {
    let server = MailServer::start(Encryption::Off).await;
    for answer in [
        "550 5.1.1 <sender@helo.example>: Recipient address rejected: User unknown in virtual mailbox table",
        "550 5.1.2 <bo@nowhere.example>: Recipient address rejected: Domain not found",
        "504 5.5.2 <bo@box>: Recipient address rejected: need fully-qualified address",
        "550 5.1.10 RESOLVER.ADR.RecipientNotFound; Recipient not found by SMTP address lookup",
        "553 5.1.3 The recipient address <bo@> is not a valid RFC 5321 address",
        "550 5.2.1 The email account that you tried to reach is disabled",
        "550 5.4.1 Recipient address rejected: Access denied. AS(201806281)",
        "556 5.1.10 Domain does not accept mail",
        "550 Unrouteable address",
        "550 No such user here",
    ] {
        let error = error_for(&server, "RCPT", answer).await;
        assert!(matches!(error, MailError::Refused(_)), "{answer}: {error:?}");
    }
    for (step, answer) in [
        ("RCPT", "550 Administrative prohibition"),
        ("RCPT", "552 5.2.2 Mailbox full"),
        ("RCPT", "550 5.2.1 The user you are trying to contact is receiving mail at a rate that prevents additional messages"),
        ("DATA", "503 5.5.1 Error: need RCPT command"),
        (TEXT, "554 Transaction failed"),
    ] {
        let error = error_for(&server, step, answer).await;
        assert!(matches!(error, MailError::Temporary(_)), "{answer}: {error:?}");
    }
}

#[testkit::test]
async fn an_invitation_outlasts_the_senders_fault(db: PgPool) {
    let office = Office::open(db).await;
    for (name, step, answer) in [("bo", "DATA", DAILY_LIMIT), ("cy", TEXT, UNVERIFIED), ("di", "RCPT", DENIED), ("eve", "RCPT", HELO)] {
        office.mail.answer(step, answer);
        office.invite(&format!("{name}@example.org")).await;
        assert_eq!((office.retry_after(Duration::HOUR).await, office.delivery().await), (0, Some(Delivery::Delayed)), "{answer}");
        office.mail.recover();
        assert_eq!((office.retry_after(Duration::HOUR).await, office.delivery().await), (1, Some(Delivery::Sent)), "{answer}");
    }
}

#[testkit::test]
async fn a_refused_text_is_not_tried_again_and_is_no_fault_of_the_address(db: PgPool) {
    let office = Office::open(db).await;
    let answers = ["552 Message is too long.", "552 5.3.4 Error: message file too big", "550 5.7.1 Message rejected as spam"];
    for (name, answer) in ["bo", "cy", "di"].into_iter().zip(answers) {
        office.mail.answer(TEXT, answer);
        office.invite(&format!("{name}@example.org")).await;
        office.settle().await;
        office.mail.recover();
        assert_eq!(office.retry_after(Duration::HOUR).await, 0, "{answer}");
        let problem = office.delivery().await.and_then(Delivery::problem).unwrap();
        assert!(problem.contains("Tell the operator") && !problem.contains("address"), "{problem}");
    }
}

#[tokio::test]
async fn a_senders_address_that_the_server_cannot_carry_is_a_setting() {
    let server = MailServer::start(Encryption::Off).await;
    let mailer = mail::Mailer::new(&server.url(), "büro@example.org".parse().unwrap()).unwrap();
    let error = mailer.send("bo@example.org", Email::plain("Hello", "A text.")).await.unwrap_err();
    assert!(matches!(&error, MailError::Settings(text) if text.contains("QUORUM_MAIL_FROM")), "{error:?}");
}

#[testkit::test(slow)]
async fn the_greeting_names_the_public_host() {
    let port = free_port();
    for (host, path, greeting) in [
        ("http://127.0.0.1", "", "EHLO [127.0.0.1]"),
        ("http://[::1]", "", "EHLO [IPv6:::1]"),
        ("http://localhost", "", "EHLO [127.0.0.1]"),
        ("http://localhost", "/mail.acme.example", "EHLO mail.acme.example"),
    ] {
        let server = MailServer::start(Encryption::Off).await;
        let mut command = quorum("", &["check", "--mail-from", "quorum@example.org", "--smtp-url", &(server.url() + path)]);
        run(command.env("QUORUM_PUBLIC_URL", format!("{host}:{port}")).env("QUORUM_LISTEN", format!("127.0.0.1:{port}"))).await;
        assert_eq!(server.commands()[0], greeting);
    }
}
