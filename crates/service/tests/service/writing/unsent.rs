//! Offline changes that a proposal no longer accepts: showing them, moving them to a new proposal and turning them into suggestions.

use api::conflicts::ListConflicts;
use api::designs::CreateProposal;
use api::proposals::{CloseProposal, GetProposal, MergeProposal, MergeRevisionOnly};
use api::suggestions::AcceptAllSuggestions;
use api::threads::ListThreads;
use api::unsent::{CompareUnsent, MoveLastKeys, ProposeUnsent, SuggestUnsent};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use model::account::Caller;
use model::error::AppError;
use model::ids::ProposalId;
use model::review::Verdict;
use model::unsent::RecoveredProposal;
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World, conflict_code, invalid_field};
use yrs::updates::decoder::Decode;
use yrs::{ClientID, Doc, GetString, OffsetKind, Options, ReadTxn, Text, TextRef, Transact, Update};

/// A device with an offline copy of a proposal's text.
pub struct Device {
    doc: Doc,
    text: TextRef,
    /// The server's state vector.
    known: yrs::StateVector,
}

impl Device {
    pub async fn open(world: &World, proposal: ProposalId) -> Self {
        let options =
            Options { offset_kind: OffsetKind::Utf16, ..Options::with_client_id(ClientID::new(u64::from(rand::random::<u32>()))) };
        let doc = Doc::with_options(options);
        let text = doc.get_or_insert_text("content");
        let state = world.service.rooms().read(proposal).await.unwrap().state;
        doc.transact_mut().apply_update(Update::decode_v1(&state).unwrap()).unwrap();
        let known = doc.transact().state_vector();
        Self { doc, text, known }
    }

    /// Replaces words. The text must be ASCII, so that byte offsets equal UTF-16 offsets.
    pub fn replace(&self, old: &str, new: &str) {
        let mut edit = self.doc.transact_mut();
        let at = self.text.get_string(&edit).find(old).expect("the words are in the text");
        self.text.remove_range(&mut edit, u32::try_from(at).unwrap(), u32::try_from(old.len()).unwrap());
        self.text.insert(&mut edit, u32::try_from(at).unwrap(), new);
    }

    /// Takes in what the server has sent.
    pub fn receive(&self, update: &[u8]) {
        self.doc.transact_mut().apply_update(Update::decode_v1(update).unwrap()).unwrap();
    }

    /// Returns the unsent changes.
    pub fn changes(&self) -> String {
        BASE64_STANDARD.encode(self.doc.transact().encode_state_as_update_v1(&self.known))
    }
}

/// Merges a proposal that is based on the newest version.
async fn approve_and_merge(world: &World, proposal: ProposalId) {
    let revision = world.send(proposal).await.unwrap();
    world.review(&world.bo, proposal, revision, Verdict::Approve).await.unwrap();
    world.service.call(&world.di, MergeProposal::new(proposal, revision)).await.unwrap();
}

/// Returns a proposal of D-1 as a person sees it.
async fn load_proposal(world: &World, who: &Caller, number: i32) -> model::proposal::ProposalPage {
    world.service.call(who, GetProposal { team: SLUG.into(), design: 1, number }).await.unwrap()
}

#[testkit::test]
async fn a_reader_can_preview_unsent_changes(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let device = Device::open(&world, proposal).await;
    device.replace("twice", "three times");
    // Someone else's concurrent edit is not part of the device's changes.
    world.write(&world.cy, proposal, &TEXT.replace("One table", "One wide table")).await;
    let comparison = world.service.call(&world.vi, CompareUnsent { proposal, changes: device.changes() }).await.unwrap();
    assert_eq!(comparison.places, 1, "{}", comparison.html);
    assert!(comparison.html.contains("three times") && !comparison.html.contains(">wide<"));
    assert!(matches!(
        world.service.call(&world.eve, CompareUnsent { proposal, changes: device.changes() }).await,
        Err(AppError::NotFound(_))
    ));
}

#[testkit::test]
async fn changes_to_a_merged_proposal_become_a_new_proposal_on_the_newest_version(db: PgPool) {
    let world = World::new(db).await;
    let (number, proposal) = world.create_design().await;
    let device = Device::open(&world, proposal).await;
    device.replace("twice", "three times");
    approve_and_merge(&world, proposal).await;
    let (other, _) = world
        .service
        .call(&world.cy, CreateProposal { team: SLUG.into(), number, title: "Width".into(), why: String::new() })
        .await
        .unwrap();
    world.write(&world.cy, other, &TEXT.replace("One table", "One wide table")).await;
    approve_and_merge(&world, other).await;

    let carried = world.service.call(&world.ada, ProposeUnsent { proposal, changes: device.changes() }).await.unwrap();
    assert_eq!(carried, RecoveredProposal { number: 3, clashes: 0 });
    let new = load_proposal(&world, &world.ada, 3).await;
    assert_eq!(world.text(new.id).await, TEXT.replace("twice", "three times").replace("One table", "One wide table"));
    assert_eq!((new.base, new.version, new.wrote), (2, 2, true), "Ada is its author");
    assert!(!load_proposal(&world, &world.cy, 3).await.wrote, "nobody else is");
    assert_eq!(new.why, "Changes that arrived after the text was merged.");
    assert_eq!(world.text(proposal).await, TEXT, "the merged text is as it was");
    // From here on it is an ordinary proposal.
    world.write(&world.ada, new.id, "# Ledger\n\nAnew.\n").await;
    approve_and_merge(&world, new.id).await;
}

#[testkit::test]
async fn only_the_unsent_changes_are_taken_from_a_closed_proposal(db: PgPool) {
    let world = World::new(db).await;
    let (number, first) = world.create_design().await;
    approve_and_merge(&world, first).await;
    let (proposal, _) = world
        .service
        .call(&world.cy, CreateProposal { team: SLUG.into(), number, title: "Width".into(), why: String::new() })
        .await
        .unwrap();
    world.write(&world.cy, proposal, &TEXT.replace("One table", "One wide table")).await;
    let device = Device::open(&world, proposal).await;
    device.replace("twice", "three times");
    world.service.call(&world.cy, CloseProposal::new(proposal, "Not now.")).await.unwrap();

    world.service.call(&world.ada, ProposeUnsent { proposal, changes: device.changes() }).await.unwrap();
    let new = load_proposal(&world, &world.ada, 3).await;
    assert_eq!(world.text(new.id).await, TEXT.replace("twice", "three times"), "without what was given up");
    assert_eq!(new.title, "Width");
}

#[testkit::test]
async fn a_passage_that_the_accepted_text_changed_too_becomes_a_conflict(db: PgPool) {
    let world = World::new(db).await;
    let (number, proposal) = world.create_design().await;
    let device = Device::open(&world, proposal).await;
    device.replace("twice", "three times");
    approve_and_merge(&world, proposal).await;
    let (other, _) = world
        .service
        .call(&world.cy, CreateProposal { team: SLUG.into(), number, title: "Once".into(), why: String::new() })
        .await
        .unwrap();
    world.write(&world.cy, other, &TEXT.replace("twice", "once")).await;
    approve_and_merge(&world, other).await;

    let carried = world.service.call(&world.ada, ProposeUnsent { proposal, changes: device.changes() }).await.unwrap();
    assert_eq!(carried.clashes, 1);
    let new = load_proposal(&world, &world.ada, carried.number).await;
    assert_eq!(world.text(new.id).await, TEXT.replace("twice", "three times"));
    assert_eq!(
        world.service.call(&world.ada, ListConflicts { proposal: new.id }).await.unwrap()[0].theirs,
        "Every payment is written once."
    );
}

#[testkit::test]
async fn changes_that_are_already_accepted_create_no_proposal(db: PgPool) {
    let world = World::new(db).await;
    let (number, proposal) = world.create_design().await;
    let device = Device::open(&world, proposal).await;
    device.replace("twice", "three times");
    approve_and_merge(&world, proposal).await;
    let (other, _) = world
        .service
        .call(&world.cy, CreateProposal { team: SLUG.into(), number, title: "The same".into(), why: String::new() })
        .await
        .unwrap();
    world.write(&world.cy, other, &TEXT.replace("twice", "three times")).await;
    approve_and_merge(&world, other).await;
    assert_eq!(conflict_code(world.service.call(&world.ada, ProposeUnsent { proposal, changes: device.changes() }).await), "nothing-new");
    assert!(matches!(
        world.service.call(&world.ada, GetProposal { team: SLUG.into(), design: number, number: 3 }).await,
        Err(AppError::NotFound(_))
    ));
}

#[testkit::test]
async fn changes_to_a_closed_first_proposal_cannot_become_a_proposal(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let device = Device::open(&world, proposal).await;
    device.replace("twice", "three times");
    world.service.call(&world.ada, CloseProposal::new(proposal, "Not now.")).await.unwrap();
    assert_eq!(
        conflict_code(world.service.call(&world.ada, ProposeUnsent { proposal, changes: device.changes() }).await),
        "not-accepted-yet"
    );
}

#[testkit::test]
async fn a_commenter_can_turn_unsent_changes_into_suggestions(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let device = Device::open(&world, proposal).await;
    device.replace("twice", "three times");
    device.replace("One table holds", "Two tables hold");
    assert!(matches!(
        world.service.call(&world.vi, SuggestUnsent { proposal, changes: device.changes() }).await,
        Err(AppError::Forbidden(_))
    ));
    assert_eq!(world.service.call(&world.bo, SuggestUnsent { proposal, changes: device.changes() }).await, Ok(2));
    let threads = world.service.call(&world.ada, ListThreads { proposal }).await.unwrap();
    let suggestions: Vec<_> = threads.iter().filter_map(|thread| thread.suggestion.as_ref()).collect();
    assert!(suggestions.iter().all(|suggestion| suggestion.by.name == "Bo" && suggestion.still_applies()));
    let said: Vec<_> = suggestions.iter().map(|suggestion| suggestion.edits[0].trimmed()).collect();
    assert_eq!(said, [("twice", "three times"), ("One table holds", "Two tables hold")]);
    assert_eq!(world.text(proposal).await, TEXT, "nothing was written");
    world.service.call(&world.ada, AcceptAllSuggestions { proposal }).await.unwrap();
    assert_eq!(world.text(proposal).await, TEXT.replace("twice", "three times").replace("One table holds", "Two tables hold"));
}

#[testkit::test]
async fn invalid_changes_are_refused(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let stranger = Device::open(&world, proposal).await;
    stranger.replace("twice", "three times");
    // Depends on an edit that the server never received.
    let lost = stranger.doc.transact().state_vector();
    stranger.replace("three times", "four times");
    let builds = stranger.doc.transact().encode_state_as_update_v1(&lost);
    for changes in ["", "no base64", "AAAA", &BASE64_STANDARD.encode(builds)] {
        assert_eq!(
            invalid_field(world.service.call(&world.ada, CompareUnsent { proposal, changes: changes.into() }).await),
            "changes",
            "{changes}"
        );
        assert_eq!(
            invalid_field(world.service.call(&world.ada, ProposeUnsent { proposal, changes: changes.into() }).await),
            "changes",
            "{changes}"
        );
    }
    assert_eq!(world.text(proposal).await, TEXT);
}

#[testkit::test]
async fn the_keys_that_a_merge_refused_join_their_sentence_once(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    world.write(&world.di, proposal, &format!("{TEXT}\nWe read it ox")).await;
    let (device, whole) = (Device::open(&world, proposal).await, format!("{TEXT}\nWe read it once"));
    device.replace("ox", "once");
    world.service.call(&world.ada, MergeRevisionOnly::new(proposal, 1)).await.unwrap();
    let keys = MoveLastKeys { proposal, changes: device.changes() };
    assert_eq!(conflict_code(world.service.call(&world.ada, keys.clone()).await), "nothing-moved");
    let rest = world.service.call(&world.di, GetProposal { team: SLUG.into(), design: 1, number: 2 }).await.unwrap().id;
    for _ in 0..2 {
        assert_eq!(world.service.call(&world.di, keys.clone()).await.unwrap(), (2, u32::try_from(whole.len()).unwrap()));
        assert_eq!([world.text(proposal).await, world.text(rest).await], [TEXT, &whole]);
    }
}
