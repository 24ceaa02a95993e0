//! The owner is told of a new passkey, and everybody is told why passkeys fail at a new host name.

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use data_encoding::HEXLOWER;
use model::sign_in::PasskeyRequest;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use sqlx::PgPool;

use crate::common::port::free_port;
use crate::common::{PASSWORD, Person, Server, ServerOptions};
use crate::operating::support::{Running, quorum, run, url_of, wait_until};
use crate::signing_in::second_factor::insert_passkey;

const OLD: &str = "https://old.example.org";
const NEW: &str = "https://new.example.org";

/// A public key in COSE's format: the base point of the curve P-256.
const KEY: &str = "a5010203262001\
    2158206b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c296\
    2258204fe342e2fe1a7f9b8ee7eb4a7c0f9e162bce33576b315ececbb6406837bf51f5";

async fn start(db: &PgPool, url: &'static str) -> Server {
    Server::start_with(db.clone(), ServerOptions { public_url: Some(url), mail: true, ..ServerOptions::default() }).await
}

/// Adds a passkey as a browser does whose device gives no attestation.
async fn add_passkey(server: &Server, person: &Person) {
    let browser = server.browser();
    browser.sign_in(&person.email, PASSWORD).await.assert_ok();
    let request: PasskeyRequest = browser.rpc("accounts/begin_passkey", &[("name", "Laptop"), ("password", PASSWORD)]).await.json();
    let options: Value = serde_json::from_str(&request.options).unwrap();
    let (host, id) = (Sha256::digest(options["rp"]["id"].as_str().unwrap()), person.account.0.into_bytes());
    // The flags say that the person was present and verified, and that a key follows. The counter and the device's model are zero.
    let data = [&host[..], &[0x45], &[0; 20], &[0, 16], &id, &HEXLOWER.decode(KEY.as_bytes()).unwrap()].concat();
    let attestation = [&b"\xa3\x63fmt\x64none\x67attStmt\xa0\x68authData\x58"[..], &[u8::try_from(data.len()).unwrap()], &data].concat();
    let client = json!({ "type": "webauthn.create", "challenge": options["challenge"], "origin": server.origin }).to_string();
    let [id, attestation, client] = [&id[..], &attestation, client.as_bytes()].map(|bytes| BASE64_URL_SAFE_NO_PAD.encode(bytes));
    let response = json!({ "attestationObject": attestation, "clientDataJSON": client });
    let answer = json!({ "id": id, "rawId": id, "type": "public-key", "response": response, "extensions": {} }).to_string();
    browser.rpc("accounts/add_passkey", &[("ticket", &request.ticket), ("answer", &answer)]).await.assert_ok();
}

#[testkit::test]
async fn the_owner_is_told_of_a_new_passkey(db: PgPool) {
    let server = start(&db, OLD).await;
    let ada = server.create_account("ada").await;
    add_passkey(&server, &ada).await;
    let notice = server.mail.as_ref().unwrap().next().await;
    assert!(notice.to == ada.email && notice.text.contains("A passkey was added"), "{notice:?}");
}

#[testkit::test]
async fn signing_in_at_a_new_host_name_names_the_old_one_and_the_way_back(db: PgPool) {
    let (old, new) = (start(&db, OLD).await, start(&db, NEW).await);
    let ada = old.create_account("ada").await;
    add_passkey(&old, &ada).await;
    let obstacle = async |server: &Server| server.browser().sign_in(&ada.email, PASSWORD).await.json::<PasskeyRequest>().obstacle;
    assert_eq!(obstacle(&old).await, None);
    let said = obstacle(&new).await.unwrap();
    assert!(said.contains("works only at old.example.org") && said.contains("password reset link"), "{said}");
    let without_a_name = start(&db, "https://127.0.0.1").await.browser().sign_in(&ada.email, PASSWORD).await;
    assert!(without_a_name.status == 409 && without_a_name.text.contains(&said), "{without_a_name:?}");

    new.service.set_password(ada.account, PASSWORD).await.unwrap();
    add_passkey(&new, &ada).await;
    assert_eq!(obstacle(&new).await, None);
}

#[testkit::test(slow)]
async fn the_start_and_the_check_name_those_whom_a_new_host_name_locks_out(db: PgPool) {
    let server = Server::start(db.clone()).await;
    // As an earlier release stored it, without a host name.
    insert_passkey(&server, &server.create_account("ada").await).await;
    server.create_account("bo").await;
    let port = free_port();
    let serve = async |url: &str| Running::start(quorum(&url_of(&db), &["serve"]).env("QUORUM_PUBLIC_URL", url)).await;
    let check = async || {
        let report = run(quorum(&url_of(&db), &["check"]).env("QUORUM_LISTEN", format!("127.0.0.1:{port}"))).await.out;
        report.lines().filter(|line| line.starts_with("warning  sign-in")).collect::<String>()
    };
    let first = serve(OLD).await;
    assert!(!first.output().contains("passkeys"), "{}", first.output());
    drop(first);

    let moved = serve(NEW).await;
    wait_until("the start warns", async || moved.output().contains("passkeys")).await;
    for said in [moved.output(), check().await] {
        assert!(said.contains("only at old.example.org: ada@example.org. Change the host name back"), "{said}");
        assert!(said.contains("quorum account reset"), "{said}");
    }
    drop(moved);
    sqlx::query("update passkeys set host = 'localhost'").execute(&db).await.unwrap();
    assert_eq!(check().await, "");
}
