//! The note to reviewers is a thread that takes replies and asks nothing of anybody.

use api::designs::GetDecision;
use api::proposals::{GetProposal, MergeProposal, SendForReview};
use api::reviews::GetReviewBoard;
use api::threads::{AnswerPoint, AssignThread, DraftReply, EditComment, ListThreads, Reply, ResolveThread, SetThreadKind, StartThread};
use model::account::Caller;
use model::ids::{CommentId, ProposalId, ThreadId};
use model::review::Verdict;
use model::thread::{Kind, Outcome, Thread};
use serde_json::json;
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World, conflict_code, invalid_field, read};

/// Sends the proposal to Bo, and returns the note's thread.
async fn ask(world: &World, proposal: ProposalId, note: &str) -> ThreadId {
    let request = SendForReview { note: note.into(), ..SendForReview::new(proposal, vec![world.bo.account.into()]) };
    world.service.call(&world.ada, request).await.unwrap();
    threads(world, &world.ada, proposal).await.iter().rfind(|thread| thread.is_note()).unwrap().id
}

async fn threads(world: &World, who: &Caller, proposal: ProposalId) -> Vec<Thread> {
    world.service.call(who, ListThreads { proposal }).await.unwrap()
}

async fn words(world: &World, proposal: ProposalId) -> Vec<Vec<String>> {
    let bodies = |thread: Thread| thread.comments.into_iter().map(|comment| comment.body).collect();
    threads(world, &world.vi, proposal).await.into_iter().map(bodies).collect()
}

#[testkit::test]
async fn a_note_gathers_replies_asks_nothing_and_outlasts_the_next_revision_and_the_merge(db: PgPool) {
    let world = World::new(db).await;
    let (service, proposal) = (&world.service, world.draft_proposal().await);
    let thread = ask(&world, proposal, "A or B?").await;
    assert_eq!(ask(&world, proposal, "A or B?").await, thread, "sending again repeats no note");
    let events = sqlx::query_scalar::<_, i64>("select count(*) from events where type = 'proposal.discussed'");
    assert_eq!(events.fetch_one(&world.db).await.unwrap(), 0);

    service.call(&world.bo, DraftReply { id: None, thread, body: "B.".into() }).await.unwrap();
    service.call(&world.di, Reply { id: None, thread, body: "A.".into() }).await.unwrap();
    assert_eq!(words(&world, proposal).await, [["A or B?", "A."]]);
    let told = world.stored_turns(&world.ada).await;
    assert!(matches!(&told[..], [only] if only.starts_with("Di replied")), "{told:?}");
    world.review(&world.bo, proposal, 1, Verdict::Comment).await.unwrap();
    for who in [&world.ada, &world.bo, &world.di] {
        assert!(!threads(&world, who, proposal).await[0].yours, "{}", who.name);
    }
    assert_eq!(service.call(&world.ada, GetProposal { team: SLUG.into(), design: 1, number: 1 }).await.unwrap().open_threads, 0);

    world.write(&world.ada, proposal, &format!("{TEXT}\nWe take B.\n")).await;
    ask(&world, proposal, "It is B now.").await;
    world.review(&world.bo, proposal, 2, Verdict::Approve).await.unwrap();
    service.call(&world.ada, MergeProposal::new(proposal, 2)).await.unwrap();
    assert_eq!(words(&world, proposal).await, [vec!["A or B?", "A.", "B."], vec!["It is B now."]]);
    let decision = service.call(&world.vi, GetDecision { team: SLUG.into(), number: 1, version: 1 }).await.unwrap();
    assert!(decision.risks.is_empty() && decision.exchanges.is_empty(), "{decision:?}");
}

#[testkit::test]
async fn a_note_cannot_become_a_point_and_a_comment_cannot_become_a_note(db: PgPool) {
    let world = World::new(db).await;
    let (service, ada, proposal) = (&world.service, &world.ada, world.draft_proposal().await);
    let thread = ask(&world, proposal, "A or B?").await;
    assert_eq!(conflict_code(service.call(ada, ResolveThread { thread, resolved: false }).await), "note");
    assert_eq!(conflict_code(service.call(ada, SetThreadKind { thread, kind: Kind::Blocking }).await), "note");
    assert_eq!(conflict_code(service.call(ada, AssignThread { thread, to: Some(world.bo.account) }).await), "note");
    for outcome in [Outcome::Done, Outcome::NotYet] {
        assert_eq!(conflict_code(service.call(ada, AnswerPoint::new(thread, outcome, "So.")).await), "note");
    }

    let comment = world.start_thread(ada, proposal, "Storage", Kind::Nit).await;
    assert_eq!(invalid_field(service.call(ada, SetThreadKind { thread: comment, kind: Kind::Note }).await), "kind");
    let new = json!({ "thread": { "proposal": proposal, "place": "whole", "quote": "", "kind": "note", "body": "Mine." } });
    assert_eq!(invalid_field(service.call(ada, read::<StartThread>(new).unwrap()).await), "kind");
}

#[testkit::test]
async fn the_request_follows_an_edit_of_its_newest_note(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let (first, second) = (ask(&world, proposal, "A or B?").await, ask(&world, proposal, "B or C?").await);
    for (note, body) in [(second, "B or D?"), (first, "A or Z?")] {
        world.service.call(&world.ada, EditComment { comment: CommentId(note.0), body: body.into() }).await.unwrap();
    }
    let request = world.service.call(&world.bo, GetReviewBoard { proposal }).await.unwrap().request.unwrap();
    assert!(request.html.contains("B or D?"), "{request:?}");
}
