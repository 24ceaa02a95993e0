//! What a bot tells whom, on a server without e-mail.

use api::integrations::TestConnection;
use api::proposals::{CloseProposal, SendForReview};
use api::readers::{AddReader, SetRestricted};
use model::integration::ConnectionKind::{MattermostBot, SlackBot};
use model::review::Verdict;
use model::thread::Kind;
use service::DesignImport;
use sqlx::PgPool;
use time::Duration;

use super::mocks::{Chat, script, texts};
use super::{confirm_addresses, send};
use crate::integrations::fixture::{Answer, Fixture, SLUG};

#[testkit::test]
async fn a_bot_quotes_a_review_and_a_decision_to_the_author(db: PgPool) {
    let fixture = Fixture::new(db).await;
    fixture.service.correct_address(fixture.di.account, None, true).await.unwrap();
    let (chat, proposal) = (Chat::connect(&fixture, MattermostBot).await, fixture.draft_proposal().await);
    fixture.write(&fixture.di, proposal, "# Ledger\n\nEvery payment is written once.\n").await;
    fixture.send(proposal).await.unwrap();
    let told = async || {
        fixture.deliver_after(Duration::minutes(2)).await;
        chat.messages()[0]["message"].as_str().unwrap().split_once('\n').unwrap().1.replace(&fixture.server.url, "")
    };
    let thread = fixture.start_thread(&fixture.bo, proposal, "once", Kind::Blocking).await;
    fixture.review(&fixture.bo, proposal, 1, Verdict::RequestChanges).await.unwrap();
    let review = format!(
        "Bo requests changes. You have 1 comment to answer, and it is blocking.\n\n**Bo** `Requests changes`\n\n> once\n\n\
         `Blocking` Why? [Answer](/teams/payments/designs/1/read?thread={thread})"
    );
    assert_eq!(told().await, review);
    fixture.service.call(&fixture.cy, CloseProposal::new(proposal, "Too costly.")).await.unwrap();
    assert_eq!(told().await, "Cy closed it.\n\n**Cy**\n\nToo costly.");
}

#[testkit::test]
async fn a_round_is_one_direct_message_without_what_is_done_already(db: PgPool) {
    let fixture = Fixture::new(db).await;
    confirm_addresses(&fixture).await;
    let (chat, second) = (Chat::connect(&fixture, SlackBot).await, Chat::connect(&fixture, MattermostBot).await);
    fixture.sent_proposal().await;
    fixture.review(&fixture.bo, fixture.sent_proposal().await, 1, Verdict::Approve).await.unwrap();
    send(&fixture, "Refunds", "Why now?", vec![fixture.bo.account.into(), fixture.cy.account.into()], None).await;
    fixture.deliver_after(Duration::minutes(1)).await;
    assert!(chat.mock.requests().is_empty(), "more may come");

    fixture.deliver_after(Duration::minutes(1)).await;
    assert_eq!(chat.mock.requests().len(), 2, "the addresses of Ada and Cy are not confirmed, so nobody looks for them");
    let message = chat.messages().remove(0);
    assert_eq!(message["channel"], "UBO");
    let asked = "\nAda asked you to review revision 1.";
    assert_eq!(
        texts(&message["blocks"]),
        ["payments · D-3 Refunds · revision 1", asked, "Ada", "Why now?", "payments · D-1 Ledger · revision 1", asked]
    );
    fixture.deliver_after(Duration::hours(1)).await;
    assert!(chat.messages().is_empty() && second.messages().is_empty(), "once");
}

#[testkit::test]
async fn a_bot_gets_nothing_of_another_team_and_only_the_number_of_a_restricted_design(db: PgPool) {
    let fixture = Fixture::new(db).await;
    confirm_addresses(&fixture).await;
    let chat = Chat::connect(&fixture, MattermostBot).await;
    let join = "insert into members (team, account, role, joined_at) select id, $1, 'editor', now() from teams where slug = 'elsewhere'";
    sqlx::query(join).bind(fixture.bo.account.0).execute(&fixture.db).await.unwrap();
    let (import, reviewers) =
        (DesignImport { title: "Foreign".into(), markdown: "Text.\n".into(), restricted: false }, vec![fixture.bo.account.into()]);
    let proposal = fixture.service.import_design(&fixture.eve, "elsewhere", import).await.unwrap().proposal;
    let foreign = SendForReview::new(proposal, reviewers.clone());
    fixture.service.call(&fixture.eve, foreign).await.unwrap();

    // Both are restricted after the first attempt has failed, and Bo reads only the first.
    for _ in 0..2 {
        send(&fixture, "Layoffs", "Who goes?", reviewers.clone(), None).await;
    }
    chat.mock.answer(|_| Answer::status(503));
    fixture.deliver_after(Duration::minutes(2)).await;
    for number in [1, 2] {
        fixture.service.call(&fixture.ada, SetRestricted { team: SLUG.into(), number, restricted: true }).await.unwrap();
    }
    fixture.service.call(&fixture.ada, AddReader { team: SLUG.into(), number: 1, who: "bo@example.org".into() }).await.unwrap();
    chat.mock.answer(script(MattermostBot));
    fixture.deliver_after(Duration::minutes(1)).await;
    let link = format!("{}/teams/payments/designs/1/review", fixture.server.url);
    let message = format!("**[payments · D-1 {}]({link})**\nAda asked you for a review.", db::designs::RESTRICTED_TITLE);
    assert_eq!(chat.messages(), [serde_json::json!({ "channel_id": "bot__bo", "message": message })]);
}

#[testkit::test]
async fn a_test_of_a_bot_goes_to_the_admin_once_their_address_is_confirmed(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let chat = Chat::connect(&fixture, SlackBot).await;
    let test = async || fixture.service.call(&fixture.di, TestConnection { team: SLUG.into(), connection: chat.id }).await.unwrap();
    assert!(test().await.outcome.unwrap().contains("confirmed address") && chat.mock.requests().is_empty());
    confirm_addresses(&fixture).await;
    assert_eq!(test().await.outcome.unwrap(), "The direct message was sent.");
    assert_eq!(chat.messages()[0]["channel"], "UDI");
}
