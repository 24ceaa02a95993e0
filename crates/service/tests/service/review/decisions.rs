//! What a decision record stores permanently.

use api::designs::{CreateProposal, DeleteDesign, GetDecision, ListDecisions};
use api::proposals::MergeProposal;
use api::reviews::SubmitReview;
use api::suggestions::{AcceptSuggestion, RejectSuggestion};
use model::error::AppError;
use model::gate::{RequirementName, RequirementStatus};
use model::review::Verdict;
use model::suggestion::SuggestionState;
use model::thread::Kind;
use sqlx::PgPool;
use testkit::world::{SLUG, World};

#[testkit::test]
async fn a_decision_keeps_votes_gate_risks_and_text(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let not_yet = "Not yet.";
    world
        .service
        .call(&world.cy, SubmitReview { summary: not_yet.into(), ..SubmitReview::new(proposal, 1, Verdict::RequestChanges) })
        .await
        .unwrap();
    world.review(&world.ada, proposal, 1, Verdict::Approve).await.unwrap();
    world.write(&world.ada, proposal, "# Ledger\n\nEvery payment is written twice, **checked**.\n").await;
    world.send(proposal).await.unwrap();
    world.review(&world.cy, proposal, 2, Verdict::Approve).await.unwrap();
    world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    world.service.call(&world.ada, MergeProposal::new(proposal, 2)).await.unwrap();

    let decision = world.service.call(&world.vi, GetDecision { team: SLUG.into(), number: 1, version: 1 }).await.unwrap();
    let votes: Vec<_> = decision.votes.iter().map(|vote| (vote.by.name.as_str(), vote.revision, vote.verdict, vote.counted)).collect();
    assert_eq!(votes, [("Cy", 1, Verdict::RequestChanges, false), ("Ada", 1, Verdict::Approve, false), ("Cy", 2, Verdict::Approve, true),]);
    assert_eq!(decision.votes[0].summary, "Not yet.");
    assert!(decision.gate.is_met() && decision.gate.requirements.len() == RequirementName::ALL.len());
    assert_eq!((decision.risks.len(), decision.risks[0].quote.as_str(), decision.risks[0].by.as_str()), (1, "twice", "Bo"));
    assert_eq!((decision.proposal, decision.revision, decision.version, decision.title.as_str()), (1, 2, 1, "Ledger"));
    assert_eq!((decision.by.name.as_str(), decision.content_hash.len()), ("Ada", 64));
    assert!(decision.text.html.contains("<strong"), "{}", decision.text.html);
}

#[testkit::test]
async fn a_gate_that_was_stored_without_states_is_still_readable(db: PgPool) {
    let world = World::new(db).await;
    world.service.call(&world.ada, MergeProposal::new(world.approved_proposal().await, 1)).await.unwrap();
    for (met, state) in [(true, RequirementStatus::Met), (false, RequirementStatus::Unmet)] {
        let stored = serde_json::json!([{ "name": "approved", "met": met, "why": "Bo approved revision 2.", "who": "" }]);
        sqlx::query("update decisions set gate = $1").bind(stored).execute(&world.db).await.unwrap();
        let decision = world.service.call(&world.vi, GetDecision { team: SLUG.into(), number: 1, version: 1 }).await.unwrap();
        let read = &decision.gate.requirements[0];
        assert_eq!((read.name, read.state, &read.overridden), (RequirementName::Approved, state, &None));
    }
}

#[testkit::test]
async fn a_decision_keeps_the_names_that_people_had_at_the_merge(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    sqlx::query("update accounts set name = 'Somebody else'").execute(&world.db).await.unwrap();
    let decision = world.service.call(&world.vi, GetDecision { team: SLUG.into(), number: 1, version: 1 }).await.unwrap();
    assert_eq!((decision.votes[0].by.name.as_str(), decision.votes[0].by.id), ("Bo", Some(world.bo.account)));
}

#[testkit::test]
async fn decisions_are_listed_newest_first_for_members_only(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    assert!(world.service.call(&world.vi, ListDecisions { team: SLUG.into(), number: 1, after: None }).await.unwrap().items.is_empty());
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    let (second, _) = world
        .service
        .call(&world.ada, CreateProposal { team: SLUG.into(), number: 1, title: "Shorter".into(), why: String::new() })
        .await
        .unwrap();
    world.write(&world.ada, second, "# Ledger\n\nShort.\n").await;
    world.send(second).await.unwrap();
    world.review(&world.bo, second, 1, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(second, 1)).await.unwrap();
    let page = world.service.call(&world.vi, ListDecisions { team: SLUG.into(), number: 1, after: None }).await.unwrap();
    assert_eq!(page.items.iter().map(|line| line.version).collect::<Vec<_>>(), [2, 1]);
    assert_eq!(page.next, None);
    assert!(matches!(
        world.service.call(&world.eve, ListDecisions { team: SLUG.into(), number: 1, after: None }).await,
        Err(AppError::NotFound(_))
    ));
    assert!(matches!(
        world.service.call(&world.eve, GetDecision { team: SLUG.into(), number: 1, version: 1 }).await,
        Err(AppError::NotFound(_))
    ));
    assert!(matches!(
        world.service.call(&world.vi, GetDecision { team: SLUG.into(), number: 1, version: 3 }).await,
        Err(AppError::NotFound(_))
    ));
}

#[testkit::test]
async fn a_design_with_a_decision_cannot_be_deleted(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    assert!(world.service.call(&world.di, DeleteDesign { team: SLUG.into(), number: 1, title: "Ledger".into() }).await.is_err());
    assert!(world.service.call(&world.di, GetDecision { team: SLUG.into(), number: 1, version: 1 }).await.is_ok());
}

#[testkit::test]
async fn a_decision_shows_suggestions_and_their_outcomes(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    world.service.call(&world.ada, AcceptSuggestion { thread: world.suggest(proposal, "twice", "once").await, edition: 1 }).await.unwrap();
    world
        .service
        .call(&world.ada, RejectSuggestion { thread: world.suggest(proposal, "entries", "rows").await, edition: 1, reason: String::new() })
        .await
        .unwrap();
    world.send(proposal).await.unwrap();
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    let settled = world.service.call(&world.vi, GetDecision { team: SLUG.into(), number: 1, version: 1 }).await.unwrap().settled;
    let shown: Vec<_> = settled.iter().map(|one| (one.by.name.as_str(), one.edits[0].replacement.as_str(), one.outcome)).collect();
    assert_eq!(shown, [("Bo", "once", Some(SuggestionState::Accepted)), ("Bo", "rows", Some(SuggestionState::Rejected))]);
}
