//! The database's host vanishes without closing its connections, which stay dead after it has returned.

use std::time::{Duration, Instant};

use model::account::Caller;
use platform::clock::fresh_id;
use sqlx::{ConnectOptions, PgPool};

use crate::rooms::client::{Client, document};
use crate::rooms::process::{Process, create_token};
use crate::rooms::relay::Relay;
use crate::rooms::support::World;

/// Only turns a test that would wait for ever into a failure.
const PATIENCE: Duration = Duration::from_mins(2);

/// Starts a server that reaches the test's database through these relays.
async fn start_behind(db: &PgPool, relays: &[&Relay]) -> Process {
    let (url, hosts) = (db.connect_options().to_url_lossy(), relays.iter().map(|relay| relay.address.as_str()).collect::<Vec<_>>());
    let direct = format!("{}:{}", url.host_str().unwrap(), url.port().unwrap());
    Process::start_with(db, &[("DATABASE_URL", &url.as_str().replace(&direct, &hosts.join(",")))]).await
}

async fn join(process: &Process, world: &World, who: &Caller) -> Client {
    let token = create_token(world, who).await;
    let mut client = Client::connect(format!("{}/sync/{}?token={token}&acks=1", process.socket_url(), world.document), document()).await;
    client.until(|client| client.step2_received > 0 && client.step1_received > 0).await;
    client.wait_saved().await;
    client
}

async fn wait_until(mut condition: impl AsyncFnMut() -> bool) {
    let waiting = async {
        while !condition().await {
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    };
    tokio::time::timeout(PATIENCE, waiting).await.expect("the condition holds");
}

#[testkit::test(slow)]
async fn people_write_on_and_a_person_revoked_meanwhile_is_out_when_it_returns(db: PgPool) {
    let (world, relay) = (World::new(&db).await, Relay::start(&db.connect_options()).await);
    let process = start_behind(&db, &[&relay]).await;
    let (mut ada, mut ben) = (join(&process, &world, &world.ada).await, join(&process, &world, &world.ben).await);
    // Dot only reads, so nothing but the poll can notice her removal.
    let mut dot = join(&process, &world, &world.dot).await;

    relay.vanish();
    let acknowledged = ben.acked;
    ben.insert(0, "during").await;
    ada.until(|ada| ada.text() == "during").await;
    ben.until(|ben| ben.modes.last() == Some(&1)).await;
    assert_eq!(ben.acked, acknowledged, "nothing is called saved");
    world.set_role(world.ada.account, "").await;
    world.set_role(world.dot.account, "").await;
    ada.insert(0, "revoked ").await;
    dot.until(|dot| dot.text() == "revoked during").await;

    relay.come_back();
    let returned = Instant::now();
    assert_eq!(dot.until_closed().await, 4403);
    ada.until_closed().await;
    println!("both were out {:?} after its return", returned.elapsed());
    // Ben's edit was a batch of its own, and Ada's the next.
    ben.until(|ben| ben.acked > acknowledged).await;
    let authors = sqlx::query_scalar::<_, uuid::Uuid>("select distinct account from updates where account is not null");
    assert!(authors.fetch_all(&db).await.unwrap().contains(&world.ben.account.0));
    let by_ada = sqlx::query_scalar::<_, i64>("select count(*) from updates where account = $1").bind(world.ada.account.0);
    assert_eq!(by_ada.fetch_one(&db).await.unwrap(), 0);
}

#[testkit::test(slow)]
async fn an_edit_whose_commit_was_never_answered_appears_once(db: PgPool) {
    let (world, relay) = (World::new(&db).await, Relay::start(&db.connect_options()).await);
    let process = start_behind(&db, &[&relay]).await;
    let mut ada = join(&process, &world, &world.ada).await;
    // A token's first edit takes a transaction, and later ones commit with their only statement.
    ada.insert(0, ".").await;
    ada.wait_saved().await;
    let (rows, acknowledged) = (world.log_rows().await, ada.acked);

    relay.vanish_after(b"exactly once");
    ada.insert(0, "exactly once").await;
    wait_until(async || world.log_rows().await > rows).await;
    ada.until(|ada| ada.modes.last() == Some(&1)).await;
    assert_eq!(ada.acked, acknowledged, "the server cannot know that it is stored");

    relay.come_back();
    ada.wait_saved().await;
    ada.insert(12, ", and on").await;
    ada.wait_saved().await;
    assert_eq!(world.text().await, "exactly once, and on.");
}

#[testkit::test(slow)]
async fn a_request_to_a_vanished_host_gets_503_while_a_slow_one_is_not_cut_off(db: PgPool) {
    let (world, relay) = (World::new(&db).await, Relay::start(&db.connect_options()).await);
    let token = create_token(&world, &world.ada).await;
    let (cut_off, healthy) = (start_behind(&db, &[&relay]).await, Process::start(&db).await);
    let mut hold = db.begin().await.unwrap();
    sqlx::raw_sql("lock table updates").execute(&mut *hold).await.unwrap();

    let path = format!("/api/v1/proposals/{}/text", world.document);
    let (slow, ()) = tokio::join!(healthy.get(&path, &token), async {
        let blocked = "select exists (select from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock')";
        wait_until(async || sqlx::query_scalar(blocked).fetch_one(&db).await.unwrap()).await;
        let other = fresh_id();
        relay.vanish_after(other.as_bytes());
        let path = format!("/api/v1/proposals/{other}/text");
        let answer = tokio::time::timeout(PATIENCE, cut_off.get(&path, &token)).await.unwrap().unwrap();
        assert!(relay.is_away());
        assert_eq!(answer.status(), 503);
        assert!(answer.text().await.unwrap().contains("The connection to the database was lost"));
        hold.rollback().await.unwrap();
    });
    assert_eq!(slow.unwrap().status(), 200);

    relay.come_back();
    assert_eq!(cut_off.text(&token, world.document).await, "");
}

#[testkit::test(slow)]
async fn the_next_host_takes_over_from_one_that_has_vanished(db: PgPool) {
    let world = World::new(&db).await;
    let (first, second) = (Relay::start(&db.connect_options()).await, Relay::start(&db.connect_options()).await);
    let process = start_behind(&db, &[&first, &second]).await;
    let mut ada = join(&process, &world, &world.ada).await;
    first.vanish();
    ada.insert(0, "moved").await;
    ada.wait_saved().await;
    assert_eq!(world.text().await, "moved");
}
