//! Tests that high-risk questions block the merge until they have a good answer.

use super::*;
use crate::practice::{Answer, AnswerChoice, Practice, Question};

/// Builds a high-risk question with its answers, newest first.
pub fn question_status(text: &str, answers: &[AnswerChoice]) -> QuestionStatus {
    let question = Question { id: "1f".into(), practice: Practice::Failure, high: true, asks: text.into(), why: "Once burnt.".into() };
    let answer = |choice: &AnswerChoice| Answer {
        by: person(0),
        at: OffsetDateTime::UNIX_EPOCH,
        choice: *choice,
        reason: "Looked at.".into(),
        evidence: String::new(),
        link: None,
        taken_over: false,
    };
    QuestionStatus::evaluate(question, answers.iter().map(answer).collect(), None)
}

#[test]
fn three_open_high_risk_questions_are_named_and_the_rest_are_counted() {
    use RequirementName::PracticesMet as Name;
    assert_state(&ready(), Name, RequirementStatus::NotApplicable, "This design has no checklist.");
    let facts = |practices| GateFacts { practices: Some(practices), ..ready() };
    let normal = || {
        let status = question_status("Short?", &[]);
        QuestionStatus { question: Question { high: false, ..status.question }, ..status }
    };
    let good = vec![
        question_status("Tried?", &[AnswerChoice::Met, AnswerChoice::NotMet]),
        question_status("Known?", &[AnswerChoice::NotApplicable]),
        normal(),
    ];
    assert_met(facts(good), Name, true, "No high-risk questions are open.");
    let contradicted = QuestionStatus { contradicted: true, ..question_status("Twice?", &[AnswerChoice::Met]) };
    let open = vec![
        contradicted,
        question_status("Tried?", &[AnswerChoice::NotMet]),
        question_status("Known?", &[]),
        normal(),
        question_status("Safe?", &[]),
    ];
    let why = "High-risk questions still open: “Twice?” (contradicted by the model), “Tried?” (not met), “Known?” (not answered) \
        and one other.";
    assert_met(facts(open), Name, false, why);
}
