//! Continue as: who can, where it applies, and when it ends.

mod limits;
mod record;
mod scene;

use api::designs::GetDesign;
use api::threads::Reply;
use model::account::Me;
use model::ids::ThreadId;
use model::role::Role;
use model::token::Scope;
use reqwest::Method;
use serde_json::Value;
use server::web::operations::OPERATIONS;
use sqlx::{AssertSqlSafe, PgPool};

use self::scene::{Scene, post_as};
use crate::common::TestResponse;
use crate::doors::matrix::classify;
use crate::doors::sockets::{NOT_FOUND, wait_ready};

#[testkit::test]
async fn only_the_loader_continues_and_only_as_the_people_of_that_sample(db: PgPool) {
    let scene = Scene::new(db).await;
    let (server, nora, jonas) = (&scene.server, &scene.nora, scene.jonas);
    let (olive, nobody) = (server.create_account("olive").await, server.browser());
    server.make_operator(&olive).await;
    let (_, olives_mira) = scene::sample(server, "sample-2", &olive, "mira").await;
    let unmarked = scene::machine(server, scene.own_team, "old").await;
    for (browser, person, choosing, calling) in [
        (&nora.browser, jonas, "done", "done"),
        (&nora.browser, nora.account, "done", "done"),
        (&nora.browser, olive.account, "forbidden", "forbidden"),
        (&nora.browser, olives_mira, "forbidden", "done"),
        (&nora.browser, unmarked, "forbidden", "forbidden"),
        (&olive.browser, jonas, "forbidden", "forbidden"),
        (&olive.browser, nora.account, "forbidden", "hidden"),
        (&olive.browser, olives_mira, "done", "hidden"),
        (&nobody, jonas, "signed out", "signed out"),
    ] {
        assert_eq!(classify(&browser.rpc("sample/continue_as", &[("account", &person.to_string())]).await), choosing, "{person}");
        assert_eq!(classify(&post_as(browser, person, &GetDesign { team: "sample".into(), number: 1 }).await), calling, "{person}");
    }
}

#[testkit::test]
async fn a_call_is_a_sample_persons_only_if_it_names_them_and_concerns_a_design_of_the_sample(db: PgPool) {
    let scene = Scene::new(db).await;
    let (nora, jonas) = (&scene.nora, scene.jonas);
    let named = |function: &str| format!("{function}?as={jonas}");
    let (olives, _) = scene::sample(&scene.server, "sample-2", &scene.server.create_account("olive").await, "mira").await;
    scene.server.add_member(olives, nora, Role::Editor).await;
    // The cookie decides only as whom pages are loaded.
    nora.rpc("sample/continue_as", &[("account", &jonas.to_string())]).await.assert_ok();
    for (function, team, owner) in [
        (named("designs/import"), "sample", jonas),
        ("designs/import".into(), "sample", nora.account),
        (named("designs/import"), "own", nora.account),
        (named("designs/import"), "sample-2", nora.account),
    ] {
        nora.rpc(&function, &[("team", team), ("title", "New"), ("markdown", "# New\n")]).await.assert_ok();
        assert_eq!(
            scene.ask("select owner::text from designs order by created_at desc limit 1").await,
            owner.to_string(),
            "{function} {team}"
        );
    }
    nora.rpc(&named("tokens/create"), &[("team", "sample"), ("name", "mine"), ("scope", "write")]).await.assert_ok();
    assert_eq!(scene.ask("select account::text from tokens").await, nora.account.to_string());
    nora.rpc(&named("teams/rename"), &[("team", "sample"), ("name", "Renamed"), ("slug", "sample")]).await.assert_ok();
    let me: Me = nora.rpc(&named("accounts/me"), &[]).await.json();
    assert_eq!((me.account, me.teams.len(), me.clone().in_team("own").account), (nora.account, 3, nora.account));
    assert_eq!(me.in_team("sample").account, jonas);

    let token = scene.server.create_token(nora, scene.team, Scope::Write).await;
    let post = async |path: String, body: Value| {
        TestResponse::send(nora.browser.request_without_origin(Method::POST, &path).bearer_auth(&token).json(&body)).await.json::<Value>()
    };
    let created = post("/api/v1/teams/sample/designs".into(), serde_json::json!({ "markdown": "# By token\n" })).await;
    post(format!("/api/v1/proposals/{}/revisions?as={jonas}", created["proposal"]["id"].as_str().unwrap()), serde_json::json!({})).await;
    assert_eq!(scene.ask("select created_by::text from revisions where title = 'By token'").await, nora.account.to_string());
}

#[test]
fn no_operation_for_accounts_settings_home_or_the_operator_is_ever_a_sample_persons() {
    let own = "accounts operator tokens teams groups rules labels templates time_zones integrations hand_over home sign_in sample";
    let acted: Vec<&str> = OPERATIONS.iter().filter(|entry| entry.continue_as).filter_map(|entry| entry.rpc).collect();
    for address in &acted {
        assert!(!own.split(' ').any(|group| address.starts_with(&format!("/rpc/{group}/"))), "{address}");
    }
    assert!(acted.contains(&"/rpc/threads/start") && !acted.contains(&"/rpc/search/teams") && !acted.contains(&"/rpc/readers/join"));
}

#[testkit::test]
async fn it_ends_at_once_when_the_team_is_no_longer_the_loaders_alone(db: PgPool) {
    let scene = Scene::new(db).await;
    let (server, nora, jonas) = (&scene.server, &scene.nora, scene.jonas);
    server.create_account("bo").await;
    let thread: ThreadId = scene.comment_as(jonas).await;
    let (played, reply) = (server.service.play(&nora.caller(), jonas).await.unwrap(), Reply { id: None, thread, body: "More".into() });
    nora.rpc("sample/continue_as", &[("account", &jonas.to_string())]).await.assert_ok();
    for (end, undo) in [
        (
            "insert into members (team, account, role, joined_at) select team_of('sample'), id, 'viewer', now() from accounts where name = 'bo'",
            "delete from members where role = 'viewer'",
        ),
        ("update teams set open = true", "update teams set open = false"),
        ("update teams set guests = true", "update teams set guests = false"),
    ] {
        assert!(nora.browser.get("/teams/sample").await.text.contains(&format!("data-as=\"{jonas}\"")), "before {end}");
        let mut socket = wait_ready(scene.open_as(jonas).await).await;
        sqlx::query(AssertSqlSafe(end)).execute(&server.db).await.unwrap();

        socket.insert(0, "Late. ").await;
        assert_eq!(socket.until_closed().await, NOT_FOUND, "{end}");
        assert_eq!(scene.open_as(jonas).await.until_closed().await, NOT_FOUND, "{end}");
        assert_eq!(classify(&post_as(&nora.browser, jonas, &reply).await), "forbidden", "{end}");
        assert_eq!(
            server.service.call(&played, reply.clone()).await.map(drop).map_err(|error| error.status()),
            Err(403),
            "inside a write: {end}"
        );
        assert!(!nora.browser.get("/teams/sample").await.text.contains("data-as="), "{end}");
        sqlx::query(AssertSqlSafe(undo)).execute(&server.db).await.unwrap();
    }
    assert_eq!(server.count_rows("comments").await, 1);
    assert!(!wait_ready(scene.open_as(nora.account).await).await.text().contains("Late."));
}

#[testkit::test]
async fn it_opens_no_restricted_design_that_a_real_person_has_hidden_from_the_loader(db: PgPool) {
    let scene = Scene::new(db).await;
    let (server, nora, jonas) = (&scene.server, &scene.nora, scene.jonas);
    let bo = server.create_member(scene.team, "bo", Role::Editor).await;
    bo.rpc("designs/import", &[("team", "sample"), ("title", "Secret"), ("markdown", "# Secret\n"), ("restricted", "true")])
        .await
        .assert_ok();
    bo.rpc("readers/add", &[("team", "sample"), ("number", "2"), ("who", "jonas@sample.invalid")]).await.assert_ok();
    nora.rpc("teams/remove_member", &[("team", "sample"), ("account", &bo.account.to_string())]).await.assert_ok();

    assert_eq!(classify(&post_as(&nora.browser, jonas, &GetDesign { team: "sample".into(), number: 2 }).await), "forbidden");
    assert!(!nora.rpc("sample/plan_removal", &[("team", "sample")]).await.text.contains("Secret"));
}
