//! The edits behind the quick fixes of a finding.

use architecture::Model;
use architecture::analysis::Analysis;
use architecture::edit::{Edit, accept, answer};
use architecture::finding::Finding;
use architecture::parse::parse_model;
use serde::Serialize;

use super::utf16::Utf16Index;

/// A change as `CodeMirror` takes it.
#[derive(Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Change {
    from: usize,
    to: usize,
    insert: String,
}

/// Names a finding in a way that survives edits of the text.
pub fn key(model: &Model, finding: &Finding) -> String {
    format!("{} {} {}", finding.rule.id, finding.element.noun(), model.name(finding.element))
}

/// Returns the change that writes an answer's words or a reason for the open finding with this key.
pub fn change(markdown: &str, wanted: &str, words: &str, is_reason: bool) -> Option<Change> {
    let model = parse_model(markdown).model;
    let analysis = Analysis::new(&model);
    let mut named = analysis.findings.iter().filter(|finding| finding.accepted.is_none() && key(&model, finding) == wanted);
    let write = if is_reason { accept } else { answer };
    let Edit { from, to, insert } = named.find_map(|finding| write(markdown, &model, finding, words))?;
    let units = Utf16Index::new(markdown);
    Some(Change { from: units.to_utf16(from), to: units.to_utf16(to), insert })
}
