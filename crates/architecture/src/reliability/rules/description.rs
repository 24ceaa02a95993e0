//! Rules about the description itself: words that may be misread, and what is too large to compute.

use crate::Element;
use crate::analysis::RuleInput;
use crate::finding::{Findings, Rule, Severity};
use crate::sentence::list_flows;

pub const RULES: &[Rule] = &[
    Rule {
        id: "F001",
        severity: Severity::Warning,
        title: "Word may be misread",
        why: "The analysis follows the text as it is read, not as it was meant.",
        fix: "Change or remove the word.",
        source: "The grammar",
        find: doubts,
    },
    Rule {
        id: "F002",
        severity: Severity::Warning,
        title: "Too large to compute",
        why: "Every analysis has a limit on its work, so that no text can keep the server or the editor busy.",
        fix: "Use fewer alternatives or fewer zones with an availability, or split the design and refer to its parts with see.",
        source: "The limits",
        find: too_large,
    },
];

fn doubts(input: &RuleInput, findings: &mut Findings) {
    for (element, message) in &input.model.doubts {
        findings.add(*element, message.clone());
    }
}

fn too_large(input: &RuleInput, findings: &mut Findings) {
    let flows: Vec<usize> = (0..input.flows.len()).filter(|flow| input.flows[*flow].is_too_large).collect();
    if input.graph.is_incomplete() {
        findings.add(Element::System, "Too large to compute: some failures may have more effects than are shown.".into());
    } else if !flows.is_empty() {
        let message = format!("Too large to compute: the availability of {} is given only as a range.", list_flows(input.model, &flows));
        findings.add(Element::System, message);
    }
}
