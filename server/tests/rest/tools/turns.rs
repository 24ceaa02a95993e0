//! Authors, reviewers and onlookers are each told the truth about whose turn it is.

use model::token::Scope;
use serde_json::json;
use sqlx::PgPool;

use super::{TEXT, assert_says};
use crate::common::mcp::call;
use crate::rest::fixture::{ApiClient, World};
use crate::rest::laptop::Laptop;

async fn turn(world: &World, who: &ApiClient) -> String {
    call(&world.server, &who.token, "turn", json!({ "proposal": "D-1" })).await.unwrap()
}

#[testkit::test(slow)]
async fn a_reviewer_has_the_turn_for_each_revision_and_not_for_the_authors_work(db: PgPool) {
    let world = World::new(db).await;
    let (laptop, (_, id)) = (Laptop::with_token(&world, &world.bo.token).await, world.create_design(TEXT).await);
    let request = json!({ "reviewers": ["bo@example.org"], "note": "Is 2 < 3 Bo's view?", "due": "2099-01-31" });
    world.ada.post(&format!("/proposals/{id}/revisions"), request).await.assert_ok();
    assert_says(&turn(&world, &world.bo).await, &["It is your turn.", "review revision 1", "> Is 2 < 3 Bo's view?", "2099-01-31"]);
    assert_says(&turn(&world, &world.ada).await, &["Not yet.", "Waiting for bo to review revision 1."]);
    for command in [&["wait", "D-1", "--timeout", "60"][..], &["status", "D-1"]] {
        assert_says(&laptop.run(0, command).await, &["You are asked to review revision 1."]);
    }
    world.object(&id, "twice").await;
    assert_says(&turn(&world, &world.bo).await, &["Only the verdict is left", "Your comments are posted."]);
    world.review(&id, 1, "request_changes").await.assert_ok();
    assert_says(&turn(&world, &world.bo).await, &["Not yet.", "Waiting for ada to answer your comment."]);
    assert_says(&turn(&world, &world.reader).await, &["not yours"]);
    assert_says(&turn(&world, &world.ada).await, &["It is your turn."]);
    world.write(&id, "# Ledger\n\nIt is written twice, in two zones.\n").await;
    world.send(&id).await;
    assert_says(&turn(&world, &world.bo).await, &["It is your turn.", "review revision 2. Read it"]);
}

#[testkit::test(slow)]
async fn an_agent_reads_the_replies_to_its_note_and_has_nothing_to_answer(db: PgPool) {
    let world = World::new(db).await;
    let (laptop, (_, id)) = (Laptop::new(&world).await, world.create_design(TEXT).await);
    world.ada.post(&format!("/proposals/{id}/revisions"), json!({ "reviewers": ["bo@example.org"], "note": "A or B?" })).await.assert_ok();
    assert_says(&laptop.run(0, &["threads", "D-1"]).await, &["There are no open threads."]);
    let listed: serde_json::Value = world.ada.get(&format!("/proposals/{id}/threads")).await.json();
    let note = &listed["items"][0];
    assert_eq!([&note["kind"], &note["state"], &note["your_turn"]], [&json!("note"), &json!("resolved"), &json!(false)]);

    world.bo.post(&format!("/threads/{}/comments", note["id"].as_str().unwrap()), json!({ "body": "Take B." })).await.assert_ok();
    let replies = ["needs no answer", "> A or B?", "> Take B."];
    let told = turn(&world, &world.ada).await;
    assert_says(&told, &["Not yet."]);
    assert_says(&told, &replies);
    assert_says(&call(&world.server, &world.ada.token, "points", json!({ "proposal": "D-1" })).await.unwrap(), &replies);
    assert_says(&laptop.run(0, &["threads", "D-1"]).await, &replies);
}

#[testkit::test(slow)]
async fn sending_to_nobody_says_so_and_lists_who_can_review(db: PgPool) {
    let world = World::new(db).await;
    let laptop = Laptop::new(&world).await;
    let ask = async |tool, arguments| call(&world.server, &world.ada.token, tool, arguments).await.unwrap();
    world.create_design(TEXT).await;
    assert_says(&turn(&world, &world.ada).await, &["It is your turn.", "Next: send it for review."]);
    let sent = ask("send", json!({ "proposal": "D-1" })).await;
    assert_says(&sent, &["Nobody was asked to review revision 1.", "- bo@example.org: bo\n", "ada (an author"]);
    assert_says(&turn(&world, &world.ada).await, &["It is your turn.", "Next: ask a reviewer."]);
    assert_says(&laptop.run(0, &["send", "D-1", "--to", "ada@example.org"]).await, &["no new revision", "Nobody was asked", "--to"]);
    assert_eq!(laptop.run(0, &["reviewers", "D-1", "--like", "CY"]).await, "- cy@example.org: cy\n");

    ask("create", json!({ "markdown": TEXT, "restricted": true })).await;
    let listed = ask("reviewers", json!({ "proposal": "D-2" })).await;
    assert!(listed.contains("Nobody else can review it.") && !listed.contains("bo@"), "{listed}");
}

#[testkit::test]
async fn a_reviewer_hears_that_a_suggestion_was_accepted(db: PgPool) {
    let world = World::new(db).await;
    let (agent, (_, id)) = (world.ada_with(Scope::Agent).await, world.create_design(TEXT).await);
    let suggestion = json!({ "proposal": "D-1", "quote": "holds the entries", "replacement": "keeps the entries" });
    call(&world.server, &world.bo.token, "comment", suggestion).await.unwrap();
    call(&world.server, &agent.token, "answer", json!({ "thread": world.threads(&id).await[0]["id"], "accept": 1 })).await.unwrap();
    assert_says(&turn(&world, &world.bo).await, &["It is your turn.", "accepted", "a reply hands the point back"]);
}

#[testkit::test]
async fn accepting_without_an_edition_says_where_to_find_it(db: PgPool) {
    let world = World::new(db).await;
    let (_, id) = world.create_design(TEXT).await;
    let suggestion = json!({ "proposal": "D-1", "quote": "holds the entries", "replacement": "keeps the entries" });
    call(&world.server, &world.bo.token, "comment", suggestion).await.unwrap();
    let thread = world.threads(&id).await[0]["id"].clone();
    let answer = async |arguments| call(&world.server, &world.ada.token, "answer", arguments).await;
    assert_says(&answer(json!({ "thread": thread, "accept": true })).await.unwrap_err(), &["number of the edition", "`points`"]);
    assert_says(&answer(json!({ "thread": thread, "accept": false, "body": "Why?" })).await.unwrap(), &["Posted."]);
    assert!(!world.text(&id).await.contains("keeps"));
}
