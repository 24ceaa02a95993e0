//! Being built belongs to a version, and a difference goes back to the approvers.

use api::designs::GetHistory;
use api::home::GetHome;
use api::proposals::{GetMergeChoices, MergeProposal, SendForReview};
use api::standing::{MarkBuilt, ReportDifference};
use model::design::DesignState;
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World, conflict_code, invalid_field};

use super::ending::{accept, set_state, take_emails};
use super::{amend, approved_change, merge, standing};

async fn last_event(world: &World) -> String {
    world.service.call(&world.vi, GetHistory { team: SLUG.into(), number: 1, after: None }).await.unwrap().items.remove(0).what
}

#[testkit::test]
async fn yes_tells_the_approvers_on_home_without_an_email(db: PgPool) {
    let world = World::new(db).await;
    accept(&world, "We retry.").await;
    // Home also has the five newest decisions, and those of the last weeks in which somebody took part.
    for _ in 0..5 {
        accept(&world, "Something else.").await;
    }
    let world = world.at(world.service.clock().now() + time::Duration::days(60));
    take_emails(&world, &world.bo).await;
    let mark = |version| world.service.call(&world.cy, MarkBuilt { team: SLUG.into(), number: 1, version });
    assert_eq!(conflict_code(mark(2).await), "base-moved");
    mark(1).await.unwrap();
    assert_eq!(conflict_code(mark(1).await), "no-such-step");
    let first = async |who| world.service.call(who, GetHome { all_teams: false, rows: 0 }).await.unwrap().rows.remove(0);
    let row = first(&world.bo).await;
    assert_eq!((row.sentence.as_str(), row.stage.label()), ("Built as approved. We retry.", "Implemented"));
    assert_eq!(first(&world.vi).await.sentence, "Something else.");
    assert_eq!(take_emails(&world, &world.bo).await, Vec::<String>::new());
}

#[testkit::test]
async fn no_starts_an_amendment_that_goes_to_the_approvers(db: PgPool) {
    let world = World::new(db).await;
    accept(&world, "We retry for a week.").await;
    let report = |why: &str| world.service.call(&world.cy, ReportDifference { team: SLUG.into(), number: 1, why: why.into() });
    assert_eq!(invalid_field(report(" ").await), "why");
    let (proposal, _) = report("We retry for one day.").await.unwrap();
    assert!(world.your_turn(&world.bo).await.is_empty(), "a draft asks for no review");
    assert!(world.service.call(&world.cy, GetMergeChoices { proposal }).await.unwrap().asks_built);
    world.write(&world.cy, proposal, &format!("{TEXT}\nOne day.\n")).await;
    world.service.call(&world.cy, SendForReview::new(proposal, Vec::new())).await.unwrap();
    assert_eq!(world.your_turn(&world.bo).await, ["Cy asked you to review revision 1"]);
    world.review(&world.bo, proposal, 1, model::review::Verdict::Approve).await.unwrap();
    world.service.call(&world.cy, MergeProposal { built: true, ..MergeProposal::new(proposal, 1) }).await.unwrap();
    let today = standing(&world, &world.vi).await.standing;
    assert_eq!((today.stage().label(), today.words.unwrap().text.as_str()), ("Implemented", "We retry for one day."));
    assert_eq!(last_event(&world).await, "merged revision 1 of “As built” as amendment v2, and said that it is built too");
}

#[testkit::test]
async fn an_amendment_that_is_not_built_says_so_in_the_history(db: PgPool) {
    let world = World::new(db).await;
    accept(&world, "We retry.").await;
    let proposal = approved_change(&world, "One word").await;
    let asks = async || world.service.call(&world.ada, GetMergeChoices { proposal }).await.unwrap().asks_built;
    assert!(!asks().await);
    set_state(&world, 1, DesignState::Implemented, None, "").await;
    assert!(asks().await);
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    assert!(last_event(&world).await.ends_with("v2. It is not marked as built, so the design is accepted instead of implemented"));
    let today = standing(&world, &world.vi).await.standing;
    assert!(today.state == DesignState::Accepted && today.say_built().unwrap().ends_with("One later amendment is not built yet."));
}

#[testkit::test]
async fn a_design_that_came_as_implemented_keeps_its_built_version(db: PgPool) {
    let world = World::new(db).await;
    accept(&world, "We retry.").await;
    sqlx::query("update designs set state = 'implemented'").execute(&world.db).await.unwrap();
    amend(&world, "One word", "", &[]).await;
    let said = standing(&world, &world.vi).await.standing.say_built();
    assert_eq!(said.as_deref(), Some("Built as of version 1. One later amendment is not built yet."));
}

#[testkit::test]
async fn the_upgrade_finds_the_built_version_in_the_history(db: PgPool) {
    let world = World::new(db).await;
    accept(&world, "We retry.").await;
    accept(&world, "We sign.").await;
    for number in [1, 2] {
        set_state(&world, number, DesignState::Implemented, None, "").await;
    }
    set_state(&world, 2, DesignState::Accepted, None, "Not built after all.").await;
    world.service.call(&world.di, merge(approved_change(&world, "Wait").await, "It waits.", &[])).await.unwrap();
    // Earlier releases did not record that a merge made the design accepted again.
    let forget = "
        delete from history using designs where designs.id = design and number = 1 and verb = 'became' and detail ->> 'state' = 'accepted';
        update designs set built_version = null, built_at = null";
    sqlx::raw_sql(forget).execute(&world.db).await.unwrap();
    for state in [DesignState::Withdrawn, DesignState::Accepted] {
        set_state(&world, 1, state, None, "Plans change.").await;
    }

    let migration = include_str!("../../../../../../migrations/0089_standing.sql");
    let backfill = migration.split(";\n").find(|statement| statement.contains("\nupdate designs\n")).unwrap();
    sqlx::raw_sql(backfill).execute(&world.db).await.unwrap();
    let built: Vec<Option<i32>> =
        sqlx::query_scalar("select built_version from designs order by number").fetch_all(&world.db).await.unwrap();
    assert_eq!(built, [Some(1), None]);
}

#[testkit::test]
async fn a_reinstated_design_is_built_as_it_was(db: PgPool) {
    let world = World::new(db).await;
    accept(&world, "We retry.").await;
    set_state(&world, 1, DesignState::Implemented, None, "").await;
    let built = standing(&world, &world.vi).await.standing.built;
    set_state(&world, 1, DesignState::Withdrawn, None, "Too costly.").await;
    set_state(&world, 1, DesignState::Implemented, None, "A mistake.").await;
    assert_eq!((standing(&world, &world.vi).await.standing.built, last_event(&world).await.as_str()), (built, "reinstated it: A mistake."));
}
