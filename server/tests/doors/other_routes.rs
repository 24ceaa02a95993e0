//! Routes that are registered manually: exports, pictures, company sign-in, guest links, the OpenAPI document, health, assets, and plain
//! HTTP requests to sockets.

use reqwest::Method;
use sqlx::PgPool;

use crate::common::TestResponse;
use crate::doors::fixture::Fixture;
use crate::doors::ids::FixtureIds;
use crate::doors::matrix::{Body, Column, Row, TestRequest, check};
use crate::doors::table::Requirement::{Discuss, Operate, Public, Read};
use crate::doors::table::{Actor, Requirement};

/// Returns a row for every route that is not a page, under `/rpc` or a REST operation.
pub fn rows() -> Vec<Row> {
    vec![
        get_route("/teams/{team}/designs/{number}/export", Read, "shows It forgets.", |ids| {
            format!("/teams/{}/designs/2/export", ids.slug)
        }),
        get_route("/teams/{team}/designs/{number}/proposals/{proposal}/export", Read, "shows written twice", |ids| {
            format!("/teams/{}/designs/1/proposals/1/export", ids.slug)
        }),
        get_route("/teams/{team}/export.zip", Read, "done", |ids| format!("/teams/{}/export.zip", ids.slug)),
        get_route("/operator/events.csv", Operate, "shows D-2 of payments", |_| "/operator/events.csv".into()),
        get_route("/pictures/{name}", Read, "done", |ids| format!("/pictures/{}", ids.picture)),
        get_route("/teams/{team}/attachments/{id}", Read, "shows Kestrel paper", |ids| {
            format!("/teams/{}/attachments/{}", ids.slug, ids.merged)
        }),
        // It only redirects, whether the team exists or not.
        get_route("/teams/{team}/integrations", Public, "status 308", |ids| format!("/teams/{}/integrations", ids.slug)),
        // An empty body is not a valid picture.
        Row::new("/teams/{team}/pictures", Discuss, "invalid picture", |ids| TestRequest {
            method: Method::POST,
            path: format!("/teams/{}/pictures", ids.slug),
            body: Body::None,
        }),
        // The fixture's provider does not answer as one, and no sign-in was started in this browser.
        get_route("/sign-in/with/{provider}", Public, "forbidden", |_| "/sign-in/with/acme".into()),
        get_route("/sign-in/back/{provider}", Public, "forbidden", |_| "/sign-in/back/acme?state=unknown&code=unknown".into()),
        // The link is the permission. `guests.rs` tests what each kind of link allows.
        get_route("/shared/{link}", Public, "shows It forgets.", |ids| format!("/shared/{}", ids.link)),
        get_route("/shared/{link}/pictures/{name}", Public, "done", |ids| format!("/shared/{}/pictures/{}", ids.link, ids.picture)),
        // Socket permissions are tested in `sockets.rs`, `messages.rs` and `events.rs`.
        get_route("/sync/{proposal}", Public, "status 400", |ids| format!("/sync/{}", ids.proposal)),
        get_route("/events", Public, "status 400", |_| "/events".into()),
        // It takes only a token. `mcp.rs` tests each tool.
        Row::new("/mcp", Public, "signed out", |_| TestRequest { method: Method::POST, path: "/mcp".into(), body: Body::None }),
        // The signature is the permission, and only a code host has this address. `integrations/code_hosts.rs` tests it.
        Row::new("/hooks/{id}", Public, "status 404", |ids| TestRequest {
            method: Method::POST,
            path: format!("/hooks/{}", ids.connection),
            body: Body::None,
        }),
        get_route("/api/v1/openapi.json", Public, "shows openapi", |_| "/api/v1/openapi.json".into()),
        get_route("/api/{*unknown}", Public, "missing", |_| "/api/v1/unknown".into()),
        get_route("/healthz", Public, "shows live", |_| "/healthz".into()),
        get_route("/readyz", Public, "shows ready", |_| "/readyz".into()),
        get_route("/readyz/socket", Public, "status 400", |_| "/readyz/socket".into()),
        get_route("/pkg/{*name}", Public, "done", |_| "/pkg/app.1f0b5a4f2c.js".into()),
        get_route("/help/pictures/{name}", Public, "done", |_| "/help/pictures/grid.webp".into()),
        get_route("/service-worker.js", Public, "done", |_| "/service-worker.js".into()),
        // Anyone with the secret can unsubscribe. A GET changes nothing, whether or not the secret is valid.
        get_route("/mail/stop/{key}", Public, "shows Unsubscribe</button>", |ids| format!("/mail/stop/{}", ids.unknown)),
        // The same for everyone, because it is shown without a network.
        get_route("/offline", Public, "shows You are offline", |_| "/offline".into()),
        get_route("/favicon.svg", Public, "done", |_| "/favicon.svg".into()),
    ]
}

#[testkit::test(slow)]
async fn every_other_route_follows_the_permission_table(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let columns = Actor::ALL.map(Column::session);
    check(&fixture, rows(), &columns).await;
}

#[testkit::test]
async fn every_other_route_accepts_only_its_own_methods(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let admin = fixture.browser(Actor::Admin).await;
    // An unknown route is not found for any method.
    for row in rows().into_iter().filter(|row| row.endpoint != "/api/{*unknown}") {
        let answer = TestResponse::send(admin.request(Method::DELETE, &row.path(fixture.ids(Actor::Admin)))).await;
        let takes = match row.endpoint.as_str() {
            "/teams/{team}/pictures" | "/mcp" | "/hooks/{id}" => "POST",
            "/mail/stop/{key}" | "/shared/{link}" => "GET,HEAD,POST",
            _ => "GET,HEAD",
        };
        assert_eq!((answer.status, answer.header("allow")), (405, takes), "{}", row.endpoint);
    }
}

fn get_route(endpoint: &'static str, need: Requirement, granted: &'static str, path: fn(&FixtureIds) -> String) -> Row {
    Row::new(endpoint, need, granted, move |ids| TestRequest { method: Method::GET, path: path(ids), body: Body::None })
}
