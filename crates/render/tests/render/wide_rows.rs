//! A row with more cells than its header hides none of them.

use proptest::prelude::*;
use proptest::sample::select;
use render::{DiffMode, Targets};

use super::marks::Marks;
use super::{html, seeded};

const TABLE: &str = "| Job | Limit |\n|---|--:|\n| purge | 20 |\n| sync | 5 |\n";

#[test]
fn the_table_gets_a_column_without_a_heading() {
    let text = format!("{}\n[plan]: https://a.example\n", TABLE.replace("5 |", "5 | **daily**, see [plan] |"));
    let html = render::document_for_review(&text, &Targets::default()).html;
    assert_eq!((html.matches("<th ").count(), html.matches("<td").count()), (2, 7), "{html}");
    assert!(html.contains("<strong") && html.contains("href=\"https://a.example") && !html.contains("Only in the source"), "{html}");
    assert!(render::plain_lines(&text).iter().any(|line| line.text == "sync · 5 · daily, see plan"));
}

#[test]
fn empty_cells_and_escaped_pipes_add_no_column() {
    for row in ["5 | | |", "5 \\| 6 |", "`5 \\\\| 6` |"] {
        assert_eq!(render::document(&TABLE.replace("5 |", row)).html.matches("<td").count(), 4, "{row}");
    }
}

#[test]
fn a_comparison_marks_the_cell_in_its_row() {
    let [daily, weekly] = ["daily", "weekly"].map(|word| TABLE.replace("5 |", &format!("5 | {word} |")));
    Marks::between(TABLE, &daily).assert("", "daily", &["New column"]);
    Marks::between(&daily, &weekly).assert("daily", "weekly", &[]);
}

/// Generates a table with two columns in its header and a word of its own in each cell, with the number of its rows' cells.
fn table() -> impl Strategy<Value = (String, Vec<usize>)> {
    let line = || (select(vec!["", "| "]), select(vec!["", " |", " |  ", " "]));
    let rows = prop::collection::vec((line(), 2..6_usize), 1..4);
    (select(vec![("", ""), ("> ", "> "), ("- ", "  "), ("> 1. ", ">    ")]), line(), line(), rows).prop_map(
        |((first, margin), head, rule, rows)| {
            let mut lines = vec![format!("{first}{}é | b{}", head.0, head.1), format!("{margin}{}:-- | --:{}", rule.0, rule.1)];
            for (row, ((open, close), width)) in rows.iter().enumerate() {
                let cells: Vec<String> = (0..*width).map(|column| format!("r{row}c{column}")).collect();
                lines.push(format!("{margin}{open}{}{close}", cells.join(" | ")));
            }
            (lines.join("\n"), rows.into_iter().map(|(_, width)| width).collect())
        },
    )
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 64, ..seeded() })]

    /// Threads are placed by these offsets, also in the text after the table.
    #[test]
    fn every_cell_is_shown_at_its_offset((table, widths) in table()) {
        let text = format!("---\ntitle: T\n---\nBefore.\n\n{table}\n\n## After &amp; *between*\n\n{table}");
        for html in [render::document(&text).html, render::compare("", &text, DiffMode::Rendered).html.to_string()] {
            html::check_offsets(&text, &html)?;
            for (row, width) in widths.iter().enumerate() {
                for column in 0..*width {
                    prop_assert_eq!(html.matches(&format!(">r{row}c{column}<")).count(), 2, "{}", html);
                }
            }
        }
    }
}
