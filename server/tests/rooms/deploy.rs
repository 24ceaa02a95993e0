//! A rolling deploy: two servers on one database are stopped and replaced in turn, under load. Clients know both addresses.

use std::time::Duration;

use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};
use sqlx::PgPool;
use testkit::random::cases;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;

use crate::rooms::nodes::nats::Nats;
use crate::rooms::process::{Process, create_token};
use crate::rooms::support::World;
use crate::rooms::writer::Writer;
use crate::rooms::writer_group::create_document;

/// The number of texts, and of writers in each.
const TEXTS: usize = 3;
const WRITERS: usize = 4;

/// Starts a process that keeps serving until a second stop signal, so that the test can inspect it however slow the machine is.
async fn start_process(db: &PgPool, nats: &Nats) -> Process {
    Process::start_with(db, &[("QUORUM_BUS", &nats.address), ("QUORUM_SHUTDOWN_NOTICE", "600")]).await
}

/// The running writers of each of the two processes.
struct Load {
    typing: [Vec<JoinHandle<Writer>>; 2],
    cancel: CancellationToken,
}

impl Load {
    /// Starts writers on a process.
    fn write_at(&mut self, which: usize, process: &Process, writers: impl IntoIterator<Item = Writer>) {
        let cancel = &self.cancel;
        self.typing[which].extend(writers.into_iter().map(|writer| tokio::spawn(writer.write_until(process.socket_url(), cancel.clone()))));
    }

    /// Waits until all of a process's writers are connected, and it has committed an edit.
    async fn wait_until_writing(&self, which: usize, process: &Process) {
        let writing = async {
            while process.metric("quorum_peers").await < self.typing[which].len() as u64
                || process.metric("quorum_logged_bytes_total").await == 0
            {
                tokio::time::sleep(Duration::from_millis(20)).await;
            }
        };
        tokio::time::timeout(Duration::from_mins(1), writing).await.expect("nobody writes");
    }

    /// Waits for a process's writers to finish and returns them.
    async fn join_writers(&mut self, which: usize) -> Vec<Writer> {
        futures::future::join_all(std::mem::take(&mut self.typing[which])).await.into_iter().map(Result::unwrap).collect()
    }
}

/// Asserts that the log has every acknowledged or seen edit, and returns their number.
async fn assert_durable(world: &World, writers: &[Writer]) -> usize {
    let (rooms, mut sum) = (world.second_node().rooms, 0);
    for writer in writers {
        let stored = rooms.read(writer.proposal).await.unwrap().text;
        let others = writers.iter().filter(|other| other.proposal == writer.proposal && other.name() != writer.name());
        let promised = others.map(|other| other.seen(&writer.name())).fold(writer.acknowledged, usize::max);
        assert!(writer.stored_prefix(&stored, promised).is_some(), "{} was promised {promised} edits; stored is\n{stored}", writer.name());
        sum += promised;
    }
    rooms.shutdown().await;
    sum
}

/// A request that is still incomplete when the process stops.
struct InFlightRequest(TcpStream);

impl InFlightRequest {
    /// Sends all but the last byte.
    async fn begin(process: &Process, team: &str, token: &str) -> Self {
        let mut line = TcpStream::connect(process.host_and_port()).await.unwrap();
        let body = r#"{"title": "On the way", "markdown": "Text."}"#;
        let head = format!(
            "POST /api/v1/teams/{team}/designs HTTP/1.1\r\nHost: {}\r\nAuthorization: Bearer {token}\r\nContent-Type: application/json\r\n\
             Content-Length: {}\r\n\r\n",
            process.host_and_port(),
            body.len(),
        );
        line.write_all(format!("{head}{}", &body[..body.len() - 1]).as_bytes()).await.unwrap();
        Self(line)
    }

    /// Sends the last byte and returns the status line.
    async fn end(mut self) -> String {
        self.0.write_all(b"}").await.unwrap();
        let mut answer = String::new();
        self.0.read_to_string(&mut answer).await.unwrap();
        answer.lines().next().unwrap().to_owned()
    }
}

/// Stops a process gracefully and checks each phase.
async fn stop(process: Process, team: &str, token: &str, text: &str) {
    assert_eq!(process.get_patiently("/readyz", token).await.unwrap().status(), 200);
    let in_flight = InFlightRequest::begin(&process, team, token).await;
    process.stop();
    while process.get("/readyz", token).await.unwrap().status() != 503 {}
    // Not ready but still serving, because a load balancer may not have noticed yet.
    assert_eq!(process.get_patiently(text, token).await.unwrap().status(), 200);
    process.stop();
    // Requests are served until the listener closes.
    while let Some(answer) = process.get_patiently(text, token).await {
        assert_eq!(answer.status(), 200);
    }
    assert_eq!(in_flight.end().await, "HTTP/1.1 201 Created");
    process.wait_for_exit().await;
}

#[testkit::test(slow)]
async fn processes_replaced_one_by_one_lose_no_edits_or_requests(db: PgPool) {
    let (deploys, seed) = cases("QUORUM_DEPLOYS", 2);
    let mut rng = StdRng::seed_from_u64(seed);
    let (nats, world) = (Nats::start().await, World::new(&db).await);
    let tokens = [create_token(&world, &world.ada).await, create_token(&world, &world.ben).await];
    // The fixture's designs use numbers without advancing the counter.
    let team: String = sqlx::query_scalar("update teams set next_design = 1000 returning slug").fetch_one(&db).await.unwrap();
    let mut writers = Vec::new();
    for _ in 0..TEXTS {
        let proposal = create_document(&world).await;
        writers.extend(tokens.iter().cycle().take(WRITERS).map(|token| Writer::new(proposal, token.clone(), rng.random())));
    }
    let read = format!("/api/v1/proposals/{}/text", writers[0].proposal);
    world.rooms.shutdown().await;

    let mut processes = [start_process(&db, &nats).await, start_process(&db, &nats).await];
    let mut load = Load { typing: [Vec::new(), Vec::new()], cancel: CancellationToken::new() };
    let second = writers.split_off(writers.len() / 2);
    load.write_at(0, &processes[0], writers);
    load.write_at(1, &processes[1], second);
    for deploy in 1..=deploys {
        for which in [0, 1] {
            load.wait_until_writing(which, &processes[which]).await;
            tokio::time::sleep(Duration::from_millis(rng.random_range(200..1_000))).await;
            let new = start_process(&db, &nats).await;
            stop(std::mem::replace(&mut processes[which], new), &team, &tokens[0], &read).await;
            let writers = load.join_writers(which).await;
            let codes: Vec<_> = writers.iter().map(|writer| writer.client().closed).collect();
            assert!(!codes.is_empty() && codes.iter().all(|code| *code == Some(1012)), "seed {seed}: {codes:?}");
            let other = 1 - which;
            let promises = assert_durable(&world, &writers).await;
            assert!(promises > 0, "nobody has written anything");
            println!("deploy {deploy}, process {which}: {promises} edits were promised to {} who were there, and are there", writers.len());
            // They reconnect to the other process, whose writers were not interrupted.
            assert!(load.typing[other].iter().all(|typing| !typing.is_finished()), "seed {seed}: somebody else was cut off");
            load.write_at(other, &processes[other], writers);
        }
    }
    load.cancel.cancel();
    let mut writers = load.join_writers(0).await;
    writers.extend(load.join_writers(1).await);
    assert!(writers.iter().all(|writer| !writer.is_closed()), "seed {seed}");
    println!("{} edits in all", assert_durable(&world, &writers).await);
}
