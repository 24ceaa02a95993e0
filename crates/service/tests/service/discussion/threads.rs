//! How threads are anchored, follow their text and are reattached, and who may do what in them.

mod histories;
mod turns;
mod writer;

use api::designs::CreateProposal;
use api::proposals::{CloseProposal, CompareSides, MergeProposal, ReadProposal, ReopenProposal};
use api::threads::{AttachThread, EditComment, ListThreads, Reply, ResolveThread, SetThreadKind, StartThread};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use model::diff::DiffMode;
use model::error::{AppError, Result};
use model::ids::{ProposalId, ThreadId};
use model::revision::ComparisonSide;
use model::thread::{Anchor, Kind, NewThread, Thread, ThreadTarget};
use rooms::AnchorRange;
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World, conflict_code, invalid_field};

/// Builds a position in the live text, as the editor does.
async fn live_position(world: &World, proposal: ProposalId, quote: &str) -> ThreadTarget {
    let reading = world.service.rooms().read(proposal).await.unwrap();
    let from = u32::try_from(reading.text.find(quote).unwrap()).unwrap();
    let offsets = vec![(from, from + u32::try_from(quote.len()).unwrap())];
    let AnchorRange { start, end } = world.service.rooms().anchor(proposal, reading.seq, offsets).await.unwrap().remove(0).unwrap();
    ThreadTarget::Live { start: BASE64_STANDARD.encode(start), end: BASE64_STANDARD.encode(end) }
}

async fn start_thread(world: &World, proposal: ProposalId, place: ThreadTarget, quote: &str) -> Result<ThreadId> {
    let new = NewThread { proposal, place, quote: quote.into(), kind: Kind::Question, body: "Why?".into(), draft: false };
    world.service.call(&world.bo, StartThread { id: None, thread: new }).await
}

async fn only_thread(world: &World, proposal: ProposalId) -> Thread {
    let mut threads = world.service.call(&world.vi, ListThreads { proposal }).await.unwrap();
    assert_eq!(threads.len(), 1);
    threads.remove(0)
}

/// Returns the text that a thread is anchored to, and whether it changed.
#[track_caller]
fn anchored_text(thread: &Thread, text: &str) -> (String, bool) {
    let Anchor::At { from, to, changed, .. } = thread.anchor else { panic!("{:?}", thread.anchor) };
    (text[from as usize..to as usize].to_owned(), changed)
}

#[testkit::test]
async fn a_thread_started_in_the_editor_is_anchored_to_its_selection(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let place = live_position(&world, proposal, "One table").await;
    start_thread(&world, proposal, place, "One table").await.unwrap();
    let thread = only_thread(&world, proposal).await;
    assert_eq!(anchored_text(&thread, TEXT), ("One table".into(), false));
    assert_eq!((thread.quote.as_str(), thread.comments.len(), thread.revision), ("One table", 1, None));
}

#[testkit::test]
async fn a_thread_started_in_the_reader_is_anchored_to_its_selection(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    world.start_thread(&world.bo, proposal, "written twice", Kind::Nit).await;
    let thread = only_thread(&world, proposal).await;
    assert_eq!(anchored_text(&thread, TEXT), ("written twice".into(), false));
    assert_eq!(thread.revision, Some(1), "the text was revision 1's");
}

/// Builds a position in a revision, as the Read view does.
async fn revision_position(world: &World, proposal: ProposalId, revision: i32, quote: &str) -> ThreadTarget {
    let read = world.service.call(&world.bo, ReadProposal { proposal, side: ComparisonSide::Revision(revision) }).await.unwrap();
    let from = u32::try_from(TEXT.find(quote).unwrap()).unwrap();
    ThreadTarget::Offsets { seq: read.seq.unwrap(), from, to: from + u32::try_from(quote.len()).unwrap() }
}

#[testkit::test]
async fn a_thread_on_an_older_revision_is_on_the_same_words_of_the_live_text(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let now = TEXT.replace("# Ledger\n", "# Ledger\n\nOne table, twice.\n").replace("entries", "bookings");
    world.write(&world.ada, proposal, &now).await;
    assert_eq!(world.send(proposal).await, Ok(2));
    let place = revision_position(&world, proposal, 1, "One table").await;
    start_thread(&world, proposal, place, "One table").await.unwrap();
    let thread = only_thread(&world, proposal).await;
    let second = u32::try_from(now.rfind("One table").unwrap()).unwrap();
    assert!(matches!(thread.anchor, Anchor::At { from, changed: false, .. } if from == second), "{:?}", thread.anchor);
    assert_eq!(thread.revision, Some(1));
}

#[testkit::test]
async fn a_thread_on_text_that_was_since_deleted_is_created_detached(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    world.write(&world.ada, proposal, "# Ledger\n\nAll of it is new.\n").await;
    let place = revision_position(&world, proposal, 1, "One table").await;
    start_thread(&world, proposal, place, "One table").await.unwrap();
    let thread = only_thread(&world, proposal).await;
    assert_eq!((thread.anchor, thread.quote.as_str(), thread.revision), (Anchor::Detached, "One table", Some(1)));
}

#[testkit::test]
async fn text_that_a_proposal_removes_can_be_commented_on(db: PgPool) {
    let world = World::new(db).await;
    let first = world.approved_proposal().await;
    world.service.call(&world.ada, MergeProposal::new(first, 1)).await.unwrap();
    let (proposal, _) = world
        .service
        .call(&world.ada, CreateProposal { team: SLUG.into(), number: 1, title: "Shorter".into(), why: String::new() })
        .await
        .unwrap();
    world.write(&world.ada, proposal, &TEXT.replace("One table holds the entries.\n", "")).await;
    let comparison = world
        .service
        .call(&world.bo, CompareSides { proposal, from: ComparisonSide::Accepted, to: ComparisonSide::Live, view: DiffMode::Rendered })
        .await
        .unwrap();
    assert_eq!(comparison.old, Some(ComparisonSide::Version(1)));
    let from = u32::try_from(TEXT.find("One table").unwrap()).unwrap();
    let place = |side| ThreadTarget::Frozen { side, from, to: from + 9 };
    start_thread(&world, proposal, place(ComparisonSide::Version(1)), "One table").await.unwrap();
    let thread = only_thread(&world, proposal).await;
    assert_eq!((thread.anchor, thread.quote.as_str(), thread.revision), (Anchor::Detached, "One table", None));
    world.write(&world.ada, proposal, TEXT).await;
    assert_eq!(anchored_text(&only_thread(&world, proposal).await, TEXT), ("One table".into(), false), "it is there again with its words");

    assert_eq!(invalid_field(start_thread(&world, proposal, place(ComparisonSide::Live), "One table").await), "place");
    for missing in [ComparisonSide::Version(2), ComparisonSide::Revision(1)] {
        assert!(matches!(start_thread(&world, proposal, place(missing), "One table").await, Err(AppError::NotFound(_))));
    }
}

#[testkit::test]
async fn a_thread_follows_its_text_and_says_when_it_changed(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    world.start_thread(&world.bo, proposal, "One table", Kind::Nit).await;
    let moved = format!("# Before\n\n{TEXT}");
    world.write(&world.ada, proposal, &moved).await;
    assert_eq!(anchored_text(&only_thread(&world, proposal).await, &moved), ("One table".into(), false));
    let changed = moved.replace("One table", "One big table");
    world.write(&world.ada, proposal, &changed).await;
    assert_eq!(anchored_text(&only_thread(&world, proposal).await, &changed), ("One big table".into(), true));
}

#[testkit::test]
async fn a_thread_detaches_when_its_text_is_deleted_and_reattaches_when_it_returns(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    world.start_thread(&world.bo, proposal, "One table holds the entries.", Kind::Nit).await;
    world.write(&world.ada, proposal, &TEXT.replace("One table holds the entries.\n", "")).await;
    let thread = only_thread(&world, proposal).await;
    assert_eq!((&thread.anchor, thread.quote.as_str()), (&Anchor::Detached, "One table holds the entries."));
    assert_eq!(detached(&world).await, [true]);
    world.write(&world.ada, proposal, TEXT).await;
    assert_eq!(anchored_text(&only_thread(&world, proposal).await, TEXT), ("One table holds the entries.".into(), false));
    assert_eq!(detached(&world).await, [false]);
    let longer = format!("Now longer.\n\n{TEXT}");
    world.write(&world.ada, proposal, &longer).await;
    assert_eq!(
        anchored_text(&only_thread(&world, proposal).await, &longer).0,
        "One table holds the entries.",
        "its new positions are stored"
    );
}

async fn detached(world: &World) -> Vec<bool> {
    sqlx::query_scalar("select detached from threads order by id").fetch_all(&world.db).await.unwrap()
}

#[testkit::test]
async fn a_thread_whose_quote_returns_twice_stays_detached_until_someone_attaches_it(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "One table holds the entries.", Kind::Nit).await;
    world.write(&world.ada, proposal, "# Ledger\n").await;
    only_thread(&world, proposal).await;
    let twice = format!("{TEXT}\n{TEXT}");
    world.write(&world.ada, proposal, &twice).await;
    assert_eq!(only_thread(&world, proposal).await.anchor, Anchor::Detached);
    let place = live_position(&world, proposal, "Storage").await;
    world.service.call(&world.bo, AttachThread { thread, place: place.clone(), quote: "Storage".into() }).await.unwrap();
    assert_eq!(anchored_text(&only_thread(&world, proposal).await, &twice), ("Storage".into(), false));
    assert_eq!(conflict_code(world.service.call(&world.bo, AttachThread { thread, place, quote: "Storage".into() }).await), "not-detached");
}

#[testkit::test]
async fn a_passage_that_changed_while_commenting_is_found_again_or_refused(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let place = live_position(&world, proposal, "One table").await;
    let seq = world.service.rooms().read(proposal).await.unwrap().seq;
    let from = u32::try_from(TEXT.find("One table").unwrap()).unwrap();
    let stale = ThreadTarget::Offsets { seq, from, to: from + 9 };
    let changed = TEXT.replace("One table", "Two tables");
    world.write(&world.ada, proposal, &changed).await;
    assert_eq!(conflict_code(start_thread(&world, proposal, place, "One table").await), "passage-changed");
    let moved = format!("# Top\n\n{changed}");
    world.write(&world.ada, proposal, &moved).await;
    start_thread(&world, proposal, stale, "the entries").await.unwrap();
    assert!(matches!(only_thread(&world, proposal).await.anchor, Anchor::At { .. }));
}

#[testkit::test]
async fn an_invalid_position_is_refused(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let seq = world.service.rooms().read(proposal).await.unwrap().seq;
    let junk = |text: &str| ThreadTarget::Live { start: text.into(), end: text.into() };
    assert_eq!(invalid_field(start_thread(&world, proposal, junk("not base64!"), "x").await), "place");
    assert_eq!(invalid_field(start_thread(&world, proposal, junk(""), "x").await), "place");
    assert_eq!(invalid_field(start_thread(&world, proposal, junk(&"A".repeat(1_000)), "x").await), "place");
    assert_eq!(conflict_code(start_thread(&world, proposal, junk("AAECAwQFBgcICQ=="), "nowhere to be found").await), "passage-changed");
    assert_eq!(invalid_field(start_thread(&world, proposal, ThreadTarget::Offsets { seq, from: 4, to: 4 }, "").await), "place");
    let beyond = start_thread(&world, proposal, ThreadTarget::Offsets { seq, from: 9_000, to: 9_001 }, "nowhere to be found").await;
    assert_eq!(conflict_code(beyond), "passage-changed");
    assert!(world.service.call(&world.bo, ListThreads { proposal }).await.unwrap().is_empty());
}

#[testkit::test]
async fn threads_are_listed_in_text_order_with_whole_document_first_and_detached_last(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let gone = world.start_thread(&world.bo, proposal, "Every payment is", Kind::Nit).await;
    let low = world.start_thread(&world.bo, proposal, "entries", Kind::Nit).await;
    let high = world.start_thread(&world.bo, proposal, "Storage", Kind::Nit).await;
    let whole = start_thread(&world, proposal, ThreadTarget::Whole, "").await.unwrap();
    world.write(&world.ada, proposal, &TEXT.replace("Every payment is written twice.", "")).await;
    let listed: Vec<ThreadId> =
        world.service.call(&world.bo, ListThreads { proposal }).await.unwrap().iter().map(|thread| thread.id).collect();
    assert_eq!(listed, [whole, high, low, gone]);
}

#[testkit::test]
async fn comments_are_rendered_safely_and_only_their_authors_can_edit_them(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Nit).await;
    let body = "*Hm* <script>alert(1)</script> [x](javascript:alert(1))";
    let reply = world.service.call(&world.ada, Reply { id: None, thread, body: body.into() }).await.unwrap();
    let shown = world.service.call(&world.ada, ListThreads { proposal }).await.unwrap().remove(0).comments;
    assert_eq!((shown[0].mine, shown[1].mine, shown[1].body.as_str()), (false, true, body));
    assert!(shown[1].html.contains("<em>Hm</em>"), "{}", shown[1].html);
    assert!(!shown[1].html.contains("<script") && !shown[1].html.contains("href=\"javascript"), "{}", shown[1].html);
    for stranger in [&world.bo, &world.di] {
        let answer = world.service.call(stranger, EditComment { comment: reply, body: "Mine now.".into() }).await;
        assert!(matches!(answer, Err(AppError::Forbidden(_))), "{answer:?}");
    }
    world.service.call(&world.ada, EditComment { comment: reply, body: "Better.".into() }).await.unwrap();
    let edited = only_thread(&world, proposal).await.comments.remove(1);
    assert_eq!((edited.body.as_str(), edited.edited.is_some()), ("Better.", true));
}

#[testkit::test]
async fn empty_and_huge_comments_are_refused(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Nit).await;
    for body in [" \n".to_owned(), "x".repeat(20_001), "a\0b".into()] {
        assert_eq!(invalid_field(world.service.call(&world.bo, Reply { id: None, thread, body: body.clone() }).await), "body");
    }
}

#[testkit::test]
async fn only_its_author_or_an_admin_can_change_a_threads_kind(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Nit).await;
    assert!(matches!(world.service.call(&world.ada, SetThreadKind { thread, kind: Kind::Praise }).await, Err(AppError::Forbidden(_))));
    for (who, kind) in [(&world.bo, Kind::Praise), (&world.di, Kind::Question)] {
        world.service.call(who, SetThreadKind { thread, kind }).await.unwrap();
        assert_eq!(only_thread(&world, proposal).await.kind, kind);
    }
}

#[testkit::test]
async fn resolving_twice_keeps_the_first_resolver(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Nit).await;
    world.service.call(&world.ada, ResolveThread { thread, resolved: true }).await.unwrap();
    world.service.call(&world.cy, ResolveThread { thread, resolved: true }).await.unwrap();
    assert_eq!(only_thread(&world, proposal).await.resolved.unwrap().by.name, "Ada");
    world.service.call(&world.bo, ResolveThread { thread, resolved: false }).await.unwrap();
    assert_eq!(only_thread(&world, proposal).await.resolved, None);
}

#[testkit::test]
async fn a_closed_proposals_threads_are_read_only(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Nit).await;
    world.service.call(&world.ada, CloseProposal::new(proposal, "Overtaken.")).await.unwrap();
    assert_eq!(anchored_text(&only_thread(&world, proposal).await, TEXT).0, "twice");
    assert_eq!(conflict_code(world.service.call(&world.bo, Reply { id: None, thread, body: "But why?".into() }).await), "not-open");
    assert_eq!(conflict_code(world.service.call(&world.bo, ResolveThread { thread, resolved: true }).await), "not-open");
    assert_eq!(conflict_code(start_thread(&world, proposal, ThreadTarget::Whole, "").await), "not-open");
    world.service.call(&world.ada, ReopenProposal { proposal }).await.unwrap();
    world.service.call(&world.bo, Reply { id: None, thread, body: "Good.".into() }).await.unwrap();
}

#[testkit::test]
async fn the_number_of_open_threads_is_bounded(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let fill = "insert into threads (id, team, design, proposal, origin, kind, created_at)
        select gen_random_uuid(), $1, design, id, id, 'nit', now() from proposals, generate_series(1, 500)";
    sqlx::query(fill).bind(world.team.0).execute(&world.db).await.unwrap();
    assert_eq!(conflict_code(start_thread(&world, proposal, ThreadTarget::Whole, "").await), "too-many-threads");
    assert_eq!(world.service.call(&world.bo, ListThreads { proposal }).await.unwrap().len(), 500);
}

/// Outsiders get 404, insufficient roles 403, and everyone else 200.
#[testkit::test]
async fn every_use_case_checks_the_role(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Nit).await;
    let status = |answer: Result<(), AppError>| answer.map_or_else(|error| error.status(), |()| 200);
    for (who, read, write) in
        [(&world.eve, 404, 404), (&world.vi, 200, 403), (&world.bo, 200, 200), (&world.cy, 200, 200), (&world.di, 200, 200)]
    {
        let (service, name) = (&world.service, &who.name);
        let new =
            NewThread { proposal, place: ThreadTarget::Whole, quote: String::new(), kind: Kind::Nit, body: "Hm.".into(), draft: false };
        assert_eq!(status(service.call(who, ListThreads { proposal }).await.map(drop)), read, "list for {name}");
        assert_eq!(status(service.call(who, StartThread { id: None, thread: new }).await.map(drop)), write, "start by {name}");
        assert_eq!(status(service.call(who, Reply { id: None, thread, body: "Hm.".into() }).await.map(drop)), write, "reply by {name}");
        assert_eq!(status(service.call(who, ResolveThread { thread, resolved: true }).await), write, "resolve by {name}");
        let kind = if write == 200 && name == "Cy" { 403 } else { write };
        assert_eq!(status(service.call(who, SetThreadKind { thread, kind: Kind::Nit }).await), kind, "change kind by {name}");
        let attach = service.call(who, AttachThread { thread, place: ThreadTarget::Whole, quote: String::new() }).await;
        assert_eq!(status(attach), if write == 200 { 409 } else { write }, "attach by {name}");
    }
}
