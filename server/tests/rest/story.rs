//! The main workflow, run by two API clients through REST alone.

use serde_json::{Value, json};
use sqlx::PgPool;

use crate::common::TestResponse;
use crate::rest::fixture::World;

/// The text as sent: mixed line endings, characters outside the basic plane, white space and no final newline.
const SENT: &str = "# Ledger 💡\r\n\r\nEvery payment\t is written twice.  \r\nÉtienne &amp; <b>Söhne</b>\n\n```\ncode\n```\nthe end";

/// The text as stored.
const STORED: &str = "# Ledger 💡\n\nEvery payment\t is written twice.  \nÉtienne &amp; <b>Söhne</b>\n\n```\ncode\n```\nthe end";

#[track_caller]
fn assert_markdown(answer: &TestResponse, text: &str) {
    assert_eq!((answer.status, answer.header("content-type")), (200, "text/markdown; charset=utf-8"));
    assert_eq!(answer.text, text);
}

/// Returns whether the gate is met, and the names of the unmet requirements.
async fn gate(world: &World, proposal: &str) -> (bool, Vec<String>) {
    let gate: Value = world.bo.get(&format!("/proposals/{proposal}/gate")).await.json();
    let lines = gate["requirements"].as_array().expect("requirements");
    for line in lines {
        let met = line["met"].as_bool().expect("met or not");
        assert!(!line["why"].as_str().expect("a reason").is_empty(), "{line}");
        assert_eq!(line["who"].as_str().expect("somebody").is_empty(), met, "{line}");
    }
    let missing = lines.iter().filter(|line| line["met"] == false).map(|line| line["name"].as_str().expect("a name").to_owned());
    (gate["met"].as_bool().expect("met or not"), missing.collect())
}

#[testkit::test]
async fn a_design_goes_from_a_file_to_an_accepted_text_through_rest_alone(db: PgPool) {
    let world = World::new(db).await;
    let made = world.ada.post("/teams/payments/designs", json!({ "title": "Ledger", "markdown": SENT })).await;
    assert_eq!(made.status, 201);
    let made: Value = made.json();
    let id = made["proposal"]["id"].as_str().expect("an id").to_owned();
    assert_eq!(made, json!({ "number": 1, "proposal": { "id": id, "number": 1 }, "warnings": [] }));
    assert_markdown(&world.bo.get(&format!("/proposals/{id}/text")).await, STORED);
    let early = world.bo.get("/teams/payments/designs/1/text").await;
    assert_eq!((early.status, early.problem_code().as_str()), (404, "not-accepted-yet"));
    assert_eq!(gate(&world, &id).await, (false, ["in_review", "approved", "text_as_revised"].map(String::from).into()));

    let request = json!({ "reviewers": ["bo@example.org"] });
    for _ in 0..2 {
        let sent: Value = world.ada.post(&format!("/proposals/{id}/revisions"), request.clone()).await.json();
        assert_eq!(sent, json!({ "revision": 1 }), "sent twice without a change it is the same");
    }
    let review = world.review(&id, 1, "request_changes").await;
    assert_eq!(review.status, 201);
    assert!(review.json::<Value>()["id"].as_str().expect("an id").parse::<uuid::Uuid>().is_ok());
    assert_eq!(gate(&world, &id).await, (false, ["approved", "no_changes_requested"].map(String::from).into()));
    world.review(&id, 1, "comment").await.assert_ok();
    world.review(&id, 1, "approve").await.assert_ok();
    assert_eq!(gate(&world, &id).await, (true, vec![]));

    let merged = world.merge(&id, 1).await;
    assert_eq!((merged.status, merged.json::<Value>()), (200, json!({ "version": 1 })));
    assert_markdown(&world.bo.get("/teams/payments/designs/1/text").await, STORED);
    assert_markdown(&world.bo.get(&format!("/proposals/{id}/text")).await, STORED);

    let change = world.ada.post("/teams/payments/designs/1/proposals", json!({ "title": "Once", "why": "Twice is slow." })).await;
    assert_eq!(change.status, 201);
    let change: Value = change.json();
    let id = change["id"].as_str().expect("an id").to_owned();
    assert_eq!(change, json!({ "id": id, "number": 2 }));
    assert_markdown(&world.bo.get(&format!("/proposals/{id}/text")).await, STORED);
    let closed = world.ada.post(&format!("/proposals/{id}/close"), json!({ "reason": "It is fast enough." })).await;
    assert_eq!((closed.status, closed.text.as_str()), (204, ""));
    assert_markdown(&world.bo.get("/teams/payments/designs/1/text").await, STORED);
}

#[testkit::test]
async fn the_accepted_text_matches_the_revision_exactly_while_the_live_text_changes(db: PgPool) {
    let world = World::new(db).await;
    let (_, proposal) = world.create_design(SENT).await;
    world.approve_and_merge(&proposal).await;
    let change: Value = world.ada.post("/teams/payments/designs/1/proposals", json!({ "title": "More" })).await.json();
    let change = change["id"].as_str().expect("an id");
    world.write(change, "👩‍👩‍👧 other\n").await;
    assert_markdown(&world.bo.get(&format!("/proposals/{change}/text")).await, "👩‍👩‍👧 other\n");
    assert_markdown(&world.bo.get("/teams/payments/designs/1/text").await, STORED);
    world.approve_and_merge(change).await;
    assert_markdown(&world.bo.get("/teams/payments/designs/1/text").await, "👩‍👩‍👧 other\n");
}

#[testkit::test]
async fn a_missing_title_is_taken_from_the_text(db: PgPool) {
    let world = World::new(db).await;
    world.create_design("---\ntitle: From the front matter\n---\n# Heading\n").await;
    world.create_design("# From the heading\n").await;
    world.create_design("no heading\n").await;
    let list: Value = world.reader.get("/teams/payments/designs").await.json();
    let titles: Vec<_> = list["items"].as_array().expect("items").iter().map(|item| item["title"].as_str().expect("a title")).collect();
    assert_eq!(titles, ["Untitled design", "From the heading", "From the front matter"]);
}

#[testkit::test]
async fn a_large_file_can_be_imported_through_rest_and_rpc(db: PgPool) {
    let world = World::new(db).await;
    let file = format!("# Large\n\n{}", "A line of about fifty letters, again and again.\n".repeat(62_000));
    assert!(file.len() > 2_900_000, "more than frameworks take unasked: {}", file.len());
    let (_, proposal) = world.create_design(&file).await;
    let text = world.bo.get(&format!("/proposals/{proposal}/text")).await;
    assert!(text.status == 200 && text.text == file, "the same bytes come back");
    let page = world.ada.person.browser.request(reqwest::Method::POST, "/rpc/designs/import");
    TestResponse::send(page.json(&json!({ "team": "payments", "title": "", "markdown": file }))).await.assert_ok();
}
