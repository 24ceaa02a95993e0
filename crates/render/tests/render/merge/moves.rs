//! Moves by both sides.

use model::conflict::ConflictKind::Order;
use render::merge_texts;

use super::{conflicts, merges, take_theirs};

const STEPS: [&str; 4] = ["Stop the writers", "Copy all tables", "Switch over traffic", "Drop old disks"];

fn orders() -> Vec<[usize; 4]> {
    let all = (0..256).map(|number| [number % 4, number / 4 % 4, number / 16 % 4, number / 64]);
    all.filter(|order| (0..4).all(|step| order.contains(&step))).collect()
}

#[test]
fn two_swaps_that_share_a_step_conflict() {
    let list = |[first, second, third]: [usize; 3]| format!("1. {}\n2. {}\n3. {}\n", STEPS[first], STEPS[second], STEPS[third]);
    conflicts(&list([0, 1, 2]), &list([1, 0, 2]), &list([0, 2, 1]), Order, &[list([1, 0, 2]).trim()]);
    // One moves the first step down by one, and the other to the end.
    let four = |order: [usize; 4]| order.map(|step| format!("- {}\n", STEPS[step])).concat();
    conflicts(&four([0, 1, 2, 3]), &four([1, 0, 2, 3]), &four([1, 2, 3, 0]), Order, &[four([1, 0, 2, 3]).trim()]);
    for (start, piece) in
        [("Plan:\n", "\n- Step #: @"), ("# T", "\n\n## Step #: @\n\nCheck: @."), ("| N | Step |\n|---|---|", "\n| # | @ |")]
    {
        let [base, mine, theirs] = [["stop", "copy", "start"], ["copy", "stop", "start"], ["stop", "start", "copy"]].map(|steps| {
            let steps = steps.iter().zip(1..).map(|(step, number)| piece.replace(" #", &format!(" {number}")).replace('@', step));
            [start, &steps.collect::<String>(), "\n"].concat()
        });
        let merged = merge_texts(&base, &mine, &theirs);
        assert_eq!((take_theirs(&merged), merged.text), (theirs, mine));
    }
}

#[test]
fn two_orders_are_merged_only_if_each_pair_stands_as_the_sides_want_it() {
    for (start, piece, end) in [
        ("Steps:\n\n", "- @\n", ""),
        ("Steps:\n\n", "- @\n  - Check: @\n", ""),
        ("| Step |\n|---|\n", "| @ |\n", ""),
        ("<table>\n<tr><th>Step</th></tr>\n", "<tr>\n<td>@</td>\n</tr>\n", "</table>\n"),
        ("First.", " @.", "\n"),
        ("# T\n", "\n@. Then check: @.\n", ""),
        ("# T\n", "\n## @\n\nCheck: @.\n", ""),
    ] {
        let text = |order: [usize; 4]| [start, &order.map(|step| piece.replace('@', STEPS[step])).concat(), end].concat();
        merges(&text([0, 1, 2, 3]), &text([1, 0, 2, 3]), &text([0, 1, 3, 2]), &text([1, 0, 3, 2]));
        for (mine, theirs) in orders().into_iter().flat_map(|mine| orders().into_iter().map(move |theirs| (mine, theirs))) {
            let merged = merge_texts(&text([0, 1, 2, 3]), &text(mine), &text(theirs));
            let [kept, taken] = [merged.text.clone(), take_theirs(&merged)].map(|found| {
                orders().into_iter().find(|order| text(*order) == found).unwrap_or_else(|| panic!("{mine:?} {theirs:?}: {found}"))
            });
            for (one, later) in [(0, 1), (0, 2), (0, 3), (1, 2), (1, 3), (2, 3)] {
                let is_swapped = |order: [usize; 4]| order.iter().find(|step| [one, later].contains(step)) == Some(&later);
                let [my, their, kept, taken] = [mine, theirs, kept, taken].map(is_swapped);
                let is_right = (kept, taken) == (my || their, my || their) || (kept, taken) == (my, their);
                assert!(is_right, "{one} and {later} of {mine:?} and {theirs:?}: {merged:?}");
            }
        }
    }
}

#[test]
fn a_paragraph_moves_into_or_out_of_a_section_that_the_other_side_moved() {
    let text = |blocks: &str| -> String {
        let block = |name: char| if name.is_uppercase() { format!("\n## {name}\n") } else { format!("\nText {name}.\n") };
        "# T\n".to_owned() + &blocks.chars().map(block).collect::<String>()
    };
    merges(&text("AabBcdeCfgh"), &text("BcdeAabCfgh"), &text("AagbBcdeCfh"), &text("BcdeAagbCfh"));
    merges(&text("AabBcdeCfgh"), &text("BcdeAabCfgh"), &text("AabBceCfgdh"), &text("BceAabCfgdh"));
}

#[test]
fn a_short_row_that_was_moved_and_edited_is_one_conflict_with_another_change() {
    let table = |rows: &str| format!("| Job | Days |\n|---|---|\n{rows}");
    let base = table("| purge | 3 |\n| report | 2 |\n| audit | 7 |\n");
    for (moved, changed) in [("| sync | 3 |", "| purge | 4 |\n"), ("| purge | 4 |", "| sync | 3 |\n"), ("| purge | 4 |", "")] {
        let (one, other) = (table(&format!("| report | 2 |\n| audit | 7 |\n{moved}\n")), base.replace("| purge | 3 |\n", changed));
        for (mine, theirs) in [(&one, &other), (&other, &one)] {
            let merged = render::merge_texts(&base, mine, theirs);
            assert_eq!((merged.conflicts.len(), &merged.text, &super::take_theirs(&merged)), (1, mine, theirs));
        }
    }
}

#[test]
fn a_short_row_that_was_moved_and_edited_conflicts_with_another_order() {
    let table = |rows: [&str; 3]| format!("| Job | Days |\n|---|---|\n| {} |\n", rows.join(" |\n| "));
    let base = table(["report | 2", "purge | 3", "audit | 7"]);
    let (mine, theirs) = (table(["audit | 7", "report | 2", "purge | 3"]), table(["report | 2", "audit | 7", "purge | 4"]));
    let merged = merge_texts(&base, &mine, &theirs);
    assert_eq!((merged.conflicts.len(), merged.text), (1, mine));
}

#[test]
fn reordered_items_move_together_although_the_rest_of_their_list_stays() {
    let items = |order: [usize; 4]| order.map(|step| format!("- {}\n", STEPS[step])).concat();
    let (code, rest) = ("```\na()\nb()\nc()\n```\n", "- Tell Ada\n- Tell Bo\n");
    let before = |order| format!("## Now\n\n{code}\n## Later\n\n{}\n{rest}", items(order));
    let after = |order| format!("## Later\n\n{rest}\n## Now\n\n{}\n{code}", items(order));
    let (base, moved) = (before([0, 1, 2, 3]), after([0, 1, 2, 3]));
    assert_eq!(merge_texts(&base, &before([1, 0, 2, 3]), &moved).text, after([1, 0, 2, 3]));
    for order in orders() {
        for (mine, theirs) in [(&before(order), &moved), (&moved, &before(order))] {
            let merged = merge_texts(&base, mine, theirs);
            let expected = if merged.conflicts.is_empty() { (after(order), after(order)) } else { (theirs.clone(), mine.clone()) };
            assert_eq!((take_theirs(&merged), merged.text), expected);
        }
    }
}

#[test]
fn a_new_first_item_stays_in_its_group_when_the_group_above_is_reordered() {
    merges("- a\n- b\n\n- c\n", "- b\n- a\n\n- c\n", "- a\n- b\n\n- new\n- c\n", "- b\n- a\n\n- new\n- c\n");
}
