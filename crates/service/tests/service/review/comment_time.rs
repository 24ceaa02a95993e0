//! The minimum time for comments: the gate, and the notice to the authors.

use api::designs::{GetDesign, SetDesignPolicy};
use api::proposals::MergeProposal;
use api::reviews::{GetGate, OverrideRequirement};
use api::teams::GetTeam;
use api::time_zones::SetTimeZone;
use model::error::Result;
use model::gate::RequirementName::CommentTime;
use model::policy::Policy;
use model::review::Verdict;
use sqlx::PgPool;
use testkit::world::{SLUG, World, conflict_code, invalid_field, set_policy};
use time::macros::datetime;
use time::{Duration, OffsetDateTime};

/// Two days before summer time begins in Berlin.
const APPROVED: OffsetDateTime = datetime!(2027-03-26 12:00 UTC);

async fn set_days(world: &World, comment_days: Option<u8>) -> Result<()> {
    world.service.call(&world.di, set_policy(SLUG, Policy { comment_days, ..Policy::default() })).await
}

/// Runs the jobs some days after the approval, and returns Ada's notices, with those that are done.
async fn notices(world: &World, days: i64) -> i64 {
    world.at(APPROVED + Duration::days(days)).service.run_due_jobs().await.unwrap();
    let count = sqlx::query_scalar("select count(*) from inbox where reason = 'comment_time' and account = $1");
    count.bind(world.ada.account.0).fetch_one(&world.db).await.unwrap()
}

#[testkit::test]
async fn a_merge_waits_until_the_time_that_the_gate_names(db: PgPool) {
    let world = World::new(db).await.at(APPROVED);
    world.service.call(&world.di, SetTimeZone { team: SLUG.into(), time_zone: "Europe/Berlin".into() }).await.unwrap();
    set_days(&world, Some(3)).await.unwrap();
    let (proposal, end) = (world.approved_proposal().await, APPROVED + Duration::days(3));
    let last = world.service.call(&world.vi, GetGate { proposal }).await.unwrap().requirements.pop().unwrap();
    assert_eq!((last.why.as_str(), last.until), ("The time for comments runs until 29 March 2027, 14:00 (Europe/Berlin).", Some(end)));
    assert_eq!(
        conflict_code(world.at(end - Duration::SECOND).service.call(&world.ada, MergeProposal::new(proposal, 1)).await),
        "gate-not-met"
    );
    world.at(end).service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
}

#[testkit::test]
async fn the_authors_are_told_once_when_it_has_passed(db: PgPool) {
    let world = World::new(db).await.at(APPROVED);
    set_days(&world, Some(3)).await.unwrap();
    let proposal = world.approved_proposal().await;
    assert_eq!(notices(&world, 0).await, 0);
    world.at(APPROVED + Duration::DAY).review(&world.cy, proposal, 1, Verdict::Approve).await.unwrap();
    // Home would sum up the reviews instead.
    world.end_turns(&world.ada).await;
    assert_eq!((notices(&world, 3).await, notices(&world, 4).await), (0, 1));
    let told = world.at(APPROVED + Duration::days(4)).your_turn(&world.ada).await;
    assert_eq!(told, ["Cy approved revision 1, and the time for comments has passed"]);

    sqlx::query("update inbox set done_at = now()").execute(&world.db).await.unwrap();
    let later = world.at(APPROVED + Duration::days(5));
    later.review(&world.di, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!((later.unmet_requirements(proposal).await, notices(&world, 20).await), (vec![], 1));
}

#[testkit::test]
async fn the_rule_applies_to_approved_proposals_and_an_admin_can_override_it(db: PgPool) {
    let world = World::new(db).await.at(APPROVED);
    let proposal = world.approved_proposal().await;
    assert_eq!((world.unmet_requirements(proposal).await, notices(&world, 0).await), (vec![], 0));
    set_days(&world, Some(2)).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [CommentTime]);
    let urgent = OverrideRequirement { proposal, revision: 1, requirement: CommentTime, reason: "An outage.".into() };
    world.service.call(&world.di, urgent).await.unwrap();
    assert_eq!((world.unmet_requirements(proposal).await, notices(&world, 2).await), (vec![], 1));
}

#[testkit::test]
async fn a_design_keeps_its_own_days_when_the_team_ends_the_rule(db: PgPool) {
    let world = World::new(db).await;
    let days = async || world.service.call(&world.vi, GetTeam { team: SLUG.into() }).await.unwrap().policy.comment_time();
    assert_eq!(invalid_field(set_days(&world, Some(61)).await), "comment_days");
    set_days(&world, Some(5)).await.unwrap();
    assert_eq!(days().await, Some(5));

    let (number, _) = world.create_design().await;
    let policy = Some(Policy { comment_days: Some(3), ..Policy::default() });
    world.service.call(&world.di, SetDesignPolicy { team: SLUG.into(), number, policy }).await.unwrap();
    set_days(&world, Some(0)).await.unwrap();
    let design = world.service.call(&world.vi, GetDesign { team: SLUG.into(), number }).await.unwrap();
    assert_eq!((days().await, design.policy.policy.comment_time()), (None, Some(3)));
}
