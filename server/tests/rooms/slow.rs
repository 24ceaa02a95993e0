//! A thousand connections to one text that is rewritten repeatedly, half of which never read. Those are closed, the others receive
//! everything, and the server's memory stays flat. Then the slow clients reconnect and get the same text.

use std::process::Command;

use futures::future::join_all;
use rooms::Limits;
use rooms::websocket::outgoing::FRAME_OVERHEAD_BYTES;
use sqlx::PgPool;
use yrs::{Text, Transact};

use crate::rooms::client::{Client, document};
use crate::rooms::process::{Process, create_token};
use crate::rooms::support::World;

/// The number of connections of each kind.
const READERS: usize = 500;
const SLOW: usize = 500;

/// The number of connections that are opened between two writes. The server closes a connection that has read nothing for a minute.
const BATCH: usize = 50;

/// The size of the text, and so of a frame, in bytes.
const TEXT: usize = 16 << 10;
/// Frames between two progress checks, few enough that active readers do not fall behind.
const ROUND: usize = 32;
/// Far more than a socket's kernel buffers and a peer's queue can hold.
const ROUNDS: usize = 200;

/// Returns the memory allowed for unread frames. Each socket has a queue, but all sockets share the frames.
fn memory_bound(limits: &Limits) -> usize {
    let (queue, frame) = (limits.peer_frames, TEXT + ROUNDS * ROUND + 1_000);
    (READERS + SLOW) * queue.next_power_of_two() * FRAME_OVERHEAD_BYTES + queue * frame
}

/// Raises the open-file limit, which is often too low for a thousand connections.
fn raise_file_limit() {
    let process = std::process::id().to_string();
    let allowed = Command::new("prlimit").args(["--pid", &process, "--nofile=8192:"]).status().unwrap();
    assert!(allowed.success(), "this rig needs 8,192 open files: raise ulimit -Hn");
}

/// Opens connections and waits until they have the text.
async fn connect(address: &str, count: usize) -> Vec<Client> {
    let mut clients = Vec::new();
    for _ in 0..count {
        let mut client = Client::connect(address, document()).await;
        client.until(|client| client.step2_received > 0 && client.step1_received > 0).await;
        clients.push(client);
    }
    clients
}

/// Replaces the whole text.
async fn write(ada: &mut Client, bytes: usize) {
    ada.delete(0, length(ada)).await;
    ada.insert(0, &"x".repeat(bytes)).await;
    ada.wait_saved().await;
}

fn length(client: &Client) -> u32 {
    client.text.len(&client.doc.transact())
}

/// Waits until every client has a text of this length.
async fn wait_for_length(clients: &mut [Client], bytes: usize) {
    join_all(clients.iter_mut().map(|client| client.until(move |client| length(client) as usize == bytes))).await;
}

#[testkit::test(own_process)]
#[ignore = "exhaustive: make prove ONLY=sweeps"]
async fn five_hundred_clients_that_never_read_are_closed_without_affecting_others(db: PgPool) {
    raise_file_limit();
    let world = World::new(&db).await;
    let token = create_token(&world, &world.ada).await;
    world.rooms.shutdown().await;
    let process =
        Process::start_with(&db, &[("QUORUM_SOCKETS_PER_ACCOUNT", "2000"), ("QUORUM_SOCKET_BYTES_PER_SECOND", "1000000000")]).await;
    let address = format!("{}/sync/{}?token={token}&acks=1", process.socket_url(), world.document);
    let slow = connect(&address, SLOW).await;
    let (mut ada, mut readers) = (connect(&address, 1).await.remove(0), Vec::new());
    for opened in (BATCH..=READERS).step_by(BATCH) {
        readers.extend(connect(&address, BATCH).await);
        write(&mut ada, opened).await;
        wait_for_length(&mut readers, opened).await;
    }

    let before = process.resident_bytes();
    let (mut peak, mut round, mut bytes) = (before, 0, 0);
    // On a busy machine they are closed for silence before their queues fill up.
    while process.metric("quorum_peers").await > READERS as u64 + 1 {
        assert!(round < ROUNDS, "not all of those who do not read are closed");
        for frame in 1..=ROUND {
            // Each text is longer than the last and is received before the next is written, because faster edits are merged.
            bytes = TEXT + round * ROUND + frame;
            write(&mut ada, bytes).await;
            wait_for_length(&mut readers[..1], bytes).await;
        }
        wait_for_length(&mut readers, bytes).await;
        peak = peak.max(process.resident_bytes());
        round += 1;
    }
    let (grown, bound) = (peak - before, memory_bound(&Limits::default()));
    println!("{round} rounds; memory grew by {} KB; {} KB are allowed", grown >> 10, bound >> 10);
    assert!(grown <= bound, "memory grew by {grown} bytes; {bound} are allowed");
    assert_eq!(process.metric("quorum_peers").await, READERS as u64 + 1, "somebody who reads was closed");

    let mut told = 0;
    for mut client in slow {
        // A client that stalls for too long does not even get a close frame.
        let code = client.until_closed().await;
        assert!([4509, 1006].contains(&code), "{code}");
        told += usize::from(code == 4509);
        readers.push(Client::connect(&address, client.doc).await);
        if readers.len().is_multiple_of(BATCH) {
            bytes += 1;
            write(&mut ada, bytes).await;
            wait_for_length(&mut readers, bytes).await;
        }
    }
    println!("{told} of {SLOW} were told why");
    write(&mut ada, 7).await;
    wait_for_length(&mut readers, 7).await;
    assert!(readers.iter().all(|client| client.text() == "xxxxxxx"));
}
