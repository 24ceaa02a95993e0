//! A program manages a team's hooks.

use model::ids::TeamId;
use model::role::Role;
use model::token::Scope;
use reqwest::Method;
use serde_json::{Value, json};
use sqlx::PgPool;

use crate::common::{PASSWORD, Server, ServerOptions, TestResponse};
use crate::integrations::fixture::{KEY, Receiver, integrations};
use crate::rest::fixture::ApiClient;

const HOOKS: &str = "/teams/payments/hooks";

async fn start(db: PgPool) -> (Server, ApiClient, Receiver) {
    let server = Server::start_with(db, ServerOptions { integrations: integrations(KEY), ..ServerOptions::default() }).await;
    let admin = ApiClient::new(&server, server.create_team("payments").await, "root", Role::Admin, Scope::Admin).await;
    (server, admin, Receiver::start().await)
}

#[testkit::test]
async fn a_program_adds_tests_renews_and_removes_a_hook(db: PgPool) {
    let (server, admin, receiver) = start(db).await;
    let added: Value = admin.post(HOOKS, json!({ "url": receiver.url, "types": ["design.created"] })).await.json();
    let hook = format!("{HOOKS}/{}", added["hook"]["id"].as_str().expect("an id"));
    assert_eq!(admin.get(HOOKS).await.json::<Value>(), json!({ "items": [added["hook"]], "has_key": true }));
    assert_eq!(admin.post(&format!("{hook}/test"), json!({})).await.json::<Value>()["state"], "delivered");
    let edit = admin.request(Method::PATCH, &hook).json(&json!({ "authorization": "Bearer sesame" }));
    let mut edited = added["hook"].clone();
    edited["has_authorization"] = json!(true);
    assert_eq!(TestResponse::send(edit).await.json::<Value>(), edited);
    let renewed: Value = admin.post(&format!("{hook}/renew"), json!({})).await.json();
    assert!(renewed["secret"].is_string() && renewed["secret"] != added["secret"], "{renewed}");

    admin.post("/teams/payments/designs", json!({ "markdown": "# Ledger\n" })).await.assert_ok();
    server.service.send_due_deliveries().await.expect("deliveries");
    let log: Value = admin.get(&format!("{hook}/deliveries")).await.json();
    let newest = &log["items"][0];
    assert_eq!(json!([newest["type"], newest["design"], newest["state"]]), json!(["design.created", 1, "delivered"]));
    admin.post(&format!("{hook}/deliveries/{}/send-again", newest["id"].as_str().expect("an id")), json!({})).await.assert_ok();
    server.service.send_due_deliveries().await.expect("deliveries");
    assert_eq!(receiver.requests().len(), 3);

    admin.post(&format!("{hook}/switch"), json!({ "on": false })).await.assert_ok();
    assert_eq!(admin.get(HOOKS).await.json::<Value>()["items"][0]["on"], false);
    assert_eq!(TestResponse::send(admin.request(Method::DELETE, &hook)).await.status, 204);
    assert_eq!(server.count_rows("connections").await, 0);
}

#[testkit::test]
async fn an_idempotency_key_adds_one_hook_and_stores_no_secret(db: PgPool) {
    let (server, admin, receiver) = start(db).await;
    let request = || admin.request(Method::POST, HOOKS).header("idempotency-key", "one").json(&json!({ "url": receiver.url }));
    let first: Value = TestResponse::send(request()).await.json();
    let second: Value = TestResponse::send(request()).await.json();
    assert!(first["secret"].as_str().is_some_and(|secret| secret.starts_with("whsec_")), "{first}");
    assert_eq!(second, json!({ "hook": first["hook"], "secret": null }));
    let stored: Vec<u8> = sqlx::query_scalar("select answer from idempotency_keys").fetch_one(&server.db).await.expect("an answer");
    assert!(!String::from_utf8_lossy(&stored).contains("whsec_"));
    assert_eq!(server.count_rows("connections").await, 1);
}

#[testkit::test]
async fn a_hook_has_a_name_and_outlasts_its_adder_once_another_admin_has_taken_it_over(db: PgPool) {
    let server = Server::start_with(db, ServerOptions { integrations: integrations(KEY), ..ServerOptions::default() }).await;
    let (team, receiver) = (server.create_team("payments").await, Receiver::start().await);
    let ada = ApiClient::new(&server, team, "ada", Role::Admin, Scope::Admin).await;
    let bo = ApiClient::new(&server, team, "bo", Role::Admin, Scope::Admin).await;
    let mut hooks = Vec::new();
    for name in [" Deploys ", ""] {
        let added: Value = ada.post(HOOKS, json!({ "url": receiver.url, "name": name })).await.json();
        hooks.push(format!("{HOOKS}/{}", added["hook"]["id"].as_str().expect("an id")));
    }
    let shown = async || {
        let fields = |hook: &Value| json!([hook["name"], hook["added_by"], hook["taken_over_by"], hook["orphaned"], hook["on"]]);
        bo.get(HOOKS).await.json::<Value>()["items"].as_array().expect("hooks").iter().map(fields).collect::<Vec<_>>()
    };
    assert_eq!(shown().await, [json!(["Deploys", "ada", null, false, true]), json!([null, "ada", null, false, true])]);
    bo.post(&format!("{}/take-over", hooks[0]), json!({})).await.assert_ok();
    bo.post(&format!("{}/rename", hooks[1]), json!({ "name": "Wiki" })).await.assert_ok();
    let leaver = server.service.account_by_email("ada@example.org").await.expect("an account");
    server.service.hand_over_in_team("payments", leaver, None, true).await.expect("a removal");
    assert_eq!(shown().await, [json!(["Deploys", "ada", "bo", false, true]), json!(["Wiki", "ada", null, true, false])]);
    bo.post(&format!("{}/take-over", hooks[1]), json!({})).await.assert_ok();
    assert_eq!(shown().await[1], json!(["Wiki", "ada", "bo", false, true]));
}

#[testkit::test]
async fn the_hook_of_a_revoked_token_pauses_until_an_admin_takes_it_over(db: PgPool) {
    let options = ServerOptions { integrations: integrations(KEY), mail: true, ..ServerOptions::default() };
    let server = Server::start_with(db, options).await;
    let (team, receiver) = (server.create_team("payments").await, Receiver::start().await);
    let ada = ApiClient::new(&server, team, "ada", Role::Admin, Scope::Admin).await;
    let bo = ApiClient::new(&server, team, "bo", Role::Editor, Scope::Write).await;
    let add = async || {
        let added: Value = ada.post(HOOKS, json!({ "url": receiver.url, "types": ["design.created"] })).await.json();
        added["hook"]["id"].as_str().expect("an id").to_owned()
    };
    let take_over =
        async |id: &str| ada.person.rpc("integrations/take_over", &[("team", "payments"), ("connection", id)]).await.assert_ok();
    let (paused, kept) = (add().await, add().await);
    take_over(&kept).await;

    let tokens: Value = ada.person.rpc("tokens/list", &[]).await.json();
    ada.person.rpc("tokens/revoke", &[("token", tokens[0]["id"].as_str().expect("an id"))]).await.assert_ok();
    bo.post("/teams/payments/designs", json!({ "markdown": "# Ledger\n" })).await.assert_ok();
    server.service.send_due_deliveries().await.expect("deliveries");
    assert_eq!(receiver.requests().len(), 1, "only the hook that was taken over in a browser");
    server.service.run_due_jobs().await.expect("jobs");
    let notice = server.mail.as_ref().expect("a mail server").next().await;
    assert!(notice.to == ada.person.email && notice.text.contains("revoked"), "{notice:?}");

    take_over(&paused).await;
    server.service.send_due_deliveries().await.expect("deliveries");
    assert_eq!(receiver.requests().len(), 2, "the event has waited");
}

#[testkit::test]
async fn a_hook_follows_the_token_that_took_it_over_and_outlasts_its_expiry(db: PgPool) {
    let (server, ada, receiver) = start(db).await;
    let added: Value = ada.post(HOOKS, json!({ "url": receiver.url })).await.json();
    let team = TeamId(sqlx::query_scalar("select id from teams").fetch_one(&server.db).await.expect("a team"));
    let bo = ApiClient::new(&server, team, "bo", Role::Admin, Scope::Admin).await;
    bo.post(&format!("{HOOKS}/{}/take-over", added["hook"]["id"].as_str().expect("an id")), json!({})).await.assert_ok();
    let is_on = async || sqlx::query_scalar::<_, bool>("select off is null from connections").fetch_one(&server.db).await.expect("a hook");
    let revoke_all = async |owner: &ApiClient| {
        let form = [("current", PASSWORD), ("new", PASSWORD), ("revoke_tokens", "true")];
        owner.person.rpc("accounts/change_password", &form).await.assert_ok();
    };

    revoke_all(&ada).await;
    sqlx::query("update tokens set expires_at = now() - interval '1 hour'").execute(&server.db).await.expect("an expiry");
    server.service.clean_up().await;
    assert!(bo.get(HOOKS).await.status == 401 && is_on().await);
    revoke_all(&bo).await;
    assert!(!is_on().await);
}
