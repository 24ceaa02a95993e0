//! The key for secrets: replacing it, losing it, and restoring a backup with and without it.

use api::integrations::SwitchConnection;
use serde_json::json;
use service::{Integrations, Service};
use sqlx::PgPool;
use tempfile::TempDir;

use super::fixture::{Fixture, KEY, Receiver, SLUG, integrations};
use crate::common::port::free_port;
use crate::common::{Server, ServerOptions};
use crate::operating::support::{Running, empty_database, quorum, run, succeed, url_of, wait_until};

const NEW: &str = "fedcba9876543210fedcba9876543210";

async fn restart(f: &Fixture, keys: &str) -> Service {
    let service = f.service_with(integrations(keys));
    service.review_secrets().await.unwrap();
    service
}

async fn check(database: &str, keys: &str) -> String {
    let mut command = quorum(database, &["check", "--timeout", "60"]);
    command.env("QUORUM_SECRETS_KEY", keys).env("QUORUM_LISTEN", format!("127.0.0.1:{}", free_port()));
    run(&mut command).await.out.lines().find(|line| line.split_whitespace().nth(1) == Some("secrets")).unwrap().into()
}

/// Leaves one delivery waiting, and its connection off for want of its key.
async fn lose_the_key(f: &Fixture, receiver: &Receiver) {
    f.hook(receiver, "proposal.sent").await;
    f.sent_proposal().await;
    f.service_with(integrations(NEW)).send_due_deliveries().await.unwrap();
}

pub async fn back_up(f: &Fixture, folder: &TempDir) -> String {
    let file = folder.path().join("backup.tar").display().to_string();
    succeed(&mut quorum(&url_of(&f.db), &["backup", &file])).await;
    file
}

#[testkit::test(slow)]
async fn after_one_start_with_both_keys_the_new_one_is_enough(db: PgPool) {
    let (f, receiver, both) = (Fixture::new(db).await, Receiver::start().await, format!("{NEW},{KEY}"));
    let hook = f.hook(&receiver, "proposal.sent").await;
    f.edit_connection(hook, json!({ "authorization": "Bearer sesame" })).await.unwrap();
    assert!(check(&url_of(&f.db), &both).await.contains("Only the second key decrypts the secrets of 1 "));
    restart(&f, &both).await;
    assert!(check(&url_of(&f.db), NEW).await.starts_with("ok"));
    f.sent_proposal().await;
    restart(&f, NEW).await.send_due_deliveries().await.unwrap();
    assert_eq!(receiver.requests().len(), 1);
    assert_eq!(receiver.requests()[0].header("authorization"), "Bearer sesame");
}

#[testkit::test]
async fn a_missing_key_is_reported_once_to_each_operator_and_admin(db: PgPool) {
    let (f, receiver) = (Fixture::with(db, ServerOptions { mail: true, ..Default::default() }).await, Receiver::start().await);
    sqlx::query("update accounts set operator = (id = $1)").bind(f.bo.account.0).execute(&f.db).await.unwrap();
    for _ in 0..7 {
        f.hook(&receiver, "proposal.sent").await;
    }
    let keyless = f.service_with(Integrations::default());
    tokio::try_join!(keyless.review_secrets(), keyless.review_secrets()).unwrap();
    assert_eq!(f.server.count_rows("outgoing_mail").await, 2);
    f.deliver().await;
    let inbox = f.server.mail.as_ref().unwrap();
    let mails = [inbox.next().await, inbox.next().await];
    for person in [&f.bo, &f.di] {
        assert!(mails.iter().any(|mail| mail.to == person.email && mail.text.contains("QUORUM_SECRETS_KEY is not set")), "{mails:?}");
    }

    let server = Server::start_with(f.db.clone(), ServerOptions::default()).await;
    let admin = server.signed_in_browser(f.di.account).await;
    for path in ["/", "/teams/payments/settings/integrations"] {
        let page = admin.get(path).await.text;
        assert!(page.matches("server lacks").count() == 1 && !page.contains("Nothing can be connected"), "{path}");
    }
}

#[testkit::test]
async fn a_key_that_returns_switches_on_only_what_its_absence_switched_off(db: PgPool) {
    let (f, receiver) = (Fixture::new(db).await, Receiver::start().await);
    let (working, unwanted) = (f.hook(&receiver, "proposal.sent").await, f.hook(&receiver, "proposal.sent").await);
    f.service.call(&f.di, SwitchConnection { team: SLUG.into(), connection: unwanted, on: false }).await.unwrap();
    restart(&f, NEW).await;
    assert!(f.connection(working).await.off.unwrap().contains("QUORUM_SECRETS_KEY"));
    restart(&f, KEY).await;
    assert_eq!((f.connection(working).await.off, f.connection(unwanted).await.off.is_some()), (None, true));
}

#[testkit::test(slow)]
async fn a_backup_restored_without_its_key_says_so_and_delivers_once_the_key_is_back(db: PgPool) {
    let (f, receiver, folder) = (Fixture::new(db).await, Receiver::start().await, TempDir::new().unwrap());
    f.hook(&receiver, "proposal.sent").await;
    f.sent_proposal().await;
    let (file, target) = (back_up(&f, &folder).await, empty_database(&f.db).await);
    assert!(succeed(&mut quorum(&target, &["restore", "--open", &file])).await.contains("QUORUM_SECRETS_KEY"));
    assert!(check(&target, "").await.contains("No key decrypts the secrets of 1 "));
    let refused = check(&target, "hunter2").await;
    assert!(refused.starts_with("wrong") && refused.contains("openssl rand") && !refused.contains("hunter2"), "{refused}");

    let mut server = Running::start(&mut quorum(&target, &["serve", "--outgoing-allow", "127.0.0.1"])).await;
    wait_until("the log names the setting", async || server.output().contains("QUORUM_SECRETS_KEY is not set")).await;
    server.child.kill().await.unwrap();
    assert!(receiver.requests().is_empty());

    let key_file = folder.path().join("key");
    std::fs::write(&key_file, format!("{KEY}\n")).unwrap();
    let mut command = quorum(&target, &["serve"]);
    let _server = Running::start(command.env("QUORUM_SECRETS_KEY_FILE", key_file).env("QUORUM_OUTGOING_ALLOW", "127.0.0.1")).await;
    receiver.wait_for(1).await;
}

#[testkit::test(slow)]
async fn a_copy_sends_nothing_to_the_originals_receivers_even_with_the_key_and_e_mail(db: PgPool) {
    let (f, receiver, folder) = (Fixture::new(db).await, Receiver::start().await, TempDir::new().unwrap());
    lose_the_key(&f, &receiver).await;
    let (file, target) = (back_up(&f, &folder).await, empty_database(&f.db).await);
    assert!(succeed(&mut quorum(&target, &["restore", "--copy", "--open", &file])).await.contains("switched off"));

    let copy = PgPool::connect(&target).await.unwrap();
    sqlx::query("update instance set mail_paused = false").execute(&copy).await.unwrap();
    let copy = Server::start_with(copy, ServerOptions { integrations: integrations(KEY), ..ServerOptions::default() }).await;
    copy.service.review_secrets().await.unwrap();
    copy.service.send_due_deliveries().await.unwrap();
    let state = "select off, state from connections join deliveries on connection = connections.id";
    let (off, state): (String, String) = sqlx::query_as(state).fetch_one(copy.service.db()).await.unwrap();
    assert!(off.contains("copy") && state == "skipped" && receiver.requests().is_empty(), "{off} {state}");
}
