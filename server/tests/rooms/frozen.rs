//! One of two processes is frozen and resumed while people write on both. It must not write anything that was forbidden in the meantime,
//! every acknowledged edit must survive, and everyone must converge.

use std::time::Duration;

use model::account::Caller;
use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};
use rooms::log::text_at_head;
use sqlx::PgPool;
use testkit::random::cases;
use tokio::time::Instant;

use crate::rooms::nodes::nats::Nats;
use crate::rooms::process::Process;
use crate::rooms::support::World;
use crate::rooms::writer::Writer;
use crate::rooms::writer_group::{WriterGroup, assert_durable};

/// The number of texts, and of writers in each. Half of them use each process.
const TEXTS: usize = 2;
const WRITERS: usize = 4;

/// Longer than every timeout that expires as soon as a frozen process resumes: a lost commit (15 s), a stalled socket (10 s), a silent
/// socket (1 min) and stale remote presence (40 s).
const FREEZE_DURATION: Duration = Duration::from_secs(61);

/// Returns the writer's text as stored in the database.
async fn stored(world: &World, writer: &Writer) -> String {
    let mut line = world.db.acquire().await.unwrap();
    text_at_head(&mut line, writer.proposal).await.unwrap().0
}

/// A text's only writer, who loses write access while their process is frozen.
struct RevokedWriter {
    group: WriterGroup,
    reason: &'static str,
    /// The stored text and the number of acknowledged edits at that point.
    before: (String, usize),
}

impl RevokedWriter {
    async fn new(world: &World, who: &Caller, reason: &'static str, address: String, rng: &mut StdRng) -> Self {
        world.set_role(who.account, "editor").await;
        let mut group = WriterGroup::new(world, &[who], 1, 1, rng).await;
        group.connect(&[address]).await;
        group.reconnects = true;
        group.write_with_timeout("something is on disk", |writers| writers[0].acknowledged > 5).await;
        group.assert_converged(async |writer| stored(world, writer).await).await;
        let before = (group.writers[0].text(), group.writers[0].acknowledged);
        Self { group, reason, before }
    }

    /// Revokes write access in the database only, and lets them write anyway.
    async fn revoke(&mut self, world: &World, who: &Caller) {
        let writer = &mut self.group.writers[0];
        match self.reason {
            "role" => world.set_role(who.account, "viewer").await,
            state => World { document: writer.proposal, ..world.clone() }.set_state(state).await,
        }
        for _ in 0..10 {
            writer.step().await;
        }
    }

    /// Asserts that nothing was stored or acknowledged, and that they received the reason.
    async fn assert_refused(mut self, world: &World) {
        let reason = self.reason;
        self.group.write_with_timeout("a write is refused", |writers| writers[0].client().refused.iter().any(|said| said == reason)).await;
        let writer = &self.group.writers[0];
        assert_eq!((stored(world, writer).await, writer.acknowledged), self.before, "written although {reason}");
    }
}

/// Runs one freeze, until everyone sees the same text again.
async fn run_freeze(world: &World, processes: &[Process; 2], frozen: usize, group: &mut WriterGroup, rng: &mut StdRng) {
    let (people, address) = ([&world.cem, &world.dot], processes[frozen].socket_url());
    let mut revoked = Vec::new();
    for (who, reason) in people.into_iter().zip(["role", "held"]) {
        revoked.push(RevokedWriter::new(world, who, reason, address.clone(), rng).await);
    }
    let end = Instant::now() + Duration::from_millis(rng.random_range(200..1_200));
    group.write(|_| Instant::now() >= end).await;

    processes[frozen].freeze();
    let (since, before) = (Instant::now(), acknowledged(group));
    for (revoked, who) in revoked.iter_mut().zip(people) {
        revoked.revoke(world, who).await;
    }
    group.pace = Duration::from_millis(100);
    group.write(|_| since.elapsed() >= FREEZE_DURATION).await;
    for (writer, (now, before)) in acknowledged(group).into_iter().zip(before).enumerate() {
        assert!(writer % 2 == frozen || now > before, "{writer} was held up by a process that is not theirs");
    }
    for people in group.texts() {
        assert_durable(people, &stored(world, &people[0]).await);
    }

    processes[frozen].thaw();
    for revoked in revoked {
        revoked.assert_refused(world).await;
    }
    group.pace = Duration::from_millis(5);
    let before = acknowledged(group);
    group
        .write_with_timeout("all write on", |writers| writers.iter().zip(&before).all(|(writer, before)| writer.acknowledged > *before))
        .await;
    group.assert_converged(async |writer| stored(world, writer).await).await;
    for writer in &group.writers {
        for process in processes {
            assert_eq!(process.text(&writer.token, writer.proposal).await, writer.text());
        }
    }
}

fn acknowledged(group: &WriterGroup) -> Vec<usize> {
    group.writers.iter().map(|writer| writer.acknowledged).collect()
}

#[testkit::test(slow)]
async fn a_frozen_process_resumes_without_writing_edits_that_were_forbidden_meanwhile(db: PgPool) {
    let (freezes, seed) = cases("QUORUM_FREEZES", 1);
    let mut rng = StdRng::seed_from_u64(seed);
    let nats = Nats::start().await;
    let world = World::new(&db).await;
    let mut group = WriterGroup::new(&world, &[&world.ada, &world.ben], TEXTS, WRITERS, &mut rng).await;
    group.reconnects = true;
    let joined = [("QUORUM_BUS", nats.address.as_str())];
    let mut processes = [Process::start_with(&db, &joined).await, Process::start_with(&db, &joined).await];
    group.connect(&processes.each_ref().map(Process::socket_url)).await;
    for freeze in 1..=freezes {
        let frozen = rng.random_range(0..2);
        println!("freeze {freeze}: process {frozen}");
        run_freeze(&world, &processes, frozen, &mut group, &mut rng).await;
    }
    assert!(processes.iter_mut().all(Process::is_running));
}
