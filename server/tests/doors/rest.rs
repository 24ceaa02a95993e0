//! Permissions of the REST API.

use model::role::Role;
use model::token::Scope;
use reqwest::Method;
use serde_json::{Value, json};
use sqlx::PgPool;

use crate::doors::fixture::Fixture;
use crate::doors::ids::FixtureIds;
use crate::doors::matrix::{Body, Column, Credential, Row, TestRequest, check};
use crate::doors::table::Requirement::{Account, Administer, Discuss, Judge, Propose, Read, Write};
use crate::doors::table::{Actor, Requirement};

pub fn rows() -> Vec<Row> {
    vec![
        get("/me", Account, "shows email", |_| String::new()),
        post("/socket-tokens", Account, "shows socket_", |_| (String::new(), json!({}))),
        get("/teams/{slug}/designs", Read, "shows Kestrel ledger", |ids| ids.slug.clone()),
        post("/teams/{slug}/designs", Propose, "invalid markdown", |ids| (ids.slug.clone(), json!({ "markdown": "\0" }))),
        get("/teams/{slug}/designs/2/text", Read, "shows It forgets.", |ids| ids.slug.clone()),
        // Outsiders do not even learn that nothing is accepted.
        get("/teams/{slug}/designs/1/text", Read, "missing not-accepted-yet", |ids| ids.slug.clone()),
        get("/teams/{slug}/designs/2/gate", Read, "shows current", |ids| ids.slug.clone()),
        post("/teams/{slug}/designs/2/state", Write, "invalid successor", |ids| {
            (ids.slug.clone(), json!({ "state": "superseded", "reason": "Kestrels." }))
        }),
        post("/teams/{slug}/designs/1/review-by", Write, "conflict not-accepted", |ids| (ids.slug.clone(), json!({ "date": null }))),
        get("/teams/{slug}/designs/1/proposals", Read, "shows in_review", |ids| ids.slug.clone()),
        post("/teams/{slug}/designs/2/proposals", Propose, "invalid title", |ids| (ids.slug.clone(), json!({ "title": "" }))),
        get("/teams/{slug}/time-zone", Read, "shows UTC", |ids| ids.slug.clone()),
        post("/teams/{slug}/time-zone", Administer, "invalid time_zone", |ids| (ids.slug.clone(), json!({ "time_zone": "" }))),
        post("/teams/{slug}/pictures", Discuss, "invalid picture", |ids| (ids.slug.clone(), json!({}))),
        get("/pictures/{name}", Read, "done", |ids| ids.picture.clone()),
        get("/proposals/{id}/text", Read, "shows written twice", |ids| ids.proposal.clone()),
        get("/proposals/{id}/gate", Read, "shows approved", |ids| ids.proposal.clone()),
        get("/proposals/{id}/conflicts", Read, "shows items", |ids| ids.proposal.clone()),
        post("/proposals/{id}/conflicts/{conflict}/resolve", Write, "invalid text", |ids| {
            (ids.proposal.clone(), json!({ "resolution": "new", "text": "\0" }))
        }),
        post("/proposals/{id}/close", Write, "invalid reason", |ids| (ids.proposal.clone(), json!({ "reason": "" }))),
        post("/proposals/{id}/reopen", Write, "conflict not-closed", |ids| (ids.proposal.clone(), json!({}))),
        post("/proposals/{id}/revisions", Write, "invalid reviewers", |ids| {
            (ids.proposal.clone(), json!({ "reviewers": ["nobody@example.org"] }))
        }),
        post("/proposals/{id}/reviews", Discuss, "conflict not-open", |ids| {
            (ids.merged.clone(), json!({ "revision": 1, "verdict": "comment" }))
        }),
        post("/proposals/{id}/reviews", Judge, "conflict not-open", |ids| {
            (ids.merged.clone(), json!({ "revision": 1, "verdict": "approve" }))
        }),
        post("/proposals/{id}/merge", Write, "conflict gate-not-met", |ids| (ids.proposal.clone(), json!({ "revision": 1 }))),
    ]
}

#[sqlx::test(migrator = "db::MIGRATIONS")]
async fn every_rest_operation_follows_the_permission_table(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let mut columns = vec![Column::session(Actor::Anonymous), Column { who: Actor::Admin, credential: Credential::CookieAtRest }];
    for who in [Actor::Outsider, Actor::Viewer, Actor::Commenter, Actor::Editor, Actor::Admin, Actor::Machine] {
        for scope in [Scope::Read, Scope::Draft, Scope::Write] {
            columns.push(Column::token(&fixture, who, scope).await);
        }
    }
    check(&fixture, rows(), &columns).await;
}

#[sqlx::test(migrator = "db::MIGRATIONS")]
async fn a_token_has_no_access_to_another_team_of_its_account(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let both = fixture.person(Actor::Outsider);
    fixture.server.add_member(fixture.team, both, Role::Admin).await;
    let mut columns = Vec::new();
    for scope in [Scope::Read, Scope::Write] {
        columns.push(Column {
            who: Actor::Outsider,
            credential: Credential::Token(fixture.server.create_token(both, fixture.other_team, scope).await, scope),
        });
    }
    check(&fixture, rows(), &columns).await;
}

pub fn get(path: &'static str, need: Requirement, granted: &'static str, named: fn(&FixtureIds) -> String) -> Row {
    Row::new(format!("GET /api/v1{}", route(path)), need, granted, move |ids| TestRequest {
        method: Method::GET,
        path: fill_path(path, &named(ids)),
        body: Body::None,
    })
}

fn post(path: &'static str, need: Requirement, granted: &'static str, sent: fn(&FixtureIds) -> (String, Value)) -> Row {
    Row::new(format!("POST /api/v1{}", route(path)), need, granted, move |ids| {
        let (name, body) = sent(ids);
        TestRequest { method: Method::POST, path: fill_path(path, &name), body: Body::Json(body) }
    })
}

/// Returns the route as registered. The rows fill in one variable and spell out design numbers.
fn route(path: &str) -> String {
    path.replace("/designs/1/", "/designs/{number}/").replace("/designs/2/", "/designs/{number}/")
}

fn fill_path(path: &str, name: &str) -> String {
    format!("/api/v1{}", path.replace("{slug}", name).replace("{id}", name).replace("{name}", name).replace("{conflict}", name))
}
