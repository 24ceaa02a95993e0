//! A design that is created restricted is never the team's, by any door.

use model::role::Role;
use model::token::Scope;
use reqwest::Method;
use serde_json::{Value, json};
use sqlx::PgPool;

use super::fixture::{Fixture, Receiver, SLUG};
use crate::common::{TestResponse, mcp};

#[testkit::test]
async fn a_design_that_is_created_restricted_reaches_no_webhook_and_no_colleague(db: PgPool) {
    let (f, receiver) = (Fixture::new(db).await, Receiver::start().await);
    f.hook(&receiver, "design.created").await;
    let author = f.server.create_member(f.team, "gus", Role::Editor).await;
    let colleague = f.server.create_member(f.team, "hal", Role::Admin).await;
    let token = f.server.create_token(&author, f.team, Scope::Draft).await;
    let rest = |method, path: &str, token: &str| {
        f.server.browser().request_without_origin(method, &format!("/api/v1/teams/{SLUG}/designs{path}")).bearer_auth(token)
    };

    let form = [("team", SLUG), ("title", "Layoffs"), ("restricted", "true")];
    author.rpc("designs/create", &[&form[..], &[("template", "blank")]].concat()).await.assert_ok();
    author.rpc("designs/import", &[&form[..], &[("markdown", "Words.\n")]].concat()).await.assert_ok();
    for request in [
        rest(Method::POST, "", &token).json(&json!({ "markdown": "# Layoffs\n", "restricted": true })),
        rest(Method::POST, "?restricted=true", &token).json(&json!({ "markdown": "# Layoffs\n" })),
        rest(Method::POST, "?restricted=true", &token).header("content-type", "text/markdown").body("# Layoffs\n"),
    ] {
        assert_eq!(TestResponse::send(request).await.json::<Value>()["restricted"], true);
    }
    mcp::call(&f.server, &token, "create", json!({ "markdown": "# Layoffs\n", "restricted": true })).await.unwrap();
    let change = json!({ "design": "D-1", "title": "More", "restricted": true });
    assert!(mcp::call(&f.server, &token, "create", change).await.unwrap_err().contains("new design"));
    TestResponse::send(rest(Method::POST, "", &token).json(&json!({ "markdown": "# Ledger\n" }))).await.assert_ok();

    f.deliver().await;
    let [created] = receiver.take().try_into().unwrap();
    assert_eq!(created.json()["data"]["design"]["title"], "Ledger");
    for (token, count) in [(token, 7), (f.server.create_token(&colleague, f.team, Scope::Read).await, 1)] {
        let listed: Value = TestResponse::send(rest(Method::GET, "", &token)).await.json();
        assert_eq!(listed["items"].as_array().unwrap().len(), count);
    }
}
