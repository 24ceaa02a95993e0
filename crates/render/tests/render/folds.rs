//! What a rendered comparison folds, and what its folds say.

use model::diff::DiffMode;
use proptest::prelude::*;

use super::html::Piece;
use super::{edited_text, html, seeded};

/// Returns the rows that the page shows for the folds when `WORD` changes: neighbouring folds share the first one's.
fn summaries(text: &str) -> Vec<String> {
    let html = render::compare(&text.replace("WORD", "slow"), &text.replace("WORD", "fast"), DiffMode::Rendered).html;
    all_summaries(&html.replace("</details>\n<details class=\"same\">", ""))
}

fn all_summaries(html: &str) -> Vec<String> {
    html.split("<details class=\"same\"><summary>").skip(1).map(|rest| rest.split_once("</summary>").unwrap().0.to_owned()).collect()
}

fn sections(names: &[&str]) -> String {
    names.iter().map(|name| format!("## {name}\n\nText.\n\n")).collect::<Vec<_>>().concat()
}

#[test]
fn a_fold_names_the_sections_that_it_hides() {
    let (between, last) = (sections(&["The `header`", "A & B", "Security"]), sections(&["C", "D", "E", "F", "G"]));
    assert_eq!(
        summaries(&format!("## One\n\nIt is WORD.\n\n{between}## Two\n\nThat is WORD.\n\n{last}")),
        ["3 unchanged sections: The header, A &amp; B, Security", "5 unchanged sections: C, D, E and 2 more"]
    );
}

#[test]
fn each_section_has_a_fold_of_its_own() {
    let text = |word: &str| format!("It is {word}.\n\nContext.\n\nMore.\n\n{}", sections(&["A", "B"]));
    let html = render::compare(&text("slow"), &text("fast"), DiffMode::Rendered).html;
    assert_eq!(all_summaries(&html), ["2 unchanged sections: A, B", "2 unchanged sections: A, B", "1 unchanged section: B"]);
}

#[test]
fn a_changed_heading_needs_no_context_from_the_section_before_it() {
    assert_eq!(summaries(&format!("{}## When it is WORD\n", sections(&["A", "B"]))), ["2 unchanged sections: A, B"]);
}

#[test]
fn a_fold_inside_a_section_says_what_it_hides() {
    let after = |blocks: &str| summaries(&format!("It is WORD.\n\nContext.\n\n{blocks}"));
    assert_eq!(after("A.\n\nB.\n\nC.\n\nD."), ["4 unchanged paragraphs"]);
    assert_eq!(after("A.\n\n- b\n\nC.\n\n|d|\n|-|"), ["Unchanged: 2 paragraphs, a list and a table"]);
}

/// Returns the `data-b` of the blocks outside `<del>`.
fn block_ranges(html: &str) -> Vec<String> {
    let (mut ranges, mut deleted) = (Vec::new(), false);
    for piece in html::pieces(html) {
        match piece {
            Piece::Open(name, _) if name == "del" => deleted = true,
            Piece::Close(name) if name == "del" => deleted = false,
            Piece::Open(_, attributes) if !deleted => ranges.extend(attributes.into_iter().filter(|(key, _)| key == "data-b")),
            _ => {}
        }
    }
    ranges.into_iter().map(|(_, range)| range).collect()
}

proptest! {
    #![proptest_config(seeded())]

    #[test]
    fn a_comparison_has_the_range_of_every_block_of_the_new_text((old, new) in edited_text()) {
        let compared = block_ranges(&render::compare(&old, &new, DiffMode::Rendered).html);
        for range in block_ranges(&render::document(&new).html) {
            prop_assert!(compared.contains(&range), "{}", range);
        }
    }
}
