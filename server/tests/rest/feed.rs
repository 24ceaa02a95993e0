//! The feed of events. `rooms/feed.rs` kills the server under it.

use std::time::Duration;

use futures::future::join_all;
use model::policy::Policy;
use model::role::Role;
use reqwest::Method;
use serde_json::{Value, json};
use sqlx::PgPool;
use testkit::world::set_policy;

use crate::rest::fixture::World;

async fn read(world: &World, query: &str) -> (Vec<Value>, String) {
    let page: Value = world.reader.get(&format!("/teams/payments/events?{query}")).await.json();
    (page["items"].as_array().unwrap().clone(), page["next"].as_str().unwrap().into())
}

fn types(events: &[Value]) -> Vec<&str> {
    events.iter().map(|event| event["type"].as_str().unwrap()).filter(|kind| *kind != "proposal.turn").collect()
}

#[testkit::test]
async fn a_review_is_told_in_order_and_without_its_words(db: PgPool) {
    let world = World::new(db).await;
    let (_, id) = world.create_design("# Ledger\n\nIt is written twice.\n").await;
    world.send(&id).await;
    let (events, cursor) = read(&world, "").await;
    assert_eq!(types(&events), ["design.created", "proposal.sent"]);
    let thread: Value = world.bo.post(&format!("/proposals/{id}/suggestions"), json!({ "old": "twice", "new": "thrice" })).await.json();
    let edition = world.threads(&id).await[0]["suggestion"]["edition"].clone();
    world.ada.post(&format!("/threads/{}/accept", thread["id"].as_str().unwrap()), json!({ "edition": edition })).await.assert_ok();
    world.approve_and_merge(&id).await;
    let (events, cursor) = read(&world, &format!("after={cursor}")).await;
    let actions: Vec<&str> = events.iter().filter_map(|event| event["data"]["action"].as_str()).collect();
    assert!(actions.starts_with(&["suggested", "accepted"]), "{actions:?}");
    assert!(types(&events).ends_with(&["proposal.sent", "proposal.reviewed", "proposal.merged", "design.state"]), "{:?}", types(&events));
    assert_eq!(events.iter().find(|event| event["type"] == "design.state").unwrap()["data"]["actor"], "ada");
    assert!(!json!(events).to_string().contains("thrice"));
    assert_eq!(read(&world, &format!("after={cursor}")).await, (Vec::new(), cursor));
    assert_eq!(world.reader.get("/teams/payments/events?after=1000").await.problem_code(), "cursor-expired");
}

#[testkit::test]
async fn a_gate_is_announced_whatever_changes_it(db: PgPool) {
    let world = World::new(db).await;
    let ((_, id), mut cursor) = (world.create_design("# Ledger\n").await, "0".to_owned());
    let mut announced = async || {
        world.server.advance_clock(time::Duration::MINUTE);
        world.server.service.run_due_jobs().await.unwrap();
        let (events, next) = read(&world, &format!("after={cursor}")).await;
        cursor = next;
        events.iter().filter(|event| event["type"] == "proposal.gate").map(|event| event["data"]["met"] == true).collect::<Vec<_>>()
    };
    world.send(&id).await;
    world.review(&id, 1, "approve").await.assert_ok();
    assert_eq!(announced().await, [true]);
    let thread = world.object(&id, "Ledger").await;
    assert_eq!(announced().await, [false]);
    world.bo.person.rpc("threads/change_kind", &[("thread", &thread), ("kind", "nit")]).await.assert_ok();
    assert_eq!(announced().await, [true]);
    let (admin, policy) = (world.server.create_member(world.team, "root", Role::Admin).await, Policy { approvals: 2, ..Policy::default() });
    world.server.service.call(&admin.caller(), set_policy("payments", policy)).await.unwrap();
    assert_eq!(announced().await, [false]);
}

#[testkit::test]
async fn an_event_that_commits_late_is_not_skipped(db: PgPool) {
    let world = World::new(db).await;
    let (_, id) = world.create_design("# Ledger\n").await;
    let (_, cursor) = read(&world, "after=latest").await;
    let mut late = world.server.db.begin().await.unwrap();
    sqlx::query("select proposal_event('proposal.edited', $1::uuid, null, '{}')").bind(&id).execute(&mut *late).await.unwrap();
    world.send(&id).await;
    let (events, cursor) = read(&world, &format!("after={cursor}")).await;
    assert_eq!(types(&events), ["proposal.sent"]);
    late.commit().await.unwrap();
    assert_eq!(types(&read(&world, &format!("after={cursor}")).await.0), ["proposal.edited"]);
}

#[testkit::test]
async fn a_token_that_is_revoked_while_it_waits_hears_nothing(db: PgPool) {
    let world = World::new(db).await;
    let path = "/teams/payments/events?after=latest&wait=60";
    let waiting = world.reader.request(Method::GET, path).header("accept-encoding", "gzip").send().await.unwrap();
    let revoke = sqlx::query("update tokens set revoked_at = now() where account = $1").bind(world.reader.person.account.0);
    revoke.execute(&world.server.db).await.unwrap();
    world.create_design("# Ledger\n").await;
    assert_eq!(waiting.json::<Value>().await.unwrap(), json!({ "items": [], "next": "0" }));
    assert_eq!(world.reader.get(path).await.status, 401);
}

#[testkit::test]
async fn waiting_requests_hold_neither_a_connection_nor_their_accounts_turn(db: PgPool) {
    let world = World::new(db).await;
    let (_, id) = world.create_design("# Ledger\n").await;
    let query = format!("after={}&wait=60", read(&world, "after=latest").await.1);
    let mut waiting = Box::pin(join_all((0..50).map(|_| read(&world, &query))));
    let others = async {
        for _ in 0..50 {
            tokio::time::timeout(Duration::from_secs(30), world.reader.get("/me")).await.expect("a turn").assert_ok();
        }
    };
    tokio::select! {
        _ = &mut waiting => panic!("nothing has happened"),
        () = others => {}
    }
    let (pages, _) = tokio::join!(waiting, world.send(&id));
    assert!(pages.iter().all(|(events, _)| types(events) == ["proposal.sent"]));
}
