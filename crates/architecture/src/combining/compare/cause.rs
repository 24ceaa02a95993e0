//! Telling the findings that a change causes from those that were there before it.

use std::collections::BTreeMap;

use super::{FindingKey, keys, stated_values};
use crate::analysis::Analysis;
use crate::finding::{Finding, Severity};
use crate::{Element, Model};

/// A change to a model, as far as it explains findings.
pub struct Cause<'a> {
    before: &'a Model,
    after: &'a Model,
    old_elements: BTreeMap<(&'static str, String), Element>,
    /// The severity of each earlier finding, and the number of flows that it concerned.
    old_findings: BTreeMap<FindingKey, (Severity, usize)>,
}

impl<'a> Cause<'a> {
    pub fn new(before: &'a Model, after: &'a Model) -> Self {
        Self::with_findings(before, &Analysis::new(before).findings, after)
    }

    pub(super) fn with_findings(before: &'a Model, findings: &[Finding], after: &'a Model) -> Self {
        let mut old_findings = BTreeMap::new();
        for finding in findings {
            old_findings.extend(keys(before, finding).into_iter().map(|key| (key, (finding.severity, finding.flows.len()))));
        }
        let old_elements = before.elements().map(|element| ((element.noun(), before.name(element)), element)).collect();
        Self { before, after, old_elements, old_findings }
    }

    /// Returns whether a finding of the new model is new, has become worse, or is on a line that the change edits.
    pub fn causes(&self, finding: &Finding) -> bool {
        let was_as_bad = |key: &FindingKey| {
            self.old_findings.get(key).is_some_and(|(severity, flows)| *severity <= finding.severity && *flows >= finding.flows.len())
        };
        !keys(self.after, finding).iter().all(was_as_bad) || self.is_edited(finding.element)
    }

    fn is_edited(&self, element: Element) -> bool {
        let old = self.old_elements.get(&(element.noun(), self.after.name(element)));
        old.is_none_or(|old| stated_values(self.before, *old) != stated_values(self.after, element))
    }
}
