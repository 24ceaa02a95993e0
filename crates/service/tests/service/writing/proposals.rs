//! Reading, comparing, holding, restoring, closing and reopening proposals, and merging others while they are open.

use std::collections::BTreeSet;

use api::designs::{ArchiveDesign, CreateProposal, GetHistory, RenameDesign};
use api::proposals::{
    CloseProposal, CompareSides, FindCandidates, GetProposal, HoldProposal, MergeProposal, ReadProposal, ReopenProposal, RestoreRevision,
    SendToAddresses,
};
use db::log::{Batch, append};
use model::account::Caller;
use model::diff::DiffMode;
use model::error::AppError;
use model::ids::ProposalId;
use model::proposal::ProposalState;
use model::review::Verdict;
use model::revision::ComparisonSide;
use platform::clock::Clock;
use rooms::{RoomError, ServerEdit, TextChange};
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World, conflict_code, create_member, invalid_field};

fn edit(who: &Caller, text: &str) -> ServerEdit {
    ServerEdit { account: Some(who.account), cause: None, change: TextChange::Text(text.into()) }
}

/// Returns why the log would refuse an edit by Ada, without storing it.
async fn refusal(world: &World, proposal: ProposalId) -> Option<String> {
    let mut batch = Batch::default();
    batch.documents.push(proposal.0);
    // The empty update.
    batch.push_row(proposal, &[0, 0], Some(world.ada.account), false, None, None);
    let mut tx = world.db.begin().await.unwrap();
    append(&mut tx, &batch, Clock::system().now()).await.unwrap().remove(0).refused
}

async fn state(world: &World, number: i32) -> ProposalState {
    world.service.call(&world.vi, GetProposal { team: SLUG.into(), design: 1, number }).await.unwrap().state
}

/// Sends, approves and merges a proposal that is based on the newest version.
async fn approve_and_merge(world: &World, proposal: ProposalId) {
    let revision = world.send(proposal).await.unwrap();
    world.review(&world.bo, proposal, revision, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, revision)).await.unwrap();
}

#[testkit::test]
async fn the_accepted_revision_and_live_texts_can_each_be_read(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    world.write(&world.ada, proposal, "# Ledger\n\nLater.\n").await;
    let read = async |side| world.service.call(&world.vi, ReadProposal { proposal, side }).await;
    let accepted = read(ComparisonSide::Accepted).await.unwrap();
    assert_eq!((accepted.length, accepted.seq), (0, None), "a new design stands on the empty text");
    assert!(read(ComparisonSide::Revision(1)).await.unwrap().html.contains("Every payment"));
    let live = read(ComparisonSide::Live).await.unwrap();
    assert!(live.html.contains("Later.") && live.seq == Some(2));
    assert_eq!(live.headings.len(), 1);
    assert!(matches!(read(ComparisonSide::Revision(9)).await, Err(AppError::NotFound(_))));
}

#[testkit::test]
async fn a_comparison_says_what_changed_in_text_and_title(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let compare =
        async |from, to| world.service.call(&world.vi, CompareSides { proposal, from, to, view: DiffMode::Rendered }).await.unwrap();
    let same = compare(ComparisonSide::Revision(1), ComparisonSide::Live).await;
    assert_eq!((same.places, same.titles), (0, None));
    world.write(&world.ada, proposal, &TEXT.replace("twice", "once")).await;
    world.service.call(&world.ada, RenameDesign { team: SLUG.into(), number: 1, title: "Journal".into() }).await.unwrap();
    let changed = compare(ComparisonSide::Revision(1), ComparisonSide::Live).await;
    assert_eq!((changed.places, changed.titles), (1, Some(("Ledger".into(), "Journal".into()))));
    assert!(changed.html.contains("<ins"));
    let source = world
        .service
        .call(&world.vi, CompareSides { proposal, from: ComparisonSide::Revision(1), to: ComparisonSide::Live, view: DiffMode::Source })
        .await
        .unwrap();
    assert!(source.html.contains("source-diff"));
    assert_eq!(compare(ComparisonSide::Accepted, ComparisonSide::Live).await.titles, None, "nothing accepted has no title");
}

#[testkit::test]
async fn a_held_text_cannot_be_written_until_it_is_released(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    assert_eq!(conflict_code(world.service.call(&world.ada, HoldProposal { proposal, held: true }).await), "not-in-review");
    world.send(proposal).await.unwrap();
    world.service.call(&world.cy, HoldProposal { proposal, held: true }).await.unwrap();
    world.service.call(&world.ada, HoldProposal { proposal, held: true }).await.unwrap();
    let page = world.service.call(&world.ada, GetProposal { team: SLUG.into(), design: 1, number: 1 }).await.unwrap();
    assert_eq!(page.held_by.as_ref().map(|who| who.name.as_str()), Some("Cy"), "who held it first holds it");
    assert!(!page.can_write());
    assert_eq!(refusal(&world, proposal).await.as_deref(), Some("held"));
    assert_eq!(conflict_code(world.service.call(&world.ada, RestoreRevision { proposal, revision: 1 }).await), "held");
    world.service.call(&world.ada, HoldProposal { proposal, held: false }).await.unwrap();
    assert_eq!(refusal(&world, proposal).await, None);
}

#[testkit::test]
async fn restoring_a_revision_is_a_new_edit_that_makes_a_person_an_author(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let before = world.write(&world.ada, proposal, "Something else.").await;
    world.service.call(&world.cy, RestoreRevision { proposal, revision: 1 }).await.unwrap();
    assert_eq!(world.text(proposal).await, TEXT);
    assert!(world.service.rooms().read(proposal).await.unwrap().seq > before, "nothing is erased from the log");
    assert!(world.service.call(&world.cy, GetProposal { team: SLUG.into(), design: 1, number: 1 }).await.unwrap().wrote);
    let entry = world.service.call(&world.vi, GetHistory { team: SLUG.into(), number: 1, after: None }).await.unwrap().items.remove(0);
    assert_eq!(entry.what, "restored the text to revision 1");
    assert_eq!(entry.link.as_deref(), Some("/teams/payments/designs/1/proposals/1/read"));
}

#[testkit::test]
async fn a_closed_proposal_is_read_only_until_it_is_reopened_as_it_was(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    assert_eq!(invalid_field(world.service.call(&world.ada, CloseProposal::new(proposal, " ")).await), "reason");
    world.service.call(&world.cy, CloseProposal::new(proposal, "Overtaken by events.")).await.unwrap();
    assert_eq!(conflict_code(world.service.call(&world.cy, CloseProposal::new(proposal, "Again.")).await), "not-open");
    let page = world.service.call(&world.vi, GetProposal { team: SLUG.into(), design: 1, number: 1 }).await.unwrap();
    assert_eq!((page.state, page.close_reason.as_deref()), (ProposalState::Closed, Some("Overtaken by events.")));
    assert_eq!(world.service.rooms().edit(proposal, edit(&world.ada, "No.")).await, Err(RoomError::ReadOnly));
    assert_eq!(world.text(proposal).await, TEXT);
    world.service.call(&world.ada, ReopenProposal { proposal }).await.unwrap();
    assert_eq!(state(&world, 1).await, ProposalState::InReview, "it had been sent");
    assert_eq!(conflict_code(world.service.call(&world.ada, ReopenProposal { proposal }).await), "not-closed");
    world.write(&world.ada, proposal, "Yes.").await;
}

#[testkit::test]
async fn two_proposals_merged_one_after_the_other_never_undo_each_other(db: PgPool) {
    let world = World::new(db).await;
    let first = world.draft_proposal().await;
    approve_and_merge(&world, first).await;
    let (left, _) = world
        .service
        .call(&world.ada, CreateProposal { team: SLUG.into(), number: 1, title: "Left".into(), why: String::new() })
        .await
        .unwrap();
    let (right, _) = world
        .service
        .call(&world.ada, CreateProposal { team: SLUG.into(), number: 1, title: "Right".into(), why: String::new() })
        .await
        .unwrap();
    world.write(&world.ada, left, &TEXT.replace("twice", "three times")).await;
    world.write(&world.ada, right, &TEXT.replace("One table", "Two tables")).await;
    approve_and_merge(&world, left).await;

    // The job has not run, so `right` is still based on version 1 and cannot be merged.
    let revision = world.send(right).await.unwrap();
    world.review(&world.bo, right, revision, Verdict::Approve).await.unwrap();
    assert_eq!(conflict_code(world.service.call(&world.ada, MergeProposal::new(right, revision)).await), "base-moved");
    let page = world.service.call(&world.vi, GetProposal { team: SLUG.into(), design: 1, number: 3 }).await.unwrap();
    assert_eq!((page.base, page.version), (1, 2));

    world.service.run_due_jobs().await.unwrap();
    let both = TEXT.replace("twice", "three times").replace("One table", "Two tables");
    assert_eq!(world.text(right).await, both);
    assert_eq!(world.service.call(&world.vi, GetProposal { team: SLUG.into(), design: 1, number: 3 }).await.unwrap().base, 2);
    approve_and_merge(&world, right).await;
    assert_eq!(world.service.export_accepted(&world.vi, SLUG, 1, false).await.unwrap(), both.as_bytes());
    let sentences = world.service.call(&world.vi, GetHistory { team: SLUG.into(), number: 1, after: None }).await.unwrap().items;
    let arrived = sentences.iter().find(|entry| entry.what.starts_with("brought amendment v2 into “")).unwrap();
    assert_eq!(arrived.who, None, "nobody did it");
}

#[testkit::test]
async fn a_version_is_applied_once_however_often_the_job_runs(db: PgPool) {
    let world = World::new(db).await;
    let first = world.draft_proposal().await;
    approve_and_merge(&world, first).await;
    let (left, _) = world
        .service
        .call(&world.ada, CreateProposal { team: SLUG.into(), number: 1, title: "Left".into(), why: String::new() })
        .await
        .unwrap();
    let (right, _) = world
        .service
        .call(&world.ada, CreateProposal { team: SLUG.into(), number: 1, title: "Right".into(), why: String::new() })
        .await
        .unwrap();
    world.write(&world.ada, left, &TEXT.replace("twice", "three times")).await;
    approve_and_merge(&world, left).await;
    world.service.run_due_jobs().await.unwrap();
    let once = (world.text(right).await, world.service.rooms().read(right).await.unwrap().seq);
    // Simulates a process that died between the edit and the end of its job.
    sqlx::query("update jobs set done_at = null, run_at = now()").execute(&world.db).await.unwrap();
    world.service.run_due_jobs().await.unwrap();
    assert_eq!((world.text(right).await, world.service.rooms().read(right).await.unwrap().seq), once);
}

#[testkit::test]
async fn a_reopened_proposal_catches_up_with_every_version_it_missed(db: PgPool) {
    let world = World::new(db).await;
    let first = world.draft_proposal().await;
    approve_and_merge(&world, first).await;
    let (closed, number) = world
        .service
        .call(&world.ada, CreateProposal { team: SLUG.into(), number: 1, title: "Closed".into(), why: String::new() })
        .await
        .unwrap();
    world.service.call(&world.ada, CloseProposal::new(closed, "Later.")).await.unwrap();
    for word in ["three times", "four times"] {
        let (other, _) = world
            .service
            .call(&world.ada, CreateProposal { team: SLUG.into(), number: 1, title: word.into(), why: String::new() })
            .await
            .unwrap();
        world.write(&world.ada, other, &TEXT.replace("twice", word)).await;
        approve_and_merge(&world, other).await;
        world.service.run_due_jobs().await.unwrap();
    }
    assert_eq!(world.text(closed).await, TEXT);
    world.service.call(&world.ada, ReopenProposal { proposal: closed }).await.unwrap();
    world.service.run_due_jobs().await.unwrap();
    assert_eq!(world.text(closed).await, TEXT.replace("twice", "four times"));
    assert_eq!(world.service.call(&world.vi, GetProposal { team: SLUG.into(), design: 1, number }).await.unwrap().base, 3);
}

#[testkit::test]
async fn a_failed_job_is_retried_later(db: PgPool) {
    let world = World::new(db).await;
    let first = world.draft_proposal().await;
    approve_and_merge(&world, first).await;
    let (open, _) = world
        .service
        .call(&world.ada, CreateProposal { team: SLUG.into(), number: 1, title: "Open".into(), why: String::new() })
        .await
        .unwrap();
    let (other, _) = world
        .service
        .call(&world.ada, CreateProposal { team: SLUG.into(), number: 1, title: "Other".into(), why: String::new() })
        .await
        .unwrap();
    world.write(&world.ada, other, &TEXT.replace("twice", "once")).await;
    approve_and_merge(&world, other).await;
    world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 1, archived: true }).await.unwrap();
    world.service.run_due_jobs().await.unwrap();
    let waiting: (i32, Option<String>) =
        sqlx::query_as("select attempts, last_error from jobs where done_at is null").fetch_one(&world.db).await.unwrap();
    assert!(waiting.0 >= 1 && waiting.1.is_some(), "{waiting:?}");
    world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 1, archived: false }).await.unwrap();
    sqlx::query("update jobs set run_at = now() where done_at is null").execute(&world.db).await.unwrap();
    world.service.run_due_jobs().await.unwrap();
    assert_eq!(world.text(open).await, TEXT.replace("twice", "once"));
}

#[testkit::test]
async fn review_candidates_are_found_by_name_or_email(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    create_member(&world.db, world.team, "100%", "commenter").await;
    let names = async |like: &str| -> Vec<String> {
        let found = world.service.call(&world.ada, FindCandidates { proposal, like: like.into() }).await.unwrap();
        found.into_iter().map(|member| member.name).collect()
    };
    assert_eq!(names("").await, ["100%", "Bo", "Cy", "Di", "Ada"], "a viewer cannot review, and an author's approval would not count");
    assert_eq!(names("B").await, ["Bo"]);
    assert_eq!(names("%").await, ["100%"], "what is typed is no pattern");
    assert_eq!(names("cy@EXAMPLE").await, ["Cy"]);
}

#[testkit::test]
async fn api_clients_name_reviewers_by_email_and_groups_by_name(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let send = async |named: &[&str]| {
        let reviewers = named.iter().map(|&name| name.into()).collect();
        world.service.call(&world.ada, SendToAddresses { proposal, reviewers, due: None, editorial: false, note: String::new() }).await
    };
    let awaited = async || BTreeSet::from_iter(db::review_requests::list_awaited(&world.db, proposal).await.unwrap());
    send(&["BO@example.org", " cy@example.org ", "bo@example.org"]).await.unwrap();
    assert_eq!(awaited().await, [world.bo.account, world.cy.account].into());
    world.create_group("security", &["di@example.org"]).await;
    send(&["@security", "cy@example.org"]).await.unwrap();
    assert_eq!(awaited().await, [world.bo.account, world.cy.account, world.di.account].into());
    for refused in ["@platform", "security", "nobody@example.org", "eve@example.org", "vi@example.org"] {
        assert_eq!(invalid_field(send(&[refused]).await), "reviewers", "{refused}");
    }
}
