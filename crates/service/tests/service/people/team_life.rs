//! Renaming, archiving and deleting a team.

use api::designs::{GetClearance, GetDesign};
use api::proposals::MergeProposal;
use api::team_life::{RenameTeam, SetTeamState};
use api::teams::{CreateTeam, GetTeam};
use model::account::Caller;
use model::error::Result;
use model::review::Verdict;
use model::team_life::{GRACE, TeamState};
use rooms::{ServerEdit, TextChange};
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World, conflict_code, invalid_field};
use time::Duration;

async fn rename(world: &World, admin: &Caller, team: &str, slug: &str) -> Result<()> {
    world.service.call(admin, RenameTeam { team: team.into(), name: Some("Money".into()), slug: Some(slug.into()) }).await
}

async fn set_state(world: &World, admin: &Caller, state: TeamState) -> Result<()> {
    world.service.call(admin, SetTeamState { team: SLUG.into(), state, confirm: SLUG.into() }).await
}

async fn create_team(world: &World, slug: &str) -> Result<String> {
    let operator = world.make_operator(&world.eve).await;
    world.service.call(&operator, CreateTeam { slug: slug.into(), name: "New".into(), time_zone: String::new() }).await
}

async fn can_read(world: &World, who: &Caller) -> bool {
    world.service.call(who, GetDesign { team: SLUG.into(), number: 1 }).await.is_ok()
}

#[testkit::test]
async fn a_former_slug_leads_to_its_team_and_to_no_other(db: PgPool) {
    let world = World::new(db).await;
    rename(&world, &world.di, SLUG, "money").await.unwrap();
    let team = world.service.call(&world.vi, GetTeam { team: SLUG.into() }).await.unwrap();
    assert_eq!((team.slug.as_str(), team.name.as_str()), ("money", "Money"));
    assert_eq!(invalid_field(create_team(&world, SLUG).await), "slug");
    for taken in [SLUG, "money"] {
        assert_eq!(invalid_field(rename(&world, &world.eve, "elsewhere", taken).await), "slug");
    }
    rename(&world, &world.di, "money", SLUG).await.unwrap();
    assert_eq!(world.service.call(&world.vi, GetTeam { team: "money".into() }).await.unwrap().slug, SLUG);
}

#[testkit::test]
async fn an_archived_team_is_read_and_not_changed_until_that_is_undone(db: PgPool) {
    let world = World::new(db).await;
    world.service.call(&world.ada, MergeProposal::new(world.approved_proposal().await, 1)).await.unwrap();
    let open = world.sent_proposal().await;
    set_state(&world, &world.di, TeamState::Archived).await.unwrap();

    let refusal = world.review(&world.bo, open, 1, Verdict::Approve).await.unwrap_err();
    assert!(refusal.to_string().contains("This team is archived"), "{refusal}");
    let edit = ServerEdit { account: Some(world.ada.account), cause: None, change: TextChange::Text("Changed.".into()) };
    assert!(world.service.rooms().edit(open, edit).await.is_err());
    assert_eq!((world.text(open).await.as_str(), world.your_turn(&world.bo).await.len()), (TEXT, 0));
    let clearance = GetClearance { team: SLUG.into(), number: 1, version: None, proposal: None };
    assert_eq!(world.service.call(&world.vi, clearance).await.unwrap().blocker(), None);
    assert_eq!(set_state(&world, &world.ada, TeamState::Active).await.unwrap_err().status(), 403);

    set_state(&world, &world.di, TeamState::Active).await.unwrap();
    assert_eq!(world.your_turn(&world.bo).await, ["Ada asked you to review revision 1"]);
    world.write(&world.ada, open, "Changed.").await;
    assert_eq!(world.service.audit_verify(Some(SLUG), None).await.unwrap()[0].error, None);
}

#[testkit::test]
async fn a_deletion_can_be_undone_for_thirty_days_and_then_leaves_nothing(db: PgPool) {
    let world = World::new(db).await;
    world.service.call(&world.ada, MergeProposal::new(world.approved_proposal().await, 1)).await.unwrap();
    world.start_thread(&world.bo, world.sent_proposal().await, "twice", model::thread::Kind::Question).await;
    world.create_group("storage", &[&world.bo.email]).await;
    let unconfirmed = SetTeamState { team: SLUG.into(), state: TeamState::Deleted, confirm: String::new() };
    assert_eq!(invalid_field(world.service.call(&world.di, unconfirmed).await), "confirm");
    set_state(&world, &world.di, TeamState::Deleted).await.unwrap();
    assert_eq!((can_read(&world, &world.ada).await, can_read(&world, &world.di).await), (false, true));

    let almost = world.at(world.service.clock().now() + GRACE - Duration::HOUR);
    almost.service.clean_up().await;
    set_state(&almost, &world.di, TeamState::Active).await.unwrap();
    assert!(can_read(&world, &world.ada).await);

    set_state(&world, &world.di, TeamState::Deleted).await.unwrap();
    let late = world.at(world.service.clock().now() + GRACE + Duration::HOUR);
    assert_eq!(conflict_code(set_state(&late, &world.di, TeamState::Active).await), "removed");
    late.service.clean_up().await;
    late.service.run_due_jobs().await.unwrap();
    let left = "select (select count(*) from designs) + (select count(*) from updates) + (select count(*) from audit)
        + (select count(*) from events) + (select count(*) from teams where slug = 'payments') + (select count(*) from jobs where done_at is null)";
    assert_eq!(sqlx::query_scalar::<_, i64>(left).fetch_one(&world.db).await.unwrap(), 0);
    assert_eq!(invalid_field(create_team(&world, SLUG).await), "slug");
}
