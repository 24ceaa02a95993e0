//! A merge's summary, and closing a proposal as rejected or deferred.

use serde_json::{Value, json};
use sqlx::PgPool;

use crate::rest::fixture::World;

#[testkit::test]
async fn a_merge_takes_a_summary(db: PgPool) {
    let world = World::new(db).await;
    let (_, proposal) = world.create_design("# Ledger\n\nEvery payment is written twice.\n").await;
    let revision = world.send(&proposal).await;
    world.review(&proposal, revision, "approve").await.assert_ok();
    let merge = json!({ "revision": revision, "summary": "Twice is enough.", "outcomes": [] });
    world.ada.post(&format!("/proposals/{proposal}/merge"), merge).await.assert_ok();
    let stored: String = sqlx::query_scalar("select summary from decisions").fetch_one(&world.server.db).await.expect("a decision");
    assert_eq!(stored, "Twice is enough.");
}

#[testkit::test]
async fn a_deferred_design_keeps_its_state_and_has_a_field_that_says_so(db: PgPool) {
    let world = World::new(db).await;
    let (number, proposal) = world.create_design("# Ledger\n\nEvery payment is written twice.\n").await;
    let close = format!("/proposals/{proposal}/close");
    let refused = world.ada.post(&close, json!({ "reason": "Next year.", "closed_as": "postponed" })).await;
    assert_eq!((refused.status, refused.problem_code().as_str()), (422, "invalid"));
    world.ada.post(&close, json!({ "reason": "Next year.", "closed_as": "deferred" })).await.assert_ok();

    let designs: Value = world.reader.get("/teams/payments/designs").await.json();
    let gate: Value = world.reader.get(&format!("/teams/payments/designs/{number}/gate")).await.json();
    let proposals: Value = world.reader.get(&format!("/teams/payments/designs/{number}/proposals")).await.json();
    for (item, state) in [(&designs["items"][0], "proposed"), (&gate, "proposed"), (&proposals["items"][0], "closed")] {
        assert_eq!((item["state"].as_str(), item["closed_as"].as_str()), (Some(state), Some("deferred")), "{item}");
    }
}
