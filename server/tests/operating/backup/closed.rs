//! A restored server admits only operators and the people whom they name, until one of them opens it.

use model::recovery::CLOSED;
use model::role::Role;
use reqwest::Method;
use sqlx::PgPool;
use tokio_tungstenite::tungstenite::Error;

use super::fixture::{World, ask, assert_says, execute, restore};
use crate::common::{Browser, PASSWORD, Person, TestResponse};
use crate::operating::support::{Running, empty_database, quorum, run, succeed, wait_until};

fn browser_of(server: &Running, person: &Person) -> Browser {
    Browser::new(&server.url, &server.url).with_cookie(&person.browser.cookies().unwrap())
}

async fn get_with_token(server: &Running, token: &str, path: &str) -> TestResponse {
    let request = Browser::new(&server.url, &server.url).request_without_origin(Method::GET, path);
    TestResponse::send(request.bearer_auth(token).header("accept", "text/markdown, application/json")).await
}

#[track_caller]
fn assert_closed(response: &TestResponse) {
    assert!(response.status == 503 && response.text.contains(CLOSED), "{response:?}");
}

#[testkit::test(slow)]
async fn nobody_comes_back_in_by_any_door_before_the_operator_opens_it(db: PgPool) {
    let world = World::new(db.clone()).await;
    world.server.make_operator(&world.ada).await;
    let team = world.server.create_team("ledger").await;
    let admin = world.server.create_member(team, "di", Role::Admin).await;
    let leaver = world.server.create_member(team, "cy", Role::Editor).await;
    let target = empty_database(&db).await;
    assert_says(&restore(&target, &world.back_up().await, &[]).await, 0, "quorum recovery open");
    let server = Running::start(&mut quorum(&target, &["serve"])).await;
    let stranger = || Browser::new(&server.url, &server.url);
    let (operator, di, cy) = (browser_of(&server, &world.ada), browser_of(&server, &admin), browser_of(&server, &leaver));

    assert_eq!(stranger().get("/readyz").await.status, 200);
    for path in ["/", "/teams/ledger", "/settings", "/sign-in"] {
        assert_closed(&cy.get(path).await);
    }
    assert_closed(&cy.rpc("accounts/me", &[]).await);
    assert_closed(&stranger().sign_in(&leaver.email, PASSWORD).await);
    // A session from after the backup is not told that it has ended, which would remove the browser's copies.
    assert_closed(&stranger().rpc("readers/stored", &[]).await);
    for path in ["/", "/shared/link", "/mail/stop/key", "/forgotten"] {
        assert_closed(&stranger().get(path).await);
    }
    assert_closed(&TestResponse::send(stranger().request_without_origin(Method::POST, "/hooks/1")).await);
    for path in ["/api/v1/me", "/teams/payments/designs/1", "/mcp"] {
        assert_closed(&get_with_token(&server, &world.ada_token, path).await);
    }
    for request in [cy.socket_request("/events"), operator.socket_request(&format!("/events?token={}", world.bo_token))] {
        assert!(matches!(tokio_tungstenite::connect_async(request).await, Err(Error::Http(refusal)) if refusal.status() == 503));
    }

    assert!(stranger().get("/sign-in").await.text.contains("only operators and the people whom they have admitted"));
    stranger().sign_in(&world.ada.email, PASSWORD).await.assert_ok();
    assert!(operator.get("/operator").await.text.contains("admin of"));
    assert_closed(&di.get("/teams/ledger").await);
    operator.rpc("operator/admit", &[("email", &admin.email)]).await.assert_ok();
    assert_eq!((di.get("/teams/ledger").await.status, di.rpc("operator/open", &[]).await.status), (200, 403));
    assert_closed(&cy.get("/teams/ledger").await);
    assert_says(&run(&mut quorum(&target, &["recovery", "admit", "nobody@example.org"])).await, 2, "nobody@example.org");

    succeed(&mut quorum(&target, &["recovery", "open"])).await;
    assert_eq!((cy.get("/teams/ledger").await.status, get_with_token(&server, &world.bo_token, "/api/v1/me").await.status), (200, 200));

    // The next restore closes the running server, also to those whom the last one admitted.
    execute(&target, "update instance set restored_at = now()").await;
    wait_until("the server closes", async || di.get("/teams/ledger").await.status == 503).await;
    operator.rpc("operator/open", &[]).await.assert_ok();
    assert_eq!(di.get("/teams/ledger").await.status, 200);
}

#[testkit::test(slow)]
async fn ending_the_sessions_ends_the_tokens_too(db: PgPool) {
    let world = World::new(db.clone()).await;
    let target = empty_database(&db).await;
    assert_says(&restore(&target, &world.back_up().await, &["--open", "--end-sessions"]).await, 0, "tokens are revoked");
    let server = Running::start(&mut quorum(&target, &["serve"])).await;
    assert_eq!(get_with_token(&server, &world.bo_token, "/api/v1/me").await.status, 401);
    assert_eq!(ask(&target, "select count(*) from sessions").await, "0");
    Browser::new(&server.url, &server.url).sign_in(&world.ada.email, PASSWORD).await.assert_ok();
}

#[testkit::test(slow)]
async fn the_old_log_lists_only_the_changes_that_the_backup_lacks(db: PgPool) {
    let world = World::new(db.clone()).await;
    for format in ["text", "json"] {
        let server = Running::start(&mut quorum(&world.url, &["serve", "--log-format", format])).await;
        let ada = browser_of(&server, &world.ada);
        let restrict = async |restricted| {
            ada.rpc("readers/restrict", &[("team", "payments"), ("number", "1"), ("restricted", restricted)]).await.assert_ok();
        };
        restrict("true").await;
        let backup = world.back_up().await;
        restrict("false").await;
        for options in [&[][..], &["--undo"]] {
            succeed(quorum(&world.url, &["account", "suspend", "--email", "bo@example.org"]).args(options)).await;
        }
        wait_until("the server logs the commands", async || server.output().contains("reactivated")).await;
        std::fs::write(world.file("quorum.log"), server.output()).unwrap();

        let target = empty_database(&db).await;
        restore(&target, &backup, &[]).await;
        let listed = succeed(quorum(&target, &["recovery", "changes"]).arg(world.file("quorum.log"))).await;
        let changes: Vec<&str> = listed.lines().filter_map(|line| Some(line.split_once(" UTC · ")?.1)).collect();
        let unrestricted = "Restriction lifted: D-1 of payments · by ada";
        assert_eq!(changes, [unrestricted, "Account suspended · bo@example.org", "Account reactivated · bo@example.org"], "{listed}");
    }
}
