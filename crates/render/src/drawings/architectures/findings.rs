//! The architecture findings of a text, in the form that the questions need.

use architecture::analysis::Analysis;
use architecture::finding::Basis;
use architecture::{Element, parse};
use model::practice::ArchitectureFindings;

/// Returns the findings that are not accepted, or `None` if the text describes no architecture.
pub fn open_findings(text: &str) -> Option<ArchitectureFindings> {
    let model = parse::parse_model(text).model;
    if model.components.is_empty() {
        return None;
    }
    let name = |element: Element| if element == Element::System { "the whole system".to_owned() } else { model.title(element) };
    let findings = Analysis::new(&model).findings;
    let open = findings.iter().filter(|finding| finding.accepted.is_none());
    let (stated, silent): (Vec<_>, Vec<_>) = open.partition(|finding| matches!(finding.basis, Basis::Stated));
    Some(ArchitectureFindings {
        open: stated.into_iter().map(|finding| (finding.rule.id, name(finding.element))).collect(),
        undecided: silent.into_iter().map(|finding| finding.rule.id).collect(),
        has_flows: !model.flows.is_empty(),
    })
}

#[cfg(test)]
mod tests {
    use model::practice::{ModelEvidence, built_in_questions};

    use super::*;

    #[test]
    fn questions_refer_to_existing_rules() {
        for (_, question) in built_in_questions() {
            if let ModelEvidence::Contradicts(_, rules) | ModelEvidence::Answers(_, rules) = question.model {
                assert!(!rules.is_empty());
                for rule in rules {
                    assert!(architecture::rules::all().any(|one| one.id == *rule), "{}: {rule}", question.id);
                }
            }
        }
    }

    #[test]
    fn accepted_findings_are_left_out() {
        let block = |accepted: &str| {
            format!(
                "```architecture\nservice web replicas 2\n{accepted}database ledger replicas 1 backup daily\nweb -> ledger timeout 1s\nflow \"Pay\" web\n```\n"
            )
        };
        let ledger = ("F101", "ledger".to_owned());
        assert!(open_findings(&block("")).unwrap().open.contains(&ledger));
        assert!(!open_findings(&block("# accept F101: a restore takes ten minutes\n")).unwrap().open.contains(&ledger));
        let silent = open_findings(&block("").replace("replicas 1", "")).unwrap();
        assert!(!silent.open.contains(&ledger) && silent.undecided.contains(&"F101"));
        assert_eq!(open_findings("# Nothing but words\n"), None);
    }
}
