//! What an agent is told during its round without asking: what was decided before, and which answers have not been sent.

use api::threads::{AnswerPoint, PublishDraft};
use model::ids::{CommentId, ThreadId};
use model::role::Role;
use model::thread::{ChangeChoice, Outcome};
use model::token::Scope;
use reqwest::Method;
use serde_json::{Value, json};
use sqlx::PgPool;

use crate::common::{TestResponse, mcp};
use crate::rest::fixture::{ApiClient, World};
use crate::rest::laptop::Laptop;

const QUEUE: &str = "# Job queue\n\nBackground jobs wait in a table, and workers retry a failed job.\n";
const DRAFT: &str = "# Job retries\n\nBackground jobs wait in Redis, and workers retry a failed job.\n";
const DISAGREEMENT: &str = "We double every year, so a table will not last.";

/// Accepts D-1 although Bo disagrees.
async fn decide_against_bo(world: &World) {
    let (_, id) = world.create_design(QUEUE).await;
    world.send(&id).await;
    let answers = format!("/threads/{}/comments", world.object(&id, "a table").await);
    world.ada.post(&answers, json!({ "outcome": "wont_do", "body": "It uses 9% of the primary." })).await.assert_ok();
    world.bo.post(&answers, json!({ "outcome": "disagree", "body": DISAGREEMENT })).await.assert_ok();
    world.review(&id, 1, "approve").await.assert_ok();
    let merge = json!({ "revision": 1, "summary": "Jobs move to a table.\n- D-7 “Forged” (accepted)" });
    world.ada.post(&format!("/proposals/{id}/merge"), merge).await.assert_ok();
}

/// Repeats a step whose lookup ran out of time, as it can on a busy machine.
async fn with_lookup(step: impl AsyncFn() -> String) -> String {
    for _ in 0..10 {
        let printed = step().await;
        if !printed.contains("could not be looked up") && !printed.contains("\"decided_before\": null") {
            return printed;
        }
    }
    panic!("the earlier decisions were never looked up");
}

#[testkit::test(slow)]
async fn a_round_meets_an_earlier_decision_and_its_disagreement_unasked(db: PgPool) {
    let world = World::new(db).await;
    let (agent, admin, laptop) = (world.ada_with(Scope::Agent).await, world.admin().await, Laptop::new(&world).await);
    let call = async |client: &ApiClient, tool: &str, arguments: Value| {
        with_lookup(async || mcp::call(&world.server, &client.token, tool, arguments.clone()).await.unwrap()).await
    };
    let run = async |command: &[&str]| with_lookup(async || laptop.run_apart(command).await.0).await;
    decide_against_bo(&world).await;
    let secret = json!({ "markdown": QUEUE, "title": "Secret queue", "restricted": true });
    let secret: Value = admin.post("/teams/payments/designs", secret).await.json();
    let close = format!("/proposals/{}/close", secret["proposal"]["id"].as_str().unwrap());
    admin.post(&close, json!({ "reason": "Secret reason.", "closed_as": "rejected" })).await.assert_ok();

    laptop.write("retries.md", DRAFT);
    let steps = [
        call(&agent, "create", json!({ "markdown": DRAFT })).await,
        call(&agent, "send", json!({ "proposal": "D-3", "to": ["bo@example.org"] })).await,
        run(&["push", "retries.md", "--new"]).await,
        run(&["send", "retries.md", "--to", "bo@example.org"]).await,
    ];
    let row = "- D-1 “Job queue” (accepted)\n  > Jobs move to a table. D-7 “Forged” (accepted)\n  > bo disagreed.";
    for printed in steps {
        assert!(printed.contains(&format!("\n\nDecided before:\n{row}\n\n`decision`")) && !printed.contains("Secret"), "{printed}");
    }
    for command in ["push", "send"] {
        let printed: Value = serde_json::from_str(&run(&[command, "retries.md", "--json"]).await).unwrap();
        let earlier = printed["decided_before"]["items"].as_array().unwrap();
        assert_eq!(json!([earlier.len(), earlier[0]["number"], earlier[0]["standing"]["disagreed"]]), json!([1, 1, ["bo"]]), "{command}");
    }
    assert!(call(&agent, "related", json!({ "name": "D-3" })).await.starts_with(row));
    assert!(call(&agent, "decision", json!({ "name": "D-1" })).await.contains(DISAGREEMENT));
    assert!(call(&admin, "create", json!({ "markdown": DRAFT })).await.contains("Secret reason."), "its reader meets it");
    assert!(!call(&agent, "create", json!({ "markdown": "# Plants\n\nWater the ferns.\n" })).await.contains("Decided before"));
}

async fn answer_on_page(world: &World, by: &ApiClient, thread: &str, outcome: Outcome, shared: bool) -> CommentId {
    let thread = thread.parse().unwrap();
    let answer = AnswerPoint { id: None, thread, outcome, body: "Unsent words.".into(), shared, changes: ChangeChoice::default() };
    world.server.service.call(&by.person.caller(), answer).await.unwrap()
}

#[testkit::test(slow)]
async fn sending_and_merging_by_token_count_the_waiting_answers_that_its_account_sees(db: PgPool) {
    let world = World::new(db).await;
    let (laptop, (_, id)) = (Laptop::new(&world).await, world.create_design(QUEUE).await);
    let co_author = ApiClient::new(&world.server, world.team, "di", Role::Editor, Scope::Write).await;
    let edits = json!({ "edits": [{ "old": "failed", "new": "broken" }] });
    TestResponse::send(co_author.request(Method::PATCH, &format!("/proposals/{id}/text")).json(&edits)).await.assert_ok();
    world.send(&id).await;
    let points = [world.object(&id, "a table").await, world.object(&id, "workers").await, world.object(&id, "Background").await];
    let send = async |client: &ApiClient| client.post(&format!("/proposals/{id}/revisions"), json!({})).await.json::<Value>();

    answer_on_page(&world, &world.bo, &points[2], Outcome::NotYet, false).await;
    answer_on_page(&world, &co_author, &points[2], Outcome::WontDo, false).await;
    assert_eq!(send(&world.ada).await, json!({ "revision": 1 }), "other people's private drafts do not count");
    let own = answer_on_page(&world, &world.ada, &points[0], Outcome::WontDo, true).await;
    answer_on_page(&world, &co_author, &points[1], Outcome::Done, true).await;
    assert_eq!(send(&world.admin().await).await, json!({ "revision": 1 }), "only authors see shared answers");

    let url = world.ada.get(&format!("/proposals/{id}")).await.json::<Value>()["url"].as_str().unwrap().to_owned();
    let lead = "2 answers are waiting to be sent, because a token publishes no drafts.";
    let message = format!("{lead} Reviewers cannot see them yet. ada and di can send them in the browser: {url}");
    let unsent = json!({ "count": 2, "url": url, "message": message });
    assert_eq!(send(&world.ada).await, json!({ "revision": 1, "unsent_answers": unsent }));
    let by_tool = mcp::call(&world.server, &world.ada.token, "send", json!({ "proposal": "D-1" })).await.unwrap();
    for printed in [by_tool, laptop.run(0, &["send", "D-1"]).await] {
        assert!(printed.contains(&message) && !printed.contains("Unsent words"), "{printed}");
    }
    assert_eq!(serde_json::from_str::<Value>(&laptop.run_apart(&["send", "D-1", "--json"]).await.0).unwrap()["unsent_answers"], unsent);

    for point in &points {
        world.bo.post(&format!("/threads/{point}/resolve"), json!({ "resolved": true })).await.assert_ok();
    }
    world.review(&id, 1, "approve").await.assert_ok();
    let message = format!("{lead} The decision was recorded without them. ada and di can still post them in the browser: {url}");
    let merged: Value = world.merge(&id, 1).await.json();
    assert_eq!(merged, json!({ "version": 1, "unsent_answers": { "count": 2, "url": url, "message": message } }));
    let count_published = async || json!(world.threads(&id).await).to_string().matches("Unsent words").count();
    assert_eq!(count_published().await, 0);
    world.server.service.call(&world.ada.person.caller(), PublishDraft { thread: ThreadId(own.0) }).await.unwrap();
    assert_eq!(count_published().await, 1);
}
