//! Merged, closed and archived proposals refuse every change, and a refusal writes nothing.

use api::designs::{ArchiveDesign, CreateProposal, GetDecision, RenameDesign};
use api::proposals::{
    CloseProposal, GetProposal, HoldProposal, MergeProposal, ReadProposal, ReopenProposal, RestoreRevision, SendForReview,
};
use api::reviews::{DismissReview, GetReviewBoard, WithdrawReview};
use api::threads::{EditComment, ListThreads, React, Reply, ResolveThread, SetThreadKind, StartThread};
use api::timelines::RestoreText;
use model::error::AppError;
use model::ids::{CommentId, ProposalId, ReviewId, ThreadId};
use model::reaction::Reaction;
use model::review::Verdict;
use model::revision::ComparisonSide;
use model::thread::{Kind, NewThread, ThreadTarget};
use rooms::{RoomError, ServerEdit, TextChange};
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World};

/// A proposal with everything that can be changed.
struct PopulatedProposal {
    proposal: ProposalId,
    /// Bo's open thread.
    open: ThreadId,
    /// Bo's resolved thread.
    resolved: ThreadId,
    comment: CommentId,
    review: ReviewId,
}

async fn populate(world: &World) -> PopulatedProposal {
    let proposal = world.sent_proposal().await;
    let open = world.start_thread(&world.bo, proposal, "One table", Kind::Question).await;
    let resolved = world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    world.service.call(&world.ada, ResolveThread { thread: resolved, resolved: true }).await.unwrap();
    let comment = world.service.call(&world.bo, Reply { id: None, thread: resolved, body: "Thanks.".into() }).await.unwrap();
    world.service.call(&world.bo, React { comment, reaction: Reaction::Eyes, on: true }).await.unwrap();
    let review = world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    PopulatedProposal { proposal, open, resolved, comment, review }
}

/// Attempts every change, each by a person with permission.
async fn attempt_every_change(world: &World, populated: &PopulatedProposal) -> Vec<(&'static str, Option<AppError>)> {
    let (service, ada, bo, di) = (&world.service, &world.ada, &world.bo, &world.di);
    let &PopulatedProposal { proposal, resolved, comment, review, .. } = populated;
    let new = NewThread { proposal, place: ThreadTarget::Whole, quote: String::new(), kind: Kind::Nit, body: "Hm.".into(), draft: false };
    vec![
        ("send for review", service.call(ada, SendForReview::new(proposal, vec![bo.account.into()])).await.err()),
        ("hold", service.call(ada, HoldProposal { proposal, held: true }).await.err()),
        ("release", service.call(ada, HoldProposal { proposal, held: false }).await.err()),
        ("put back", service.call(ada, RestoreRevision { proposal, revision: 1 }).await.err()),
        ("restore", service.call(ada, RestoreText { proposal, text: ComparisonSide::Version(0) }).await.err()),
        ("merge", service.call(ada, MergeProposal::new(proposal, 1)).await.err()),
        ("close", service.call(ada, CloseProposal::new(proposal, "Done with it.")).await.err()),
        ("review", world.review(&world.cy, proposal, 1, Verdict::RequestChanges).await.err()),
        ("withdraw", service.call(bo, WithdrawReview { review }).await.err()),
        ("dismiss", service.call(di, DismissReview { review, reason: "No longer here.".into() }).await.err()),
        ("start a thread", service.call(bo, StartThread { id: None, thread: new }).await.err()),
        ("reopen a thread", service.call(bo, ResolveThread { thread: resolved, resolved: false }).await.err()),
        ("change its kind", service.call(bo, SetThreadKind { thread: resolved, kind: Kind::Blocking }).await.err()),
        ("react", service.call(bo, React { comment, reaction: Reaction::Heart, on: true }).await.err()),
        ("take a reaction back", service.call(bo, React { comment, reaction: Reaction::Eyes, on: false }).await.err()),
        ("edit a comment", service.call(bo, EditComment { comment, body: "No thanks.".into() }).await.err()),
    ]
}

/// Returns all rows about the proposal as one string.
async fn dump_rows(world: &World) -> String {
    let all = "select json_build_object(
        'proposals', (select json_agg(p order by id) from proposals p), 'documents', (select json_agg(d order by id) from documents d),
        'updates', (select json_agg(u order by document, seq) from updates u), 'revisions', (select json_agg(r order by number) from revisions r),
        'reviews', (select json_agg(r order by id) from reviews r), 'threads', (select json_agg(t order by id) from threads t),
        'comments', (select json_agg(c order by id) from comments c), 'reactions', (select json_agg(r) from reactions r),
        'wordings', (select json_agg(w) from earlier_wordings w), 'decisions', (select json_agg(d) from decisions d),
        'requests', (select json_agg(r order by account) from review_requests r), 'history', (select json_agg(h order by id) from history h)
    )::text";
    sqlx::query_scalar(all).fetch_one(&world.db).await.unwrap()
}

/// Asserts that every change and edit is refused, and that everything can still be read.
async fn assert_read_only(world: &World, populated: &PopulatedProposal, code: &str) {
    let before = dump_rows(world).await;
    for (what, refusal) in attempt_every_change(world, populated).await {
        let refusal = refusal.unwrap_or_else(|| panic!("{what} went through"));
        let AppError::Conflict { code: told, .. } = &refusal else { panic!("{what}: {refusal:?}") };
        // A merge returns a more specific code.
        assert!(told == code || (what == "merge" && told == "not-in-review"), "{what}: {told}");
    }
    for account in [Some(world.ada.account), None] {
        let edit = ServerEdit { account, cause: None, change: TextChange::Text("Changed.".into()) };
        assert_eq!(world.service.rooms().edit(populated.proposal, edit).await, Err(RoomError::ReadOnly));
    }
    assert_eq!(dump_rows(world).await, before);
    assert_eq!(world.service.export_proposal(&world.vi, populated.proposal, false).await.unwrap(), TEXT.as_bytes());
    for side in [ComparisonSide::Live, ComparisonSide::Revision(1)] {
        assert!(
            world
                .service
                .call(&world.vi, ReadProposal { proposal: populated.proposal, side })
                .await
                .unwrap()
                .html
                .contains("Every payment")
        );
    }
    assert_eq!(world.service.call(&world.vi, GetReviewBoard { proposal: populated.proposal }).await.unwrap().reviews.len(), 1);
    assert_eq!(world.service.call(&world.vi, ListThreads { proposal: populated.proposal }).await.unwrap().len(), 2);
}

#[testkit::test]
async fn a_closed_proposal_refuses_every_change_until_it_is_reopened(db: PgPool) {
    let world = World::new(db).await;
    let populated = populate(&world).await;
    world.service.call(&world.ada, CloseProposal::new(populated.proposal, "Not now.")).await.unwrap();
    assert_read_only(&world, &populated, "not-open").await;
    let reply = Reply { id: None, thread: populated.resolved, body: "And?".into() };
    assert_eq!(testkit::world::conflict_code(world.service.call(&world.bo, reply).await), "not-open");
    let page = world.service.call(&world.ada, GetProposal { team: SLUG.into(), design: 1, number: 1 }).await.unwrap();
    assert!(!page.can_write() && page.close_reason.as_deref() == Some("Not now."));
    world.service.call(&world.ada, ReopenProposal { proposal: populated.proposal }).await.unwrap();
    assert_eq!(world.unmet_requirements(populated.proposal).await, [], "votes and threads are as they were");
    world.service.call(&world.ada, MergeProposal::new(populated.proposal, 1)).await.unwrap();
}

#[testkit::test]
async fn a_merged_proposal_refuses_every_change_permanently(db: PgPool) {
    let world = World::new(db).await;
    let populated = populate(&world).await;
    world.service.call(&world.ada, MergeProposal::new(populated.proposal, 1)).await.unwrap();
    assert_read_only(&world, &populated, "not-open").await;
    let reopened = world.service.call(&world.ada, ReopenProposal { proposal: populated.proposal }).await;
    assert_eq!(testkit::world::conflict_code(reopened), "not-open");
    // Open threads continue in the accepted text, and resolved ones still take replies (see `debates.rs`).
    world.service.call(&world.ada, Reply { id: None, thread: populated.open, body: "Two, later.".into() }).await.unwrap();
    world.service.call(&world.bo, ResolveThread { thread: populated.open, resolved: true }).await.unwrap();
    assert_eq!(world.service.call(&world.vi, GetProposal { team: SLUG.into(), design: 1, number: 1 }).await.unwrap().open_threads, 0);
}

#[testkit::test]
async fn an_archived_design_refuses_every_change_until_it_is_restored(db: PgPool) {
    let world = World::new(db).await;
    let populated = populate(&world).await;
    world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 1, archived: true }).await.unwrap();
    assert_read_only(&world, &populated, "archived").await;
    assert_eq!(
        testkit::world::conflict_code(
            world.service.call(&world.ada, RenameDesign { team: SLUG.into(), number: 1, title: "Other".into() }).await
        ),
        "archived"
    );
    world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 1, archived: false }).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(populated.proposal, 1)).await.unwrap();
    world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 1, archived: true }).await.unwrap();
    assert_eq!(
        testkit::world::conflict_code(
            world.service.call(&world.ada, CreateProposal { team: SLUG.into(), number: 1, title: "More".into(), why: String::new() }).await
        ),
        "archived"
    );
    assert_eq!(
        testkit::world::conflict_code(
            world.service.call(&world.ada, Reply { id: None, thread: populated.open, body: "More.".into() }).await
        ),
        "archived"
    );
    assert!(world.service.call(&world.vi, GetDecision { team: SLUG.into(), number: 1, version: 1 }).await.is_ok(), "decisions stay");
}
