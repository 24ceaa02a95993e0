//! Writes tables as HTML, with marked headers, in a scrollable wrapper that can take keyboard focus.

use super::Writer;
use crate::tree::{Align, Block, BlockKind, TableRole};

pub const WRAPPER: &str = "<div class=\"table\" tabindex=\"0\" role=\"group\" aria-label=\"Table\">";

impl Writer<'_, '_> {
    /// Writes the opening tags of a table, row or cell.
    pub(super) fn open_table_part(&mut self, block: &Block<'_>) {
        match block.kind {
            BlockKind::Table(_) => {
                self.out.push_str(WRAPPER);
                self.tag("table", "", block);
            }
            BlockKind::FrontMatter => {
                self.out.push_str("<div class=\"table front-matter\" tabindex=\"0\" role=\"group\" aria-label=\"Front matter\">");
                self.tag("table", "", block);
                self.out.push_str("<tbody>");
            }
            BlockKind::Row(TableRole::Column) => {
                self.out.push_str("<thead>");
                self.tag("tr", "", block);
            }
            BlockKind::Row(_) => self.tag("tr", "", block),
            BlockKind::Cell(role, align) => {
                let class = if align == Align::None { String::new() } else { format!(" class=\"{}\"", align.class()) };
                self.tag(cell(block), &format!("{}{class}", scope(role, block)), block);
            }
            _ => {}
        }
    }
}

/// Returns the closing tags of a table, row or cell.
pub fn close(block: &Block<'_>) -> &'static str {
    match block.kind {
        BlockKind::Table(_) | BlockKind::FrontMatter => "</tbody></table></div>",
        BlockKind::Row(TableRole::Column) => "</tr></thead><tbody>",
        BlockKind::Row(_) => "</tr>",
        _ if cell(block) == "th" => "</th>",
        _ => "</td>",
    }
}

/// Returns a cell's tag. An empty header is a `td`, because screen readers would announce it with every cell.
fn cell(block: &Block<'_>) -> &'static str {
    match block.kind {
        BlockKind::Cell(TableRole::Column | TableRole::Row, _) if !block.runs.is_empty() => "th",
        _ => "td",
    }
}

fn scope(role: TableRole, block: &Block<'_>) -> &'static str {
    match role {
        _ if cell(block) == "td" => "",
        TableRole::Column => " scope=\"col\"",
        TableRole::Row => " scope=\"row\"",
        TableRole::Data => "",
    }
}
