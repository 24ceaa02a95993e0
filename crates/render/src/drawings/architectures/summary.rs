//! What a revision's architecture has wrong, and what it changes.

use architecture::analysis::Analysis;
use architecture::compare::{ModelComparison, affected_owners};
use architecture::parse::parse_model;

/// The results that are stored with the revision or used for notifications.
pub struct ArchitectureSummary {
    /// The errors that are not fixed or accepted; `None` if the text describes no architecture.
    pub errors: Option<Vec<String>>,
    /// The owner and name of each component that changes, or whose dependencies change: `@payments` and `ledger`.
    pub touched: Vec<(String, String)>,
    /// A short summary of the changes; `None` if there are none, or if the previous revision had the same architecture.
    pub changes: Option<String>,
}

impl ArchitectureSummary {
    pub fn new(accepted: &str, text: &str) -> Self {
        let (before, after) = (parse_model(accepted).model, parse_model(text).model);
        let findings = Analysis::new(&after).findings;
        let errors = findings.iter().filter(|finding| finding.is_open_error()).map(|finding| finding.name(&after)).collect();
        let comparison = ModelComparison::new(&before, &after);
        Self {
            errors: (!after.components.is_empty()).then_some(errors),
            touched: affected_owners(&before, &after).into_iter().collect(),
            changes: (!comparison.is_empty()).then(|| comparison.summary()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn removing_an_architecture_has_no_errors_and_concerns_its_owners() {
        let text = "# Ledger\n\n```architecture\ndatabase ledger owner @payments backup none\n```\n";
        let new = ArchitectureSummary::new("", text);
        assert_eq!(new.errors.as_deref(), Some(&["No backup (F104, ledger)".to_owned()][..]));
        let gone = ArchitectureSummary::new(text, "# Ledger\n");
        assert_eq!((gone.errors, gone.touched.len(), gone.changes.is_some()), (None, 1, true));
        let none = ArchitectureSummary::new("# Ledger\n", "# Books\n");
        assert_eq!((none.errors, none.touched.len(), none.changes), (None, 0, None));
    }
}
