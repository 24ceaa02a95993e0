//! Tests of the order of findings and of accepting them.

use proptest::prelude::*;

use super::*;
use crate::{arbitrary, parse::parse_model};

#[test]
fn a_finding_is_accepted_beside_its_line_or_above_it() {
    let text = "```architecture
system S
# accept F104: it is copied from elsewhere
database db
service web  # accept F405: everybody
zone a b  # accept F102: there is no other
service api replicas 2 in a
flow \"Buy\" api
# accept F103: nobody else takes this card
flow \"Pay\" web
";
    let model = parse_model(text).model;
    let analysis = Analysis::new(&model);
    let accepted = analysis.findings.iter().filter_map(|finding| Some((finding.rule.id, &finding.accepted.as_ref()?.reason[..])));
    assert_eq!(accepted.collect::<Vec<_>>(), [("F102", "there is no other"), ("F104", "it is copied from elsewhere")]);
    assert_eq!(analysis.unused_acceptances.iter().map(|idle| &idle.rule[..]).collect::<Vec<_>>(), ["F405", "F103"]);
}

#[test]
fn the_most_severe_findings_come_first() {
    let model = parse_model("```architecture\nservice a\nservice b\ndatabase db\na -> db\nflow \"Buy\" a").model;
    let severities: Vec<_> = Analysis::new(&model).findings.iter().map(|finding| finding.severity).collect();
    assert!(severities.is_sorted() && severities.len() > 5, "{severities:?}");
}

/// Returns the findings of one rule: the element, the number that it includes, and whether it is accepted.
fn findings_of(id: &str, block: &str) -> Vec<(String, usize, bool)> {
    let model = parse_model(&format!("```architecture\n{block}")).model;
    let analysis = Analysis::new(&model);
    assert_eq!(analysis.unused_acceptances, []);
    let findings = analysis.findings.iter().filter(|finding| finding.rule.id == id);
    findings.map(|finding| (model.name(finding.element), finding.includes.len(), finding.accepted.is_some())).collect()
}

#[test]
fn the_machine_is_reported_instead_of_its_containers() {
    let block = |machine: &str, accepted: usize| {
        let container =
            |one| format!("service c{one} replicas 1 in box{}\nweb -> c{one}\n", if one < accepted { " # accept F101: small" } else { "" });
        format!("zone box{machine}\nclient web\n{}flow \"Buy\" web", (0..13).map(container).collect::<String>())
    };
    assert_eq!(findings_of("F101", &block("", 0)), [("box".into(), 13, false)]);
    assert_eq!(findings_of("F102", &block("", 0)), []);
    assert_eq!(findings_of("F101", &block(" # accept F101: small", 0)), [("box".into(), 13, true)]);
    assert_eq!(findings_of("F101", &block("", 2)), [("box".into(), 11, false), ("c0".into(), 0, true), ("c1".into(), 0, true)]);
    assert!(findings_of("F101", &block("", 13)).iter().all(|(.., is_accepted)| *is_accepted));
    assert_eq!(
        findings_of("F101", &block("", 0).replace("zone box", "service box replicas 1").replace(" replicas 1 in ", " on ")),
        [("box".into(), 0, false)]
    );
    assert_eq!(findings_of("F101", &block("", 0).replace("zone box", "system S").replace(" in box", "")), [("S".into(), 13, false)]);
}

#[test]
fn one_weak_dependency_is_reported_instead_of_seven_objectives() {
    let flows: String = (0..7).map(|flow| format!("flow \"{flow}\" web slo 99.9%\n")).collect::<Vec<_>>().concat();
    let block = format!("client web\nexternal psp availability 99%\nweb -> psp\n{flows}");
    assert_eq!(findings_of("F206", &block), [("psp".into(), 7, false)]);
    let one_accepted = block.replacen("99.9%", "99.9% # accept F206: rare", 1);
    assert_eq!(findings_of("F206", &one_accepted), [("psp".into(), 6, false), ("0".into(), 0, true)]);
}

#[test]
fn a_missed_objective_becomes_an_error_once_its_single_point_of_failure_is_accepted() {
    let errors = |accepted: &str| {
        let model = parse_model(&format!("```architecture\nservice a replicas 1 availability 90%{accepted}\nflow \"Buy\" a slo 99%")).model;
        Analysis::new(&model).findings.iter().filter(|finding| finding.is_open_error()).map(|finding| finding.rule.id).collect::<Vec<_>>()
    };
    assert_eq!((errors(""), errors(" # accept F101: small")), (vec!["F101"], vec!["F206"]));
}

#[test]
fn accepting_a_single_point_of_failure_states_it() {
    let block = "zone box # accept F101: small\nservice a in box\nservice b in box\nflow \"Buy\" a -> b";
    assert_eq!(findings_of("F101", block), [("box".into(), 2, true)]);
    assert_eq!(findings_of("F101", "system S # accept F101: small\nflow \"Buy\" a -> b -> c"), [("S".into(), 3, true)]);
}

#[test]
fn an_empty_model_has_no_findings() {
    assert!(Analysis::new(&Model::default()).findings.is_empty());
}

proptest! {
    #[test]
    fn any_text_is_analysed(text in arbitrary::nonsense()) {
        Analysis::new(&parse_model(&text).model);
    }

    #[test]
    fn any_model_is_analysed(model in arbitrary::model()) {
        Analysis::new(&model);
    }
}

#[test]
fn long_words_and_countless_arrows_are_refused() {
    let problems = |block: &str| parse_model(&format!("```architecture\n{block}")).problems.into_iter().map(|one| one.says).next();
    let labelled = |length: usize| format!("service a \"{}\"", "é".repeat(length));
    assert_eq!(problems(&labelled(1_000)), None);
    assert_eq!(problems(&labelled(1_001)).as_deref(), Some("This is too long: the limit is 1000 characters."));
    let names = |first: usize| (first..first + 20).map(|one| format!("c{one}")).collect::<Vec<_>>().join(" ");
    let lines = (0..1_100).map(|one| format!("service c{one}")).chain((1..1_002).map(|first| format!("c0 -> any of ({})", names(first))));
    assert_eq!(problems(&lines.collect::<Vec<_>>().join("\n")).as_deref(), Some("Too many arrows: the limit is 20000. Split the model."));
}

#[test]
fn alternatives_keep_their_name_when_declarations_move() {
    let name =
        |block: &str| parse_model(&format!("```architecture\n{block}\nw -> any of (a, b)")).model.name(crate::Element::Dependency(0));
    assert_eq!(name("service w\nservice b\nservice a"), name("service w\nservice a\nservice b"));
}
