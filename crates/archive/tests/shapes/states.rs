//! A design's state, and whether the plan says that it was guessed.

use archive::ImportState::{self, Accepted, Deferred, Implemented, Proposed, Rejected, Superseded, Withdrawn};

use crate::{row, rows};

/// Each case has a path, a text, the state and the status word.
fn assert_states(cases: &[(&str, &str, ImportState, &str)], is_guessed: bool) {
    let wrong = cases.iter().filter_map(|(path, text, state, word)| {
        let found = rows(&[(path, text)]).remove(0);
        let is_right = (found.state, &*found.status_word, found.guess.is_some()) == (*state, *word, is_guessed);
        (!is_right).then(|| format!("{path} {text:?}: {:?} {:?} {:?}", found.state, found.status_word, found.guess))
    });
    assert_eq!(wrong.collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn a_plain_status_is_found_however_it_is_laid_out() {
    let cases = [
        ("# A\n\n## Status\n\n✅ ACCEPTED on Monday", Accepted, "accepted"),
        ("# A\n\n* Status: implemented", Implemented, "implemented"),
        ("# A\n\n| | |\n|-|-|\n| Status | Draft |", Proposed, "draft"),
        ("# A\n\n| Status | Date |\n|-|-|\n| Rejected | 2020 |", Rejected, "rejected"),
        ("# A\n\n| Team | Status |\n|-|-|\n| Core | Rejected |", Rejected, "rejected"),
        ("# A\n\nKey | Value\n-|-\nStatus | Rejected", Rejected, "rejected"),
        ("# A\n\nStatus: Superseded by ADR-7 Queued and deferred jobs", Superseded, "superseded"),
        ("# A\n\nState: postponed", Deferred, "postponed"),
        ("# A\n\nStatus: Superceded", Superseded, "superceded"),
        ("# A\n\n**Status** Rejected", Rejected, "rejected"),
        ("# A\n\n**Status**: Rejected", Rejected, "rejected"),
        ("# A\n\n**Status: Rejected**", Rejected, "rejected"),
        ("# A\n\n**Status**\n\nRejected", Rejected, "rejected"),
        ("# A\n\n**Owner** [Bo](https://example.org) · **Status** Rejected", Rejected, "rejected"),
        ("# A\n\n> - Status – withdrawn", Withdrawn, "withdrawn"),
        ("# A\n\n## Metadata\n\n- Status: Draft", Proposed, "draft"),
        ("# A\n\n## 1. Status\n\n~~Accepted~~ Rejected", Rejected, "rejected"),
        ("# A\n\n## Status\n\n- [ ] Accepted\n- [x] Rejected\n- [ ] Draft", Rejected, "rejected"),
        ("# A\n\n## Context\n\nText.\n\n## Status\n\nProposed", Proposed, "proposed"),
        ("# A\n\n* Status: **Active review (May 1...9)**", Proposed, "active review"),
        ("# A\n\nStatus: Accepted\nDeprecated: no\nSuperseded by: N/A\n\n## Why\n\n## Options\n\n**Rejected**", Accepted, "accepted"),
        ("---\nstate: draft # or accepted\n---\n# A\n\n## API\n\n### Status\n\nThe job is implemented.", Proposed, "draft"),
        ("<!-- Licence -->\n---\nstatus: draft # or accepted\n---\n# A", Proposed, "draft"),
        ("<pre>\n  Title: A\n  Status: Draft\n</pre>\n", Proposed, "draft"),
        ("# A\n\n## Status\n\nDate: 2020-01-02\n\nAccepted", Accepted, "accepted"),
        ("# A\n\n## Status\n\nProposed\n\nSuperseded by ADR-NNNN (if any)", Proposed, "proposed"),
        ("---\nstage: released\n---\n# A", Implemented, "released"),
        ("+++\nstatus = \"rejected\"\n+++\n# A", Rejected, "rejected"),
    ];
    assert_states(&cases.map(|(text, state, word)| ("0001-a.md", text, state, word)), false);
}

#[test]
fn anything_else_in_a_text_is_a_guess() {
    let cases = [
        ("", Proposed, "empty"),
        (" \n<!-- To do -->\n", Proposed, "empty"),
        ("# A\n\nNo word of it.", Proposed, "none"),
        ("# A\n\n```\nstatus: rejected\n```", Proposed, "none"),
        ("# Draft orders\n\nRejected payments stay.\nThis design is about what gets\nrejected.", Proposed, "none"),
        ("# A\n\n**Status:** Acepted", Accepted, "accepted"),
        ("# A\n\nStatus: Not accepted", Proposed, "not accepted"),
        ("# A\n\nStatus: never approved", Proposed, "never approved"),
        ("# A\n\nStatus: Ask Kim", Proposed, "ask kim"),
        ("# A\n\nState: Publish", Proposed, "publish"),
        ("# A\n\nStatus: Accepted and supersedes ADR-3", Accepted, "accepted"),
        ("# A\n\nStatus: Active", Accepted, "active"),
        ("# A\n\nStatus: Accepted if Kim agrees", Accepted, "accepted"),
        ("# A\n\nStatus: Accepted, then reverted", Withdrawn, "reverted"),
        ("# A\n\nStatus: accepted | rejected | draft", Proposed, "accepted rejected draft"),
        ("# A\n\n## Status\n\nAccepted\n\nWe abandoned it in May.", Accepted, "accepted"),
        ("# A\n\n**DRAFT**\n\nText.", Proposed, "draft"),
        ("> ⚠️ Work in progress, do not share\n\n# A", Proposed, "work in progress"),
        ("# A\n\n> **Note:** This proposal has been rejected.", Rejected, "rejected"),
        ("# A\n\nThis proposal was not accepted.", Proposed, "not accepted"),
        ("# A\n\n![](https://img.shields.io/badge/status-draft-red)", Proposed, "draft"),
        ("# A\n## A subtitle\n\n**Status:** Draft", Proposed, "draft"),
        ("# A\n\n## Context\n\n## Decision\n\nRejected. It costs too much.", Rejected, "rejected"),
        ("# A\n\nStatus: Accepted\n\n## Context\n\n## Update\n\nThis decision was withdrawn.", Accepted, "accepted"),
        ("# A\n\nStatus: ~~Accepted~~", Proposed, "nothing chosen"),
        ("# A\n\nStatus: ❌", Proposed, "❌"),
        ("# A\n\nStatus: Decided against", Proposed, "decided against"),
        ("# A\n\nStatus: Agreed not to proceed", Proposed, "agreed not to"),
        ("# A\n\nStatus: Accepted subject to review", Accepted, "accepted"),
        ("# A\n\n## Status\n\nProposed\n\nSuperseded by 7", Superseded, "superseded"),
        ("# A\n\nState: publish\n\n**DRAFT**", Proposed, "publish draft"),
        ("# [WIP] A", Proposed, "wip"),
        ("# A (withdrawn)\n\nStatus: Accepted", Withdrawn, "withdrawn"),
        ("# This RFC was approved, but later **withdrawn**\n\n# Summary", Withdrawn, "withdrawn"),
        ("# This RFC was approved, but part of it later withdrawn", Accepted, "partly withdrawn"),
        ("---\ndraft: true\n---\n# A", Proposed, "draft"),
        ("---\nstate: draft\n---\n# A\n\n## API\n\n### Status\n\nImplemented", Proposed, "draft"),
        ("---\nstate: draft\n---\n# A\n\nStatus: Accepted", Proposed, "draft"),
        ("---\nstatus: accepted\nsuperseded-by: gone.md\n---\n# A", Accepted, "accepted"),
        ("# A\n\n| Date | Status |\n|-|-|\n| 2019 | Accepted |\n| 2020 | Withdrawn |", Withdrawn, "withdrawn"),
    ];
    assert_states(&cases.map(|(text, state, word)| ("0001-a.md", text, state, word)), true);
}

#[test]
fn a_folder_or_a_name_gives_a_guess() {
    let cases = [
        ("proposed/a.md", "# A", Proposed, "proposed"),
        ("docs/Rejected-RFCs/2020/a.md", "# A", Rejected, "rejected"),
        ("_drafts/a.md", "# A", Proposed, "draft"),
        ("rejected/a.md", "# A\n\nStatus: Proposed", Rejected, "rejected"),
        ("accepted/a.md", "# A\n\n**DRAFT**", Proposed, "draft"),
        ("proposed/a.md", "# A\n\nStatus: Accepted", Accepted, "accepted"),
        ("draft-a.md", "# A", Proposed, "draft"),
        ("proposals/rejected-payments/a.md", "# A", Proposed, "none"),
        ("0012-drafts/README.md", "# A", Proposed, "none"),
    ];
    assert_states(&cases, true);
    assert_states(&[("accepted/a.md", "# A\n\nStatus: Implemented", Implemented, "implemented")], false);
    let guess = rows(&[(cases[3].0, cases[3].1)]).remove(0).guess.unwrap();
    assert_eq!(guess, "Guessed from the folder “rejected”, despite the status “Proposed”.");
}

#[test]
fn a_notice_names_a_successor_and_another_designs_claim_raises_a_doubt() {
    let all = rows(&[
        ("1-a.md", "# A\n\n> **Superseded by [C](3-c.md)**\n"),
        ("2-b.md", "# B\n\nStatus: Accepted\n"),
        ("3-c.md", "# C\n\nStatus: Accepted\nSupersedes: 2\n"),
    ]);
    assert_eq!((row(&all, "1-a.md").state, row(&all, "1-a.md").successor.as_deref()), (Superseded, Some("3-c.md")));
    assert!(row(&all, "2-b.md").guess.as_ref().unwrap().contains("3-c.md"));
}

#[test]
fn a_successor_without_a_status_still_replaces_a_design() {
    let old = "---\nstatus: accepted\nsuperseded-by: 2-b.md\n---\n# A";
    for (successor, state) in [("# B", Superseded), ("# B\n\nStatus: Draft", Accepted)] {
        assert_eq!(row(&rows(&[("1-a.md", old), ("2-b.md", successor)]), "1-a.md").state, state, "{successor}");
    }
}
