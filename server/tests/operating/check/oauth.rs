//! The line mail, when Quorum signs in with OAuth.

use tempfile::TempDir;
use tokio::process::Command;

use super::{Report, answer_with, check};
use crate::common::port::free_port;
use crate::notifications::mail_entra::{CLIENT_ID, MAILBOX, Microsoft, SECRET};
use crate::notifications::mail_server::{Encryption, MailServer};
use crate::operating::certificates::Certificates;

fn check_oauth(microsoft: &Microsoft) -> Command {
    let mut command = check("");
    command.env("QUORUM_SMTP_URL", format!("smtp://127.0.0.1:{}", microsoft.mail.port)).env("QUORUM_MAIL_FROM", MAILBOX);
    command.env("QUORUM_SMTP_OAUTH_TOKEN_URL", &microsoft.token_url).env("QUORUM_SMTP_OAUTH_CLIENT_ID", CLIENT_ID);
    command.env("QUORUM_SMTP_OAUTH_CLIENT_SECRET", SECRET);
    command
}

#[testkit::test(slow)]
async fn check_signs_in_with_oauth_as_the_urls_user_and_with_a_secret_from_a_file_or_flag() {
    let (certificates, folder) = (Certificates::new(), TempDir::new().unwrap());
    let microsoft = Microsoft::start(Encryption::OnRequest(certificates.acceptor.clone())).await;
    std::fs::write(folder.path().join("secret"), format!("{SECRET} \r\n")).unwrap();
    let mut command = check_oauth(&microsoft);
    command.env("QUORUM_SMTP_URL", format!("smtp://{MAILBOX}:old@127.0.0.1:{}?tls=required", microsoft.mail.port));
    command.env("SSL_CERT_FILE", &certificates.authority).env("QUORUM_MAIL_FROM", "Acme, Inc. <designs@example.org>");
    command.env_remove("QUORUM_SMTP_OAUTH_CLIENT_SECRET").env("QUORUM_SMTP_OAUTH_CLIENT_SECRET_FILE", folder.path().join("secret"));
    Report::of(&mut command).await.says("ok mail", &["OAuth", MAILBOX]);
    command.env_remove("QUORUM_SMTP_OAUTH_CLIENT_SECRET_FILE").args(["--smtp-oauth-client-secret", SECRET, "--mail-to", "ada@example.org"]);
    Report::of(&mut command).await.says("ok mail", &["ada@example.org"]);
    assert!(microsoft.mail.texts()[0].text.contains(" <designs@example.org>"), "{:?}", microsoft.mail.texts());
}

#[testkit::test(slow)]
async fn check_names_the_oauth_setting_that_is_wrong() {
    let (microsoft, without_oauth) = (Microsoft::start(Encryption::Off).await, MailServer::start(Encryption::Off).await);
    let (page, closed) = (answer_with(200, "<h1>Sign in</h1>").await, format!("http://127.0.0.1:{}", free_port()));
    for (name, value, cause) in [
        ("QUORUM_SMTP_OAUTH_CLIENT_SECRET", "5d1aef8c", "The client secret is wrong"),
        ("QUORUM_SMTP_OAUTH_CLIENT_SECRET", "", "also needs QUORUM_SMTP_OAUTH_CLIENT_SECRET"),
        ("QUORUM_SMTP_OAUTH_CLIENT_ID", SECRET, "no such application"),
        ("QUORUM_SMTP_OAUTH_SCOPE", "SMTP.Send", "Check QUORUM_SMTP_OAUTH_SCOPE"),
        ("QUORUM_SMTP_OAUTH_TENANT", "common", "directory (tenant) ID"),
        ("QUORUM_SMTP_OAUTH_TOKEN_URL", &page, "sent no token"),
        ("QUORUM_SMTP_OAUTH_TOKEN_URL", &closed, "token endpoint is not available"),
        ("QUORUM_SMTP_URL", &without_oauth.url(), "does not offer OAuth"),
        ("QUORUM_MAIL_FROM", "other@example.org", "access to the mailbox"),
    ] {
        let report = Report::of(check_oauth(&microsoft).env(name, value)).await;
        assert!(!report.says("wrong mail", &[cause]).has("wrong mail", &["password"]), "{}", report.0);
    }
}
