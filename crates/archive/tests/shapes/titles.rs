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
        ("012-12-factor-apps.md", "# 12 Factor apps\n", "12 Factor apps"),
        ("0012-x.md", "ADR-0012: Use a ledger\n===\n", "Use a ledger"),
        ("12-ways-to-pay.md", "# 12 ways to pay\n", "12 ways to pay"),
        ("0012 Non-blocking locks.md", "Text.\n", "Non-blocking locks"),
        ("12. Use a ledger.md", "Text.\n", "Use a ledger"),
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

/// Returns the first file's title, and whether the preview marks it.
fn title_of(files: &[(&str, &str)]) -> (String, bool) {
    let all = plan_bytes(&files.iter().map(|(path, text)| (*path, (*text).into())).collect::<Vec<_>>(), &[]);
    let found = row(&all, files[0].0);
    (found.title.clone(), found.warnings.iter().any(|warning| warning.starts_with(archive::TWO_TITLES)))
}

#[test]
fn a_declared_title_beats_a_heading_below_it_and_only_a_disagreement_is_marked() {
    for (text, title, is_marked) in [
        ("- Feature Name: Warm pools\n\n# Why we said no\n\n# Summary\n", "Warm pools", true),
        ("- Feature Name: warm_pools\n\n# Why we said no\n", "Warm pools", true),
        ("- Feature Name: Warm pools\n\n# Summary\n", "Warm pools", false),
        ("- Feature Name: Warm pools\n\n# RFC: A warm pool for workers\n", "Warm pools", false),
        ("Title: Warm pools\n\n## Plan\n", "Warm pools", false),
        ("- Feature Name: TBD\n\n# Warm pools\n", "Warm pools", false),
        ("# Warm pools\n\n- Feature Name: prestart\n\n# Summary\n", "Warm pools", false),
        ("# Warm pools\n\n- Feature Name: Early starts\n", "Warm pools", true),
        ("---\ntitle: Use Postgres for billing\n---\n# Use MySQL for billing\n", "Use Postgres for billing", true),
        ("---\ntitle: Work queue API\n---\n# 12. WorkQueue API\n", "Work queue API", false),
        ("---\ntitle: prestart\n---\n# Warm pools\n\n# Summary\n", "Warm pools", false),
        ("For staff only.\n\n# Warm pools\n\n## Summary\n", "Warm pools", false),
        ("Workers start slowly.\n\n# Option A\n\n# Option B\n", "Option A", true),
    ] {
        assert_eq!(title_of(&[("0012-cold-start.md", text)]), (title.to_owned(), is_marked), "{text}");
    }
    let found = rows(&[("Cold start.md", "---\ntitle: Warm pools\n---\n# Queues\n")]).remove(0);
    assert_eq!(found.warnings, ["It has two titles: “Warm pools” in a field, and “Queues” in the first heading."]);
    assert_eq!(title_of(&[("Cold start.md", "It is slow.\n\n# Option A\n\n# Option B\n")]), ("Cold start".to_owned(), true));
}

#[test]
fn a_title_with_spaces_is_kept_as_written_wherever_it_stands() {
    for title in [
        "Non-blocking, row-level locks",
        "Retire the \"legacy mode\"",
        "3 ways to shard",
        "3-way merges for gRPC",
        "100% uptime",
        "0 downtime deploys",
        "GPT-4 rollout",
        "2024-01-05 review",
        "raise max_connections (again)",
    ] {
        for (path, text) in [
            (format!("{title}.md"), "Text.\n".to_owned()),
            (format!("{title} {}.md", "5f".repeat(16)), format!("# {title}\n")),
            ("0003-x.md".to_owned(), format!("- Feature Name: {title}\n")),
            ("0003-x.md".to_owned(), format!("Title: {title}\n")),
            ("0003-x.md".to_owned(), format!("---\ntitle: '{title}'\n---\n")),
        ] {
            let found = plan_bytes(&[(&path, text.into())], &[]).remove(0);
            let number = if path.starts_with("0003") { 3 } else { 1 };
            assert_eq!((&*found.title, found.number, found.warnings), (title, Some(number), vec![]), "{path}");
        }
    }
    assert_eq!(rows(&[("a.md", "Title: \"Fast\" and \"slow\"\n")])[0].title, "\"Fast\" and \"slow\"");
    assert_eq!(rows(&[("a.md", "---\ntitle: Drop __init__ and `a_b`\n---\n")])[0].title, "Drop __init__ and a_b");
}

#[test]
fn a_bare_number_is_a_label_only_where_the_archive_counts_that_way() {
    let titles = |files: &[(&str, &str)]| {
        let all = plan_bytes(&files.iter().map(|(path, text)| (*path, (*text).into())).collect::<Vec<_>>(), &[]);
        files.iter().map(|(path, _)| row(&all, path)).map(|row| format!("{}={}", row.number.unwrap(), row.title)).collect::<Vec<_>>()
    };
    assert_eq!(titles(&[("012-x.md", "# 12 Logging\n"), ("014-y.md", "# 14 gRPC logs\n")]), ["12=Logging", "14=gRPC logs"]);
    assert_eq!(titles(&[("7 Mail.md", "A."), ("8 Queues.md", "B."), ("9 Tolls.md", "C.")]), ["7=Mail", "8=Queues", "9=Tolls"]);
    assert_eq!(titles(&[("12 factors.md", "A."), ("3 ways.md", "B."), ("5 whys.md", "C.")]), ["1=12 factors", "2=3 ways", "3=5 whys"]);
}

#[test]
fn in_an_obsidian_vault_the_files_name_is_the_title() {
    for (path, text, title, is_marked) in [
        ("vault/Rate limits.md", "We slow callers.\n\n# Option A\n\n# Option B\n", "Rate limits", false),
        ("vault/plans/Wi-Fi.md", "# Option A\n\n# Option B\n", "Wi-Fi", false),
        ("vault/Rate limits.md", "# Token buckets\n\n## Sizes\n", "Rate limits", true),
        ("vault/Rate limits.md", "---\ntitle: Token buckets\n---\n", "Rate limits", true),
        ("vault/rate-limits.md", "# Option A\n\n# Option B\n", "Rate limits", false),
        ("vault/0001-use-postgres.md", "# Use PostgreSQL\n\n## Context\n", "Use PostgreSQL", false),
        ("beside/Rate limits.md", "# Token buckets\n", "Token buckets", false),
    ] {
        assert_eq!(title_of(&[(path, text), ("vault/.obsidian/app.json", "{}")]), (title.to_owned(), is_marked), "{path}: {text}");
    }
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
