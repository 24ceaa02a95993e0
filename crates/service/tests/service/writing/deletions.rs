//! The history lists the text from before a large deletion, and can restore it.

use api::suggestions::AcceptSuggestion;
use api::timelines::{GetTimeline, RestoreText};
use model::sentence::list_names;
use sqlx::PgPool;
use testkit::world::{TEXT, World};

const ADDED: &str = "Refunds are entries too, and they point to the payment that they take back, which stays as it was.\n";

#[testkit::test]
async fn a_wiped_text_is_listed_with_its_author_and_can_be_restored(db: PgPool) {
    let world = World::new(db).await;
    let (proposal, text) = (world.draft_proposal().await, format!("{TEXT}{ADDED}"));
    world.write(&world.ada, proposal, &text).await;
    world.write(&world.cy, proposal, "x").await;

    let entries = world.service.call(&world.vi, GetTimeline { proposal, after: None }).await.unwrap().items;
    let lines: Vec<String> = entries.iter().map(|entry| format!("{} {}", list_names(&entry.who), entry.what)).collect();
    assert_eq!(lines, ["Cy made the latest edits", "Ada wrote this before a large deletion", "Ada imported it as “Ledger”"]);
    world.service.call(&world.ada, RestoreText { proposal, text: entries[1].text.unwrap() }).await.unwrap();
    assert_eq!(world.text(proposal).await, text);
}

#[testkit::test]
async fn an_accepted_suggestion_saves_the_passage_that_it_deletes(db: PgPool) {
    let world = World::new(db).await;
    let (proposal, text) = (world.draft_proposal().await, format!("{TEXT}{ADDED}"));
    world.write(&world.ada, proposal, &text).await;
    let suggestion = world.suggest(proposal, ADDED, "").await;
    world.service.call(&world.cy, AcceptSuggestion { thread: suggestion, edition: 1 }).await.unwrap();

    let entries = world.service.call(&world.vi, GetTimeline { proposal, after: None }).await.unwrap().items;
    let saved = entries.iter().find(|entry| entry.what.contains("large deletion")).expect("an entry");
    world.service.call(&world.ada, RestoreText { proposal, text: saved.text.unwrap() }).await.unwrap();
    assert_eq!(world.text(proposal).await, text);
}
