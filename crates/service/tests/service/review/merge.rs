//! What a merge writes, and when it is refused.

use api::designs::{ArchiveDesign, CreateProposal, GetDesign, RenameDesign};
use api::proposals::{CloseProposal, GetProposal, HoldProposal, MergeProposal, MergeRevisionOnly, ReopenProposal};
use api::reviews::GetGate;
use api::threads::{ListThreads, Reply, ResolveThread};
use model::design::DesignState;
use model::error::AppError;
use model::gate::RequirementName;
use model::proposal::ProposalState;
use model::review::Verdict;
use model::thread::{Anchor, Kind};
use rooms::{RoomError, lineage};
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World, conflict_code};

#[testkit::test]
async fn a_merge_makes_the_revision_the_accepted_text_byte_for_byte(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let merged = world.service.call(&world.cy, MergeProposal::new(proposal, 1)).await.unwrap();
    assert_eq!(merged.version, 1);
    let accepted = world.service.export_accepted(&world.vi, SLUG, 1, false).await.unwrap();
    assert_eq!(accepted, TEXT.as_bytes());
    let (text, state, update): (String, Vec<u8>, Vec<u8>) =
        sqlx::query_as("select text, state, update from versions").fetch_one(&world.db).await.unwrap();
    assert_eq!(text, TEXT);
    assert_eq!(lineage::text(&state).unwrap(), TEXT);
    assert_eq!(lineage::text(&update).unwrap(), TEXT, "the first update starts from the empty document");
    let page = world.service.call(&world.vi, GetDesign { team: SLUG.into(), number: 1 }).await.unwrap();
    assert_eq!((page.state, page.version, page.decided), (DesignState::Accepted, 1, true));
    let frame = world.service.call(&world.ada, GetProposal { team: SLUG.into(), design: 1, number: 1 }).await.unwrap();
    assert_eq!((frame.state, frame.merged_version), (ProposalState::Merged, Some(1)));
}

#[testkit::test]
async fn a_second_version_builds_on_the_first_under_another_client(db: PgPool) {
    let world = World::new(db).await;
    let first = world.approved_proposal().await;
    world.service.call(&world.ada, MergeProposal::new(first, 1)).await.unwrap();
    let (second, _) = world
        .service
        .call(&world.ada, CreateProposal { team: SLUG.into(), number: 1, title: "Three times".into(), why: "Safer.".into() })
        .await
        .unwrap();
    let text = TEXT.replace("twice", "three times");
    world.write(&world.ada, second, &text).await;
    world.send(second).await.unwrap();
    world.review(&world.bo, second, 1, Verdict::Approve).await.unwrap();
    assert_eq!(world.service.call(&world.ada, MergeProposal::new(second, 1)).await.unwrap().version, 2);
    let rows: Vec<(Vec<u8>, Vec<u8>)> =
        sqlx::query_as("select update, state from versions order by number").fetch_all(&world.db).await.unwrap();
    let clients = |state: &[u8]| lineage::clients(state).unwrap().len();
    assert_eq!((clients(&rows[0].1), clients(&rows[1].1)), (1, 2));
    assert_eq!(lineage::text(&rows[1].1).unwrap(), text);
}

#[testkit::test]
async fn a_merged_text_is_permanently_read_only(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    let edit = rooms::ServerEdit { account: Some(world.ada.account), cause: None, change: rooms::TextChange::Text("Gone.".into()) };
    assert_eq!(world.service.rooms().edit(proposal, edit).await, Err(RoomError::ReadOnly));
    assert_eq!(world.text(proposal).await, TEXT);
    assert_eq!(conflict_code(world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await), "not-in-review");
    assert_eq!(conflict_code(world.send(proposal).await), "not-open");
    assert!(world.service.call(&world.ada, ReopenProposal { proposal }).await.is_err());
}

#[testkit::test]
async fn every_refusal_has_its_code_and_says_what_can_be_done(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let merge = async |revision: i32| world.service.call(&world.ada, MergeProposal::new(proposal, revision)).await;
    assert_eq!(conflict_code(merge(1).await), "not-in-review");
    world.send(proposal).await.unwrap();
    let refused = merge(1).await;
    let message = refused.clone().unwrap_err().to_string();
    assert_eq!(conflict_code(refused), "gate-not-met");
    assert_eq!(message, "This text cannot be merged yet. Nobody has approved revision 1 yet.");
    assert!(matches!(merge(2).await, Err(AppError::NotFound(_))));
    world.write(&world.ada, proposal, "# Ledger\n\nNew.\n").await;
    let refused = merge(1).await;
    assert!(refused.clone().unwrap_err().to_string().contains("restore revision 1"));
    assert_eq!(conflict_code(refused), "text-moved-on");
    world.send(proposal).await.unwrap();
    assert_eq!(conflict_code(merge(1).await), "not-newest-revision");
    let without_later_edits = api::proposals::MergeRevisionOnly::new(proposal, 1);
    assert_eq!(conflict_code(world.service.call(&world.ada, without_later_edits).await), "not-newest-revision");
    world.review(&world.bo, proposal, 2, Verdict::Approve).await.unwrap();
    sqlx::query("update designs set version = 1").execute(&world.db).await.unwrap();
    assert_eq!(conflict_code(merge(2).await), "base-moved");
    sqlx::query("update designs set version = 0").execute(&world.db).await.unwrap();
    world.service.call(&world.ada, CloseProposal::new(proposal, "Not now.")).await.unwrap();
    assert_eq!(conflict_code(merge(2).await), "not-in-review");
    world.service.call(&world.ada, ReopenProposal { proposal }).await.unwrap();
    world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 1, archived: true }).await.unwrap();
    assert_eq!(conflict_code(merge(2).await), "archived");
    world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 1, archived: false }).await.unwrap();
    assert_eq!(merge(2).await.unwrap().version, 1);
}

#[testkit::test]
async fn a_refused_merge_changes_nothing(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let counts = async || -> (i64, i64, i64) {
        let ask = "select (select count(*) from versions), (select count(*) from decisions), (select count(*) from jobs)";
        sqlx::query_as(ask).fetch_one(&world.db).await.unwrap()
    };
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap_err();
    assert_eq!(counts().await, (0, 0, 0));
    world.write(&world.ada, proposal, "Still open.").await;
}

#[testkit::test]
async fn only_editors_and_admins_merge(db: PgPool) {
    let world = World::new(db).await;
    for (who, status) in [(&world.eve, 404), (&world.vi, 403), (&world.bo, 403), (&world.cy, 200), (&world.di, 200)] {
        let (_, proposal) = world.create_design().await;
        world.send(proposal).await.unwrap();
        world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
        let answer = world.service.call(who, MergeProposal::new(proposal, 1)).await;
        assert_eq!(answer.as_ref().map_or_else(AppError::status, |_| 200), status, "{} {answer:?}", who.name);
    }
}

#[testkit::test]
async fn a_held_proposal_can_be_merged_which_releases_the_hold(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    world.service.call(&world.ada, HoldProposal { proposal, held: true }).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    assert_eq!(world.service.call(&world.ada, GetProposal { team: SLUG.into(), design: 1, number: 1 }).await.unwrap().held_by, None);
}

#[testkit::test]
async fn open_threads_move_to_the_accepted_text_and_resolved_threads_stay(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let open = world.start_thread(&world.bo, proposal, "One table", Kind::Question).await;
    let settled = world.start_thread(&world.bo, proposal, "twice", Kind::Blocking).await;
    world.service.call(&world.bo, ResolveThread { thread: settled, resolved: true }).await.unwrap();
    let before = world.service.call(&world.bo, ListThreads { proposal }).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    let homes: Vec<(uuid::Uuid, bool, Vec<u8>, Vec<u8>)> =
        sqlx::query_as("select id, proposal is null, anchor_start, anchor_end from threads order by id")
            .fetch_all(&world.db)
            .await
            .unwrap();
    assert_eq!(homes.iter().map(|row| (row.0, row.1)).collect::<Vec<_>>(), [(open.0, true), (settled.0, false)]);
    let state: Vec<u8> = sqlx::query_scalar("select state from versions").fetch_one(&world.db).await.unwrap();
    let range = rooms::AnchorRange { start: homes[0].2.clone(), end: homes[0].3.clone() };
    let at = rooms::document::Document::open([state.as_slice()]).unwrap().resolve(&[range]).unwrap()[0].unwrap();
    assert_eq!(&TEXT[at.0 as usize..at.1 as usize], "One table");
    let after = world.service.call(&world.bo, ListThreads { proposal }).await.unwrap();
    let places = |threads: &[model::thread::Thread]| -> Vec<_> {
        threads
            .iter()
            .map(|thread| (thread.id, matches!(thread.anchor, Anchor::At { changed: false, .. }), offsets(&thread.anchor)))
            .collect()
    };
    assert_eq!(places(&before), places(&after), "the merged proposal's page still shows them where they were");
    world.service.call(&world.ada, Reply { id: None, thread: open, body: "Two, later.".into() }).await.unwrap();
    assert_eq!(conflict_code(world.service.call(&world.ada, ResolveThread { thread: settled, resolved: false }).await), "not-open");
}

fn offsets(anchor: &Anchor) -> Option<(u32, u32)> {
    if let Anchor::At { from, to, .. } = anchor { Some((*from, *to)) } else { None }
}

#[testkit::test]
async fn a_merge_queues_a_job_to_apply_the_version_to_other_proposals(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    let (kind, design): (String, String) = sqlx::query_as("select kind, payload->>'design' from jobs").fetch_one(&world.db).await.unwrap();
    let page = world.service.call(&world.ada, GetDesign { team: SLUG.into(), number: 1 }).await.unwrap();
    assert_eq!((kind.as_str(), design), ("arrive", page.id.to_string()));
}

#[testkit::test]
async fn an_unapproved_title_is_not_merged(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    world.service.call(&world.ada, RenameDesign { team: SLUG.into(), number: 1, title: "Something else".into() }).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [RequirementName::TextAsRevised]);
    assert_eq!(conflict_code(world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await), "text-moved-on");
    assert_eq!(world.send(proposal).await, Ok(2), "the title is part of what is frozen");
    assert_eq!(world.unmet_requirements(proposal).await, [RequirementName::Approved]);
    world.service.call(&world.ada, RenameDesign { team: SLUG.into(), number: 1, title: "Ledger".into() }).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [RequirementName::Approved, RequirementName::TextAsRevised]);
}

#[testkit::test]
async fn two_proposals_merged_one_after_the_other_never_undo_each_other(db: PgPool) {
    let world = World::new(db).await;
    let first = world.approved_proposal().await;
    world.service.call(&world.ada, MergeProposal::new(first, 1)).await.unwrap();
    let mut open = Vec::new();
    for (from, to) in [("twice", "three times"), ("One table", "Two tables")] {
        let (proposal, _) = world
            .service
            .call(&world.ada, CreateProposal { team: SLUG.into(), number: 1, title: to.into(), why: String::new() })
            .await
            .unwrap();
        world.write(&world.ada, proposal, &TEXT.replace(from, to)).await;
        world.send(proposal).await.unwrap();
        world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
        open.push(proposal);
    }
    world.service.call(&world.ada, MergeProposal::new(open[0], 1)).await.unwrap();
    // No worker runs in this test, so the job is still queued.
    assert_eq!(conflict_code(world.service.call(&world.ada, MergeProposal::new(open[1], 1)).await), "base-moved");
    let gate = world.service.call(&world.ada, GetGate { proposal: open[1] }).await.unwrap();
    assert_eq!(gate.unmet_reasons(), "Amendment v2 was merged in the meantime and is not in this proposal yet.");

    world.service.run_due_jobs().await.unwrap();
    assert_eq!(conflict_code(world.service.call(&world.ada, MergeProposal::new(open[1], 1)).await), "text-moved-on");
    assert_eq!(world.send(open[1]).await, Ok(2));
    assert_eq!(conflict_code(world.service.call(&world.ada, MergeProposal::new(open[1], 2)).await), "gate-not-met");
    world.review(&world.bo, open[1], 2, Verdict::Approve).await.unwrap();
    assert_eq!(world.service.call(&world.ada, MergeProposal::new(open[1], 2)).await.unwrap().version, 3);
    let both = TEXT.replace("twice", "three times").replace("One table", "Two tables");
    assert_eq!(world.service.export_accepted(&world.vi, SLUG, 1, false).await.unwrap(), both.as_bytes());
}

#[testkit::test]
async fn merging_without_later_edits_moves_them_to_a_new_proposal(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let later = TEXT.replace("One table", "Two tables");
    world.write(&world.cy, proposal, &later).await;
    assert_eq!(conflict_code(world.service.call(&world.ada, MergeRevisionOnly::new(proposal, 1)).await), "gate-not-met");
    assert_eq!(world.text(proposal).await, later, "a refused merge leaves the text as it was");
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    let merged = world.service.call(&world.ada, MergeRevisionOnly::new(proposal, 1)).await.unwrap();
    assert_eq!((merged.version, merged.rest), (1, Some(2)));
    assert_eq!(world.service.export_accepted(&world.vi, SLUG, 1, false).await.unwrap(), TEXT.as_bytes());
    let rest = world.service.call(&world.vi, GetProposal { team: SLUG.into(), design: 1, number: 2 }).await.unwrap();
    assert_eq!(world.text(rest.id).await, later);
    assert_eq!(rest.why, "Edits made after revision 1, which was merged without them.");
}
