//! Only the header and a Status section have a design's fields.

use archive::ImportState::{Accepted, Proposed, Superseded};
use archive::Row;

use crate::{row, rows};

fn read(text: &str) -> Row {
    rows(&[("0001-a.md", text)]).remove(0)
}

#[test]
fn authors_come_only_from_the_header() {
    for (text, names) in [
        ("# A\n\n## Roles\n\n### Owner\n\nCan read, write and delete.\n", ""),
        ("# A\n\n### Owner\n\nAda and Bo\n\n## Roles\n", "Ada|Bo"),
        ("# A\n\n* **Original Author(s):** Ada, Bo (Acme, Inc)\n", "Ada|Bo (Acme, Inc)"),
    ] {
        assert_eq!(read(text).authors.iter().map(|author| &*author.name).collect::<Vec<_>>().join("|"), names);
    }
}

#[test]
fn two_addresses_of_one_person_have_one_name() {
    for list in
        ["Bo Li (bo@a.org, bo@b.org)", "Bo Li <bo@a.org> <bo@b.org>", "Bo Li <bo@a.org, bo@b.org>", "Bo Li <bo@a.org>, Bo Li <bo@b.org>"]
    {
        let authors = read(&format!("# A\n\nAuthors: {list}\n")).authors;
        let found: Vec<_> = authors.iter().map(|author| (&*author.name, author.email.as_deref())).collect();
        assert_eq!(found, [("Bo Li", Some("bo@a.org")), ("Bo Li", Some("bo@b.org"))], "{list}");
    }
}

#[test]
fn a_table_about_other_things_gives_no_state() {
    for (before, key) in [("", "Depends on"), ("## Status", "Depends on"), ("## Needs", "Depends on"), ("## Needs", "Team")] {
        for count in [1, 2] {
            let text = format!("# A\n\n{before}\n\n| {key} | Status |\n|-|-|\n{}", "| Ledger | Implemented |\n".repeat(count));
            assert_eq!(read(&text).status_word, "none", "{text}");
        }
    }
}

#[test]
fn an_unknown_stage_is_a_status_word_unless_there_is_a_status() {
    for text in ["---\nstage: shelved\n---\n# A\n", "# A\n\nStage: Shelved\n"] {
        let found = read(text);
        assert_eq!((found.state, &*found.status_word, found.guess.is_some()), (Proposed, "shelved", true));
    }
    let all = rows(&[("1-a/README.md", "---\nstage: beta\n---\n# A\n\nStatus: Accepted\n"), ("1-a/job.yaml", "stage: build\n")]);
    assert_eq!((all[0].state, &all[0].guess), (Accepted, &None));
}

#[test]
fn a_successor_is_found_wherever_its_line_is_wrapped() {
    for (start, wrap) in [("## Status\n\n", "\n"), ("* Status: ", "\n  "), ("> ", "\n> ")] {
        for words in ["Superseded by the later [ADR 2: New queue](0002-b.md)", "Superseded by ADR-2"] {
            for (at, _) in words.match_indices(' ') {
                let text = format!("# A\n\n{start}{}{wrap}{}\n", &words[..at], &words[at + 1..]);
                let all = rows(&[("0001-a.md", &text), ("0002-b.md", "# B\n")]);
                let found = row(&all, "0001-a.md");
                assert_eq!((found.state, found.successor.as_deref()), (Superseded, Some("0002-b.md")), "{text}");
            }
        }
    }
    assert_eq!(read("# A\n\nSuperseded by:\nStatus: Draft\n").status_word, "draft");
}

#[test]
fn a_list_of_owners_ends_where_its_nesting_ends() {
    let head = "# Depots\n\n- **Owners:**\n  - Ada King\n  - Bo Ek\n- Reviewed in May\n- **Implementation Status:** ";
    let [built, open] =
        ["Implemented", "Not implemented"].map(|status| crate::rows(&[("1-depots.md", &format!("{head}{status}\n"))]).remove(0));
    assert_eq!(built.authors.iter().map(|author| &*author.name).collect::<Vec<_>>(), ["Ada King", "Bo Ek"]);
    assert_eq!((built.state, open.state), (archive::ImportState::Implemented, Proposed));
}

#[test]
fn a_stub_is_no_accepted_design_however_it_calls_for_attention() {
    for lead in ["> WARNING: ", "**Important:** ", "> [!CAUTION]\n> ", ""] {
        let all = crate::rows(&[
            ("1-depots.md", "# Depots\n"),
            ("2020-01-02-old.md", &format!("{lead}This page has moved to [it](1-depots.md)\n")),
        ]);
        let stub = crate::row(&all, "2020-01-02-old.md");
        assert_eq!((stub.state, stub.successor.as_deref()), (archive::ImportState::Superseded, Some("1-depots.md")), "{lead}");
    }
}
