//! The server's own operations on live documents: reading, editing, ranges, lineage and new documents.

use model::ids::ProposalId;
use platform::clock::fresh_id;
use rooms::log::{InitialContent, text_at_head};
use rooms::{AnchorRange, IncomingVersion, RoomError, ServerEdit, TextChange, lineage};
use sqlx::PgPool;

use crate::rooms::support::{World, insert_proposal};

#[testkit::test]
async fn an_edit_is_read_back_and_survives_a_restart(db: PgPool) {
    let world = World::new(&db).await;
    assert_eq!(world.set_text("# Ledger\n\nOne 💡 idea.\n").await, Ok(1));
    assert_eq!(world.set_text("# Ledger\n\nTwo 💡💡 ideas.\n").await, Ok(2));
    assert_eq!(world.text().await, "# Ledger\n\nTwo 💡💡 ideas.\n");
    let world = world.restarted().await;
    let reading = world.rooms.read(world.document).await.unwrap();
    assert_eq!((reading.text.as_str(), reading.seq), ("# Ledger\n\nTwo 💡💡 ideas.\n", 2));
    assert_eq!(lineage::text(&reading.state).unwrap(), reading.text);
}

#[testkit::test]
async fn an_unknown_document_is_not_found_and_not_kept_open(db: PgPool) {
    let world = World::new(&db).await;
    assert_eq!(world.rooms.read(ProposalId(fresh_id())).await.unwrap_err(), RoomError::NotFound);
    assert_eq!(world.rooms.open_count(), 0);
}

#[testkit::test]
async fn an_edit_with_a_cause_is_applied_once(db: PgPool) {
    let world = World::new(&db).await;
    world.set_text("one two").await.unwrap();
    let edit = |text: &str| ServerEdit { account: None, cause: Some("version 7".into()), change: TextChange::Text(text.into()) };
    let (first, second) =
        tokio::join!(world.rooms.edit(world.document, edit("one 2")), world.rooms.edit(world.document, edit("one 2 two")));
    assert_eq!(first, second);
    let text = world.text().await;
    let world = world.restarted().await;
    assert_eq!(world.rooms.edit(world.document, edit("1 2")).await, first);
    assert_eq!(world.text().await, text);
}

#[testkit::test]
async fn a_held_document_accepts_only_system_edits_and_a_closed_document_accepts_none(db: PgPool) {
    let world = World::new(&db).await;
    world.set_state("held").await;
    world.rooms.refresh(world.document).await;
    // An edit requested by a person counts as theirs, even if the server makes it.
    assert_eq!(world.set_text("by a person").await, Err(RoomError::ReadOnly));
    let own = ServerEdit { account: None, cause: None, change: TextChange::Text("held".into()) };
    assert_eq!(world.rooms.edit(world.document, own).await, Ok(1));
    world.set_state("closed").await;
    // Only the database knows the state, so the append detects it.
    assert_eq!(world.set_text("closed").await, Err(RoomError::ReadOnly));
    assert_eq!(world.text().await, "held");
    // Now the room knows it too.
    assert_eq!(world.set_text("closed").await, Err(RoomError::ReadOnly));
    world.set_state("open").await;
    world.rooms.refresh(world.document).await;
    assert_eq!(world.set_text("open").await, Ok(2));
}

#[testkit::test]
async fn the_server_cannot_edit_for_a_person_who_may_not_write(db: PgPool) {
    let world = World::new(&db).await;
    world.set_role(world.ada.account, "commenter").await;
    assert_eq!(world.set_text("by a commenter").await, Err(RoomError::ReadOnly));
    assert_eq!(world.text().await, "");
}

#[testkit::test]
async fn ranges_follow_their_text_and_invalid_ranges_resolve_to_none(db: PgPool) {
    let world = World::new(&db).await;
    world.set_text("The 💡 ledger writes first.").await.unwrap();
    let seq = world.rooms.read(world.document).await.unwrap().seq;
    let ranges = world.rooms.anchor(world.document, seq, vec![(7, 13), (4, 6), (100, 120)]).await.unwrap();
    assert_eq!(ranges[2], None, "beyond the end");
    world.set_text("Always: the 💡 ledger writes first.").await.unwrap();
    let kept: Vec<AnchorRange> = ranges.iter().flatten().cloned().collect();
    let (reading, places) = world.rooms.resolve(world.document, kept).await.unwrap();
    let utf16: Vec<u16> = reading.text.encode_utf16().collect();
    let shown: Vec<_> =
        places.iter().map(|place| place.map(|(from, to)| String::from_utf16(&utf16[from as usize..to as usize]).unwrap())).collect();
    assert_eq!(shown, [Some("ledger".into()), Some("💡".into())]);
    let nonsense = AnchorRange { start: vec![9, 9], end: vec![] };
    assert_eq!(world.rooms.resolve(world.document, vec![nonsense]).await.unwrap().1, [None]);
}

#[testkit::test]
async fn ranges_in_an_older_text_resolve_in_the_newer_text(db: PgPool) {
    let world = World::new(&db).await;
    let seq = world.set_text("alpha beta gamma").await.unwrap();
    world.set_text("new words before alpha beta gamma").await.unwrap();
    let ranges = world.rooms.anchor(world.document, seq, vec![(6, 10)]).await.unwrap();
    let (_, places) = world.rooms.resolve(world.document, ranges.into_iter().flatten().collect()).await.unwrap();
    assert_eq!(places, [Some((23, 27))]);
}

#[testkit::test]
async fn an_import_records_an_author_and_a_fork_does_not(db: PgPool) {
    let world = World::new(&db).await;
    let version = lineage::advance(&[], "accepted text\n", lineage::random_client()).unwrap();
    let fork = insert_proposal(&db, world.team).await;
    world.create_log(fork, InitialContent::Fork(&version.state)).await;
    let import = insert_proposal(&db, world.team).await;
    world.create_log(import, InitialContent::Written(&version.state, world.ada.account)).await;
    for (document, authors) in [(fork, 0), (import, 1)] {
        assert_eq!(world.rooms.read(document).await.unwrap().text, "accepted text\n");
        let found: i64 =
            sqlx::query_scalar("select count(*) from contributions where document = $1").bind(document.0).fetch_one(&db).await.unwrap();
        assert_eq!(found, authors);
        let mut transaction = db.begin().await.unwrap();
        assert_eq!(text_at_head(&mut transaction, document).await.unwrap().0, "accepted text\n");
    }
}

#[testkit::test]
async fn a_merged_version_is_applied_alongside_live_edits_and_raises_the_base(db: PgPool) {
    let world = World::new(&db).await;
    let one = lineage::advance(&[], "Alpha beta.\n", lineage::random_client()).unwrap();
    let two = lineage::advance(&one.state, "Alpha BETA.\n", lineage::random_client()).unwrap();
    let fork = insert_proposal(&db, world.team).await;
    world.create_log(fork, InitialContent::Fork(&one.state)).await;
    let mine = ServerEdit { account: Some(world.ada.account), cause: None, change: TextChange::Text("Alpha beta. Gamma.\n".into()) };
    world.rooms.edit(fork, mine).await.unwrap();
    let arrival = || ServerEdit {
        account: None,
        cause: Some("version 2".into()),
        change: TextChange::Version(IncomingVersion {
            number: 2,
            update: two.update.clone(),
            previous_text: "Alpha beta.\n".into(),
            text: "Alpha BETA.\n".into(),
            replaced: Default::default(),
        }),
    };
    assert_eq!(world.rooms.edit(fork, arrival()).await, Ok(2));
    assert_eq!(world.rooms.edit(fork, arrival()).await, Ok(2), "a retried job");
    assert_eq!(world.rooms.read(fork).await.unwrap().text, "Alpha BETA. Gamma.\n");
    let base: i32 = sqlx::query_scalar("select base from proposals where id = $1").bind(fork.0).fetch_one(&db).await.unwrap();
    assert_eq!(base, 2);
}

#[test]
fn a_lineage_advances_from_text_to_text() {
    let mut state = Vec::new();
    for text in ["", "one\n", "one 💡\n", "👩‍👩‍👧 one 💡 two\n", "two\n", ""] {
        let step = lineage::advance(&state, text, lineage::random_client()).unwrap();
        assert_eq!(lineage::text(&step.state).unwrap(), text);
        state = step.state;
    }
}
