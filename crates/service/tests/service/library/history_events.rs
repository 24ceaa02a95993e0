//! Every kind of stored row is read, is written back the same, and has its sentence.

use model::policy::Policy;
use serde_json::json;
use service::library::history::{Event, RestorePoint};

#[test]
fn stored_rows_keep_their_format_and_have_a_sentence() {
    let id = "00000000-0000-0000-0000-000000000001";
    let rows = [
        ("created", json!({ "template": "ADR" }), "created it from the template “ADR”"),
        ("imported", json!({ "title": "A" }), "imported it as “A”"),
        ("renamed", json!({ "from": "A", "to": "B" }), "renamed “Faster” from “A” to “B”"),
        ("proposed", json!({ "title": "A" }), "opened the proposal “A”"),
        ("sent", json!({ "revision": 2 }), "sent revision 2 of “Faster” for review"),
        ("held", json!({}), "held the text of “Faster”"),
        ("released", json!({}), "released the text of “Faster”"),
        ("put_back", json!({ "revision": 2 }), "restored the text of “Faster” to revision 2"),
        ("put_back", json!({ "version": 0 }), "restored the text of “Faster” to the empty text"),
        ("put_back", json!({ "seq": 4, "at": null }), "restored the text of “Faster” to an earlier text"),
        (
            "put_back",
            json!({ "seq": 4, "at": "2026-11-03T11:05:59+01:00" }),
            "restored the text of “Faster” to how it was on 3 November 2026 at 10:05 UTC",
        ),
        ("closed", json!({ "reason": "Overtaken." }), "closed “Faster”: Overtaken."),
        ("closed", json!({ "reason": "Too costly.", "closed_as": "rejected" }), "rejected “Faster”: Too costly."),
        ("reopened", json!({}), "reopened “Faster”"),
        ("merged", json!({ "revision": 2, "version": 1 }), "merged revision 2 of “Faster”"),
        ("risk_retired", json!({ "risk": id, "version": 1, "reason": "Old apps are gone." }), "retired a risk: Old apps are gone."),
        ("disagreement_retired", json!({ "disagreement": id, "version": 1, "reason": "We moved." }), "retired a disagreement: We moved."),
        ("arrived", json!({ "version": 2 }), "brought amendment v2 into “Faster”"),
        ("became", json!({ "state": "implemented", "successor": null, "reason": "" }), "marked it as implemented"),
        ("became", json!({ "state": "superseded", "successor": 9, "reason": "One." }), "marked it as superseded by D-9: One."),
        ("to_review", json!({ "by": "2027-01-31" }), "set the re-check date to 31 January 2027"),
        ("to_review", json!({ "by": null }), "removed the re-check date"),
        (
            "overrode",
            json!({ "revision": 2, "requirement": "no_changes_requested", "reason": "On leave." }),
            "overrode “No changes requested” for revision 2 of “Faster”: On leave.",
        ),
        ("took_back_override", json!({ "requirement": "approved" }), "removed the override of “Approved” for “Faster”"),
        (
            "named_authors",
            json!({ "accounts": [], "names": ["Ada", "Bo"] }),
            "recorded that Ada and Bo wrote the text of “Faster” that the backup lacked",
        ),
        ("policy", json!({ "own": null }), "switched it back to the team's rules"),
        ("owner", json!({ "heading": "Storage", "name": "@security", "owns": true }), "made @security an owner of “Storage”"),
        ("owner", json!({ "heading": "Storage", "name": "Bo", "owns": false }), "removed Bo as an owner of “Storage”"),
        ("labelled", json!({ "labels": ["billing", "pci"] }), "labelled it #billing and #pci"),
        ("labelled", json!({ "labels": [] }), "removed its labels"),
        ("kind", json!({ "kind": "api_change" }), "set its checklist to “API change”"),
        ("kind", json!({ "kind": null }), "removed its checklist"),
        ("archived", json!({}), "archived it"),
        ("restored", json!({}), "unarchived it"),
    ];
    for (verb, detail, sentence) in rows {
        let event = Event::from_row(verb, &detail);
        assert_eq!(event.sentence(Some("Faster")), sentence);
        assert_eq!(event.row(), (verb.to_owned(), detail));
    }
}

#[test]
fn a_dismissed_comment_keeps_its_thread_and_its_reason() {
    let detail = json!({ "revision": 2, "thread": uuid::Uuid::nil(), "reason": "On leave." });
    let event = Event::from_row("dismissed_comment", &detail);
    assert_eq!(event.sentence(Some("Faster")), "dismissed a blocking comment on revision 2 of “Faster”: On leave.");
    assert_eq!(event.row(), ("dismissed_comment".to_owned(), detail));
}

#[test]
fn a_policy_is_spelled_out() {
    let event = Event::from_row("policy", &json!({ "own": Policy::default() }));
    assert!(event.sentence(None).starts_with("gave it its own rules: a merge needs 1 approval"));
}

#[test]
fn a_restored_text_knows_what_it_replaced() {
    let event = Event::from_row("put_back", &json!({ "revision": 2, "before": 9 }));
    assert_eq!(event, Event::TextRestored { to: RestorePoint::Revision { revision: 2 }, before: Some(9) });
}

#[test]
fn a_row_of_a_newer_version_is_shown_by_its_verb() {
    let event = Event::from_row("starred", &json!({ "stars": 5 }));
    assert_eq!(event.sentence(None), "did something to it that this release of Quorum does not know (starred)");
}
