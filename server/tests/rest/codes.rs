//! Conflicts (409) and the stable codes that API clients rely on.

use model::role::Role;
use serde_json::{Value, json};
use sqlx::PgPool;

use crate::common::TestResponse;
use crate::rest::fixture::World;

#[track_caller]
fn assert_conflict(answer: &TestResponse, code: &str) {
    assert_eq!((answer.status, answer.problem_code().as_str()), (409, code), "{}", answer.text);
}

/// Creates another proposal for D-1.
async fn propose(world: &World) -> String {
    let made: Value = world.ada.post("/teams/payments/designs/1/proposals", json!({ "title": "A change" })).await.json();
    made["id"].as_str().expect("an id").into()
}

#[testkit::test]
async fn a_refused_merge_returns_the_code_of_its_cause(db: PgPool) {
    let world = World::new(db).await;
    let (_, proposal) = world.create_design("# One\n").await;
    assert_conflict(&world.merge(&proposal, 1).await, "not-in-review");
    assert_eq!(world.send(&proposal).await, 1);
    assert_conflict(&world.merge(&proposal, 1).await, "gate-not-met");
    world.write(&proposal, "# Two\n").await;
    assert_conflict(&world.merge(&proposal, 1).await, "text-moved-on");
    assert_eq!(world.send(&proposal).await, 2);
    assert_conflict(&world.merge(&proposal, 1).await, "not-newest-revision");
    for unknown in [0, 3] {
        let answer = world.merge(&proposal, unknown).await;
        assert_eq!((answer.status, answer.problem_code().as_str()), (404, "not-found"), "revision {unknown}");
    }
    world.review(&proposal, 2, "approve").await.assert_ok();
    world.merge(&proposal, 2).await.assert_ok();
    assert_conflict(&world.merge(&proposal, 2).await, "not-in-review");

    let (first, second) = (propose(&world).await, propose(&world).await);
    world.write(&first, "# Two, and more\n").await;
    world.write(&second, "# Two, and less\n").await;
    assert_eq!(world.send(&second).await, 1);
    world.approve_and_merge(&first).await;
    // The job that applies the accepted version to it has not run yet.
    assert_conflict(&world.merge(&second, 1).await, "base-moved");
}

#[testkit::test]
async fn a_closed_proposal_returns_not_open(db: PgPool) {
    let world = World::new(db).await;
    let (_, proposal) = world.create_design("# One\n").await;
    world.send(&proposal).await;
    let close = async || world.ada.post(&format!("/proposals/{proposal}/close"), json!({ "reason": "Not now." })).await;
    close().await.assert_ok();
    assert_conflict(&close().await, "not-open");
    assert_conflict(&world.review(&proposal, 1, "approve").await, "not-open");
    assert_conflict(&world.ada.post(&format!("/proposals/{proposal}/revisions"), json!({})).await, "not-open");
    assert_conflict(&world.merge(&proposal, 1).await, "not-in-review");
}

#[testkit::test]
async fn a_refused_proposal_returns_the_code_of_its_cause(db: PgPool) {
    let world = World::new(db).await;
    let (_, proposal) = world.create_design("# One\n").await;
    let propose = async || world.ada.post("/teams/payments/designs/1/proposals", json!({ "title": "A change" })).await;
    assert_conflict(&propose().await, "not-accepted-yet");
    world.approve_and_merge(&proposal).await;
    let admin = world.server.create_member(world.team, "admin", Role::Admin).await;
    admin.rpc("designs/archive", &[("team", "payments"), ("number", "1"), ("archived", "true")]).await.assert_ok();
    assert_conflict(&propose().await, "archived");
}
