//! The round trip of a point: the author answers it, and its starter checks the answer.

mod checking;
mod meetings;

use api::proposals::SendForReview;
use api::threads::{AnswerPoint, DraftReply, EditComment, ListCommentVersions, ListThreads, PublishDraft, Reply, ResolveThread};
use model::account::Caller;
use model::error::{AppError, Result};
use model::ids::{CommentId, ProposalId, ThreadId};
use model::review::Verdict;
use model::thread::{Kind, Outcome, Thread};
use sqlx::PgPool;
use testkit::world::{TEXT, World, conflict_code, invalid_field};

async fn answer(world: &World, who: &Caller, thread: ThreadId, outcome: Outcome, body: &str) -> Result<CommentId> {
    world.service.call(who, AnswerPoint::new(thread, outcome, body)).await
}

async fn seen_by(world: &World, who: &Caller, proposal: ProposalId, thread: ThreadId) -> Thread {
    world.service.call(who, ListThreads { proposal }).await.unwrap().into_iter().find(|one| one.id == thread).unwrap()
}

/// Sends as Ada, and asks no one anew.
async fn send(world: &World, proposal: ProposalId) -> i32 {
    let request = SendForReview::new(proposal, vec![]);
    world.service.call(&world.ada, request).await.unwrap()
}

#[testkit::test]
async fn answers_stay_private_until_they_go_out_with_the_revision_as_one_notification(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let done = world.start_thread(&world.bo, proposal, "twice", Kind::Blocking).await;
    let declined = world.start_thread(&world.bo, proposal, "One table", Kind::Question).await;
    let other = world.start_thread(&world.cy, proposal, "entries", Kind::Question).await;
    world.review(&world.bo, proposal, 1, Verdict::RequestChanges).await.unwrap();
    answer(&world, &world.ada, done, Outcome::WontDo, "No.").await.unwrap();
    answer(&world, &world.ada, done, Outcome::Done, " ").await.unwrap();
    answer(&world, &world.ada, declined, Outcome::WontDo, "Too costly, @Bo.").await.unwrap();
    world.service.call(&world.ada, DraftReply { id: None, thread: other, body: "All of them.".into() }).await.unwrap();
    assert_eq!(seen_by(&world, &world.ada, proposal, done).await.drafted_outcome(), Some(Outcome::Done));
    assert_eq!(seen_by(&world, &world.bo, proposal, done).await.comments.len(), 1);

    world.write(&world.ada, proposal, &TEXT.replace("twice", "once")).await;
    assert_eq!(send(&world, proposal).await, 2);
    let thread = seen_by(&world, &world.bo, proposal, done).await;
    let said: Vec<_> = thread.comments.iter().map(|comment| (comment.outcome, comment.body.as_str())).collect();
    assert_eq!((said, thread.yours), (vec![(None, "Why?"), (Some(Outcome::Done), "")], true));
    assert_eq!(world.your_turn(&world.bo).await, ["Ada answered 2 of your comments and asked you to review revision 2"]);
    assert_eq!(world.your_turn(&world.cy).await, ["Ada answered one of your comments"]);
    assert!(world.your_turn(&world.ada).await.is_empty());
}

#[testkit::test]
async fn answers_to_an_unchanged_text_wait_in_the_inbox_until_they_are_checked(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let threads = [
        world.start_thread(&world.bo, proposal, "twice", Kind::Nit).await,
        world.start_thread(&world.bo, proposal, "One", Kind::Nit).await,
    ];
    world.review(&world.bo, proposal, 1, Verdict::RequestChanges).await.unwrap();
    for thread in threads {
        answer(&world, &world.ada, thread, Outcome::WontDo, "It is right.").await.unwrap();
    }
    assert_eq!(send(&world, proposal).await, 1);
    let rows = world.turn_rows(&world.bo).await;
    assert!(rows[0].link.ends_with("/designs/1/review"), "{rows:?}");
    for thread in threads {
        assert_eq!(world.your_turn(&world.bo).await, ["Ada answered 2 of your comments"]);
        world.service.call(&world.bo, ResolveThread { thread, resolved: true }).await.unwrap();
    }
    assert!(world.your_turn(&world.bo).await.is_empty());
}

#[testkit::test]
async fn each_outcome_has_its_own_conditions(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    assert_eq!(invalid_field(answer(&world, &world.ada, thread, Outcome::WontDo, "").await), "body");
    for blank in ["", " \n"] {
        assert_eq!(invalid_field(answer(&world, &world.bo, thread, Outcome::NotYet, blank).await), "body");
    }
    let comment = answer(&world, &world.bo, thread, Outcome::NotYet, "Still twice.").await.unwrap();
    assert_eq!(invalid_field(world.service.call(&world.bo, EditComment { comment, body: String::new() }).await), "body");
    for (who, outcome) in [(&world.bo, Outcome::Done), (&world.ada, Outcome::NotYet)] {
        assert!(matches!(answer(&world, who, thread, outcome, "See the text.").await, Err(AppError::Forbidden(_))));
    }
    let suggestion = world.suggest(proposal, "One table", "Two tables").await;
    assert_eq!(conflict_code(answer(&world, &world.ada, suggestion, Outcome::Done, "").await), "undecided");
    world.service.call(&world.ada, ResolveThread { thread, resolved: true }).await.unwrap();
    assert_eq!(conflict_code(answer(&world, &world.ada, thread, Outcome::Done, "").await), "resolved");
}

#[testkit::test]
async fn an_answer_is_edited_before_and_after_it_is_posted_and_is_stored_with_words(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    let comment = answer(&world, &world.ada, thread, Outcome::Done, "Fixed.").await.unwrap();
    let edit = async |body: &str| {
        world.service.call(&world.ada, EditComment { comment, body: body.into() }).await.unwrap();
        let last = seen_by(&world, &world.ada, proposal, thread).await.comments.pop().unwrap();
        assert_eq!((last.outcome, last.body.as_str()), (Some(Outcome::Done), body));
    };
    edit("").await;
    world.end_turns(&world.bo).await;
    world.service.call(&world.ada, PublishDraft { thread: ThreadId(comment.0) }).await.unwrap();
    assert_eq!(world.your_turn(&world.bo).await, ["Ada answered the comment on “twice”"]);
    edit("See the table.").await;
    edit("").await;
    let versions = world.service.call(&world.bo, ListCommentVersions { comment }).await.unwrap();
    assert_eq!(versions.last().unwrap().html.trim(), "<p>Done</p>", "a version without words shows its outcome");
}

#[testkit::test]
async fn a_reply_passes_the_turn_with_one_notification(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    for (who, answered) in [(&world.cy, false), (&world.ada, true), (&world.cy, true), (&world.bo, false)] {
        world.service.call(who, Reply { id: None, thread, body: "Well.".into() }).await.unwrap();
        assert_eq!(seen_by(&world, &world.bo, proposal, thread).await.yours, answered, "{}", who.name);
    }
    assert_eq!(world.your_turn(&world.ada).await, ["Bo replied on “twice”"]);
}
