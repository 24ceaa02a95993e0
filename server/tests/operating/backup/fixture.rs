//! A team at work, and ways to look at a database.

use std::path::{Path, PathBuf};

use db::backup::catalogue;
use model::role::Role;
use model::token::Scope;
use reqwest::Method;
use serde_json::{Value, json};
use sqlx::postgres::PgConnectOptions;
use sqlx::{AssertSqlSafe, ConnectOptions, Connection, PgConnection, PgPool};
use tempfile::TempDir;

use crate::common::{Person, Server, ServerOptions, TestResponse, picture};
use crate::operating::support::{Finished, quorum, run, succeed, url_of};

/// A server with one accepted design and one picture. Ada writes and Bo reviews.
pub struct World {
    pub server: Server,
    pub url: String,
    pub ada: Person,
    pub ada_token: String,
    pub bo_token: String,
    /// The address of the picture.
    pub picture: String,
    pub folder: TempDir,
}

impl World {
    pub async fn new(db: PgPool) -> Self {
        Self::with(db, ServerOptions::default()).await
    }

    pub async fn with(db: PgPool, options: ServerOptions) -> Self {
        let url = url_of(&db);
        let server = Server::start_with(db, options).await;
        let team = server.create_team("payments").await;
        let (ada, bo) = (server.create_member(team, "ada", Role::Editor).await, server.create_member(team, "bo", Role::Editor).await);
        let (ada_token, bo_token) =
            (server.create_token(&ada, team, Scope::Write).await, server.create_token(&bo, team, Scope::Write).await);
        let mut world = Self { server, url, ada, ada_token, bo_token, picture: String::new(), folder: TempDir::new().unwrap() };
        world.accept_design().await;
        world.picture = world.upload(0).await;
        world
    }

    /// Creates a design, and returns its number and its proposal.
    pub async fn create_design(&self, server: &Server) -> (i64, String) {
        let made = post(server, &self.ada_token, "/teams/payments/designs", json!({ "markdown": "# Ledger 💡\n" })).await;
        (made["number"].as_i64().unwrap(), made["proposal"]["id"].as_str().unwrap().into())
    }

    pub async fn approve_and_merge(&self, server: &Server, proposal: &str) {
        let path = |action: &str| format!("/proposals/{proposal}/{action}");
        post(server, &self.ada_token, &path("revisions"), json!({ "reviewers": ["bo@example.org"] })).await;
        post(server, &self.bo_token, &path("reviews"), json!({ "revision": 1, "verdict": "approve", "summary": "Good." })).await;
        post(server, &self.ada_token, &path("merge"), json!({ "revision": 1 })).await;
    }

    pub async fn accept_design(&self) {
        let (_, proposal) = self.create_design(&self.server).await;
        self.approve_and_merge(&self.server, &proposal).await;
    }

    /// Uploads a picture and returns its address.
    pub async fn upload(&self, shade: u8) -> String {
        let request = self.server.browser().request_without_origin(Method::POST, "/api/v1/teams/payments/pictures");
        let response =
            TestResponse::send(request.bearer_auth(&self.ada_token).header("content-type", "image/png").body(picture(shade))).await;
        response.json::<Value>()["address"].as_str().unwrap().into()
    }

    pub async fn get(&self, server: &Server, path: &str) -> TestResponse {
        let request = server.browser().request_without_origin(Method::GET, &format!("/api/v1{path}"));
        TestResponse::send(request.bearer_auth(&self.ada_token)).await
    }

    pub fn file(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    pub async fn back_up(&self) -> PathBuf {
        let file = self.file("backup.tar");
        succeed(quorum(&self.url, &["backup"]).arg(&file)).await;
        file
    }
}

async fn post(server: &Server, token: &str, path: &str, body: Value) -> Value {
    let request = server.browser().request_without_origin(Method::POST, &format!("/api/v1{path}"));
    TestResponse::send(request.bearer_auth(token).json(&body)).await.json()
}

pub async fn restore(url: &str, file: &Path, options: &[&str]) -> Finished {
    run(quorum(url, &["restore"]).args(options).arg(file)).await
}

#[track_caller]
pub fn assert_says(finished: &Finished, code: i32, words: &str) {
    assert!(finished.code == Some(code) && (finished.out.contains(words) || finished.err.contains(words)), "not “{words}”: {finished:?}");
}

pub async fn execute(url: &str, statements: &str) {
    sqlx::raw_sql(AssertSqlSafe(statements)).execute(&mut PgConnection::connect(url).await.unwrap()).await.unwrap();
}

/// Returns the result of a query as text.
pub async fn ask(url: &str, query: &str) -> String {
    let mut db = PgConnection::connect(url).await.unwrap();
    sqlx::query_scalar(AssertSqlSafe(format!("select coalesce(({query})::text, '')"))).fetch_one(&mut db).await.unwrap()
}

pub async fn count_objects(url: &str) -> usize {
    catalogue::list_objects(&mut PgConnection::connect(url).await.unwrap()).await.unwrap().len()
}

/// Creates a role without any privilege but `rights`, and an empty database that it owns. Returns the URL with that role.
pub async fn plain_owner(beside: &PgPool, rights: &str) -> String {
    let (name, url) = (testkit::database::unused_name(), url_of(beside));
    execute(&url, &format!("create role {name} login password 'plain' {rights}")).await;
    execute(&url, &format!("create database {name} owner {name} template template0")).await;
    PgConnectOptions::clone(&beside.connect_options()).username(&name).password("plain").database(&name).to_url_lossy().into()
}

/// Returns the indexes, constraints and triggers, and every row that a restore must leave as it was.
pub async fn describe(url: &str) -> Vec<String> {
    let mut db = PgConnection::connect(url).await.unwrap();
    let mut parts = vec![
        "select indexdef from pg_indexes where schemaname = 'public'".to_owned(),
        "select conname || pg_get_constraintdef(oid) from pg_constraint where connamespace = 'public'::regnamespace".to_owned(),
        "select tgname || tgenabled::text from pg_trigger where not tgisinternal".to_owned(),
    ];
    let changed = "'{next_design, next_proposal, version_floor, revision_floor, backed_up_at, restored_at, restored_from}'::text[]";
    let tables = catalogue::list_tables(&mut db).await.unwrap();
    let kept = "to_jsonb(t) ->> 'action' is distinct from 'restored'";
    parts.extend(
        tables.iter().map(|table| format!("select '{0} ' || (to_jsonb(t) - {changed})::text from {0} as t where {kept}", table.name)),
    );
    sqlx::query_scalar(AssertSqlSafe(format!("{} order by 1", parts.join(" union all ")))).fetch_all(&mut db).await.unwrap()
}

pub type Entries = Vec<(String, Vec<u8>)>;

pub fn unpack(file: &Path) -> Entries {
    let mut archive = tar::Archive::new(std::fs::File::open(file).unwrap());
    let read = |mut entry: tar::Entry<'_, _>| {
        let mut bytes = Vec::new();
        std::io::Read::read_to_end(&mut entry, &mut bytes).unwrap();
        (entry.path().unwrap().to_string_lossy().into_owned(), bytes)
    };
    archive.entries().unwrap().map(Result::unwrap).map(read).collect()
}

pub fn pack(entries: &Entries) -> Vec<u8> {
    let mut archive = tar::Builder::new(Vec::new());
    for (path, bytes) in entries {
        let mut header = tar::Header::new_ustar();
        header.set_size(bytes.len() as u64);
        archive.append_data(&mut header, path, &bytes[..]).unwrap();
    }
    archive.into_inner().unwrap()
}
