//! What a channel is told, and when.

use api::archives::ImportFile;
use api::proposals::{CloseProposal, MergeProposal};
use api::readers::SetRestricted;
use model::design::DesignState;
use model::integration::ConnectionKind::{MattermostChannel, SlackChannel};
use model::integration::DeliveryState;
use model::proposal::ClosedAs;
use model::request::Party;
use model::review::Verdict;
use model::thread::Kind;
use serde_json::json;
use sqlx::PgPool;
use time::Duration;

use super::mocks::{Chat, script, texts};
use super::send;
use crate::integrations::fixture::{Answer, Fixture, SLUG};

/// Returns the new messages of a Mattermost channel, with links from the team's page on.
fn posts(fixture: &Fixture, chat: &Chat) -> Vec<String> {
    let team = format!("{}/teams/payments", fixture.server.url);
    chat.messages().iter().map(|message| texts(message).concat().replace(&team, "")).collect()
}

#[testkit::test]
async fn a_channel_hears_of_a_revision_and_of_the_decision_and_of_nothing_between(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let chat = Chat::connect(&fixture, MattermostChannel).await;
    let reviewers = vec![fixture.bo.account.into(), Party::Group(fixture.create_group("security", &["cy@example.org"]).await)];
    let due = fixture.service.clock().now().date() + Duration::days(4);
    let proposal = send(&fixture, "Ledger", "Is **one** table enough?", reviewers, Some(due)).await;
    fixture.deliver().await;
    let waits = format!("It waits for Bo and @\u{200b}security until {}.", due.weekday());
    let sent = format!("**[D-1 Ledger](/designs/1/review)**\nAda sent revision 1 for review. {waits}\n> Is **one** table enough?");
    assert_eq!(posts(&fixture, &chat), [sent]);

    fixture.start_thread(&fixture.bo, proposal, "twice", Kind::Nit).await;
    for reviewer in [&fixture.bo, &fixture.cy] {
        fixture.review(reviewer, proposal, 1, Verdict::Approve).await.unwrap();
    }
    let merge = MergeProposal { summary: "One table.".into(), ..MergeProposal::new(proposal, 1) };
    fixture.service.call(&fixture.ada, merge).await.unwrap();
    fixture.deliver().await;
    let merged = "**[D-1 Ledger](/designs/1/decisions/1)**\nAda merged revision 1. The design is accepted. Summary by Ada:\n> One table.";
    assert_eq!(posts(&fixture, &chat), [merged]);

    for (state, reason) in [(DesignState::Implemented, ""), (DesignState::Withdrawn, "We buy one.")] {
        let step = api::designs::ChangeDesignState { team: SLUG.into(), number: 1, state, successor: None, reason: reason.into() };
        fixture.service.call(&fixture.cy, step).await.unwrap();
    }
    fixture.deliver().await;
    let today = model::sentence::say_date(fixture.service.clock().now().date());
    assert_eq!(
        posts(&fixture, &chat),
        [format!("**[D-1 Ledger](/designs/1)**\nCy ended this design. Withdrawn on {today}.\n> We buy one.")]
    );
    for archived in [true, false] {
        fixture.service.call(&fixture.di, api::designs::ArchiveDesign { team: SLUG.into(), number: 1, archived }).await.unwrap();
    }
    fixture.deliver().await;
    assert_eq!(posts(&fixture, &chat), [""; 0], "whoever restores a design has not ended it");

    for closed_as in [None, Some(ClosedAs::Rejected), Some(ClosedAs::Deferred)] {
        let close = CloseProposal { proposal: fixture.draft_proposal().await, reason: "Too costly.".into(), closed_as };
        fixture.service.call(&fixture.cy, close).await.unwrap();
    }
    fixture.deliver().await;
    let closed = |number, verb| format!("**[D-{number} Ledger](/designs/{number})**\nCy {verb} this design.\n> Too costly.");
    assert_eq!(posts(&fixture, &chat), [closed(3, "rejected"), closed(4, "deferred")]);
}

#[testkit::test]
async fn a_channel_hears_nothing_of_an_import_or_of_a_design_restricted_since(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let chat = Chat::connect(&fixture, MattermostChannel).await;
    fixture.sent_proposal().await;
    fixture.service.call(&fixture.ada, SetRestricted { team: SLUG.into(), number: 1, restricted: true }).await.unwrap();
    for state in ["proposed", "accepted", "rejected", "deferred", "withdrawn"] {
        let file =
            json!({ "team": SLUG, "path": format!("{state}.md"), "text": "# Old\n", "fingerprint": "", "title": "Old", "state": state });
        fixture.service.call(&fixture.di, serde_json::from_value::<ImportFile>(file).unwrap()).await.unwrap();
    }
    fixture.deliver().await;
    assert!(chat.mock.requests().is_empty() && fixture.log(chat.id).await.is_empty());
}

#[testkit::test]
async fn slack_gets_a_message_a_second_and_none_during_the_pause_that_it_asks_for(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let chat = Chat::connect(&fixture, SlackChannel).await;
    for _ in 0..2 {
        fixture.sent_proposal().await;
    }
    let (clock, arrivals) = (fixture.service.clock().clone(), std::sync::Arc::new(std::sync::Mutex::new(Vec::new())));
    let noted = arrivals.clone();
    chat.mock.answer(move |request| {
        let mut noted = noted.lock().unwrap();
        noted.push(clock.now());
        if noted.len() == 2 { Answer::text(429, "rate_limited").header("retry-after", "600") } else { script(SlackChannel)(request) }
    });
    for seconds in [0, 1, 300, 301] {
        fixture.deliver_after(Duration::seconds(seconds)).await;
    }
    assert!(fixture.log(chat.id).await.iter().all(|delivery| delivery.state == DeliveryState::Delivered));
    let at = arrivals.lock().unwrap();
    assert!(at.len() == 3 && at[1] - at[0] >= Duration::SECOND && at[2] - at[1] >= Duration::minutes(10), "{at:?}");
}

#[testkit::test]
async fn a_message_that_is_an_hour_late_is_dropped(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let chat = Chat::connect(&fixture, MattermostChannel).await;
    chat.mock.answer(|_| Answer::status(503));
    fixture.sent_proposal().await;
    fixture.deliver().await;
    assert_eq!(chat.messages().len(), 1);
    chat.mock.answer(script(MattermostChannel));
    fixture.deliver_after(Duration::minutes(61)).await;
    assert!(chat.messages().is_empty());
    assert_eq!(fixture.log(chat.id).await[0].state, DeliveryState::Failed);
}

#[testkit::test]
async fn a_hiccup_a_week_after_an_outage_switches_nothing_off(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let chat = Chat::connect(&fixture, MattermostChannel).await;
    let last_week = fixture.service.clock().now() - Duration::WEEK;
    db::connections::update_health(&fixture.db, chat.id, Some("It was down."), last_week).await.unwrap();
    chat.mock.answer(|_| Answer::status(503));
    fixture.sent_proposal().await;
    fixture.deliver().await;
    assert_eq!((chat.messages().len(), fixture.connection(chat.id).await.off), (1, None));
}
