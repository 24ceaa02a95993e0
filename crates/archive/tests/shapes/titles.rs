//! A design's title and its number.

use crate::{plan_bytes, row, rows};

#[test]
fn titles_come_from_the_best_place_and_lose_their_number() {
    let cases = [
        ("0012-x.md", "---\ntitle: \"Two: ledgers\"\n---\n# Other\n", "Two: ledgers"),
        ("0012-x.md", "---\ntitle: my-slug\n---\n# One ledger\n", "One ledger"),
        ("0012-x.md", "---\ntitle: ledger-api\n---\n## First steps\n", "Ledger API"),
        ("0012-x.md", "---\ntitle: Ledger in C# # keep it short\n---\n", "Ledger in C#"),
        ("0012-x.md", "---\ntitle: \"The # sign\" # a \"note\"\n---\n", "The # sign"),
        ("0012-x.md", "---\ntitle: Mend bug #7\n---\n", "Mend bug #7"),
        ("0012-x.md", "---\ntitle: # fill in\n---\n# Ledger\n", "Ledger"),
        ("0012-x.md", "# 12. Use a *ledger*\n", "Use a ledger"),
        ("012-x.md", "# 12 Logging\n", "Logging"),
        ("012-x.md", "# 12 gRPC logging\n", "gRPC logging"),
        ("012-12-factor-apps.md", "# 12 Factor apps\n", "12 Factor apps"),
        ("0012-x.md", "ADR-0012: Use a ledger\n===\n", "Use a ledger"),
        ("0012-x.md", "# 3 ways to pay\n", "3 ways to pay"),
        ("0012-x.md", "# Proposal: Match `[^a]`[^1] <!-- omit in toc -->\n", "Match [^a]"),
        ("0012-x.md", "<h1 align=\"center\">Ledger</h1>\n", "Ledger"),
        ("0012-x.md", "# WITHDRAWN\n\n# Ledger\n", "Ledger"),
        ("0012-ledger.md", "# This RFC was withdrawn\n\n# Summary\n", "Ledger"),
        ("0012-ledger.md", "## Contents\n\n## First steps\n", "Ledger"),
        ("0012-ledger.md", "# RFD 12 <Title>\n", "Ledger"),
        ("0012-x.md", "- Feature Name: `double_entry`[^a][^b]\n\n# Summary\n\nText.\n", "Double entry"),
        ("0012-ledger.md", "# 1 Introduction\n", "Ledger"),
        ("0012-use-a-ledger.md", "- Feature Name: N/A\n\n## Summary\n", "Use a ledger"),
        ("12-use-a-ledger/README.md", "Text.\n", "Use a ledger"),
    ];
    let found = cases.map(|(path, text, _)| rows(&[(path, text)]).remove(0)).map(|row| (row.title, row.number));
    assert_eq!(found, cases.map(|(.., title)| (title.to_owned(), Some(12))));
}

#[test]
fn a_file_with_no_visible_name_and_no_heading_is_untitled() {
    for path in [" .md", "\u{a0}.md", "\u{3000} .md"] {
        assert_eq!(rows(&[(path, "")])[0].title, "Untitled", "{path:?}");
    }
}

#[test]
fn a_long_table_of_contents_hides_neither_the_title_nor_the_status() {
    for (start, entry) in [("## Table of contents\n", "- [Part](#part)\n"), ("**Contents**\n", "1. Part\n")] {
        let found = rows(&[("a.md", &format!("{start}{}\n# Ledger\n\nStatus: Draft\n", entry.repeat(200)))]).remove(0);
        assert_eq!((&*found.title, &*found.status), ("Ledger", "Draft"));
    }
}

/// Returns the number that the first file gets.
fn number(paths: &[&str], taken: &[i32]) -> i32 {
    let files: Vec<_> = paths.iter().map(|path| (*path, b"Status: Accepted".into())).collect();
    row(&plan_bytes(&files, taken), paths[0]).number.unwrap()
}

#[test]
fn digits_after_a_word_are_a_number_if_they_are_long_or_one_of_a_series() {
    assert_eq!(number(&["go-12416-x.md"], &[]), 12416);
    assert_eq!(number(&["12416-x.md"], &[]), 12416);
    assert_eq!(number(&["eip-20.md", "eip-1.md", "eip-55.md"], &[]), 20);
    for subject in ["oauth-2-login.md", "iso-27001-audit.md", "SHA-256-hashes.md", "support-rfc-3339.md", "2021-05-proxy.md"] {
        assert_eq!(number(&[subject], &[]), 1, "{subject}");
    }
}

#[test]
fn a_year_is_only_a_number_where_the_others_reach_it() {
    let up_to = |last: i32| (1..=last).collect::<Vec<_>>();
    assert_eq!(number(&["2027-roadmap.md", "0001-a.md", "2028-roadmap.md"], &[]), 2);
    assert_eq!(number(&["2027-roadmap.md"], &up_to(1200)), 1201);
    assert_eq!(number(&["2027-a.md"], &up_to(2026)), 2027);
    assert_eq!(number(&["2027-a.md", "1990-b.md", "2100-c.md"], &[]), 2027);
    assert_eq!(number(&["2027-a.md", "0040-b.md", "3668-c.md"], &[]), 2027);
    assert_eq!(number(&["2027-a.md", "0040-b.md", "1398-c.md"], &[]), 2027);
    assert_eq!(number(&["rfc-2027-a.md"], &[1]), 2027);
    for (text, title) in [("Text.", "2027 roadmap"), ("# 2027: Our plans", "2027: Our plans")] {
        let found = rows(&[("2027-roadmap.md", text)]).remove(0);
        assert_eq!((found.number, &*found.title), (Some(1), title));
        assert_eq!(found.warnings, ["2027 in the file name was read as a year, not as the design's number."]);
    }
}

#[test]
fn a_number_that_no_design_can_have_is_not_counted_on_from() {
    let all = rows(&[("a.md", "# A\n\nTicket number: 2147483647\n"), ("b.md", "# B\n")]);
    assert_eq!([all[0].number, all[1].number], [Some(1), Some(2)]);
}

#[test]
fn a_title_is_never_the_head_of_a_table_or_a_later_subheading() {
    for (text, title) in [
        ("# Brokers\n\n| Title | Licence | Price |\n|---|---|---|\n| One | MIT | 0 |\n", "Brokers"),
        ("# Brokers\n\n| Title | Licence |\n|---|---|\n| One | MIT |\n", "Brokers"),
        ("| Title | Brokers |\n|---|---|\n| Status | Accepted |\n", "Brokers"),
        ("Trucks leave at six.\n\n## Exceptions\n\nNone.\n", "Depot hours"),
        ("Status: Accepted\n\n## Opening times\n", "Opening times"),
    ] {
        assert_eq!(crate::rows(&[("Depot hours.md", text)])[0].title, title, "{text}");
    }
}
