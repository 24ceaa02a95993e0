//! Analyses the architecture when a revision is created, so that the gate never has to.

use architecture::analysis::Analysis;
use architecture::compare::{ModelComparison, affected_owners};
use architecture::parse::parse_model;
use model::ids::ProposalId;

use crate::blocking::run_cpu;
use crate::{Result, Service};

/// The results that are stored with the revision or used for notifications.
pub(super) struct ArchitectureSummary {
    /// The errors that are not fixed or accepted; `None` if the text describes no architecture.
    pub errors: Option<Vec<String>>,
    /// The owner and name of each component that changes, or whose dependencies change: `@payments` and `ledger`.
    pub touched: Vec<(String, String)>,
    /// A short summary of the changes; `None` if there are none, or if the previous revision had the same architecture.
    pub changes: Option<String>,
}

impl Service {
    /// Analyses a text's architecture and compares it with the accepted one.
    pub(super) async fn summarise_architecture(&self, proposal: ProposalId, text: &str) -> Result<ArchitectureSummary> {
        let accepted = db::proposals::find_base_version(&self.db, proposal).await?.map(|(_, version)| version.text).unwrap_or_default();
        let previous = db::revisions::find_latest(&self.db, proposal).await?.map(|revision| revision.text).filter(|old| old != text);
        let text = text.to_owned();
        run_cpu(accepted.len() + text.len() + previous.as_ref().map_or(0, String::len), move || {
            let mut summary = ArchitectureSummary::new(&accepted, &text);
            // A second round would read the first round's changes as new ones.
            summary.changes.take_if(|_| previous.is_some_and(|previous| has_same_architecture(&previous, &text)));
            summary
        })
        .await
    }
}

fn has_same_architecture(one: &str, other: &str) -> bool {
    ModelComparison::new(&parse_model(one).model, &parse_model(other).model).is_empty()
}

impl ArchitectureSummary {
    fn new(accepted: &str, text: &str) -> Self {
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
