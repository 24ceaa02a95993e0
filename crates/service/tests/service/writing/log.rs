//! The append statement that every edit goes through: who may write, what is refused as a whole, and what is written with it.

use db::log::{AppendOutcome, Batch, PlainBatch, append, append_plain};
use model::account::Caller;
use model::ids::{AccountId, ProposalId};
use platform::clock::{Clock, fresh_id};
use proptest::strategy::{Strategy, ValueTree};
use proptest::test_runner::TestRunner;
use sqlx::PgPool;
use testkit::world::{World, create_member};
use uuid::Uuid;

/// An empty update, because only its row matters here.
const EMPTY_UPDATE: &[u8] = &[0, 0];

/// Appends one row for an account.
async fn append_one(world: &World, proposal: ProposalId, account: Option<AccountId>, own: bool) -> AppendOutcome {
    let mut batch = Batch::default();
    batch.documents.push(proposal.0);
    batch.push_row(proposal, EMPTY_UPDATE, account, own, None, None);
    append_batch(world, &batch).await.remove(0)
}

async fn append_batch(world: &World, batch: &Batch) -> Vec<AppendOutcome> {
    let mut connection = world.db.acquire().await.unwrap();
    append(&mut connection, batch, Clock::system().now()).await.unwrap()
}

async fn set_state(world: &World, state: &str) {
    sqlx::query("update documents set state = $1").bind(state).execute(&world.db).await.unwrap();
}

/// Assigns a new committer to all documents and returns its id.
async fn assign_committer(world: &World) -> Uuid {
    let committer = fresh_id();
    sqlx::query("update documents set committer = $1").bind(committer).execute(&world.db).await.unwrap();
    committer
}

async fn head(world: &World, document: ProposalId) -> i64 {
    sqlx::query_scalar("select head($1)").bind(document.0).fetch_one(&world.db).await.unwrap()
}

/// Counts everything that an append can write.
async fn row_counts(world: &World) -> (i64, i64, i64, i64) {
    let ask = "select (select count(*) from updates), (select count(*) from contributions), (select count(*) from landed),
        (select sum(head(id))::bigint from documents)";
    sqlx::query_as(ask).fetch_one(&world.db).await.unwrap()
}

#[testkit::test]
async fn only_members_with_write_access_can_append(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let suspended = create_member(&world.db, world.team, "Sam", "admin").await;
    sqlx::query("update accounts set suspended_at = now() where id = $1").bind(suspended.account.0).execute(&world.db).await.unwrap();
    let people: [(&Caller, bool); 7] = [
        (&world.eve, false),
        (&world.vi, false),
        (&world.bo, false),
        (&suspended, false),
        (&world.cy, true),
        (&world.ada, true),
        (&world.di, true),
    ];
    for (who, may) in people {
        for own in [false, true] {
            let before = row_counts(&world).await;
            let answer = append_one(&world, proposal, Some(who.account), own).await;
            assert_eq!(answer.refused.as_deref(), (!may).then_some("role"), "{} {own}", who.name);
            assert_eq!(answer.head.is_some(), may, "{}", who.name);
            assert_eq!(row_counts(&world).await == before, !may, "{}", who.name);
        }
    }
}

#[testkit::test]
async fn a_held_text_accepts_only_system_edits_and_a_closed_text_accepts_none(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    for (state, own, refused) in [
        ("open", false, None),
        ("open", true, None),
        ("held", false, Some("held")),
        ("held", true, None),
        ("closed", false, Some("closed")),
        ("closed", true, Some("closed")),
    ] {
        set_state(&world, state).await;
        let answer = append_one(&world, proposal, Some(world.ada.account), own).await;
        assert_eq!(answer.refused.as_deref(), refused, "{state}, the server's own: {own}");
        let server = append_one(&world, proposal, None, true).await;
        assert_eq!(server.refused.is_some(), state == "closed", "{state}");
    }
}

#[testkit::test]
async fn each_document_in_a_batch_is_written_atomically_and_independently(db: PgPool) {
    let world = World::new(db).await;
    let (good, bad) = (world.draft_proposal().await, world.draft_proposal().await);
    let before = row_counts(&world).await;
    let mut batch = Batch::default();
    batch.documents.extend([good.0, bad.0]);
    batch.push_row(good, EMPTY_UPDATE, Some(world.ada.account), false, None, None);
    batch.push_claim(good, 5, world.ada.account);
    batch.push_row(bad, EMPTY_UPDATE, Some(world.ada.account), false, Some("version 1".into()), Some(7));
    batch.push_claim(bad, 6, world.ada.account);
    batch.push_row(bad, EMPTY_UPDATE, Some(world.bo.account), false, None, None);
    let mut answers = append_batch(&world, &batch).await;
    answers.sort_by_key(|answer| answer.document != good.0);
    assert_eq!(answers[0], AppendOutcome { document: good.0, head: Some(2), refused: None });
    assert_eq!(answers[1], AppendOutcome { document: bad.0, head: None, refused: Some("role".into()) });
    let after = row_counts(&world).await;
    assert_eq!(after, (before.0 + 1, before.1 + 1, before.2, before.3 + 1));
    let base: i32 = sqlx::query_scalar("select base from proposals where id = $1").bind(bad.0).fetch_one(&world.db).await.unwrap();
    assert_eq!(base, 0, "what rides along stays behind too");
}

#[testkit::test]
async fn a_cause_is_applied_once_and_raises_the_base_atomically(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let arrival = |number: i32| {
        let mut batch = Batch::default();
        batch.documents.push(proposal.0);
        batch.push_row(proposal, EMPTY_UPDATE, None, true, Some(format!("version {number}")), Some(number));
        batch
    };
    let base = async || -> i32 { sqlx::query_scalar("select base from proposals").fetch_one(&world.db).await.unwrap() };
    assert_eq!(append_batch(&world, &arrival(2)).await[0].head, Some(2));
    assert_eq!(base().await, 2);
    let before = row_counts(&world).await;
    assert_eq!(append_batch(&world, &arrival(2)).await[0].refused.as_deref(), Some("landed"));
    assert_eq!(row_counts(&world).await, before);
    append_batch(&world, &arrival(1)).await;
    assert_eq!(base().await, 2, "a base is never lowered");
    // This holds even after its row was compacted.
    sqlx::query("delete from updates").execute(&world.db).await.unwrap();
    assert_eq!(append_batch(&world, &arrival(2)).await[0].refused.as_deref(), Some("landed"));
}

#[testkit::test]
async fn a_yjs_client_stays_with_the_account_that_first_sent_it(db: PgPool) {
    let world = World::new(db).await;
    let (proposal, other) = (world.draft_proposal().await, world.draft_proposal().await);
    let claim = |document: ProposalId, who: &Caller| {
        let mut batch = Batch::default();
        batch.documents.push(document.0);
        batch.push_row(document, EMPTY_UPDATE, Some(who.account), false, None, None);
        batch.push_claim(document, 77, who.account);
        batch
    };
    assert_eq!(append_batch(&world, &claim(proposal, &world.cy)).await[0].head, Some(2));
    assert_eq!(append_batch(&world, &claim(proposal, &world.ada)).await[0].refused.as_deref(), Some("client"));
    assert_eq!(append_batch(&world, &claim(proposal, &world.cy)).await[0].head, Some(3));
    assert_eq!(append_batch(&world, &claim(other, &world.ada)).await[0].head, Some(2), "another document is another matter");
    let row: (Uuid, i64) = sqlx::query_as("select account, first_seq from contributions where document = $1 and client = 77")
        .bind(proposal.0)
        .fetch_one(&world.db)
        .await
        .unwrap();
    assert_eq!(row, (world.cy.account.0, 2), "and it is known since when");
}

#[testkit::test]
async fn locked_or_deleted_documents_are_skipped_without_waiting(db: PgPool) {
    let world = World::new(db).await;
    let (locked, free) = (world.draft_proposal().await, world.draft_proposal().await);
    let gone = ProposalId(fresh_id());
    let mut merge = world.db.begin().await.unwrap();
    sqlx::query("select from documents where id = $1 for update").bind(locked.0).execute(&mut *merge).await.unwrap();
    let committer = fresh_id();
    let mut batch = Batch { committer: Some(committer), ..Batch::default() };
    let mut plain = PlainBatch::new(committer);
    for document in [locked, free, gone] {
        plain.push_rows(document, 2, [(EMPTY_UPDATE, world.ada.account)]);
        batch.documents.push(document.0);
        batch.push_row(document, EMPTY_UPDATE, Some(world.ada.account), false, None, None);
    }
    assert_eq!(append_batch(&world, &batch).await, [AppendOutcome { document: free.0, head: Some(2), refused: None }]);
    let mut connection = world.db.acquire().await.unwrap();
    assert_eq!(append_plain(&mut connection, &plain, Clock::system().now()).await.unwrap(), [free]);
    merge.rollback().await.unwrap();
    assert_eq!(append_one(&world, locked, Some(world.ada.account), false).await.head, Some(2));
}

/// The fast statement writes a document's rows only if the full statement would accept all of them.
#[testkit::test]
async fn the_fast_append_follows_the_same_rules(db: PgPool) {
    let world = World::new(db).await;
    let (proposal, beside) = (world.draft_proposal().await, world.draft_proposal().await);
    let suspended = create_member(&world.db, world.team, "Sam", "admin").await;
    sqlx::query("update accounts set suspended_at = now() where id = $1").bind(suspended.account.0).execute(&world.db).await.unwrap();
    let people = [&world.ada, &world.cy, &world.di, &world.bo, &world.vi, &world.eve, &suspended];
    for state in ["open", "held", "closed"] {
        sqlx::query("update documents set state = $1 where id = $2").bind(state).bind(proposal.0).execute(&world.db).await.unwrap();
        for (first, second) in people.iter().flat_map(|first| people.iter().map(move |second| (first, second))) {
            let before = row_counts(&world).await;
            let mut plain = PlainBatch::new(assign_committer(&world).await);
            plain.push_rows(proposal, head(&world, proposal).await, [(EMPTY_UPDATE, first.account), (EMPTY_UPDATE, second.account)]);
            plain.push_rows(beside, head(&world, beside).await, [(EMPTY_UPDATE, world.ada.account)]);
            let mut connection = world.db.acquire().await.unwrap();
            let written = append_plain(&mut connection, &plain, Clock::system().now()).await.unwrap();
            let mut batch = Batch::default();
            batch.documents.push(proposal.0);
            batch.push_row(proposal, EMPTY_UPDATE, Some(first.account), false, None, None);
            batch.push_row(proposal, EMPTY_UPDATE, Some(second.account), false, None, None);
            let judged = append_batch(&world, &batch).await.remove(0);
            let let_in = written.contains(&proposal);
            assert_eq!(let_in, judged.refused.is_none(), "{state} {} {}", first.name, second.name);
            assert!(written.contains(&beside), "one document does not hold up another");
            let rows = 1 + 4 * i64::from(let_in);
            assert_eq!(row_counts(&world).await, (before.0 + rows, before.1, before.2, before.3 + rows));
        }
    }
}

/// Every document's log is numbered 1, 2, 3 … up to its head, whatever is appended.
#[testkit::test]
async fn every_log_has_no_gaps_after_any_history(db: PgPool) {
    let world = World::new(db).await;
    let documents = [world.draft_proposal().await, world.draft_proposal().await, world.draft_proposal().await];
    let people = [&world.ada, &world.cy, &world.bo, &world.di];
    let mut runner = TestRunner::deterministic();
    let rows = proptest::collection::vec((0..3_usize, 0..4_usize, 1..5_i32), 1..6);
    for turn in 0..60 {
        let chosen = rows.new_tree(&mut runner).unwrap().current();
        let mut batch = Batch::default();
        for (place, document) in documents.iter().enumerate() {
            let own: Vec<_> = chosen.iter().filter(|(which, ..)| *which == place).collect();
            if !own.is_empty() {
                batch.documents.push(document.0);
            }
            for (_, who, count) in own {
                for nth in 0..*count {
                    let cause = (nth == 0 && turn % 7 == 0).then(|| format!("cause {}", turn % 3));
                    batch.push_row(*document, EMPTY_UPDATE, Some(people[*who].account), false, cause, None);
                }
            }
        }
        let mut connection = world.db.acquire().await.unwrap();
        if turn % 2 == 0 {
            let mut plain = PlainBatch::new(assign_committer(&world).await);
            for document in documents {
                plain.push_rows(
                    document,
                    head(&world, document).await,
                    chosen.iter().map(|(_, who, _)| (EMPTY_UPDATE, people[*who].account)),
                );
            }
            append_plain(&mut connection, &plain, Clock::system().now()).await.unwrap();
        }
        // A duplicate cause in one batch fails the whole batch, which writes nothing.
        let _ = append(&mut connection, &batch, Clock::system().now()).await;
    }
    let holes: i64 = sqlx::query_scalar(
        "select count(*) from documents where head(id) <> (select count(*) from updates where document = id)
             or 1 <> (select coalesce(min(seq), 1) from updates where document = id)",
    )
    .fetch_one(&world.db)
    .await
    .unwrap();
    let heads: i64 = sqlx::query_scalar("select sum(head(id))::bigint from documents").fetch_one(&world.db).await.unwrap();
    assert_eq!(holes, 0);
    assert!(heads > 60, "{heads}: the histories came to something");
}

/// Only the last committer knows the log's head. The document's row stops every other committer, whatever head it assumes.
#[testkit::test]
async fn only_the_last_committer_can_use_the_fast_append(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let (one, other) = (fresh_id(), fresh_id());
    let take = async |committer: Option<Uuid>| {
        let mut batch = Batch { committer, ..Batch::default() };
        batch.documents.push(proposal.0);
        batch.push_row(proposal, EMPTY_UPDATE, Some(world.ada.account), false, None, None);
        append_batch(&world, &batch).await.remove(0).head.unwrap()
    };
    let plain = async |committer: Uuid, head: i64| {
        let mut plain = PlainBatch::new(committer);
        plain.push_rows(proposal, head, [(EMPTY_UPDATE, world.ada.account)]);
        let mut connection = world.db.acquire().await.unwrap();
        append_plain(&mut connection, &plain, Clock::system().now()).await.map(|written| written.len())
    };
    assert_eq!(plain(one, 1).await.unwrap(), 0, "nobody has taken it yet");
    assert_eq!(take(Some(one)).await, 2);
    assert_eq!(plain(one, 2).await.unwrap(), 1);
    assert_eq!(plain(other, 3).await.unwrap(), 0);
    assert_eq!(take(Some(other)).await, 4);
    assert_eq!(plain(one, 3).await.unwrap(), 0, "its row would have been the fourth");
    assert_eq!(plain(other, 4).await.unwrap(), 1);
    // Compaction changes neither the committer nor the head.
    sqlx::query("insert into snapshots (document, seq, state, text_hash, created_at) values ($1, 5, '', '', now())")
        .bind(proposal.0)
        .execute(&world.db)
        .await
        .unwrap();
    sqlx::query("delete from updates").execute(&world.db).await.unwrap();
    assert_eq!(head(&world, proposal).await, 5);
    assert_eq!(plain(other, 5).await.unwrap(), 1);
    assert_eq!(take(None).await, 7);
    assert_eq!(plain(other, 6).await.unwrap(), 0, "somebody who has no name has appended");
}

/// Committers append concurrently and repeatedly. None blocks or uses a stale head, and the log has no gaps.
#[testkit::test]
async fn competing_committers_leave_no_gaps(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let before = head(&world, proposal).await;
    let committer = async || {
        let (name, mut known, mut written) = (fresh_id(), None, 0);
        let mut connection = world.db.acquire().await.unwrap();
        while written < 300 {
            if let Some(head) = known {
                let mut plain = PlainBatch::new(name);
                plain.push_rows(proposal, head, [(EMPTY_UPDATE, world.ada.account), (EMPTY_UPDATE, world.cy.account)]);
                if append_plain(&mut connection, &plain, Clock::system().now()).await.unwrap().len() == 1 {
                    (known, written) = (Some(head + 2), written + 2);
                    continue;
                }
            }
            let mut batch = Batch { committer: Some(name), ..Batch::default() };
            batch.documents.push(proposal.0);
            batch.push_row(proposal, EMPTY_UPDATE, Some(world.ada.account), false, None, None);
            if let [AppendOutcome { head: Some(head), .. }] =
                append(&mut connection, &batch, Clock::system().now()).await.unwrap().as_slice()
            {
                (known, written) = (Some(*head), written + 1);
            }
        }
        written
    };
    let (one, other, third) = tokio::join!(committer(), committer(), committer());
    let (rows, first, last): (i64, i64, i64) = sqlx::query_as("select count(*), min(seq), max(seq) from updates where document = $1")
        .bind(proposal.0)
        .fetch_one(&world.db)
        .await
        .unwrap();
    assert_eq!((rows, first, last), (before + one + other + third, 1, rows));
}
