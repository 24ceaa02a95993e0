//! Writes a changed diagram: before, after, and the source with its words marked.

use std::slice::from_ref;

use super::{DiffSide, DiffWriter};
use crate::drawings::diagrams::change::DiagramChange;
use crate::drawings::diagrams::drawing::Drawing;
use crate::drawings::diagrams::part::json_attribute;
use crate::tree::Block;

impl DiffWriter<'_, '_> {
    /// A change that is wholly understood also carries one drawing, which a page shows instead once Mermaid agrees with the scanner.
    pub(super) fn diff_diagram(&mut self, old: &Block<'_>, new: &Block<'_>) {
        self.write_labels();
        let Some(attribute) = self.change_attribute(old, new) else { return self.write_both(old, new, "") };
        self.write_element("div", "diagram-change", |marker| {
            marker.is_one_change = true;
            marker.write_both(old, new, &attribute);
            marker.is_one_change = false;
        });
    }

    fn change_attribute(&self, old: &Block<'_>, new: &Block<'_>) -> Option<String> {
        let (old_units, new_units, mut budget) = (self.old_units?, self.writer.units?, self.writer.scan_budget);
        let (old, new) = (Drawing::of(old, &mut budget)?, Drawing::of(new, &mut budget)?);
        Some(json_attribute("data-change", &DiagramChange::between(&old, &new)?.shown(old_units, new_units)))
    }

    fn write_both(&mut self, old: &Block<'_>, new: &Block<'_>, attribute: &str) {
        self.writer.out.extend(["<div class=\"before-after\"", attribute, ">"]);
        self.mark_block(DiffSide::Old, "block", old);
        self.mark_block(DiffSide::New, "block", new);
        self.writer.out.push_str("</div>");
        self.diff_words(from_ref(old), from_ref(new));
    }
}
