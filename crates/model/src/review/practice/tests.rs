//! Tests of the built-in questions, a team's selection and the status of a question.

use std::collections::BTreeSet;

use time::OffsetDateTime;

use super::*;
use crate::account::Person;

fn answered(choice: AnswerChoice) -> Answer {
    Answer {
        by: Person { id: None, name: "Ada".into(), via: None },
        at: OffsetDateTime::UNIX_EPOCH,
        choice,
        reason: "Looked at.".into(),
        evidence: String::new(),
        link: None,
        taken_over: false,
    }
}

fn question(id: &str) -> Question {
    Checklists::default().questions().into_iter().map(|(question, _)| question).find(|question| question.id == id).unwrap()
}

fn findings(open: &[(&'static str, &str)]) -> ArchitectureFindings {
    ArchitectureFindings {
        open: open.iter().map(|(rule, element)| (*rule, (*element).to_owned())).collect(),
        undecided: Vec::new(),
        has_flows: true,
    }
}

#[test]
fn every_practice_has_its_questions_and_every_kind_has_high_risk_questions() {
    for (index, practice) in Practice::ALL.into_iter().enumerate() {
        let ids: Vec<&str> = built_in_questions().filter(|(one, _)| *one == practice).map(|(_, built_in)| built_in.id).collect();
        assert!(ids.len() >= 5, "{practice:?}");
        assert!(ids.iter().all(|id| id.starts_with(&format!("Q{}", index + 1))), "{ids:?}");
        assert_eq!(serde_json::to_value(practice).unwrap(), practice.as_str());
    }
    let ids: BTreeSet<&str> = built_in_questions().map(|(_, built_in)| built_in.id).collect();
    assert_eq!(ids.len(), built_in_questions().count(), "no id is given twice");
    for kind in DesignKind::BUILT_IN {
        let asked = Checklists::default().questions_for(kind);
        assert_eq!(asked.len(), kind.default_questions().len(), "{kind:?} has only default questions that exist");
        assert!(asked.iter().any(|question| question.high) && asked.iter().any(|question| question.practice == Practice::People));
        assert_eq!(kind.to_string().parse(), Ok(kind));
        assert_eq!(serde_json::to_value(kind).unwrap(), kind.built_in_key().unwrap());
    }
}

#[test]
fn a_team_chooses_what_it_asks_and_adds_its_own() {
    let mut team = Checklists::default();
    let ids = |team: &Checklists, kind| team.questions_for(kind).into_iter().map(|question| question.id).collect::<Vec<_>>();
    assert!(team.choose(DesignKind::ApiChange, &["Q601".into(), "Q101".into()]));
    assert_eq!(ids(&team, DesignKind::ApiChange), ["Q101", "Q601"], "in the order of the practices");
    assert!(!team.choose(DesignKind::ApiChange, &["Q999".into()]));
    let own =
        |id: &str| Question { id: id.into(), practice: Practice::Failure, high: true, asks: "Own?".into(), why: "Once burnt.".into() };
    assert!(team.add(DesignKind::ApiChange, own("1f")) && team.add(DesignKind::NewService, own("2f")));
    assert_eq!(ids(&team, DesignKind::ApiChange), ["Q101", "1f", "Q601"]);
    assert_eq!(ids(&team, DesignKind::NewService).len(), DesignKind::NewService.default_questions().len() + 1);
    assert_eq!(ids(&team, DesignKind::DataMigration), DesignKind::DataMigration.default_questions());
    let json = serde_json::to_string(&team).unwrap();
    assert_eq!(serde_json::from_str::<Checklists>(&json).unwrap(), team);
    assert!(team.remove("1f") && !team.remove("1f") && !team.remove("Q101"));
    assert_eq!(ids(&team, DesignKind::ApiChange), ["Q101", "Q601"]);
}

#[test]
fn a_persons_answer_counts_unless_the_model_contradicts_it() {
    use AnswerChoice::{Met, NotApplicable, NotMet};
    let one = findings(&[("F101", "ledger"), ("F102", "ledger"), ("F301", "web -> psp")]);
    let many = findings(&[("F101", "a"), ("F101", "b"), ("F102", "c"), ("F101", "d")]);
    let (clean, sketch) = (findings(&[]), ArchitectureFindings { has_flows: false, ..findings(&[]) });
    let silent = ArchitectureFindings { undecided: vec!["F101"], ..findings(&[]) };
    for (id, answers, found, effective_answer, lacks, says) in [
        ("Q101", None, None, None, Some("not answered"), ""),
        ("Q101", Some(Met), None, Some(Met), None, ""),
        ("Q101", Some(NotMet), None, Some(NotMet), Some("not met"), ""),
        ("Q101", None, Some(&clean), Some(Met), None, "The model has no single point of failure."),
        ("Q101", None, Some(&silent), None, Some("not answered"), "The model does not say."),
        ("Q101", Some(Met), Some(&silent), Some(Met), None, "The model does not say."),
        ("Q101", None, Some(&sketch), None, Some("not answered"), ""),
        (
            "Q101",
            None,
            Some(&one),
            Some(NotMet),
            Some("not met"),
            "There should be no single point of failure, but the model has one: ledger.",
        ),
        (
            "Q101",
            Some(Met),
            Some(&one),
            Some(Met),
            Some("contradicted by the model"),
            "The answer says there is no single point of failure, but the model has one: ledger.",
        ),
        (
            "Q101",
            Some(NotApplicable),
            Some(&many),
            Some(NotApplicable),
            None,
            "There should be no single point of failure, but the model has 4: a, b, c and one other.",
        ),
        // Having backups does not prove that a restore was tested. Normal-risk questions never block.
        ("Q104", None, Some(&clean), None, Some("not answered"), ""),
        ("Q302", None, None, None, None, ""),
        ("Q601", None, Some(&one), None, None, ""),
    ] {
        let asked = QuestionStatus::evaluate(question(id), answers.map(answered).into_iter().collect(), found);
        assert_eq!((asked.stands, asked.blocker(), asked.model.as_str()), (effective_answer, lacks, says), "{id} {answers:?}");
    }
}

#[test]
fn the_last_answer_counts_and_the_summary_counts_all_questions() {
    let found = findings(&[("F101", "ledger")]);
    let asked = [
        QuestionStatus::evaluate(question("Q101"), vec![answered(AnswerChoice::Met), answered(AnswerChoice::NotMet)], Some(&found)),
        QuestionStatus::evaluate(question("Q104"), vec![answered(AnswerChoice::NotMet), answered(AnswerChoice::Met)], Some(&found)),
        QuestionStatus::evaluate(question("Q601"), vec![], Some(&found)),
    ];
    assert_eq!(summary(&asked), "2 of 3 answered, 1 contradicted");
    assert_eq!(summary(&asked[1..]), "1 of 2 answered");
    assert_eq!(asked[1].blocker(), Some("not met"));
}
