//! The fixture of the REST tests: a team and its API clients.

use model::ids::{ProposalId, TeamId};
use model::role::Role;
use model::token::Scope;
use reqwest::{Method, RequestBuilder};
use rooms::{ServerEdit, TextChange};
use serde_json::{Value, json};
use sqlx::PgPool;

use crate::common::{Browser, Person, Server, TestResponse};

/// An API client with a token.
pub struct ApiClient {
    pub person: Person,
    pub token: String,
    browser: Browser,
}

pub struct World {
    pub server: Server,
    pub team: TeamId,
    /// An editor.
    pub ada: ApiClient,
    /// A commenter.
    pub bo: ApiClient,
    /// An editor with a read-only token.
    pub reader: ApiClient,
}

impl World {
    pub async fn new(db: PgPool) -> Self {
        Self::on(Server::start(db).await).await
    }

    pub async fn on(server: Server) -> Self {
        let team = server.create_team("payments").await;
        let ada = ApiClient::new(&server, team, "ada", Role::Editor, Scope::Write).await;
        let bo = ApiClient::new(&server, team, "bo", Role::Commenter, Scope::Write).await;
        let reader = ApiClient::new(&server, team, "cy", Role::Editor, Scope::Read).await;
        Self { server, team, ada, bo, reader }
    }

    /// Creates a design as Ada and returns its number and the id of its first proposal.
    pub async fn create_design(&self, markdown: &str) -> (i64, String) {
        let made: Value = self.ada.post("/teams/payments/designs", json!({ "markdown": markdown })).await.json();
        (made["number"].as_i64().expect("a number"), made["proposal"]["id"].as_str().expect("an id").into())
    }

    /// Replaces the text as Ada does in a browser.
    pub async fn write(&self, proposal: &str, text: &str) {
        let edit = ServerEdit { account: Some(self.ada.person.account), cause: None, change: TextChange::Text(text.into()) };
        let proposal: ProposalId = proposal.parse().expect("an id");
        self.server.service.rooms().edit(proposal, edit).await.expect("written");
    }

    /// Returns another token of Ada's.
    pub async fn ada_with(&self, scope: Scope) -> ApiClient {
        let token = self.server.create_token(&self.ada.person, self.team, scope).await;
        ApiClient { person: self.ada.person.clone(), token, browser: self.server.browser() }
    }

    /// Returns a new admin, with the scope that may import accepted designs.
    pub async fn admin(&self) -> ApiClient {
        ApiClient::new(&self.server, self.team, "root", Role::Admin, Scope::Admin).await
    }

    /// Reads from below the team's designs, such as `12/gate`.
    pub async fn design(&self, path: &str) -> Value {
        let answer = self.reader.get(&format!("/teams/payments/designs/{path}")).await;
        answer.assert_ok();
        answer.json()
    }

    /// Returns the id of a design's newest proposal.
    pub async fn newest(&self, design: i64) -> String {
        self.design(&format!("{design}/proposals")).await["items"][0]["id"].as_str().expect("a proposal").into()
    }

    /// Opens a proposal as Ada, and returns its id.
    pub async fn propose(&self, design: i64) -> String {
        let made = self.ada.post(&format!("/teams/payments/designs/{design}/proposals"), json!({ "title": "A change" })).await;
        made.json::<Value>()["id"].as_str().expect("an id").into()
    }

    /// Uploads a picture as Ada, and gives it to an address in a text.
    pub async fn replace_picture(&self, design: i64, proposal: Option<&str>, address: &str, file: Vec<u8>) -> TestResponse {
        let added: Value = TestResponse::send(self.ada.request(Method::POST, "/teams/payments/pictures").body(file)).await.json();
        let body = json!({ "proposal": proposal, "address": address, "picture": added["address"] });
        self.ada.post(&format!("/teams/payments/designs/{design}/pictures"), body).await
    }

    pub async fn text(&self, proposal: &str) -> String {
        self.reader.get(&format!("/proposals/{proposal}/text")).await.text
    }

    /// Starts a blocking thread as Bo, and returns its id.
    pub async fn object(&self, proposal: &str, quote: &str) -> String {
        let point = json!({ "quote": quote, "body": "Why?", "kind": "blocking" });
        self.bo.post(&format!("/proposals/{proposal}/threads"), point).await.json::<Value>()["id"].as_str().expect("an id").into()
    }

    pub async fn threads(&self, proposal: &str) -> Vec<Value> {
        self.reader.get(&format!("/proposals/{proposal}/threads")).await.json::<Value>()["items"].as_array().expect("threads").clone()
    }

    /// Sends the proposal to Bo for review and returns the revision.
    pub async fn send(&self, proposal: &str) -> i64 {
        let sent: Value =
            self.ada.post(&format!("/proposals/{proposal}/revisions"), json!({ "reviewers": ["bo@example.org"] })).await.json();
        sent["revision"].as_i64().expect("a revision")
    }

    /// Submits Bo's review.
    pub async fn review(&self, proposal: &str, revision: i64, verdict: &str) -> TestResponse {
        let review = json!({ "revision": revision, "verdict": verdict, "summary": "I looked." });
        self.bo.post(&format!("/proposals/{proposal}/reviews"), review).await
    }

    /// Merges as Ada.
    pub async fn merge(&self, proposal: &str, revision: i64) -> TestResponse {
        self.ada.post(&format!("/proposals/{proposal}/merge"), json!({ "revision": revision })).await
    }

    /// Sends, approves and merges a proposal.
    pub async fn approve_and_merge(&self, proposal: &str) {
        let revision = self.send(proposal).await;
        self.review(proposal, revision, "approve").await.assert_ok();
        self.merge(proposal, revision).await.assert_ok();
    }
}

impl ApiClient {
    /// Creates a new member with a token.
    pub async fn new(server: &Server, team: TeamId, name: &str, role: Role, scope: Scope) -> Self {
        let person = server.create_member(team, name, role).await;
        let token = server.create_token(&person, team, scope).await;
        Self { person, token, browser: server.browser() }
    }

    pub fn request(&self, method: Method, path: &str) -> RequestBuilder {
        self.browser.request_without_origin(method, &format!("/api/v1{path}")).bearer_auth(&self.token)
    }

    pub async fn get(&self, path: &str) -> TestResponse {
        TestResponse::send(self.request(Method::GET, path)).await
    }

    pub async fn post(&self, path: &str, body: Value) -> TestResponse {
        TestResponse::send(self.request(Method::POST, path).json(&body)).await
    }
}
