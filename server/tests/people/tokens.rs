//! API bearer tokens, and the behaviour that all REST resources share.

use api::invitations::InvitePeople;
use api::teams::{GetTeam, RemoveMember};
use api::tokens::ListTokens;
use model::error::AppError;
use model::role::Role;
use model::token::{ApiToken, Scope};
use reqwest::Method;
use serde_json::Value;
use sqlx::PgPool;
use time::Duration;

use crate::common::{Server, TestResponse};
use crate::signing_in::provider::Company;

async fn me(server: &Server, token: &str) -> TestResponse {
    TestResponse::send(server.browser().request_without_origin(Method::GET, "/api/v1/me").bearer_auth(token)).await
}

#[testkit::test]
async fn a_token_acts_as_its_creator_in_its_team(db: PgPool) {
    let server = Server::start(db).await;
    let team = server.create_team("payments").await;
    let ada = server.create_member(team, "ada", Role::Editor).await;
    let form = [("team", "payments"), ("name", "ci"), ("scope", "write")];
    let secret: String = ada.rpc("tokens/create", &form).await.json();
    assert!(secret.starts_with("quorum_") && secret.len() == "quorum_".len() + 32, "{secret}");
    let speaker: Value = me(&server, &secret).await.json();
    assert_eq!(
        speaker,
        serde_json::json!({
            "id": ada.account, "name": "ada", "email": "ada@example.org", "team": "payments", "role": "editor", "scope": "write",
            "device_copies": true, "restored_at": null,
        })
    );
    let listed: Vec<ApiToken> = ada.rpc("tokens/list", &[]).await.json();
    assert!(secret.starts_with(&listed[0].hint) && listed[0].hint.len() < 16);
    assert!(listed[0].used.is_some());
}

#[testkit::test]
async fn a_revoked_expired_or_unknown_token_is_refused(db: PgPool) {
    let server = Server::start(db).await;
    let team = server.create_team("payments").await;
    let (ada, bob) = (server.create_member(team, "ada", Role::Editor).await, server.create_member(team, "bob", Role::Editor).await);
    let revoked = server.create_token(&ada, team, Scope::Read).await;
    let listed: Vec<ApiToken> = ada.rpc("tokens/list", &[]).await.json();
    let id = listed[0].id.to_string();
    assert_eq!(bob.rpc("tokens/revoke", &[("token", &id)]).await.status, 404);
    me(&server, &revoked).await.assert_ok();
    ada.rpc("tokens/revoke", &[("token", &id)]).await.assert_ok();

    let expired: String = ada.rpc("tokens/create", &[("team", "payments"), ("name", "ci"), ("scope", "read"), ("days", "30")]).await.json();
    me(&server, &expired).await.assert_ok();
    server.advance_clock(Duration::days(30) + Duration::seconds(1));
    let unknown = format!("quorum_{}", "a".repeat(32));
    for token in [revoked.as_str(), &expired, &unknown, "", "quorum_", "Bearer"] {
        let answer = me(&server, token).await;
        assert_eq!(
            (answer.status, answer.problem_code().as_str(), answer.header("www-authenticate")),
            (401, "signed-out", "Bearer"),
            "{token}"
        );
    }
}

#[testkit::test]
async fn a_token_stops_working_when_its_owner_loses_access(db: PgPool) {
    let server = Server::start(db).await;
    let team = server.create_team("payments").await;
    let (admin, ada) = (server.create_member(team, "admin", Role::Admin).await, server.create_member(team, "ada", Role::Editor).await);
    server.make_operator(&admin).await;
    let token = server.create_token(&ada, team, Scope::Write).await;
    let account = ada.account.to_string();
    for (suspended, status) in [("true", 401), ("false", 200)] {
        admin.rpc("teams/suspend", &[("account", &account), ("suspended", suspended)]).await.assert_ok();
        assert_eq!(me(&server, &token).await.status, status);
    }
    admin.rpc("teams/remove_member", &[("team", "payments"), ("account", &account)]).await.assert_ok();
    assert_eq!(me(&server, &token).await.status, 401);
}

#[testkit::test]
async fn a_token_works_only_in_its_team_and_never_manages_people(db: PgPool) {
    let server = Server::start(db).await;
    let (team, other) = (server.create_team("payments").await, server.create_team("other").await);
    let ada = server.create_member(team, "ada", Role::Admin).await;
    server.add_member(other, &ada, Role::Admin).await;
    let caller = async |scope| {
        let token = server.create_token(&ada, team, scope).await;
        server.service.token_caller(&token).await.expect("a caller")
    };
    let write = caller(Scope::Write).await;
    assert!(server.service.call(&write, GetTeam { team: "payments".into() }).await.is_ok());
    assert!(matches!(server.service.call(&write, GetTeam { team: "other".into() }).await, Err(AppError::NotFound(_))));
    for caller in [&write, &caller(Scope::Read).await] {
        assert!(matches!(
            server.service.call(caller, InvitePeople { team: "payments".into(), emails: String::new(), role: Role::Admin }).await,
            Err(AppError::Forbidden(_))
        ));
        assert!(matches!(
            server.service.call(caller, RemoveMember { team: "payments".into(), account: ada.account }).await,
            Err(AppError::Forbidden(_))
        ));
        assert!(matches!(server.service.call(caller, ListTokens {}).await, Err(AppError::Forbidden(_))));
    }
}

#[testkit::test]
async fn operations_of_pages_refuse_tokens_and_rest_refuses_cookies(db: PgPool) {
    let server = Server::start(db).await;
    let team = server.create_team("payments").await;
    let ada = server.create_member(team, "ada", Role::Admin).await;
    let token = server.create_token(&ada, team, Scope::Write).await;
    let page = TestResponse::send(server.browser().request_without_origin(Method::POST, "/rpc/accounts/sessions").bearer_auth(token)).await;
    assert_eq!(page.status, 401);
    assert_eq!(ada.browser.get("/api/v1/me").await.status, 401);
}

#[testkit::test]
async fn only_a_hash_of_a_token_is_stored(db: PgPool) {
    let server = Server::start(db).await;
    let team = server.create_team("payments").await;
    let ada = server.create_member(team, "ada", Role::Editor).await;
    let token = server.create_token(&ada, team, Scope::Write).await;
    let dump: String = sqlx::query_scalar("select json_agg(t)::text from tokens t").fetch_one(&server.db).await.expect("a copy");
    assert!(!dump.contains(&token["quorum_".len() + 8..]));
}

#[testkit::test]
async fn a_person_can_create_tokens_only_for_their_own_teams(db: PgPool) {
    let server = Server::start(db).await;
    server.create_team("payments").await;
    let ada = server.create_account("ada").await;
    assert_eq!(ada.rpc("tokens/create", &[("team", "payments"), ("name", "ci"), ("scope", "read")]).await.status, 404);
}

#[testkit::test]
async fn rest_errors_are_problem_details(db: PgPool) {
    let server = Server::start(db).await;
    let browser = server.browser();
    assert_eq!(browser.get("/api/v1/nothing").await.problem_code(), "not-found");
    assert_eq!(browser.get("/api/").await.status, 404);
    let wrong = TestResponse::send(browser.request_without_origin(Method::DELETE, "/api/v1/me")).await;
    assert_eq!((wrong.status, wrong.header("allow")), (405, "GET,HEAD"));
}

#[testkit::test]
async fn rest_describes_itself(db: PgPool) {
    let server = Server::start(db).await;
    let description: Value = server.browser().get("/api/v1/openapi.json").await.json();
    assert_eq!(description["components"]["securitySchemes"]["token"]["scheme"], "bearer");
    assert_eq!(description["security"][0]["token"], serde_json::json!([]));
    assert!(description["paths"]["/api/v1/me"]["get"]["responses"]["401"].is_object());
}

#[testkit::test]
async fn an_account_has_at_most_a_hundred_tokens(db: PgPool) {
    let server = Server::start(db).await;
    let team = server.create_team("payments").await;
    let (ada, bob) = (server.create_member(team, "ada", Role::Editor).await, server.create_member(team, "bob", Role::Editor).await);
    for _ in 0..100 {
        server.create_token(&ada, team, Scope::Read).await;
    }
    let create = [("team", "payments"), ("name", "one more"), ("scope", "read")];
    let refusal = ada.rpc("tokens/create", &create).await.error();
    assert!(matches!(&refusal, AppError::Conflict { code, .. } if code == "too-many-tokens"), "{refusal:?}");
    bob.rpc("tokens/create", &create).await.assert_ok();
    let listed: Vec<ApiToken> = ada.rpc("tokens/list", &[]).await.json();
    assert_eq!(listed.len(), 100);
    ada.rpc("tokens/revoke", &[("token", &listed[0].id.to_string())]).await.assert_ok();
    ada.rpc("tokens/create", &create).await.assert_ok();
}

#[testkit::test]
async fn a_sleeping_token_is_told_how_to_wake_it_and_a_revoked_one_is_not(db: PgPool) {
    let Company { server, team, olive, .. } = Company::start(db).await;
    let ada = server.create_member(team, "ada", Role::Editor).await;
    let token = server.create_token(&ada, team, Scope::Write).await;
    olive.rpc("operator/passwords", &[("who", "operators")]).await.assert_ok();
    for is_asleep in [true, false] {
        for (method, path) in [(Method::GET, "/api/v1/me"), (Method::POST, "/mcp"), (Method::GET, "/teams/payments/designs/1")] {
            let request = server.browser().request_without_origin(method, path).bearer_auth(&token).header("accept", "text/markdown");
            let answer = TestResponse::send(request).await;
            assert_eq!((answer.status, answer.problem_code().as_str(), answer.header("www-authenticate")), (401, "signed-out", "Bearer"));
            assert_eq!((answer.text.contains("paused"), answer.text.contains("revoked")), (is_asleep, !is_asleep), "{path}");
        }
        olive.rpc("operator/revoke_tokens", &[("account", &ada.account.to_string())]).await.assert_ok();
    }
}
