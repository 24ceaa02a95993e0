//! Where the parser guesses what an author meant, the guess must not block a merge.
//!
//! It guesses at an undeclared target after a comma, a name that is spelt like a property, an undeclared client, and `any of` in a flow.
//! Stored designs were accepted without these corrections.

use crate::analysis::RuleInput;
use crate::finding::{Finding, Severity};
use crate::{Model, rules};

/// Makes warnings of the open errors that the text does not have without the corrections.
pub(crate) fn soften_errors(model: &Model, findings: &mut [Finding]) {
    let Some(uncorrected) = model.uncorrected.as_deref().filter(|_| findings.iter().any(Finding::is_open_error)) else { return };
    let input = RuleInput::new(uncorrected);
    let errors = rules::all().flat_map(|rule| rule.findings(&input)).filter(Finding::is_open_error);
    let mut certain: Vec<String> = errors.flat_map(|error| keys(uncorrected, &error)).collect();
    certain.sort_unstable();
    for finding in findings.iter_mut().filter(|finding| finding.is_open_error()) {
        if !keys(model, finding).iter().any(|key| certain.binary_search(key).is_ok()) {
            finding.severity = Severity::Warning;
        }
    }
}

/// Identifies a finding in both models, even if it is part of a group in only one.
fn keys(model: &Model, finding: &Finding) -> Vec<String> {
    let elements = finding.includes.iter().map(|(element, _)| *element).chain([finding.element]);
    elements.map(|element| format!("{} {} {}", finding.rule.id, element.noun(), model.name(element))).collect()
}

#[cfg(test)]
mod tests;
