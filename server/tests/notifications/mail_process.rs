//! E-mail from the real binary: the system's certificate store, and shutdown.

use rustix::process::{Pid, Signal, kill_process};
use sqlx::PgPool;
use tokio::process::Command;

use crate::common::{Browser, Server};
use crate::notifications::mail_server::{Encryption, MailServer, SILENCE};
use crate::operating::certificates::Certificates;
use crate::operating::support::{Running, quorum, url_of, wait_until};

fn serve(db: &PgPool, smtp_url: &str) -> Command {
    let mut command = quorum(&url_of(db), &["serve"]);
    command.env("QUORUM_SMTP_URL", smtp_url).env("QUORUM_MAIL_FROM", "quorum@example.org");
    command
}

async fn forget_password(quorum: &Running, email: &str) {
    Browser::new(&quorum.url, &quorum.url).rpc("accounts/forget_password", &[("email", email)]).await.assert_ok();
}

#[testkit::test(slow)]
async fn a_companys_authority_is_trusted_only_if_the_systems_store_has_it(db: PgPool) {
    let (accounts, certificates, stranger) = (Server::start(db.clone()).await, Certificates::new(), Certificates::new());
    let tls = &certificates.acceptor;
    for (name, scheme, query, encryption, store) in [
        ("ada", "smtps", "", Encryption::AtOnce(tls.clone()), &certificates),
        ("bo", "smtp", "?tls=required", Encryption::OnRequest(tls.clone()), &certificates),
        ("cy", "smtp", "?tls=opportunistic", Encryption::OnRequest(tls.clone()), &stranger),
    ] {
        let (person, mail) = (accounts.create_account(name).await, MailServer::start(encryption).await);
        let url = format!("{scheme}://quorum:s3cret@127.0.0.1:{}{query}", mail.port);
        let quorum = Running::start(serve(&db, &url).env("SSL_CERT_FILE", &store.authority)).await;
        forget_password(&quorum, &person.email).await;
        if store.authority == certificates.authority {
            assert_eq!(mail.text(0).await.to, person.email);
            assert_eq!(mail.commands().contains(&"STARTTLS".to_owned()), scheme == "smtp");
        } else {
            wait_until("the log names the store", async || quorum.output().contains("SSL_CERT_FILE")).await;
            assert!(!mail.commands().iter().any(|command| command.starts_with("AUTH")) && !quorum.output().contains("s3cret"));
        }
    }
}

#[testkit::test(slow)]
async fn the_server_greets_with_the_name_in_its_public_url(db: PgPool) {
    let (ada, mail) = (Server::start(db.clone()).await.create_account("ada").await, MailServer::start(Encryption::Off).await);
    let public = "https://quorum.acme.example:8443";
    let quorum = Running::start(serve(&db, &mail.url()).env("QUORUM_PUBLIC_URL", public)).await;
    Browser::new(&quorum.url, public).rpc("accounts/forget_password", &[("email", &ada.email)]).await.assert_ok();
    mail.text(0).await;
    assert_eq!(mail.commands()[0], "EHLO quorum.acme.example");
}

#[testkit::test(slow)]
async fn a_silent_server_does_not_hold_up_shutdown_and_the_next_process_sends_the_mail(db: PgPool) {
    let (ada, mail) = (Server::start(db.clone()).await.create_account("ada").await, MailServer::start(Encryption::Off).await);
    mail.answer("RCPT", SILENCE);
    let mut first = Running::start(serve(&db, &mail.url()).env("QUORUM_SHUTDOWN_GRACE", "600")).await;
    forget_password(&first, &ada.email).await;
    mail.wait_for_silences(1).await;
    kill_process(Pid::from_raw(first.child.id().unwrap().cast_signed()).unwrap(), Signal::INT).unwrap();
    wait_until("the process ends", async || first.child.try_wait().unwrap().is_some()).await;
    assert!(first.child.wait().await.unwrap().success(), "{}", first.output());

    mail.recover();
    let _second = Running::start(&mut serve(&db, &mail.url())).await;
    assert_eq!(mail.text(0).await.to, ada.email);
}
