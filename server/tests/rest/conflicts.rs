//! Listing and resolving conflicts.

use serde_json::{Value, json};
use sqlx::PgPool;

use crate::rest::fixture::World;

#[testkit::test]
async fn a_program_lists_and_resolves_conflicts(db: PgPool) {
    let world = World::new(db).await;
    let text = |seconds: u32| format!("# Calls\n\nThe timeout is {seconds} seconds.\n");
    world.approve_and_merge(&world.create_design(&text(30)).await.1).await;
    let mut proposals = Vec::new();
    for seconds in [60, 10] {
        let made: Value = world.ada.post("/teams/payments/designs/1/proposals", json!({ "title": "A change" })).await.json();
        proposals.push(made["id"].as_str().unwrap().to_owned());
        world.write(proposals.last().unwrap(), &text(seconds)).await;
    }
    world.approve_and_merge(&proposals[1]).await;
    world.server.service.run_due_jobs().await.unwrap();

    let path = |rest: &str| format!("/proposals/{}/{rest}", proposals[0]);
    let listed: Value = world.reader.get(&path("conflicts")).await.json();
    let id = listed["items"][0]["id"].as_str().unwrap();
    let (mine, theirs) = ("The timeout is 60 seconds.", "The timeout is 10 seconds.");
    let item = json!({ "id": id, "kind": "edit", "version": 2, "offline": false, "mine": mine, "theirs": theirs, "picture": null });
    assert_eq!(listed, json!({ "items": [item] }));
    let gate: Value = world.reader.get(&path("gate")).await.json();
    assert_eq!((&gate["requirements"][0]["name"], &gate["requirements"][0]["met"]), (&json!("conflicts_resolved"), &json!(false)));

    let resolve = async |body: Value| world.ada.post(&path(&format!("conflicts/{id}/resolve")), body).await;
    for (body, code) in [
        (json!({ "resolution": "both" }), "invalid"),
        (json!({ "resolution": "new" }), "invalid"),
        (json!({ "resolution": "mine", "text": "Ignored?" }), "invalid"),
        (json!({ "resolution": "theirs", "mine": "Something else." }), "passage-changed"),
    ] {
        assert_eq!(resolve(body).await.problem_code(), code);
    }
    resolve(json!({ "resolution": "new", "text": "The timeout is 45 seconds.", "mine": mine })).await.assert_ok();
    assert_eq!(resolve(json!({ "resolution": "mine" })).await.problem_code(), "already-resolved");
    assert_eq!(world.reader.get(&path("text")).await.text, text(45));
    world.approve_and_merge(&proposals[0]).await;
}
