//! What a reviewer types in Suggest mode joins their unsent review, as a comment does.

use api::proposals::MergeProposal;
use api::suggestions::Suggest;
use api::threads::{DraftReply, ListThreads, PublishDraft};
use bus::Hint;
use model::account::Caller;
use model::error::Result;
use model::ids::{ProposalId, ThreadId};
use model::review::Verdict;
use model::suggestion::SuggestionSaveResult::Kept;
use model::suggestion::{SuggestionInput, SuggestionSaveResult};
use model::thread::Kind;
use platform::clock::fresh_id;
use sqlx::PgPool;
use testkit::world::{TEXT, World, conflict_code};

use super::drafts::{dump_other_tables, save_draft};

/// Replaces "twice".
async fn save(world: &World, who: &Caller, proposal: ProposalId, thread: ThreadId, words: &str) -> Result<Vec<SuggestionSaveResult>> {
    let edits = vec![world.suggested_edit(proposal, "twice", words).await];
    world.service.call(who, Suggest { proposal, suggested: vec![SuggestionInput { thread, edits, outdated: false }] }).await
}

/// Returns the new words of each suggestion that somebody sees.
async fn seen_by(world: &World, who: &Caller, proposal: ProposalId) -> Vec<String> {
    let threads = world.service.call(who, ListThreads { proposal }).await.unwrap();
    threads.into_iter().filter_map(|thread| thread.suggestion).flat_map(|one| one.edits).map(|edit| edit.replacement).collect()
}

#[testkit::test]
async fn a_reviewers_first_suggestion_is_private_until_their_verdict(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let before = dump_other_tables(&world.db).await;
    let mut hints = world.service.bus().subscribe();
    let thread = world.type_suggestion(proposal, "twice", "on").await;
    assert_eq!(save(&world, &world.bo, proposal, thread, "once").await, Ok(vec![Kept]));

    // Threads, counts, events, search and e-mails all come from these tables and hints.
    assert_eq!(dump_other_tables(&world.db).await, before);
    while let Ok(hint) = hints.try_recv() {
        assert!(matches!(hint, Hint::Access { .. }) || hint == Hint::Drafts { account: world.bo.account, id: proposal }, "{hint:?}");
    }
    for who in [&world.ada, &world.di, &world.vi] {
        assert_eq!(seen_by(&world, who, proposal).await, [""; 0]);
    }
    assert_eq!(seen_by(&world, &world.bo, proposal).await, ["once"]);

    world.review(&world.bo, proposal, 1, Verdict::Comment).await.unwrap();
    world.type_suggestion(proposal, "One table", "A log").await;
    assert_eq!(seen_by(&world, &world.ada, proposal).await, ["once"], "a later one begins the next review");
}

#[testkit::test]
async fn many_typed_suggestions_leave_room_for_a_comment(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    save(&world, &world.bo, proposal, ThreadId(fresh_id()), "once").await.unwrap();
    let fill = "insert into drafts (id, proposal, account, kind, edits, created_at)
        select gen_random_uuid(), proposal, account, kind, edits, created_at from drafts, generate_series(1, 100)";
    sqlx::query(fill).execute(&world.db).await.unwrap();
    save_draft(&world, &world.bo, proposal, "", Kind::Nit).await.unwrap();
}

#[testkit::test]
async fn a_posted_suggestion_changes_in_public(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let thread = world.type_suggestion(proposal, "twice", "once").await;
    world.service.call(&world.bo, PublishDraft { thread }).await.unwrap();
    assert_eq!(seen_by(&world, &world.ada, proposal).await, ["once"]);
    save(&world, &world.bo, proposal, thread, "only once").await.unwrap();
    assert_eq!(seen_by(&world, &world.ada, proposal).await, ["only once"]);
}

#[testkit::test]
async fn only_a_reviewers_new_suggestion_is_a_draft_and_a_draft_stays_one(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let [early, unasked, by_author] = [(); 3].map(|()| ThreadId(fresh_id()));
    save(&world, &world.cy, proposal, early, "before the review").await.unwrap();
    world.send(proposal).await.unwrap();
    save(&world, &world.cy, proposal, unasked, "unasked").await.unwrap();
    let asked = world.start_thread(&world.bo, proposal, "entries", Kind::Question).await;
    world.service.call(&world.ada, DraftReply { id: None, thread: asked, body: "Later.".into() }).await.unwrap();
    save(&world, &world.ada, proposal, by_author, "by an author").await.unwrap();
    world.write(&world.cy, proposal, &format!("{TEXT}\nCy is an author now.\n")).await;
    save(&world, &world.cy, proposal, unasked, "continued").await.unwrap();

    let mut seen = seen_by(&world, &world.vi, proposal).await;
    seen.sort();
    assert_eq!(seen, ["before the review", "by an author"]);
    assert!(seen_by(&world, &world.cy, proposal).await.contains(&"continued".to_owned()));
}

#[testkit::test]
async fn a_draft_that_a_browser_repeats_after_the_merge_is_recognised(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let thread = world.type_suggestion(proposal, "twice", "once").await;
    let edits = [world.suggested_edit(proposal, "twice", "once").await, world.suggested_edit(proposal, "twice", "thrice").await];
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    let [same, other] =
        edits.map(|edit| Suggest { proposal, suggested: vec![SuggestionInput { thread, edits: vec![edit], outdated: false }] });
    assert_eq!(world.service.call(&world.bo, same).await, Ok(vec![Kept]));
    assert_eq!(conflict_code(world.service.call(&world.bo, other).await), "not-open");
}
