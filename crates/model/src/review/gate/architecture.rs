//! The "No error in the architecture" requirement: every error must be fixed, or accepted with a reason.

use super::requirements::{met, not_applicable, unmet};
use super::{GateFacts, Requirement, RequirementName};
use crate::sentence::join_with_others;

/// The number of errors that a sentence lists before "and N others".
const MAX_LISTED: usize = 3;

/// Checks that the newest revision has no open finding of error severity.
pub(super) fn no_architecture_error(facts: &GateFacts) -> Requirement {
    let name = RequirementName::NoArchitectureError;
    if facts.revisions.is_empty() {
        return not_applicable(name, "There is no revision to check yet.");
    }
    let Some(errors) = &facts.architecture_errors else { return not_applicable(name, "The text does not describe an architecture.") };
    if errors.is_empty() {
        return met(name, "The architecture has no open errors.");
    }
    let named = errors.iter().take(MAX_LISTED).cloned().collect();
    let open = format!("Not fixed or accepted yet: {}.", join_with_others(named, errors.len().saturating_sub(MAX_LISTED)));
    if !facts.policy.architecture {
        return not_applicable(name, format!("{open} Under the current rules, this does not block the merge."));
    }
    let how = "An author can fix each error or accept it with a comment on its line, such as “# accept F101: a restart takes a minute”, \
        and then send a new revision.";
    unmet(name, open, how)
}

impl Requirement {
    /// Returns it as pages say it. The ids of the architecture's rules are for programs and for the architecture's own page.
    #[must_use]
    pub fn for_page(mut self) -> Self {
        super::requirements::reword_stored(&mut self);
        if self.name == RequirementName::NoArchitectureError {
            self.why = without_rule_ids(&self.why);
            if !self.who.is_empty() {
                self.who = "An author can fix each error or accept it with a reason, and then send a new revision.".into();
            }
        }
        self
    }
}

/// Turns "No backup (F104, ledger)" into "No backup (ledger)". Revisions and decisions store the errors in the first form.
pub(super) fn without_rule_ids(sentence: &str) -> String {
    let mut parts = sentence.split(" (");
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let after_id = match part.as_bytes() {
            [b'A'..=b'Z', b'0'..=b'9', b'0'..=b'9', b'0'..=b'9', ..] => &part[4..],
            _ => "",
        };
        match after_id.strip_prefix(')') {
            Some(rest) => plain.push_str(rest),
            None => plain.extend([" (", after_id.strip_prefix(", ").unwrap_or(part)]),
        }
    }
    plain
}
