//! What is tried again, for how long, and with which link or code.

use model::mailing::Delivery;
use sqlx::PgPool;
use time::Duration;
use tokio_util::sync::CancellationToken;

use crate::common::{PASSWORD, Server, ServerOptions};
use crate::notifications::mail_fixture::Office;
use crate::notifications::mail_server::{GREETING, SILENCE, TEXT, header};

const LATER: &str = "451 4.3.0 try again later";

#[testkit::test]
async fn silent_sessions_hold_up_no_request_and_no_later_mail_and_are_not_repeated(db: PgPool) {
    let office = Office::open(db.clone()).await;
    office.mail.answer(TEXT, SILENCE);
    // As many as may be active at once.
    for name in ["bo", "cy", "di"] {
        office.invite(&format!("{name}@example.org")).await;
    }
    office.mail.wait_for_silences(3).await;
    assert_eq!(office.delivery().await, Some(Delivery::Queued));
    office.mail.recover();

    let other = Server::start_with(db, ServerOptions { mailer: Some(office.mail.mailer()), ..ServerOptions::default() }).await;
    other.advance_clock(Duration::minutes(37));
    assert_eq!(other.service.send_due_mail(&CancellationToken::new()).await.unwrap(), 0);
    office.invite("eve@example.org").await;
    assert_eq!(office.mail.text(3).await.to, "eve@example.org");

    other.advance_clock(Duration::minutes(5));
    assert!(other.service.send_due_mail(&CancellationToken::new()).await.unwrap() >= 3, "their process may have died");
}

#[testkit::test]
async fn a_delayed_invitation_brings_another_link_and_all_links_work_once_together(db: PgPool) {
    let office = Office::open(db.clone()).await;
    office.mail.answer("RCPT", LATER);
    let shown = office.invite("bo@example.org").await;
    assert_eq!((office.retry_after(Duration::hours(46)).await, office.delivery().await), (0, Some(Delivery::Delayed)));
    let stored: String = sqlx::query_scalar("select outgoing_mail::text from outgoing_mail").fetch_one(&db).await.unwrap();
    assert!(!stored.contains(&shown), "{stored}");
    office.mail.recover();
    assert_eq!((office.retry_after(Duration::HOUR).await, office.delivery().await), (1, Some(Delivery::Sent)));

    let mailed = office.mail.text(0).await.secret();
    let opens = async |secret: &str| office.server.browser().rpc("accounts/welcome", &[("invitation", secret)]).await.status;
    assert_eq!([opens(&shown).await, opens(&mailed).await], [200, 200]);
    let form = [("invitation", mailed.as_str()), ("name", "Bo"), ("email", "bo@example.org"), ("password", PASSWORD)];
    office.server.browser().rpc("accounts/sign_up", &form).await.assert_ok();
    assert_eq!([opens(&shown).await, opens(&mailed).await], [404, 404]);
}

#[testkit::test]
async fn an_invitation_is_given_up_after_two_days_and_dropped_when_revoked(db: PgPool) {
    let office = Office::open(db).await;
    office.mail.answer(GREETING, "421 too busy");
    office.invite("bo@example.org").await;
    assert_eq!((office.retry_after(Duration::minutes(47 * 60 + 30)).await, office.delivery().await), (0, Some(Delivery::GivenUp)));

    office.invite("cy@example.org").await;
    office.settle().await;
    let id = office.invitations().await[0].id.to_string();
    office.ada.rpc("teams/revoke_invitation", &[("team", "payments"), ("invitation", &id)]).await.assert_ok();
    office.mail.recover();
    assert_eq!((office.retry_after(Duration::HOUR).await, office.status().await.outbox.waiting), (0, 0));
}

#[testkit::test]
async fn a_reset_mail_is_tried_for_two_hours_with_a_new_link_each_time(db: PgPool) {
    let office = Office::open(db).await;
    let (bo, cy) = (office.server.create_account("bo").await, office.server.create_account("cy").await);
    office.mail.answer(TEXT, LATER);
    office.forget_password(&bo.email).await;
    office.settle().await;
    office.mail.recover();
    assert_eq!(office.retry_after(Duration::minutes(115)).await, 1);
    let (first, second) = (office.mail.text(0).await, office.mail.text(1).await);
    assert_ne!(header(&first, "Message-ID"), header(&second, "Message-ID"));
    office.server.advance_clock(Duration::HOUR);
    for (mail, status) in [(first, 404), (second, 200)] {
        let form = [("link", mail.secret()), ("password", "herons by the weir".into())];
        let form = form.each_ref().map(|(name, value)| (*name, value.as_str()));
        assert_eq!(office.server.browser().rpc("accounts/reset_password", &form).await.status, status);
    }
    office.settle().await;

    office.mail.answer(TEXT, LATER);
    office.forget_password(&cy.email).await;
    office.settle().await;
    office.mail.recover();
    assert_eq!(office.retry_after(Duration::hours(2)).await, 0);
    assert_eq!(office.status().await.outbox.unsent[0].delivery, Delivery::GivenUp);
}

#[testkit::test]
async fn the_operators_link_ends_a_delayed_reset_mail_and_its_notice_keeps_its_id(db: PgPool) {
    let office = Office::open(db).await;
    let bo = office.server.create_account("bo").await;
    office.mail.answer(TEXT, LATER);
    office.forget_password(&bo.email).await;
    office.settle().await;
    let link = office.server.service.issue_reset_link(bo.account).await.unwrap();
    office.settle().await;
    office.mail.recover();
    assert_eq!(office.retry_after(Duration::minutes(2)).await, 1, "only the notice");
    let (first, second) = (office.mail.text(1).await, office.mail.text(2).await);
    assert_eq!(["Message-ID", "Date"].map(|name| header(&first, name)), ["Message-ID", "Date"].map(|name| header(&second, name)));
    let form = [("link", link.rsplit('/').next().unwrap()), ("password", "herons by the weir")];
    office.server.browser().rpc("accounts/reset_password", &form).await.assert_ok();
}

#[testkit::test]
async fn a_code_is_tried_only_while_it_is_valid_and_gives_no_new_guesses(db: PgPool) {
    let office = Office::open(db).await;
    let ask = async || {
        office.mail.answer("RCPT", LATER);
        office.ada.rpc("accounts/send_email_code", &[]).await.assert_ok();
        office.settle().await;
        office.mail.recover();
    };
    let confirm = async |code: &str| office.ada.rpc("accounts/confirm_email", &[("code", code)]).await.status;
    ask().await;
    assert_eq!(office.retry_after(Duration::minutes(10)).await, 0);

    ask().await;
    for _ in 0..5 {
        assert_eq!(confirm("wrong").await, 422);
    }
    assert_eq!(office.retry_after(Duration::MINUTE).await, 1);
    assert_eq!(confirm(&office.mail.text(0).await.code()).await, 422);

    ask().await;
    assert_eq!(office.retry_after(Duration::MINUTE).await, 1);
    assert_eq!(confirm(&office.mail.text(1).await.code()).await, 200);
}

#[testkit::test]
async fn a_delayed_code_is_not_sent_once_another_address_has_been_asked_for(db: PgPool) {
    let office = Office::open(db).await;
    office.mail.answer("RCPT", LATER);
    for email in ["ada@first.example", "ada@second.example"] {
        office.ada.rpc("accounts/change_email", &[("email", email), ("password", PASSWORD)]).await.assert_ok();
        office.settle().await;
    }
    office.mail.recover();
    assert_eq!(office.retry_after(Duration::MINUTE).await, 1);
    assert_eq!(office.mail.text(0).await.to, "ada@second.example");
}
