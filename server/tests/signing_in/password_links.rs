//! Who can start a password link, and what using one changes.

use api::proposals::SendForReview;
use api::reviews::{GetGate, SubmitReview};
use model::review::Verdict;
use model::role::Role;
use model::team::NewLink;
use model::token::Scope;
use reqwest::Method;
use service::DesignImport;
use sqlx::PgPool;

use crate::common::{PASSWORD, Person, Server, ServerOptions, TestResponse};

const NEW_PASSWORD: &str = "herons by the weir";

async fn operator(server: &Server, name: &str) -> Person {
    let operator = server.create_account(name).await;
    server.make_operator(&operator).await;
    operator
}

async fn link_by(operator: &Person, of: &Person) -> String {
    let link: NewLink = operator.rpc("operator/reset_link", &[("account", &of.account.to_string())]).await.json();
    link.link.rsplit('/').next().expect("a secret").to_owned()
}

async fn reset(server: &Server, link: &str) -> TestResponse {
    server.browser().rpc("accounts/reset_password", &[("link", link), ("password", NEW_PASSWORD)]).await
}

#[testkit::test]
async fn a_team_admin_cannot_create_a_password_link(db: PgPool) {
    let server = Server::start(db).await;
    let team = server.create_team("payments").await;
    let (ada, bo) = (server.create_member(team, "ada", Role::Admin).await, server.create_member(team, "bo", Role::Commenter).await);
    for function in ["teams/reset_link", "operator/reset_link"] {
        ada.rpc(function, &[("team", "payments"), ("account", &bo.account.to_string())]).await;
    }
    assert_eq!(server.count_rows("password_resets").await, 0);
}

#[testkit::test]
async fn votes_after_an_operators_link_are_marked_until_the_person_resets_by_mail(db: PgPool) {
    let server = Server::start_with(db, ServerOptions { mail: true, ..ServerOptions::default() }).await;
    let (team, olive, service) = (server.create_team("payments").await, operator(&server, "olive").await, &server.service);
    let (ada, bo) = (server.create_member(team, "ada", Role::Editor).await, server.create_member(team, "bo", Role::Commenter).await);
    let approved_gate = async || {
        let import = DesignImport { title: String::new(), markdown: "# Ledger\n".into(), restricted: false };
        let proposal = service.import_design(&ada.caller(), "payments", import).await.unwrap().proposal;
        service.call(&ada.caller(), SendForReview::new(proposal, Vec::new())).await.unwrap();
        service.call(&bo.caller(), SubmitReview::new(proposal, 1, Verdict::Approve)).await.unwrap();
        serde_json::to_string(&service.call(&ada.caller(), GetGate { proposal }).await.unwrap()).unwrap()
    };
    let (mark, mail) = ("bo approved after the operator reset their password.", server.mail.as_ref().unwrap());

    let link = link_by(&olive, &bo).await;
    assert!(mail.next().await.text.contains("The operator of this Quorum"));
    assert!(!approved_gate().await.contains(mark), "the link is not used yet");
    reset(&server, &link).await.assert_ok();
    assert!(mail.next().await.text.contains("has a new password"));
    assert!(approved_gate().await.contains(mark));

    server.browser().rpc("accounts/forget_password", &[("email", &bo.email)]).await.assert_ok();
    reset(&server, &mail.next().await.secret()).await.assert_ok();
    assert!(!approved_gate().await.contains(mark));
}

#[testkit::test]
async fn an_invitation_ends_when_its_maker_is_suspended(db: PgPool) {
    let server = Server::start(db).await;
    let (team, olive) = (server.create_team("payments").await, operator(&server, "olive").await);
    let ada = server.create_member(team, "ada", Role::Admin).await;
    let link = ada.invite("payments", "", "admin").await;
    olive.rpc("teams/suspend", &[("account", &ada.account.to_string()), ("suspended", "true")]).await.assert_ok();
    let answer = server.browser().rpc("accounts/welcome", &[("invitation", link.link.rsplit('/').next().unwrap())]).await;
    assert_eq!(answer.status, 404);
}

#[testkit::test]
async fn a_password_link_ends_when_its_maker_is_no_longer_an_operator(db: PgPool) {
    let server = Server::start(db).await;
    let (olive, otto, bo) = (operator(&server, "olive").await, operator(&server, "otto").await, server.create_account("bo").await);
    let (link, otto) = (link_by(&otto, &bo).await, otto.account.to_string());
    olive.rpc("operator/set_operator", &[("account", &otto), ("operator", "false")]).await.assert_ok();
    assert_eq!(reset(&server, &link).await.status, 404);
    server.browser().sign_in(&bo.email, PASSWORD).await.assert_ok();
}

#[testkit::test]
async fn a_reset_revokes_all_tokens_if_asked_to(db: PgPool) {
    let server = Server::start(db).await;
    let team = server.create_team("payments").await;
    let ada = server.create_member(team, "ada", Role::Editor).await;
    let token = server.create_token(&ada, team, Scope::Write).await;
    for (revoke, status) in [("false", 200), ("true", 401)] {
        let link = server.service.issue_reset_link(ada.account).await.unwrap();
        let form = [("link", link.rsplit('/').next().unwrap()), ("password", NEW_PASSWORD), ("revoke_tokens", revoke)];
        server.browser().rpc("accounts/reset_password", &form).await.assert_ok();
        let me = server.browser().request_without_origin(Method::GET, "/api/v1/me").bearer_auth(&token);
        assert_eq!(TestResponse::send(me).await.status, status);
    }
}
