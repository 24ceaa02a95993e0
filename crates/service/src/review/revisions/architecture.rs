//! Analyses the architecture when a revision is created, so that the gate never has to.

use architecture::compare::ModelComparison;
use architecture::parse::parse_model;
use model::ids::ProposalId;
use render::architectures::summary::ArchitectureSummary;

use crate::blocking::run_cpu;
use crate::{Result, Service};

impl Service {
    /// Analyses a text's architecture and compares it with the accepted one.
    pub(super) async fn summarise_architecture(&self, proposal: ProposalId, text: &str) -> Result<ArchitectureSummary> {
        let accepted = db::proposals::find_base_version(&self.db, proposal).await?.map_or_default(|(_, version)| version.text);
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
