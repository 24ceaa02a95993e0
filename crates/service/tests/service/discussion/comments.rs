//! Reactions and the edit history of comments: permissions, limits and notifications.

use api::proposals::MergeProposal;
use api::threads::{EditComment, ListCommentVersions, ListThreads, React};
use bus::Hint;
use model::account::Caller;
use model::error::Result;
use model::ids::{CommentId, ProposalId};
use model::reaction::{Reaction, ReactionSummary};
use model::review::Verdict;
use model::thread::{Comment, Kind};
use sqlx::PgPool;
use testkit::world::{World, conflict_code, create_member};
use time::OffsetDateTime;

/// Creates Ada's draft with Bo's question "Why?".
async fn draft_with_question(world: &World) -> (ProposalId, CommentId) {
    let proposal = world.draft_proposal().await;
    world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    (proposal, first_comment(world, &world.vi, proposal).await.id)
}

/// Returns the first comment as a person sees it.
async fn first_comment(world: &World, who: &Caller, proposal: ProposalId) -> Comment {
    world.service.call(who, ListThreads { proposal }).await.unwrap().remove(0).comments.remove(0)
}

fn reacted(reaction: Reaction, count: u32, who: &str, mine: bool) -> ReactionSummary {
    ReactionSummary { reaction, count, who: who.into(), mine }
}

#[testkit::test]
async fn a_reaction_counts_once_per_person_and_kind_and_can_be_removed(db: PgPool) {
    let world = World::new(db).await;
    let (proposal, comment) = draft_with_question(&world).await;
    for (who, reaction) in
        [(&world.ada, Reaction::Heart), (&world.bo, Reaction::ThumbsUp), (&world.ada, Reaction::ThumbsUp), (&world.ada, Reaction::ThumbsUp)]
    {
        world.service.call(who, React { comment, reaction, on: true }).await.unwrap();
    }
    let expected = [reacted(Reaction::ThumbsUp, 2, "Bo and Ada", true), reacted(Reaction::Heart, 1, "Ada", true)];
    assert_eq!(first_comment(&world, &world.ada, proposal).await.reactions, expected);
    let seen = [reacted(Reaction::ThumbsUp, 2, "Bo and Ada", false), reacted(Reaction::Heart, 1, "Ada", false)];
    assert_eq!(first_comment(&world, &world.vi, proposal).await.reactions, seen);
    for _ in 0..2 {
        world.service.call(&world.ada, React { comment, reaction: Reaction::ThumbsUp, on: false }).await.unwrap();
    }
    let left = [reacted(Reaction::ThumbsUp, 1, "Bo", false), reacted(Reaction::Heart, 1, "Ada", true)];
    assert_eq!(first_comment(&world, &world.ada, proposal).await.reactions, left);
}

#[testkit::test]
async fn concurrent_identical_reactions_count_once(db: PgPool) {
    let world = World::new(db).await;
    let (proposal, comment) = draft_with_question(&world).await;
    let press = || world.service.call(&world.ada, React { comment, reaction: Reaction::Party, on: true });
    let all = tokio::join!(press(), press(), press(), press());
    assert_eq!(all, (Ok(()), Ok(()), Ok(()), Ok(())));
    assert_eq!(first_comment(&world, &world.ada, proposal).await.reactions, [reacted(Reaction::Party, 1, "Ada", true)]);
    // A unique constraint also stops writes that bypass the use case.
    let again = "insert into reactions (comment, account, kind, at) select comment, account, kind, now() from reactions";
    let refused = sqlx::query(again).execute(&world.db).await.unwrap_err();
    assert!(refused.as_database_error().is_some_and(sqlx::error::DatabaseError::is_unique_violation), "{refused}");
}

#[testkit::test]
async fn a_reaction_names_the_first_people_and_counts_the_rest(db: PgPool) {
    let world = World::new(db).await;
    let (proposal, comment) = draft_with_question(&world).await;
    for number in 1..=12 {
        let who = create_member(&world.db, world.team, &format!("P{number}"), "commenter").await;
        world.service.call(&who, React { comment, reaction: Reaction::Eyes, on: true }).await.unwrap();
    }
    let reactions = first_comment(&world, &world.bo, proposal).await.reactions;
    assert_eq!(reactions, [reacted(Reaction::Eyes, 12, "P1, P2, P3, P4, P5, P6, P7, P8, P9, P10 and 2 others", false)]);
}

fn status<T>(answer: Result<T>) -> u16 {
    answer.map_or_else(|error| error.status(), |_| 200)
}

/// Outsiders get 404, insufficient roles 403, and everyone else 200.
#[testkit::test]
async fn a_viewer_sees_reactions_and_earlier_versions_but_cannot_react(db: PgPool) {
    let world = World::new(db).await;
    let (_, comment) = draft_with_question(&world).await;
    for (who, read, write) in
        [(&world.eve, 404, 404), (&world.vi, 200, 403), (&world.bo, 200, 200), (&world.cy, 200, 200), (&world.di, 200, 200)]
    {
        let (service, name) = (&world.service, &who.name);
        assert_eq!(status(service.call(who, React { comment, reaction: Reaction::Heart, on: true }).await), write, "react by {name}");
        assert_eq!(status(service.call(who, React { comment, reaction: Reaction::Heart, on: false }).await), write, "take back by {name}");
        assert_eq!(status(service.call(who, ListCommentVersions { comment }).await), read, "wordings for {name}");
    }
}

#[testkit::test]
async fn a_reaction_affects_neither_the_gate_nor_inboxes(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    let comment = first_comment(&world, &world.bo, proposal).await.id;
    let changed = async || sqlx::query_scalar::<_, OffsetDateTime>("select changed_at from designs").fetch_one(&world.db).await.unwrap();
    let last = changed().await;
    let before = (world.unmet_requirements(proposal).await, world.your_turn(&world.ada).await, world.your_turn(&world.bo).await);
    world.service.call(&world.bo, React { comment, reaction: Reaction::ThumbsUp, on: true }).await.unwrap();
    world.service.call(&world.ada, React { comment, reaction: Reaction::ThumbsUp, on: true }).await.unwrap();
    let after = (world.unmet_requirements(proposal).await, world.your_turn(&world.ada).await, world.your_turn(&world.bo).await);
    assert_eq!(before, after);
    assert_eq!(changed().await, last, "lists stay in their order");
    assert!(!before.0.is_empty(), "an approval is missing, before and after");
}

#[testkit::test]
async fn a_reaction_is_broadcast_to_open_pages(db: PgPool) {
    let world = World::new(db).await;
    let (proposal, comment) = draft_with_question(&world).await;
    let mut heard = world.service.bus().subscribe();
    world.service.call(&world.ada, React { comment, reaction: Reaction::ThumbsUp, on: true }).await.unwrap();
    // The database may still be sending hints about new members.
    let told: Vec<_> = std::iter::from_fn(|| heard.try_recv().ok()).filter(|hint| !matches!(hint, Hint::Access { .. })).collect();
    assert_eq!(told, [Hint::Threads { team: world.team, id: proposal }]);
}

#[testkit::test]
async fn reactions_are_still_allowed_after_the_merge(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    let comment = first_comment(&world, &world.bo, proposal).await.id;
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    world.service.call(&world.ada, React { comment, reaction: Reaction::Heart, on: true }).await.unwrap();
    assert_eq!(first_comment(&world, &world.bo, proposal).await.reactions, [reacted(Reaction::Heart, 1, "Ada", false)]);
}

#[testkit::test]
async fn every_version_of_a_comment_is_stored_with_its_time_and_compared_with_the_previous(db: PgPool) {
    let world = World::new(db).await;
    let (proposal, comment) = draft_with_question(&world).await;
    assert_eq!(first_comment(&world, &world.vi, proposal).await.edited, None);
    for words in ["Why twice?", "Why *only* twice?"] {
        world.service.call(&world.bo, EditComment { comment, body: words.into() }).await.unwrap();
    }
    let shown = first_comment(&world, &world.vi, proposal).await;
    let wordings = world.service.call(&world.vi, ListCommentVersions { comment }).await.unwrap();
    let html: Vec<&str> = wordings.iter().map(|wording| wording.html.trim()).collect();
    assert_eq!(html[2], "<p>Why?</p>");
    assert!(html[1].starts_with("<p>Why") && html[1].contains("<ins") && html[1].contains("twice"), "{}", html[1]);
    assert!(html[0].contains("<em>") && html[0].contains("<ins") && html[0].contains("only"), "{}", html[0]);
    assert!(html.iter().all(|html| !html.contains(" id=")), "several are on one page: {html:?}");
    assert_eq!((wordings[0].at, wordings[2].at), (shown.edited.unwrap(), shown.at));
    assert!(wordings[0].at > wordings[1].at && wordings[1].at > wordings[2].at);
}

#[testkit::test]
async fn saving_an_unchanged_comment_is_not_an_edit(db: PgPool) {
    let world = World::new(db).await;
    let (proposal, comment) = draft_with_question(&world).await;
    world.service.call(&world.bo, EditComment { comment, body: " Why?\n".into() }).await.unwrap();
    assert_eq!(first_comment(&world, &world.bo, proposal).await.edited, None);
    assert_eq!(world.service.call(&world.bo, ListCommentVersions { comment }).await.unwrap().len(), 1);
}

#[testkit::test]
async fn concurrent_edits_are_all_stored_and_their_number_is_limited(db: PgPool) {
    let world = World::new(db).await;
    let (_, comment) = draft_with_question(&world).await;
    let edit = |words: &'static str| world.service.call(&world.bo, EditComment { comment, body: words.into() });
    let all = tokio::join!(edit("One."), edit("Two."), edit("Three."));
    assert_eq!(all, (Ok(()), Ok(()), Ok(())));
    assert_eq!(world.service.call(&world.bo, ListCommentVersions { comment }).await.unwrap().len(), 4);
    let fill = "insert into earlier_wordings (comment, nth, body, written_at) select $1, n, 'x', now() from generate_series(4, 100) n";
    sqlx::query(fill).bind(comment.0).execute(&world.db).await.unwrap();
    assert_eq!(conflict_code(edit("Once more.").await), "too-many-edits");
}
