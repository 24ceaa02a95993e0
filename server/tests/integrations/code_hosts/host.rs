//! A code host on loopback: it sends events and takes statuses as the products' own descriptions say.

use api::designs::{ChangeDesignState, GetDesign};
use api::integrations::AddConnection;
use api::proposals::MergeProposal;
use data_encoding::HEXLOWER;
use model::design::{DesignPage, DesignState};
use model::ids::ConnectionId;
use model::integration::ConnectionKind::{self, Gitlab};
use ring::hmac;
use serde_json::{Value, json};
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;

use crate::common::TestResponse;
use crate::integrations::fixture::{Answer, Fixture, Received, Receiver, SLUG, new_connection};

pub const TOKEN: &str = "host-token";
pub const COMMIT: &str = "6dcb09b5b57875f334f61aebed695e2e4193db5e";
pub const NEXT_COMMIT: &str = "da1560886d4f094c3e6c9ef40349f7d38b5d27d7";

pub struct Host<'a> {
    pub fixture: &'a Fixture,
    pub kind: ConnectionKind,
    pub api: Receiver,
    pub id: ConnectionId,
    pub secret: String,
}

impl<'a> Host<'a> {
    pub async fn connect(fixture: &'a Fixture, kind: ConnectionKind, requires_design: bool) -> Self {
        let api = Receiver::answering(answer).await;
        let add = AddConnection { token: TOKEN.into(), requires_design, ..new_connection(kind, &format!("{}/acme/ledger/", api.url)) };
        let new = fixture.service.call(&fixture.di, add).await.expect("a connection");
        Self { fixture, kind, api, id: new.connection.id, secret: new.secret.expect("a secret") }
    }

    /// Returns an event about an open pull request of `acme/ledger`.
    pub fn event(&self, number: i64, title: &str, commit: &str) -> Value {
        self.event_at(self.now(), number, title, commit)
    }

    /// Returns the time in whole seconds, as the hosts write it.
    pub fn now(&self) -> OffsetDateTime {
        self.fixture.service.clock().now().replace_nanosecond(0).unwrap()
    }

    pub fn event_at(&self, now: OffsetDateTime, number: i64, title: &str, commit: &str) -> Value {
        if self.kind == Gitlab {
            let merge = json!({
                "id": 900 + number, "iid": number, "title": title, "description": null, "state": "opened", "action": "update",
                "source_branch": "ledger", "source_project_id": 14, "target_project_id": 14, "last_commit": { "id": commit },
                "updated_at": now.format(&Rfc3339).unwrap().replace('T', " ").replace('Z', " UTC"),
                "url": format!("https://git.example.org/acme/ledger/-/merge_requests/{number}"),
            });
            return json!({ "object_kind": "merge_request", "project": { "id": 14, "path_with_namespace": "acme/ledger" }, "object_attributes": merge });
        }
        let pull = json!({
            "id": 900 + number, "number": number, "title": title, "body": null, "state": "open", "merged": false,
            "head": { "sha": commit, "ref": "ledger", "label": "ledger" }, "updated_at": now.format(&Rfc3339).unwrap(),
            "html_url": format!("https://git.example.org/acme/ledger/pull/{number}"),
        });
        json!({ "action": "edited", "repository": { "full_name": "acme/ledger" }, "pull_request": pull })
    }

    pub async fn post(&self, headers: &[(&str, &str)], body: &str) -> TestResponse {
        let request = self.fixture.server.browser().request_without_origin(http::Method::POST, &format!("/hooks/{}", self.id));
        TestResponse::send(headers.iter().fold(request, |request, (name, value)| request.header(*name, *value)).body(body.to_owned())).await
    }

    pub async fn send_with(&self, secret: &str, event: &Value) -> TestResponse {
        let body = event.to_string();
        if self.kind == Gitlab {
            return self.post(&[("x-gitlab-token", secret)], &body).await;
        }
        self.post(&[("x-github-event", "pull_request"), ("x-hub-signature-256", &signature(secret, &body))], &body).await
    }

    pub async fn send(&self, event: &Value) {
        self.send_with(&self.secret, event).await.assert_ok();
    }

    /// Reports a pull request, and returns the statuses that follow.
    pub async fn report(&self, number: i64, title: &str, commit: &str) -> Vec<String> {
        self.send(&self.event(number, title, commit)).await;
        self.statuses().await
    }

    /// Lets the server work, and returns the new statuses as "state: description".
    pub async fn statuses(&self) -> Vec<String> {
        self.fixture.deliver().await;
        self.fixture.deliver().await;
        let said = |status: Value| format!("{}: {}", status["state"].as_str().unwrap(), status["description"].as_str().unwrap());
        self.api.take().iter().filter(|request| request.method == "POST").map(|request| said(request.json())).collect()
    }
}

pub fn signature(secret: &str, body: &str) -> String {
    format!("sha256={}", HEXLOWER.encode(hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, secret.as_bytes()), body.as_bytes()).as_ref()))
}

/// Answers as GitHub Enterprise, Gitea or GitLab, by the path.
pub fn answer(request: &Received) -> Answer {
    let scheme = if request.path.starts_with("/api/v1") { "token" } else { "Bearer" };
    if request.header("authorization") != format!("{scheme} {TOKEN}") {
        return Answer::json(401, json!({ "message": "Bad credentials" }));
    }
    let allowed = match (request.method.as_str(), request.path.rsplit_once('/').unwrap()) {
        ("GET", ("/api/v3", "user")) => return Answer::json(200, json!({ "login": "octocat" })),
        ("GET", ("/api/v1/repos", "search?limit=1")) => return Answer::json(200, json!({ "ok": true, "data": [] })),
        ("GET", ("/api/v4/personal_access_tokens", "self")) => return Answer::json(200, json!({ "scopes": ["api"] })),
        ("GET", ("/api/v4/projects/14/merge_requests", "7")) => {
            return Answer::json(200, json!({ "id": 907, "source_branch": "ledger", "head_pipeline": { "id": 30, "sha": COMMIT } }));
        }
        ("POST", ("/api/v3/repos/acme/ledger/statuses" | "/api/v1/repos/acme/ledger/statuses", _)) => ["success", "failure"],
        ("POST", ("/api/v4/projects/14/statuses", _)) => ["success", "failed"],
        _ => return Answer::json(404, json!({ "message": "Not Found" })),
    };
    let status = request.json();
    if !allowed.contains(&status["state"].as_str().unwrap()) || status["description"].as_str().unwrap().chars().count() > 140 {
        return Answer::json(422, json!({ "message": "Validation Failed" }));
    }
    Answer::json(201, status)
}

/// Creates the next design and merges its proposal.
pub async fn accept_design(f: &Fixture) {
    f.service.call(&f.ada, MergeProposal::new(f.approved_proposal().await, 1)).await.expect("a merge");
}

pub async fn change_state(f: &Fixture, number: i32, state: DesignState, successor: Option<i32>) {
    let change = ChangeDesignState { team: SLUG.into(), number, state, successor, reason: "One is enough.".into() };
    f.service.call(&f.di, change).await.expect("a new state");
}

pub async fn design(f: &Fixture, number: i32) -> DesignPage {
    f.service.call(&f.di, GetDesign { team: SLUG.into(), number }).await.expect("a design")
}
