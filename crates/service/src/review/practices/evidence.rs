//! Links the evidence of answers to its place in the text.

use model::practice::QuestionStatus;
use render::evidence::EvidenceTargets;

use crate::Result;
use crate::blocking::run_cpu;

/// Adds links to the evidence in `text`, on the blocking pool if that is long.
pub(crate) async fn with_evidence_links(statuses: Vec<QuestionStatus>, text: &str) -> Result<Vec<QuestionStatus>> {
    if statuses.is_empty() {
        return Ok(statuses);
    }
    let text = text.to_owned();
    run_cpu(text.len(), move || EvidenceTargets::new(&text).add_links(statuses)).await
}
