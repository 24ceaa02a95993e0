//! Tests of what an e-mail lists, quotes and escapes.

use model::account::Person;
use model::ids::InboxId;
use model::inbox::{InboxDetail, WatchEvent};
use time::OffsetDateTime;

use super::*;

fn row(reason: InboxReason, design: i32) -> InboxRow {
    let detail =
        InboxDetail { revision: Some(2), news: (reason == InboxReason::Watched).then_some(WatchEvent::Sent), ..InboxDetail::default() };
    InboxRow {
        restricted: false,
        id: InboxId(Uuid::nil()),
        reason,
        actor: Person { id: None, name: "Ada <admin>".into(), via: None },
        detail,
        thread: None,
        note: None,
        proposal_id: ProposalId(Uuid::nil()),
        proposal: 1,
        design,
        title: "Q&A".into(),
        slug: "payments".into(),
        team: "Payments".into(),
        at: OffsetDateTime::UNIX_EPOCH,
    }
}

fn items(rows: Vec<InboxRow>) -> Vec<Item> {
    select_items(rows, &HashMap::new())
}

fn sentences(rows: Vec<InboxRow>) -> Vec<String> {
    items(rows).into_iter().map(|item| format!("{} {}", item.name, item.text).replace(" Q&A Ada <admin>", "")).collect()
}

#[test]
fn turns_come_first_and_replace_watched_items_of_the_same_proposal() {
    let rows = vec![
        row(InboxReason::ReviewRequested, 1),
        row(InboxReason::Watched, 1),
        row(InboxReason::Watched, 2),
        row(InboxReason::Mentioned, 3),
    ];
    assert_eq!(sentences(rows), ["D-3 mentioned you in revision 2", "D-1 asked you to review revision 2", "D-2 sent revision 2"]);
}

#[test]
fn names_and_titles_are_escaped() {
    let paragraphs = [paragraph(&without_secrets(row(InboxReason::ReviewRequested, 1), None, None), &Links::default())];
    let html = html(&paragraphs, "/settings", "/mail/stop/x");
    assert!(html.contains("<strong>D-1 Q&amp;A · Payments</strong></a><br>\nAda &lt;admin&gt; asked you"), "{html}");
}

#[test]
fn a_requests_note_is_quoted_unless_its_design_is_restricted() {
    let noted = |restricted| InboxRow { note: Some("Is <1 ms\nenough?".into()), restricted, ..row(InboxReason::ReviewRequested, 1) };
    let email = |restricted| format!("{:?}", compose(&items(vec![noted(restricted)]), &Links::default(), Uuid::nil()));
    assert!(email(false).contains("> Is <1 ms enough?") && email(false).contains("<blockquote>Is &lt;1 ms enough?"));
    assert!(!email(true).contains("enough"));
}

#[test]
fn items_beyond_the_limit_are_counted() {
    let email = |count| {
        format!("{:?}", compose(&items((0..count).map(|_| row(InboxReason::Mentioned, 1)).collect()), &Links::default(), Uuid::nil()))
    };
    assert!(!email(20).contains("And "));
    assert!(email(23).contains("And 3 more"));
    assert_eq!(email(0), "None");
}
