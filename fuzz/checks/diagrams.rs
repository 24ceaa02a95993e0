//! Fuzz check that every part of a diagram leads to source that names the part, and that a comparison leaves no part out.

use mermaid::compare::{Union, changes};
use mermaid::{Diagram, DiagramPart, scan};

/// A zero byte separates an old and a new diagram.
///
/// # Panics
///
/// If an invariant is violated.
pub fn check(bytes: &[u8]) {
    let text = String::from_utf8_lossy(bytes);
    let (before, after) = text.split_once('\0').unwrap_or((&text, &text));
    let [Some(old), Some(new)] = [before, after].map(checked_scan) else { return };
    let Some(fates) = changes(&old, &new) else { return };
    assert!(fates.iter().filter_map(|fate| fate.sides().0).map(DiagramPart::content).eq(old.parts().map(DiagramPart::content)), "{text}");
    assert!(fates.iter().filter_map(|fate| fate.sides().1).map(DiagramPart::content).eq(new.parts().map(DiagramPart::content)), "{text}");
    if let Some(union) = Union::new(after, &new, &fates) {
        assert_eq!(checked_scan(&union.source).map(|drawn| drawn.parts().count()), Some(fates.len()), "{text}");
    }
}

fn checked_scan(source: &str) -> Option<Diagram> {
    let diagram = scan(source)?;
    for part in diagram.parts() {
        // Word by word, because a directive can stand inside a label.
        let mut words = [&part.id, &part.label].into_iter().chain(&part.target).flat_map(|text| text.split_whitespace());
        assert!(words.all(|word| source[part.span.clone()].contains(word)) && !diagram.name(part).is_empty(), "{part:?} in {source}");
    }
    Some(diagram)
}
