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
    let request = SendForReview { proposal, reviewers, due, editorial: false, note: String::new(), sections: vec![] };
    world.service.call(&world.ada, request).await.unwrap();
    let reminder = async || -> OffsetDateTime {
        sqlx::query_scalar("select run_at from jobs where kind = 'remind'").fetch_one(&world.db).await.unwrap()
    };
    assert_eq!(reminder().await, datetime!(2027-01-05 08:00 -8));
    set_zone(&world, "Europe/Berlin").await.unwrap();
    assert_eq!(reminder().await, datetime!(2027-01-05 08:00 +1));
}
