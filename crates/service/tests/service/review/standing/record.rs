//! One value describes a decision: REST and the export say all of it, and lists say who disagreed.

use api::archives::ExportFiles;
use api::decision_log::ListDecisionRows;
use api::designs::record::DecisionRecord;
use api::designs::{GetDecision, ListActiveDesigns};
use api::hand_over::ErasePerson;
use api::proposals::MergeProposal;
use api::reviews::{OverrideRequirement, WithdrawReview};
use api::search::SearchTeams;
use api::threads::PostReply;
use model::account::Caller;
use model::decision::{Fate, ThreadOutcome};
use model::gate::RequirementName;
use model::ids::ThreadId;
use model::review::Verdict;
use model::thread::{Kind, Outcome};
use sqlx::PgPool;
use testkit::world::{SLUG, World};

use super::{amend, merge, retire, standing};

pub async fn exported(world: &World) -> String {
    let files = world.service.call(&world.vi, ExportFiles { team: SLUG.into(), design: Some(1), after: None }).await.unwrap().items;
    files.into_iter().find(|file| file.path == "quorum/D-1-v1.md").and_then(|file| file.text).unwrap()
}

async fn record(world: &World) -> DecisionRecord {
    world.service.call(&world.vi, GetDecision { team: SLUG.into(), number: 1, version: 1 }).await.unwrap().into()
}

async fn answer(world: &World, who: &Caller, thread: ThreadId, outcome: Outcome, body: &str) {
    let reply = PostReply { thread, body: body.into(), outcome: Some(outcome), once: false, changes: Vec::new() };
    world.service.call(who, reply).await.unwrap();
}

/// Returns what the team's list says, and then each row of Decisions, newest first.
async fn listed(world: &World) -> Vec<Option<String>> {
    let design = world.service.call(&world.vi, ListActiveDesigns { team: SLUG.into() }).await.unwrap().remove(0);
    let log = world.service.call(&world.vi, ListDecisionRows { team: None, search: String::new(), status: None, after: None }).await;
    [design.standing.say_disagreed()].into_iter().chain(log.unwrap().page.items.into_iter().map(|row| row.disagreed)).collect()
}

#[track_caller]
fn assert_has(file: &str, parts: &[&str]) {
    for part in parts {
        assert!(file.contains(part), "“{part}” is missing in:\n{file}");
    }
}

#[testkit::test]
async fn a_withdrawn_approval_an_override_and_a_follow_up_are_told_as_they_were(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let review = world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    world.service.call(&world.bo, WithdrawReview { review }).await.unwrap();
    let thread = world.start_thread(&world.cy, proposal, "twice", Kind::Question).await;
    let waive =
        OverrideRequirement { proposal, revision: 1, requirement: RequirementName::Approved, reason: "The *audit* is near.".into() };
    world.service.call(&world.di, waive).await.unwrap();
    let (person, due) = (Some(world.cy.account), Some("2099-01-31".into()));
    let outcomes = vec![ThreadOutcome { fate: Fate::FollowUp, person, due, ..ThreadOutcome::risk(thread, "Measure it.".into()) }];
    world.service.call(&world.ada, MergeProposal { outcomes, ..merge(proposal, "We write twice.", &[]) }).await.unwrap();

    let record = record(&world).await;
    assert_eq!((record.votes[0].standing.as_str(), record.votes[0].caveat.as_deref()), ("withdrawn", Some("withdrawn")));
    assert_eq!((record.overrides[0].by.as_str(), record.credit.as_str()), ("Di", "Summary by Ada"));
    let first = standing(&world, &world.vi).await.first.unwrap();
    assert_eq!((first.approvers.len(), first.waivers[0].how.reason.as_str()), (0, "The *audit* is near."));
    let parts = [
        "\nSummary by Ada. No approval covers it: We write twice.\n",
        "- Bo had approved revision 1 (withdrawn)",
        "- The requirement “Approved” was overridden by Di on ",
        r": The \*audit\* is near.",
        "- Cy, by 2099-01-31, open: Measure it.\n",
    ];
    assert_has(&exported(&world).await, &parts);
}

#[testkit::test]
async fn a_reason_that_stands_in_for_a_summary_is_credited_to_its_proposal(db: PgPool) {
    let world = super::amended_world(db).await;
    let credits: Vec<String> = standing(&world, &world.vi).await.amendments.into_iter().map(|amendment| amendment.credit).collect();
    assert_eq!(credits, ["Reason from Di’s proposal", "Summary by Ada"]);
}

#[testkit::test]
async fn a_disagreement_outlasts_an_amendment_and_its_writer_until_it_is_retired(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let thread = world.start_thread(&world.cy, proposal, "twice", Kind::Blocking).await;
    world.post_if_draft(&world.cy, thread).await;
    answer(&world, &world.ada, thread, Outcome::WontDo, "It used 9% of the disk.").await;
    answer(&world, &world.cy, thread, Outcome::Disagree, "We double every year.").await;
    world.service.call(&world.ada, merge(proposal, "We write twice.", &[])).await.unwrap();
    amend(&world, "Wait longer", "A batch came late.", &[]).await;

    let named = |name: &str| Some(format!("{name} disagreed."));
    assert_eq!(listed(&world).await, [named("Cy"), None, named("Cy")]);
    let parts =
        ["- Cy disagreed (version 1, P-1): We double every year.\n", "- Cy raised: ", "  - Ada declined it: It used 9% of the disk.\n"];
    assert_has(&exported(&world).await, &parts);
    let search = SearchTeams { teams: vec![SLUG.into()], query: "batch".into(), exact: true };
    let found = world.service.call(&world.vi, search).await.unwrap().items;
    let row = found.iter().find(|row| row.comment.is_none()).unwrap();
    assert!(row.disagreed == named("Cy") && !row.detail_html.contains("disagreed"), "{row:?}");
    let home = world.service.call(&world.vi, api::home::GetHome { all_teams: false, rows: 0 }).await.unwrap();
    assert!(home.rows.iter().any(|row| row.sentence.ends_with(" Cy disagreed.")), "{:?}", home.rows);

    let erase = ErasePerson { account: world.cy.account, confirm: world.cy.email.clone(), successors: [].into() };
    world.service.call(&world.make_operator(&world.di).await, erase).await.unwrap();
    assert_eq!(listed(&world).await, [named("former member"), None, named("former member")]);
    let file = exported(&world).await;
    assert!(file.contains("We double every year.") && !file.contains("Cy"), "{file}");
    assert!(!serde_json::to_string(&record(&world).await).unwrap().contains(&world.cy.account.0.to_string()));

    let kept = standing(&world, &world.vi).await.disagreements.remove(0);
    world.service.call(&world.ada, retire(kept.id, "It lasted.")).await.unwrap();
    assert_eq!(listed(&world).await, [None, None, None]);
    assert_eq!(record(&world).await.disagreements[0].retired.as_ref().unwrap().reason, "It lasted.");
}
