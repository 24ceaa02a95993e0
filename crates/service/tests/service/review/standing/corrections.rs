//! A summary can be corrected, and the record keeps the earlier words.

use api::designs::GetDecision;
use api::proposals::MergeProposal;
use api::standing::CorrectSummary;
use model::design::DesignFilter;
use sqlx::PgPool;
use testkit::lists::list_designs;
use testkit::world::{SLUG, World, conflict_code, invalid_field};

use super::ending::accept;
use super::{approved_change, audit_error, merge, standing};

fn correction(version: i32, earlier: &str, words: &str) -> CorrectSummary {
    CorrectSummary { team: SLUG.into(), number: 1, version, earlier: earlier.into(), words: words.into() }
}

#[testkit::test]
async fn a_correction_names_its_writer_and_changes_no_hash(db: PgPool) {
    let world = World::new(db).await;
    accept(&world, "We rerty.\nTwice.").await;
    let correct = |earlier, words| world.service.call(&world.cy, correction(1, earlier, words));
    assert_eq!(invalid_field(correct("We rerty.\nTwice.", " ").await), "words");
    // A browser's form sends these line ends.
    correct("We rerty.\r\nTwice.", "We retyr.").await.unwrap();
    assert_eq!(conflict_code(correct("We rerty.\nTwice.", "We stop.").await), "words-changed");
    correct("We retyr.", "We retry.").await.unwrap();

    let record = world.service.call(&world.vi, GetDecision { team: SLUG.into(), number: 1, version: 1 }).await.unwrap();
    let corrections: Vec<_> = record.corrections.iter().map(|one| (one.by.name.as_str(), one.earlier.as_str())).collect();
    assert_eq!((record.summary.as_deref(), corrections), (Some("We retry."), vec![("Cy", "We retyr."), ("Cy", "We rerty.\nTwice.")]));
    let stored: String = sqlx::query_scalar("select summary from decisions").fetch_one(&world.db).await.unwrap();
    assert_eq!(stored, "We rerty.\nTwice.");
    assert_eq!(audit_error(&world).await, None);
    for (search, count) in [("retry", 1), ("rerty", 0)] {
        let filter = DesignFilter { search: search.into(), ..DesignFilter::default() };
        assert_eq!(list_designs(&world.service, &world.vi, SLUG, filter).await.unwrap().items.len(), count, "{search}");
    }
}

#[testkit::test]
async fn confirmed_words_are_corrected_wherever_they_stand(db: PgPool) {
    let world = World::new(db).await;
    accept(&world, "We rerty.").await;
    let confirming = MergeProposal { still_holds: true, ..merge(approved_change(&world, "Wait").await, "It waits.", &[]) };
    world.service.call(&world.di, confirming).await.unwrap();
    world.service.call(&world.cy, correction(2, "We rerty.", "We retry.")).await.unwrap();
    let decisions = standing(&world, &world.vi).await;
    let summary = decisions.summary.unwrap();
    assert_eq!((summary.words.as_str(), summary.credit().as_str()), ("We retry.", "Summary by Ada, confirmed by Di"));
    assert_eq!((decisions.first.unwrap().summary.as_str(), decisions.amendments[0].summary.as_str()), ("We retry.", "It waits."));

    world.service.call(&world.cy, correction(2, "It waits.", "It waits longer.")).await.unwrap();
    let decisions = standing(&world, &world.vi).await;
    assert_eq!((decisions.standing.line().as_str(), decisions.amendments[0].summary.as_str()), ("We retry.", "It waits longer."));
}

#[testkit::test]
async fn an_amendment_that_stands_by_its_title_can_be_given_a_summary(db: PgPool) {
    let world = World::new(db).await;
    accept(&world, "We retry.").await;
    let proposal = approved_change(&world, "Wiat").await;
    sqlx::query("update proposals set why = ''").execute(&world.db).await.unwrap();
    world.service.call(&world.di, MergeProposal::new(proposal, 1)).await.unwrap();
    let words = async || standing(&world, &world.vi).await.standing.words.unwrap().text;
    assert_eq!(words().await, "Wiat");
    world.service.call(&world.cy, correction(2, "Wiat", "It waits.")).await.unwrap();
    assert_eq!(words().await, "It waits.");
}
