//! The server is killed repeatedly under load, and every edit that it acknowledged or showed to someone else survives.

use std::time::Duration;

use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};
use sqlx::PgPool;
use testkit::random::cases;
use tokio::time::Instant;

use crate::rooms::process::Process;
use crate::rooms::support::World;
use crate::rooms::writer::Writer;
use crate::rooms::writer_group::{WriterGroup, assert_durable};

/// The number of texts, and of writers in each (two connections per person).
const TEXTS: usize = 3;
const WRITERS: usize = 4;

fn count_acknowledged(writers: &[Writer]) -> usize {
    writers.iter().map(|writer| writer.acknowledged).sum()
}

#[testkit::test(slow)]
async fn every_acknowledged_or_seen_edit_survives_every_kill(db: PgPool) {
    let (kills, seed) = cases("QUORUM_KILLS", 5);
    let mut rng = StdRng::seed_from_u64(seed);
    let world = World::new(&db).await;
    let mut group = WriterGroup::new(&world, &[&world.ada, &world.ben], TEXTS, WRITERS, &mut rng).await;
    world.rooms.shutdown().await;

    let mut process = Process::start(&db).await;
    for kill in 1..=kills {
        group.connect(&[process.socket_url()]).await;
        let before = count_acknowledged(&group.writers);
        group.write_with_timeout("this process has saved an edit", |writers| count_acknowledged(writers) > before).await;
        let end = Instant::now() + Duration::from_millis(rng.random_range(200..1_200));
        group.write(|_| Instant::now() >= end).await;
        process.kill();
        group.read_until("all know that it is gone", |writers| writers.iter().all(Writer::is_closed)).await;
        process = Process::start(&db).await;
        let mut promises = 0;
        for people in group.texts() {
            promises += assert_durable(people, &process.text(&people[0].token, people[0].proposal).await);
        }
        println!("kill {kill}: {promises} edits were promised so far, and all are there");
        assert!(promises > 0, "nobody has written anything");
    }
}
