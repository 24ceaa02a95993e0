//! A team's time zone, and the end of the time for comments, through REST.

use model::role::Role;
use model::token::Scope;
use serde_json::{Value, json};
use sqlx::PgPool;

use crate::rest::fixture::{ApiClient, World};

const PATH: &str = "/teams/payments/time-zone";

#[testkit::test]
async fn an_admin_sets_the_zone_in_which_the_gate_says_until_when(db: PgPool) {
    let world = World::new(db).await;
    let admin = ApiClient::new(&world.server, world.team, "di", Role::Admin, Scope::Write).await;
    assert_eq!(world.reader.get(PATH).await.json::<Value>(), json!({ "time_zone": "UTC" }));
    admin.post(PATH, json!({ "time_zone": "Asia/Tokyo" })).await.assert_ok();
    assert_eq!(admin.post(PATH, json!({ "time_zone": "Tokyo" })).await.status, 422);
    assert_eq!(world.reader.get(PATH).await.json::<Value>(), json!({ "time_zone": "Asia/Tokyo" }));

    let rules = [("team", "payments"), ("approvals", "1"), ("cover", "whole"), ("comment_days", "3")];
    admin.person.rpc("teams/change_policy", &rules).await.assert_ok();
    let (_, proposal) = world.create_design("# Ledger\n\nIt adds up.\n").await;
    let revision = world.send(&proposal).await;
    world.review(&proposal, revision, "approve").await.assert_ok();
    let gate: Value = world.reader.get(&format!("/proposals/{proposal}/gate")).await.json();
    let last = gate["requirements"].as_array().and_then(|all| all.last()).expect("a requirement");
    assert_eq!((&last["name"], &last["met"]), (&json!("comment_time"), &json!(false)));
    assert!(last["until"].is_string() && last["why"].as_str().is_some_and(|why| why.ends_with("(Asia/Tokyo).")), "{last}");
    assert_eq!(world.merge(&proposal, revision).await.problem_code(), "gate-not-met");
}
