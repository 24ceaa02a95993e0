//! What a sample's people and its team can never do, and its removal.

use model::role::Role;
use model::sample::Removal;
use model::team_life::TeamState;
use model::token::Scope;
use reqwest::Method;
use serde_json::json;
use sqlx::{AssertSqlSafe, PgPool};

use super::scene::Scene;
use crate::common::{Server, TestResponse};
use crate::doors::matrix::classify;

const EMAIL: &str = "jonas@sample.invalid";

#[testkit::test]
async fn a_sample_person_gets_no_way_in_and_no_other_place(db: PgPool) {
    let scene = Scene::new(db).await;
    let (server, nora, jonas) = (&scene.server, &scene.nora, scene.jonas.to_string());
    server.make_operator(nora).await;
    let account = ("account", jonas.as_str());
    for (function, form, refusal) in [
        ("operator/reset_link", vec![account], "forbidden"),
        ("operator/set_operator", vec![account, ("operator", "true")], "missing"),
        ("operator/correct_address", vec![account, ("email", "jonas@example.org"), ("vouch", "true")], "conflict sample"),
        ("operator/release_address", vec![account], "conflict sample"),
        ("operator/add_admin", vec![("team", "own"), ("email", EMAIL)], "conflict sample"),
        ("teams/change_role", vec![("team", "sample"), account, ("role", "admin")], "conflict sample"),
    ] {
        assert_eq!(classify(&nora.rpc(function, &form).await), refusal, "{function}");
    }
    let service = &server.service;
    for (command, result) in [
        ("account erase", service.erase(scene.jonas, &service::Heirs::default(), service::Actor::default()).await),
        ("account reset", service.set_password(scene.jonas, "a long enough password").await),
        ("team add", service.ensure_member("own", EMAIL, Role::Viewer).await),
        ("token create", service.create_member_token(EMAIL, "sample", "script", Scope::Read, None).await.map(drop)),
        ("a command in their name", service.caller_by_email(EMAIL).await.map(drop)),
    ] {
        assert!(result.is_err_and(|error| error.0.status() < 500), "{command}");
    }
    // The database refuses these too, in case a use case forgets to.
    for write in [
        "update accounts set password_hash = 'x' where id = $1",
        "update accounts set kind = 'person' where id = $1",
        "insert into members (team, account, role, joined_at) values (team_of('own'), $1, 'viewer', now())",
        "insert into sessions (id, account, user_agent, address, created_at, seen_at, expires_at) values ('x', $1, '', '', now(), now(), now())",
    ] {
        let error = sqlx::query(AssertSqlSafe(write)).bind(scene.jonas.0).execute(&server.db).await.expect_err(write);
        assert!(error.to_string().contains("not possible in a sample team"), "{write}: {error}");
    }
}

#[testkit::test]
async fn nothing_approved_in_a_sample_counts_elsewhere_even_after_others_have_joined(db: PgPool) {
    let scene = Scene::new(db).await;
    let (server, nora) = (&scene.server, &scene.nora);
    server.create_member(scene.team, "bo", Role::Editor).await;
    nora.rpc("designs/import", &[("team", "own"), ("title", "Real"), ("markdown", "# Real\n")]).await.assert_ok();
    for (function, form) in [
        ("designs/move", vec![("team", "sample"), ("number", "1"), ("to", "own")]),
        ("designs/move", vec![("team", "own"), ("number", "1"), ("to", "sample")]),
        ("integrations/add", vec![("team", "sample"), ("name", "Hook")]),
    ] {
        assert_eq!(classify(&nora.rpc(function, &form).await), "conflict sample", "{function} {form:?}");
    }
    let token = server.create_token(nora, scene.team, Scope::Read).await;
    let ask = |method, path| nora.browser.request_without_origin(method, path).bearer_auth(&token);
    for request in [
        ask(Method::GET, "/api/v1/teams/sample/designs/1/gate"),
        ask(Method::POST, "/api/v1/teams/sample/gate").json(&json!({ "texts": { "title": "D-1" } })),
    ] {
        assert_eq!(classify(&TestResponse::send(request).await), "conflict sample");
    }
    assert!(server.service.clearance_by_slug("sample", 1, None, None).await.is_err());
}

#[testkit::test]
async fn the_loader_removes_the_sample_in_one_step_and_can_load_it_again(db: PgPool) {
    let server = Server::start(db).await;
    let nora = server.create_account("nora").await;
    server.make_operator(&nora).await;
    let load = async || nora.rpc("accounts/load_sample", &[]).await.json::<String>();
    let team = [("team", "sample")];
    assert_eq!(load().await, "sample");
    assert!(nora.rpc("sample/plan_removal", &team).await.json::<Removal>().added.is_empty());

    nora.rpc("designs/import", &[team[0], ("title", "Mine"), ("markdown", "# Mine\n")]).await.assert_ok();
    nora.rpc("sample/remove", &team).await.assert_ok();
    for (table, left) in [("teams", 0), ("team_slugs", 0), ("designs", 0), ("samples", 0), ("sample_people", 0), ("accounts", 1)] {
        assert_eq!(server.count_rows(table).await, left, "{table}");
    }
    assert_eq!(load().await, "sample");
}

#[testkit::test]
async fn removing_a_sample_that_was_shared_can_be_undone_even_after_loading_another(db: PgPool) {
    let scene = Scene::new(db).await;
    let (server, nora, team) = (&scene.server, &scene.nora, [("team", "sample")]);
    server.make_operator(nora).await;
    let bo = server.create_account("bo").await;
    server.service.ensure_member("sample", &bo.email, Role::Admin).await.unwrap();
    let Removal { added, others, was_shared } = nora.rpc("sample/plan_removal", &team).await.json();
    assert!(matches!(&added[..], [one] if one.ends_with(" Ledger")) && others == ["bo"] && was_shared, "{added:?} {others:?}");
    assert_eq!(classify(&bo.rpc("sample/remove", &team).await), "conflict not-your-sample");
    assert!(!bo.browser.get("/teams/sample").await.text.contains("sample-strip"));

    nora.rpc("sample/remove", &team).await.assert_ok();
    assert_eq!(classify(&nora.rpc("sample/plan_removal", &team).await), "hidden");
    assert_eq!(nora.rpc("accounts/load_sample", &[]).await.json::<String>(), "sample-2");
    server.service.set_team_state("sample", TeamState::Active).await.unwrap();
    assert!(bo.browser.get("/teams/sample").await.text.contains("Ledger"));
}
