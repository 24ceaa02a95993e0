//! What somebody says holds after an amendment.

use api::archives::ExportFiles;
use api::decision_log::ListDecisionRows;
use api::proposals::MergeProposal;
use api::standing::answers::DesignStanding;
use api::standing::{DescribeStanding, UpdateSummary};
use model::decision::Lead;
use sqlx::PgPool;
use testkit::world::{SLUG, World, conflict_code, invalid_field};

use super::{amend, amended_world, approved_change, audit_error, merge, standing};

/// Returns the page's leading words, which those of the lists must equal, and their credit if they are a summary.
async fn lead(world: &World) -> String {
    let standing = standing(world, &world.vi).await;
    let (words, credit) = match standing.lead().unwrap() {
        Lead::Summary(summary) => (summary.words.as_str(), summary.credit()),
        Lead::Amendment(amendment) => (amendment.words(), "Amended".into()),
        Lead::First(_) => panic!("an amended design leads with its first decision"),
    };
    let list = api::designs::ListActiveDesigns { team: SLUG.into() };
    let listed = world.service.call(&world.vi, list).await.unwrap().remove(0).standing.words.unwrap();
    assert_eq!((listed.text.as_str(), listed.source == model::standing::Source::Amendment), (words, credit == "Amended"));
    format!("{credit}: {words}")
}

#[testkit::test]
async fn the_newest_summary_leads_only_while_no_amendment_has_passed_it(db: PgPool) {
    let world = &amended_world(db).await;
    let update =
        |version, words: &str| world.service.call(&world.ada, UpdateSummary { team: SLUG.into(), number: 1, version, words: words.into() });
    assert_eq!(lead(world).await, "Amended: It was asked for.");
    assert_eq!(conflict_code(update(2, "Stale.").await), "base-moved");
    update(3, " We write once. ").await.unwrap();
    assert_eq!(conflict_code(update(3, "Again.").await), "summarised");
    assert_eq!(lead(world).await, "Summary by Ada: We write once.");

    let confirmed = MergeProposal { still_holds: true, ..merge(approved_change(world, "A notice").await, "With a notice.", &[]) };
    assert_eq!(
        invalid_field(world.service.call(&world.di, MergeProposal { current_summary: "Both.".into(), ..confirmed.clone() }).await),
        "still_holds"
    );
    world.service.call(&world.di, confirmed).await.unwrap();
    assert_eq!(lead(world).await, "Summary by Ada, confirmed by Di: We write once.");
    let rest = async || {
        serde_json::json!(DesignStanding::from(
            world.service.call(&world.vi, DescribeStanding { team: SLUG.into(), number: 1 }).await.unwrap()
        ))
    };
    assert_eq!([&rest().await["decision"]["summary"], &rest().await["current_summary"]["words"]], ["We write twice.", "We write once."]);

    amend(world, "Thrice", "Three times.", &[]).await;
    assert_eq!(lead(world).await, "Amended: Three times.");
    assert!(rest().await["current_summary"].is_null() && rest().await["earlier_summary"]["version"] == 4);
}

#[testkit::test]
async fn a_merge_rewrites_the_summary_and_retires_risks_on_the_record(db: PgPool) {
    let world = &amended_world(db).await;
    let (retire, proposal) = (vec![standing(world, &world.vi).await.risks[0].id], approved_change(world, "Once").await);
    let request = MergeProposal { current_summary: "We write once".into(), retire, ..merge(proposal, "Half the disk.", &[]) };
    assert_eq!(invalid_field(world.service.call(&world.ada, MergeProposal { summary: String::new(), ..request.clone() }).await), "summary");
    world.service.call(&world.ada, request).await.unwrap();
    let risk = standing(world, &world.vi).await.risks.remove(0);
    assert_eq!([risk.credit(), risk.retired.unwrap().reason], ["Raised by Bo, accepted by Ada", "Half the disk."]);
    let files = world.service.call(&world.vi, ExportFiles { team: SLUG.into(), design: Some(1), after: None }).await.unwrap().items;
    assert!(files.last().unwrap().text.as_ref().unwrap().contains("Summary by Ada. No approval covers it: We write once\n"));
    let log =
        world.service.call(&world.vi, ListDecisionRows { team: None, search: String::new(), status: None, after: None }).await.unwrap();
    assert_eq!(log.page.items.last().unwrap().summary_html, "Earlier summary: We write twice.");
    let audited: i64 =
        sqlx::query_scalar("select count(*) from audit where entry::text like '%We write once%'").fetch_one(&world.db).await.unwrap();
    assert_eq!((audited, audit_error(world).await), (1, None));
}
