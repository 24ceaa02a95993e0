//! What a webhook's receiver gets, and what it must not.

use api::designs::ChangeDesignState;
use api::integrations::{RenewSecret, SendAgain, TestConnection};
use api::proposals::MergeProposal;
use api::readers::SetRestricted;
use api::team_life::SetTeamState;
use model::design::DesignState;
use model::integration::{ConnectionKind, DeliveryState};
use model::team_life::TeamState;
use serde_json::json;
use service::DesignImport;
use sqlx::PgPool;
use time::Duration;
use tokio::process::Command;

use super::fixture::{Fixture, Received, Receiver, SLUG};
use crate::operating::support::run;

/// Asks the library of the standard's authors whether a request is signed with a secret.
async fn is_verified(secret: &str, request: &Received) -> bool {
    let headers = ["webhook-id", "webhook-timestamp", "webhook-signature"].map(|name| (name, request.header(name)));
    let script = "const [secret, body, headers] = JSON.parse(process.argv[1])
        new (require('standardwebhooks').Webhook)(secret).verify(body, Object.fromEntries(headers))";
    let mut node = Command::new("node");
    node.current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../end2end"));
    let finished = run(node.args(["-e", script, &json!([secret, request.body, headers]).to_string()])).await;
    assert!(finished.code == Some(0) || finished.err.contains("No matching signature found"), "{finished:?}");
    finished.code == Some(0)
}

#[testkit::test(slow)]
async fn the_standards_library_verifies_an_event_also_with_both_secrets_after_a_renewal(db: PgPool) {
    let (f, receiver) = (Fixture::new(db).await, Receiver::start().await);
    let added = f.connect(ConnectionKind::Webhook, &receiver.url, "").await;
    let (connection, old) = (added.connection.id, added.secret.unwrap());
    let import = DesignImport { title: "Größe \"2\" 💡".into(), markdown: "Text\n".into(), restricted: false };
    f.service.import_design(&f.ada, SLUG, import).await.unwrap();
    f.deliver().await;
    let event = receiver.take().remove(0);
    assert_eq!(event.json()["data"]["design"]["title"], "Größe \"2\" 💡");
    assert!(is_verified(&old, &event).await);

    let new = f.service.call(&f.di, RenewSecret { team: SLUG.into(), connection }).await.unwrap().secret.unwrap();
    assert!(!is_verified(&new, &event).await);
    let test = async || {
        f.service.call(&f.di, TestConnection { team: SLUG.into(), connection }).await.unwrap();
        receiver.take().remove(0)
    };
    let both = test().await;
    assert!(both.json()["type"] == "hook.test" && is_verified(&old, &both).await && is_verified(&new, &both).await);
    f.server.advance_clock(Duration::DAY);
    assert!(!test().await.header("webhook-signature").contains(' '));
}

#[testkit::test]
async fn a_hook_gets_the_feeds_events_in_order_from_when_it_was_added(db: PgPool) {
    let (f, all, some) = (Fixture::new(db).await, Receiver::start().await, Receiver::start().await);
    f.sent_proposal().await;
    f.connect(ConnectionKind::Webhook, &all.url, "").await;
    f.hook(&some, "proposal.reviewed").await;
    f.approved_proposal().await;
    f.deliver().await;
    let events: Vec<_> = all.take().iter().map(Received::json).collect();
    assert!(events.iter().map(|event| event["id"].as_str().unwrap().parse::<i64>().unwrap()).is_sorted());
    assert!(events.iter().all(|event| event["data"]["design"]["number"] == 2 && !event.to_string().contains("written twice")));
    assert!(events[0]["type"] == "design.created" && events.last().unwrap()["type"] == "proposal.gate", "{events:?}");
    let [reviewed] = some.take().try_into().unwrap();
    assert!(reviewed.json()["data"]["verdict"] == "approve" && reviewed.json()["data"]["actor"] == "Bo");
}

#[testkit::test]
async fn sending_again_keeps_the_id_and_sends_nothing_of_a_design_that_is_restricted_by_then(db: PgPool) {
    let (f, receiver) = (Fixture::new(db).await, Receiver::start().await);
    let connection = f.hook(&receiver, "proposal.sent").await;
    let proposal = f.sent_proposal().await;
    f.deliver().await;
    let delivery = f.log(connection).await[0].id;
    let send_again = async || f.service.call(&f.di, SendAgain { team: SLUG.into(), connection, delivery }).await.unwrap();
    send_again().await;
    f.deliver_after(Duration::MINUTE).await;
    let [first, second] = receiver.take().try_into().unwrap();
    assert_eq!((first.header("webhook-id"), &first.body), (second.header("webhook-id"), &second.body));
    assert_ne!(first.header("webhook-timestamp"), second.header("webhook-timestamp"));

    send_again().await;
    f.write(&f.ada, proposal, "# Ledger\n\nOnce.\n").await;
    f.send(proposal).await.unwrap();
    f.service.run_due_jobs().await.unwrap();
    assert_eq!(f.log(connection).await.iter().map(|line| line.state).collect::<Vec<_>>(), [DeliveryState::Waiting; 2]);
    f.service.call(&f.ada, SetRestricted { team: SLUG.into(), number: 1, restricted: true }).await.unwrap();
    f.deliver().await;
    assert!(receiver.take().is_empty() && f.log(connection).await.is_empty());
}

#[testkit::test]
async fn a_gates_reason_does_not_carry_the_title_of_a_successor_that_is_restricted_by_then(db: PgPool) {
    let (f, receiver) = (Fixture::new(db).await, Receiver::start().await);
    for proposal in [f.approved_proposal().await, f.approved_proposal().await] {
        f.service.call(&f.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    }
    f.deliver().await;
    f.hook(&receiver, "design.gate").await;
    let replace =
        ChangeDesignState { team: SLUG.into(), number: 1, state: DesignState::Superseded, successor: Some(2), reason: "Old".into() };
    f.service.call(&f.di, replace).await.unwrap();
    f.service.run_due_jobs().await.unwrap();
    f.service.call(&f.ada, SetRestricted { team: SLUG.into(), number: 2, restricted: true }).await.unwrap();
    f.deliver().await;
    let [gate] = receiver.take().try_into().unwrap();
    assert_eq!(gate.json()["data"]["why"], "It was superseded by D-2.");
}

#[testkit::test]
async fn an_archived_team_a_copy_and_a_restored_server_send_nothing_until_that_ends(db: PgPool) {
    let (f, receiver) = (Fixture::new(db).await, Receiver::start().await);
    f.hook(&receiver, "design.created").await;
    f.create_design().await;
    let set_state = async |state| f.service.call(&f.di, SetTeamState { team: SLUG.into(), state, confirm: SLUG.into() }).await.unwrap();
    let set_copy = async |is_copy: bool| sqlx::query("update instance set mail_paused = $1").bind(is_copy).execute(&f.db).await.unwrap();
    set_state(TeamState::Archived).await;
    f.deliver().await;
    set_state(TeamState::Active).await;
    set_copy(true).await;
    f.deliver().await;
    assert!(receiver.take().is_empty());
    f.service.declare_restore().await.unwrap();
    set_copy(false).await;
    f.deliver().await;
    assert!(receiver.take().is_empty());
    f.service.open_server(service::Actor::default()).await.unwrap();
    f.deliver().await;
    assert_eq!(receiver.take().len(), 1);
}
