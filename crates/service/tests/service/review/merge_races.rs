//! Merging while others edit, review, comment, close or merge. Each lock order is forced, without sleeping.

use api::designs::SetDesignPolicy;
use api::proposals::{CloseProposal, MergeProposal};
use api::reviews::OverrideRequirement;
use api::threads::SetThreadKind;
use db::log::{Batch, append};
use model::error::AppError;
use model::gate::RequirementName;
use model::ids::ProposalId;
use model::policy::Policy;
use model::review::Verdict;
use model::thread::Kind;
use rooms::{RoomError, lineage};
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World, conflict_code, in_order, set_policy, wait_for_blocked_queries};

/// Appends an edit by Ada in `tx`, as the committer would.
async fn append_edit(world: &World, tx: &mut sqlx::PgConnection, proposal: ProposalId, text: &str) {
    let state = world.service.rooms().read(proposal).await.unwrap().state;
    let client = lineage::random_client();
    let update = lineage::advance(&state, text, client).unwrap().update;
    let mut batch = Batch::default();
    batch.documents.push(proposal.0);
    batch.push_row(proposal, &update, Some(world.ada.account), false, None, None);
    batch.push_claim(proposal, client, world.ada.account);
    let appended = append(tx, &batch, time::OffsetDateTime::UNIX_EPOCH).await.unwrap();
    assert!(appended[0].head.is_some(), "{appended:?}");
}

#[testkit::test]
async fn an_edit_that_commits_while_a_merge_waits_fails_the_merge(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let mut tx = world.db.begin().await.unwrap();
    append_edit(&world, &mut tx, proposal, "Faster than you.").await;
    let merging = tokio::spawn({
        let world = world.clone();
        async move { world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await }
    });
    wait_for_blocked_queries(&world.db, 1).await;
    tx.commit().await.unwrap();
    assert_eq!(conflict_code(merging.await.unwrap()), "text-moved-on");
}

#[testkit::test]
async fn an_edit_is_refused_once_a_merge_has_locked_the_document(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    // Simulates an uncommitted merge that holds the document's row. The committer skips the row and retries.
    let mut tx = world.db.begin().await.unwrap();
    sqlx::query("update documents set state = 'closed' where id = $1").bind(proposal.0).execute(&mut *tx).await.unwrap();
    let writing = tokio::spawn({
        let world = world.clone();
        let change = rooms::TextChange::Text("Too late.".into());
        let edit = rooms::ServerEdit { account: Some(world.ada.account), cause: None, change };
        async move { world.service.rooms().edit(proposal, edit).await }
    });
    tokio::task::yield_now().await;
    tx.commit().await.unwrap();
    assert_eq!(writing.await.unwrap(), Err(RoomError::ReadOnly));
    let text: String = sqlx::query_scalar("select text from revisions").fetch_one(&world.db).await.unwrap();
    assert_eq!(text, TEXT);
}

#[testkit::test]
async fn a_review_that_commits_while_a_merge_waits_counts(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let mut tx = world.db.begin().await.unwrap();
    sqlx::query("update designs set changed_at = now()").execute(&mut *tx).await.unwrap();
    let merging = tokio::spawn({
        let world = world.clone();
        async move { world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await }
    });
    wait_for_blocked_queries(&world.db, 1).await;
    let vote = "insert into reviews (id, proposal, revision, account, verdict, at) values (gen_random_uuid(), $1, 1, $2, 'request_changes', now())";
    sqlx::query(vote).bind(proposal.0).bind(world.cy.account.0).execute(&mut *tx).await.unwrap();
    tx.commit().await.unwrap();
    assert_eq!(conflict_code(merging.await.unwrap()), "gate-not-met");
}

#[testkit::test]
async fn reviews_and_thread_changes_that_wait_for_a_merge_do_not_affect_it(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    // The merge has locked the design and blocks on the document's row.
    let mut tx = world.db.begin().await.unwrap();
    sqlx::query("select id from documents where id = $1 for update").bind(proposal.0).execute(&mut *tx).await.unwrap();
    let merging = tokio::spawn({
        let world = world.clone();
        async move { world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await }
    });
    wait_for_blocked_queries(&world.db, 1).await;
    let voting = tokio::spawn({
        let world = world.clone();
        async move { world.review(&world.cy, proposal, 1, Verdict::RequestChanges).await }
    });
    wait_for_blocked_queries(&world.db, 2).await;
    let blocking = tokio::spawn({
        let world = world.clone();
        async move { world.service.call(&world.bo, SetThreadKind { thread, kind: Kind::Blocking }).await }
    });
    wait_for_blocked_queries(&world.db, 3).await;
    tx.commit().await.unwrap();
    assert_eq!(merging.await.unwrap().unwrap().version, 1);
    assert_eq!(conflict_code(voting.await.unwrap()), "not-open");
    blocking.await.unwrap().unwrap();
    let risks: serde_json::Value = sqlx::query_scalar("select risks from decisions").fetch_one(&world.db).await.unwrap();
    assert_eq!(risks[0]["kind"], "question", "the record says what was open at the merge, not what it became afterwards");
}

#[testkit::test]
async fn a_close_that_commits_while_a_merge_waits_fails_the_merge(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let mut tx = world.db.begin().await.unwrap();
    sqlx::query("select id from documents where id = $1 for update").bind(proposal.0).execute(&mut *tx).await.unwrap();
    let closing = tokio::spawn({
        let world = world.clone();
        async move { world.service.call(&world.ada, CloseProposal::new(proposal, "Overtaken.")).await }
    });
    wait_for_blocked_queries(&world.db, 1).await;
    let merging = tokio::spawn({
        let world = world.clone();
        async move { world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await }
    });
    wait_for_blocked_queries(&world.db, 2).await;
    tx.commit().await.unwrap();
    closing.await.unwrap().unwrap();
    assert_eq!(conflict_code(merging.await.unwrap()), "not-in-review");
}

#[testkit::test]
async fn two_concurrent_merges_create_one_version(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let merge = || world.service.call(&world.ada, MergeProposal::new(proposal, 1));
    let (one, other) = tokio::join!(merge(), merge());
    let (won, lost) = if one.is_ok() { (one, other) } else { (other, one) };
    assert_eq!(won.unwrap().version, 1);
    assert_eq!(conflict_code(lost), "not-in-review");
}

#[testkit::test]
async fn a_role_lost_while_waiting_for_the_lock_prevents_reviewing_sending_and_merging(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let mut tx = world.db.begin().await.unwrap();
    sqlx::query("update designs set changed_at = now()").execute(&mut *tx).await.unwrap();
    let merging = tokio::spawn({
        let world = world.clone();
        async move { world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await }
    });
    let voting = tokio::spawn({
        let world = world.clone();
        async move { world.review(&world.cy, proposal, 1, Verdict::Approve).await }
    });
    let sending = tokio::spawn({
        let world = world.clone();
        async move { world.send(proposal).await }
    });
    wait_for_blocked_queries(&world.db, 3).await;
    sqlx::query("update members set role = 'viewer'").execute(&mut *tx).await.unwrap();
    tx.commit().await.unwrap();
    let answers = [merging.await.unwrap().map(drop), voting.await.unwrap().map(drop), sending.await.unwrap().map(drop)];
    for answer in answers {
        assert!(matches!(answer, Err(AppError::Forbidden(_))), "{answer:?}");
    }
}

const STRICTER: Policy = Policy {
    approvals: 2,
    cover: model::policy::ApprovalScope::Whole,
    changes_block: true,
    threads_block: true,
    owners: true,
    architecture: true,
    comment_days: None,
    browser_approvals: None,
    machine_approvals: false,
};

#[testkit::test]
async fn a_policy_that_commits_while_a_merge_waits_applies_to_the_merge(db: PgPool) {
    let world = World::new(db).await;
    let (one, other) = (world.approved_proposal().await, world.approved_proposal().await);
    // Simulates an admin's uncommitted change to the team's policy.
    #[expect(clippy::disallowed_methods, reason = "the test holds the change open")]
    let mut tx = db::Writer::begin(&world.db).await.unwrap();
    db::locks::team(&mut *tx, world.team, db::locks::TeamLock::Exclusive).await.unwrap();
    let merging = tokio::spawn({
        let world = world.clone();
        async move { world.service.call(&world.ada, MergeProposal::new(one, 1)).await }
    });
    wait_for_blocked_queries(&world.db, 1).await;
    db::policies::update_for_team(&mut tx, world.team, STRICTER).await.unwrap();
    tx.commit().await.unwrap();
    assert_eq!(conflict_code(merging.await.unwrap()), "gate-not-met");
    assert_eq!(conflict_code(world.service.call(&world.ada, MergeProposal::new(other, 1)).await), "gate-not-met");
}

#[testkit::test]
async fn policy_changes_wait_for_a_merge_in_progress(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    // The merge has locked the design and the team's policy, and blocks on writing the version.
    let mut tx = world.db.begin().await.unwrap();
    sqlx::query("lock table versions in share mode").execute(&mut *tx).await.unwrap();
    let merging = tokio::spawn({
        let world = world.clone();
        async move { world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await }
    });
    wait_for_blocked_queries(&world.db, 1).await;
    let of_team = tokio::spawn({
        let world = world.clone();
        async move { world.service.call(&world.di, set_policy(SLUG, STRICTER)).await }
    });
    wait_for_blocked_queries(&world.db, 2).await;
    let of_design = tokio::spawn({
        let world = world.clone();
        async move { world.service.call(&world.di, SetDesignPolicy { team: SLUG.into(), number: 1, policy: Some(STRICTER) }).await }
    });
    wait_for_blocked_queries(&world.db, 3).await;
    tx.commit().await.unwrap();
    assert_eq!(merging.await.unwrap().unwrap().version, 1);
    of_team.await.unwrap().unwrap();
    of_design.await.unwrap().unwrap();
    let late = world
        .service
        .call(&world.di, OverrideRequirement { proposal, revision: 1, requirement: RequirementName::Approved, reason: "Late.".into() })
        .await;
    assert_eq!(conflict_code(late), "not-open");
}

#[testkit::test]
async fn a_merge_and_the_search_indexer_do_not_deadlock(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    world.write(&world.ada, proposal, "# Ledger\n\nNot indexed yet.\n").await;
    world.send(proposal).await.unwrap();
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    let index = "insert into jobs (kind, payload, run_at) select 'index', jsonb_build_object('design', id), 'epoch' from designs";
    sqlx::query(index).execute(&world.db).await.unwrap();
    let mut blocker = world.db.begin().await.unwrap();
    sqlx::query("select from designs for no key update").execute(&mut *blocker).await.unwrap();
    let merge = world.service.call(&world.ada, MergeProposal::new(proposal, 1));
    let (merged, indexed) = Box::pin(in_order(&world, blocker, merge, world.service.run_due_jobs())).await;
    assert!(merged.is_ok() && indexed.is_ok(), "{merged:?} {indexed:?}");
    let failures: Vec<String> =
        sqlx::query_scalar("select last_error from jobs where last_error is not null").fetch_all(&world.db).await.unwrap();
    assert_eq!(failures, [""; 0]);
}
