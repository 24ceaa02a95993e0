//! Edits that were made offline before a merge, and reach the proposal after it.

use api::proposals::{CloseProposal, GetProposal, HoldProposal, MergeProposal};
use api::unsent::{CompareUnsent, ProposeUnsent};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use bytes::Bytes;
use model::conflict::Resolution;
use model::ids::ProposalId;
use model::review::Verdict;
use rooms::wire;
use sqlx::PgPool;
use testkit::outlet::room_channel;
use testkit::world::{SLUG, World};

use super::{TEXT, accept, authors, conflicts, merge_text, moved, propose, resolve, sides};
use crate::writing::unsent::Device;

/// Returns a proposal of Ada's without changes, and a device that has it.
async fn go_offline(db: PgPool) -> (World, ProposalId, Device) {
    let world = World::new(db).await;
    accept(&world, TEXT).await;
    let proposal = propose(&world, &world.ada, 1, TEXT).await;
    let device = Device::open(&world, proposal).await;
    (world, proposal, device)
}

fn step2(device: &Device) -> Bytes {
    wire::step2(&BASE64_STANDARD.decode(device.changes()).unwrap())
}

/// Connects Ada's device, and waits until its changes are saved.
async fn come_back(world: &World, proposal: ProposalId, device: &Device) {
    let (connection, mut receiver) = room_channel();
    let peer = world.service.rooms().connect(proposal, &world.ada, true, connection).await.unwrap();
    assert!(peer.send(step2(device)).await);
    while receiver.next().await.expect("the connection stays") != wire::committed(1) {}
    world.service.run_due_jobs().await.unwrap();
}

#[testkit::test]
async fn an_offline_edit_conflicts_with_a_version_that_it_has_missed(db: PgPool) {
    let (world, proposal, device) = go_offline(db).await;
    device.replace("30", "60");
    merge_text(&world, &TEXT.replace("30", "10")).await;
    merge_text(&world, &TEXT.replace("30", "10").replace('5', "9")).await;
    // The second time, as if the acknowledgement had been lost.
    for _ in 0..2 {
        come_back(&world, proposal, &device).await;
        assert_eq!(world.text(proposal).await, TEXT.replace("30", "60").replace('5', "9"));
        assert_eq!(sides(&world, proposal).await, [["The timeout is 60 seconds.", "The timeout is 10 seconds."]]);
    }
    assert!(conflicts(&world, proposal).await[0].offline);
    let mut told = world.your_turn(&world.ada).await;
    told.retain(|sentence| !sentence.ends_with("your design"));
    assert_eq!(told, ["Di merged amendment v2, which conflicts with this proposal"]);
    assert_eq!(authors(&world, proposal).await, ["Ada"]);
    resolve(&world, &world.ada, proposal, Resolution::Theirs).await.unwrap();
    assert_eq!(world.text(proposal).await, TEXT.replace("30", "10").replace('5', "9"));
}

#[testkit::test]
async fn offline_edits_and_deletions_follow_a_section_that_was_moved(db: PgPool) {
    let world = World::new(db).await;
    accept(&world, TEXT).await;
    let mut offline = Vec::new();
    for (old, new) in [("Wait 5", "Wait 9"), (" minutes", ""), (" holds the entries", "")] {
        let proposal = propose(&world, &world.ada, 1, TEXT).await;
        let device = Device::open(&world, proposal).await;
        device.replace(old, new);
        offline.push((proposal, device, moved(TEXT).replace(old, new)));
    }
    merge_text(&world, &moved(TEXT)).await;
    for (proposal, device, expected) in offline {
        come_back(&world, proposal, &device).await;
        assert_eq!((world.text(proposal).await, conflicts(&world, proposal).await), (expected, Vec::new()));
        assert_eq!(authors(&world, proposal).await, ["Ada"]);
    }
}

#[testkit::test]
async fn an_offline_edit_of_the_accepted_words_is_no_conflict(db: PgPool) {
    let (world, proposal, _) = go_offline(db).await;
    merge_text(&world, &TEXT.replace("30", "10")).await;
    let device = Device::open(&world, proposal).await;
    device.replace("timeout", "deadline");
    come_back(&world, proposal, &device).await;
    let expected = TEXT.replace("timeout is 30", "deadline is 10");
    assert_eq!((world.text(proposal).await, conflicts(&world, proposal).await), (expected, Vec::new()));
}

#[testkit::test]
async fn a_version_that_a_browser_returns_after_the_repeated_merge_is_not_doubled(db: PgPool) {
    let (world, proposal, device) = go_offline(db).await;
    device.replace("One table", "One wide table");
    merge_text(&world, &TEXT.replace("One table", "One wide table")).await;
    come_back(&world, proposal, &device).await;
    assert_eq!((world.text(proposal).await, conflicts(&world, proposal).await), (TEXT.replace("One table", "One wide table"), Vec::new()));
}

#[testkit::test]
async fn an_offline_edit_that_a_hold_has_delayed_still_conflicts(db: PgPool) {
    let (world, proposal, device) = go_offline(db).await;
    device.replace("30", "60");
    merge_text(&world, &TEXT.replace("30", "10")).await;
    world.send(proposal).await.unwrap();
    world.service.call(&world.ada, HoldProposal { proposal, held: true }).await.unwrap();
    let (connection, mut receiver) = room_channel();
    let peer = world.service.rooms().connect(proposal, &world.ada, true, connection).await.unwrap();
    assert!(peer.send(step2(&device)).await);
    while receiver.next().await.unwrap() != wire::refused("held") {}
    device.receive(&world.service.rooms().read(proposal).await.unwrap().state);
    world.service.call(&world.ada, HoldProposal { proposal, held: false }).await.unwrap();
    assert!(peer.send(step2(&device)).await);
    while receiver.next().await.unwrap() != wire::committed(2) {}
    assert_eq!(sides(&world, proposal).await, [["The timeout is 60 seconds.", "The timeout is 10 seconds."]]);
}

#[testkit::test]
async fn an_offline_edit_conflicts_in_the_new_proposal_if_its_own_was_closed_or_merged(db: PgPool) {
    let world = World::new(db).await;
    accept(&world, TEXT).await;
    let (closed, merged) = (propose(&world, &world.ada, 1, TEXT).await, propose(&world, &world.ada, 1, &TEXT.replace('5', "9")).await);
    let devices = [(closed, Device::open(&world, closed).await), (merged, Device::open(&world, merged).await)];
    merge_text(&world, &TEXT.replace("30", "10")).await;
    world.service.call(&world.ada, CloseProposal::new(closed, "Not needed.")).await.unwrap();
    let revision = world.send(merged).await.unwrap();
    world.review(&world.bo, merged, revision, Verdict::Approve).await.unwrap();
    world.service.call(&world.di, MergeProposal::new(merged, revision)).await.unwrap();

    for (proposal, device) in devices {
        device.replace("30", "60");
        let shown = world.service.call(&world.ada, CompareUnsent { proposal, changes: device.changes() }).await.unwrap().html;
        assert!(shown.contains(">60<") && shown.contains(">10<"), "{shown}");
        let recovered = world.service.call(&world.ada, ProposeUnsent { proposal, changes: device.changes() }).await.unwrap();
        let new = world.service.call(&world.ada, GetProposal { team: SLUG.into(), design: 1, number: recovered.number }).await.unwrap().id;
        assert_eq!(world.text(new).await, TEXT.replace("30", "60").replace('5', "9"));
        assert_eq!(sides(&world, new).await, [["The timeout is 60 seconds.", "The timeout is 10 seconds."]]);
    }
}

#[testkit::test(own_database)]
async fn an_offline_edit_waits_while_it_cannot_be_checked(db: PgPool) {
    let (world, proposal, device) = go_offline(db.clone()).await;
    device.replace("30", "60");
    merge_text(&world, &TEXT.replace("30", "10")).await;
    sqlx::query("alter table arrivals rename to hidden").execute(&db).await.unwrap();
    let (connection, mut receiver) = room_channel();
    let peer = world.service.rooms().connect(proposal, &world.ada, true, connection).await.unwrap();
    assert!(peer.send(step2(&device)).await);
    while let Ok(frame) = receiver.next().await {
        assert_ne!(frame, wire::committed(1));
    }
    assert_eq!(world.text(proposal).await, TEXT.replace("30", "10"));
    sqlx::query("alter table hidden rename to arrivals").execute(&db).await.unwrap();
    come_back(&world, proposal, &device).await;
    assert_eq!(sides(&world, proposal).await, [["The timeout is 60 seconds.", "The timeout is 10 seconds."]]);
}
