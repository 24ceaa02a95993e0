//! Replays generated and recorded editing traces through the real socket, and runs real Yjs providers against it.

use std::io::Read;
use std::path::Path;

use flate2::read::GzDecoder;
use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};
use rooms::Limits;
use serde::Deserialize;
use sqlx::PgPool;
use tokio::process::Command;
use yrs::updates::decoder::Decode;
use yrs::{Doc, Text, Transact, Update};

use crate::rooms::client::{Client, Server, document};
use crate::rooms::support::{World, test_limits};

/// <https://github.com/josephg/editing-traces>; positions are code points.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Trace {
    end_content: String,
    txns: Vec<Step>,
}

#[derive(Deserialize)]
struct Step {
    patches: Vec<(u32, u32, String)>,
    /// Concurrent traces only: the steps that its author had seen.
    #[serde(default)]
    parents: Vec<usize>,
    /// Concurrent traces only: its author.
    #[serde(default)]
    agent: usize,
}

/// Returns a trace in which one or two authors type, paste and delete, and see each other's steps late.
///
/// The text has a part for each author and a common part in which both only insert, so its final characters are known without merging.
fn generated(authors: usize) -> Trace {
    const PIECES: [&str; 10] = ["a", "e", "t", " ", "\n", "é", "語", "💡", "ledger ", "\n## Pasted\n\n- one\n- two\n"];
    const COMMON: usize = 2;
    let number = |value: usize| u32::try_from(value).unwrap();
    let mut rng = StdRng::seed_from_u64(1);
    let mut parts: [Vec<char>; 3] = [vec![], vec![], vec![]];
    let mut txns = vec![Step { patches: vec![(0, 0, "||".into())], parents: vec![], agent: 0 }];
    // Each author's latest step, and the lengths of the parts as that author sees them.
    let (mut latest, mut lengths) = ([0_usize; 2], [[0_usize; 3]; 2]);
    for _ in 0..2000 {
        let agent = rng.random_range(0..authors);
        let mut parents = vec![latest[agent]];
        if rng.random_ratio(1, 20) {
            parents.push(latest[1 - agent]);
            lengths[agent] = parts.each_ref().map(Vec::len);
        }
        let part = if rng.random_ratio(1, 4) { COMMON } else { agent };
        let length = lengths[agent][part];
        let at = if rng.random_ratio(2, 3) { length } else { rng.random_range(0..=length) };
        let delete = if part == COMMON { 0 } else { rng.random_range(0..=(length - at).min(12)) };
        let insert = if delete > 0 && rng.random_ratio(1, 2) { "" } else { PIECES[rng.random_range(0..PIECES.len())] };
        parts[part].splice(at..at + delete, insert.chars());
        lengths[agent][part] = length - delete + insert.chars().count();
        let start = lengths[agent][..part].iter().sum::<usize>() + part;
        latest[agent] = txns.len();
        txns.push(Step { patches: vec![(number(start + at), number(delete), insert.into())], parents, agent });
    }
    Trace { end_content: parts.map(String::from_iter).join("|"), txns }
}

/// Reads a trace from the folder that `CORPUS_TRACES` names.
fn recorded(name: &str) -> Trace {
    let folder = std::env::var_os("CORPUS_TRACES").expect("CORPUS_TRACES names a folder of editing traces");
    let path = Path::new(&folder).join(format!("{name}.json.gz"));
    let file = std::fs::File::open(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    let mut json = String::new();
    GzDecoder::new(file).read_to_string(&mut json).unwrap();
    serde_json::from_str(&json).unwrap()
}

/// Applies a step, converting code points to UTF-16, and returns the update.
fn apply(doc: &Doc, ascii: bool, step: &Step) -> Vec<u8> {
    let text = doc.get_or_insert_text("content");
    let mut edit = doc.transact_mut();
    for (at, delete, insert) in &step.patches {
        let (mut from, mut length) = (*at, *delete);
        if !ascii {
            let now = yrs::GetString::get_string(&text, &edit);
            let units = |chars: &mut dyn Iterator<Item = char>| chars.map(|one| if one.len_utf16() == 2 { 2 } else { 1 }).sum();
            from = units(&mut now.chars().take(*at as usize));
            length = units(&mut now.chars().skip(*at as usize).take(*delete as usize));
        }
        if length > 0 {
            text.remove_range(&mut edit, from, length);
        }
        if !insert.is_empty() {
            text.insert(&mut edit, from, insert);
        }
    }
    edit.encode_update_v1()
}

/// Returns whether every code point is a single UTF-16 unit.
fn is_basic_plane(trace: &Trace) -> bool {
    trace.txns.iter().flat_map(|step| &step.patches).all(|(_, _, insert)| insert.chars().all(|one| one.len_utf16() == 1))
}

async fn replay(db: &PgPool, name: &str, trace: Trace) {
    let world = World::new(db).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    let ascii = is_basic_plane(&trace);
    for step in &trace.txns {
        let update = apply(&ada.doc, ascii, step);
        ada.send_update(&update).await;
    }
    ada.wait_saved().await;
    assert!(world.text().await == trace.end_content, "{name} did not replay");
    let world = world.restarted().await;
    assert!(world.text().await == trace.end_content, "{name} did not survive");
}

#[testkit::test]
async fn a_sequential_trace_replays_to_its_final_text(db: PgPool) {
    replay(&db, "the generated trace", generated(1)).await;
}

#[testkit::test]
async fn a_concurrent_trace_converges(db: PgPool) {
    replay_concurrently(&db, generated(2)).await;
}

#[testkit::test]
#[ignore = "needs CORPUS_TRACES: make prove ONLY=traces"]
async fn outside_traces_replay_to_their_final_text(db: PgPool) {
    for name in ["friendsforever_flat", "rustcode", "seph-blog1", "sveltecomponent"] {
        replay(&db, name, recorded(name)).await;
    }
}

#[testkit::test]
#[ignore = "needs CORPUS_TRACES: make prove ONLY=traces"]
async fn outside_traces_of_two_authors_converge(db: PgPool) {
    replay_concurrently(&db, recorded("concurrent-friendsforever")).await;
}

/// Each step is applied to what its author had seen at the time, and is sent through that author's socket.
async fn replay_concurrently(db: &PgPool, trace: Trace) {
    // The sockets below are not read while their people type.
    let world = World::with_limits(db, Limits { peer_frames: 100_000, ..test_limits() }).await;
    let server = Server::start(&world).await;
    let ascii = is_basic_plane(&trace);
    let mut sockets = [Client::open_synced(&server, &world, &world.ada).await, Client::open_synced(&server, &world, &world.ben).await];
    // Each author's own view, which lags behind the server's.
    let views = [document(), document()];
    let mut updates: Vec<Vec<u8>> = Vec::new();
    let mut seen: [Vec<bool>; 2] = [vec![], vec![]];
    for step in &trace.txns {
        let mut needed: Vec<usize> = step.parents.iter().copied().filter(|parent| !seen[step.agent][*parent]).collect();
        if !needed.is_empty() {
            // The author received it from the server, so the server must have it.
            sockets[1 - step.agent].wait_saved().await;
        }
        let mut received = Vec::new();
        while let Some(parent) = needed.pop() {
            if !std::mem::replace(&mut seen[step.agent][parent], true) {
                needed.extend(&trace.txns[parent].parents);
                received.push(parent);
            }
        }
        // Oldest first, as the server sends them.
        received.sort_unstable();
        for parent in received {
            views[step.agent].transact_mut().apply_update(Update::decode_v1(&updates[parent]).unwrap()).unwrap();
        }
        let update = apply(&views[step.agent], ascii, step);
        sockets[step.agent].send_update(&update).await;
        updates.push(update);
        seen[step.agent].push(true);
        seen[1 - step.agent].push(false);
    }
    for socket in &mut sockets {
        socket.wait_saved().await;
    }
    // A trace's final text may order concurrent insertions differently, so only the characters are compared.
    let text = world.text().await;
    let sorted = |text: &str| {
        let mut all: Vec<char> = text.chars().collect();
        all.sort_unstable();
        all
    };
    assert_eq!(sorted(&text), sorted(&trace.end_content));
    assert_eq!(Client::open_synced(&server, &world, &world.dot).await.text(), text);
}

/// Stock providers type concurrently, lose their connections, and converge with each other and the server.
#[testkit::test(slow)]
async fn stock_yjs_providers_converge_with_the_server(db: PgPool) {
    let world = World::new(&db).await;
    world.set_text("The ledger 💡 writes first.\n").await.unwrap();
    let server = Server::start(&world).await;
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/sync");
    assert!(folder.join("node_modules").is_dir(), "run `npm ci` in {} first", folder.display());
    let address = format!("ws://{}/sync", server.address);
    let output = Command::new("node").arg(folder.join("typing.mjs")).args([address, world.document.to_string()]).output().await.unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let theirs: String = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!(theirs, world.text().await);
    let world = world.restarted().await;
    assert_eq!(theirs, world.text().await);
}
