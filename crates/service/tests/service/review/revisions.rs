//! What a revision freezes during concurrent edits, and how the server responds while the log cannot be written.

use std::time::Duration;

use api::designs::{BrowseDesigns, RenameDesign};
use api::proposals::{CompareSides, ReadProposal, RestoreRevision};
use api::reviews::GetGate;
use api::threads::{Reply, StartThread};
use bus::Bus;
use bytes::Bytes;
use model::account::Caller;
use model::diff::DiffMode;
use model::error::{AppError, Result};
use model::ids::ProposalId;
use model::listing::ListQuery;
use model::review::Verdict;
use model::revision::ComparisonSide;
use model::thread::{Kind, NewThread, ThreadTarget};
use platform::clock::Clock;
use platform::public_url::PublicUrl;
use rooms::{Limits, Peer, lineage, wire};
use service::{Links, Passwords, Service, ServiceConfig};
use sqlx::PgPool;
use testkit::outlet::{RoomReceiver, room_channel};
use testkit::world::{SLUG, TEXT, World, wait_for_blocked_queries};
use tokio_util::task::TaskTracker;

/// Creates a service with custom limits.
fn service(db: &PgPool, limits: Limits) -> Service {
    let url: PublicUrl = "http://127.0.0.1:3000".parse().unwrap();
    let people = ServiceConfig {
        links: Links::new(url),
        mail: None,
        set_up_code: None,
        passwords: Passwords::default(),
        tasks: TaskTracker::default(),
    };
    Service::with_limits(db.clone(), Clock::system(), people, limits, Bus::default())
}

/// Connects a client that replaces the live text.
async fn connect_and_type(world: &World, who: &Caller, proposal: ProposalId, text: &str) -> (Peer, RoomReceiver) {
    let state = world.service.rooms().read(proposal).await.unwrap().state;
    let update = lineage::advance(&state, text, lineage::random_client()).unwrap().update;
    let (connection, receiver) = room_channel();
    let peer = world.service.rooms().connect(proposal, who, true, connection).await.unwrap();
    assert!(peer.send(wire::update(&update)).await);
    (peer, receiver)
}

/// Waits for a specific message.
async fn wait_for_message(receiver: &mut RoomReceiver, wanted: Bytes) {
    while receiver.next().await.expect("the connection stays") != wanted {}
}

#[testkit::test]
async fn the_senders_pending_edit_is_committed_and_included_in_the_revision(db: PgPool) {
    let mut world = World::new(db).await;
    world.service = service(&world.db, Limits { slow_commit: Duration::from_hours(1), ..Limits::default() });
    let proposal = world.draft_proposal().await;
    let mut block = world.db.begin().await.unwrap();
    sqlx::raw_sql("lock table updates in exclusive mode").execute(&mut *block).await.unwrap();
    let (_browser, mut receiver) = connect_and_type(&world, &world.ada, proposal, &format!("{TEXT}\nLast words.\n")).await;
    wait_for_blocked_queries(&world.db, 1).await;
    let sending = tokio::spawn({
        let world = world.clone();
        async move { world.send(proposal).await }
    });
    tokio::task::yield_now().await;
    block.rollback().await.unwrap();
    assert_eq!(sending.await.unwrap(), Ok(1));
    wait_for_message(&mut receiver, wire::committed(1)).await;
    let (text, seq): (String, i64) = sqlx::query_as("select text, seq from revisions").fetch_one(&world.db).await.unwrap();
    assert_eq!((text, seq), (format!("{TEXT}\nLast words.\n"), 2));
}

#[testkit::test]
async fn later_edits_never_change_a_revision(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let row = async || -> String {
        sqlx::query_scalar("select json_agg(r order by number)::text from revisions r where number = 1").fetch_one(&world.db).await.unwrap()
    };
    let before = row().await;
    world.write(&world.ada, proposal, "# Ledger\n\nNew.\n").await;
    world.send(proposal).await.unwrap();
    world.service.call(&world.ada, RenameDesign { team: SLUG.into(), number: 1, title: "Journal".into() }).await.unwrap();
    world.send(proposal).await.unwrap();
    assert_eq!(row().await, before);
    let titles: Vec<String> = sqlx::query_scalar("select title from revisions order by number").fetch_all(&world.db).await.unwrap();
    assert_eq!(titles, ["Ledger", "Ledger", "Journal"]);
}

#[testkit::test]
async fn a_revisions_hash_covers_its_title_and_text(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let hash = async |number: i32| -> Vec<u8> {
        sqlx::query_scalar("select content_hash from revisions where number = $1").bind(number).fetch_one(&world.db).await.unwrap()
    };
    world.service.call(&world.ada, RenameDesign { team: SLUG.into(), number: 1, title: "Journal".into() }).await.unwrap();
    assert_eq!(world.send(proposal).await, Ok(2));
    world.write(&world.ada, proposal, &TEXT.replace("twice", "once")).await;
    assert_eq!(world.send(proposal).await, Ok(3));
    world.write(&world.ada, proposal, TEXT).await;
    world.service.call(&world.ada, RenameDesign { team: SLUG.into(), number: 1, title: "Ledger".into() }).await.unwrap();
    assert_eq!(world.send(proposal).await, Ok(4));
    let hashes = [hash(1).await, hash(2).await, hash(3).await, hash(4).await];
    assert_eq!(hashes[0], hashes[3], "the same title and text");
    assert!(hashes[0] != hashes[1] && hashes[1] != hashes[2] && hashes[0] != hashes[2]);
    assert_eq!(world.send(proposal).await, Ok(4), "and revision 1's content is no change of revision 4");
}

#[testkit::test]
async fn ranges_in_a_revisions_state_resolve_in_the_later_live_text(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    world.write(&world.ada, proposal, &format!("# Preface\n\n{}", TEXT.replace("twice", "three times"))).await;
    let state: Vec<u8> = sqlx::query_scalar("select state from revisions").fetch_one(&world.db).await.unwrap();
    assert_eq!(lineage::text(&state).unwrap(), TEXT);
    let mut frozen = rooms::document::Document::open([state.as_slice()]).unwrap();
    let from = u32::try_from(TEXT.find("One table").unwrap()).unwrap();
    let range = frozen.anchor(&[(from, from + 9)]).unwrap().remove(0).unwrap();
    let (reading, found) = world.service.rooms().resolve(proposal, vec![range]).await.unwrap();
    let (from, to) = found[0].unwrap();
    assert_eq!(&reading.text[from as usize..to as usize], "One table");
}

#[testkit::test]
async fn the_server_returns_503_while_the_log_cannot_be_written_and_then_recovers(db: PgPool) {
    let mut world = World::new(db).await;
    world.service = service(&world.db, Limits { slow_commit: Duration::from_secs(2), ..Limits::default() });
    let proposal = world.sent_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Nit).await;
    let mut block = world.db.begin().await.unwrap();
    sqlx::raw_sql("lock table updates in exclusive mode").execute(&mut *block).await.unwrap();
    let (_browser, mut receiver) = connect_and_type(&world, &world.ada, proposal, "# Ledger\n\nNot on the server yet.\n").await;
    wait_for_message(&mut receiver, wire::mode(true)).await;

    let (service, ada, bo) = (&world.service, &world.ada, &world.bo);
    let new = NewThread { proposal, place: ThreadTarget::Whole, quote: String::new(), kind: Kind::Nit, body: "Hm.".into(), draft: false };
    let status = |answer: Result<()>| answer.map_or_else(|error| error.status(), |()| 200);
    let answers = [
        ("text", status(service.export_proposal(bo, proposal, false).await.map(drop).map_err(AppError::from)), 503),
        ("read", status(service.call(bo, ReadProposal { proposal, side: ComparisonSide::Live }).await.map(drop)), 503),
        (
            "compare",
            status(
                service
                    .call(
                        bo,
                        CompareSides { proposal, from: ComparisonSide::Revision(1), to: ComparisonSide::Live, view: DiffMode::Rendered },
                    )
                    .await
                    .map(drop),
            ),
            503,
        ),
        ("gate", status(service.call(bo, GetGate { proposal }).await.map(drop)), 503),
        ("send", status(world.send(proposal).await.map(drop)), 503),
        ("put back", status(service.call(ada, RestoreRevision { proposal, revision: 1 }).await), 503),
        ("start a thread", status(service.call(bo, StartThread { id: None, thread: new }).await.map(drop)), 503),
        // Anything that does not need the live text still works.
        ("a revision", status(service.call(bo, ReadProposal { proposal, side: ComparisonSide::Revision(1) }).await.map(drop)), 200),
        ("list", status(service.call(bo, BrowseDesigns { team: SLUG.into(), query: ListQuery::default() }).await.map(drop)), 200),
        ("reply", status(service.call(bo, Reply { id: None, thread, body: "Hm.".into() }).await.map(drop)), 200),
        ("review", status(world.review(bo, proposal, 1, Verdict::Comment).await.map(drop)), 200),
    ];
    for (what, answered, expected) in answers {
        assert_eq!(answered, expected, "{what}");
    }

    block.rollback().await.unwrap();
    wait_for_message(&mut receiver, wire::mode(false)).await;
    assert_eq!(world.text(proposal).await, "# Ledger\n\nNot on the server yet.\n");
    assert_eq!(world.send(proposal).await, Ok(2));
}
