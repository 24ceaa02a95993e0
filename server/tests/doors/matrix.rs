//! Runs each row of the permission matrix as every kind of caller and classifies the responses.

use model::error::AppError;
use model::token::Scope;
use reqwest::Method;
use serde_json::Value;
use testkit::commits::Commits;

use crate::common::{Browser, TestResponse};
use crate::doors::commits::check_commits;
use crate::doors::fixture::Fixture;
use crate::doors::ids::FixtureIds;
use crate::doors::table::{Access, Actor, Requirement};

/// Words that appear in all of the team's data and must never reach an outsider.
pub const SECRETS: [&str; 2] = ["kestrel", "team payments"];

pub struct TestRequest {
    pub method: Method,
    pub path: String,
    pub body: Body,
}

pub enum Body {
    None,
    Form(Vec<(&'static str, String)>),
    Json(Value),
    /// A text to put in place of one that nobody has.
    Markdown(&'static str),
}

/// An endpoint, the permission it needs, and a request that is harmless or fails on the data's state once access is granted.
pub struct Row {
    /// The route as registered, prefixed with its method for REST.
    pub endpoint: String,
    pub need: Requirement,
    /// The expected outcome for a permitted caller, as [`classify`] names it. `shows …` means success with that text in the body.
    granted: &'static str,
    /// Permitted callers who get a different outcome.
    exceptions: Vec<(Actor, &'static str)>,
    build_request: Box<dyn Fn(&FixtureIds) -> TestRequest>,
}

/// A caller and how they authenticate.
pub struct Column {
    pub who: Actor,
    pub credential: Credential,
}

pub enum Credential {
    /// A browser's session cookie.
    Session,
    /// An API token.
    Token(String, Scope),
    /// A session cookie sent to the REST API, which does not accept cookies.
    CookieAtRest,
    /// A company session whose proof is too old.
    OldProof,
    /// A personal token, while passwords are off and its account has no recent company sign-in.
    SleepingToken(String),
    /// A browser in which a guest has typed their code.
    GuestPass(Browser),
}

impl Row {
    pub fn new(
        endpoint: impl Into<String>,
        need: Requirement,
        granted: &'static str,
        ask: impl Fn(&FixtureIds) -> TestRequest + 'static,
    ) -> Self {
        Self { endpoint: endpoint.into(), need, granted, exceptions: Vec::new(), build_request: Box::new(ask) }
    }

    /// Sets a different expected outcome for one caller.
    pub fn except(mut self, who: Actor, granted: &'static str) -> Self {
        self.exceptions.push((who, granted));
        self
    }

    pub fn path(&self, ids: &FixtureIds) -> String {
        (self.build_request)(ids).path
    }

    /// Returns the request's address and body as one text, with `&` after each field of a form.
    pub fn request_text(&self, ids: &FixtureIds) -> String {
        let TestRequest { path, body, .. } = (self.build_request)(ids);
        match body {
            Body::None | Body::Markdown(_) => path,
            Body::Form(fields) => fields.iter().fold(path + " ", |text, (name, value)| text + name + "=" + value + "&"),
            Body::Json(value) => format!("{path} {value}"),
        }
    }

    fn granted(&self, who: Actor) -> &'static str {
        self.exceptions.iter().find(|(one, _)| *one == who).map_or(self.granted, |(_, granted)| granted)
    }
}

impl Column {
    pub fn session(who: Actor) -> Self {
        Self { who, credential: Credential::Session }
    }

    pub async fn token(fixture: &Fixture, who: Actor, scope: Scope) -> Self {
        Self { who, credential: Credential::Token(fixture.token(who, scope).await, scope) }
    }

    pub fn access(&self, need: Requirement) -> Access {
        match &self.credential {
            Credential::Session => need.access_for(self.who),
            Credential::Token(_, scope) => need.access_for_token(self.who, *scope),
            Credential::CookieAtRest | Credential::OldProof | Credential::SleepingToken(_) | Credential::GuestPass(_) => {
                need.access_for(Actor::Anonymous)
            }
        }
    }

    pub fn name(&self) -> String {
        match &self.credential {
            Credential::Session => format!("{:?}", self.who),
            Credential::Token(_, scope) => format!("{:?}'s program that may {}", self.who, scope.as_str()),
            Credential::CookieAtRest => format!("{:?}'s browser", self.who),
            Credential::OldProof => format!("{:?} with an old proof", self.who),
            Credential::SleepingToken(_) => format!("{:?}'s sleeping token", self.who),
            Credential::GuestPass(_) => "a guest with a pass".into(),
        }
    }

    /// Sends the row's request as this caller.
    pub async fn send(&self, fixture: &Fixture, row: &Row, ids: &FixtureIds) -> TestResponse {
        let TestRequest { method, path, body } = (row.build_request)(ids);
        // Each request gets a new session, so that signing out does not affect later requests.
        let (browser, token) = match &self.credential {
            Credential::Session | Credential::CookieAtRest => (fixture.browser(self.who).await, None),
            Credential::OldProof => (fixture.browser_with_old_proof().await, None),
            Credential::GuestPass(browser) => (browser.clone(), None),
            Credential::Token(secret, _) | Credential::SleepingToken(secret) => (fixture.server.browser(), Some(secret)),
        };
        let request = match token {
            Some(secret) => browser.request_without_origin(method, &path).bearer_auth(secret),
            // Browsers send this header when navigating. The server does not redirect without it.
            None if method == Method::GET => browser.request(method, &path).header("accept", "text/html,*/*;q=0.8"),
            None => browser.request(method, &path),
        };
        TestResponse::send(match body {
            Body::None => request,
            Body::Form(fields) => request.form(&fields),
            Body::Json(value) => request.json(&value),
            Body::Markdown(text) => request.header("content-type", "text/markdown").header("if-match", "\"none\"").body(text),
        })
        .await
    }
}

/// Runs every row as every caller, and fails with a list of the cells that differ from the table or commit more than once.
pub async fn check(fixture: &Fixture, rows: Vec<Row>, columns: &[Column]) {
    let (mut wrong, mut commits) = (Vec::new(), Commits::watch(&fixture.server.db).await);
    // Copying the tables takes longer than most requests, so a copy is used again until a request is granted.
    let mut unchanged = None;
    for row in &rows {
        // Refused callers go first, so that a missing check shows up as a success and not as "already done".
        let (granted, refused): (Vec<_>, Vec<_>) = columns.iter().partition(|column| column.access(row.need) == Access::Granted);
        if !refused.is_empty() {
            let before = if let Some(tables) = unchanged.take() { tables } else { fixture.dump_tables().await };
            for column in refused {
                wrong.extend(check_refused(fixture, row, column).await);
            }
            let after = fixture.dump_tables().await;
            let changed = before.iter().zip(&after).filter(|(a, b)| a != b);
            wrong.extend(changed.map(|(a, _)| format!("{}: a refusal changed {}", row.endpoint, a.0)));
            unchanged = Some(after);
        }
        for column in granted {
            unchanged = None;
            commits.take().await;
            wrong.extend(check_granted(fixture, row, column).await);
            wrong.extend(check_commits(&row.endpoint, &commits.take().await));
            if row.endpoint.starts_with("/rpc/teams/") {
                fixture.restore().await;
            }
        }
    }
    commits.stop().await;
    assert!(wrong.is_empty(), "{} cells are not as the table says:\n{}", wrong.len(), wrong.join("\n"));
}

/// Checks that a caller is refused, and returns the problems found.
async fn check_refused(fixture: &Fixture, row: &Row, column: &Column) -> Vec<String> {
    let access = column.access(row.need);
    let wanted = match access {
        Access::SignedOut => "signed out",
        Access::Forbidden => "forbidden",
        Access::Hidden | Access::Granted => "hidden",
    };
    let ids = fixture.ids(column.who);
    let answer = column.send(fixture, row, ids).await;
    let mut wrong = check_outcome(row, column, &answer, wanted);
    if access != Access::Forbidden {
        let text = answer.text.to_lowercase();
        wrong.extend(SECRETS.iter().filter(|secret| text.contains(**secret)).map(|secret| format!("{}: tells “{secret}”", row.endpoint)));
    }
    if access == Access::Hidden && answer.header("content-type") != "text/html; charset=utf-8" {
        let of_nothing = column.send(fixture, row, &ids.nonexistent()).await;
        if (of_nothing.status, &of_nothing.text) != (answer.status, &answer.text) {
            wrong.push(format!("{} as {}: {} but of nothing {}", row.endpoint, column.name(), answer.text, of_nothing.text));
        }
    }
    wrong
}

/// Checks that a caller is permitted, and returns the problems found.
async fn check_granted(fixture: &Fixture, row: &Row, column: &Column) -> Vec<String> {
    let answer = column.send(fixture, row, fixture.ids(column.who)).await;
    match row.granted(column.who).strip_prefix("shows ") {
        None => check_outcome(row, column, &answer, row.granted(column.who)),
        Some(shown) => {
            let mut wrong = check_outcome(row, column, &answer, "done");
            if !answer.text.contains(shown) {
                wrong.push(format!("{} as {}: does not show “{shown}”", row.endpoint, column.name()));
            }
            wrong
        }
    }
}

fn check_outcome(row: &Row, column: &Column, answer: &TestResponse, wanted: &str) -> Vec<String> {
    let got = classify(answer);
    if got == wanted {
        return Vec::new();
    }
    let text: String = answer.text.chars().take(200).collect();
    vec![format!("{} as {}: {got}, not {wanted}: {text}", row.endpoint, column.name())]
}

/// Classifies a response: `done`, `signed out`, `forbidden`, `hidden` (does not exist or belongs to another team), `missing` (not found
/// among what the caller may see), `invalid` with the field, `conflict` with the code, or `sent to` with the address.
pub fn classify(answer: &TestResponse) -> String {
    let kind = answer.header("content-type");
    let location = answer.header("location");
    match answer.status {
        200..300 => "done".into(),
        302 if location.starts_with("/sign-in?next=") => "signed out".into(),
        302 => format!("sent to {location}"),
        403 if kind.starts_with("text/html") => "forbidden".into(),
        404 if kind.starts_with("text/html") => "hidden".into(),
        _ if kind == "application/problem+json" => classify_problem(answer),
        _ if answer.headers.contains_key("serverfnerror") => classify_error(answer.error()),
        status => format!("status {status}"),
    }
}

fn classify_error(error: AppError) -> String {
    match error {
        AppError::SignedOut => "signed out".into(),
        AppError::Forbidden(_) => "forbidden".into(),
        AppError::NotFound(message) => classify_not_found(&message).into(),
        AppError::Invalid { field, .. } => format!("invalid {field}").trim_end().into(),
        AppError::Conflict { code, .. } => format!("conflict {code}"),
        other => format!("status {}", other.status()),
    }
}

fn classify_problem(answer: &TestResponse) -> String {
    let problem: Value = serde_json::from_str(&answer.text).expect("a problem");
    let text = |name: &str| problem[name].as_str().unwrap_or_default().to_owned();
    match (answer.status, answer.problem_code().as_str()) {
        (401, "signed-out") => "signed out".into(),
        (403, "forbidden") => "forbidden".into(),
        (404, "not-found") => classify_not_found(&text("detail")).into(),
        (404, code) => format!("missing {code}"),
        (409, code) => format!("conflict {code}"),
        (422, "invalid") => format!("invalid {}", text("field")).trim_end().into(),
        (status, code) => format!("status {status} {code}"),
    }
}

/// Distinguishes the single sentence that outsiders get from other not-found messages.
fn classify_not_found(message: &str) -> &'static str {
    if message.starts_with("There is no such ") && message.ends_with(", or you are not a member of its team.") {
        "hidden"
    } else {
        "missing"
    }
}
