//! Fuzz check that parses, analyses, draws and formats untrusted architecture blocks.

use architecture::analysis::Analysis;
use architecture::compare::ModelComparison;
use architecture::diagram::{DiagramOptions, svg_with};
use architecture::format::format;
use architecture::mermaid::mermaid;
use architecture::parse::parse_model;

/// # Panics
///
/// If an invariant is violated.
pub fn check(bytes: &[u8]) {
    let text = String::from_utf8_lossy(bytes);
    let model = parse_model(&text).model;
    let analysis = Analysis::new(&model);
    let picture = svg_with(&model, DiagramOptions { findings: &analysis.findings.iter().collect::<Vec<_>>(), ..DiagramOptions::default() });
    assert!(!picture.contains("<script"), "{picture}");
    mermaid(&model);

    let tidy = format(&text);
    assert_eq!(format(&tidy), tidy);
    assert!(ModelComparison::new(&model, &parse_model(&tidy).model).is_empty(), "{tidy}");
}
