//! Tests of the inbox's sentences and stored forms.

use super::*;
use crate::account::Person;

#[test]
fn every_reason_makes_a_sentence_after_a_name() {
    let on = |verdict| InboxDetail { revision: Some(2), verdict, ..InboxDetail::default() };
    let quoting = |started| InboxDetail { quote: Some("the  ledger\nis".into()), started, ..InboxDetail::default() };
    let due = |reminder| InboxDetail { due: Some("2027-01-31".into()), reminder, ..on(None) };
    let declined = InboxDetail { declined: Some("On leave.".into()), ..on(None) };
    let architecture = InboxDetail { architecture: Some("3 changes, 1 new finding".into()), ..on(None) };
    for (reason, detail, sentence) in [
        (InboxReason::ReviewRequested, on(None), "asked you to review revision 2"),
        (InboxReason::ReviewRequested, architecture, "asked you to review revision 2 (architecture: 3 changes, 1 new finding)"),
        (InboxReason::ReviewRequested, due(None), "asked you to review revision 2 by 31 January 2027"),
        (InboxReason::ReviewRequested, due(Some(Reminder::Soon)), "is waiting for your review of revision 2, due on 31 January 2027"),
        (
            InboxReason::ReviewRequested,
            due(Some(Reminder::Passed)),
            "is waiting for your review of revision 2, which was due on 31 January 2027",
        ),
        (InboxReason::Declined, declined, "declined to review revision 2, so it needs another reviewer: “On leave.”"),
        (InboxReason::Verdict, on(Some(Verdict::Approve)), "approved revision 2"),
        (InboxReason::Verdict, on(Some(Verdict::RequestChanges)), "requested changes on revision 2"),
        (InboxReason::Verdict, on(Some(Verdict::Comment)), "reviewed revision 2"),
        (InboxReason::Verdict, InboxDetail { comments: Some(1), ..on(Some(Verdict::Approve)) }, "approved revision 2 with 1 comment"),
        (InboxReason::Verdict, InboxDetail { comments: Some(3), ..on(Some(Verdict::Comment)) }, "reviewed revision 2 with 3 comments"),
        (InboxReason::Verdict, InboxDetail { suggestions: Some(1), ..on(Some(Verdict::Approve)) }, "approved revision 2 with 1 suggestion"),
        (InboxReason::Mentioned, on(None), "mentioned you in revision 2"),
        (InboxReason::Mentioned, InboxDetail { group: Some("security".into()), ..on(None) }, "mentioned @security in revision 2"),
        (InboxReason::Mentioned, quoting(false), "mentioned you on “the ledger is”"),
        (InboxReason::Reply, quoting(false), "replied on “the ledger is”"),
        (InboxReason::Reply, quoting(true), "commented on “the ledger is”"),
        (InboxReason::Reply, InboxDetail::default(), "replied on the whole text"),
        (
            InboxReason::Reply,
            InboxDetail { handed: Some(ThreadHandover::Assigned), ..quoting(false) },
            "asked for a follow-up on “the ledger is”",
        ),
        (
            InboxReason::Reply,
            InboxDetail { handed: Some(ThreadHandover::Answered), ..quoting(false) },
            "answered the comment on “the ledger is”",
        ),
        (
            InboxReason::Reply,
            InboxDetail { handed: Some(ThreadHandover::Reopened), ..quoting(false) },
            "asked for another answer on “the ledger is”",
        ),
        (InboxReason::Reply, InboxDetail { suggested: true, ..InboxDetail::default() }, "suggested changes"),
        (InboxReason::Watched, InboxDetail::default(), "opened it"),
        (InboxReason::Watched, InboxDetail { news: Some(WatchEvent::Sent), ..on(None) }, "sent revision 2"),
        (InboxReason::Watched, InboxDetail { news: Some(WatchEvent::Reviewed), ..on(Some(Verdict::Approve)) }, "approved revision 2"),
        (InboxReason::Watched, InboxDetail { news: Some(WatchEvent::Discussed), ..quoting(false) }, "replied on “the ledger is”"),
        (InboxReason::Watched, InboxDetail { news: Some(WatchEvent::Merged), ..on(None) }, "merged revision 2"),
    ] {
        assert_eq!(detail.sentence(reason), sentence);
    }
}

#[test]
fn other_people_read_a_mention_with_the_recipients_name() {
    let person = |name: &str| Person { id: None, name: name.into(), via: None };
    let detail = InboxDetail { quote: Some("one replica".into()), ..InboxDetail::default() };
    assert_eq!(
        detail.third_person_sentence(InboxReason::Mentioned, &person("Cleo"), &person("Ben")),
        "Cleo mentioned Ben on “one replica”"
    );
}

#[test]
fn a_stored_detail_omits_empty_fields() {
    let detail = InboxDetail { revision: Some(2), ..InboxDetail::default() };
    assert_eq!(serde_json::to_string(&detail).unwrap(), r#"{"revision":2}"#);
    assert_eq!(serde_json::from_str::<InboxDetail>("{}").unwrap(), InboxDetail::default());
}

#[test]
fn reasons_round_trip_through_strings() {
    for reason in InboxReason::ALL {
        assert_eq!(reason.as_str().parse(), Ok(reason));
    }
}
