//! What a program learns about earlier decisions and about changes, by MCP and by the command line.

use serde_json::{Value, json};
use sqlx::PgPool;

use crate::common::mcp;
use crate::rest::fixture::World;
use crate::rest::laptop::Laptop;

const TEXT: &str = "# Idempotency keys\n\nEvery payment carries an idempotency key.\n\n## Expiry\n\nA key is kept for three days.\n";

/// Returns what a tool answers, and checks that its command prints the same.
async fn ask(world: &World, laptop: &Laptop, (tool, arguments): (&str, Value), command: &[&str]) -> String {
    let answer = mcp::call(&world.server, &world.reader.token, tool, arguments).await.unwrap();
    assert_eq!(laptop.run(0, command).await.trim_end(), answer.trim_end(), "{command:?}");
    answer
}

#[track_caller]
fn assert_in_order(text: &str, parts: &[&str]) {
    let mut rest = text;
    for part in parts {
        rest = rest.split_once(part).unwrap_or_else(|| panic!("“{part}” is missing or out of order in:\n{text}")).1;
    }
}

async fn merge(world: &World, id: &str, summary: &str, risks: &[&str]) {
    let revision = world.send(id).await;
    world.review(id, revision, "approve").await.assert_ok();
    world
        .ada
        .post(&format!("/proposals/{id}/merge"), json!({ "revision": revision, "summary": summary, "risks": risks }))
        .await
        .assert_ok();
}

#[testkit::test(slow)]
async fn an_amended_design_is_read_with_all_that_holds_and_why(db: PgPool) {
    let world = World::new(db).await;
    let laptop = Laptop::new(&world).await;
    merge(&world, &world.create_design(TEXT).await.1, "Keys live in the ledger.\n\n**Risks**", &["Old apps pay twice", "The table grows"])
        .await;
    let (id, amended) = (world.propose(1).await, TEXT.replace("three", "seven"));
    world.write(&id, &amended).await;
    merge(&world, &id, "A batch came back on day five.", &[]).await;
    let risks = world.design("1/standing").await["risks"].clone();
    let risk = risks.as_array().unwrap().iter().find(|risk| risk["words"] == "Old apps pay twice").unwrap()["id"].as_str().unwrap();
    world.ada.post(&format!("/teams/payments/designs/1/risks/{risk}/retire"), json!({ "reason": "They are gone." })).await.assert_ok();

    let decision = ask(&world, &laptop, ("decision", json!({ "name": "D-1" })), &["decision", "D-1"]).await;
    let (state, founding) = ("D-1 “Idempotency keys” is accepted.", "and may no longer hold:\n> Keys live in the ledger.");
    let retired = ["**Retired risks**", "> Old apps pay twice", "ada retired it", "> They are gone."];
    assert_in_order(&decision, &[state, "D-1@v2 “A change”", "> A batch came back", founding, "\n> **Risks**", "> The table grows"]);
    assert_in_order(&decision, &["First decided on", "approved by bo.\n\nSummary by ada", "No approval covers it", founding]);
    assert_in_order(&decision, &retired);
    let record = ask(&world, &laptop, ("decision", json!({ "name": "D-1@v1" })), &["decision", "D-1/P-1"]).await;
    assert_in_order(&record, &["merged P-1", "> Keys live", "approved revision 1:\n> I looked.", "> The table grows"]);

    for (name, text, which) in [("D-1", amended.as_str(), "the accepted text, version 2"), ("D-1@v1", TEXT, "version 2 has replaced")] {
        let read = mcp::call(&world.server, &world.reader.token, "read", json!({ "name": name })).await.unwrap();
        assert_in_order(&read, &[state, "> A batch came back", founding, "> The table grows", which]);
        assert!(read.starts_with(state) && !read.contains("Old apps"), "{read}");
        let (printed, aside) = laptop.run_apart(&["show", name]).await;
        assert_eq!((printed.as_str(), aside + text), (text, read));
    }
    let shown: Value = serde_json::from_str(&laptop.run(0, &["show", "D-1", "--json"]).await).unwrap();
    assert_eq!([&shown["markdown"], &shown["state"]], [&json!(amended), &json!("accepted")]);

    let change = "> - A key is kept for three days.\n> + A key is kept for seven days.";
    for name in ["D-1@v2", "D-1/P-2"] {
        let changes = ask(&world, &laptop, ("compare", json!({ "name": name })), &["diff", name]).await;
        assert_in_order(&changes, &["From version 1 (-) to version 2 (+).", "## Line 7, in “Expiry”", change]);
    }
    let why =
        ask(&world, &laptop, ("why", json!({ "name": "D-1", "quote": "seven days" })), &["why", "D-1", "--quote", "seven days"]).await;
    assert_in_order(&why, &["## Line 7", "Amended by ada", "> A batch came back", "three", "seven"]);

    assert!(world.design("1/standing").await["current_summary"].is_null());
    let id = world.propose(1).await;
    world.write(&id, &TEXT.replace("three", "ten")).await;
    world.review(&id, world.send(&id).await, "approve").await.assert_ok();
    world.ada.post(&format!("/proposals/{id}/merge"), json!({ "revision": 1, "current_summary": "Keys last ten days." })).await.assert_ok();
    assert!(world.design("1/standing").await["current_summary"].to_string().contains("Keys last ten days."));
    let read = mcp::call(&world.server, &world.reader.token, "read", json!({ "name": "D-1" })).await.unwrap();
    assert_in_order(&read, &["Current summary, as of version 3", "Summary by ada", "No approval covers it", "> Keys last ten days."]);
    assert!(read.contains(founding) && read.starts_with(&laptop.run_apart(&["show", "D-1"]).await.1), "{read}");
}

#[testkit::test(slow)]
async fn a_disagreement_and_a_withdrawn_approval_reach_a_program(db: PgPool) {
    let world = World::new(db).await;
    let laptop = Laptop::new(&world).await;
    let (_, id) = world.create_design(TEXT).await;
    let revision = world.send(&id).await;
    let first: Value = world.review(&id, revision, "approve").await.json();
    world.bo.post(&format!("/reviews/{}/withdraw", first["id"].as_str().unwrap()), json!({})).await.assert_ok();
    let approval = json!({ "revision": revision, "verdict": "approve", "disagreement": "Three days are too few." });
    world.bo.post(&format!("/proposals/{id}/reviews"), approval).await.assert_ok();
    world.ada.post(&format!("/proposals/{id}/merge"), json!({ "revision": revision, "summary": "Keys expire." })).await.assert_ok();

    let kept = ["**Disagreements**", "bo disagreed (version 1, P-1", "> Three days are too few."];
    assert_in_order(&ask(&world, &laptop, ("decision", json!({ "name": "D-1" })), &["decision", "D-1"]).await, &kept);
    assert_in_order(&mcp::call(&world.server, &world.reader.token, "read", json!({ "name": "D-1" })).await.unwrap(), &kept);
    let record = ask(&world, &laptop, ("decision", json!({ "name": "D-1@v1" })), &["decision", "D-1@v1"]).await;
    assert_in_order(&record, &kept);
    assert_in_order(&record, &["Summary by ada", "> Keys expire.", "had approved revision 1 (withdrawn)", " approved revision 1."]);
    assert!(laptop.run(0, &["list"]).await.contains("> bo disagreed."));
}

#[testkit::test(slow)]
async fn a_comparison_takes_any_revision_and_comes_in_pages(db: PgPool) {
    let world = World::new(db).await;
    let laptop = Laptop::new(&world).await;
    let sentence = |days: &str| format!("{0}It waits {days} days. {0}", "Some other words stand here. ".repeat(30));
    let text = |days: &str| (0..75).map(|rule| format!("## Rule {rule}\n\n{}\n", sentence(days))).collect::<Vec<_>>().join("\n");
    let (_, id) = world.create_design(&text("three")).await;
    world.send(&id).await;
    assert!(laptop.run(0, &["diff", "D-1"]).await.contains("It is a new design"));
    assert!(laptop.run(0, &["diff", "D-1", "--from", "1"]).await.contains("Nothing changes from revision 1 to the latest text."));
    world.write(&id, &text("seven")).await;
    let mut all = String::new();
    for page in ["1", "2"] {
        let arguments = json!({ "name": "D-1", "from": 1, "page": page.parse::<u8>().unwrap() });
        let answer = ask(&world, &laptop, ("compare", arguments), &["diff", "D-1", "--from", "1", "--page", page]).await;
        assert!(answer.len() < 21_000 && answer.contains(&format!("Page {page} of 2.")), "{answer}");
        assert_eq!(answer.matches("\n> - ").count(), answer.matches("\n> + ").count(), "a change stays on one page");
        all += &answer;
    }
    assert_eq!([all.matches("waits three days").count(), all.matches("waits seven days").count()], [75, 75]);
    assert!(laptop.run(2, &["diff", "D-1", "--from", "1", "--page", "3"]).await.contains("The last page is 2."));
    assert!(laptop.run(2, &["diff", "D-1", "--from", "yesterday"]).await.contains("Cannot compare with “yesterday”"));
}

#[testkit::test(slow)]
async fn a_design_that_was_turned_down_says_so_and_can_be_read(db: PgPool) {
    let world = World::new(db).await;
    let laptop = Laptop::new(&world).await;
    world.create_design(TEXT).await;
    for (state, closed_as) in [("rejected", Some("rejected")), ("deferred", Some("deferred")), ("closed", None)] {
        let (number, id) = world.create_design(TEXT).await;
        world.ada.post(&format!("/proposals/{id}/close"), json!({ "reason": "Too dear.", "closed_as": closed_as })).await.assert_ok();
        let (name, is) = (format!("D-{number}"), format!("“Idempotency keys” is {state}."));
        let listed = ask(&world, &laptop, ("find", json!({ "state": state })), &["list", "--state", state]).await;
        assert!(listed.starts_with(&format!("- {name} “Idempotency keys” ({state})")) && !listed.contains("\n- "), "{listed}");
        assert!(laptop.run(1, &["gate", &name]).await.contains(&is));
        let read = mcp::call(&world.server, &world.reader.token, "read", json!({ "name": name })).await.unwrap();
        assert_in_order(&read, &[&is, "> Too dear.", "which is not accepted", TEXT]);
        assert_eq!(laptop.run_apart(&["show", &name]).await.0, TEXT);
    }
}

#[testkit::test(slow)]
async fn a_question_and_a_draft_both_find_a_rejected_design(db: PgPool) {
    let world = World::new(db).await;
    let laptop = Laptop::new(&world).await;
    let (_, id) = world.create_design(TEXT).await;
    world.ada.post(&format!("/proposals/{id}/close"), json!({ "reason": "Too dear.", "closed_as": "rejected" })).await.assert_ok();
    world.create_design("# Office plants\n\nWater the ferns on Monday.\n").await;
    world.create_design("# Idempotency keys again\n\nEach payment carries an idempotency key, kept for a week.\n").await;

    let (row, question) = ("- D-1 “Idempotency keys” (rejected)", "what was the expirry in three days");
    let found = ask(&world, &laptop, ("find", json!({ "query": question })), &["search", question]).await;
    assert_in_order(&found, &["“expiry” instead of “expirry”", row, "> Too dear.", "**three**"]);
    assert!(!laptop.run(0, &["search", question, "--exact"]).await.contains("instead of"));
    assert_eq!(laptop.run(0, &["search", question, "--every-word"]).await, "No design matches.\n");
    let related = ask(&world, &laptop, ("related", json!({ "name": "D-3" })), &["related", "D-3"]).await;
    assert_eq!(related, format!("{row}\n  > Too dear."));
    let none = ask(&world, &laptop, ("related", json!({ "name": "D-2" })), &["related", "D-2"]).await;
    assert_in_order(&none, &["No similar decided design was found.", "search", "in other terms"]);
}

#[testkit::test(slow)]
async fn a_search_of_an_unfinished_index_never_says_that_nothing_matches(db: PgPool) {
    let world = World::new(db).await;
    let laptop = Laptop::new(&world).await;
    world.create_design(TEXT).await;
    let (_, plants) = world.create_design("# Office plants\n\nWater the ferns on Monday.\n").await;
    // It holds the lock of an indexer that is busy with D-1.
    let mut indexer = world.server.db.begin().await.unwrap();
    let claim = "select pg_advisory_xact_lock(68, hashtext(id::text)) from designs where number = 1";
    sqlx::query(claim).execute(&mut *indexer).await.unwrap();
    sqlx::query("delete from search_texts where number = 1").execute(&world.server.db).await.unwrap();

    let message = "1 design is still being indexed, so results may be missing. Try again shortly.";
    for path in ["/teams/payments/designs?search=expiry", "/teams/payments/designs?query=expiry", &format!("/proposals/{plants}/related")] {
        let answer: Value = world.reader.get(path).await.json();
        assert_eq!((&answer["items"], &answer["incomplete"]), (&json!([]), &json!({ "reason": "indexing", "message": message })), "{path}");
    }
    assert_eq!(ask(&world, &laptop, ("find", json!({ "query": "expiry" })), &["search", "expiry"]).await, message);
    assert_eq!(ask(&world, &laptop, ("related", json!({ "name": "D-2" })), &["related", "D-2"]).await, message);
    assert_eq!(laptop.run(0, &["search", "expiry", "--every-word", "--state", "rejected"]).await.trim_end(), message);

    indexer.rollback().await.unwrap();
    let answer: Value = world.reader.get("/teams/payments/designs?search=expiry").await.json();
    assert_eq!((&answer["items"][0]["number"], answer.get("incomplete")), (&json!(1), None));
}
