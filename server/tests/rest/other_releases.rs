//! The client against a server of another release: it refuses an older one, and understands a newer one.

use std::sync::{Arc, Mutex};

use api::rest::LEVEL_HEADER;
use axum::Router;
use axum::body::Bytes;
use axum::http::{HeaderMap, Method, StatusCode, Uri};
use serde_json::{Value, json};
use sqlx::PgPool;
use tokio::net::TcpListener;

use crate::common::TestResponse;
use crate::rest::fixture::World;
use crate::rest::laptop::Laptop;

const TEXT: &str = "# Idempotency keys\n\nEvery payment carries an idempotency key.\n";

/// The server behind a proxy that alters its responses.
struct OtherRelease {
    address: String,
    methods: Arc<Mutex<Vec<Method>>>,
    laptop: Laptop,
}

impl OtherRelease {
    async fn start(world: &World, alter: fn(&mut TestResponse)) -> Self {
        let (browser, token) = (world.server.browser(), world.ada.token.clone());
        let methods = Arc::new(Mutex::new(Vec::new()));
        let seen = Arc::clone(&methods);
        let forward = move |method: Method, address: Uri, body: Bytes| {
            seen.lock().unwrap().push(method.clone());
            let request = browser.request_without_origin(method, &address.to_string()).bearer_auth(&token);
            async move {
                let mut response = TestResponse::send(request.header("content-type", "application/json").body(body)).await;
                alter(&mut response);
                let kept = response.headers.iter().filter(|(name, _)| [LEVEL_HEADER, "content-type"].contains(&name.as_str()));
                let headers: HeaderMap = kept.map(|(name, value)| (name.clone(), value.clone())).collect();
                (StatusCode::from_u16(response.status).unwrap(), headers, response.text)
            }
        };
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = format!("http://{}", listener.local_addr().unwrap());
        tokio::spawn(async move { axum::serve(listener, Router::new().fallback(forward)).await });
        Self { address, methods, laptop: Laptop::new(world).await }
    }

    async fn run(&self, code: i32, command: &[&str]) -> String {
        self.laptop.run(code, &[command, &["--server", &self.address, "--token", "any"]].concat()).await
    }

    /// Returns the methods of the requests since the last call.
    fn take_methods(&self) -> Vec<Method> {
        std::mem::take(&mut self.methods.lock().unwrap())
    }
}

#[testkit::test(slow)]
async fn an_older_server_is_refused_after_one_read(db: PgPool) {
    let world = World::new(db).await;
    let (_, proposal) = world.create_design(TEXT).await;
    world.approve_and_merge(&proposal).await;
    let older = OtherRelease::start(&world, |response| drop(response.headers.remove(LEVEL_HEADER))).await;
    older.laptop.write("adr/0002-secret.md", "# Secret\n");
    older.laptop.write("pull-request.txt", "Implements D-1");
    let commands: [&[&str]; 7] = [
        &["new", "Secret", "--restricted", "--team", "payments"],
        &["push", "adr/0002-secret.md", "--restricted"],
        &["import", "payments", "adr", "--restricted", "--yes"],
        &["gate", "payments/D-1@v1"],
        &["gate", "payments", "--named-in", "pull-request.txt"],
        &["search", "idempotency"],
        &["decision", "payments/D-9"],
    ];
    for command in commands {
        let printed = older.run(2, &[command, &["--json"]].concat()).await;
        assert!(printed.contains("server-too-old") && printed.contains("This server is too old"), "{command:?}: {printed}");
        assert_eq!(older.take_methods(), [Method::GET], "{command:?}");
    }
}

#[testkit::test(slow)]
async fn the_level_costs_a_request_only_before_a_first_write(db: PgPool) {
    let world = World::new(db).await;
    let same = OtherRelease::start(&world, |_| {}).await;
    same.run(0, &["new", "Ledger", "--team", "payments"]).await;
    assert_eq!(same.take_methods(), [Method::GET, Method::POST]);
    same.run(0, &["comment", "payments/D-1/P-1", "Why?"]).await;
    assert_eq!(same.take_methods(), [Method::GET, Method::POST], "finding the proposal shows the level");
    same.run(1, &["gate", "payments/D-1"]).await;
    assert_eq!(same.take_methods(), [Method::GET]);
}

/// Adds a field to every object, and replaces each word of an enum.
fn add_novelties(value: &mut Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(add_novelties),
        Value::Object(fields) => {
            fields.values_mut().for_each(add_novelties);
            for name in ["state", "status", "kind", "step", "section", "verdict", "name", "cover", "label"] {
                fields.entry(name).and_modify(|word| *word = json!("new_word"));
            }
            fields.insert("new_field".into(), json!(1));
        }
        _ => {}
    }
}

#[testkit::test(slow)]
async fn the_fields_and_words_of_a_newer_server_fail_no_command(db: PgPool) {
    let world = World::new(db).await;
    let (_, proposal) = world.create_design(TEXT).await;
    let revision = world.send(&proposal).await;
    world.object(&proposal, "Every payment").await;
    world.review(&proposal, revision, "request_changes").await;
    let newer = OtherRelease::start(&world, |response| {
        response.headers.insert(LEVEL_HEADER, (api::rest::LEVEL + 1).into());
        if let Ok(mut body) = serde_json::from_str(&response.text) {
            add_novelties(&mut body);
            response.text = body.to_string();
        }
    })
    .await;
    let commands: [(i32, &[&str]); 7] = [
        (0, &["status"]),
        (0, &["status", "D-1/P-1"]),
        (0, &["threads", "D-1/P-1"]),
        (0, &["decision", "D-1"]),
        (0, &["search", "idempotency"]),
        (0, &["reviewers", "D-1/P-1"]),
        (1, &["gate", "payments/D-1"]),
    ];
    for (code, command) in commands {
        let printed = newer.run(code, &[command, &["--json"]].concat()).await;
        assert!(printed.contains("new_word") && printed.contains("new_field"), "{command:?}: {printed}");
    }
}
