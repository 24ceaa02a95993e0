//! Whose turn it is in a thread after it is answered, asked again or assigned.

use api::threads::{AnswerPoint, AssignThread, ListThreads, PublishDraft, ResolveThread};
use model::account::Caller;
use model::error::{AppError, Result};
use model::ids::{AccountId, ProposalId, ThreadId};
use model::thread::{Kind, Outcome};
use sqlx::PgPool;
use testkit::world::{World, conflict_code, invalid_field};

/// Counts the threads in which it is a person's turn, as the page lists them.
async fn count_turns(world: &World, who: &Caller, proposal: ProposalId) -> usize {
    world.service.call(who, ListThreads { proposal }).await.unwrap().iter().filter(|thread| thread.yours).count()
}

/// Says Done or Not yet, and posts that at once.
async fn answer(world: &World, who: &Caller, thread: ThreadId, outcome: Outcome) -> Result<()> {
    let draft = world.service.call(who, AnswerPoint::new(thread, outcome, "See the text.")).await?;
    world.service.call(who, PublishDraft { thread: ThreadId(draft.0) }).await
}

#[testkit::test]
async fn an_answered_thread_waits_for_its_author_until_they_resolve_it(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    assert_eq!((count_turns(&world, &world.ada, proposal).await, count_turns(&world, &world.bo, proposal).await), (1, 0));
    assert!(matches!(answer(&world, &world.bo, thread, Outcome::Done).await, Err(AppError::Forbidden(_))));

    answer(&world, &world.ada, thread, Outcome::Done).await.unwrap();
    assert_eq!((count_turns(&world, &world.ada, proposal).await, count_turns(&world, &world.bo, proposal).await), (0, 1));
    assert_eq!(
        (world.your_turn(&world.ada).await, world.your_turn(&world.bo).await),
        (vec![], vec!["Ada answered the comment on “twice”".into()])
    );

    answer(&world, &world.bo, thread, Outcome::NotYet).await.unwrap();
    assert_eq!(
        (world.your_turn(&world.ada).await, world.your_turn(&world.bo).await),
        (vec!["Bo asked for another answer on “twice”".into()], vec![])
    );

    answer(&world, &world.ada, thread, Outcome::Done).await.unwrap();
    world.service.call(&world.bo, ResolveThread { thread, resolved: true }).await.unwrap();
    assert_eq!((world.your_turn(&world.ada).await, world.your_turn(&world.bo).await), (vec![], vec![]));
    assert_eq!(conflict_code(answer(&world, &world.ada, thread, Outcome::Done).await), "resolved");
    world.service.call(&world.bo, ResolveThread { thread, resolved: false }).await.unwrap();
    assert_eq!(count_turns(&world, &world.ada, proposal).await, 1, "it is to be answered anew");
}

#[testkit::test]
async fn an_assigned_thread_is_only_the_assignees_turn(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    let assign = async |who: &Caller, to: Option<AccountId>| world.service.call(who, AssignThread { thread, to }).await;
    assert!(matches!(assign(&world.bo, None).await, Err(AppError::Forbidden(_))));
    for nobody in [&world.vi, &world.eve] {
        assert_eq!(invalid_field(assign(&world.ada, Some(nobody.account)).await), "to");
    }

    assign(&world.ada, Some(world.cy.account)).await.unwrap();
    assert_eq!((count_turns(&world, &world.ada, proposal).await, count_turns(&world, &world.cy, proposal).await), (0, 1));
    assert_eq!(
        (world.your_turn(&world.ada).await, world.your_turn(&world.cy).await),
        (vec![], vec!["Ada asked for a follow-up on “twice”".into()])
    );
    answer(&world, &world.cy, thread, Outcome::Done).await.unwrap();
    assert_eq!(world.your_turn(&world.bo).await, ["Cy answered the comment on “twice”"]);

    answer(&world, &world.bo, thread, Outcome::NotYet).await.unwrap();
    assert_eq!(world.your_turn(&world.cy).await, ["Bo asked for another answer on “twice”"]);
    sqlx::query("delete from members where account = $1").bind(world.cy.account.0).execute(&world.db).await.unwrap();
    assert_eq!(count_turns(&world, &world.ada, proposal).await, 1, "whoever has left answers nothing");
}
