//! Keys of the front matter and table rows that both sides added.

use render::merge_texts;

use super::{TABLE, merges, take_theirs, versions};

fn front_matter(lines: &str) -> String {
    format!("---\n{lines}\n---\n\n# T\n")
}

#[test]
fn one_key_with_two_values_conflicts_wherever_it_stands() {
    let text = |first: &str, last: &str| front_matter(format!("{first}\ntitle: T\nteam:\n  name: Ops\n{last}").trim());
    for (my, their) in [
        ("owner: Ada", "owner: Bo"),
        ("owner: Ada", "\"owner\": Bo"),
        ("Owner: Ada", "'owner' : Bo"),
        ("owners:\n  - Ada\n  - Cy", "owners:\n- Bo"),
        ("owners: [Ada]", "owners:\n  - Bo"),
        ("owners:\n  - Ada", "owners:\n  - Ada\n  - Bo"),
        ("why: |\n  One.", "why: |\n  Two."),
    ] {
        for (mine, taken) in [(text(my, ""), text(their, "")), (text("", my), text("", their))] {
            let merged = merge_texts(&text("", ""), &mine, &text("", their));
            assert_eq!((versions(&merged), &merged.text, take_theirs(&merged)), (vec![[my, their]], &mine, taken));
        }
    }
    let merged = merge_texts(&text("", ""), &text("", "  lead: Ada\ndue: May"), &text("", "  lead: Bo\nsize: 3"));
    assert_eq!(versions(&merged), [["lead: Ada", "lead: Bo"]]);
    assert!(["\ndue: May\n", "\nsize: 3\n"].iter().all(|line| merged.text.contains(line)), "{merged:?}");
}

#[test]
fn other_changes_that_would_spoil_the_front_matter_conflict() {
    for [base, one, other] in [
        ["author: Ada Lovelace\ntitle: T", "owner: Ada Lovelace\ntitle: T", "author: Ada Lovelace\ntitle: T\nowner: Bo"],
        ["owner: Ada", "owner:\n  - Ada\n  - Bo", "owner:\n  - Cy\n  - Di"],
        ["title: T\nowners:\n  - Ada", "title: T", "title: T\nowners:\n  - Ada\n  - Bo"],
        ["owners:\n  - Ada\nteams:\n  - Ops", "owners: Ada", "owners:\n  - Ada\nteams:\n  - Web"],
        ["title: T\nowners:\n  - Ada", "title: T\nowners: Ada", "title: T\nowners:\n  - Ada\n  - Bo"],
        [
            "team: B53\nstatus:\n  - B56\n  - B57",
            "team:\n  - B53\n  - M1\nowner: M2",
            "team: B53\nowner:\n  - T2\n  - T3\nstatus:\n  - T1\n  - B57",
        ],
    ] {
        for (mine, theirs) in [(one, other), (other, one)] {
            let merged = merge_texts(&front_matter(base), &front_matter(mine), &front_matter(theirs));
            assert_eq!((take_theirs(&merged), merged.text), (front_matter(theirs), front_matter(mine)));
        }
    }
}

#[test]
fn a_rival_key_does_not_take_over_another_keys_items() {
    let mine = "team:\n  - Ops\n  - Data\nowner:\n  - Ada\n  - Bo\ndue: May";
    let [base, mine, theirs] = ["team:\n  - Ops\n  - Web", mine, "owner: Cy\nteam:\n  - Ops\n  - Web"].map(front_matter);
    let merged = merge_texts(&base, &mine, &theirs);
    assert_eq!((take_theirs(&merged), merged.text), (theirs, mine));
}

#[test]
fn equal_keys_appear_once_and_others_are_both_kept() {
    let merge = |base: &str, mine: &str, theirs: &str| {
        let merged = merge_texts(base, &front_matter(mine), &front_matter(theirs));
        assert_eq!(merged.conflicts, []);
        merged.text
    };
    assert_eq!(merge(&front_matter("a: 1"), "b: Ada\na: 1", "a: 1\nb: \"Ada\""), front_matter("b: Ada\na: 1"));
    assert_eq!(merge("# T\n", "a: 1", "b: 2"), front_matter("b: 2\na: 1"));
    for lines in [
        [
            "a:\n  x: 1\nb:\n  x: 1",
            "a:\n  x: 1\n  y: 2\nb:\n  x: 1",
            "a:\n  x: 1\nb:\n  x: 1\n  y: 3",
            "a:\n  x: 1\n  y: 2\nb:\n  x: 1\n  y: 3",
        ],
        ["a:\n- x: 1", "a:\n- x: 2\n- x: 1", "a:\n- x: 1\n- x: 3", "a:\n- x: 2\n- x: 1\n- x: 3"],
        ["a: |\n  One.", "a: |\n  Note: 2\n  One.", "a: |\n  One.\n  Note: 3", "a: |\n  Note: 2\n  One.\n  Note: 3"],
        ["a:\n  - x", "a:\n  - x\n  - y", "a:\n  - x\nb: 1", "a:\n  - x\n  - y\nb: 1"],
    ] {
        let [base, one, other, both] = lines.map(front_matter);
        merges(&base, &one, &other, &both);
    }
    merges("# T\n", &front_matter("a: 1"), "Draft.\n\n# T\n", "---\na: 1\n---\n\nDraft.\n\n# T\n");
    merges("- a\n  - b\n", "- a\n  - b\n  - c\n", "- a\n  - b\n- d\n", "- a\n  - b\n  - c\n- d\n");
}

#[test]
fn a_key_keeps_one_value_if_a_rival_key_replaces_its_list() {
    let [base, mine, theirs] = ["team:\n  - a\n  - b", "team: a\nstatus: open", "team:\n  - a\n  - b\nstatus: done"].map(front_matter);
    let merged = merge_texts(&base, &mine, &theirs);
    assert_eq!((take_theirs(&merged), merged.text), (theirs, mine));
}

#[test]
fn two_rows_with_one_first_cell_conflict_unless_they_are_equal() {
    let (first, last) = (|row: &str| TABLE.replace("| report", &format!("{row}\n| report")), |row: &str| format!("{TABLE}{row}\n"));
    let my = "| sync | 1 |";
    for their in ["| sync | 7 |", "|**Sync**|7|", "| `sync` | 7 |", "| sy\u{200b}nc | 7 |"] {
        for (mine, taken) in [(first(my), first(their)), (last(my), last(their))] {
            let merged = merge_texts(TABLE, &mine, &last(their));
            assert_eq!((versions(&merged), &merged.text, take_theirs(&merged)), (vec![[my, their]], &mine, taken));
        }
    }
    let merged = merge_texts(TABLE, &first(my), &last("|sync|1|"));
    assert_eq!((merged.text, merged.conflicts), (first(my), Vec::new()));
    let (renamed, added) = (TABLE.replace("report", "sync"), last(my));
    let merged = merge_texts(TABLE, &renamed, &added);
    assert_eq!((take_theirs(&merged), merged.text), (added, renamed));
}

#[test]
fn a_first_column_that_repeats_or_is_empty_names_no_row() {
    for (rows, name) in [("| GET | /a |\n| GET | /b |\n", "PUT"), ("| GET | /a |\n", "GET"), ("| a | /a |\n", ""), ("| a | /a |\n", "-")] {
        let table = |first: &str, last: &str| format!("| Verb | Path |\n|---|---|\n{first}{rows}{last}");
        let (my, their) = (format!("| {name} | /mine |\n"), format!("| {name} | /theirs |\n"));
        merges(&table("", ""), &table(&my, ""), &table("", &their), &table(&my, &their));
    }
    let two = |one: &str, other: &str| format!("{TABLE}{one}\n| Job | Owner |\n|---|---|\n| audit | Bo |\n{other}");
    merges(&two("", ""), &two("| sync | 1 |\n", ""), &two("", "| sync | Ada |\n"), &two("| sync | 1 |\n", "| sync | Ada |\n"));
}

#[test]
fn where_the_first_column_repeats_the_next_ones_help_to_name_a_row() {
    let table =
        |first: &str, last: &str| format!("| Verb | Path | Role |\n|---|---|---|\n{first}| GET | /a | all |\n| GET | /b | all |\n{last}");
    let (base, my, their) = (table("", ""), "| PUT | /a | admin |\n", "| PUT | /a | editor |\n");
    let merged = merge_texts(&base, &table(my, ""), &table("", their));
    assert_eq!((versions(&merged), take_theirs(&merged)), (vec![[my.trim(), their.trim()]], table(their, "")));
    assert_eq!(merge_texts(&base, &table(my, ""), &table("", my)).text, table(my, ""));
    let other = "| PUT | /b | editor |\n";
    merges(&base, &table(my, ""), &table("", other), &table(my, other));
    // Only one side shows that the first column can repeat.
    let [base, mine, theirs] = [base, table(&[my, other].concat(), ""), table("", their)].map(|text| text.replace("GET | /b", "HEAD | /b"));
    assert_eq!(versions(&merge_texts(&base, &mine, &theirs)), [[my.trim(), their.trim()]]);
}

#[test]
fn a_table_with_equal_rows_has_no_key() {
    let table =
        |first: &str, last: &str| format!("| Step | Result |\n|---|---|\n{first}| try | fail |\n| try | fail |\n| stop | ok |\n{last}");
    let row = "| wait | ok |\n";
    merges(&table("", ""), &table(row, ""), &table("", row), &table(row, row));
}
