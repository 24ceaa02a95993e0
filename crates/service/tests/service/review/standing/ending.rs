//! Ending a design: who is told, what pauses, and where a search leads.

use api::decision_log::ListDecisionRows;
use api::designs::{BrowseDesigns, ChangeDesignState, CreateProposal, FindDesigns};
use api::proposals::{GetProposal, MergeProposal};
use api::search::SearchTeams;
use model::account::Caller;
use model::design::{DesignFilter, DesignState};
use model::listing::{ListQuery, StatusFilter};
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World};

use super::{merge, standing};
use crate::library::ranking::row_numbers;

pub(super) async fn set_state(world: &World, number: i32, state: DesignState, successor: Option<i32>, reason: &str) {
    world.service.call(&world.di, ChangeDesignState { team: SLUG.into(), number, state, successor, reason: reason.into() }).await.unwrap();
}

/// Returns the e-mails that are due, in their debug form, and marks them as sent.
pub(super) async fn take_emails(world: &World, who: &Caller) -> Vec<String> {
    let mut emails = Vec::new();
    loop {
        let mut unsent = db::mailing::list_unsent(&world.db, who.account.0, world.service.clock().now()).await.unwrap();
        if unsent.is_empty() {
            return emails;
        }
        emails.extend(
            world.service.compose_digest(who.account, &mut unsent, uuid::Uuid::nil()).await.unwrap().map(|email| format!("{email:?}")),
        );
        for entry in &unsent {
            db::mailing::mark_sent(&world.db, entry, None).await.unwrap();
        }
    }
}

pub(super) async fn accept(world: &World, summary: &str) {
    world.service.call(&world.ada, merge(world.approved_proposal().await, summary, &[])).await.unwrap();
}

#[testkit::test]
async fn an_approver_gets_the_reason_by_email(db: PgPool) {
    let world = World::new(db).await;
    accept(&world, "We never retry.").await;
    take_emails(&world, &world.bo).await;
    let reason = format!("[@Cy](/teams/payments/people#person-{}) lost events.", world.cy.account);
    set_state(&world, 1, DesignState::Withdrawn, None, &reason).await;
    let emails = take_emails(&world, &world.bo).await;
    assert!(matches!(&emails[..], [only] if only.contains("Di withdrew this design.") && only.contains("@Cy lost events.")), "{emails:?}");
    assert_eq!(standing(&world, &world.vi).await.standing.end.unwrap().reason, "@Cy lost events.");
}

#[testkit::test]
async fn an_open_proposal_asks_nothing_until_the_design_is_reinstated(db: PgPool) {
    let world = World::new(db).await;
    accept(&world, "We never retry.").await;
    let change = CreateProposal { team: SLUG.into(), number: 1, title: "Send twice".into(), why: String::new() };
    let (proposal, _) = world.service.call(&world.ada, change).await.unwrap();
    world.write(&world.ada, proposal, &format!("{TEXT}\nTwice.\n")).await;
    world.send(proposal).await.unwrap();
    let asked = world.your_turn(&world.bo).await;
    assert_eq!(asked, ["Ada asked you to review revision 1"]);
    let in_review = async || {
        let query = ListQuery { status: Some(StatusFilter::InReview), ..ListQuery::default() };
        world.service.call(&world.vi, BrowseDesigns { team: SLUG.into(), query }).await.unwrap().total
    };

    set_state(&world, 1, DesignState::Withdrawn, None, "Too late.").await;
    assert_eq!((world.your_turn(&world.bo).await.len(), world.stored_turns(&world.bo).await.len(), in_review().await), (0, 0, 0));
    assert!(take_emails(&world, &world.bo).await.iter().all(|email| !email.contains("asked you to review")));
    for who in [&world.ada, &world.bo] {
        let page = world.service.call(who, GetProposal { team: SLUG.into(), design: 1, number: 2 }).await.unwrap();
        assert_eq!((page.stage().label(), page.main_action(who.account), page.next), ("Paused", None, None));
    }

    set_state(&world, 1, DesignState::Accepted, None, "Not too late.").await;
    assert_eq!((world.your_turn(&world.bo).await, in_review().await), (asked, 1));
    world.review(&world.bo, proposal, 1, model::review::Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
}

#[testkit::test]
async fn a_search_leads_with_the_newest_successor_unless_it_names_a_design_or_a_state(db: PgPool) {
    let world = World::new(db).await;
    for summary in ["We never retry a webhook.", "We send twice.", "We keep sending for a day.", "A webhook is signed."] {
        accept(&world, summary).await;
    }
    set_state(&world, 1, DesignState::Superseded, Some(2), "Events were lost.").await;
    set_state(&world, 2, DesignState::Superseded, Some(3), "Events were still lost.").await;
    let found = async |search: &str, state| {
        let filter = DesignFilter { search: search.into(), state, ..DesignFilter::default() };
        let query = ListQuery { filter, exact: true, ..ListQuery::default() };
        row_numbers(&world.service.call(&world.vi, BrowseDesigns { team: SLUG.into(), query }).await.unwrap())
    };
    assert_eq!(found("do we retry a webhook", None).await, [3, 2, 1, 4]);
    assert_eq!(found("\"never retry\"", None).await, [3, 2, 1]);
    assert_eq!(found("retry", Some(DesignState::Superseded)).await, [2, 1]);
    assert_eq!(found("D-1", None).await[0], 1);
    assert!(standing(&world, &world.vi).await.standing.end.unwrap().successor.unwrap().has_ended);
    let offered = world.service.call(&world.ada, FindDesigns { team: SLUG.into(), like: "ledger".into(), in_effect: true }).await.unwrap();
    assert_eq!(offered.iter().map(|card| card.number).collect::<Vec<_>>(), [4, 3]);
}

#[testkit::test]
async fn a_search_finds_the_reason_for_an_end_until_the_design_is_reinstated(db: PgPool) {
    let world = World::new(db).await;
    accept(&world, "We never retry.").await;
    let found = async |words: &str| {
        let search = SearchTeams { teams: vec![SLUG.into()], query: words.into(), exact: true };
        let ranked = world.service.call(&world.vi, search).await.unwrap().items.into_iter().map(|row| row.detail_html);
        let decided = world.service.call(&world.vi, ListDecisionRows { search: words.into(), ..Default::default() }).await.unwrap();
        ranked.chain(decided.page.items.into_iter().map(|row| row.summary_html)).collect::<Vec<_>>()
    };
    assert_eq!(found("vendor").await, [""; 0]);

    set_state(&world, 1, DesignState::Withdrawn, None, "The vendor left the ledger market.").await;
    let notice = standing(&world, &world.vi).await.standing.notice().unwrap();
    let reason = format!("{notice} The <mark>vendor</mark> left the ledger market.");
    assert_eq!(found("vendor").await, [reason.clone(), format!("{reason} Until then: We never retry.")]);
    assert!(found("\"vendor left\"").await[0].starts_with(&format!("{notice} The <mark>vendor")));
    assert_eq!(found("ledger").await[0], format!("{notice} Until then: We never retry."), "the title has the word");

    set_state(&world, 1, DesignState::Accepted, None, "The vendor is back.").await;
    assert_eq!(found("vendor").await, [""; 0]);
}

#[testkit::test(own_database)]
async fn the_upgrade_indexes_the_reasons_of_earlier_ends(db: PgPool) {
    let world = World::new(db).await;
    accept(&world, "We never retry.").await;
    let found = async || {
        let search = SearchTeams { teams: vec![SLUG.into()], query: "vendor".into(), exact: true };
        world.service.call(&world.vi, search).await.unwrap().items.len()
    };
    testkit::locks::run_without_deadlock(&world.db, "drop trigger designs_ended_ranking on designs").await;
    world.service.run_due_jobs().await.unwrap();
    assert_eq!(found().await, 0);
    set_state(&world, 1, DesignState::Withdrawn, None, "The vendor left.").await;
    assert_eq!(found().await, 0);
    sqlx::raw_sql(include_str!("../../../../../../migrations/0102_ended_reasons.sql")).execute(&world.db).await.unwrap();
    assert_eq!(found().await, 1);
}

#[testkit::test]
async fn the_end_of_an_old_design_is_news_for_the_whole_team(db: PgPool) {
    let world = World::new(db).await;
    for _ in 0..6 {
        accept(&world, "We retry.").await;
    }
    set_state(&world, 1, DesignState::Superseded, Some(2), "Events were lost.").await;
    let home = world.service.call(&world.vi, api::home::GetHome { all_teams: false, rows: 0 }).await.unwrap();
    assert!(home.rows[0].sentence.starts_with("Replaced by D-2"), "{:?}", home.rows[0]);
}
