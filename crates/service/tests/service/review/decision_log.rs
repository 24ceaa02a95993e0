//! The log of decisions and its numbers by week.

use std::collections::HashSet;

use api::decision_log::{GetDecisionLog, ListDecisionRows};
use api::proposals::{CloseProposal, MergeProposal, ReopenProposal};
use api::readers::SetRestricted;
use api::time_zones::SetTimeZone;
use model::account::Caller;
use model::decision_log::{DecisionFilter, Outcome, Week};
use model::proposal::ClosedAs;
use sqlx::PgPool;
use testkit::world::{SLUG, World, invalid_field};
use time::macros::datetime;
use time::{Duration, OffsetDateTime};

/// Monday in UTC, and still Sunday in California.
const MONDAY: OffsetDateTime = datetime!(2027-01-11 03:00 UTC);

async fn log(world: &World, who: &Caller) -> Vec<(i32, Outcome, String)> {
    let page = world.service.call(who, GetDecisionLog { after: None }).await.unwrap();
    page.items.into_iter().map(|entry| (entry.design, entry.outcome, entry.summary)).collect()
}

/// Returns the weeks that have decisions, as of the Tuesday after. Fewer than five decisions have no chart.
async fn weeks(world: &World, who: &Caller) -> Vec<Week> {
    let list = world.at(MONDAY + Duration::DAY).service.call(who, ListDecisionRows::default()).await.unwrap();
    let Some(chart) = list.chart else { return Vec::new() };
    assert_eq!((chart.weeks.len(), chart.weeks[11].monday.as_str()), (12, "11 January 2027"));
    chart.weeks.into_iter().filter(|week| week.total() > 0).collect()
}

/// Merges a design at `MONDAY` that was first sent some days before.
async fn accept(world: &World, days: i64, summary: &str) {
    let proposal = world.at(MONDAY - Duration::days(days)).approved_proposal().await;
    world.at(MONDAY).service.call(&world.ada, MergeProposal { summary: summary.into(), ..MergeProposal::new(proposal, 1) }).await.unwrap();
}

#[testkit::test]
async fn the_log_has_every_yes_and_no_with_its_reason(db: PgPool) {
    let world = World::new(db).await;
    let old = world.approved_proposal().await;
    sqlx::query("update proposals set why = 'Audits need it.'").execute(&world.db).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(old, 1)).await.unwrap();
    let mut last = old;
    for closed_as in [Some(ClosedAs::Rejected), None, Some(ClosedAs::Deferred)] {
        last = world.draft_proposal().await;
        world.service.call(&world.ada, CloseProposal { closed_as, ..CloseProposal::new(last, "Too dear.") }).await.unwrap();
    }
    let all = [(4, Outcome::Deferred, "Too dear."), (2, Outcome::Rejected, "Too dear."), (1, Outcome::Accepted, "Audits need it.")];
    let all = all.map(|(design, outcome, summary)| (design, outcome, summary.to_owned()));
    assert_eq!(log(&world, &world.vi).await, all);
    world.service.call(&world.ada, ReopenProposal { proposal: last }).await.unwrap();
    assert_eq!(log(&world, &world.vi).await, all[1..]);
}

#[testkit::test]
async fn weeks_follow_the_teams_time_zone_and_have_the_median_time(db: PgPool) {
    let world = World::new(db).await;
    for days in [1, 1, 2, 30, 30] {
        accept(&world, days, "Yes.").await;
    }
    let week = |monday: &str| [Week { monday: monday.into(), accepted: 5, median_minutes: Some(2 * 24 * 60), ..Week::default() }];
    assert_eq!(weeks(&world, &world.vi).await, week("11 January 2027"));
    world.service.call(&world.di, SetTimeZone { team: SLUG.into(), time_zone: "America/Los_Angeles".into() }).await.unwrap();
    assert_eq!(weeks(&world, &world.vi).await, week("4 January 2027"));
}

#[testkit::test]
async fn a_decision_counts_only_for_those_who_can_read_its_design(db: PgPool) {
    let world = World::new(db).await;
    accept(&world, 1, "We buy Kestrel.").await;
    world.service.call(&world.ada, SetRestricted { team: SLUG.into(), number: 1, restricted: true }).await.unwrap();
    assert_eq!(log(&world, &world.ada).await, [(1, Outcome::Accepted, "We buy Kestrel.".to_owned())]);
    for who in [&world.vi, &world.di, &world.eve] {
        assert_eq!(log(&world, who).await, [], "{}", who.name);
    }
    for _ in 0..5 {
        accept(&world, 1, "Yes.").await;
    }
    for (who, count) in [(&world.ada, 6), (&world.vi, 5), (&world.di, 5), (&world.eve, 0)] {
        assert_eq!(weeks(&world, who).await.iter().map(Week::total).sum::<u32>(), count, "{}", who.name);
    }
}

#[testkit::test]
async fn pages_list_decisions_of_the_same_moment_once_each(db: PgPool) {
    let world = World::new(db).await;
    let fill = "
        with made as (
            insert into designs (id, team, number, title, created_at, changed_at)
            select gen_random_uuid(), $1, n, 'Design', now(), now() from generate_series(1, 60) as n
            returning id
        )
        insert into proposals (id, design, number, title, base, state, created_at, closed_at, close_reason, closed_as)
        select gen_random_uuid(), id, 1, 'Design', 0, 'closed', now(), now(), 'No.', 'rejected' from made";
    sqlx::query(fill).bind(world.team.0).execute(&world.db).await.unwrap();
    let first = world.service.call(&world.vi, GetDecisionLog { after: None }).await.unwrap();
    let second = world.service.call(&world.vi, GetDecisionLog { after: first.next }).await.unwrap();
    let mut numbers: Vec<i32> = first.items.iter().chain(&second.items).map(|entry| entry.design).collect();
    numbers.sort_unstable();
    assert_eq!((first.items.len(), second.next, numbers), (50, None, (1..=60).collect()));
    let rows = |after| world.service.call(&world.vi, ListDecisionRows { after, ..ListDecisionRows::default() });
    let first = rows(None).await.unwrap();
    let second = rows(first.page.next).await.unwrap();
    let links: HashSet<String> = first.page.items.into_iter().chain(second.page.items).map(|row| row.link).collect();
    assert_eq!((first.total, links.len(), second.page.next), (60, 60, None));
    assert_eq!(second.total, 60);
    for word in ["", "x", "1.x", "99999999999999999999999999.00000000000000000000000000000000", "-1.x", "\0"] {
        assert_eq!(invalid_field(world.service.call(&world.vi, GetDecisionLog { after: Some(word.into()) }).await), "after", "{word:?}");
    }
}

#[testkit::test]
async fn the_list_is_filtered_and_has_a_chart_from_five_decisions(db: PgPool) {
    let world = World::new(db).await;
    let tuesday = world.at(MONDAY + Duration::DAY);
    let list = |search: &str, status| {
        tuesday.service.call(&world.vi, ListDecisionRows { team: Some(SLUG.into()), search: search.into(), status, after: None })
    };
    for summary in ["Keep keys <for> a week.", "One key is enough.", "Retry once.", "A résumé."] {
        accept(&world, 6, summary).await;
    }
    assert_eq!(list("", None).await.unwrap().chart, None);
    let close = CloseProposal { closed_as: Some(ClosedAs::Deferred), ..CloseProposal::new(world.draft_proposal().await, "No keys yet.") };
    tuesday.service.call(&world.ada, close).await.unwrap();
    assert_eq!(list("", None).await.unwrap().chart.unwrap().median_minutes, Some(6 * 24 * 60));

    for (search, status, total) in [
        ("", None, 5),
        ("keys", None, 3),
        ("key", Some(DecisionFilter::Accepted), 2),
        ("", Some(DecisionFilter::Rejected), 1),
        ("", Some(DecisionFilter::Superseded), 0),
        ("D-2", None, 1),
        ("retries", None, 1),
        ("resume", None, 1),
        ("ada enough", None, 1),
        ("keys redis", None, 0),
    ] {
        assert_eq!(list(search, status).await.unwrap().total, total, "{search} {status:?}");
    }
    assert_eq!(list("week", None).await.unwrap().page.items[0].summary_html, "Keep keys &lt;for&gt; a <mark>week</mark>.");
}

#[test]
fn only_a_short_reason_that_a_person_wrote_starts_a_summary() {
    for (why, suits) in [
        ("One table is enough.", true),
        ("é".repeat(2000).as_str(), true),
        ("é".repeat(2001).as_str(), false),
        ("Changed in the file cache.md, by Ada King.", false),
        ("Edits made after revision 2, which was merged without them.", false),
        ("Changes that arrived after the text was merged.", false),
    ] {
        assert_eq!(model::proposal::why::suits_summary(why), suits, "{why}");
    }
}
