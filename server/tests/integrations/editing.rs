//! Editing a connection of each kind.

use api::integrations::{EditConnection, SwitchConnection};
use model::integration::ConnectionKind::{self, Gitea};
use platform::outgoing::Guarded;
use serde_json::json;
use service::Integrations;
use sqlx::PgPool;
use testkit::world::invalid_field;

use super::code_hosts::host::{COMMIT, Host};
use super::fixture::{Answer, Fixture, KEY, Receiver, SLUG, integrations};

#[testkit::test]
async fn every_kind_moves_only_to_an_allowed_address_and_never_with_its_token(db: PgPool) {
    let (f, old, new) = (Fixture::new(db).await, Receiver::start().await, Receiver::start().await);
    let strict = f.service_with(Integrations { client: Guarded::default(), ..integrations(KEY) });
    for kind in ConnectionKind::ALL {
        let before = f.connect(kind, &old.url, "old-token").await.connection;
        let mut edit = json!({ "team": SLUG, "connection": before.id, "name": "Moved", "url": new.url });
        assert_eq!(invalid_field(strict.call(&f.di, serde_json::from_value::<EditConnection>(edit.clone()).unwrap()).await), "url");
        if kind.has_token() {
            assert_eq!(invalid_field(f.edit_connection(before.id, edit.clone()).await), "token");
            edit["token"] = json!("new-token");
        }
        assert_eq!(f.connection(before.id).await, before);
        let after = f.edit_connection(before.id, edit).await.unwrap();
        assert!(new.url.ends_with(&after.label) && after.name.as_deref() == Some("Moved"), "{after:?}");
    }
}

#[testkit::test]
async fn a_new_address_gets_what_has_waited_unless_an_admin_switched_the_connection_off(db: PgPool) {
    let (f, gone, new) = (Fixture::new(db).await, Receiver::answering(|_| Answer::status(410)).await, Receiver::start().await);
    let (broken, unwanted) = (f.hook(&gone, "proposal.sent").await, f.hook(&gone, "proposal.sent").await);
    f.service.call(&f.di, SwitchConnection { team: SLUG.into(), connection: unwanted, on: false }).await.unwrap();
    f.sent_proposal().await;
    f.deliver().await;
    assert!(f.edit_connection(broken, json!({ "types": ["design.created"] })).await.unwrap().off.is_some());
    for hook in [broken, unwanted] {
        f.edit_connection(hook, json!({ "url": new.url })).await.unwrap();
    }
    f.sent_proposal().await;
    f.deliver().await;
    assert_eq!(new.take().iter().map(|event| event.json()["type"].take()).collect::<Vec<_>>(), ["proposal.sent", "design.created"]);
    assert_eq!(f.edit_connection(broken, json!({ "types": [] })).await.unwrap().types, None);
}

#[testkit::test]
async fn whoever_chooses_the_address_answers_for_the_connection(db: PgPool) {
    let (f, receiver) = (Fixture::new(db).await, Receiver::start().await);
    let hook = f.hook(&receiver, "proposal.sent").await;
    for left in ["update connections set added_by = $1", "select orphan_connections(id, $1) from teams"] {
        sqlx::query(left).bind(f.ada.account.0).execute(&f.db).await.unwrap();
    }
    assert!(f.edit_connection(hook, json!({ "authorization": "Bearer a" })).await.unwrap().off.is_some());
    let moved = f.edit_connection(hook, json!({ "url": format!("{}/ours", receiver.url) })).await.unwrap();
    assert_eq!((moved.off, moved.taken_over_by.unwrap().id), (None, Some(f.di.account)));
}

#[testkit::test]
async fn open_pull_requests_follow_a_new_rule_and_a_new_address(db: PgPool) {
    let (f, new) = (Fixture::new(db).await, Receiver::start().await);
    let host = Host::connect(&f, Gitea, false).await;
    assert!(host.report(7, "Typo", COMMIT).await[0].starts_with("success"));
    f.edit_connection(host.id, json!({ "requires_design": true })).await.unwrap();
    assert!(host.statuses().await[0].starts_with("failure"));
    f.edit_connection(host.id, json!({ "url": new.url, "token": "new" })).await.unwrap();
    assert!(host.statuses().await.is_empty());
    let requests = new.take();
    assert!(requests.iter().all(|request| request.header("authorization") == "token new"));
    assert!(requests.iter().any(|request| request.path.ends_with(COMMIT) && request.json()["state"] == "failure"));
}
