//! Accepted versions are applied to the design's other open proposals, each exactly once and in order.

use std::time::Duration;

use api::designs::CreateProposal;
use api::proposals::{CloseProposal, HoldProposal, MergeProposal};
use api::reviews::GetReviewBoard;
use model::ids::ProposalId;
use model::review::Verdict;
use platform::clock::Clock;
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World, conflict_code, wait_for_blocked_queries};
use tokio_util::sync::CancellationToken;

/// Creates a design with an accepted text and no open proposal.
async fn create_accepted_design(world: &World) {
    let proposal = world.approved_proposal().await;
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    world.service.run_due_jobs().await.unwrap();
}

async fn propose(world: &World, title: &str) -> ProposalId {
    world
        .service
        .call(&world.ada, CreateProposal { team: SLUG.into(), number: 1, title: title.into(), why: String::new() })
        .await
        .unwrap()
        .0
}

/// Merges a proposal with one change, without running its job.
async fn merge_change(world: &World, from: &str, to: &str) {
    let proposal = propose(world, to).await;
    let text = world.text(proposal).await.replace(from, to);
    world.write(&world.ada, proposal, &text).await;
    let revision = world.send(proposal).await.unwrap();
    world.review(&world.bo, proposal, revision, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, revision)).await.unwrap();
}

async fn base(world: &World, proposal: ProposalId) -> i32 {
    sqlx::query_scalar("select base from proposals where id = $1").bind(proposal.0).fetch_one(&world.db).await.unwrap()
}

#[testkit::test]
async fn several_versions_are_applied_in_order_alongside_local_edits(db: PgPool) {
    let world = World::new(db).await;
    create_accepted_design(&world).await;
    let open = propose(&world, "Open").await;
    world.write(&world.cy, open, &TEXT.replace("entries", "rows")).await;
    for (from, to) in [("twice", "three times"), ("three times", "four times"), ("# Ledger", "# Journal")] {
        merge_change(&world, from, to).await;
        assert_eq!(base(&world, open).await, 1, "the job is held back");
    }
    world.service.run_due_jobs().await.unwrap();
    let expected = TEXT.replace("entries", "rows").replace("twice", "four times").replace("# Ledger", "# Journal");
    assert_eq!((world.text(open).await, base(&world, open).await), (expected.clone(), 4));
    let causes: Vec<String> =
        sqlx::query_scalar("select cause from landed where document = $1 order by seq").bind(open.0).fetch_all(&world.db).await.unwrap();
    assert_eq!(causes, ["version 2", "version 3", "version 4"]);

    let revision = world.send(open).await.unwrap();
    world.review(&world.bo, open, revision, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(open, revision)).await.unwrap();
    assert_eq!(world.service.export_accepted(&world.vi, SLUG, 1, false).await.unwrap(), expected.as_bytes());
}

#[testkit::test]
async fn a_version_is_applied_to_a_held_proposal_too(db: PgPool) {
    let world = World::new(db).await;
    create_accepted_design(&world).await;
    let held = propose(&world, "Held").await;
    world.write(&world.ada, held, &TEXT.replace("entries", "rows")).await;
    world.send(held).await.unwrap();
    world.service.call(&world.ada, HoldProposal { proposal: held, held: true }).await.unwrap();
    merge_change(&world, "twice", "once").await;
    world.service.run_due_jobs().await.unwrap();
    assert_eq!((world.text(held).await, base(&world, held).await), (TEXT.replace("entries", "rows").replace("twice", "once"), 2));
    assert_eq!(conflict_code(world.service.call(&world.ada, MergeProposal::new(held, 1)).await), "text-moved-on");
}

#[testkit::test]
async fn a_merged_or_closed_proposal_keeps_its_text(db: PgPool) {
    let world = World::new(db).await;
    create_accepted_design(&world).await;
    let closed = propose(&world, "Closed").await;
    world.service.call(&world.ada, CloseProposal::new(closed, "Not now.")).await.unwrap();
    let merged: uuid::Uuid = sqlx::query_scalar("select id from proposals where state = 'merged'").fetch_one(&world.db).await.unwrap();
    merge_change(&world, "twice", "once").await;
    world.service.run_due_jobs().await.unwrap();
    for proposal in [closed, ProposalId(merged)] {
        assert_eq!(world.text(proposal).await, TEXT);
    }
}

#[testkit::test]
async fn a_damaged_proposal_does_not_keep_a_version_from_the_others(db: PgPool) {
    let world = World::new(db).await;
    create_accepted_design(&world).await;
    let (broken, sound) = (propose(&world, "Broken").await, propose(&world, "Sound").await);
    merge_change(&world, "twice", "once").await;
    // Its initial snapshot is damaged, so no one can write in it.
    let flip = "update snapshots set crc = crc # 1 where document = $1";
    sqlx::query(flip).bind(broken.0).execute(&world.db).await.unwrap();
    world.service.run_due_jobs().await.unwrap();
    assert_eq!((world.text(sound).await, base(&world, sound).await), (TEXT.replace("twice", "once"), 2));
    assert_eq!(base(&world, broken).await, 1);
    let waiting: i64 =
        sqlx::query_scalar("select count(*) from jobs where kind = 'arrive' and done_at is null").fetch_one(&world.db).await.unwrap();
    assert_eq!(waiting, 1, "the job goes on trying");
    sqlx::query(flip).bind(broken.0).execute(&world.db).await.unwrap();
    sqlx::query("update jobs set run_at = now() - interval '1 second' where done_at is null").execute(&world.db).await.unwrap();
    world.service.run_due_jobs().await.unwrap();
    assert_eq!((world.text(broken).await, base(&world, broken).await), (TEXT.replace("twice", "once"), 2));
}

#[testkit::test]
async fn a_proposal_opened_before_the_job_runs_does_not_get_the_version_twice(db: PgPool) {
    let world = World::new(db).await;
    create_accepted_design(&world).await;
    merge_change(&world, "twice", "twice, twice").await;
    let fresh = propose(&world, "Fresh").await;
    world.service.run_due_jobs().await.unwrap();
    assert_eq!((world.text(fresh).await, base(&world, fresh).await), (TEXT.replace("twice", "twice, twice"), 2));
    let rows: i64 = sqlx::query_scalar("select head($1)").bind(fresh.0).fetch_one(&world.db).await.unwrap();
    assert_eq!(rows, 0);
}

#[testkit::test]
async fn two_concurrent_workers_apply_a_version_once(db: PgPool) {
    let world = World::new(db).await;
    create_accepted_design(&world).await;
    let open = propose(&world, "Open").await;
    merge_change(&world, "twice", "once and again").await;
    let (one, other) = tokio::join!(world.service.run_due_jobs(), world.service.run_due_jobs());
    one.unwrap();
    other.unwrap();
    // Runs the same job twice, as when a worker's lease expires while it is still working.
    sqlx::query(
        "insert into jobs (kind, payload, run_at) select kind, payload, run_at - interval '1 hour' from jobs where kind = 'arrive'",
    )
    .execute(&world.db)
    .await
    .unwrap();
    let (one, other) = tokio::join!(world.service.run_due_jobs(), world.service.run_due_jobs());
    one.unwrap();
    other.unwrap();
    let unfinished = "select count(*) from jobs where kind = 'arrive' and done_at is null";
    assert_eq!(sqlx::query_scalar::<_, i64>(unfinished).fetch_one(&world.db).await.unwrap(), 0);
    let (head, landed): (i64, i64) = sqlx::query_as("select head($1), (select count(*) from landed where document = $1)")
        .bind(open.0)
        .fetch_one(&world.db)
        .await
        .unwrap();
    assert_eq!((head, landed, world.text(open).await), (1, 1, TEXT.replace("twice", "once and again")));
}

#[testkit::test]
async fn a_stuck_index_job_does_not_delay_a_merged_version(db: PgPool) {
    let world = World::new(db).await;
    create_accepted_design(&world).await;
    let open = propose(&world, "Open").await;
    world.draft_proposal().await;
    let index =
        "insert into jobs (kind, payload, run_at) select 'index', jsonb_build_object('design', id), 'epoch' from designs where number = 2";
    sqlx::query(index).execute(&world.db).await.unwrap();
    let mut blocker = world.db.begin().await.unwrap();
    sqlx::query("select from designs where number = 2 for update").execute(&mut *blocker).await.unwrap();
    let stop = CancellationToken::new();
    let merge = async {
        wait_for_blocked_queries(&world.db, 1).await;
        merge_change(&world, "twice", "once").await;
        let arrived = async {
            while base(&world, open).await < 2 {
                tokio::task::yield_now().await;
            }
        };
        tokio::time::timeout(Duration::from_mins(1), arrived).await.expect("the version arrives while the index is stuck");
        blocker.rollback().await.unwrap();
        stop.cancel();
    };
    tokio::join!(world.service.work(stop.clone()), merge);
    assert_eq!(world.text(open).await, TEXT.replace("twice", "once"));
}

#[testkit::test]
async fn a_job_of_a_newer_version_is_left_to_that_version(db: PgPool) {
    let world = World::new(db).await;
    sqlx::query("insert into jobs (kind, payload, run_at) values ('translate', '{}', 'epoch')").execute(&world.db).await.unwrap();
    world.service.run_due_jobs().await.unwrap();
    let untouched = "select attempts = 0 and done_at is null from jobs";
    assert!(sqlx::query_scalar::<_, bool>(untouched).fetch_one(&world.db).await.unwrap());
}

#[testkit::test]
async fn a_job_whose_worker_died_is_retried_after_its_lease_expires(db: PgPool) {
    let world = World::new(db).await;
    create_accepted_design(&world).await;
    let open = propose(&world, "Open").await;
    merge_change(&world, "twice", "once").await;
    sqlx::query("update jobs set done_at = now() where kind = 'index'").execute(&world.db).await.unwrap();
    let now = Clock::system().now() + Duration::from_secs(1);
    let lease = time::Duration::minutes(5);
    assert!(db::jobs::claim(&world.db, "arrive", now, lease).await.unwrap().is_some_and(|job| job.attempts == 1));
    assert!(db::jobs::claim(&world.db, "arrive", now, lease).await.unwrap().is_none(), "it is somebody's");
    world.service.run_due_jobs().await.unwrap();
    assert_eq!(world.text(open).await, TEXT);
    let later = now + lease + Duration::from_secs(1);
    assert!(db::jobs::claim(&world.db, "arrive", later, lease).await.unwrap().is_some_and(|job| job.attempts == 2));
}

#[testkit::test]
async fn reviewers_see_the_applied_version_and_the_approvals_it_invalidates(db: PgPool) {
    let world = World::new(db).await;
    create_accepted_design(&world).await;
    let open = propose(&world, "Open").await;
    world.write(&world.ada, open, &TEXT.replace("twice", "three times")).await;
    world.send(open).await.unwrap();
    world.review(&world.bo, open, 1, Verdict::Approve).await.unwrap();
    let arrived = async || world.service.call(&world.vi, GetReviewBoard { proposal: open }).await.unwrap().arrived;
    assert_eq!(arrived().await, None);
    merge_change(&world, "twice", "four times").await;
    assert_eq!(arrived().await, None, "it is still on its way");
    world.service.run_due_jobs().await.unwrap();
    let told = arrived().await.expect("version 2 is there");
    assert_eq!((told.from, told.to), (1, 2));
    assert_eq!(told.uncovered.iter().map(|person| person.name.as_str()).collect::<Vec<_>>(), ["Bo"]);
    world.send(open).await.unwrap();
    assert_eq!(arrived().await, None, "the new revision stands on it");
}
