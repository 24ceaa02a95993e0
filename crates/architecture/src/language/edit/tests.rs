//! Tests that an edit settles its finding and leaves the model readable.

use proptest::prelude::*;

use super::*;
use crate::analysis::Analysis;
use crate::arbitrary;
use crate::parse::parse_model;
use crate::question::Answer;

fn apply(text: &str, Edit { from, to, insert }: Edit) -> String {
    [&text[..from], &insert, &text[to..]].concat()
}

/// Returns the text after an edit for the first finding of a rule.
fn edited(text: &str, rule: &str, edit: impl Fn(&str, &Model, &Finding) -> Option<Edit>) -> Option<String> {
    let model = parse_model(text).model;
    let finding = Analysis::new(&model).findings.into_iter().find(|finding| finding.rule.id == rule).unwrap();
    let after = apply(text, edit(text, &model, &finding)?);
    assert_eq!(parse_model(&after).problems, [], "{after}");
    Some(after)
}

fn answered(text: &str, rule: &str, words: &str) -> Option<String> {
    edited(text, rule, |text, model, finding| answer(text, model, finding, words))
}

fn accepted(text: &str, rule: &str, reason: &str) -> Option<String> {
    let after = edited(text, rule, |text, model, finding| accept(text, model, finding, reason))?;
    let analysis = Analysis::new(&parse_model(&after).model);
    assert!(analysis.findings.iter().any(|finding| finding.rule.id == rule && finding.accepted.is_some()), "{after}");
    Some(after)
}

#[test]
fn an_answer_goes_at_the_end_of_its_line_before_a_comment() {
    let text = "```architecture\ndatabase db data personal  # the orders\n```\n";
    assert_eq!(answered(text, "F104", "backup daily").unwrap(), text.replace("personal", "personal backup daily"));
    assert_eq!(answered(text, "F104", "owner @me"), None);
}

#[test]
fn an_answer_declares_an_implied_component_and_those_that_would_look_like_slips() {
    let text = "- A list\n\n  ```architecture\n  flow \"Buy\" app -> shop1 -> shop2\n  ```\n";
    let expected = text.replace("shop2\n", "shop2\n  service shop2 replicas 2\n  service shop1\n");
    assert_eq!(answered(text, "F101", "replicas 2").unwrap(), expected);
    assert!(answered("```architecture\nflow \"Buy\" app", "F101", "replicas 1").unwrap().ends_with("app\nservice app replicas 1\n"));
}

#[test]
fn a_reason_stays_one_comment() {
    let text = "```architecture\ndatabase db backup none\n```\n";
    assert_eq!(
        accepted(text, "F104", " a copy\n```\n# of it ").unwrap(),
        text.replace("database", "# accept F104: a copy ``` # of it\ndatabase")
    );
    assert_eq!(accepted(text, "F104", " \n"), None);
    assert_eq!(accepted("```architecture\ndatabase db", "F104", "it is unknown"), None, "a question is answered instead");
}

#[test]
fn what_has_no_line_gets_one_for_its_acceptance() {
    let text = "```architecture\nexternal psp\nflow \"Pay\" web -> psp slo 99%\n";
    assert_eq!(accepted(text, "F103", "rare").unwrap(), format!("{text}web -> psp  # accept F103: rare\n"));
    let text = "```architecture\nflow \"A\" a -> x -> y -> z\nflow \"B\" b -> x -> y -> z\n";
    assert_eq!(accepted(text, "F114", "small").unwrap(), format!("{text}system  # accept F114: small\n"));
}

proptest! {
    #[test]
    fn every_answer_ends_its_question(text in arbitrary::nonsense()) {
        let before = parse_model(&text);
        for finding in Analysis::new(&before.model).findings.iter().filter(|_| before.problems.is_empty()) {
            let Some(question) = finding.question() else { continue };
            for Answer { words, .. } in question.answers() {
                let after = parse_model(&apply(&text, answer(&text, &before.model, finding, words).unwrap()));
                prop_assert_eq!(&after.problems, &[]);
                let findings = Analysis::new(&after.model).findings;
                prop_assert!(findings.iter().filter_map(Finding::question).all(|other| other.asks != question.asks));
            }
        }
    }
}
