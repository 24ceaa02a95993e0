//! "Satisfied", "Not yet", and approving with one's own points open.

use api::designs::GetDecision;
use api::proposals::MergeProposal;
use api::reviews::{OverrideRequirement, SubmitReview};
use api::suggestions::{AcceptSuggestion, RejectSuggestion};
use api::threads::{ListThreads, ResolveThread, StartThread};
use model::gate::RequirementName::NoBlockingThread;
use model::review::Verdict;
use model::suggestion::SuggestionState;
use model::thread::{Kind, NewThread, Outcome, ThreadTarget};
use sqlx::PgPool;
use testkit::world::{SLUG, World};

use super::{answer, seen_by};

#[testkit::test]
async fn not_yet_reopens_a_point_with_the_review_and_ends_an_override(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let blocking = world.start_thread(&world.bo, proposal, "twice", Kind::Blocking).await;
    let suggestion = world.suggest(proposal, "One table", "Two tables").await;
    let overriding = OverrideRequirement { proposal, revision: 1, requirement: NoBlockingThread, reason: "Urgent.".into() };
    world.service.call(&world.di, overriding).await.unwrap();
    world.service.call(&world.ada, RejectSuggestion { thread: suggestion, edition: 1, reason: String::new() }).await.unwrap();
    for thread in [blocking, suggestion] {
        answer(&world, &world.bo, thread, Outcome::NotYet, "Still open.").await.unwrap();
    }
    assert!(!world.unmet_requirements(proposal).await.contains(&NoBlockingThread));
    world.review(&world.bo, proposal, 1, Verdict::Comment).await.unwrap();
    assert!(world.unmet_requirements(proposal).await.contains(&NoBlockingThread));
    let reopened = seen_by(&world, &world.ada, proposal, suggestion).await;
    assert_eq!((reopened.yours, reopened.suggestion.unwrap().state), (true, SuggestionState::Open));
}

#[testkit::test]
async fn a_satisfied_starter_becomes_the_resolver_and_no_one_loses_their_credit(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let thread = world.suggest(proposal, "One table", "Two tables").await;
    world.service.call(&world.cy, AcceptSuggestion { thread, edition: 1 }).await.unwrap();
    answer(&world, &world.bo, thread, Outcome::NotYet, "Hm.").await.unwrap();
    for _ in 0..2 {
        world.service.call(&world.bo, ResolveThread { thread, resolved: true }).await.unwrap();
    }
    let checked = seen_by(&world, &world.bo, proposal, thread).await;
    assert_eq!(checked.drafted_outcome(), None);
    assert_eq!([checked.resolved.unwrap().by.name, checked.answered.unwrap().name], ["Bo", "Cy"]);
    assert_eq!(db::suggestions::list_credited(&world.db, proposal).await.unwrap()[0].name, "Bo");
}

#[testkit::test]
async fn the_decision_names_who_decided_a_suggestion_and_not_who_was_satisfied(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let (accepted, rejected) = (world.suggest(proposal, "One table", "Two tables").await, world.suggest(proposal, "twice", "once").await);
    world.service.call(&world.ada, AcceptSuggestion { thread: accepted, edition: 1 }).await.unwrap();
    world.service.call(&world.ada, RejectSuggestion { thread: rejected, edition: 1, reason: String::new() }).await.unwrap();
    for thread in [accepted, rejected] {
        world.service.call(&world.bo, ResolveThread { thread, resolved: true }).await.unwrap();
    }
    let revision = world.send(proposal).await.unwrap();
    world.review(&world.cy, proposal, revision, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, revision)).await.unwrap();
    let decision = world.service.call(&world.ada, GetDecision { team: SLUG.into(), number: 1, version: 1 }).await.unwrap();
    assert_eq!(decision.settled.iter().map(|thread| thread.resolver.name.as_str()).collect::<Vec<_>>(), ["Ada", "Ada"]);
}

#[testkit::test]
async fn an_approval_resolves_exactly_the_points_that_the_page_counted(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let own = world.start_thread(&world.bo, proposal, "twice", Kind::Blocking).await;
    world.start_thread(&world.bo, proposal, "Ledger", Kind::Praise).await;
    world.start_thread(&world.cy, proposal, "Storage", Kind::Question).await;
    world.suggest(proposal, "One table", "Two tables").await;
    let review = |verdict| SubmitReview { resolve_own: true, ..SubmitReview::new(proposal, 1, verdict) };
    world.service.call(&world.bo, review(Verdict::Comment)).await.unwrap();
    let disputed = world.start_thread(&world.bo, proposal, "entries", Kind::Question).await;
    answer(&world, &world.bo, disputed, Outcome::NotYet, "Still open.").await.unwrap();
    let draft = NewThread { proposal, place: ThreadTarget::Whole, quote: String::new(), kind: Kind::Nit, body: "Hm.".into(), draft: true };
    world.service.call(&world.bo, StartThread { id: None, thread: draft }).await.unwrap();
    let list = async || world.service.call(&world.bo, ListThreads { proposal }).await.unwrap().into_iter();
    let counted: Vec<_> = list().await.filter(model::thread::Thread::is_resolved_by_approval).map(|thread| thread.id).collect();
    world.service.call(&world.bo, review(Verdict::Approve)).await.unwrap();
    let resolved: Vec<_> = list().await.filter(|thread| thread.resolved.is_some()).map(|thread| thread.id).collect();
    assert_eq!((counted, resolved), (vec![own], vec![own]));
}
