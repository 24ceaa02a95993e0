//! Which events are taken, and what the design's page makes of them.

use api::integrations::RenewSecret;
use api::readers::SetRestricted;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use model::integration::ConnectionKind::{Gitea, Github, Gitlab};
use ring::hmac;
use serde_json::json;
use sqlx::PgPool;
use time::Duration;

use super::host::{COMMIT, Host, NEXT_COMMIT, accept_design, design, signature};
use crate::integrations::fixture::{Fixture, SLUG};

#[testkit::test]
async fn only_a_current_secret_is_accepted(db: PgPool) {
    let f = Fixture::new(db).await;
    for kind in [Github, Gitlab] {
        let host = Host::connect(&f, kind, false).await;
        let event = host.event(7, "D-1", COMMIT);
        assert_eq!(host.post(&[], &event.to_string()).await.status, 403);
        assert_eq!(host.send_with("another", &event).await.status, 403);
        assert!(host.statuses().await.is_empty());
        assert!(f.connection(host.id).await.problem.unwrap().contains("wrong secret"));
        let new = f.service.call(&f.di, RenewSecret { team: SLUG.into(), connection: host.id }).await.unwrap().secret.unwrap();
        assert_eq!([host.send_with(&host.secret, &event).await.status, host.send_with(&new, &event).await.status], [200, 200]);
        assert_eq!(f.connection(host.id).await.problem, None);
        f.server.advance_clock(Duration::hours(25));
        assert_eq!([host.send_with(&host.secret, &event).await.status, host.send_with(&new, &event).await.status], [403, 200]);
    }
}

#[testkit::test]
async fn forms_pings_and_gitlabs_signing_token_work(db: PgPool) {
    let f = Fixture::new(db).await;
    for kind in [Github, Gitea] {
        let host = Host::connect(&f, kind, false).await;
        let ping = host.post(&[("x-github-event", "ping"), ("x-hub-signature-256", &signature(&host.secret, "{}"))], "{}").await;
        assert!(ping.status == 200 && ping.text.starts_with("The secret is right."));
        let json = host.event(7, "D-1 & more + ü", COMMIT).to_string();
        let form = url::form_urlencoded::Serializer::new(String::new()).append_pair("payload", &json).finish();
        let signed = signature(&host.secret, if kind == Gitea { &json } else { &form });
        host.post(&[("x-github-event", "pull_request"), ("x-hub-signature-256", &signed)], &form).await.assert_ok();
        assert_eq!(host.statuses().await.len(), 1);
    }
    let host = Host::connect(&f, Gitlab, false).await;
    let body = host.event(7, "D-1", COMMIT).to_string();
    let key = hmac::Key::new(hmac::HMAC_SHA256, &BASE64_STANDARD.decode(&host.secret["whsec_".len()..]).unwrap());
    let signed = format!("v1,{}", BASE64_STANDARD.encode(hmac::sign(&key, format!("a.1.{body}").as_bytes())));
    for (id, status) in [("b", 403), ("a", 200)] {
        assert_eq!(
            host.post(&[("webhook-id", id), ("webhook-timestamp", "1"), ("webhook-signature", &signed)], &body).await.status,
            status
        );
    }
}

#[testkit::test]
async fn a_malformed_or_oversized_event_causes_no_request(db: PgPool) {
    let f = Fixture::new(db).await;
    let host = Host::connect(&f, Github, false).await;
    for repository in ["acme/..", "../user", "acme/ledger/hooks", "acme/ledger?a=", "acme/%2e%2e", "ledger"] {
        let mut event = host.event(7, "D-1", COMMIT);
        event["repository"]["full_name"] = json!(repository);
        assert_eq!(host.send_with(&host.secret, &event).await.status, 422, "{repository}");
    }
    assert_eq!(host.send_with(&host.secret, &host.event(7, "D-1", "../hooks")).await.status, 422);
    let large = host.post(&[("content-length", "1048577")], "").await;
    assert!(large.status == 413 && large.text.contains("1 MB"), "{}", large.text);
    assert!(host.statuses().await.is_empty());
    let webhook = Host { id: f.hook(&host.api, "proposal.sent").await, ..host };
    assert_eq!(webhook.post(&[], "{}").await.status, 404);
}

#[testkit::test]
async fn an_event_that_comes_late_changes_nothing(db: PgPool) {
    let f = Fixture::new(db).await;
    let host = Host::connect(&f, Github, false).await;
    let older = host.event(7, "Nothing yet", COMMIT);
    f.server.advance_clock(Duration::MINUTE);
    let newer = host.event(7, "D-1", NEXT_COMMIT);
    let mut first = newer.clone();
    (first["action"], first["pull_request"]["title"]) = (json!("opened"), json!("In the same second"));
    for event in [&newer, &older, &first] {
        host.send(event).await;
    }
    assert_eq!(host.statuses().await, ["failure: D-1 does not exist or is restricted."]);
}

#[testkit::test]
async fn the_design_lists_its_pull_requests_and_offers_to_be_marked_after_the_last(db: PgPool) {
    let f = Fixture::new(db).await;
    accept_design(&f).await;
    let host = Host::connect(&f, Github, false).await;
    let (editor, reviewer) = (f.server.signed_in_browser(f.ada.account).await, f.server.signed_in_browser(f.bo.account).await);
    let (page, offer) = ("/teams/payments/designs/1", "The last pull request for this design is merged.");
    let (mut first, mut second) = (host.event(7, "D-1 <b>Books</b>\0", COMMIT), host.event(8, "D-1", NEXT_COMMIT));
    (first["pull_request"]["state"], first["pull_request"]["merged"]) = (json!("closed"), json!(true));
    second["pull_request"]["html_url"] = json!("javascript:alert(1)");
    host.send(&first).await;
    host.send(&second).await;
    let html = editor.get(page).await.text;
    assert!(html.contains("&lt;b&gt;Books") && html.contains(r#"href="https://git.example.org/acme/ledger/pull/7""#));
    assert!(html.contains("1 open pull request") && !html.contains("javascript:") && !html.contains(offer));

    second["pull_request"]["state"] = json!("closed");
    host.send(&second).await;
    assert!(editor.get(page).await.text.contains(offer) && !reviewer.get(page).await.text.contains(offer));
    assert!(host.statuses().await.is_empty(), "none is open");
    f.service.call(&f.di, SetRestricted { team: SLUG.into(), number: 1, restricted: true }).await.unwrap();
    assert_eq!(design(&f, 1).await.pull_requests.len(), 2);
    assert!(!f.server.signed_in_browser(f.cy.account).await.get(page).await.text.contains("acme/ledger"));
}
