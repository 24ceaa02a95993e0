//! What webhooks cost a review, and how soon they arrive.

use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use api::integrations::RemoveConnection;
use model::account::Caller;
use model::integration::ConnectionKind;
use model::token::Scope;
use platform::clock::Clock;
use reqwest::Client;
use serde_json::json;
use sqlx::PgPool;
use testkit::world::TEXT;
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;
use tokio::time::sleep;

use super::fixture::{Answer, Fixture, Receiver, SLUG};
use super::process::{post, serve};
use crate::operating::support::Running;

const TURNS: usize = 6;
const ROUNDS: usize = 20;

/// Longer than the server's polls, so that no case pays for the work of the one before.
const SETTLE: Duration = Duration::from_millis(2_500);

/// Creates, sends, comments on, approves and merges a design through REST, and returns how long that took.
async fn review(client: &Client, server: &Running, [author, reviewer]: &[String; 2]) -> Duration {
    let start = Instant::now();
    let design = post(client, server, author, "/teams/payments/designs", json!({ "markdown": TEXT })).await;
    for (token, step, body) in [
        (author, "revisions", json!({ "reviewers": ["bo@example.org"] })),
        (reviewer, "threads", json!({ "body": "Why?", "kind": "nit" })),
        (reviewer, "reviews", json!({ "revision": 1, "verdict": "approve" })),
        (author, "merge", json!({ "revision": 1 })),
    ] {
        post(client, server, token, &format!("/proposals/{}/{step}", design["proposal"]["id"].as_str().unwrap()), body).await;
    }
    start.elapsed()
}

fn report(what: &str, mut times: Vec<Duration>) {
    times.sort();
    let (count, mean) = (times.len(), times.iter().sum::<Duration>() / u32::try_from(times.len()).unwrap());
    let [median, p95, worst] = [count / 2, count * 95 / 100, count - 1].map(|index| times[index]);
    println!("{what}: {count} times, median {median:.1?}, mean {mean:.1?}, p95 {p95:.1?}, worst {worst:.1?}");
}

#[testkit::test(own_database)]
#[ignore = "a benchmark: make bench"]
async fn measure_webhooks(db: PgPool) {
    let (f, server, client) = (Fixture::new(db.clone()).await, serve(&db).await, Client::new());
    let token = async |who: &Caller| f.service.issue_token(who.account, f.team, "test", Scope::Write, None).await.unwrap();
    let (tokens, delays) = ([token(&f.ada).await, token(&f.bo).await], Arc::new(Mutex::new(Vec::new())));
    let (silent, noted) = (Receiver::answering(|_| Answer::silence()).await, delays.clone());
    let healthy = Receiver::answering(move |request| {
        let happened = OffsetDateTime::parse(request.json()["timestamp"].as_str().unwrap(), &Rfc3339).unwrap();
        noted.lock().unwrap().push((Clock::system().now() - happened).unsigned_abs());
        Answer::status(200)
    });
    let healthy = healthy.await;
    for _ in 0..ROUNDS {
        review(&client, &server, &tokens).await;
    }
    let mut times = [Vec::new(), Vec::new(), Vec::new()];
    // In turns, and each turn starts with another case, so that a noisy machine and a growing database slow all alike.
    for case in (0..TURNS).flat_map(|turn| (turn..turn + 3).map(|case| case % 3)) {
        let mut hooks = Vec::new();
        for receiver in [&silent; 10].into_iter().chain([&healthy]).take([0, 10, 11][case]) {
            hooks.push(f.connect(ConnectionKind::Webhook, &receiver.url, "").await.connection.id);
        }
        sleep(SETTLE / 2).await;
        for _ in 0..ROUNDS {
            times[case].push(review(&client, &server, &tokens).await);
        }
        sleep(SETTLE).await;
        if let Some(hook) = hooks.get(10) {
            assert!(f.log(*hook).await.iter().all(|line| line.outcome.is_some()), "the healthy hook has fallen behind");
        }
        for connection in hooks {
            f.service.call(&f.di, RemoveConnection { team: SLUG.into(), connection }).await.unwrap();
        }
    }
    for (what, times) in ["no hook", "ten silent hooks", "ten silent hooks and a healthy one"].into_iter().zip(times) {
        report(&format!("a review with {what}"), times);
    }
    report("from an event to the healthy hook", delays.lock().unwrap().clone());
}
