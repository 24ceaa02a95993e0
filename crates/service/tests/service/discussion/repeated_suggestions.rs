//! A browser that was closed before an answer came sends its suggestions again, perhaps only after the merge.

use api::proposals::MergeProposal;
use api::suggestions::{AcceptSuggestion, Suggest};
use model::ids::ThreadId;
use model::review::Verdict;
use model::suggestion::SuggestionInput;
use model::suggestion::SuggestionSaveResult::{Decided, Kept};
use platform::clock::fresh_id;
use sqlx::PgPool;
use testkit::world::{World, conflict_code};

#[testkit::test]
async fn after_the_merge_only_what_is_new_is_refused(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let (accepted, open) = (world.suggest(proposal, "twice", "thrice").await, world.suggest(proposal, "One table", "A log").await);
    world.service.call(&world.ada, AcceptSuggestion { thread: accepted, edition: 1 }).await.unwrap();
    let (same, other) =
        (world.suggested_edit(proposal, "One table", "A log").await, world.suggested_edit(proposal, "One table", "A file").await);
    world.send(proposal).await.unwrap();
    world.review(&world.cy, proposal, 1, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();

    let send = |who, thread, edits| {
        world.service.call(who, Suggest { proposal, suggested: vec![SuggestionInput { thread, edits, outdated: false }] })
    };
    // The editor withdraws a suggestion whose words have become the text.
    assert_eq!(send(&world.bo, accepted, vec![]).await, Ok(vec![Decided]));
    assert_eq!(send(&world.bo, open, vec![same.clone()]).await, Ok(vec![Kept]));
    assert_eq!(conflict_code(send(&world.bo, open, vec![other]).await), "not-open");
    assert_eq!(conflict_code(send(&world.bo, ThreadId(fresh_id()), vec![same]).await), "not-open");
    assert_eq!(conflict_code(send(&world.cy, accepted, vec![]).await), "not-open");
}
