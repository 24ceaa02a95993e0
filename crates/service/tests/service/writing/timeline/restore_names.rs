//! A restore asks before it removes colleagues' changes, and tells them afterwards.

use api::proposals::GetProposal;
use api::suggestions::AcceptSuggestion;
use api::timelines::RestoreText;
use model::account::Caller;
use model::ids::ProposalId;
use model::revision::ComparisonSide;
use model::sentence::list_names;
use model::timeline::RecentRestore;
use platform::clock::Clock;
use rooms::{ServerEdit, TextChange};
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World, wait_for_blocked_queries};

use super::count_restores;

/// Lets Ada restore revision 1, and returns whom she must name first.
async fn restore(world: &World, proposal: ProposalId, named: &[&Caller]) -> String {
    let named = Some(named.iter().map(|who| Some(who.account)).collect());
    let result = world.service.call(&world.ada, RestoreText { proposal, text: ComparisonSide::Revision(1), named }).await.unwrap();
    assert_eq!(result.before.is_some(), result.editors_to_confirm.is_empty());
    list_names(&result.editors_to_confirm)
}

async fn add(world: &World, who: &Caller, proposal: ProposalId) {
    world.write(who, proposal, &format!("{}By {}.\n", world.text(proposal).await, who.name)).await;
}

async fn notice(world: &World, who: &Caller) -> Option<RecentRestore> {
    world.service.call(who, GetProposal { team: SLUG.into(), design: 1, number: 1 }).await.unwrap().restore
}

#[testkit::test]
async fn everybody_who_has_edited_since_must_be_named_and_is_told(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    add(&world, &world.ada, proposal).await;
    add(&world, &world.di, proposal).await;
    assert_eq!(restore(&world, proposal, &[]).await, "Di");
    add(&world, &world.cy, proposal).await;
    assert_eq!(restore(&world, proposal, &[&world.di]).await, "Cy and Di");
    assert_eq!((count_restores(&world).await, notice(&world, &world.di).await), ((0, 0), None));

    add(&world, &world.di, proposal).await;
    let written = world.text(proposal).await;
    assert_eq!(restore(&world, proposal, &[&world.cy, &world.di]).await, "");
    assert_eq!(world.text(proposal).await, TEXT);
    let told = notice(&world, &world.di).await.unwrap();
    assert_eq!(told.sentence, "Ada restored the text to revision 1. That removed the changes that you had made since.");
    assert_eq!(world.service.read_side(&world.di, proposal, told.before).await.unwrap(), written);
    assert!(!notice(&world, &world.vi).await.unwrap().affects_caller);
    assert_eq!(notice(&world, &world.ada).await, None);
}

#[testkit::test]
async fn changes_that_were_removed_count_only_if_they_have_come_back(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    add(&world, &world.di, proposal).await;
    assert_eq!(restore(&world, proposal, &[&world.di]).await, "");
    let with_di = notice(&world, &world.di).await.unwrap().before;
    add(&world, &world.ada, proposal).await;
    assert_eq!(restore(&world, proposal, &[]).await, "");

    world.service.call(&world.ada, RestoreText::new(proposal, with_di)).await.unwrap();
    assert_eq!(restore(&world, proposal, &[]).await, "Di");
}

#[testkit::test]
async fn the_author_of_an_accepted_suggestion_is_named(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let thread = world.suggest(proposal, "twice", "once").await;
    world.service.call(&world.ada, AcceptSuggestion { thread, edition: 1 }).await.unwrap();
    assert_eq!(restore(&world, proposal, &[]).await, "Bo");
}

#[testkit::test]
async fn an_edit_that_commits_during_the_request_stops_the_restore(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    add(&world, &world.ada, proposal).await;
    // The restore waits for this lock after its first check of the names.
    let mut lock = world.db.begin().await.unwrap();
    sqlx::query("select from designs for update").execute(&mut *lock).await.unwrap();
    let typing = async {
        wait_for_blocked_queries(&world.db, 1).await;
        let other_process = testkit::world::service(&world.db, Clock::system());
        let change = TextChange::Text(format!("{TEXT}By Ada.\nBy Di.\n"));
        other_process.rooms().edit(proposal, ServerEdit { account: Some(world.di.account), cause: None, change }).await.unwrap();
        lock.rollback().await.unwrap();
    };
    let (names, ()) = tokio::join!(restore(&world, proposal, &[]), typing);
    assert_eq!(names, "Di");
    assert!(world.text(proposal).await.ends_with("By Ada.\nBy Di.\n"));
}
