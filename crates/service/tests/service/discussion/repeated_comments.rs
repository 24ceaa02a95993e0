//! Comments whose id the caller chose, so that a request can be repeated.

use api::threads::{AnswerPoint, DraftReply, ListThreads, Reply, StartThread};
use model::account::Caller;
use model::ids::{CommentId, ProposalId, ThreadId};
use model::review::Verdict;
use model::thread::{Kind, NewThread, Outcome, ThreadTarget};
use platform::clock::fresh_id;
use sqlx::PgPool;
use testkit::world::{World, block_writes, conflict_code, in_order};

fn start(id: ThreadId, proposal: ProposalId, draft: bool) -> StartThread {
    let thread = NewThread { proposal, place: ThreadTarget::Whole, quote: String::new(), kind: Kind::Question, body: "Why?".into(), draft };
    StartThread { id: Some(id), thread }
}

async fn comments(world: &World, who: &Caller, proposal: ProposalId) -> Vec<CommentId> {
    let threads = world.service.call(who, ListThreads { proposal }).await.unwrap();
    threads.iter().flat_map(|thread| &thread.comments).map(|comment| comment.id).collect()
}

#[testkit::test]
async fn a_repeat_adds_nothing_even_after_its_draft_was_published(db: PgPool) {
    let world = World::new(db).await;
    let (proposal, service, bo) = (world.sent_proposal().await, &world.service, &world.bo);
    let ids = [(); 5].map(|()| CommentId(fresh_id()));
    let [first, reply, kept, answer, drafted] = ids;
    let (thread, drafted, body) = (ThreadId(first.0), ThreadId(drafted.0), || "Well.".to_owned());
    for attempt in 0..3 {
        if attempt == 2 {
            world.review(bo, proposal, 1, Verdict::Approve).await.unwrap();
        }
        assert_eq!(service.call(bo, start(thread, proposal, false)).await, Ok(thread));
        assert_eq!(service.call(bo, Reply { id: Some(reply), thread, body: body() }).await, Ok(reply));
        assert_eq!(service.call(bo, DraftReply { id: Some(kept), thread, body: body() }).await, Ok(kept));
        assert_eq!(
            service.call(bo, AnswerPoint { id: Some(answer), ..AnswerPoint::new(thread, Outcome::NotYet, body()) }).await,
            Ok(answer)
        );
        assert_eq!(service.call(bo, start(drafted, proposal, true)).await, Ok(drafted));
        assert_eq!(comments(&world, bo, proposal).await, ids);
    }
}

#[testkit::test]
async fn a_repeat_that_catches_up_with_the_first_request_adds_nothing(db: PgPool) {
    let world = World::new(db).await;
    let (proposal, id) = (world.sent_proposal().await, ThreadId(fresh_id()));
    let post = || world.service.call(&world.bo, start(id, proposal, false));
    let blocker = block_writes(&world, "comments").await;
    assert_eq!(in_order(&world, blocker, post(), post()).await, (Ok(id), Ok(id)));
    assert_eq!(comments(&world, &world.ada, proposal).await, [CommentId(id.0)]);
}

#[testkit::test]
async fn a_repeat_needs_its_passage_no_longer(db: PgPool) {
    let world = World::new(db).await;
    let (proposal, id) = (world.draft_proposal().await, ThreadId(fresh_id()));
    let seq = world.write(&world.ada, proposal, "zzz\n").await;
    let mut request = start(id, proposal, false);
    (request.thread.place, request.thread.quote) = (ThreadTarget::Offsets { seq, from: 0, to: 3 }, "zzz".into());
    world.service.call(&world.bo, request.clone()).await.unwrap();
    world.write(&world.ada, proposal, "\n").await;
    assert_eq!(world.service.call(&world.bo, request.clone()).await, Ok(id));
    assert_eq!(conflict_code(world.service.call(&world.bo, StartThread { id: None, ..request }).await), "passage-changed");
}

#[testkit::test]
async fn an_id_answers_only_to_its_writer_in_its_place(db: PgPool) {
    let world = World::new(db).await;
    let (proposal, other) = (world.sent_proposal().await, world.sent_proposal().await);
    let (service, bo, cy) = (&world.service, &world.bo, &world.cy);
    let [thread, draft, reply, elsewhere] = [(); 4].map(|()| ThreadId(fresh_id()));
    let reply_as = |id: ThreadId, thread| Reply { id: Some(CommentId(id.0)), thread, body: "Well.".into() };
    for request in [start(thread, proposal, false), start(draft, proposal, true), start(elsewhere, other, false)] {
        service.call(bo, request).await.unwrap();
    }
    service.call(bo, reply_as(reply, thread)).await.unwrap();
    for id in [thread, draft, reply] {
        for (who, proposal, thread) in [(cy, proposal, thread), (bo, other, elsewhere)] {
            assert_eq!(conflict_code(service.call(who, start(id, proposal, false)).await), "taken");
            assert_eq!(conflict_code(service.call(who, reply_as(id, thread)).await), "taken");
        }
    }
    assert_eq!(conflict_code(service.call(bo, start(reply, proposal, true)).await), "taken");
    assert_eq!(conflict_code(service.call(bo, reply_as(thread, thread)).await), "taken");
}
