//! Who is told of an e-mail that was not sent.

use api::proposals::SendForReview;
use model::ids::ProposalId;
use model::mailing::Delivery;
use model::role::Role;
use model::sharing::Sharing;
use model::sign_in::AccountSecurity;
use model::team::NewLink;
use reqwest::Method;
use service::DesignImport;
use sqlx::PgPool;
use time::Duration;

use crate::common::{PASSWORD, Person, TestResponse};
use crate::notifications::mail_fixture::Office;

const UNKNOWN: &str = "550 5.1.1 no such mailbox";
const REFUSED: &str = "The mail server refused the e-mail.";

async fn ask_for_review(office: &Office, reviewer: &Person) -> ProposalId {
    let (service, ada) = (&office.server.service, office.ada.caller());
    let import = DesignImport { title: "Ledger".into(), markdown: "# Ledger\n".into(), restricted: false };
    let proposal = service.import_design(&ada, "payments", import).await.unwrap().proposal;
    service.call(&ada, SendForReview::new(proposal, vec![reviewer.account.into()])).await.unwrap();
    proposal
}

async fn unsent(person: &Person) -> Vec<(String, Delivery)> {
    let answer = person.rpc("accounts/security", &[]).await;
    assert!(!answer.text.contains("mailbox"), "the mail server's words are for the operator");
    answer.json::<AccountSecurity>().unsent_mail.into_iter().map(|mail| (mail.to, mail.delivery)).collect()
}

#[testkit::test]
async fn a_refusal_is_shown_beside_the_invitation_and_is_not_tried_again(db: PgPool) {
    let office = Office::open(db).await;
    office.mail.answer("RCPT", UNKNOWN);
    office.invite("typo@example.org").await;
    office.settle().await;
    office.mail.recover();
    assert_eq!((office.retry_after(Duration::HOUR).await, office.delivery().await), (0, Some(Delivery::Refused)));
    let shown = office.status().await.outbox.unsent.remove(0);
    assert!(shown.to == "typo@example.org" && shown.error.unwrap().contains("no such mailbox"));
}

#[testkit::test]
async fn a_wrong_password_is_the_operators_problem_and_the_mail_waits(db: PgPool) {
    let office = Office::open(db).await;
    office.mail.answer("AUTH", "535 5.7.8 wrong password");
    office.invite("bo@example.org").await;
    office.settle().await;
    assert_eq!(office.delivery().await, Some(Delivery::Delayed));
    assert!(office.status().await.mail_error.unwrap().text.contains("QUORUM_SMTP_URL"));
    office.mail.recover();
    assert_eq!(office.retry_after(Duration::MINUTE).await, 1);
}

#[testkit::test]
async fn a_refused_guest_link_is_shown_to_the_team_and_a_refused_code_to_the_guest(db: PgPool) {
    let office = Office::open(db).await;
    let bo = office.server.create_member(office.team, "bo", Role::Editor).await;
    let proposal = ask_for_review(&office, &bo).await.to_string();
    office.ada.rpc("teams/guests", &[("team", "payments"), ("allowed", "true")]).await.assert_ok();
    office.mail.answer("RCPT", UNKNOWN);
    let what = [("share[proposal]", proposal.as_str()), ("share[revision]", "1"), ("share[kind]", "comment")];
    let who = [("share[name]", "Rita"), ("share[email]", "rita@bank.example"), ("share[days]", "14")];
    let link: NewLink = office.ada.rpc("shares/create", &[what, who].concat()).await.json();
    office.settle().await;
    let sharing: Sharing = office.ada.rpc("sharing/get", &[("team", "payments"), ("number", "1")]).await.json();
    let shares = sharing.guests.unwrap();
    assert!(shares.links[0].summary.contains(REFUSED), "{shares:?}");

    let (guest, path) = (office.server.browser(), link.link.strip_prefix(&office.server.url).unwrap());
    assert_eq!(TestResponse::send(guest.request(Method::POST, path).form(&[("action", "send_code")])).await.status, 303);
    office.settle().await;
    assert!(guest.get(path).await.text.contains(REFUSED));
}

#[testkit::test]
async fn a_refused_new_address_and_refused_notifications_are_shown_in_the_settings(db: PgPool) {
    let office = Office::open(db).await;
    let bo = office.server.create_member(office.team, "bo", Role::Editor).await;
    office.mail.answer("RCPT", UNKNOWN);
    office.ada.rpc("accounts/change_email", &[("email", "ada@typo.example"), ("password", PASSWORD)]).await.assert_ok();
    ask_for_review(&office, &bo).await;
    assert_eq!(office.retry_after(Duration::minutes(2)).await, 0);
    assert_eq!(unsent(&office.ada).await, [("ada@typo.example".to_owned(), Delivery::Refused)]);
    assert_eq!(unsent(&bo).await, [(bo.email.clone(), Delivery::Refused)]);
    assert!(office.ada.rpc("accounts/confirm_email", &[("code", "123456")]).await.text.contains(REFUSED));

    office.mail.recover();
    assert_eq!(office.retry_after(Duration::HOUR).await, 0, "a refusal is final");
    ask_for_review(&office, &bo).await;
    assert_eq!((office.retry_after(Duration::minutes(2)).await, unsent(&bo).await), (1, Vec::new()));
}

#[testkit::test]
async fn a_refused_reset_mail_is_told_only_to_the_operator(db: PgPool) {
    let office = Office::open(db).await;
    office.mail.answer("RCPT", UNKNOWN);
    for _ in 0..2 {
        assert_eq!(office.forget_password(&office.ada.email).await, office.forget_password("nobody@example.org").await);
        office.settle().await;
    }
    let unsent = office.status().await.outbox.unsent;
    assert_eq!(unsent.iter().map(|mail| (mail.what.as_str(), mail.delivery)).collect::<Vec<_>>(), [("Password link", Delivery::Refused)]);
}

#[testkit::test]
async fn a_restored_server_sends_nothing_until_it_is_open(db: PgPool) {
    let office = Office::open(db).await;
    let bo = office.server.create_member(office.team, "bo", Role::Editor).await;
    office.server.service.declare_restore().await.unwrap();
    assert!(office.server.service.look_for_restore().await.unwrap());
    office.invite("cy@example.org").await;
    ask_for_review(&office, &bo).await;
    assert_eq!((office.ada.rpc("operator/test_mail", &[]).await.status, office.forget_password(&bo.email).await.0), (503, 503));
    assert!(office.retry_after(Duration::HOUR).await == 0 && office.mail.commands().is_empty());
    office.ada.rpc("operator/open", &[]).await.assert_ok();
    assert_eq!(office.retry_after(Duration::ZERO).await, 2);
}

#[testkit::test]
async fn a_paused_copy_sends_nothing_until_the_operator_allows_it(db: PgPool) {
    let office = Office::open(db.clone()).await;
    let bo = office.server.create_member(office.team, "bo", Role::Editor).await;
    sqlx::query("update instance set mail_paused = true").execute(&db).await.unwrap();
    office.invite("cy@example.org").await;
    ask_for_review(&office, &bo).await;
    for function in ["operator/test_mail", "accounts/send_email_code"] {
        assert_eq!(office.ada.rpc(function, &[]).await.status, 503, "{function}");
    }
    assert_eq!(office.forget_password(&bo.email).await.0, 503);
    assert_eq!((office.retry_after(Duration::HOUR).await, office.delivery().await), (0, Some(Delivery::Paused)));
    assert!(office.mail.commands().is_empty() && office.status().await.outbox.paused);

    assert_eq!(bo.rpc("operator/allow_mail", &[]).await.status, 403);
    office.ada.rpc("operator/allow_mail", &[]).await.assert_ok();
    assert_eq!((office.retry_after(Duration::ZERO).await, office.status().await.outbox.paused), (2, false));
}
