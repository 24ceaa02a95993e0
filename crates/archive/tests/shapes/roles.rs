//! Which files are designs.

use archive::{Action, Entry, Inventory, describe, plan};

use crate::{row, rows};

#[test]
fn a_readme_with_a_title_and_a_status_is_a_design() {
    let all = rows(&[
        ("cache/README.md", "# Cache\n\nStatus: Draft\n"),
        ("cache/figures.md", "# Figures\n"),
        ("cache/2021-05-11-meeting.md", "# Minutes\n"),
        ("queue/index.md", "---\ntitle: Queue\nstatus: accepted\n---\n"),
        ("queue/retries.md", "# Retries\n\nStatus: Draft\n"),
        ("net/README.md", "# Network\n\n| Title | Status | Date |\n|-|-|-|\n| A | Accepted | 2020 |\n| B | Draft | 2021 |\n"),
        ("web/README.md", "# Web\n\n| Title | Status |\n|-|-|\n| [A](../adr/0001-a.md) | Accepted |\n"),
        ("adr/README.md", "# Decisions\n\n## Status\n\nAccepted\n"),
        ("adr/0001-a.md", "# A\n"),
    ]);
    let designs: Vec<&str> = all.iter().filter(|row| row.action == Action::Create).map(|row| &*row.title).collect();
    assert_eq!(designs, ["A", "Cache", "Queue", "Retries"]);
    assert_eq!(row(&all, "cache/figures.md").parent.as_deref(), Some("cache/README.md"));
}

#[test]
fn a_folder_with_a_designs_number_has_its_appendices() {
    let all = rows(&[("15292-generics.md", "# Generics\n"), ("15292/notes.md", "# Notes\n")]);
    assert_eq!(row(&all, "15292/notes.md").parent.as_deref(), Some("15292-generics.md"));
}

#[test]
fn nothing_is_an_appendix_of_a_template() {
    for (main, side) in [("NNNN-template/README.md", "NNNN-template/kep.yaml"), ("blank/README.md", "blank/kep.yaml")] {
        let all = rows(&[(main, "# <Title>\n"), (side, "title: A\nstatus: draft\n")]);
        assert!(all.iter().all(|row| row.action == Action::Keep && row.parent.is_none()), "{all:?}");
    }
}

#[test]
fn templates_and_the_repositorys_own_files_are_no_designs() {
    for (path, text, action) in [
        ("code-of-conduct.md", "# Be kind\n", Action::Keep),
        ("CODE-OF-CONDUCT.de.md", "# Seid nett\n", Action::Keep),
        ("Contributing.md", "# How to help\n", Action::Keep),
        ("prototype.md", "---\nstate: predraft\n---\n# RFD <Number> <Title>\n", Action::Keep),
        ("skeleton.md", "# ADR {{number}}: {{ short title }}\n", Action::Keep),
        ("blank.md", "# Proposal: [Title]\n", Action::Keep),
        ("enhancement_template.md", "# Neat idea\n", Action::Keep),
        ("0013-code-of-conduct.md", "# A code of conduct\n", Action::Create),
        ("security.md", "# Security\n", Action::Create),
        ("head.md", "# Set the <title> of a page\n", Action::Create),
        ("mail-template.md", "# Mail template\n", Action::Create),
    ] {
        assert_eq!(rows(&[(path, text)])[0].action, action, "{path}");
    }
}

#[test]
fn planning_takes_linear_time() {
    let facts = describe("a.md", "# A\n\nDate: 05/02/2018\n");
    for pattern in ["12-ledger/note*x.md", "12-ledger/part*x/README.md", "adr/*-a.md"] {
        testkit::growth::assert_linear(pattern, 4_000, |size| {
            let entry =
                |index: usize| Entry { path: pattern.replace('*', &index.to_string()), facts: Some(facts.clone()), ..Entry::default() };
            plan(&(0..size).map(entry).collect::<Vec<_>>(), &Inventory::default())
        });
    }
}
