//! Webhooks from the real binary, which is killed and stopped.

use model::integration::DeliveryState;
use model::token::Scope;
use rustix::process::{Pid, Signal, kill_process};
use serde_json::{Value, json};
use sqlx::PgPool;
use testkit::world::block_writes;

use super::fixture::{Answer, Fixture, KEY, Receiver};
use crate::operating::support::{Running, quorum, url_of};

pub async fn serve(db: &PgPool) -> Running {
    Running::start(quorum(&url_of(db), &["serve"]).env("QUORUM_SECRETS_KEY", KEY).env("QUORUM_OUTGOING_ALLOW", "127.0.0.1")).await
}

pub async fn post(client: &reqwest::Client, server: &Running, token: &str, path: &str, body: Value) -> Value {
    let answer = client.post(format!("{}/api/v1{path}", server.url)).bearer_auth(token).json(&body).send().await.unwrap();
    assert!(answer.status().is_success(), "{path}: {}", answer.text().await.unwrap());
    answer.json().await.unwrap_or_default()
}

#[testkit::test(slow)]
async fn a_webhook_outlives_a_kill_before_its_delivery_a_kill_during_it_and_a_shutdown(db: PgPool) {
    let (f, receiver) = (Fixture::new(db.clone()).await, Receiver::answering(|_| Answer::silence()).await);
    let hook = f.hook(&receiver, "design.created").await;
    let token = f.service.issue_token(f.ada.account, f.team, "test", Scope::Write, None).await.unwrap();

    // The event cannot get its position, so the kill comes after the commit and before any delivery.
    let (blocker, mut first) = (block_writes(&f, "feeds").await, serve(&db).await);
    post(&reqwest::Client::new(), &first, &token, "/teams/payments/designs", json!({ "markdown": "# Ledger\n" })).await;
    first.child.kill().await.unwrap();
    blocker.rollback().await.unwrap();
    assert!(receiver.requests().is_empty());

    let mut second = serve(&db).await;
    receiver.wait_for(1).await;
    second.child.kill().await.unwrap();
    sqlx::query("update connections set busy_until = busy_until - interval '1 minute'").execute(&db).await.unwrap();

    let mut third = serve(&db).await;
    receiver.wait_for(2).await;
    kill_process(Pid::from_raw(third.child.id().unwrap().cast_signed()).unwrap(), Signal::INT).unwrap();
    assert!(third.child.wait().await.unwrap().success(), "{}", third.output());

    // No clock moves, because a shutdown frees the lease.
    receiver.answer(|_| Answer::status(200));
    f.deliver().await;
    let requests = receiver.take();
    assert!(requests.len() == 3 && requests.iter().all(|request| request.header("webhook-id") == requests[0].header("webhook-id")));
    assert_eq!(f.log(hook).await[0].state, DeliveryState::Delivered);
}
