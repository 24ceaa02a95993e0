//! The commands for people and teams that come and go, and what programs and old links then find.

use model::role::Role;
use model::token::Scope;
use reqwest::Method;
use service::DesignImport;
use sqlx::PgPool;

use crate::common::{Server, TestResponse};
use crate::signing_in::provider_cli::quorum;

/// Ada owns D-1 in `payments`, whose admin is Di. Cy is an editor.
async fn server_with_a_design(db: PgPool) -> Server {
    let server = Server::start(db).await;
    let team = server.create_team("payments").await;
    for (name, role) in [("di", Role::Admin), ("ada", Role::Editor), ("cy", Role::Editor)] {
        server.create_member(team, name, role).await;
    }
    let ada = server.service.caller_by_email("ada@example.org").await.unwrap();
    server
        .service
        .import_design(&ada, "payments", DesignImport { title: "Ledger".into(), markdown: "Text.".into(), restricted: false })
        .await
        .unwrap();
    server
}

async fn owner(server: &Server) -> String {
    sqlx::query_scalar("select name from accounts join designs on designs.owner = accounts.id").fetch_one(&server.db).await.unwrap()
}

#[testkit::test(slow)]
async fn a_command_says_what_will_follow_and_waits_for_yes(db: PgPool) {
    let server = server_with_a_design(db).await;
    let remove = "team remove --team payments --account ada@example.org --successor cy@example.org";
    for line in [remove, "account erase --email ada@example.org", "team archive --team payments", "team delete --team payments"] {
        assert!(quorum(&server, line).await.unwrap_err().contains("Nothing was changed"), "{line}");
    }
    assert_eq!(owner(&server).await, "ada");
    assert!(quorum(&server, &format!("{remove} --yes")).await.unwrap().starts_with("In payments:\n  Owns D-1.\n"));
    assert_eq!(owner(&server).await, "cy");
    let suspended = quorum(&server, "account suspend --email cy@example.org --successor di@example.org").await.unwrap();
    assert_eq!(
        suspended,
        "In payments:\n  Owns D-1.\n  Has drafts or open proposals in D-1.\n  di@example.org takes over.\ncy@example.org is suspended."
    );
    assert_eq!(owner(&server).await, "di");
    quorum(&server, "account suspend --email cy@example.org --undo").await.unwrap();
    quorum(&server, "design owner --team payments --design D-1 --account cy@example.org").await.unwrap();
    assert_eq!(owner(&server).await, "cy");
    quorum(&server, "account erase --email cy@example.org --yes").await.unwrap();
    assert_eq!(owner(&server).await, "former member");
    quorum(&server, "audit verify").await.unwrap();
}

#[testkit::test(slow)]
async fn pages_redirect_from_a_former_slug_and_rest_answers_under_it(db: PgPool) {
    let server = server_with_a_design(db).await;
    let token = server.service.create_member_token("ada@example.org", "payments", "pipeline", Scope::Read, None).await.unwrap();
    quorum(&server, "team rename --team payments --slug money").await.unwrap();
    let rest = server.browser().request_without_origin(Method::GET, "/api/v1/teams/payments/designs/1").bearer_auth(token);
    assert_eq!(TestResponse::send(rest).await.status, 200);

    let stranger = server.create_account("eve").await;
    for (email, status, location) in [("ada@example.org", 302, "/teams/money/designs/1?details=open"), (&*stranger.email, 404, "")] {
        let browser = server.browser();
        browser.sign_in(email, crate::common::PASSWORD).await.assert_ok();
        let page = browser.request(Method::GET, "/teams/payments/designs/1?details=open").header("accept", "text/html");
        let answer = TestResponse::send(page).await;
        assert_eq!((answer.status, answer.header("location")), (status, location));
        let missing = browser.request(Method::GET, "/teams/payments/designs/9").header("accept", "text/html");
        assert_eq!(TestResponse::send(missing).await.status, status, "a design that is not found changes nothing");
    }
}
