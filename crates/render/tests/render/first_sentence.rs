//! The sentence that stands for an imported design's summary.

#[test]
fn the_first_sentence_is_prose_about_the_subject() {
    for before in [
        "",
        "| Status | Approved by all of us. |\n|---|---|\n| Authors | Ada |\n\n",
        "- Feature Name: `ledger`\n- RFC PR: [rfcs#1](https://example.org)\n\n",
        "**Author:** Ada King\n**Status:** Draft\n",
        "[![The build is passing.](b.svg)](https://example.org) ![A picture of the ledger.](l.png)\n\n",
        "<!-- Say what this design is about. -->\n\n",
        "- [What we want to do here](#what)\n- [Why we want to do it](#why)\n\n",
        "> This text is out of date.\n\nNOTE: nobody has looked at this since last year.\n\n",
        "_Say in one line what you propose._\n\n{Say what the problem is.}\n\nDescribe the context here.\n\nWhat is the problem that we see?\n\n",
        "Superseded by the design for two ledgers.\n\n",
        "```\nThis is only some code.\n```\n\n",
    ] {
        let text = format!("## Summary\n\n{before}Two **tables** drift\n[apart](https://example.org). We want one.\n");
        assert_eq!(render::first_sentence(&text).as_deref(), Some("Two tables drift apart."), "{text}");
    }
}

#[test]
fn a_sentence_ends_where_a_reader_would_end_it() {
    for (text, sentence) in [
        ("Use a store, e.g. Redis 7.2 on GOV.UK hosts. It is fast.", Some("Use a store, e.g. Redis 7.2 on GOV.UK hosts.")),
        (
            "Add the `?` operator and `?Sized` (see p. 4. It is short). Then stop.",
            Some("Add the ? operator and ?Sized (see p. 4. It is short)."),
        ),
        ("We run two kinds of store:\n\n* a ledger,\n* a cache.\n\nBoth are old.", Some("We run two kinds of store: a ledger; a cache.")),
        ("台帳を一つにする。理由は次の通り。", Some("台帳を一つにする。")),
        ("TBD\n", None),
    ] {
        assert_eq!(render::first_sentence(&format!("## Abstract\n\n{text}")).as_deref(), sentence);
    }
}

#[test]
fn only_a_section_that_is_named_as_the_decision_or_the_summary_speaks_for_a_design() {
    let head = "---\nsummary: none\n---\n# 5. Keep one ledger for all of it\n\nThanks to all who read this.\n\n## Status\n\nAccepted, after a long meeting.\n\n";
    let [context, summary, decision] = [
        "## Context\n\nTwo tables drift apart.\n\n",
        "## 1. Summary\n\nThis is about tables.\n\n",
        "## Decision\n\nWe keep one table.\n\n",
    ];
    for (sections, sentence) in [
        (&[context][..], None),
        (&["## Decision\n\nTBD\n\n", context], None),
        (&[context, summary], Some("This is about tables.")),
        (&[summary, context, decision], Some("We keep one table.")),
    ] {
        assert_eq!(render::first_sentence(&format!("{head}{}", sections.concat())).as_deref(), sentence, "{sections:?}");
    }
}
