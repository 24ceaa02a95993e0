//! `<thead>` and `<tfoot>`. A code host moves their rows to the top and the bottom of the table, so a comparison must notice them.

use std::ops::Range;

use crate::parse::raw::Tag;
use crate::tree::builder::Builder;

impl Builder<'_> {
    /// Ends the open row, and notes the group for the rows that follow.
    pub(super) fn row_group(&mut self, tag: &Tag<'_>, span: &Range<usize>, is_inline: bool) {
        let group = match tag.name.as_str() {
            "thead" => Some("header"),
            "tfoot" => Some("footer"),
            "tbody" => None,
            _ => return,
        };
        if !is_inline {
            self.end_text();
        }
        let inner = self.find_element(&["table"]).filter(|_| !is_inline);
        let has_rows = inner.is_some() && !self.source[span.end..].trim_start().starts_with("</");
        if group.is_some() && !tag.is_end && !has_rows {
            self.unused.push((span.clone(), format!("<{}>", tag.name)));
        }
        if let Some(inner) = inner {
            for _ in 0..inner {
                self.pop();
            }
            self.frame().row_group = group.filter(|_| !tag.is_end);
        }
    }
}
