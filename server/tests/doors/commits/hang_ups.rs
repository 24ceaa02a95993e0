//! A caller hangs up or gets no answer while a write waits for the database.

use std::time::Duration;

use serde_json::{Value, json};
use sqlx::PgPool;
use testkit::world::{TEXT, block_writes, wait_for_blocked_queries};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

use super::writes::{Scene, Write};
use crate::common::{ServerOptions, TestResponse};

/// Sends a write, and hangs up while the write waits for the log. Returns once the server has nothing left to do.
async fn hang_up(scene: &Scene, write: &Write) {
    let (world, host, body) = (&scene.world, scene.server.url.trim_start_matches("http://"), write.body.to_string());
    let (Write { method, path, credential: (header, credential), .. }, length) = (write, body.len());
    let request = format!(
        "{method} {path} HTTP/1.1\r\nhost: {host}\r\norigin: http://{host}\r\n{header}: {credential}\r\ncontent-type: application/json\r\n\
         accept: application/json, text/event-stream\r\nmcp-protocol-version: 2025-11-25\r\ncontent-length: {length}\r\n\r\n{body}"
    );
    let blocker = block_writes(world, "updates").await;
    let mut connection = TcpStream::connect(host).await.unwrap();
    connection.write_all(request.as_bytes()).await.unwrap();
    wait_for_blocked_queries(&world.db, 1).await;
    connection.shutdown().await.unwrap();
    assert_eq!(connection.read(&mut [0]).await.unwrap_or_default(), 0, "the server has dropped the connection without an answer");
    assert!(!world.service.tasks().is_empty(), "a shutdown would wait for the request");
    blocker.rollback().await.unwrap();
    scene.settle().await;
}

#[testkit::test]
async fn a_pages_write_ends_after_its_tab_is_closed(db: PgPool) {
    let scene = Scene::new(db).await;
    let write = scene.take_theirs().await;
    hang_up(&scene, &write).await;
    assert!(write.is_done(&scene.world).await);
}

#[testkit::test]
async fn a_programs_write_ends_after_a_hang_up_and_its_retry_changes_nothing(db: PgPool) {
    let scene = Scene::new(db).await;
    let write = scene.edit_by_token().await;
    hang_up(&scene, &write).await;
    assert!(write.is_done(&scene.world).await);
    TestResponse::send(write.request(&scene.server.url)).await.assert_ok();
    assert!(write.is_done(&scene.world).await);

    // Once the result is gone, the same edit is a new edit.
    scene.world.write(&scene.world.ada, write.proposal, TEXT).await;
    TestResponse::send(write.request(&scene.server.url)).await.assert_ok();
    assert!(write.is_done(&scene.world).await);
}

#[testkit::test]
async fn a_tools_write_ends_after_a_hang_up(db: PgPool) {
    let scene = Scene::new(db).await;
    let mut write = scene.accept_by_agent().await;
    let arguments = json!({ "thread": write.path.split('/').nth(4), "accept": 1 });
    write.body = json!({ "jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": { "name": "answer", "arguments": arguments } });
    write.path = "/mcp".into();
    hang_up(&scene, &write).await;
    assert!(write.is_done(&scene.world).await);
}

#[testkit::test]
async fn an_edit_that_waits_in_a_degraded_process_is_never_said_to_have_changed_nothing(db: PgPool) {
    let scene = Scene::with(db, ServerOptions { slow_commit: Some(Duration::from_secs(3)), ..ServerOptions::default() }).await;
    let (write, other, world) = (scene.edit_by_token().await, scene.world.draft_proposal().await, &scene.world);
    let blocker = block_writes(world, "updates").await;
    let typing = async {
        wait_for_blocked_queries(&world.db, 1).await;
        let edit = rooms::ServerEdit { account: None, cause: None, change: rooms::TextChange::Text("Other.".into()) };
        world.service.rooms().edit(other, edit).await
    };
    let (answer, _) = tokio::join!(TestResponse::send(write.request(&scene.server.url)), typing);
    let problem: Value = serde_json::from_str(&answer.text).unwrap();
    assert!(answer.status == 503 && problem["detail"].as_str().unwrap().contains("may or may not be saved"), "{problem}");
    blocker.rollback().await.unwrap();
    while TestResponse::send(write.request(&scene.server.url)).await.status == 503 {
        tokio::task::yield_now().await;
    }
    assert!(write.is_done(world).await);
}
