//! Changing a proposal's text, and naming a passage by its words.

use reqwest::Method;
use serde_json::{Value, json};
use sqlx::PgPool;

use crate::common::TestResponse;
use crate::rest::fixture::World;

const TEXT: &str = "# Ledger\n\nEvery payment is written twice.\n\n## Storage\n\nOne table holds every payment 🦀.\n";

async fn put(world: &World, id: &str, tag: Option<&str>, text: &str) -> TestResponse {
    let request = world.ada.request(Method::PUT, &format!("/proposals/{id}/text")).header("content-type", "text/markdown");
    TestResponse::send(tag.into_iter().fold(request, |request, tag| request.header("if-match", tag)).body(text.to_owned())).await
}

#[testkit::test]
async fn edits_apply_all_or_none(db: PgPool) {
    let world = World::new(db).await;
    let (_, id) = world.create_design(TEXT).await;
    let edit = async |edits: Value| {
        TestResponse::send(world.ada.request(Method::PATCH, &format!("/proposals/{id}/text")).json(&json!({ "edits": edits }))).await
    };
    let refused = edit(json!([{ "old": "twice", "new": "once" }, { "old": "payment", "new": "entry" }])).await;
    assert_eq!((refused.status, refused.problem_code().as_str()), (409, "ambiguous-quote"));
    assert!(refused.text.contains("`edits[1].old` occurs in lines 3, 7."), "{}", refused.text);
    let refused = edit(json!([{ "old": "twice", "new": 1 }])).await;
    assert!(refused.status == 422 && refused.text.contains(r#""field":"edits[0].new""#), "{}", refused.text);
    assert_eq!(world.text(&id).await, TEXT);
    edit(json!([{ "old": "twice.\r\n\r\n## Storage", "new": "once.\r\n\r\n## Disks" }, { "old": " 🦀", "new": "" }])).await.assert_ok();
    assert_eq!(world.text(&id).await, "# Ledger\n\nEvery payment is written once.\n\n## Disks\n\nOne table holds every payment.\n");
}

#[testkit::test]
async fn a_rewrite_needs_the_texts_tag_and_detaches_no_thread_whose_passage_it_keeps(db: PgPool) {
    let world = World::new(db).await;
    let (_, id) = world.create_design(TEXT).await;
    for quote in ["written twice", "One table holds"] {
        world.object(&id, quote).await;
    }
    let tag = world.ada.get(&format!("/proposals/{id}/text")).await.header("etag").to_owned();
    put(&world, &id, Some(&tag), &format!("\u{feff}{}", TEXT.trim_end().replace('\n', "\r\n"))).await.assert_ok();
    assert_eq!(world.text(&id).await, TEXT, "how an editor saves a file is no change");

    let rewritten =
        "# Books\n\nA new start.\n\n## Disks\n\nOne table holds every payment 🦀.\n\n## Why\n\nEvery payment is written twice.\n";
    assert_eq!(put(&world, &id, None, rewritten).await.status, 428);
    put(&world, &id, Some(&tag), rewritten).await.assert_ok();
    assert_eq!(put(&world, &id, Some(&tag), "# Lost\n").await.status, 412);
    assert_eq!(world.text(&id).await, rewritten);
    let places: Vec<Value> = world.threads(&id).await.iter().map(|thread| json!([thread["passage"], thread["line"]])).collect();
    assert_eq!(places, [json!(["One table holds", 7]), json!(["written twice", 11])]);
}

#[testkit::test]
async fn revisions_can_be_read_and_compared(db: PgPool) {
    let world = World::new(db).await;
    let (_, id) = world.create_design(TEXT).await;
    world.send(&id).await;
    world.write(&id, &TEXT.replace("twice", "once")).await;
    assert_eq!(world.reader.get(&format!("/proposals/{id}/text?of=1")).await.text, TEXT);
    assert_eq!(world.reader.get(&format!("/proposals/{id}/text?of=2")).await.status, 404);
    let comparison: Value = world.reader.get(&format!("/proposals/{id}/comparison?from=1&to=live")).await.json();
    assert!(comparison["diff"].as_str().unwrap().contains("-Every payment is written twice.\n+Every payment is written once.\n"));
}
