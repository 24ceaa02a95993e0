//! The authors of a revision are exactly those with an update in it, however small.

use api::designs::CreateProposal;
use api::proposals::{GetProposal, MergeProposal, RestoreRevision};
use model::account::Caller;
use model::gate::RequirementName::{Approved, TextAsRevised};
use model::ids::ProposalId;
use model::review::Verdict;
use rooms::document::Document;
use rooms::{lineage, wire};
use sqlx::PgPool;
use testkit::outlet::room_channel;
use testkit::world::{SLUG, TEXT, World};

/// Returns the names of a document's authors up to its newest revision.
async fn authors(world: &World, proposal: ProposalId) -> Vec<String> {
    let seq: i64 = sqlx::query_scalar("select coalesce(max(seq), 0) from revisions where proposal = $1")
        .bind(proposal.0)
        .fetch_one(&world.db)
        .await
        .unwrap();
    let authors = db::authors::list_up_to(&world.db, proposal, seq).await.unwrap();
    authors.into_iter().map(|author| author.name).collect()
}

/// Replaces the live text through a client connection and waits until it is saved.
async fn type_in_browser(world: &World, who: &Caller, proposal: ProposalId, text: &str) {
    let state = world.service.rooms().read(proposal).await.unwrap().state;
    let update = lineage::advance(&state, text, lineage::random_client()).unwrap().update;
    let (connection, mut receiver) = room_channel();
    let peer = world.service.rooms().connect(proposal, who, true, connection).await.unwrap();
    assert!(peer.send(wire::update(&update)).await);
    let saved = wire::committed(1);
    while receiver.next().await.expect("the connection stays") != saved {}
}

#[testkit::test]
async fn deleting_text_makes_a_person_an_author(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    type_in_browser(&world, &world.cy, proposal, &TEXT.replace("Every payment is written twice.", "")).await;
    assert!(
        world.service.call(&world.cy, GetProposal { team: SLUG.into(), design: 1, number: 1 }).await.unwrap().wrote,
        "the page says that their approval will not count"
    );
    world.send(proposal).await.unwrap();
    assert_eq!(authors(&world, proposal).await, ["Ada", "Cy"]);
    world.review(&world.cy, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [Approved]);
}

#[testkit::test]
async fn two_people_who_only_delete_are_both_authors(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    for (who, text) in [(&world.cy, "Ledger\n\nEvery payment"), (&world.di, "Ledger\n\nEvery"), (&world.cy, "Ledger\n")] {
        type_in_browser(&world, who, proposal, text).await;
    }
    world.send(proposal).await.unwrap();
    assert_eq!(authors(&world, proposal).await, ["Ada", "Cy", "Di"]);
}

#[testkit::test]
async fn restoring_a_shorter_text_makes_a_person_an_author(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    world.write(&world.ada, proposal, &format!("{TEXT}\nMore.\n")).await;
    world.service.call(&world.cy, RestoreRevision { proposal, revision: 1 }).await.unwrap();
    assert!(world.service.call(&world.cy, GetProposal { team: SLUG.into(), design: 1, number: 1 }).await.unwrap().wrote);
}

#[testkit::test]
async fn an_undone_edit_still_makes_a_person_an_author(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    type_in_browser(&world, &world.cy, proposal, &format!("{TEXT}x")).await;
    type_in_browser(&world, &world.cy, proposal, TEXT).await;
    world.send(proposal).await.unwrap();
    world.review(&world.cy, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [Approved]);
}

#[testkit::test]
async fn editing_after_a_revision_was_sent_does_not_make_a_person_its_author(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    world.review(&world.cy, proposal, 1, Verdict::Approve).await.unwrap();
    world.write(&world.cy, proposal, "Mine.").await;
    assert_eq!(world.unmet_requirements(proposal).await, [TextAsRevised]);
    world.service.call(&world.ada, RestoreRevision { proposal, revision: 1 }).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [], "revision 1 is what Cy read and had no part in");
    assert_eq!(authors(&world, proposal).await, ["Ada"]);
}

#[testkit::test]
async fn an_applied_version_does_not_change_the_authors(db: PgPool) {
    let world = World::new(db).await;
    let first = world.approved_proposal().await;
    world.service.call(&world.ada, MergeProposal::new(first, 1)).await.unwrap();
    let (left, _) = world
        .service
        .call(&world.ada, CreateProposal { team: SLUG.into(), number: 1, title: "Left".into(), why: String::new() })
        .await
        .unwrap();
    let (right, _) = world
        .service
        .call(&world.cy, CreateProposal { team: SLUG.into(), number: 1, title: "Right".into(), why: String::new() })
        .await
        .unwrap();
    world.write(&world.di, right, &TEXT.replace("One table", "Two tables")).await;
    world.write(&world.ada, left, &TEXT.replace("twice", "once")).await;
    world.send(left).await.unwrap();
    world.review(&world.bo, left, 1, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(left, 1)).await.unwrap();
    world.service.run_due_jobs().await.unwrap();
    world.send(right).await.unwrap();
    assert_eq!(authors(&world, right).await, ["Di"], "neither Cy, who forked it, nor Ada, whose version arrived");
}

#[testkit::test]
async fn authors_survive_compaction(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    type_in_browser(&world, &world.cy, proposal, &TEXT.replace("## Storage\n", "")).await;
    world.send(proposal).await.unwrap();
    let reading = world.service.rooms().read(proposal).await.unwrap();
    let mut tx = world.db.begin().await.unwrap();
    let hash = rooms::log::text_hash(&reading.text);
    let snapshot = db::log::Snapshot::new(reading.seq, reading.state.clone(), hash);
    db::log::insert_snapshot(&mut *tx, proposal, &snapshot, platform::clock::Clock::system().now()).await.unwrap();
    db::log::delete_compacted(&mut tx, proposal, reading.seq).await.unwrap();
    tx.commit().await.unwrap();
    let left: i64 = sqlx::query_scalar("select count(*) from updates").fetch_one(&world.db).await.unwrap();
    assert_eq!((left, authors(&world, proposal).await), (0, vec!["Ada".into(), "Cy".into()]));
    assert_eq!(Document::open([reading.state.as_slice()]).unwrap().text().unwrap(), reading.text);
}
