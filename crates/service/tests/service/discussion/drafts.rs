//! Draft comments, which are private until they are published together with their author's review.

use api::designs::GetDecision;
use api::proposals::MergeProposal;
use api::suggestions::{AcceptAllSuggestions, AcceptSuggestion, MoveSuggestionToDrafts, Suggest};
use api::threads::{DiscardDraft, DraftReply, EditComment, ListThreads, PublishDraft, Reply, ResolveThread, SetThreadKind, StartThread};
use bus::Hint;
use model::account::Caller;
use model::error::{AppError, Result};
use model::gate::RequirementName;
use model::ids::{CommentId, ProposalId, ThreadId};
use model::review::Verdict;
use model::suggestion::{Suggestion, SuggestionInput, SuggestionSaveResult, SuggestionState};
use model::thread::{Anchor, Kind, NewThread, Thread, ThreadTarget, describe_drafts};
use model::token::Scope;
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World, conflict_code, invalid_field};

/// Saves a draft comment on `quote`, or on the whole proposal if `quote` is empty.
pub(super) async fn save_draft(world: &World, who: &Caller, proposal: ProposalId, quote: &str, kind: Kind) -> Result<ThreadId> {
    let reading = world.service.rooms().read(proposal).await.unwrap();
    let from = u32::try_from(reading.text.find(quote).unwrap()).unwrap();
    let to = from + u32::try_from(quote.len()).unwrap();
    let place = if quote.is_empty() { ThreadTarget::Whole } else { ThreadTarget::Offsets { seq: reading.seq, from, to } };
    let new = NewThread { proposal, place, quote: quote.into(), kind, body: format!("Why {quote}?"), draft: true };
    world.service.call(who, StartThread { id: None, thread: new }).await
}

async fn threads(world: &World, who: &Caller, proposal: ProposalId) -> Vec<Thread> {
    world.service.call(who, ListThreads { proposal }).await.unwrap()
}

/// Returns the contents of every table except `drafts`.
pub(super) async fn dump_other_tables(db: &PgPool) -> Vec<(String, String)> {
    let tables = "select table_name::text from information_schema.tables
        where table_schema = 'public' and table_type = 'BASE TABLE' and table_name <> 'drafts' order by 1";
    let tables: Vec<String> = sqlx::query_scalar(tables).fetch_all(db).await.unwrap();
    let rows = tables
        .iter()
        .map(|table| format!("select '{table}', coalesce(jsonb_agg(to_jsonb(t) order by t::text), '[]')::text from {table} t"));
    sqlx::query_as(sqlx::AssertSqlSafe(rows.collect::<Vec<_>>().join(" union all ") + " order by 1")).fetch_all(db).await.unwrap()
}

#[testkit::test]
async fn a_draft_is_visible_only_to_its_author(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let before = dump_other_tables(&world.db).await;
    let mut hints = world.service.bus().subscribe();
    let id = save_draft(&world, &world.bo, proposal, "One table", Kind::Blocking).await.unwrap();
    world.service.call(&world.bo, EditComment { comment: CommentId(id.0), body: "Why not two?".into() }).await.unwrap();

    // Everything that an endpoint shows, counts or sends comes from these tables and hints.
    assert_eq!(dump_other_tables(&world.db).await, before);
    while let Ok(hint) = hints.try_recv() {
        assert!(matches!(hint, Hint::Access { .. }) || hint == Hint::Drafts { account: world.bo.account, id: proposal }, "{hint:?}");
    }
    assert_eq!(world.unmet_requirements(proposal).await, [], "a draft that blocks does not");
    for who in [&world.ada, &world.di, &world.vi] {
        assert_eq!(threads(&world, who, proposal).await, []);
    }
    let [draft] = &threads(&world, &world.bo, proposal).await[..] else { panic!("one draft") };
    assert_eq!((draft.id, draft.draft, draft.quote.as_str(), draft.comments[0].body.as_str()), (id, true, "One table", "Why not two?"));
    assert!(matches!(draft.anchor, Anchor::At { changed: false, .. }) && draft.comments[0].mine);
}

#[testkit::test]
async fn drafts_are_published_with_the_review_as_one_inbox_entry(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let kept = [
        save_draft(&world, &world.bo, proposal, "One table", Kind::Blocking).await,
        save_draft(&world, &world.bo, proposal, "", Kind::Nit).await,
    ];
    let others = save_draft(&world, &world.cy, proposal, "twice", Kind::Question).await.unwrap();
    // The quoted text moves before the draft is published.
    let longer = format!("# Before\n\n{TEXT}");
    world.write(&world.ada, proposal, &longer).await;
    world.review(&world.bo, proposal, 1, Verdict::RequestChanges).await.unwrap();

    assert_eq!(world.your_turn(&world.ada).await, ["Bo requested changes on revision 1 (2 open comments, 1 blocking)"]);
    assert_eq!(world.stored_turns(&world.ada).await, ["Bo requested changes on revision 1 with 2 comments"]);
    let published = threads(&world, &world.ada, proposal).await;
    assert_eq!(
        published.iter().map(|thread| (thread.id, thread.draft)).collect::<Vec<_>>(),
        [(kept[1].clone().unwrap(), false), (kept[0].clone().unwrap(), false)]
    );
    let Anchor::At { from, to, changed: false, .. } = published[1].anchor else { panic!("{:?}", published[1].anchor) };
    assert_eq!((&longer[from as usize..to as usize], published[1].revision), ("One table", Some(1)));
    assert!(world.unmet_requirements(proposal).await.contains(&RequirementName::NoBlockingThread));
    assert_eq!(
        threads(&world, &world.cy, proposal).await.iter().filter(|thread| thread.draft).map(|thread| thread.id).collect::<Vec<_>>(),
        [others]
    );

    // The next review has no drafts left to publish.
    world.review(&world.bo, proposal, 1, Verdict::Comment).await.unwrap();
    assert_eq!(world.stored_turns(&world.ada).await, ["Bo reviewed revision 1"]);
}

#[testkit::test]
async fn draft_replies_and_suggestions_are_published_with_the_review(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let asked = world.start_thread(&world.cy, proposal, "twice", Kind::Question).await;
    // Others see the posted suggestion until Bo turns it into a draft again.
    let first = world.suggest(proposal, "Every", "Each").await;
    world.service.call(&world.bo, MoveSuggestionToDrafts { thread: first }).await.unwrap();
    let before = dump_other_tables(&world.db).await;
    let second = world.type_suggestion(proposal, "One table", "Two tables").await;
    world.service.call(&world.bo, DraftReply { id: None, thread: asked, body: "For the audit.".into() }).await.unwrap();
    assert_eq!(dump_other_tables(&world.db).await, before);
    let seen = threads(&world, &world.ada, proposal).await;
    assert_eq!(seen.iter().map(|thread| (thread.id, thread.comments.len())).collect::<Vec<_>>(), [(asked, 1)]);
    assert_eq!(world.service.call(&world.ada, AcceptAllSuggestions { proposal }).await, Ok(0));
    assert!(matches!(world.service.call(&world.ada, AcceptSuggestion { thread: second, edition: 1 }).await, Err(AppError::NotFound(_))));
    let own = threads(&world, &world.bo, proposal).await;
    assert_eq!(describe_drafts(&own), "with 1 comment and 2 suggestions");
    assert!(own.iter().filter(|thread| thread.draft).all(|thread| thread.suggestion.as_ref().is_some_and(Suggestion::still_applies)));

    world.review(&world.bo, proposal, 1, Verdict::Comment).await.unwrap();
    let told = ["Bo reviewed revision 1 with 1 comment and 2 suggestions", "Cy commented on “twice”"];
    assert_eq!(world.your_turn(&world.ada).await, ["Bo reviewed revision 1 (3 open comments)"]);
    assert_eq!(world.stored_turns(&world.ada).await, told, "once, whatever came with it");
    assert_eq!(world.your_turn(&world.cy).await, ["Bo replied on “twice”"]);
    assert_eq!(
        conflict_code(world.service.call(&world.ada, AcceptSuggestion { thread: first, edition: 1 }).await),
        "edition",
        "she had seen it before it was kept"
    );
    assert_eq!(world.service.call(&world.ada, AcceptAllSuggestions { proposal }).await, Ok(2));
    assert_eq!(world.text(proposal).await, TEXT.replace("Every", "Each").replace("One table", "Two tables"));
}

#[testkit::test]
async fn a_draft_can_be_published_alone_and_a_discarded_draft_is_never_published(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let asked = world.start_thread(&world.cy, proposal, "twice", Kind::Question).await;
    let comment = save_draft(&world, &world.bo, proposal, "entries", Kind::Nit).await.unwrap();
    let reply = world.service.call(&world.bo, DraftReply { id: None, thread: asked, body: "For the audit.".into() }).await.unwrap();
    let [alone, never] =
        [world.type_suggestion(proposal, "Every", "Each").await, world.type_suggestion(proposal, "One table", "Two tables").await];
    for (draft, told) in [(ThreadId(reply.0), "Bo replied on “twice”"), (alone, "Bo suggested changes (and 1 more)")] {
        world.service.call(&world.bo, PublishDraft { thread: draft }).await.unwrap();
        assert_eq!(world.your_turn(&world.ada).await, [told]);
    }

    world.service.call(&world.bo, DiscardDraft { thread: never }).await.unwrap();
    let own = threads(&world, &world.bo, proposal).await;
    let state = |id: ThreadId| own.iter().find(|thread| thread.id == id).and_then(|thread| Some(thread.suggestion.as_ref()?.state));
    assert_eq!(
        (state(alone), state(never)),
        (Some(SuggestionState::Open), Some(SuggestionState::Withdrawn)),
        "an editor in which it is typed hears of it"
    );
    let again =
        SuggestionInput { thread: never, edits: vec![world.suggested_edit(proposal, "One table", "No table").await], outdated: false };
    assert_eq!(world.service.call(&world.bo, Suggest { proposal, suggested: vec![again] }).await, Ok(vec![SuggestionSaveResult::Decided]));
    world.review(&world.bo, proposal, 1, Verdict::Comment).await.unwrap();
    let seen: Vec<ThreadId> = threads(&world, &world.ada, proposal).await.iter().map(|thread| thread.id).collect();
    assert!(seen.contains(&comment) && !seen.contains(&never), "{seen:?}");
}

#[testkit::test]
async fn a_review_submitted_with_a_token_does_not_publish_drafts(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    save_draft(&world, &world.bo, proposal, "One table", Kind::Nit).await.unwrap();
    let program = Caller { token: Some(testkit::world::used_token(world.team, Scope::Write)), ..world.bo.clone() };
    world.review(&program, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!(threads(&world, &world.ada, proposal).await, []);
}

#[testkit::test]
async fn only_its_author_can_edit_or_discard_a_draft(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let id = save_draft(&world, &world.bo, proposal, "One table", Kind::Nit).await.unwrap();
    for who in [&world.ada, &world.di, &world.eve] {
        let status = |answer: Result<()>| answer.map_or_else(|error| error.status(), |()| 200);
        assert_eq!(status(world.service.call(who, EditComment { comment: CommentId(id.0), body: "Mine now.".into() }).await), 404);
        assert_eq!(status(world.service.call(who, SetThreadKind { thread: id, kind: Kind::Praise }).await), 404);
        assert_eq!(status(world.service.call(who, DiscardDraft { thread: id }).await), 404);
        assert_eq!(status(world.service.call(who, PublishDraft { thread: id }).await), 404);
        assert_eq!(status(world.service.call(who, ResolveThread { thread: id, resolved: true }).await), 404);
        assert_eq!(status(world.service.call(who, Reply { id: None, thread: id, body: "What?".into() }).await.map(drop)), 404);
    }
    world.service.call(&world.bo, SetThreadKind { thread: id, kind: Kind::Praise }).await.unwrap();
    assert_eq!(threads(&world, &world.bo, proposal).await[0].kind, Kind::Praise);
    world.service.call(&world.bo, DiscardDraft { thread: id }).await.unwrap();
    assert_eq!(threads(&world, &world.bo, proposal).await, []);
    assert!(matches!(world.service.call(&world.bo, DiscardDraft { thread: id }).await, Err(AppError::NotFound(_))));
}

#[testkit::test]
async fn drafts_have_the_same_checks_as_comments(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    assert!(matches!(save_draft(&world, &world.vi, proposal, "", Kind::Nit).await, Err(AppError::Forbidden(_))));
    assert!(matches!(save_draft(&world, &world.eve, proposal, "", Kind::Nit).await, Err(AppError::NotFound(_))));
    let id = save_draft(&world, &world.bo, proposal, "", Kind::Nit).await.unwrap();
    assert_eq!(invalid_field(world.service.call(&world.bo, EditComment { comment: CommentId(id.0), body: " ".into() }).await), "body");
    let fill = "insert into drafts select gen_random_uuid(), proposal, account, kind, null, null, '', '', '', null, body, created_at
        from drafts, generate_series(1, 99)";
    sqlx::query(fill).execute(&world.db).await.unwrap();
    assert_eq!(conflict_code(save_draft(&world, &world.bo, proposal, "", Kind::Nit).await), "too-many-drafts");
}

#[testkit::test]
async fn an_unpublished_draft_is_not_in_the_decision(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    save_draft(&world, &world.cy, proposal, "One table", Kind::Blocking).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    assert_eq!(world.service.call(&world.vi, GetDecision { team: SLUG.into(), number: 1, version: 1 }).await.unwrap().risks.len(), 0);
    assert_eq!(conflict_code(save_draft(&world, &world.cy, proposal, "", Kind::Nit).await), "not-open");
    assert_eq!(threads(&world, &world.cy, proposal).await.len(), 1, "its words are still there to be taken elsewhere");
}
