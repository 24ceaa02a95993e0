//! Practice questions are chosen by a design's kind, answered in proposals, checked against the architecture and stored in decisions.

use api::designs::{CreateProposal, GetDecision, SetDesignKind};
use api::practices::{AddQuestion, AnswerQuestion, ChooseQuestions, GetChecklist, RemoveQuestion};
use api::proposals::MergeProposal;
use api::reviews::{GetGate, GetReviewBoard, OverrideRequirement};
use model::account::Caller;
use model::error::{AppError, Result};
use model::gate::RequirementName::PracticesMet;
use model::gate::RequirementStatus;
use model::ids::ProposalId;
use model::policy::Policy;
use model::practice::{AnswerChoice, DesignKind, Practice, Question, QuestionStatus};
use model::review::Verdict;
use sqlx::PgPool;
use testkit::world::{SLUG, World, conflict_code, invalid_field, set_policy};

/// An architecture in which the ledger database is a single point of failure.
const TEXT: &str = "\
# Ledger

## Storage

```architecture
service web replicas 2 metrics errors
database ledger replicas 1 backup daily
web -> ledger timeout 1s
flow \"Pay\" web
```
";

async fn answer(world: &World, who: &Caller, proposal: ProposalId, question: &str, choice: AnswerChoice, evidence: &str) -> Result<()> {
    world
        .service
        .call(who, AnswerQuestion { proposal, question: question.into(), choice, reason: "Looked at.".into(), evidence: evidence.into() })
        .await
}

/// Returns one question of a proposal's checklist.
async fn checklist_item(world: &World, proposal: ProposalId, question: &str) -> QuestionStatus {
    let checklist = world.service.call(&world.vi, GetChecklist { proposal }).await.unwrap();
    checklist.asked.into_iter().find(|asked| asked.question.id == question).unwrap()
}

#[testkit::test]
async fn high_risk_questions_need_good_answers_which_the_next_proposal_inherits(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    world.write(&world.ada, proposal, TEXT).await;
    world.send(proposal).await.unwrap();
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    // The architecture requirement is tested elsewhere.
    world.service.call(&world.di, set_policy(SLUG, Policy { architecture: false, ..Policy::default() })).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [], "nothing is asked of a design of no kind");
    assert_eq!(invalid_field(answer(&world, &world.ada, proposal, "Q101", AnswerChoice::Met, "").await), "question");

    world.service.call(&world.ada, SetDesignKind { team: SLUG.into(), number: 1, kind: Some(DesignKind::NewService) }).await.unwrap();
    assert!(
        matches!(
            world.service.call(&world.ada, SetDesignKind { team: SLUG.into(), number: 1, kind: None }).await,
            Err(AppError::Forbidden(_))
        ),
        "that would open the gate"
    );
    assert_eq!(world.unmet_requirements(proposal).await, [PracticesMet]);
    assert_eq!(checklist_item(&world, proposal, "Q101").await.stands, Some(AnswerChoice::NotMet), "the model answers");
    assert!(matches!(answer(&world, &world.bo, proposal, "Q104", AnswerChoice::Met, "").await, Err(AppError::Forbidden(_))));
    assert_eq!(invalid_field(answer(&world, &world.ada, proposal, "Q104", AnswerChoice::Met, "Elsewhere").await), "evidence");
    for question in ["Q101", "Q104", "Q203", "Q301", "Q501"] {
        answer(&world, &world.ada, proposal, question, AnswerChoice::Met, "ledger").await.unwrap();
    }
    let contradicted = checklist_item(&world, proposal, "Q101").await;
    assert_eq!(contradicted.model, "The answer says there is no single point of failure, but the model has one: ledger.");
    assert_eq!((contradicted.contradicted, contradicted.answers[0].link.as_deref()), (true, Some("#s-storage")));
    assert_eq!(conflict_code(world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await), "gate-not-met");

    answer(&world, &world.cy, proposal, "Q101", AnswerChoice::NotApplicable, "").await.unwrap();
    let board = world.service.call(&world.vi, GetReviewBoard { proposal }).await.unwrap();
    assert_eq!(board.practices.as_deref(), Some("6 of 11 answered"));
    assert_eq!(world.unmet_requirements(proposal).await, []);
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    let kept = world.service.call(&world.vi, GetDecision { team: SLUG.into(), number: 1, version: 1 }).await.unwrap().practices;
    let given: Vec<&str> = kept[0].answers.iter().map(|answer| answer.by.name.as_str()).collect();
    assert_eq!((kept.len(), given), (11, vec!["Cy", "Ada"]), "the last one first");
    let file = super::standing::record::exported(&world).await;
    for part in [
        "\n- Not applicable: ",
        "\n  - Not applicable according to Cy on ",
        ": Looked at.\n    - Its evidence: ledger\n",
        "\n- Not answered: ",
    ] {
        assert!(file.contains(part), "{part} is not in {file}");
    }

    let (next, _) = world
        .service
        .call(&world.ada, CreateProposal { team: SLUG.into(), number: 1, title: "Another".into(), why: String::new() })
        .await
        .unwrap();
    let taken = checklist_item(&world, next, "Q101").await.answers;
    assert_eq!((taken.len(), taken[0].by.name.as_str(), taken[0].taken_over), (1, "Cy", true));
}

#[testkit::test]
async fn an_admin_chooses_the_questions_and_can_override_open_questions(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let (service, di) = (&world.service, &world.di);
    service.call(&world.ada, SetDesignKind { team: SLUG.into(), number: 1, kind: Some(DesignKind::ApiChange) }).await.unwrap();
    let own =
        Question { id: String::new(), practice: Practice::People, high: true, asks: " Does Legal know? ".into(), why: "They sue.".into() };
    assert!(matches!(
        service.call(&world.ada, AddQuestion { team: SLUG.into(), kind: DesignKind::ApiChange, question: own.clone() }).await,
        Err(AppError::Forbidden(_))
    ));
    service.call(di, ChooseQuestions { team: SLUG.into(), kind: DesignKind::ApiChange, questions: vec!["Q601".into()] }).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [], "what is left is of normal risk");
    service.call(di, AddQuestion { team: SLUG.into(), kind: DesignKind::ApiChange, question: own }).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [PracticesMet]);
    let asked = service.call(&world.vi, GetChecklist { proposal }).await.unwrap().asked;
    let asks: Vec<&str> = asked.iter().map(|asked| asked.question.asks.as_str()).collect();
    assert_eq!(asks[1..], ["Does Legal know?"]);

    service
        .call(di, OverrideRequirement { proposal, revision: 1, requirement: PracticesMet, reason: "They are on leave.".into() })
        .await
        .unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, []);
    let legal = &asked[1].question.id;
    answer(&world, &world.ada, proposal, legal, AnswerChoice::NotMet, "").await.unwrap();
    let gate = service.call(&world.vi, GetGate { proposal }).await.unwrap();
    let line = gate.requirements.iter().find(|line| line.name == PracticesMet).unwrap();
    assert_eq!(
        (line.state, line.why.as_str()),
        (RequirementStatus::Unmet, "High-risk questions still open: “Does Legal know?” (not met)."),
        "a no ends the override"
    );
    service.call(di, RemoveQuestion { team: SLUG.into(), question: legal.into() }).await.unwrap();
    assert!(matches!(service.call(di, RemoveQuestion { team: SLUG.into(), question: legal.into() }).await, Err(AppError::NotFound(_))));
    assert_eq!(world.unmet_requirements(proposal).await, []);
}
