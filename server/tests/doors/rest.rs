//! Permissions of the REST API.

use model::role::Role;
use model::token::Scope;
use reqwest::Method;
use serde_json::{Value, json};
use sqlx::PgPool;

use crate::doors::fixture::Fixture;
use crate::doors::ids::FixtureIds;
use crate::doors::matrix::{Body, Column, Credential, Row, TestRequest, check};
use crate::doors::table::Requirement::{Account, Administer, BeAuthor, Discuss, Forward, Judge, Propose, Read, Vouch, Write};
use crate::doors::table::{Actor, Requirement};

pub fn rows() -> Vec<Row> {
    [main_rows(), team_rows(), text_rows(), thread_rows(), archive_rows(), hook_rows()].into_iter().flatten().collect()
}

fn main_rows() -> Vec<Row> {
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
        get("/proposals/{id}/related", Read, "shows items", |ids| ids.proposal.clone()),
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

fn team_rows() -> Vec<Row> {
    let of_team = |path, granted| get(path, Read, granted, |ids| ids.slug.clone());
    vec![
        get("/home", Account, "shows items", |_| String::new()),
        get("/decisions", Account, "shows items", |_| String::new()),
        of_team("/teams/{slug}/events", "shows proposal.merged"),
        of_team("/teams/{slug}/templates", "shows Decision record"),
        of_team("/teams/{slug}/templates/rfc", "shows Drawbacks"),
        of_team("/teams/{slug}/labels", "shows items"),
        of_team("/teams/{slug}/groups", "shows items"),
        of_team("/teams/{slug}/rules", "shows browser_approvals"),
        of_team("/teams/{slug}/members", "shows ada@example.org"),
        of_team("/teams/{slug}/map", "shows kestrel-store"),
        of_team("/teams/{slug}/designs/1", "shows Kestrel ledger"),
        of_team("/teams/{slug}/designs/1/history", "shows items"),
        of_team("/teams/{slug}/designs/2/decisions", "shows Kestrel cache"),
        of_team("/teams/{slug}/designs/2/decisions/1", "shows Kestrels may forget."),
        of_team("/teams/{slug}/designs/2/standing", "shows Kestrels may forget."),
        post("/teams/{slug}/designs/2/risks/00000000-0000-0000-0000-000000000001/retire", Write, "invalid reason", |ids| {
            (ids.slug.clone(), json!({ "reason": "" }))
        }),
        post("/teams/{slug}/designs/2/decisions/1/corrections", Write, "invalid words", |ids| {
            (ids.slug.clone(), json!({ "earlier": "Kestrels", "words": "" }))
        }),
        post("/teams/{slug}/designs/2/confirmations", Write, "conflict base-moved", |ids| (ids.slug.clone(), json!({ "version": 9 }))),
        post("/threads/{thread}/follow-up", Write, "conflict no-follow-up", |ids| (ids.thread.clone(), json!({}))),
        of_team("/teams/{slug}/designs/2/why", "shows items"),
        of_team("/teams/{slug}/designs/2/follow-ups", "shows items"),
        post("/teams/{slug}/gate", Read, "shows passes", |ids| (ids.slug.clone(), json!({ "texts": { "title": "Fix a typo" } }))),
        post("/teams/{slug}/findings", Read, "shows report", |ids| (ids.slug.clone(), json!({ "markdown": "" }))),
        post("/teams/{slug}/designs/1/title", Write, "invalid title", |ids| (ids.slug.clone(), json!({ "title": "" }))),
        post("/teams/{slug}/designs/1/labels", Write, "invalid labels", |ids| (ids.slug.clone(), json!({ "labels": ["É"] }))),
        post("/teams/{slug}/designs/1/looks", Discuss, "invalid who", |ids| (ids.slug.clone(), json!({ "who": "nobody@example.org" }))),
        post("/teams/{slug}/designs/1/archive", Administer, "done", |ids| (ids.slug.clone(), json!({ "archived": false }))),
    ]
}

fn text_rows() -> Vec<Row> {
    let of_proposal = |path, granted| get(path, Read, granted, |ids| ids.proposal.clone());
    vec![
        of_proposal("/proposals/{id}", "shows Kestrel ledger"),
        of_proposal("/proposals/{id}/findings", "shows kestrel-books"),
        of_proposal("/proposals/{id}/candidates", "shows ada@example.org"),
        of_proposal("/proposals/{id}/questions", "shows items"),
        of_proposal("/proposals/{id}/reviews", "shows About kestrels."),
        Row::new("GET /api/v1/proposals/{id}/comparison", Read, "shows written twice", |ids| TestRequest {
            method: Method::GET,
            path: format!("/api/v1/proposals/{}/comparison?from=accepted&to=live", ids.proposal),
            body: Body::None,
        }),
        Row::new("PUT /api/v1/proposals/{id}/text", Write, "status 412 text-changed", |ids| TestRequest {
            method: Method::PUT,
            path: format!("/api/v1/proposals/{}/text", ids.proposal),
            body: Body::Markdown("# Mine\n"),
        }),
        send(Method::PATCH, "/proposals/{id}/text", Write, "conflict quote-not-found", |ids| {
            (ids.proposal.clone(), json!({ "edits": [{ "old": "falcon", "new": "" }] }))
        }),
        post("/proposals/{id}/text/merge", Write, "done", |ids| (ids.proposal.clone(), json!({ "base": "", "text": "" }))),
        post("/proposals/{id}/hold", Write, "done", |ids| (ids.proposal.clone(), json!({ "held": false }))),
        post("/proposals/{id}/answers", Write, "conflict not-open", |ids| {
            (ids.merged.clone(), json!({ "question": "Q101", "choice": "met", "reason": "Kestrels." }))
        }),
        post("/proposals/{id}/reviews/carry", Judge, "conflict nothing-to-carry", |ids| (ids.proposal.clone(), json!({ "revision": 1 }))),
        post("/reviews/{review}/withdraw", BeAuthor, "done", |ids| (ids.review.clone(), json!({}))),
    ]
}

fn thread_rows() -> Vec<Row> {
    vec![
        get("/proposals/{id}/threads", Read, "shows Why kestrels?", |ids| ids.proposal.clone()),
        post("/proposals/{id}/threads", Discuss, "conflict quote-not-found", |ids| {
            (ids.proposal.clone(), json!({ "quote": "falcon", "body": "Why?" }))
        }),
        post("/proposals/{id}/suggestions", Discuss, "conflict quote-not-found", |ids| {
            (ids.proposal.clone(), json!({ "old": "falcon", "new": "hawk" }))
        }),
        post("/threads/{thread}/comments", Discuss, "invalid body", |ids| (ids.thread.clone(), json!({ "body": "" }))),
        post("/threads/{thread}/comments", Write, "invalid body", |ids| (ids.thread.clone(), json!({ "outcome": "wont_do" }))),
        post("/proposals/{id}/points", Discuss, "invalid points", |ids| (ids.proposal.clone(), json!({ "points": [] }))),
        send(Method::DELETE, "/threads/{thread}", BeAuthor, "done", |ids| (ids.thread.clone(), json!({}))),
        send(Method::DELETE, "/comments/{comment}", BeAuthor, "done", |ids| (ids.comment.clone(), json!({}))),
        post("/threads/{thread}/comments", Judge, "invalid body", |ids| (ids.thread.clone(), json!({ "outcome": "disagree" }))),
        send(Method::DELETE, "/threads/{thread}/disagreement", Judge, "conflict no-disagreement", |ids| (ids.thread.clone(), json!({}))),
        post("/threads/{thread}/resolve", Judge, "done", |ids| (ids.thread.clone(), json!({ "resolved": false }))),
        post("/threads/{thread}/accept", Write, "conflict no-suggestion", |ids| (ids.thread.clone(), json!({ "edition": 1 }))),
        post("/threads/{thread}/reject", Write, "conflict no-suggestion", |ids| (ids.thread.clone(), json!({ "edition": 1 }))),
        send(Method::PATCH, "/comments/{comment}", BeAuthor, "done", |ids| (ids.comment.clone(), json!({ "body": "Not mine." }))),
    ]
}

fn archive_rows() -> Vec<Row> {
    vec![
        get("/teams/{slug}/archive", Read, "shows Kestrel cache", |ids| ids.slug.clone()),
        get("/teams/{slug}/archive/files", Read, "shows It forgets.", |ids| ids.slug.clone()),
        Row::new("GET /api/v1/teams/{slug}/archive/named", Read, "shows number", |ids| TestRequest {
            method: Method::GET,
            path: format!("/api/v1/teams/{}/archive/named?name=D-3", ids.slug),
            body: Body::None,
        }),
        get("/proposals/{id}/pictures", Read, "shows pictures", |ids| ids.proposal.clone()),
        post("/teams/{slug}/archive/designs", Propose, "invalid path", |ids| (ids.slug.clone(), file("proposed"))),
        post("/teams/{slug}/archive/designs", Vouch, "invalid path", |ids| (ids.slug.clone(), file("accepted"))),
        post("/teams/{slug}/archive/files", Vouch, "invalid path", |ids| {
            (ids.slug.clone(), json!({ "path": "", "text": "", "fingerprint": "" }))
        }),
        post("/teams/{slug}/archive/attachments", Vouch, "invalid path", |ids| {
            (ids.slug.clone(), json!({ "parent": "", "address": "", "path": "", "content": "" }))
        }),
        get("/teams/{slug}/archive/designs", Vouch, "shows items", |ids| ids.slug.clone()),
        post("/teams/{slug}/designs/2/corrections", Vouch, "conflict not-imported", |ids| (ids.slug.clone(), json!({}))),
        Row::new("DELETE /api/v1/teams/{slug}/archive/attachments/{attachment}", Vouch, "hidden", |ids| TestRequest {
            method: Method::DELETE,
            path: format!("/api/v1/teams/{}/archive/attachments/{}", ids.slug, ids.unknown),
            body: Body::Json(json!({})),
        }),
        post("/teams/{slug}/designs/2/file", Forward, "conflict no-file", |ids| {
            (ids.slug.clone(), json!({ "text": "", "fingerprint": "" }))
        }),
        post("/teams/{slug}/designs/2/path", Forward, "invalid path", |ids| (ids.slug.clone(), json!({ "path": "" }))),
        get("/teams/{slug}/designs/2/exchanges", Read, "shows items", |ids| ids.slug.clone()),
        post("/teams/{slug}/designs/2/exchanges", Propose, "invalid paths", |ids| (ids.slug.clone(), json!({ "paths": [] }))),
        post("/teams/{slug}/designs/2/unlink", Forward, "invalid paths", |ids| (ids.slug.clone(), json!({ "paths": [] }))),
        post("/teams/{slug}/designs/2/file/status", Forward, "conflict not-superseded", |ids| (ids.slug.clone(), json!({}))),
        post("/teams/{slug}/archive/choices", Forward, "invalid folder", |ids| (ids.slug.clone(), json!({ "folder": ".." }))),
        post("/proposals/{id}/title", Write, "invalid title", |ids| (ids.proposal.clone(), json!({ "title": "" }))),
        post("/teams/{slug}/designs/2/pictures", Propose, "invalid picture", |ids| {
            (ids.slug.clone(), json!({ "address": "", "picture": "" }))
        }),
    ]
}

/// The hook is one whose secrets no key opens, so nothing is ever sent.
fn hook_rows() -> Vec<Row> {
    let of_hook = |method: Method, end: &'static str, granted, body: Value| {
        let route = format!("/api/v1/teams/{{slug}}/hooks/{{connection}}{end}");
        Row::new(format!("{method} {route}"), Vouch, granted, move |ids| {
            let hook = if method == Method::DELETE { &ids.unknown } else { &ids.connection };
            let path = route.replace("{slug}", &ids.slug).replace("{connection}", hook).replace("{delivery}", &ids.unknown);
            TestRequest { method: method.clone(), path, body: Body::Json(body.clone()) }
        })
    };
    vec![
        get("/teams/{slug}/hooks", Vouch, "shows Team payments hook", |ids| ids.slug.clone()),
        post("/teams/{slug}/hooks", Vouch, "invalid url", |ids| (ids.slug.clone(), json!({ "url": "" }))),
        of_hook(Method::DELETE, "", "hidden", json!({})),
        of_hook(Method::PATCH, "", "conflict no-key", json!({ "token": "t" })),
        of_hook(Method::POST, "/switch", "done", json!({ "on": false })),
        of_hook(Method::POST, "/rename", "done", json!({ "name": "Wiki" })),
        of_hook(Method::POST, "/take-over", "done", json!({})),
        of_hook(Method::POST, "/renew", "conflict no-key", json!({})),
        of_hook(Method::POST, "/token", "conflict no-key", json!({ "token": "t" })),
        of_hook(Method::POST, "/test", "conflict no-key", json!({})),
        of_hook(Method::GET, "/deliveries", "shows items", json!({})),
        of_hook(Method::POST, "/deliveries/{delivery}/send-again", "hidden", json!({})),
    ]
}

fn file(state: &str) -> Value {
    json!({ "path": "", "text": "", "fingerprint": "", "title": "", "state": state })
}

/// Returns a token of every scope that each role can have.
pub async fn token_columns(fixture: &Fixture) -> Vec<Column> {
    let mut columns = Vec::new();
    for who in [Actor::Outsider, Actor::Viewer, Actor::Commenter, Actor::Editor, Actor::Admin, Actor::Machine] {
        for scope in Scope::ALL.into_iter().filter(|scope| *scope != Scope::Admin || matches!(who, Actor::Outsider | Actor::Admin)) {
            columns.push(Column::token(fixture, who, scope).await);
        }
    }
    columns
}

#[testkit::test(slow)]
async fn every_rest_operation_follows_the_permission_table(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let mut columns = vec![Column::session(Actor::Anonymous), Column { who: Actor::Admin, credential: Credential::CookieAtRest }];
    columns.extend(token_columns(&fixture).await);
    check(&fixture, rows(), &columns).await;
}

#[testkit::test(slow)]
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
    send(Method::POST, path, need, granted, sent)
}

fn send(method: Method, path: &'static str, need: Requirement, granted: &'static str, sent: fn(&FixtureIds) -> (String, Value)) -> Row {
    Row::new(format!("{method} /api/v1{}", route(path)), need, granted, move |ids| {
        let (name, body) = sent(ids);
        TestRequest { method: method.clone(), path: fill_path(path, &name), body: Body::Json(body) }
    })
}

/// Returns the route as registered. The rows fill in one variable and spell out design numbers.
fn route(path: &str) -> String {
    path.replace("/designs/1", "/designs/{number}")
        .replace("/designs/2", "/designs/{number}")
        .replace("/templates/rfc", "/templates/{template}")
        .replace("/risks/00000000-0000-0000-0000-000000000001", "/risks/{risk}")
        .replace("/decisions/1", "/decisions/{version}")
}

fn fill_path(path: &str, name: &str) -> String {
    let parts: Vec<&str> = path.split('/').map(|part| if part.starts_with('{') { name } else { part }).collect();
    format!("/api/v1{}", parts.join("/"))
}
