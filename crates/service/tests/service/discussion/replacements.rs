//! Suggesting while reading: from a selection to its source, and to a suggestion that can be accepted.

use api::suggestions::{AcceptSuggestion, QuoteSource, SuggestReplacement};
use api::threads::ListThreads;
use model::ids::ProposalId;
use model::review::Verdict;
use model::revision::ComparisonSide;
use model::thread::{Kind, NewThread, ThreadTarget};
use sqlx::PgPool;
use testkit::world::{TEXT, World, conflict_code, invalid_field};

/// "twice" in revision 1.
const TWICE: ThreadTarget = ThreadTarget::Frozen { side: ComparisonSide::Revision(1), from: 35, to: 40 };

fn replace(proposal: ProposalId, place: ThreadTarget, body: &str, draft: bool) -> SuggestReplacement {
    let thread = NewThread { proposal, place, quote: String::new(), kind: Kind::Blocking, body: body.into(), draft };
    SuggestReplacement { thread, original: "twice".into(), replacement: "once,\r\nnot more".into() }
}

#[testkit::test]
async fn a_suggestion_on_a_revision_waits_for_the_review_with_its_comment(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    assert_eq!(world.service.call(&world.bo, QuoteSource { proposal, place: TWICE, quote: String::new() }).await.unwrap(), "twice");
    let thread = world.service.call(&world.bo, replace(proposal, TWICE, "Cheaper.", true)).await.unwrap();
    assert_eq!(world.service.call(&world.ada, ListThreads { proposal }).await, Ok(vec![]));
    world.review(&world.bo, proposal, 1, Verdict::Comment).await.unwrap();
    let listed = world.service.call(&world.ada, ListThreads { proposal }).await.unwrap().remove(0);
    assert_eq!((listed.kind, listed.revision, listed.comments[0].body.as_str()), (Kind::Suggestion, Some(1), "Cheaper."));
    world.service.call(&world.ada, AcceptSuggestion { thread, edition: 1 }).await.unwrap();
    assert_eq!(world.text(proposal).await, TEXT.replace("twice", "once,\nnot more"));
}

#[testkit::test]
async fn a_selection_in_the_editor_is_suggested_at_once_unless_it_has_changed(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let edit = world.suggested_edit(proposal, "twice", "").await;
    let suggestion = replace(proposal, ThreadTarget::Live { start: edit.start, end: edit.end }, "", false);
    world.service.call(&world.bo, suggestion.clone()).await.unwrap();
    assert_eq!(world.your_turn(&world.ada).await, ["Bo suggested changes"]);
    let same = SuggestReplacement { replacement: "twice".into(), ..suggestion.clone() };
    assert_eq!(invalid_field(world.service.call(&world.bo, same).await), "replacement");
    world.write(&world.ada, proposal, &TEXT.replace("twice", "often")).await;
    assert_eq!(conflict_code(world.service.call(&world.bo, suggestion).await), "passage-changed");
}

#[testkit::test]
async fn a_suggestion_is_never_applied_to_the_words_that_replaced_its_passage(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    world.write(&world.ada, proposal, &TEXT.replace("twice", "often")).await;
    let thread = world.service.call(&world.bo, replace(proposal, TWICE, "", false)).await.unwrap();
    assert_eq!(conflict_code(world.service.call(&world.ada, AcceptSuggestion { thread, edition: 1 }).await), "outdated");
}
