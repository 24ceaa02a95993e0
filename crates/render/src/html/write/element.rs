//! Writes the blocks that authors wrote as HTML.

use std::fmt::Write as _;

use super::{HeadingStyle, Writer, table};
use crate::tree::{Block, Element};

impl Writer<'_, '_> {
    pub(super) fn open_element(&mut self, element: Element, block: &Block<'_>) {
        let Element { name, align, span, start, .. } = element;
        let (columns, rows) = self.cell_span.take().unwrap_or((span.0.into(), span.1.into()));
        let classes = ["html", if name == "p" { "paragraph" } else { "" }, align.class()];
        let mut attributes = format!(" class=\"{}\"", classes.into_iter().filter(|class| !class.is_empty()).collect::<Vec<_>>().join(" "));
        for (attribute, number) in [("colspan", columns), ("rowspan", rows), ("start", start as usize)] {
            if number != 1 {
                let _ = write!(attributes, " {attribute}=\"{number}\"");
            }
        }
        if name == "table" {
            self.out.push_str(table::WRAPPER);
        }
        self.tag(self.element_name(name), &attributes, block);
    }

    pub(super) fn close_element(&mut self, Element { name, .. }: Element) {
        let tag = self.element_name(name);
        self.out.extend(["</", tag, if name == "table" { "></div>\n" } else { ">" }]);
    }

    /// A `p` cannot hold blocks, and a comment must not add to the page's outline.
    fn element_name(&self, name: &'static str) -> &'static str {
        if name == "p" || (name.starts_with('h') && self.headings == HeadingStyle::Bold) { "div" } else { name }
    }
}
