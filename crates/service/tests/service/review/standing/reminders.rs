//! A date comes to somebody, once, in the team's time zone. Each `World::at` is a new process.

use api::designs::{GetClearance, GetHistory, SetReviewBy};
use api::proposals::MergeProposal;
use api::standing::{ChangeFollowUp, ConfirmDesign};
use api::teams::RemoveMember;
use api::threads::ResolveThread;
use api::time_zones::SetTimeZone;
use model::account::Caller;
use model::decision::{Fate, ThreadOutcome};
use model::design::DesignState;
use model::home::Section;
use model::ids::ThreadId;
use model::thread::Kind;
use sqlx::PgPool;
use testkit::world::{SLUG, World, conflict_code, invalid_field};
use time::macros::{date, datetime};
use time::{Date, OffsetDateTime};

use super::ending::{accept, set_state, take_emails};
use super::{merge, standing};

/// Los Angeles is eight hours behind UTC in January.
async fn western_world(db: PgPool) -> World {
    let world = World::new(db).await.at(datetime!(2090-01-01 12:00 -8));
    world.service.call(&world.di, SetTimeZone { team: SLUG.into(), time_zone: "America/Los_Angeles".into() }).await.unwrap();
    world
}

async fn recheck_by(world: &World, number: i32, date: Date) {
    world.service.call(&world.ada, SetReviewBy { team: SLUG.into(), number, date: Some(date) }).await.unwrap();
}

/// Accepts a design with a follow-up for Cy.
async fn follow_up(world: &World, due: Date) -> ThreadId {
    let proposal = world.approved_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    let outcome = ThreadOutcome {
        thread,
        fate: Fate::FollowUp,
        words: "Measure it".into(),
        person: Some(world.cy.account),
        due: Some(due.to_string()),
    };
    world.service.call(&world.ada, MergeProposal { outcomes: vec![outcome], ..merge(proposal, "We write twice.", &[]) }).await.unwrap();
    take_emails(world, &world.cy).await;
    thread
}

/// Lets two processes look for reminders at once, and returns the e-mails that somebody gets.
async fn emails_at(world: &World, now: OffsetDateTime, who: &Caller) -> Vec<String> {
    let (one, other) = (world.at(now), world.at(now));
    tokio::try_join!(Box::pin(one.service.run_due_jobs()), Box::pin(other.service.run_due_jobs())).unwrap();
    take_emails(&one, who).await
}

/// Checks that the only e-mail at each time has these words, and that there is none without words.
async fn assert_emails(world: &World, who: &Caller, timetable: &[(OffsetDateTime, &str)]) {
    for (now, words) in timetable {
        let emails = emails_at(world, *now, who).await;
        assert!(emails.len() == usize::from(!words.is_empty()) && emails.iter().all(|email| email.contains(words)), "{now}: {emails:?}");
    }
}

#[testkit::test]
async fn a_recheck_reaches_the_owner_a_week_before_and_once_it_has_passed(db: PgPool) {
    let world = western_world(db).await;
    accept(&world, "Each merchant gets 100 requests a second.").await;
    recheck_by(&world, 1, date!(2090 - 01 - 20)).await;
    let timetable = [
        (datetime!(2090-01-13 07:59 -8), ""),
        (datetime!(2090-01-13 08:00 -8), "Quorum asks whether this design still holds. Its re-check is due on 20 January 2090."),
        (datetime!(2090-01-13 08:01 -8), ""),
        (datetime!(2090-01-21 07:59 -8), ""),
        (datetime!(2090-01-21 08:00 -8), "Its re-check was due on 20 January 2090."),
        (datetime!(2090-01-25 08:00 -8), ""),
    ];
    assert_emails(&world, &world.ada, &timetable).await;
    let events: i64 =
        sqlx::query_scalar("select count(*) from events where data ->> 'reason' = 'recheck'").fetch_one(&world.db).await.unwrap();
    assert_eq!(events, 2, "no process sent a reminder again");

    let world = world.at(datetime!(2090-01-25 09:00 -8));
    let row = world.turn_rows(&world.ada).await.remove(0);
    assert_eq!((row.section, row.deadline.unwrap().0.as_str()), (Section::NeedsYou, "Due 20 January"));
    assert_eq!(row.sentence, "Does it still hold? The re-check was due on 20 January, so code that needs this design waits.");
    let confirm = |version, date| world.service.call(&world.cy, ConfirmDesign { team: SLUG.into(), number: 1, version, date: Some(date) });
    assert_eq!(invalid_field(confirm(1, date!(2090 - 01 - 25)).await), "date");
    assert_eq!(conflict_code(confirm(2, date!(2090 - 03 - 01)).await), "base-moved");
    confirm(1, date!(2090 - 03 - 01)).await.unwrap();
    assert!(world.turn_rows(&world.ada).await.is_empty());
    let gate = world.service.call(&world.vi, GetClearance { team: SLUG.into(), number: 1, version: None, proposal: None }).await.unwrap();
    let history = world.service.call(&world.vi, GetHistory { team: SLUG.into(), number: 1, after: None }).await.unwrap();
    assert_eq!(
        (gate.blocker(), history.items[0].what.as_str()),
        (None, "said that it still holds, and set the next re-check to 1 March 2090")
    );
    assert_emails(&world, &world.ada, &[(datetime!(2090-02-22 08:00 -8), "is due on 1 March 2090")]).await;
}

#[testkit::test]
async fn without_an_owner_the_admins_are_reminded(db: PgPool) {
    let world = western_world(db).await;
    accept(&world, "We retry.").await;
    recheck_by(&world, 1, date!(2090 - 01 - 20)).await;
    assert_emails(&world, &world.di, &[(datetime!(2090-01-13 08:00 -8), "")]).await;
    world
        .service
        .call(&world.di, testkit::world::read::<RemoveMember>(serde_json::json!({ "team": SLUG, "account": world.ada.account })).unwrap())
        .await
        .unwrap();
    assert_emails(&world, &world.di, &[(datetime!(2090-01-14 08:00 -8), "is due on 20 January"), (datetime!(2090-01-15 08:00 -8), "")])
        .await;
}

#[testkit::test]
async fn a_follow_up_reminds_its_person_and_an_editor_can_change_both(db: PgPool) {
    let world = western_world(db).await;
    let thread = follow_up(&world, date!(2090 - 01 - 10)).await;
    let timetable = [
        (datetime!(2090-01-09 07:59 -8), ""),
        (datetime!(2090-01-09 08:00 -8), "Quorum reminds you of a follow-up that is due on 10 January 2090: “Measure it”"),
        (datetime!(2090-01-10 23:00 -8), ""),
        (datetime!(2090-01-11 08:00 -8), "that was due on 10 January 2090"),
        (datetime!(2090-01-12 08:00 -8), ""),
    ];
    assert_emails(&world, &world.cy, &timetable).await;

    let world = world.at(datetime!(2090-01-12 09:00 -8));
    let change = |person: &Caller, due| world.service.call(&world.ada, ChangeFollowUp { thread, person: Some(person.account), due });
    assert_eq!(invalid_field(change(&world.vi, None).await), "person");
    assert_eq!(invalid_field(change(&world.bo, Some(date!(2090 - 01 - 11))).await), "due");
    change(&world.bo, Some(date!(2090 - 01 - 13))).await.unwrap();
    let changed = standing(&world, &world.vi).await.follow_ups.remove(0);
    assert_eq!((changed.person.unwrap().name.as_str(), changed.due.as_str(), changed.words.as_str()), ("Bo", "2090-01-13", "Measure it"));
    // It is due tomorrow, so getting it is the first reminder.
    let timetable = [(datetime!(2090-01-12 09:01 -8), "Ada gave you a follow-up, due on 13 January"), (datetime!(2090-01-13 12:00 -8), "")];
    assert_emails(&world, &world.bo, &timetable).await;
    let world = world.at(datetime!(2090-01-15 09:00 -8));
    let change = |person: &Caller, due| world.service.call(&world.ada, ChangeFollowUp { thread, person: Some(person.account), due });
    change(&world.di, None).await.unwrap();
    assert_emails(&world, &world.di, &[(datetime!(2090-01-15 09:01 -8), "Ada gave you a follow-up")]).await;
    world.service.call(&world.di, ResolveThread { thread, resolved: true }).await.unwrap();
    assert_eq!(conflict_code(change(&world.cy, None).await), "resolved");
    for who in [&world.bo, &world.cy, &world.di] {
        assert_emails(&world, who, &[(datetime!(2090-01-20 08:00 -8), "")]).await;
    }
}

#[testkit::test]
async fn an_ended_design_reminds_nobody(db: PgPool) {
    let world = western_world(db).await;
    follow_up(&world, date!(2090 - 01 - 10)).await;
    recheck_by(&world, 1, date!(2090 - 01 - 05)).await;
    assert_emails(&world, &world.ada, &[(datetime!(2090-01-02 08:00 -8), "is due on 5 January")]).await;
    set_state(&world, 1, DesignState::Withdrawn, None, "Too late.").await;
    assert!(world.turn_rows(&world.ada).await.is_empty());
    assert_emails(&world, &world.cy, &[(datetime!(2090-02-01 08:00 -8), "")]).await;
    set_state(&world, 1, DesignState::Accepted, None, "Not too late.").await;
    assert_emails(&world, &world.cy, &[(datetime!(2090-02-02 08:00 -8), "was due on 10 January")]).await;
}

#[testkit::test]
async fn dates_that_passed_before_an_upgrade_come_in_one_email(db: PgPool) {
    let world = western_world(db).await;
    follow_up(&world, date!(2090 - 01 - 10)).await;
    for _ in 0..2 {
        accept(&world, "We retry.").await;
    }
    sqlx::query("update designs set owner = $1, review_by = '2090-01-20'").bind(world.cy.account.0).execute(&world.db).await.unwrap();
    let emails = emails_at(&world, datetime!(2090-06-01 12:00 -8), &world.cy).await;
    assert!(matches!(&emails[..], [only] if ["D-1", "D-2", "D-3", "Measure it"].iter().all(|part| only.contains(part))), "{emails:?}");
    assert!(!emails[0].contains("is due on"));
}
