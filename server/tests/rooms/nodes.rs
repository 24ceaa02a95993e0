//! Several nodes on one log, connected by a real NATS that works, is unreliable or is unavailable.

use std::time::Duration;

use bus::{Bus, Hint, NatsLink, SubjectPrefix};
use db::log::{Snapshot, delete_compacted, insert_snapshot};
use nats::{Nats, Relay};
use platform::clock::Clock;
use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};
use rooms::log::{load, text_hash};
use rooms::{CommittedText, Rooms};
use sqlx::{AssertSqlSafe, PgPool};
use testkit::random::{cases, print_replay_command};

use crate::rooms::client::{Client, Server};
use crate::rooms::support::{World, test_limits};

pub mod nats;

/// Starts another node with the same log and its own bus connection.
pub async fn node(world: &World, address: &str, prefix: SubjectPrefix) -> World {
    let bus = Bus::with_link(NatsLink::connect(address, prefix).await.unwrap()).await;
    let rooms = Rooms::with_limits(world.db.clone(), Clock::system(), &bus, test_limits());
    World { rooms, bus, ..world.clone() }
}

fn prefix(tell: &str, hear: &str) -> SubjectPrefix {
    SubjectPrefix { publish: tell.into(), subscribe: hear.into() }
}

/// Waits until both clients have the log's text.
async fn wait_until_converged(ada: &mut Client, ben: &mut Client, world: &World) {
    ada.wait_saved().await;
    ben.wait_saved().await;
    let text = world.second_node().text().await;
    ada.until(|ada| ada.text() == text).await;
    ben.until(|ben| ben.text() == text).await;
}

#[testkit::test(slow)]
async fn people_on_two_nodes_write_one_text_and_see_each_other(db: PgPool) {
    let nats = Nats::start().await;
    let world = World::new(&db).await;
    let (one, two) =
        (node(&world, &nats.address, SubjectPrefix::default()).await, node(&world, &nats.address, SubjectPrefix::default()).await);
    let (here, there) = (Server::start(&one).await, Server::start(&two).await);
    let (mut ada, mut ben) = (Client::open_synced(&here, &one, &one.ada).await, Client::open_synced(&there, &two, &two.ben).await);
    ada.insert(0, "from one ").await;
    ben.until(|ben| ben.text() == "from one ").await;
    ben.insert(9, "and two").await;
    ada.until(|ada| ada.text() == "from one and two").await;

    let me = ben.doc.client_id().get();
    ben.send_presence(me, 1, r#"{"cursor":3}"#).await;
    ada.until(|ada| ada.presence.get(&me).is_some_and(|(_, state)| state["user"]["name"] == "Ben")).await;
    // A later client learns who is present.
    let mut cem = Client::open_synced(&here, &one, &one.cem).await;
    cem.until(|cem| cem.presence.contains_key(&me)).await;
    drop(ben);
    ada.until(|ada| ada.presence.get(&me).is_some_and(|(_, state)| state.is_null())).await;
}

#[testkit::test(slow)]
async fn holds_and_revoked_access_propagate_between_nodes(db: PgPool) {
    let nats = Nats::start().await;
    let world = World::new(&db).await;
    let (one, two) =
        (node(&world, &nats.address, SubjectPrefix::default()).await, node(&world, &nats.address, SubjectPrefix::default()).await);
    let there = Server::start(&two).await;
    let mut ada = Client::open_synced(&there, &two, &two.ada).await;
    one.set_state("held").await;
    one.bus.publish(Hint::Proposal { team: one.team, id: one.document });
    let mut at = 0;
    while ada.refused.is_empty() {
        ada.insert(at, "x").await;
        ada.wait_handled().await;
        at += 1;
    }
    assert_eq!(ada.refused[0], "held");
    one.set_role(one.ada.account, "").await;
    one.bus.publish(Hint::Access { account: one.ada.account });
    assert_eq!(ada.until_closed().await, 4403);
}

#[testkit::test(slow)]
async fn a_bus_that_loses_repeats_and_reorders_messages_loses_no_edits(db: PgPool) {
    let (buses, first) = cases("QUORUM_BUSES", 1);
    for seed in first..first + buses {
        print_replay_command("QUORUM_BUSES", 1, seed);
        write_over_a_bad_bus(&db, seed).await;
    }
}

async fn write_over_a_bad_bus(db: &PgPool, seed: u64) {
    let mut rng = StdRng::seed_from_u64(seed);
    let nats = Nats::start().await;
    let world = World::new(db).await;
    let _relays = (Relay::start(&nats.address, "a", "b", seed).await, Relay::start(&nats.address, "b", "a", seed + 1).await);
    let (one, two) =
        (node(&world, &nats.address, prefix("a.out", "a.in")).await, node(&world, &nats.address, prefix("b.out", "b.in")).await);
    let (here, there) = (Server::start(&one).await, Server::start(&two).await);
    let (mut ada, mut ben) = (Client::open_synced(&here, &one, &one.ada).await, Client::open_synced(&there, &two, &two.ben).await);
    for round in 0..60 {
        let who = if rng.random_bool(0.5) { &mut ada } else { &mut ben };
        let length = u32::try_from(who.text().len()).unwrap();
        if length > 20 && rng.random_bool(0.3) {
            who.delete(rng.random_range(0..length - 5), 5).await;
        } else {
            who.insert(rng.random_range(0..=length), &format!("{round} ")).await;
        }
        if rng.random_bool(0.3) {
            ada.wait_handled().await;
            ben.wait_handled().await;
        }
    }
    wait_until_converged(&mut ada, &mut ben, &world).await;
}

#[testkit::test]
async fn without_a_bus_nodes_find_each_others_edits_in_the_log(db: PgPool) {
    let world = World::new(&db).await;
    let nobody = "nats://127.0.0.1:1";
    let (one, two) = (node(&world, nobody, SubjectPrefix::default()).await, node(&world, nobody, SubjectPrefix::default()).await);
    let (here, there) = (Server::start(&one).await, Server::start(&two).await);
    let (mut ada, mut ben) = (Client::open_synced(&here, &one, &one.ada).await, Client::open_synced(&there, &two, &two.ben).await);
    ada.insert(0, "one ").await;
    ada.wait_saved().await;
    ben.insert(0, "two ").await;
    ben.wait_saved().await;
    ben.insert(0, "three ").await;
    wait_until_converged(&mut ada, &mut ben, &world).await;
    assert_eq!(ada.text().len(), "one two three ".len());
    assert_eq!((ada.closed, ben.closed), (None, None));
}

#[testkit::test]
async fn an_unavailable_bus_does_not_block_editing(db: PgPool) {
    let world = World::new(&db).await;
    let one = node(&world, "nats://127.0.0.1:1", SubjectPrefix::default()).await;
    for _ in 0..10_000 {
        one.bus.publish(Hint::Designs { team: one.team });
        tokio::task::yield_now().await;
    }
    assert_eq!(one.text().await, "");
    let server = Server::start(&one).await;
    let mut ada = Client::open_synced(&server, &one, &one.ada).await;
    ada.insert(0, "at once").await;
    ada.wait_saved().await;
}

#[testkit::test(own_database)]
async fn a_text_compacted_by_another_process_during_a_read_is_not_damaged(db: PgPool) {
    let world = World::new(&db).await;
    world.set_text("one").await.unwrap();
    let mut line = db.acquire().await.unwrap();
    let reader: i32 = sqlx::query_scalar("select pg_backend_pid()").fetch_one(&mut *line).await.unwrap();
    let stops_the_reader = format!(
        "create function stopped(head bigint) returns bigint language plpgsql as $$ begin
            if pg_backend_pid() = {reader} then perform pg_advisory_xact_lock(1); end if;
            return head;
        end $$;
        alter view logs rename to quick_logs;
        create view logs as select id, team, state, indexed, stopped(head) as head from quick_logs;"
    );
    sqlx::raw_sql(AssertSqlSafe(stops_the_reader)).execute(&db).await.unwrap();
    let mut compacting = db.begin().await.unwrap();
    sqlx::query("select pg_advisory_xact_lock(1)").execute(&mut *compacting).await.unwrap();
    let reading = load(&mut line, world.document);
    let other = async {
        // The reader has read only the head so far.
        let waits = "select exists (
            select from pg_locks join pg_database on pg_database.oid = pg_locks.database
            where datname = current_database() and locktype = 'advisory' and not granted
        )";
        while !sqlx::query_scalar::<_, bool>(waits).fetch_one(&db).await.unwrap() {}
        world.set_text("one two").await.unwrap();
        let CommittedText { text, seq, state } = world.rooms.read(world.document).await.unwrap();
        let snapshot = Snapshot::new(seq, state, text_hash(&text));
        insert_snapshot(&mut *compacting, world.document, &snapshot, Clock::system().now()).await.unwrap();
        delete_compacted(&mut compacting, world.document, seq).await.unwrap();
        compacting.commit().await.unwrap();
    };
    let (loaded, ()) = tokio::join!(reading, other);
    let mut loaded = loaded.unwrap();
    assert_eq!((loaded.damaged, loaded.document.text().unwrap().as_str()), (0, "one two"));
}

#[testkit::test(slow)]
async fn both_nodes_compact_one_log_and_nothing_is_lost(db: PgPool) {
    let nats = Nats::start().await;
    let world = World::new(&db).await;
    let few = || rooms::Limits { snapshot_rows: 3, ..test_limits() };
    let node = async |world: &World| {
        let bus = Bus::with_link(NatsLink::connect(&nats.address, SubjectPrefix::default()).await.unwrap()).await;
        World { rooms: Rooms::with_limits(world.db.clone(), Clock::system(), &bus, few()), bus, ..world.clone() }
    };
    let (one, two) = (node(&world).await, node(&world).await);
    let (here, there) = (Server::start(&one).await, Server::start(&two).await);
    let (mut ada, mut ben) = (Client::open_synced(&here, &one, &one.ada).await, Client::open_synced(&there, &two, &two.ben).await);
    for n in 0..40 {
        ada.insert(0, &format!("a{n} ")).await;
        ben.insert(0, &format!("b{n} ")).await;
        if n % 4 == 0 {
            ada.wait_saved().await;
            ben.wait_saved().await;
        }
    }
    wait_until_converged(&mut ada, &mut ben, &world).await;
    for n in 0..40 {
        assert_eq!(ada.text().matches(&format!("a{n} ")).count(), 1);
        assert_eq!(ada.text().matches(&format!("b{n} ")).count(), 1);
    }
    tokio::time::timeout(Duration::from_secs(20), one.rooms.shutdown()).await.unwrap();
    tokio::time::timeout(Duration::from_secs(20), two.rooms.shutdown()).await.unwrap();
    assert_eq!(world.second_node().text().await, ada.text());
}
