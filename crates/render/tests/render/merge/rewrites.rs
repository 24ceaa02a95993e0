//! What one side rewrote conflicts as a whole.

use model::conflict::ConflictKind::Edit;
use render::merge_texts;

use super::{TABLE, conflicts, take_theirs, versions};

#[test]
fn a_rewritten_paragraph_conflicts_as_a_whole() {
    let base = "The cache holds 100 entries. It is cleared every hour.";
    let edited = base.replace("100", "200");
    for (one, other) in [
        (edited.as_str(), "We keep nothing in memory. Each read goes to disk."),
        (edited.as_str(), "The cache holds 5 pages. It is cleared every night."),
        (edited.as_str(), "The cache holds no entries. Each read goes to disk. That costs little."),
        ("The cache holds 100 entries. It is cleared every hour. So it stays small.", "We keep nothing in memory. Each read goes to disk."),
    ] {
        for marker in ["", "> ", "- ", "## ", "- Item\n\n  "] {
            let [base, mine, theirs] = [base, one, other].map(|paragraph| format!("Before.\n\n{marker}{paragraph}\n\nAfter.\n"));
            for (mine, theirs) in [(&mine, &theirs), (&theirs, &mine)] {
                let merged = merge_texts(&base, mine, theirs);
                assert_eq!((merged.conflicts.len(), &merged.text, &take_theirs(&merged)), (1, mine, theirs));
            }
        }
    }
    let split = "The cache holds no entries.\n\nEach read goes to disk. That costs little.";
    conflicts(base, &edited, split, Edit, &[&edited]);
}

#[test]
fn a_rewritten_row_or_code_block_conflicts_as_a_whole() {
    conflicts(TABLE, &TABLE.replace('3', "4"), &TABLE.replace("purge | 3", "sync | 9"), Edit, &["| purge | 4 |"]);
    let code = |lines: &str| format!("```\n{lines}\n```\n");
    let edited = code("open(path, 2)\nread(file)");
    conflicts(&code("open(path, 1)\nread(file)"), &edited, &code("let url = base();\nfetch(url)"), Edit, &[edited.trim()]);
}

#[test]
fn small_edits_to_a_paragraph_conflict_by_sentence() {
    let text = |entries: u32, hours: u32| format!("The cache holds {entries} entries. It is small. It is cleared every {hours} hours.\n");
    let merged = merge_texts(&text(100, 2), &text(200, 2), &text(300, 6));
    assert_eq!((&merged.text, versions(&merged)), (&text(200, 6), vec![["The cache holds 200 entries.", "The cache holds 300 entries."]]));
}

#[test]
fn an_item_of_another_kind_is_no_rewrite_of_the_item_in_its_place() {
    let merged = merge_texts("- stop\n- copy\n", "1. ask\n2. wait\n", "- stop\n- check\n- copy\n");
    assert_eq!((take_theirs(&merged).as_str(), merged.text.as_str()), ("- stop\n- check\n- copy\n", "1. ask\n2. wait\n"));
    let merged = merge_texts("One.\n\n- a\n\n[^n]: Old.\n", "One.\n\n- a\n- new\n", "One.[^n]\n\n- a\n\n[^n]: Old.\n");
    assert!(take_theirs(&merged).ends_with("\n\n[^n]: Old.\n"), "{merged:?}");
}
