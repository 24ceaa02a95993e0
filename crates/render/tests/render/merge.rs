//! The three-way merge: what is merged, what is a conflict, and that no text is lost or made up.

use model::conflict::ConflictKind;
use model::conflict::ConflictKind::{Columns, Deletion, Edit, Order};
use model::picture::{MappedPicture, PictureMap};
use proptest::prelude::*;
use render::{MergedText, merge_texts, merge_texts_with_pictures};
use testkit::edited_design::{Case, Edits};
use testkit::growth::assert_linear;

mod citations;
mod designs;
mod entries;
mod html_tables;
mod moves;
mod rewrites;

fn take_theirs(merged: &MergedText) -> String {
    choose(merged, u64::MAX)
}

/// Takes their side of the conflicts whose bit is set. The conflicts of a group share a bit.
fn choose(merged: &MergedText, bits: u64) -> String {
    let mut text = merged.text.clone();
    for (index, conflict) in merged.conflicts.iter().enumerate().rev() {
        let first = merged.conflicts.iter().position(|other| other.group.is_some() && other.group == conflict.group).unwrap_or(index);
        if (bits >> (first % 64)) & 1 == 1 {
            text.replace_range(conflict.range.clone(), &conflict.theirs);
        }
    }
    text
}

/// Returns my and their version of each conflict.
fn versions(merged: &MergedText) -> Vec<[&str; 2]> {
    merged.conflicts.iter().map(|conflict| [merged.text[conflict.range.clone()].trim(), conflict.theirs.trim()]).collect()
}

/// Checks that two changes merge to `both`, whichever side made which.
#[track_caller]
fn merges(base: &str, one: &str, other: &str, both: &str) {
    for (mine, theirs) in [(one, other), (other, one)] {
        assert_eq!(merge_texts(base, mine, theirs), MergedText { text: both.into(), conflicts: Vec::new() });
    }
}

/// Checks that two changes conflict, and that either side can be had whole. `passages` are those of the first side.
#[track_caller]
fn conflicts(base: &str, one: &str, other: &str, kind: ConflictKind, passages: &[&str]) {
    for (mine, theirs) in [(one, other), (other, one)] {
        let merged = merge_texts(base, mine, theirs);
        assert_eq!((merged.text.as_str(), take_theirs(&merged).as_str()), (mine, theirs));
        assert!(merged.conflicts.iter().all(|conflict| conflict.kind == kind), "{merged:?}");
    }
    let merged = merge_texts(base, one, other);
    assert_eq!(merged.conflicts.iter().map(|conflict| merged.text[conflict.range.clone()].trim()).collect::<Vec<_>>(), passages);
}

const SECTIONS: [&str; 3] = ["## Retries\n\nWait 5 minutes. Then try again.\n", "## Storage\n\nOne table.\n", "## Risks\n\nNone known.\n"];

fn sections(order: &[usize]) -> String {
    order.iter().map(|index| SECTIONS[*index]).collect::<Vec<_>>().join("\n")
}

const TABLE: &str = "| Job | Days |\n|---|---|\n| report | 2 |\n| purge | 3 |\n";
const WIDER: &str = "| Job | Owner | Days |\n|---|---|---|\n| report | Ada | 2 |\n| purge | Bo | 3 |\n";

#[test]
fn two_changes_to_one_sentence_item_cell_or_line_conflict() {
    let around = |passage: &str| format!("# T\n\nIt is fast. {passage} It is safe.\n");
    let timeout = |seconds: u32| format!("The timeout is {seconds} seconds.");
    conflicts(&around(&timeout(30)), &around(&timeout(60)), &around(&timeout(10)), Edit, &[&timeout(60)]);
    conflicts("Keys are stored.\n", "Keys are never stored.\n", "Keys are always stored.\n", Edit, &["Keys are never stored."]);
    conflicts("Ada pays\nBo.\n", "Cy pays\nBo.\n", "Ada pays\nDi.\n", Edit, &["Cy pays\nBo."]);
    conflicts("- a\n- b is 1\n", "- a\n- b is 2\n", "- a\n- b is 3\n", Edit, &["b is 2"]);
    conflicts(TABLE, &TABLE.replace('3', "4"), &TABLE.replace('3', "5"), Edit, &["4"]);
    conflicts(TABLE, &TABLE.replace('3', ""), &TABLE.replace('3', "5"), Edit, &[""]);
    conflicts("```\na()\nb(1)\n```\n", "```\na()\nb(2)\n```\n", "```\na()\nb(3)\n```\n", Edit, &["b(2)"]);
    conflicts("# T\n\n## A\n", "# T\n\n### A\n", "# T\n\n#### A\n", Edit, &["### A"]);
    conflicts("A.\n\nYes.\n", "A.\n\nNo. Not at all.\n", "A.\n\nPerhaps. We will see.\n", Edit, &["No. Not at all."]);
    conflicts("期限は30秒。速い。\n", "期限は60秒。速い。\n", "期限は10秒。速い。\n", Edit, &["期限は60秒。"]);
}

#[test]
fn a_full_stop_inside_a_sentence_does_not_part_its_ends() {
    for middle in ["e.g. Redis", "z. B. Redis", "vs. Kafka", "approx. 5 GB", "(Redis. Or not)", "`a. B`", "\"Why? Speed\""] {
        let text = |store: &str, seconds: u32, next: &str| format!("Use a {store}, {middle}, for {seconds} s. It is {next}.\n");
        let (base, one) = (text("cache", 30, "fast"), text("queue", 30, "fast"));
        conflicts(&base, &one, &text("cache", 60, "fast"), Edit, &[&format!("Use a queue, {middle}, for 30 s.")]);
        merges(&base, &one, &text("cache", 30, "safe"), &text("queue", 30, "safe"));
    }
}

#[test]
fn two_changes_of_a_number_conflict() {
    conflicts("30. Wait.\n", "60. Wait.\n", "10. Wait.\n", Edit, &["60. Wait."]);
    let list = |start: u32| format!("Steps:\n\n{start}. Stop.\n    - At once.\n{}. Wait.\n\nDone.\n", start + 1);
    conflicts(&list(30), &list(60), &list(10), Edit, &["60. Stop.\n    - At once.\n61. Wait."]);
    conflicts("1. a\n30. b\n", "1. a\n60. b\n", "1. a\n10. b\n", Edit, &["1. a\n60. b"]);
    conflicts("- a\n", "60. a\n", "10. a\n", Edit, &["60. a"]);
    conflicts("A.\n", "A.\n\n60. Wait.\n", "A.\n\n10. Wait.\n", Edit, &["60. Wait."]);
    merges(&list(30), &list(60), &list(30).replace("Stop", "Stop now"), &list(60).replace("Stop", "Stop now"));
    merges("1. a\n2. b\n", "1. new\n2. a\n3. b\n", "1. a\n2. b\n3. c\n", "1. new\n2. a\n3. b\n3. c\n");
}

#[test]
fn a_new_start_conflicts_with_another_first_item() {
    let (base, restarted) = ("1. a\n2. b\n", "10. a\n11. b\n");
    conflicts(base, restarted, "1. new\n2. a\n3. b\n", Edit, &[restarted.trim()]);
    conflicts(base, restarted, "1) a\n2) b\n", Edit, &[restarted.trim()]);
    conflicts(base, restarted, "- a\n- b\n", Edit, &[restarted.trim()]);
    conflicts("1. a\n\nEnd.\n", "10. a\n\nEnd.\n", "End.\n", Deletion, &["10. a"]);
    assert_eq!(merge_texts(base, "1. b\n", restarted).conflicts.len(), 1);
}

#[test]
fn two_changes_of_a_marker_or_other_markup_conflict() {
    conflicts("Wait.\n", "> Wait.\n", "- Wait.\n", Edit, &["> Wait."]);
    conflicts("## Wait\n", "Wait\n", "### Wait\n", Edit, &["Wait"]);
    conflicts("A.\n\nWait.\n", "A.\n\n> Wait.\n", "A.\n", Deletion, &["> Wait."]);
    conflicts("# T\n", "# T\n\n## Risks\n", "# T\n\n### Risks\n", Edit, &["## Risks"]);
    conflicts("- [ ] Ask Bo\n", "- [x] Ask Bo\n", "- Ask Bo\n", Edit, &["[x] Ask Bo"]);
    conflicts("```js\na()\n```\n", "```ts\na()\n```\n", "```rust\na()\n```\n", Edit, &["```ts"]);
    conflicts("| a |\n|---|\n", "| a |\n|:--|\n", "| a |\n|--:|\n", Edit, &[":--"]);
    conflicts("Ada pays\nBo.\n", "Cy pays\nBo.\n", "Ada pays  \nBo.\n", Edit, &["Cy pays\nBo."]);
    for (text, passage) in [
        ("![a](img/#.svg)\n", "![a](img/#.svg)"),
        ("![a]\n\n[a]: img/#.svg\n", "[a]: img/#.svg"),
        ("<img src=\"img/#.svg\">\n", "<img src=\"img/#.svg\">"),
        ("---\ntitle: Plan #\n---\n\nText.\n", "title: Plan #"),
        ("```architecture\nservice api replicas #\n```\n", "service api replicas #"),
    ] {
        conflicts(&text.replace('#', "1"), &text.replace('#', "2"), &text.replace('#', "3"), Edit, &[&passage.replace('#', "2")]);
    }
}

#[test]
fn a_replaced_picture_conflicts_with_its_removal_or_another_address() {
    let (replaced, none) = (PictureMap::from([("a.svg".into(), MappedPicture { url: String::new(), source: None })]), PictureMap::new());
    for picture in ["![a](./a.svg)", "![a]\n\n[a]: a.svg", "<p>\n<img src=\"a.svg\">\n</p>", "| A |\n|---|\n| ![a](a.svg) |"] {
        let base = format!("One.\n\n{picture}\n\nTwo.\n");
        for (other, count) in [("One.\n\nTwo.\n".to_owned(), 1), (base.replace("a.svg", "b.svg"), 1), (base.replace("Two", "Three"), 0)] {
            for (mine, theirs, pictures) in [(&base, &other, [&replaced, &none]), (&other, &base, [&none, &replaced])] {
                let merged = merge_texts_with_pictures(&base, mine, theirs, pictures);
                let expected = if count == 0 { (&other, &other) } else { (mine, theirs) };
                assert_eq!((merged.conflicts.len(), (&merged.text, &take_theirs(&merged))), (count, expected));
            }
        }
    }
}

#[test]
fn a_picture_at_a_new_path_conflicts_with_nothing() {
    let (added, none) = (PictureMap::from([("b.svg".into(), MappedPicture { url: String::new(), source: None })]), PictureMap::new());
    let (base, moved) = ("![a](a.svg)\n", "![a](b.svg)\n");
    for (mine, theirs, pictures) in [(moved, base, [&added, &none]), (base, moved, [&none, &added])] {
        assert_eq!(merge_texts_with_pictures(base, mine, theirs, pictures), MergedText { text: moved.into(), conflicts: Vec::new() });
    }
}

#[test]
fn a_sentence_that_was_split_conflicts_as_a_whole() {
    let (base, split) = ("We retry 5 times and then we stop.\n", "We retry 5 times. After that we stop.\n");
    conflicts(base, split, &base.replace('5', "6"), Edit, &[split.trim()]);
}

#[test]
fn changes_to_neighbouring_sentences_items_cells_and_lines_are_merged() {
    for base in
        ["It is 1. It is 2.\n", "- a 1\n- b 2\n", "| a | b |\n|---|---|\n| 1 | 2 |\n", "```\na(1)\nb(2)\n```\n", "> It is 1.\n> It is 2.\n"]
    {
        merges(base, &base.replace('1', "7"), &base.replace('2', "8"), &base.replace('1', "7").replace('2', "8"));
    }
}

#[test]
fn formatting_does_not_conflict_with_words() {
    merges(
        "Wait 5 minutes. Then try\nagain.\n",
        "Wait 5\nminutes. Then try again.\n",
        "Wait 9 minutes. Then try\nagain.\n",
        "Wait 9 minutes. Then try again.\n",
    );
    merges("1. a\n2. b is 5\n", "1. new\n2. a\n3. b is 5\n", "1. a\n2. b is 9\n", "1. new\n2. a\n3. b is 9\n");
    merges("One is 5. Two.\n", "- One is 5.\n- Two.\n", "One is 9. Two.\n", "- One is 9.\n- Two.\n");
    merges("One. Two is 5.\n", "One.\n\nTwo is 5.\n", "One. Two is 9.\n", "One.\n\nTwo is 9.\n");
    let padded = "| Job    | Days |\n|--------|------|\n| export | 2    |\n| purge  | 3    |\n";
    merges(TABLE, padded, &TABLE.replace('3', "9"), &padded.replace("| purge  | 3    |", "| purge | 9 |"));
}

#[test]
fn an_edit_follows_its_moved_section() {
    for order in [[1, 0, 2], [1, 2, 0], [2, 1, 0]] {
        let edit = |text: String| text.replace("5 minutes", "9 minutes").replace("again.\n", "again.\n\nThen stop.\n");
        merges(&sections(&[0, 1, 2]), &edit(sections(&[0, 1, 2])), &sections(&order), &edit(sections(&order)));
    }
}

#[test]
fn a_conflict_in_a_moved_section_is_in_its_new_place() {
    let merged = merge_texts(&sections(&[0, 1]), &sections(&[0, 1]).replace('5', "9"), &sections(&[1, 0]).replace('5', "7"));
    assert_eq!((merged.text.clone(), take_theirs(&merged)), (sections(&[1, 0]).replace('5', "9"), sections(&[1, 0]).replace('5', "7")));
}

#[test]
fn moving_the_same_passage_to_different_places_conflicts() {
    conflicts("- a\n- b\n- c\n- d\n- e\n", "- b\n- c\n- a\n- d\n- e\n", "- b\n- c\n- d\n- a\n- e\n", Order, &["- b\n- c\n- a\n- d"]);
}

#[test]
fn a_deletion_conflicts_with_an_edit_or_addition_and_keeps_the_whole_passage() {
    let base = sections(&[0, 1, 2]);
    conflicts(&base, &base.replace('5', "9"), &sections(&[1, 2]), Deletion, &[SECTIONS[0].replace('5', "9").trim()]);
    conflicts(&base, &sections(&[0, 1]), &base.replace("None", "Two"), Deletion, &[""]);
    let added = "## Storage\n\nOne table.\n\nIt has an index.";
    conflicts(&base, &base.replace(SECTIONS[1].trim(), added), &sections(&[0, 2]), Deletion, &[added]);
    conflicts("A is 1. B is 2.\n", "B is 2.\n", "A is 7. B is 2.\n", Deletion, &[""]);
    conflicts(TABLE, &TABLE.replace("| purge | 3 |\n", ""), &TABLE.replace('3', "4"), Deletion, &[""]);
    conflicts("Only 1.\n", "", "Only 2.\n", Deletion, &[""]);
}

#[test]
fn deletions_of_neighbours_leave_the_rest_in_its_own_paragraph() {
    merges("# T\n\nOne. Two. Three.\n", "# T\n\nTwo. Three.\n", "# T\n\nOne. Three.\n", "# T\n\nThree.\n");
    merges("T.\n\n- a\n- b\n- c\n", "T.\n\n- b\n- c\n", "T.\n\n- a\n- c\n", "T.\n\n- c\n");
}

#[test]
fn insertions_in_one_place_are_both_kept_each_where_it_belongs() {
    assert_eq!(merge_texts("- a\n", "- a\n- mine\n", "- a\n- theirs\n").text, "- a\n- theirs\n- mine\n");
    assert_eq!(merge_texts("Last.\n", "Mine. Last.\n", "Theirs. Last.\n").text, "Theirs. Mine. Last.\n");
    merges("- a\n\n- b\n", "- a\n- one\n\n- b\n", "- a\n\n- other\n- b\n", "- a\n- one\n\n- other\n- b\n");
    merges("One.\n", "One. Two.\n", "One.\n\nNew.\n", "One. Two.\n\nNew.\n");
    merges("# A\n\nOne.\n", "# A\n\nOne.\n\nTwo.\n", "# A\n\nOne.\n\n# B\n", "# A\n\nOne.\n\nTwo.\n\n# B\n");
}

#[test]
fn a_sentence_without_a_stop_does_not_run_into_the_other_sides() {
    assert_eq!(merge_texts("一つ。\n", "一つ。20秒。\n", "一つ。上限は5\n").text, "一つ。上限は5 20秒。\n");
    assert_eq!(merge_texts("一つ。\n", "一つ。二つ。\n", "一つ。上限。\n").text, "一つ。上限。二つ。\n");
}

#[test]
fn a_change_that_both_sides_have_appears_once() {
    let (base, both) = ("A is 1.\n\nB.\n\nC.\n", "A is 2.\n\nNew words here.\n\nB.\n\nC.\n");
    for more in [both.replace("C.", "D."), both.replace("\nB.\n", ""), both.replace("here.", "here. And more.")] {
        merges(base, both, &more, &more);
    }
    let added = |seconds: u32| format!("A.\n\nThe timeout of a call is {seconds} seconds.\n");
    conflicts("A.\n", &added(60), &added(10), Edit, &["The timeout of a call is 60 seconds."]);
}

#[test]
fn a_new_column_conflicts_with_a_new_row_or_column_but_not_with_a_cell() {
    conflicts(TABLE, WIDER, &format!("{TABLE}| sync | 1 |\n"), Columns, &[WIDER.trim()]);
    conflicts(TABLE, WIDER, &WIDER.replace("Owner", "Team").replace("Ada", "Ops"), Columns, &[WIDER.trim()]);
    merges(TABLE, WIDER, &TABLE.replace('3', "9"), &WIDER.replace('3', "9"));
    conflicts(WIDER, TABLE, &WIDER.replace("Bo", "Cy"), Columns, &[TABLE.trim()]);
    let (longer, in_hours) = (format!("{TABLE}| sync | 1 |\n"), TABLE.replace("Days", "Hours").replace('2', "48").replace('3', "72"));
    conflicts(TABLE, &in_hours, &longer, Columns, &[in_hours.trim()]);
    merges(TABLE, &TABLE.replace("Days", "Age"), &longer, &longer.replace("Days", "Age"));
}

#[test]
fn more_conflicts_than_anyone_resolves_become_one() {
    let list = |value: u32| (0..300).flat_map(|item| [format!("- item {item} is {value}"), "\n".into()]).collect::<String>();
    conflicts(&list(1000), &list(2000), &list(3000), Edit, &[list(2000).trim()]);
}

#[test]
fn merging_takes_linear_time() {
    for piece in ["Word # is here. ", "- item #\n", "| # | a |\n", "## H #\n\n", "Same. ", "[^#]: a\n\n", ". ", "> "] {
        assert_linear(piece, 16_000, |size| {
            let pieces: Vec<String> =
                (0..size).map(|index| piece.replace(" #", &format!(" {index}")).replace("^#", &format!("^{index}"))).collect();
            let text = |pieces: &[String]| format!("| a | b |\n|---|---|\n{}", pieces.concat());
            let reversed: Vec<String> = pieces.iter().rev().cloned().collect();
            merge_texts(&text(&pieces), &text(&reversed), &text(&pieces[size / 2..]))
        });
    }
}

#[test]
fn merging_keys_rows_and_citations_takes_linear_time() {
    for (start, piece, end) in [
        ("---\n", "key#:\n  - a@\n", "---\n"),
        ("| a | b |\n|---|---|\n", "| # | a@ |\n", ""),
        ("<table>\n", "<tr><td rowspan=9>#</td><td>a@</td></tr>\n", "</table>\n"),
        ("", "<table><tr><td>\n# a@\n", "</table>\n"),
        ("", "Note @ #.[^#]\n\n[^#]: a@\n\n", ""),
    ] {
        assert_linear(piece, 4_000, |size| {
            let text = |value: &str, count: usize| {
                let pieces = (0..count).map(|index| piece.replace('#', &index.to_string()).replace('@', value));
                [start, &pieces.collect::<String>(), end].concat()
            };
            merge_texts(&text("x", size / 2), &text("y", size), &text("z", size))
        });
    }
}

fn check(seed: u64, edits: Edits) {
    let case = Case::new(seed, edits);
    let merged = merge_texts(&case.base, &case.mine, &case.theirs);
    case.check(&merged.text, &take_theirs(&merged), merged.conflicts.len());
    case.check_meaning(&choose(&merged, seed));
}

fn scraps() -> impl Strategy<Value = String> {
    prop::collection::vec(prop::sample::select(crate::PIECES), 0..12).prop_map(|pieces| pieces.concat())
}

proptest! {
    #[test]
    fn no_word_is_made_up_and_no_edit_is_gone_without_a_conflict(seed: u64) {
        check(seed, Edits::Any);
        check(seed, Edits::InOneBlock);
    }

    #[test]
    fn edits_in_different_blocks_raise_no_conflict(seed: u64) {
        check(seed, Edits::InOtherBlocks);
    }

    #[test]
    fn edits_follow_moved_sections(seed: u64) {
        check(seed, Edits::AgainstMoves);
    }

    #[test]
    fn any_markdown_that_one_side_wrote_arrives_byte_for_byte(base in scraps(), edited in scraps()) {
        let text = |first: &str, rest: &str| format!("{first}\n\n# Rest\n\n{rest}");
        merges(&text("It is 1.", &base), &text("It is 2.", &base), &text("It is 1.", &edited), &text("It is 2.", &edited));
    }

    #[test]
    fn the_conflicts_of_any_texts_are_in_order_and_apart(base in scraps(), mine in scraps(), theirs in scraps()) {
        let merged = merge_texts(&base, &[base.as_str(), &mine].concat(), &[theirs.as_str(), &mine, &base].concat());
        for merged in [merged, merge_texts(&base, &mine, &theirs)] {
            prop_assert!(merged.conflicts.windows(2).all(|pair| pair[0].range.end <= pair[1].range.start));
            prop_assert!(merged.conflicts.iter().all(|conflict| merged.text[conflict.range.clone()] != conflict.theirs));
        }
    }
}
