//! PostgreSQL is restarted, killed and paused while people write in several texts. They are warned, keep collaborating and are told when it
//! recovers. Edits acknowledged or shown before the warning are stored before the server reconnects, and in the end all are stored once.

use std::time::Duration;

use cluster::Cluster;
use model::ids::AccountId;
use rand::rngs::StdRng;
use rand::seq::SliceRandom;
use rand::{RngExt, SeedableRng};
use rooms::log::text_at_head;
use testkit::random::cases;
use tokio::time::{Instant, sleep, timeout};

use crate::rooms::client::{Client, document};
use crate::rooms::process::{Process, create_token};
use crate::rooms::support::World;
use crate::rooms::writer::Writer;
use crate::rooms::writer_group::{WriterGroup, assert_durable};

mod cluster;
mod failover;

/// The number of texts, and of writers in each.
const TEXTS: usize = 3;
const WRITERS: usize = 4;

/// Longer than the slow-commit limit and the pool's timeout, but shorter than the lost-commit limit, so the batch still succeeds.
const PAUSE: Duration = Duration::from_secs(10);

#[derive(Clone, Copy, Debug, PartialEq)]
enum Outage {
    Restart,
    Kill,
    Pause,
}

impl Outage {
    fn begin(self, cluster: &mut Cluster) {
        match self {
            Self::Restart => cluster.close(),
            Self::Kill => cluster.kill(),
            Self::Pause => cluster.pause(),
        }
    }

    /// Ends the outage. After a restart or kill, first checks durability on another port, before the server can repair anything.
    async fn end(self, cluster: &mut Cluster, group: &WriterGroup) {
        if self == Self::Pause {
            return cluster.resume();
        }
        let kept = cluster.on_other_port(async |db| {
            let mut promises = 0;
            for people in group.texts() {
                let mut line = db.acquire().await.unwrap();
                promises += assert_durable(people, &text_at_head(&mut line, people[0].proposal).await.unwrap().0);
            }
            promises
        });
        let promises = kept.await;
        println!("{promises} edits were promised, and were there before the server was");
        assert!(promises > 0, "nobody has written anything");
        cluster.open();
    }
}

/// Waits until the server's readiness has the given value.
async fn wait_for_readiness(process: &Process, is: bool) {
    let waiting = async {
        while process.is_ready().await != is {
            sleep(Duration::from_millis(50)).await;
        }
    };
    assert!(timeout(Duration::from_mins(1), waiting).await.is_ok(), "ready never became {is}");
}

/// Waits for the access check that follows each database start, because an outage during that check correctly disconnects clients.
async fn wait_for_access_check(cluster: &Cluster, bystander: AccountId, address: &str) {
    let db = cluster.connect().await;
    let update = async |sql: &'static str| sqlx::query(sql).bind(bystander.0).execute(&db).await.unwrap();
    // That check may be what notices the first suspension. The second is noticed only after it.
    for _ in 0..2 {
        update("update accounts set suspended_at = null where id = $1").await;
        let mut client = Client::connect(address, document()).await;
        client.until(|client| client.step2_received > 0 || client.closed.is_some()).await;
        update("update accounts set suspended_at = now() where id = $1").await;
        client.until_closed().await;
    }
    db.close().await;
}

/// Returns whether this is the last mode that every writer received.
fn all_in_mode(writers: &[Writer], mode: u64) -> bool {
    writers.iter().all(|writer| writer.client().modes.last() == Some(&mode))
}

/// Returns whether every writer has seen a newer edit from every other writer in their text.
fn all_see_new_edits(writers: &[Writer], since: &[usize]) -> bool {
    let texts = writers.chunks(WRITERS).zip(since.chunks(WRITERS));
    texts.into_iter().all(|(people, since)| {
        people.iter().all(|reader| people.iter().zip(since).all(|(writer, since)| reader.seen(&writer.name()) > *since))
    })
}

/// Runs one outage, until everything is stored.
async fn run_outage(outage: Outage, writing: Duration, cluster: &mut Cluster, group: &mut WriterGroup, process: &Process) {
    let end = Instant::now() + writing;
    group.write(|_| Instant::now() >= end).await;
    // A slow commit must not be taken for the outage.
    let is_saving = |writer: &Writer| writer.acknowledged > 0 && writer.client().modes.last() != Some(&1);
    group.write_with_timeout("all edits are being saved", |writers| writers.iter().all(is_saving)).await;
    let begun = Instant::now();
    outage.begin(cluster);
    group.write_with_timeout("all are told that it is away", |writers| all_in_mode(writers, 1)).await;
    let acknowledged: Vec<usize> = group.writers.iter().map(|writer| writer.acknowledged).collect();
    let done: Vec<usize> = group.writers.iter().map(Writer::edit_count).collect();
    group.write_with_timeout("people write on together", |writers| all_see_new_edits(writers, &done)).await;
    wait_for_readiness(process, false).await;
    group.write(|_| outage != Outage::Pause || begun.elapsed() >= PAUSE).await;
    let now: Vec<usize> = group.writers.iter().map(|writer| writer.acknowledged).collect();
    assert_eq!(now, acknowledged, "acknowledged while the database was away");
    outage.end(cluster, group).await;
    group.write_with_timeout("all are told that it is back", |writers| all_in_mode(writers, 0)).await;
    wait_for_readiness(process, true).await;
    group.assert_converged(async |writer| process.text(&writer.token, writer.proposal).await).await;
}

#[testkit::test(slow)]
async fn every_acknowledged_or_seen_edit_survives_every_outage_of_the_database() {
    let (outages, seed) = cases("QUORUM_OUTAGES", 3);
    let mut rng = StdRng::seed_from_u64(seed);
    let mut cluster = Cluster::start();
    let db = cluster.connect().await;
    db::MIGRATIONS.run(&db).await.unwrap();
    let world = World::new(&db).await;
    let mut group = WriterGroup::new(&world, &[&world.ada, &world.ben], TEXTS, WRITERS, &mut rng).await;
    let token = create_token(&world, &world.dot).await;
    world.rooms.shutdown().await;
    db.close().await;

    let mut process = Process::start(&db).await;
    group.connect(&[process.socket_url()]).await;
    let address = format!("{}/sync/{}?token={token}", process.socket_url(), world.document);
    let mut kinds = Vec::new();
    for number in 1..=outages {
        if kinds.is_empty() {
            kinds = vec![Outage::Restart, Outage::Kill, Outage::Pause];
            kinds.shuffle(&mut rng);
        }
        let (outage, writing) = (kinds.pop().unwrap(), Duration::from_millis(rng.random_range(200..1_200)));
        println!("outage {number}: {outage:?}");
        wait_for_access_check(&cluster, world.dot.account, &address).await;
        run_outage(outage, writing, &mut cluster, &mut group, &process).await;
    }
    assert!(process.is_running());
    assert!(group.writers.iter().all(|writer| !writer.is_closed()), "somebody was sent away");
}
