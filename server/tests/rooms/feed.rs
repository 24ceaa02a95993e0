//! The feed of events of a server that is killed, and what waiting for it costs.

use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use futures::future::join_all;
use model::role::Role;
use model::token::Scope;
use reqwest::Client;
use serde_json::{Value, json};
use service::DesignImport;
use sqlx::PgPool;
use tokio::sync::watch;
use tokio::time::sleep;

use crate::common::Server;
use crate::rooms::process::Process;

const WRITERS: usize = 20;
const KILLS: usize = 2;
const PAUSE: Duration = Duration::from_millis(20);

/// Returns a token and the path of a proposal's threads, for each of some people.
async fn create_writers(db: &PgPool, count: usize) -> Vec<(String, String)> {
    let server = Server::start(db.clone()).await;
    let (team, mut writers) = (server.create_team("payments").await, Vec::new());
    for index in 0..count {
        let person = server.create_member(team, &format!("writer{index}"), Role::Editor).await;
        let import = DesignImport { title: String::new(), markdown: "# Ledger\n".into(), restricted: false };
        let proposal = server.service.import_design(&person.caller(), "payments", import).await.unwrap().proposal;
        writers.push((server.create_token(&person, team, Scope::Agent).await, format!("/proposals/{proposal}/threads")));
    }
    writers
}

fn api(process: &Process) -> String {
    format!("http://{}/api/v1", process.host_and_port())
}

async fn json_of(request: reqwest::RequestBuilder) -> Option<Value> {
    request.send().await.ok()?.error_for_status().ok()?.json().await.ok()
}

#[testkit::test(slow)]
async fn a_reader_sees_every_event_once_and_in_order_although_the_server_is_killed(db: PgPool) {
    let (writers, client, mut process) = (create_writers(&db, WRITERS).await, Client::new(), Process::start(&db).await);
    let (address, posted, is_stopped) = (watch::Sender::new(api(&process)), AtomicUsize::new(0), AtomicBool::new(false));
    let url = |path: &str| format!("{}{path}", *address.borrow());
    let write = async |(token, path): &(String, String)| {
        let mut confirmed = Vec::new();
        while !is_stopped.load(Ordering::SeqCst) {
            match json_of(client.post(url(path)).bearer_auth(token).json(&json!({ "body": "Why?" }))).await {
                Some(thread) => {
                    confirmed.push(thread["id"].clone());
                    posted.fetch_add(1, Ordering::SeqCst);
                }
                None => sleep(PAUSE).await,
            }
        }
        confirmed
    };
    let kill = async {
        for round in 0..=KILLS {
            let enough = posted.load(Ordering::SeqCst) + 3 * WRITERS;
            while posted.load(Ordering::SeqCst) < enough {
                sleep(PAUSE).await;
            }
            if round < KILLS {
                process.kill();
                process = Process::start(&db).await;
                address.send_replace(api(&process));
            }
        }
        is_stopped.store(true, Ordering::SeqCst);
    };
    let (mut seen, mut cursor) = (Vec::<Value>::new(), "0".to_owned());
    let mut read_page = async |wait: u8| {
        let page =
            json_of(client.get(url(&format!("/teams/payments/events?after={cursor}&wait={wait}"))).bearer_auth(&writers[0].0)).await?;
        let items = page["items"].as_array().unwrap();
        seen.extend_from_slice(items);
        page["next"].as_str().unwrap().clone_into(&mut cursor);
        Some(items.len())
    };
    let read = async {
        while !is_stopped.load(Ordering::SeqCst) {
            if read_page(1).await.is_none() {
                sleep(PAUSE).await;
            }
        }
    };
    let (confirmed, (), ()) = tokio::join!(join_all(writers.iter().map(write)), kill, read);
    while read_page(0).await != Some(0) {}

    let positions: Vec<usize> = seen.iter().map(|event| event["id"].as_str().unwrap().parse().unwrap()).collect();
    assert_eq!(positions, (1..=seen.len()).collect::<Vec<_>>());
    let told: Vec<&Value> =
        seen.iter().filter(|event| event["type"] == "proposal.discussed").map(|event| &event["data"]["thread"]).collect();
    for threads in &confirmed {
        assert!(told.iter().copied().filter(|thread| threads.contains(thread)).eq(threads), "each writer's threads, once and in its order");
    }
    let mut told: Vec<&str> = told.iter().map(|thread| thread.as_str().unwrap()).collect();
    told.sort_unstable();
    assert_eq!(told, sqlx::query_scalar::<_, String>("select id::text from threads order by id").fetch_all(&db).await.unwrap());
}

#[testkit::test(own_database)]
#[ignore = "a benchmark: make bench"]
async fn measure_waiting_clients(db: PgPool) {
    const CLIENTS: usize = 1_000;
    let ((token, path), process) = (create_writers(&db, 1).await.remove(0), Process::start(&db).await);
    let (client, base) = (Client::new(), api(&process));
    let get = |path: String| client.get(format!("{base}{path}")).bearer_auth(&token);
    let latest = async || json_of(get("/teams/payments/events?after=latest".into())).await.unwrap()["next"].as_str().unwrap().to_owned();
    let comment =
        async || json_of(client.post(format!("{base}{path}")).bearer_auth(&token).json(&json!({ "body": "Why?" }))).await.unwrap();
    for _ in 0..50 {
        comment().await;
        latest().await;
    }
    sleep(Duration::from_secs(3)).await;
    let (before, query) = (process.resident_bytes(), format!("/teams/payments/events?wait=60&after={}", latest().await));
    let waiting: Vec<_> = (0..CLIENTS).map(|_| tokio::spawn(json_of(get(query.clone())))).collect();
    sleep(Duration::from_secs(20)).await;
    assert!(!waiting.iter().any(tokio::task::JoinHandle::is_finished));
    let added = process.resident_bytes().saturating_sub(before);
    let busy = "select count(*) from pg_stat_activity where datname = current_database() and state <> 'idle' and pid <> pg_backend_pid()";
    let (busy, start): (i64, _) = (sqlx::query_scalar(busy).fetch_one(&db).await.unwrap(), Instant::now());
    comment().await;
    let commented = start.elapsed();
    assert!(join_all(waiting).await.into_iter().all(|page| page.unwrap().unwrap()["items"][0]["type"] == "proposal.discussed"));
    println!("{CLIENTS} waiting clients: {} KB more, {busy} busy connections", added >> 10);
    println!("their account's comment took {commented:.0?}, and all had heard of it after {:.0?}", start.elapsed());
}

#[testkit::test(own_database)]
#[ignore = "a benchmark: make bench"]
async fn measure_the_outbox(db: PgPool) {
    let (writers, process, client) = (create_writers(&db, 2).await, Process::start(&db).await, Client::new());
    let mut times = [Vec::new(), Vec::new()];
    // In turns, so that a noisy machine slows both alike.
    for round in 0..20 {
        let switch = ["disable", "enable"][round % 2];
        let sql = format!("alter table comments {switch} trigger comments_events; alter table inbox {switch} trigger inbox_events");
        testkit::locks::run_without_deadlock(&db, &sql).await;
        for _ in 0..40 {
            let request = client.post(format!("{}{}", api(&process), writers[round % 2].1)).bearer_auth(&writers[1 - round % 2].0);
            let start = Instant::now();
            json_of(request.json(&json!({ "body": "Why?" }))).await.unwrap();
            times[round % 2].push(start.elapsed());
        }
    }
    let [without, with] = times.map(|mut times| {
        times.sort();
        times[times.len() / 2]
    });
    println!("a comment: {without:.2?} without the outbox, {with:.2?} with it: {:.2} times", with.div_duration_f64(without));
}
