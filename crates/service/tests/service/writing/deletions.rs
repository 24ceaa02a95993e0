//! The history says who made a large deletion and what it removed, and can restore the text from before. A move is no deletion.

use api::suggestions::AcceptSuggestion;
use api::timelines::{GetTimeline, RestoreText};
use model::ids::ProposalId;
use model::sentence::list_names;
use model::timeline::{TimelineEntry, TimelineKind};
use sqlx::PgPool;
use testkit::world::{TEXT, World};

const ADDED: &str = "Refunds are entries too, and they point to the payment that they take back, which stays as it was.\n";
const DELETED: &str = "deleted 19 words from “Storage”: “Refunds are entries too, and they point to the payment that…”";

async fn entries(world: &World, proposal: ProposalId) -> Vec<TimelineEntry> {
    world.service.call(&world.vi, GetTimeline { proposal, after: None }).await.unwrap().items
}

/// Returns the timeline's sentences, without the first and the last, which every draft has.
async fn lines(world: &World, proposal: ProposalId) -> Vec<String> {
    let entries = entries(world, proposal).await;
    entries[1..entries.len() - 1].iter().map(|entry| format!("{} {}", list_names(&entry.who), entry.what)).collect()
}

/// Returns a draft in which Ada has added a paragraph, and its text.
async fn draft(world: &World) -> (ProposalId, String) {
    let (proposal, text) = (world.draft_proposal().await, format!("{TEXT}{ADDED}"));
    world.write(&world.ada, proposal, &text).await;
    (proposal, text)
}

#[testkit::test]
async fn a_deletion_is_listed_with_its_author_and_its_words_and_can_be_restored(db: PgPool) {
    let world = World::new(db).await;
    let (proposal, text) = draft(&world).await;
    world.write(&world.cy, proposal, TEXT).await;
    let deleted = [format!("Cy {DELETED}"), "Ada wrote".into()];
    assert_eq!(lines(&world, proposal).await, deleted);

    let before = entries(&world, proposal).await[1].before.unwrap();
    world.service.call(&world.cy, RestoreText::new(proposal, before)).await.unwrap();
    assert_eq!(world.text(proposal).await, text);
    assert!(lines(&world, proposal).await.ends_with(&deleted), "a restore is no paste");
}

#[testkit::test]
async fn wiping_the_first_text_is_listed_too(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    world.write(&world.cy, proposal, "").await;
    let said = "Cy deleted 12 words from “Ledger” and one other section: “Every payment is written twice. Storage One table holds the…”";
    assert_eq!(lines(&world, proposal).await, [said]);

    world.write(&world.cy, proposal, TEXT).await;
    assert!(lines(&world, proposal).await.is_empty());
    assert!(entries(&world, proposal).await[1].text.is_some(), "the first text stays");
}

#[testkit::test]
async fn a_move_in_one_edit_is_not_listed(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let (one, other) = (format!("## Refunds\n\n{ADDED}\n"), format!("## Rates\n\n{}\n", ADDED.to_uppercase()));
    world.write(&world.ada, proposal, &format!("{one}{other}{TEXT}")).await;
    world.write(&world.cy, proposal, &format!("{other}{one}{TEXT}")).await;
    assert!(lines(&world, proposal).await.is_empty());
}

#[testkit::test]
async fn a_cut_is_listed_until_it_is_pasted(db: PgPool) {
    let world = World::new(db).await;
    let (proposal, _) = draft(&world).await;
    world.write(&world.cy, proposal, TEXT).await;
    let unrelated = format!("{TEXT}These are other words about the entries, and they take the payment nowhere at all, as they say.\n");
    world.write(&world.cy, proposal, &unrelated).await;
    assert_eq!(lines(&world, proposal).await[0], format!("Cy {DELETED}"));

    world.write(&world.cy, proposal, &format!("{ADDED}{unrelated}")).await;
    assert!(lines(&world, proposal).await.is_empty());
    assert_eq!(list_names(&entries(&world, proposal).await[0].who), "Ada and Cy");

    world.write(&world.di, proposal, &unrelated).await;
    assert_eq!(lines(&world, proposal).await[1], "Ada and Cy wrote", "the writing session goes on");
}

#[testkit::test]
async fn text_that_is_deleted_after_its_move_is_listed_once(db: PgPool) {
    let world = World::new(db).await;
    let (proposal, _) = draft(&world).await;
    let moved = format!("{ADDED}{TEXT}");
    for text in [TEXT, &moved, TEXT] {
        world.write(&world.cy, proposal, text).await;
    }
    let deletions: Vec<_> = entries(&world, proposal).await.into_iter().filter(|entry| entry.kind == TimelineKind::Deleted).collect();
    assert_eq!(deletions.len(), 1);
    world.service.call(&world.ada, RestoreText::new(proposal, deletions[0].before.unwrap())).await.unwrap();
    assert_eq!(world.text(proposal).await, moved);
}

#[testkit::test]
async fn the_entry_follows_further_steps_and_a_paste_of_one_part(db: PgPool) {
    let world = World::new(db).await;
    let (proposal, loud) = (world.draft_proposal().await, ADDED.to_uppercase());
    world.write(&world.ada, proposal, &format!("{loud}{TEXT}{ADDED}")).await;
    world.write(&world.cy, proposal, &format!("{TEXT}{ADDED}")).await;
    world.write(&world.cy, proposal, TEXT).await;
    assert!(lines(&world, proposal).await[0].starts_with("Cy deleted 38 words from 2 sections: “REFUNDS ARE"));

    world.write(&world.cy, proposal, &format!("{TEXT}{loud}")).await;
    assert_eq!(lines(&world, proposal).await[0], format!("Cy {DELETED}"));
}

#[testkit::test]
async fn an_erased_person_is_not_named_and_an_entry_of_an_earlier_release_opens(db: PgPool) {
    let world = World::new(db).await;
    let (proposal, text) = draft(&world).await;
    world.write(&world.cy, proposal, TEXT).await;
    sqlx::query("delete from accounts where id = $1").bind(world.cy.account.0).execute(&world.db).await.unwrap();
    assert_eq!(lines(&world, proposal).await[0], format!("{} {DELETED}", model::erasure::FORMER_MEMBER));

    let forget = "update checkpoints set deleted_at = null, deleted_by = null, deleted = null, deletion = null";
    sqlx::query(forget).execute(&world.db).await.unwrap();
    assert_eq!(lines(&world, proposal).await, ["Ada wrote this before a large deletion"]);
    let stored = entries(&world, proposal).await[1].text.unwrap();
    assert_eq!(world.service.read_side(&world.vi, proposal, stored).await.unwrap(), text);
}

#[testkit::test]
async fn an_accepted_suggestion_saves_the_passage_that_it_deletes(db: PgPool) {
    let world = World::new(db).await;
    let (proposal, text) = draft(&world).await;
    let suggestion = world.suggest(proposal, ADDED, "").await;
    world.service.call(&world.cy, AcceptSuggestion { thread: suggestion, edition: 1 }).await.unwrap();

    let saved = entries(&world, proposal).await.into_iter().find(|entry| entry.kind == TimelineKind::Deleted).expect("an entry");
    world.service.call(&world.ada, RestoreText::new(proposal, saved.before.unwrap())).await.unwrap();
    assert_eq!(world.text(proposal).await, text);
}
