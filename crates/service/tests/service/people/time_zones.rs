//! Teams' time zones: where they come from, and what follows them.

use api::proposals::SendForReview;
use api::teams::CreateTeam;
use api::time_zones::{GetTimeZone, SetTimeZone};
use model::error::Result;
use sqlx::PgPool;
use testkit::world::{SLUG, World, invalid_field};
use time::OffsetDateTime;
use time::macros::{date, datetime};

async fn set_zone(world: &World, zone: &str) -> Result<()> {
    world.service.call(&world.di, SetTimeZone { team: SLUG.into(), time_zone: zone.into() }).await
}

/// Returns a world whose PostgreSQL lists only the zones in a table, whichever names its system has.
async fn world_with_zones(db: PgPool, names: &[&str]) -> World {
    sqlx::raw_sql("create table public.pg_timezone_names (name text)").execute(&db).await.unwrap();
    sqlx::query("insert into public.pg_timezone_names select unnest($1::text[])").bind(names).execute(&db).await.unwrap();
    let options = db.connect_options().as_ref().clone().options([("search_path", "public,pg_catalog")]);
    World::new(db.options().clone().connect_lazy_with(options)).await
}

/// Stores a name unchecked, as restoring a `pg_dump` does.
async fn store_zone(world: &World, zone: &str) {
    sqlx::query("update teams set time_zone = $1").bind(zone).execute(&world.db).await.unwrap();
}

async fn reminder(world: &World) -> OffsetDateTime {
    sqlx::query_scalar("select run_at from jobs where kind = 'remind'").fetch_one(&world.db).await.unwrap()
}

async fn zone_of(world: &World, slug: &str) -> String {
    world.service.call(&world.di, GetTimeZone { team: slug.into() }).await.unwrap()
}

#[testkit::test(own_database)]
async fn a_zone_gets_the_name_that_this_database_has_for_it(db: PgPool) {
    let known = ["Africa/Addis_Ababa", "Africa/Asmara", "Africa/Nairobi", "Asia/Colombo", "Asia/Kolkata", "Europe/Kiev"];
    let world = world_with_zones(db, &known).await;
    for (given, kept) in [
        ("Asia/Calcutta", "Asia/Kolkata"),
        ("Europe/Kyiv", "Europe/Kiev"),
        ("africa/asmera", "Africa/Asmara"),
        ("Africa/Nairobi", "Africa/Nairobi"),
    ] {
        set_zone(&world, given).await.unwrap();
        assert_eq!(zone_of(&world, SLUG).await, kept);
        store_zone(&world, given).await;
        world.service.clean_up().await;
        assert_eq!(zone_of(&world, SLUG).await, kept);
    }
    assert_eq!(invalid_field(set_zone(&world, "Asia/Tokyo").await), "time_zone");
    let operator = world.make_operator(&world.di).await;
    world.service.call(&operator, CreateTeam { slug: "a".into(), name: "New".into(), time_zone: "Asia/Calcutta".into() }).await.unwrap();
    assert_eq!(zone_of(&world, "a").await, "Asia/Kolkata");
}

#[testkit::test]
async fn a_team_with_an_unknown_zone_works_in_utc_and_can_choose_another(db: PgPool) {
    let world = World::new(db).await.at(datetime!(2027-01-04 12:00 UTC));
    store_zone(&world, "Mars/Olympus").await;
    world.service.clean_up().await;
    assert_eq!(zone_of(&world, SLUG).await, "Mars/Olympus");
    let (proposal, reviewers, due) = (world.draft_proposal().await, vec![world.bo.account.into()], Some(date!(2027 - 01 - 04)));
    let request = SendForReview { proposal, reviewers, due, editorial: false, note: String::new(), sections: vec![], answers: None };
    world.service.call(&world.ada, request).await.unwrap();
    assert_eq!(world.turn_rows(&world.bo).await.len(), 1);
    assert!(!world.unmet_requirements(proposal).await.is_empty());
    assert_eq!(reminder(&world).await, datetime!(2027-01-05 08:00 UTC));
    set_zone(&world, "Europe/Berlin").await.unwrap();
    assert_eq!(reminder(&world).await, datetime!(2027-01-05 08:00 +1));
}

#[testkit::test]
async fn a_new_team_gets_the_zone_of_its_creators_browser_or_else_of_their_first_team(db: PgPool) {
    let world = World::new(db).await;
    let operator = world.make_operator(&world.di).await;
    set_zone(&world, " asia/tokyo").await.unwrap();
    for (slug, browser, zone) in
        [("a", "America/Los_Angeles", "America/Los_Angeles"), ("b", "", "Asia/Tokyo"), ("c", "Etc/Unknown", "Asia/Tokyo")]
    {
        world.service.call(&operator, CreateTeam { slug: slug.into(), name: "New".into(), time_zone: browser.into() }).await.unwrap();
        assert_eq!(world.service.call(&operator, GetTimeZone { team: slug.into() }).await.unwrap(), zone);
    }
    for wrong in ["", "Mars/Olympus", "CET", "+02", "UTC\0"] {
        assert_eq!(invalid_field(set_zone(&world, wrong).await), "time_zone", "{wrong}");
    }
}

#[testkit::test]
async fn reminders_come_in_the_teams_morning_also_after_it_changes_its_zone(db: PgPool) {
    // It is still 4 January in California.
    let world = World::new(db).await.at(datetime!(2027-01-05 03:00 UTC));
    set_zone(&world, "America/Los_Angeles").await.unwrap();
    let (proposal, reviewers, due) = (world.draft_proposal().await, vec![world.bo.account.into()], Some(date!(2027 - 01 - 04)));
    let request = SendForReview { proposal, reviewers, due, editorial: false, note: String::new(), sections: vec![], answers: None };
    world.service.call(&world.ada, request).await.unwrap();
    assert_eq!(reminder(&world).await, datetime!(2027-01-05 08:00 -8));
    set_zone(&world, "Europe/Berlin").await.unwrap();
    assert_eq!(reminder(&world).await, datetime!(2027-01-05 08:00 +1));
}
