//! Hundreds of thousands of malformed frames hit a live server while twenty people write. The server stays up, each sender is closed, and
//! the stored texts are exactly what the twenty wrote.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use attacker::{Access, Target, attack};
use generator::FrameGenerator;
use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};
use sqlx::PgPool;
use testkit::random::cases;

use crate::rooms::process::{Process, create_token};
use crate::rooms::support::World;
use crate::rooms::writer_group::{WriterGroup, create_document};

mod attacker;
mod generator;

/// The number of texts, and of well-behaved writers in each.
const TEXTS: usize = 4;
const WRITERS: usize = 5;
/// Limits a scratch text's growth: each valid edit there adds a Yjs client, and every new connection receives them all.
const FRAMES_PER_SCRATCH_TEXT: u64 = 500_000;
/// How often each writer edits during the run. Every attacker receives the text, so it must stay a few pages long.
const ROUNDS: u64 = 500;
/// The number of concurrent attackers.
const ATTACKERS: u64 = 8;

/// The expected close codes: malformed message, broken WebSocket, oversized frame and missing dependencies.
const CODES: [u16; 4] = [1007, 1006, 4413, 4509];

/// Returns a reader and a writer target for every shared text, and half as many targets in scratch texts.
async fn targets(world: &World, group: &WriterGroup, frames: u64) -> Vec<Target> {
    let (reads, writes) = (create_token(world, &world.dot).await, create_token(world, &world.ben).await);
    let honest = group.texts().map(|people| people[0].proposal);
    let honest: Vec<Target> = honest
        .flat_map(|proposal| {
            [(Access::Reader, &reads), (Access::Writer, &writes)].map(|(seat, token)| Target {
                access: seat,
                proposal,
                token: token.clone(),
            })
        })
        .collect();
    let mut scratch = Vec::new();
    for _ in 0..frames.div_ceil(FRAMES_PER_SCRATCH_TEXT) {
        scratch.push(Target { access: Access::Scratch, proposal: create_document(world).await, token: writes.clone() });
    }
    let count = scratch.len().max(TEXTS);
    honest.into_iter().cycle().take(2 * count).chain(scratch.into_iter().cycle().take(count)).collect()
}

#[testkit::test(slow)]
async fn malformed_frames_at_a_live_server_affect_only_their_senders(db: PgPool) {
    let (frames, seed) = cases("QUORUM_FRAMES", 30_000);
    let mut rng = StdRng::seed_from_u64(seed);
    let world = World::new(&db).await;
    let mut group = WriterGroup::new(&world, &[&world.ada], TEXTS, WRITERS, &mut rng).await;
    let targets = targets(&world, &group, frames).await;
    world.rooms.shutdown().await;
    let mut process = Process::start_with(&db, &[("QUORUM_SOCKETS_PER_ACCOUNT", "1000")]).await;
    group.connect(&[process.socket_url()]).await;
    // Until then, an attacker could claim a writer's Yjs client.
    group.write_with_timeout("everybody has written", |writers| writers.iter().all(|writer| writer.acknowledged > 0)).await;

    let sent = Arc::new(AtomicU64::new(0));
    let attackers: Vec<_> = (0..ATTACKERS)
        .map(|_| {
            let (mut generator, targets, address, sent) =
                (FrameGenerator::new(rng.random()), targets.clone(), process.socket_url(), sent.clone());
            tokio::spawn(async move {
                let mut codes = BTreeMap::<u16, u64>::new();
                while sent.load(Ordering::Relaxed) < frames {
                    let target = &targets[generator.below(targets.len())];
                    let (count, code) = attack(&mut generator, &address, target).await;
                    sent.fetch_add(count, Ordering::Relaxed);
                    *codes.entry(code).or_default() += 1;
                }
                codes
            })
        })
        .collect();
    for round in 1..=ROUNDS {
        let mut wrote = false;
        group.write(|_| std::mem::replace(&mut wrote, true)).await;
        group.read_until("frames come", |_| sent.load(Ordering::Relaxed) >= frames * round / ROUNDS).await;
    }
    let mut codes = BTreeMap::<u16, u64>::new();
    for attacker in attackers {
        for (code, times) in attacker.await.unwrap() {
            *codes.entry(code).or_default() += times;
        }
    }
    println!("{} frames were judged; senders were closed with {codes:?}", sent.load(Ordering::Relaxed));
    assert!(codes.keys().all(|code| CODES.contains(code)), "{codes:?}");

    assert!(process.is_running(), "the server died");
    assert!(group.writers.iter().all(|writer| !writer.is_closed()), "somebody honest was sent away");
    group.assert_converged(async |writer| process.text(&writer.token, writer.proposal).await).await;
    // Whatever happened to the scratch texts, they still open, also after a restart.
    let scratch: Vec<&Target> = targets.iter().filter(|target| matches!(target.access, Access::Scratch)).collect();
    let mut left = Vec::new();
    for target in &scratch {
        left.push(process.text(&target.token, target.proposal).await);
    }
    process.kill();
    let again = Process::start(&db).await;
    for (target, left) in scratch.iter().zip(left) {
        assert_eq!(again.text(&target.token, target.proposal).await, left);
    }
    group.assert_converged(async |writer| again.text(&writer.token, writer.proposal).await).await;
    assert_eq!(again.metric("quorum_damaged_total").await, 0);
}
