//! A design's lifecycle after its merge, and the status reported to pipelines that wait for it.

use api::designs::{ChangeDesignState, CreateProposal, GetClearance, GetDecision, GetDesign, GetHistory, SetReviewBy};
use api::proposals::MergeProposal;
use model::account::Caller;
use model::design::{DesignFilter, DesignState};
use model::error::{AppError, Result};
use model::lifecycle::RelatedDesign;
use serde_json::json;
use sqlx::PgPool;
use testkit::lists::list_designs;
use testkit::world::{SLUG, World, conflict_code, invalid_field, read};

/// Changes a design's state.
async fn change_state(world: &World, who: &Caller, number: i32, to: DesignState, successor: Option<i32>) -> Result<()> {
    let step = ChangeDesignState { team: SLUG.into(), number, state: to, successor, reason: "One ledger is enough.".into() };
    world.service.call(who, step).await
}

/// Creates a world with this many accepted designs.
async fn world_with_accepted_designs(db: PgPool, designs: i32) -> World {
    let world = World::new(db).await;
    for _ in 0..designs {
        let proposal = world.approved_proposal().await;
        world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    }
    world
}

async fn obstacle(world: &World, number: i32) -> Option<String> {
    world.service.call(&world.vi, GetClearance { team: SLUG.into(), number, version: None, proposal: None }).await.unwrap().blocker()
}

#[testkit::test]
async fn a_superseded_design_and_its_successor_link_to_each_other(db: PgPool) {
    let world = world_with_accepted_designs(db, 2).await;
    change_state(&world, &world.ada, 1, DesignState::Superseded, Some(2)).await.unwrap();
    let (old, new) = (
        world.service.call(&world.vi, GetDesign { team: SLUG.into(), number: 1 }).await.unwrap(),
        world.service.call(&world.vi, GetDesign { team: SLUG.into(), number: 2 }).await.unwrap(),
    );
    let related = |number| RelatedDesign { number, title: "Ledger".into() };
    assert_eq!((old.state, old.life.successor), (DesignState::Superseded, Some(related(2))));
    assert_eq!(new.life.replaced, [related(1)]);
    assert_eq!(obstacle(&world, 1).await.as_deref(), Some("It was superseded by D-2, Ledger."));
    assert_eq!(obstacle(&world, 2).await, None);
    let history = world.service.call(&world.vi, GetHistory { team: SLUG.into(), number: 1, after: None }).await.unwrap().items;
    assert_eq!(history[0].what, "marked it as superseded by D-2: One ledger is enough.");
    assert_eq!(
        world.service.call(&world.vi, GetDecision { team: SLUG.into(), number: 1, version: 1 }).await.unwrap().life.successor,
        Some(related(2))
    );
    // Two designs cannot supersede each other.
    assert_eq!(invalid_field(change_state(&world, &world.ada, 2, DesignState::Superseded, Some(1)).await), "successor");
}

#[testkit::test]
async fn a_withdrawn_design_cannot_change_until_an_admin_restores_it(db: PgPool) {
    let world = world_with_accepted_designs(db, 1).await;
    let (open, _) = world
        .service
        .call(&world.ada, CreateProposal { team: SLUG.into(), number: 1, title: "Shorter".into(), why: String::new() })
        .await
        .unwrap();
    world.write(&world.ada, open, "# Ledger\n\nShort.\n").await;
    world.send(open).await.unwrap();
    world.review(&world.bo, open, 1, model::review::Verdict::Approve).await.unwrap();
    change_state(&world, &world.ada, 1, DesignState::Withdrawn, None).await.unwrap();
    assert_eq!(conflict_code(world.service.call(&world.ada, MergeProposal::new(open, 1)).await), "design-over");
    assert_eq!(
        conflict_code(
            world
                .service
                .call(&world.ada, CreateProposal { team: SLUG.into(), number: 1, title: "Again".into(), why: String::new() })
                .await
        ),
        "design-over"
    );
    assert!(matches!(change_state(&world, &world.ada, 1, DesignState::Accepted, None).await, Err(AppError::Forbidden(_))));
    change_state(&world, &world.di, 1, DesignState::Accepted, None).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(open, 1)).await.unwrap();
    assert!(
        world
            .service
            .call(&world.vi, GetDecision { team: SLUG.into(), number: 1, version: 2 })
            .await
            .unwrap()
            .changes
            .is_some_and(|html| html.contains("<ins"))
    );
}

#[testkit::test]
async fn invalid_transitions_and_successors_are_refused(db: PgPool) {
    let world = world_with_accepted_designs(db, 1).await;
    world.draft_proposal().await;
    assert_eq!(conflict_code(change_state(&world, &world.ada, 2, DesignState::Implemented, None).await), "no-such-step");
    assert_eq!(conflict_code(change_state(&world, &world.di, 2, DesignState::Accepted, None).await), "no-such-step");
    for successor in [None, Some(1), Some(2), Some(9)] {
        assert_eq!(
            invalid_field(change_state(&world, &world.ada, 1, DesignState::Superseded, successor).await),
            "successor",
            "{successor:?}"
        );
    }
    let silent = |state| ChangeDesignState { team: SLUG.into(), number: 1, state, successor: None, reason: " ".into() };
    assert_eq!(invalid_field(world.service.call(&world.ada, silent(DesignState::Withdrawn)).await), "reason");
    assert!(matches!(change_state(&world, &world.bo, 1, DesignState::Implemented, None).await, Err(AppError::Forbidden(_))));
    world.service.call(&world.ada, silent(DesignState::Implemented)).await.unwrap();
    assert_eq!(obstacle(&world, 1).await, None);
}

#[testkit::test]
async fn a_review_date_uses_the_teams_time_zone_and_overdue_designs_are_listed(db: PgPool) {
    let world = world_with_accepted_designs(db, 2).await;
    let overdue = || async {
        let filter = DesignFilter { overdue: true, ..DesignFilter::default() };
        let listed = list_designs(&world.service, &world.vi, SLUG, filter.clone()).await.unwrap().items;
        let found = list_designs(&world.service, &world.vi, SLUG, DesignFilter { search: "ledger".into(), ..filter }).await.unwrap().items;
        assert_eq!(listed, found.into_iter().map(|line| model::design::DesignSummary { hits: Vec::new(), ..line }).collect::<Vec<_>>());
        listed.into_iter().map(|line| (line.number, line.overdue)).collect::<Vec<_>>()
    };
    world
        .service
        .call(&world.ada, SetReviewBy { team: SLUG.into(), number: 1, date: Some(time::macros::date!(2999 - 01 - 31)) })
        .await
        .unwrap();
    assert_eq!((overdue().await, obstacle(&world, 1).await), (vec![], None));
    // Whether the day has passed depends on the team's time zone.
    sqlx::raw_sql("update designs set review_by = (now() at time zone 'UTC')::date - 1 where number = 1").execute(&world.db).await.unwrap();
    assert_eq!(overdue().await, [(1, true)]);
    assert!(obstacle(&world, 1).await.is_some_and(|why| why.starts_with("It was due for another review by ")));
    for (zone, day, late) in [
        ("Pacific/Kiritimati", "(now() at time zone 'Pacific/Kiritimati')::date - 1", true),
        ("Etc/GMT+12", "(now() at time zone 'Etc/GMT+12')::date", false),
    ] {
        let set =
            format!("update teams set time_zone = '{zone}' where slug = 'payments'; update designs set review_by = {day} where number = 1");
        sqlx::raw_sql(sqlx::AssertSqlSafe(set)).execute(&world.db).await.unwrap();
        assert_eq!(!overdue().await.is_empty(), late, "{zone}");
    }
    assert_eq!(invalid_field(read::<SetReviewBy>(json!({ "team": SLUG, "number": 1, "date": "31.1.2027" })).map(drop)), "review_by");
    world.service.call(&world.ada, SetReviewBy { team: SLUG.into(), number: 1, date: None }).await.unwrap();
    assert_eq!(world.service.call(&world.vi, GetDesign { team: SLUG.into(), number: 1 }).await.unwrap().life.review_by, None);
    world.draft_proposal().await;
    assert_eq!(
        conflict_code(
            world
                .service
                .call(&world.ada, SetReviewBy { team: SLUG.into(), number: 3, date: Some(time::macros::date!(2999 - 01 - 31)) })
                .await
        ),
        "not-accepted"
    );
}

#[testkit::test]
async fn a_pipeline_sees_open_proposals_and_their_gates(db: PgPool) {
    let world = World::new(db).await;
    world.sent_proposal().await;
    let clearance =
        world.service.call(&world.vi, GetClearance { team: SLUG.into(), number: 1, version: None, proposal: None }).await.unwrap();
    assert_eq!(clearance.blocker().as_deref(), Some("It has no accepted version yet."));
    assert!(clearance.proposals.len() == 1 && !clearance.proposals[0].gate.is_met());
    assert!(matches!(
        world.service.call(&world.eve, GetClearance { team: SLUG.into(), number: 1, version: None, proposal: None }).await,
        Err(AppError::NotFound(_))
    ));
}
