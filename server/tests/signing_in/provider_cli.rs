//! `quorum provider` and `quorum sign-in`, run as the built binary beside a running server.

use std::process::Stdio;

use model::role::Role;
use model::token::Scope;
use serde_json::json;
use sqlx::{ConnectOptions, PgPool};
use tokio::io::AsyncWriteExt;
use tokio::process::Command;

use crate::common::{PASSWORD, Server};
use crate::signing_in::provider::{CLIENT_ID, CLIENT_SECRET, Company, Provider, claims};

/// Runs a command line, and returns what it printed, or its error. Standard input has the client secret if it is asked for.
pub async fn quorum(server: &Server, line: &str) -> Result<String, String> {
    let mut command = Command::new(crate::common::binary());
    command.args(line.split(' ')).env_clear().env("DATABASE_URL", server.db.connect_options().to_url_lossy().as_str());
    command.env("QUORUM_PUBLIC_URL", &server.url).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().unwrap();
    if line.ends_with("--secret-file -") {
        child.stdin.take().unwrap().write_all(format!("{CLIENT_SECRET}\n").as_bytes()).await.unwrap();
    }
    let output = child.wait_with_output().await.unwrap();
    let text = |bytes| String::from_utf8(bytes).unwrap().trim_end().to_owned();
    if output.status.success() { Ok(text(output.stdout)) } else { Err(text(output.stderr)) }
}

#[track_caller]
fn assert_refused(result: Result<String, String>, reason: &str) {
    assert!(result.as_ref().is_err_and(|error| error.contains(reason)), "{result:?}");
}

#[testkit::test(slow)]
async fn a_provider_is_set_listed_tested_and_removed(db: PgPool) {
    let server = Server::start(db).await;
    server.create_account("olive").await;
    let acme = Provider::start("acme", server.service.clock().clone()).await;
    let set = format!("provider set acme --issuer {} --client-id {CLIENT_ID}", acme.issuer);
    assert_refused(quorum(&server, &format!("{set} --everybody")).await, "Enter the client secret");
    let saved = quorum(&server, &format!("{set} --everybody --secret-file -")).await.unwrap();
    assert!(saved.ends_with(&format!("{}/sign-in/back/acme", server.url)), "{saved}");
    quorum(&server, &format!("{set} --name Acme")).await.unwrap();
    assert_eq!(quorum(&server, "provider list").await, Ok(format!("acme\tAcme\t{}", acme.issuer)));
    assert!(quorum(&server, "provider test acme").await.unwrap().contains("has 1 key."));

    let browser = server.browser();
    acme.sign_in(&browser, &claims("ada", json!({}))).await;
    assert_eq!(browser.signed_in_name().await.as_deref(), Some("ada"), "the stored secret stayed");
    acme.state().is_away = true;
    assert_refused(quorum(&server, "provider test acme").await, "cannot be reached");

    assert_eq!(quorum(&server, "provider remove acme").await, Ok("Removed acme.".into()));
    assert_eq!((quorum(&server, "provider list").await, browser.signed_in_name().await), (Ok(String::new()), None));
    assert_refused(quorum(&server, "provider remove acme").await, "no such way to sign in");
}

#[testkit::test(slow)]
async fn another_issuer_gets_neither_the_stored_secret_nor_the_people(db: PgPool) {
    let company = Company::start(db).await;
    let server = &company.server;
    let other = Provider::start("acme", server.service.clock().clone()).await;
    let set = format!("provider set acme --issuer {} --client-id {CLIENT_ID}", other.issuer);
    assert_refused(quorum(server, &set).await, "Enter the client secret");
    company.enter("ada", json!({})).await;
    assert_refused(quorum(server, &format!("{set} --secret-file -")).await, "People have signed in with this issuer");
}

#[testkit::test(slow)]
async fn passwords_are_switched_off_only_while_there_is_a_provider(db: PgPool) {
    let server = Server::start(db).await;
    let team = server.create_team("payments").await;
    let ada = server.create_member(team, "ada", Role::Editor).await;
    server.create_token(&ada, team, Scope::Read).await;
    assert_refused(quorum(&server, "sign-in passwords operators").await, "Add a provider first");

    Provider::add_to(&server, "acme").await;
    let said = quorum(&server, "sign-in passwords operators").await.unwrap();
    assert!(said.contains("yet: ada, ada@example.org") && said.contains("“test” of ada"), "{said}");
    assert_eq!(server.browser().sign_in(&ada.email, PASSWORD).await.status, 403);
    assert_refused(quorum(&server, "provider remove acme").await, "the only way to sign in");

    quorum(&server, "sign-in passwords everybody").await.unwrap();
    server.browser().sign_in(&ada.email, PASSWORD).await.assert_ok();
}
