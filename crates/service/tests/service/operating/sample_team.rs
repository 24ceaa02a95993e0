//! The sample team: its past, the review that waits for the person who loads it, and loading that goes wrong.

use api::accounts::LoadSample;
use api::designs::GetDesign;
use api::fields::ListFieldDrafts;
use api::home::GetHome;
use api::proposals::{GetProposal, MergeProposal};
use api::reviews::SubmitReview;
use api::search::ListRelatedDesigns;
use api::standing::GetStanding;
use api::why::ExplainPassages;
use model::account::Caller;
use model::design::DesignState::{Accepted, Proposed, Superseded};
use model::error::AppError;
use model::home::Section;
use model::ids::ProposalId;
use model::proposal::ProposalState::{Closed, Draft, InReview, Merged};
use model::review::Verdict;
use model::thread::Outcome::{Disagree, WontDo};
use sqlx::PgPool;
use testkit::world::{World, conflict_code};

const TEAM: &str = "sample";

async fn count(world: &World, rows: &str) -> i64 {
    sqlx::query_scalar(sqlx::AssertSqlSafe(format!("select count(*) from {rows}"))).fetch_one(&world.db).await.unwrap()
}

async fn first_proposal(world: &World, visitor: &Caller, design: i32) -> ProposalId {
    world.service.call(visitor, GetProposal { team: TEAM.into(), design, number: 1 }).await.unwrap().id
}

#[testkit::test]
async fn two_presses_load_one_sample_with_a_past_and_a_second_round(db: PgPool) {
    let world = World::new(db).await;
    assert!(matches!(world.service.call(&world.di, LoadSample {}).await, Err(AppError::Forbidden(_))));
    let visitor = world.make_operator(&world.eve).await;
    let (one, other) = tokio::join!(world.service.call(&visitor, LoadSample {}), world.service.call(&visitor, LoadSample {}));
    let (loaded, refused) = if one.is_ok() { (one, other) } else { (other, one) };
    assert_eq!((loaded.unwrap().as_str(), conflict_code(refused).as_str()), (TEAM, "sample-loaded"));
    world.service.run_due_jobs().await.unwrap();

    assert_states(&world, &visitor).await;
    assert_past(&world, &visitor).await;
    assert_disagreement(&world, &visitor).await;
    assert_logs_are_true(&world).await;
    finish_second_round(&world, &visitor).await;
    let report = world.service.audit_verify(Some(TEAM), None).await.unwrap().remove(0);
    assert!(report.error.is_none() && report.valid > 8, "{report:?}");
}

async fn assert_states(world: &World, visitor: &Caller) {
    let expected = [
        (Accepted, Merged, 1),
        (Proposed, InReview, 2),
        (Proposed, Draft, 0),
        (Proposed, InReview, 1),
        (Accepted, InReview, 1),
        (Proposed, Closed, 1),
        (Superseded, Merged, 1),
        (Accepted, Merged, 1),
        (Proposed, InReview, 1),
        (Accepted, Merged, 1),
    ];
    assert_eq!(expected.len(), sample::designs().len());
    for (number, expected) in (1..).zip(expected) {
        let page = world.service.call(visitor, GetDesign { team: TEAM.into(), number }).await.unwrap();
        assert_eq!((page.state, page.proposals[0].state, page.proposals[0].revision), expected, "D-{number}");
    }
}

async fn assert_past(world: &World, visitor: &Caller) {
    let ledger = world.service.call(visitor, GetStanding { team: TEAM.into(), number: 1 }).await.unwrap();
    let retired: Vec<bool> = ledger.risks.iter().map(|risk| risk.retired.is_some()).collect();
    assert_eq!((ledger.amendments.len(), ledger.follow_ups.len(), retired), (2, 2, vec![true, false]));
    assert!(count(world, "decisions where merged_at between now() - interval '11 weeks' and now() - interval '1 week'").await >= 5);
    assert_eq!(count(world, "checkpoints where ended_at > now() - interval '1 hour'").await, 0);
    let proposal = first_proposal(world, visitor, 3).await;
    let earlier = world.service.call(visitor, ListRelatedDesigns { proposal }).await.unwrap().items;
    assert!([7, 8].iter().all(|number| earlier.iter().any(|design| design.number == *number)), "{earlier:?}");
}

/// The draft D-3 meets Jonas's disagreement with D-8, whose passage keeps the whole argument.
async fn assert_disagreement(world: &World, visitor: &Caller) {
    let proposal = first_proposal(world, visitor, 3).await;
    let earlier = world.service.call(visitor, ListRelatedDesigns { proposal }).await.unwrap().items;
    let disputed: Vec<_> = earlier.iter().filter_map(|design| Some((design.number, design.standing.say_disagreed()?))).collect();
    assert!(matches!(&disputed[..], [(8, who)] if who.starts_with("Jonas")), "{disputed:?}");

    let why = ExplainPassages { team: TEAM.into(), number: 8, quote: Some("support gets a ticket".into()), version: None, proposal: None };
    let passages = world.service.call(visitor, why).await.unwrap();
    let argument = &passages[0].entries[0].thread.as_ref().unwrap().comments;
    assert_eq!(
        argument.iter().map(|comment| comment.outcome).collect::<Vec<_>>(),
        [None, Some(WontDo), None, Some(WontDo), Some(Disagree)]
    );
}

async fn assert_logs_are_true(world: &World) {
    for rows in [
        "security_events where at < now() - interval '1 hour'",
        "audit where at < now() - interval '1 hour'",
        "inbox where done_at is null and untold_since is not null",
        "open_follow_ups where due < current_date + 7",
        "jobs where done_at is null and attempts > 0",
    ] {
        assert_eq!(count(world, rows).await, 0, "{rows}");
    }
}

/// The second round is all that needs the visitor, and their approval is all that it needs.
async fn finish_second_round(world: &World, visitor: &Caller) {
    let proposal = first_proposal(world, visitor, 2).await;
    let home = world.service.call(visitor, GetHome { all_teams: false, rows: 0 }).await.unwrap();
    let open: Vec<_> = home.rows.iter().filter(|row| row.section != Section::Decided).map(|row| (row.section, row.proposal)).collect();
    assert_eq!(open, [(Section::NeedsYou, proposal)]);
    assert_eq!(world.your_turn(visitor).await.iter().filter(|turn| turn.ends_with("asked you to review revision 2")).count(), 1);
    let drafts = world.service.call(visitor, ListFieldDrafts { team: TEAM.into() }).await.unwrap();
    assert_eq!(drafts.iter().map(|(field, _)| field.clone()).collect::<Vec<_>>(), [format!("merge {proposal}")]);

    assert_eq!(conflict_code(world.service.call(visitor, MergeProposal::new(proposal, 2)).await), "gate-not-met");
    let approval = SubmitReview { resolve_own: true, ..SubmitReview::new(proposal, 2, Verdict::Approve) };
    world.service.call(visitor, approval).await.unwrap();
    world.service.call(visitor, MergeProposal::new(proposal, 2)).await.unwrap();
}

#[testkit::test(own_database)]
async fn a_load_that_fails_or_dies_leaves_nothing_in_the_way(db: PgPool) {
    let world = World::new(db).await;
    let visitor = world.make_operator(&world.eve).await;
    let run = async |statement: &'static str| sqlx::raw_sql(statement).execute(&world.db).await.unwrap();
    let before = (count(&world, "teams").await, count(&world, "accounts").await);

    run("alter table decisions add constraint broken check (version < 2)").await;
    assert!(world.service.call(&visitor, LoadSample {}).await.is_err());
    assert_eq!((count(&world, "teams").await, count(&world, "accounts").await), before);
    run("alter table decisions drop constraint broken").await;

    // A process that dies leaves its sample unfinished.
    let abandon =
        "with team as (insert into teams (id, slug, name, created_at) values (gen_random_uuid(), 'sample', 'Half', now()) returning id)
        insert into samples (team) select id from team";
    run(abandon).await;
    world.service.clean_up().await;
    assert_eq!(count(&world, "teams").await, before.0);
    run(abandon).await;
    assert_eq!(world.service.call(&visitor, LoadSample {}).await.unwrap(), TEAM);
}
