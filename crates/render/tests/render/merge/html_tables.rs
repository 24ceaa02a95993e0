//! Tables in HTML, which merge by row and cell like those in Markdown.

use model::conflict::ConflictKind::{Columns, Deletion, Edit};

use super::{conflicts, merges};

const BASE: &str = "Job Days/report 2/purge 3";
const WIDER: &str = "Job Owner Days/report Ada 2/purge Bo 3";

/// Writes rows that `/` separates. A `*` makes a cell cover two columns, and each `+` one more row.
fn table(rows: &str, (between_rows, between_cells): (&str, &str)) -> String {
    let row = |(index, row): (usize, &str)| {
        let cells = row.split(' ').map(|cell| {
            let span = match cell.matches('+').count() {
                0 if cell.contains('*') => " colspan=\"2\"".to_owned(),
                0 => String::new(),
                more => format!(" rowspan=\"{}\"", more + 1),
            };
            let name = if index == 0 { "th" } else { "td" };
            [between_cells, "<", name, &span, ">", cell.trim_end_matches(['*', '+']), "</", name, ">"].concat()
        });
        ["<tr>", &cells.collect::<String>(), between_cells, "</tr>", between_rows].concat()
    };
    format!("<table>{between_rows}{}</table>\n", rows.split('/').enumerate().map(row).collect::<String>())
}

const LAYOUTS: [(&str, &str); 4] = [("\n", ""), ("\n", "\n  "), ("\n\n", "\n"), ("", "")];

#[test]
fn changes_that_would_put_a_value_under_another_heading_conflict() {
    for rows in [
        [BASE, WIDER, "Job Days/report 2/purge 3/sync 1"],
        [BASE, WIDER, "Job Days Size/report 2 S/purge 3 L"],
        [BASE, "Days Job/2 report/3 purge", "Job Days/sync 1/report 2/purge 3"],
        [WIDER, BASE, "Job Owner Days/report Ada 2/purge Bo 3/sync Cy 1"],
        [WIDER, BASE, "Job Owner Days/report Ada 2/purge Cy 3"],
        [BASE, "Job Days*/report 1 2/purge 1 3", "Job Days/report 2/purge 3/sync 1"],
        ["Job Days/report+ 2/5/purge 3", "Job Days/report++ 2/5/6/purge 3", "Job Days/report++ 2/4/5/purge 3"],
        [BASE, "Job Days/report 2+/purge", "Job Days/report 2/sync 1/purge 3"],
    ] {
        for layout in LAYOUTS {
            let [base, one, other] = rows.map(|rows| table(rows, layout));
            conflicts(&base, &one, &other, Columns, &[one.trim()]);
        }
    }
    let [base, wider, shorter] = [BASE, WIDER, "Job Days/report 2"].map(|rows| table(rows, LAYOUTS[1]));
    conflicts(&base, &wider, &shorter, Deletion, &[wider.trim()]);
    let [base, wider, longer] = [BASE, WIDER, &format!("{BASE}/sync 1")].map(|rows| table(rows, LAYOUTS[0]).replace("</table>\n", ""));
    conflicts(&base, &wider, &longer, Columns, &[wider.trim()]);
}

#[test]
fn other_rows_and_cells_are_merged() {
    for rows in [
        [BASE, WIDER, "Job Days/report 2/purge 9", "Job Owner Days/report Ada 2/purge Bo 9"],
        ["Job A/report yes", "Job B A/report yes yes", "Job A/report no", "Job B A/report yes no"],
        [WIDER, "Job Owner Days/report Cy 2/purge Bo 3", "Job Owner Days/report Ada 9/purge Bo 3", "Job Owner Days/report Cy 9/purge Bo 3"],
        [BASE, "Job Days/sync 1/report 2/purge 3", "Job Days/report 2/purge 3/audit 1", "Job Days/sync 1/report 2/purge 3/audit 1"],
        ["Job Days/a+ 2/5", "Job Days/b 1/a+ 2/5", "Job Days/a+ 2/5/c 7", "Job Days/b 1/a+ 2/5/c 7"],
    ] {
        for layout in LAYOUTS {
            let [base, one, other, both] = rows.map(|rows| table(rows, layout));
            merges(&base, &one, &other, &both);
        }
    }
    let cell = "<table>\n<tr>\n<td>\n\nIt is 1.\n\nIt was 2.\n\n</td>\n</tr>\n</table>\n";
    merges(cell, &cell.replace('1', "7"), &cell.replace('2', "8"), &cell.replace('1', "7").replace('2', "8"));
}

#[test]
fn two_values_for_one_cell_or_one_new_row_conflict() {
    for layout in LAYOUTS {
        let [base, four, five] = ["3", "4", "5"].map(|days| table(&BASE.replace('3', days), layout));
        conflicts(&base, &four, &five, Edit, &["<td>4</td>"]);
        let [one, other] = [1, 7].map(|days| table(&format!("{BASE}/sync {days}"), layout));
        conflicts(&base, &one, &other, Edit, &[&["<tr>", "<td>sync</td>", "<td>1</td>", "</tr>"].join(layout.1)]);
    }
}

#[test]
fn a_space_between_words_outside_the_cells_is_an_edit() {
    let table = |note: &str, days: u8| format!("<table>\n<tr><td>purge</td><td>{days}</td>{note}</tr>\n</table>\n");
    let merged = render::merge_texts(&table("notable", 2), &table("notable", 3), &table("not able", 2));
    assert!(super::take_theirs(&merged).contains("not able"), "{merged:?}");
}

#[test]
fn words_outside_the_cells_do_not_run_into_the_other_sides() {
    let table = |start: &str, end: &str| format!("<table>\n{start}<tr><td colspan=2>new\n{end}");
    let base = table(" one\ntwo\nthree\n</td></tr>\n", "</table@\n");
    let merged = render::merge_texts(&base, &table("mine", ""), &table("Job<th>Days\n<tr><td<tr><th>Job<th>Days\n<t<tr>theirs", ""));
    assert!(!super::take_theirs(&merged).contains("theirsmine"), "{merged:?}");
}

#[test]
fn broken_markup_that_would_make_up_a_word_is_one_conflict() {
    let [base, mine, theirs] = [
        "<table)>\n<tr><jh)>Job<taDh<l/td><td>\na\u{11}cccc<tr><td colspan=2>new\n</teble>\n",
        "<table)>\n<etd><td>\nb\u{11}ndcdc>\n\u{fffd}<tr><td colspan=2>new\n",
        "<table)>\n<td><td>\n\u{11}\nc\nand\nc<tr><td colspan=2>new\n",
    ];
    let merged = render::merge_texts(base, mine, theirs);
    assert_eq!((merged.conflicts.len(), merged.text.as_str(), super::take_theirs(&merged).as_str()), (1, mine, theirs));
}

#[test]
fn a_title_across_all_columns_does_not_hide_a_new_column() {
    let titled = |rows: &str| table(rows, LAYOUTS[0]).replace("<table>\n", "<table>\n<tr><th colspan=\"99\">Jobs</th></tr>\n");
    let [base, wider, longer] = [BASE, "Job Days Size/report 2 S/purge 3 L", "Job Days/report 2/purge 3/sync 1"].map(titled);
    conflicts(&base, &wider, &longer, Columns, &[wider.trim()]);
}
