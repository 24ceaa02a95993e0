//! A provider gives a leaver's address to someone else, and the operator decides.

use api::proposals::SendForReview;
use api::reviews::{GetGate, SubmitReview};
use model::account::{Caller, Me};
use model::ids::ProposalId;
use model::review::Verdict;
use model::role::Role;
use model::token::Scope;
use serde_json::{Value, json};
use service::{Actor, DesignImport};
use sqlx::PgPool;
use time::Duration;
use tokio_util::sync::CancellationToken;

use crate::common::mail::FakeSmtpServer;
use crate::common::{Browser, TestResponse};
use crate::signing_in::provider::{Company, claims, token_status};
use crate::signing_in::provider_cli::quorum;

const ADDRESS: &str = "ada@example.org";

/// Starts a company in whose team Ada is an editor.
async fn with_ada(db: PgPool) -> (Company, Browser, Me) {
    let company = Company::start(db).await;
    let (browser, ada) = company.enter("ada", json!({})).await;
    company.server.service.ensure_member("payments", ADDRESS, Role::Editor).await.unwrap();
    (company, browser, ada)
}

/// Signs someone else in with Ada's address.
async fn arrive(company: &Company, name: &str, verified: bool) -> TestResponse {
    company.acme.sign_in(&company.server.browser(), &claims(name, json!({ "email": "Ada@example.org", "email_verified": verified }))).await
}

pub async fn disputes(company: &Company) -> Vec<Value> {
    company.olive.rpc("operator/disputes", &[]).await.json()
}

pub async fn decide(company: &Company, function: &str) -> TestResponse {
    company.olive.rpc(function, &[("dispute", disputes(company).await[0]["id"].as_str().unwrap())]).await
}

async fn ask_for_review(company: &Company, reviewer: &Me) -> ProposalId {
    let (service, olive) = (&company.server.service, company.olive.caller());
    let import = DesignImport { title: "Ledger".into(), markdown: "# Ledger\n".into(), restricted: false };
    let proposal = service.import_design(&olive, "payments", import).await.unwrap().proposal;
    service.call(&olive, SendForReview::new(proposal, vec![reviewer.account.into()])).await.unwrap();
    proposal
}

#[testkit::test]
async fn another_subject_at_the_same_provider_is_stopped_and_shown_to_the_operator(db: PgPool) {
    let (company, adas_browser, _) = with_ada(db).await;
    for verified in [false, true] {
        let browser = company.server.browser();
        let answer =
            company.acme.sign_in(&browser, &claims("nia", json!({ "email": "ADA@example.org", "email_verified": verified }))).await;
        assert!(answer.status == 403 && answer.text.contains("Ask the operator"), "{answer:?}");
        assert_eq!((browser.rpc("sign_in/send_code", &[]).await.status, browser.signed_in_name().await), (404, None));
        let listed: Vec<_> = disputes(&company).await.iter().map(|one| json!([one["holder"], one["name"], one["verified"]])).collect();
        assert_eq!(listed, [json!(["ada", "nia", verified])]);
    }
    assert_eq!(company.olive.rpc("operator/status", &[]).await.json::<Value>()["disputes"], 1);
    assert!(company.olive.browser.get("/operator/accounts").await.text.contains("Same person"));
    assert_eq!(adas_browser.signed_in_name().await.as_deref(), Some("ada"));
}

#[testkit::test]
async fn after_a_release_the_newcomer_gets_an_empty_account(db: PgPool) {
    let (company, adas_browser, ada) = with_ada(db).await;
    let (server, olive) = (&company.server, &company.olive);
    let token = server.service.create_member_token(ADDRESS, "payments", "ci", Scope::Read, None).await.unwrap();
    assert_eq!(arrive(&company, "nia", true).await.status, 403);
    assert_eq!(olive.rpc("operator/release_address", &[("account", &olive.account.to_string())]).await.status, 409);
    olive.rpc("operator/release_address", &[("account", &ada.account.to_string())]).await.assert_ok();
    assert_eq!((disputes(&company).await.len(), adas_browser.signed_in_name().await, token_status(server, &token).await), (0, None, 401));

    let (_, nia) = company.enter("nia", json!({ "email": ADDRESS })).await;
    assert!(nia.account != ada.account && nia.teams.is_empty() && nia.email == ADDRESS, "{nia:?}");
    // After a mistake, the old account comes back with the address that the provider has for it now.
    server.service.suspend(ada.account, false, Actor::default()).await.unwrap();
    let (_, back) = company.enter("ada", json!({ "email": "king@example.org" })).await;
    assert_eq!((back.account, back.email.as_str(), back.teams.len()), (ada.account, "king@example.org", 1));
}

#[testkit::test]
async fn the_same_person_gets_the_account_in_place_of_the_old_subject_and_later_votes_are_marked(db: PgPool) {
    let (company, adas_browser, ada) = with_ada(db).await;
    let (service, olive) = (&company.server.service, company.olive.caller());
    let gate_after_approving = async || {
        let proposal = ask_for_review(&company, &ada).await;
        service.call(&Caller { account: ada.account, ..olive.clone() }, SubmitReview::new(proposal, 1, Verdict::Approve)).await.unwrap();
        serde_json::to_string(&service.call(&olive, GetGate { proposal }).await.unwrap()).unwrap()
    };
    assert_eq!(arrive(&company, "ada again", true).await.status, 403);
    assert!(!gate_after_approving().await.contains("the operator"));
    decide(&company, "operator/same_person").await.assert_ok();
    assert_eq!((disputes(&company).await.len(), adas_browser.signed_in_name().await), (0, None));

    assert_eq!(company.enter("ada again", json!({ "email": ADDRESS })).await.1.account, ada.account);
    let gate = gate_after_approving().await;
    assert!(gate.contains("ada again approved after the operator linked a new sign-in to their account."), "{gate}");
    assert_eq!(arrive(&company, "ada", true).await.status, 403, "the old subject opens it no more");
}

#[testkit::test]
async fn no_notification_goes_to_an_address_that_the_provider_has_given_away(db: PgPool) {
    let (company, _, ada) = with_ada(db).await;
    let sent = async || {
        ask_for_review(&company, &ada).await;
        company.server.advance_clock(Duration::minutes(3));
        company.server.service.send_due_mail(&CancellationToken::new()).await.unwrap()
    };
    arrive(&company, "nia", false).await;
    assert_eq!(sent().await, 1, "anyone can claim an address that is not verified");
    arrive(&company, "nia", true).await;
    assert_eq!(sent().await, 0);
    company.enter("ada", json!({})).await;
    assert_eq!(sent().await, 2, "the provider has called it hers again, so the waiting request goes too");
    arrive(&company, "nia", true).await;
    assert_eq!(sent().await, 0);
    decide(&company, "operator/dismiss_dispute").await.assert_ok();
    assert_eq!(sent().await, 2);
}

#[testkit::test]
async fn an_address_that_moves_to_a_colleague_is_in_dispute_until_its_holder_has_another(db: PgPool) {
    let (company, _, ada) = with_ada(db).await;
    let (_, bo) = company.enter("bo", json!({})).await;
    assert_eq!(company.enter("bo", json!({ "email": ADDRESS })).await.1.account, bo.account);
    assert_eq!(decide(&company, "operator/same_person").await.status, 409, "Bo has an account of his own");
    assert_eq!(company.enter("ada", json!({ "email": "king@example.org" })).await.1.account, ada.account);
    assert_eq!(disputes(&company).await.len(), 0);
    assert_eq!(company.enter("bo", json!({ "email": ADDRESS })).await.1.email, ADDRESS);
}

#[testkit::test]
async fn the_address_of_a_suspended_account_with_only_a_password_goes_to_the_operator_too(db: PgPool) {
    let company = Company::start(db).await;
    let ada = company.server.create_account("ada").await;
    company.server.service.suspend(ada.account, true, Actor::default()).await.unwrap();
    assert_eq!((arrive(&company, "nia", true).await.status, disputes(&company).await.len()), (403, 1));
}

#[testkit::test(slow)]
async fn the_commands_list_and_decide(db: PgPool) {
    let (company, _, ada) = with_ada(db).await;
    let run = async |line: &str| quorum(&company.server, &format!("account {line}")).await;
    let arrive_as =
        async |subject: &str| company.acme.sign_in(&company.server.browser(), &claims("ada", json!({ "sub": subject }))).await.status;
    assert_eq!([arrive_as("second").await, arrive_as("third").await], [403, 403]);
    let listed = run("disputes").await.unwrap();
    assert!(listed.lines().count() == 2 && listed.contains(ADDRESS) && listed.contains("second"), "{listed}");
    let same_person = format!("same-person --email {ADDRESS}");
    assert!(run(&same_person).await.unwrap_err().contains("--subject"));
    run(&format!("dismiss --email {ADDRESS} --subject third")).await.unwrap();
    let mail = FakeSmtpServer::start().await;
    run(&format!("{same_person} --smtp-url {} --mail-from quorum@example.org", mail.url())).await.unwrap();
    let notice = mail.next().await;
    assert!(notice.to == ADDRESS && notice.text.contains("A new sign-in opens your Quorum account"), "{notice:?}");
    assert_eq!(company.enter("ada", json!({ "sub": "second" })).await.1.account, ada.account);
    assert!(run(&same_person).await.unwrap_err().contains("quorum account disputes"));

    run(&format!("release --email {ADDRESS}")).await.unwrap();
    assert_ne!(company.enter("ada", json!({ "sub": "third" })).await.1.account, ada.account);
    assert!(run(&format!("release --email {ADDRESS} --yes")).await.unwrap().contains("is free"));
}

#[testkit::test]
async fn whoever_took_an_address_without_proof_keeps_no_way_into_the_account(db: PgPool) {
    let (company, _, ada) = with_ada(db).await;
    let server = &company.server;
    let token = server.service.create_member_token(ADDRESS, "payments", "ci", Scope::Read, None).await.unwrap();
    sqlx::query("update accounts set email_confirmed_at = null where id = $1").bind(ada.account.0).execute(&server.db).await.unwrap();
    assert_eq!(arrive(&company, "nia", true).await.status, 403);
    decide(&company, "operator/same_person").await.assert_ok();
    assert_eq!(token_status(server, &token).await, 401);
    assert_eq!(company.enter("nia", json!({ "email": ADDRESS })).await.1.account, ada.account);
}
