//! Creating, changing, withdrawing, accepting and rejecting suggestions, outdated suggestions, and permissions.

use api::designs::GetDecision;
use api::proposals::{CompareSides, HoldProposal, MergeProposal, ReadProposal};
use api::suggestions::{AcceptAllSuggestions, AcceptSuggestion, RejectSuggestion, Suggest};
use api::threads::{ListThreads, Reply, ResolveThread};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use model::account::{Caller, Person};
use model::decision::ThreadOutcome;
use model::diff::DiffMode;
use model::error::{AppError, Result};
use model::ids::{ProposalId, ThreadId};
use model::review::Verdict;
use model::revision::ComparisonSide;
use model::suggestion::{SuggestedEdit, Suggestion, SuggestionInput, SuggestionSaveResult, SuggestionState};
use model::thread::{Anchor, Thread};
use platform::clock::fresh_id;
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World, block_writes, conflict_code, in_order, invalid_field, wait_for_blocked_queries};

fn new_thread_id() -> ThreadId {
    ThreadId(fresh_id())
}

async fn suggest(
    world: &World,
    who: &Caller,
    proposal: ProposalId,
    thread: ThreadId,
    edits: Vec<SuggestedEdit>,
) -> Result<SuggestionSaveResult> {
    let taken = world.service.call(who, Suggest { proposal, suggested: vec![SuggestionInput { thread, edits, outdated: false }] }).await?;
    Ok(taken[0])
}

async fn thread(world: &World, proposal: ProposalId, id: ThreadId) -> Thread {
    let threads = world.service.call(&world.vi, ListThreads { proposal }).await.unwrap();
    threads.into_iter().find(|thread| thread.id == id).expect("the thread is listed")
}

async fn suggestion(world: &World, proposal: ProposalId, id: ThreadId) -> Suggestion {
    thread(world, proposal, id).await.suggestion.expect("a suggestion")
}

#[testkit::test]
async fn a_suggestion_is_shown_in_its_thread_and_does_not_change_the_text(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let id = world.suggest(proposal, "twice", "three times").await;
    let Thread { quote, comments, resolved, suggestion, .. } = thread(&world, proposal, id).await;
    let suggestion = suggestion.unwrap();
    assert_eq!((quote.as_str(), comments.len(), resolved), ("twice", 0, None));
    assert_eq!(
        (suggestion.by.name.as_str(), suggestion.mine, suggestion.state, suggestion.edition),
        ("Bo", false, SuggestionState::Open, 1)
    );
    assert!(suggestion.still_applies());
    assert_eq!(suggestion.edits[0].trimmed(), ("twice", "three times"));
    assert_eq!(world.text(proposal).await, TEXT);
    assert_eq!(world.your_turn(&world.ada).await, ["Bo suggested changes"]);
}

#[testkit::test]
async fn a_suggestion_shows_its_signs_as_they_were_typed(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let id = world.suggest(proposal, "twice", r"2*3\*4").await;
    let edit = suggestion(&world, proposal, id).await.edits.remove(0);
    assert_eq!((edit.trimmed_words(), edit.replacement.as_str()), (("twice", "2*3*4"), r"2*3\*4"));
}

#[testkit::test]
async fn accepting_applies_all_edits_and_makes_the_accepter_an_author_but_not_the_suggester(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let id = new_thread_id();
    let edits =
        vec![world.suggested_edit(proposal, "twice", "three times").await, world.suggested_edit(proposal, "One table", "Two tables").await];
    assert_eq!(suggest(&world, &world.bo, proposal, id, edits).await, Ok(SuggestionSaveResult::Kept));
    world.service.call(&world.cy, AcceptSuggestion { thread: id, edition: 1 }).await.unwrap();
    assert_eq!(world.text(proposal).await, TEXT.replace("twice", "three times").replace("One table", "Two tables"));
    let accepted = thread(&world, proposal, id).await;
    assert_eq!(accepted.resolved.map(|resolved| resolved.by.name).as_deref(), Some("Cy"));
    assert_eq!(accepted.suggestion.map(|suggestion| suggestion.state), Some(SuggestionState::Accepted));
    // Bo is not an author, so Bo's approval counts. Cy's does not.
    let revision = world.send(proposal).await.unwrap();
    world.review(&world.cy, proposal, revision, Verdict::Approve).await.unwrap();
    assert!(!world.unmet_requirements(proposal).await.is_empty());
    world.review(&world.bo, proposal, revision, Verdict::Approve).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, []);
    // The decision credits each for their part, under the names they had at the merge.
    world.service.call(&world.ada, MergeProposal::new(proposal, revision)).await.unwrap();
    sqlx::query("update accounts set name = 'Somebody else' where id = $1").bind(world.bo.account.0).execute(&world.db).await.unwrap();
    let decision = world.service.call(&world.vi, GetDecision { team: SLUG.into(), number: 1, version: 1 }).await.unwrap();
    let names = |people: &[Person]| people.iter().map(|person| person.name.clone()).collect::<Vec<_>>();
    assert_eq!((names(&decision.authors), names(&decision.suggesters)), (vec!["Ada".into(), "Cy".into()], vec!["Bo".into()]));
}

#[testkit::test]
async fn accepting_twice_changes_the_text_once(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let id = world.suggest(proposal, "twice", "twice and twice").await;
    let accept = || world.service.call(&world.ada, AcceptSuggestion { thread: id, edition: 1 });
    let (one, other) = tokio::join!(accept(), accept());
    assert!(one.is_ok() && other.is_ok(), "{one:?} {other:?}");
    accept().await.unwrap();
    assert_eq!(world.text(proposal).await, TEXT.replace("twice", "twice and twice"));
}

#[testkit::test]
async fn a_suggestion_whose_text_changed_is_outdated_and_cannot_be_accepted(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let id = world.suggest(proposal, "written twice", "written once").await;
    world.write(&world.ada, proposal, &TEXT.replace("twice", "thrice")).await;
    let outdated = suggestion(&world, proposal, id).await;
    assert!(!outdated.still_applies() && matches!(outdated.edits[0].anchor, Anchor::At { changed: true, .. }), "{outdated:?}");
    assert_eq!(conflict_code(world.service.call(&world.ada, AcceptSuggestion { thread: id, edition: 1 }).await), "outdated");
    assert_eq!(world.text(proposal).await, TEXT.replace("twice", "thrice"));
    // It applies again once the text is restored.
    world.write(&world.ada, proposal, TEXT).await;
    world.service.call(&world.ada, AcceptSuggestion { thread: id, edition: 1 }).await.unwrap();
    assert_eq!(world.text(proposal).await, TEXT.replace("twice", "once"));
}

#[testkit::test]
async fn a_suggestion_reattaches_to_text_that_was_deleted_and_retyped(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let id = world.suggest(proposal, "Every payment is written twice.", "Every payment is written once.").await;
    world.write(&world.ada, proposal, "# Ledger\n\n## Storage\n\nOne table holds the entries.\n").await;
    assert!(!suggestion(&world, proposal, id).await.still_applies());
    world.write(&world.ada, proposal, TEXT).await;
    assert!(suggestion(&world, proposal, id).await.still_applies());
    world.service.call(&world.ada, AcceptSuggestion { thread: id, edition: 1 }).await.unwrap();
    assert_eq!(world.text(proposal).await, TEXT.replace("twice", "once"));
}

#[testkit::test]
async fn accepting_a_suggestion_outdates_another_for_the_same_passage(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let (once, thrice) = (world.suggest(proposal, "twice", "once").await, world.suggest(proposal, "twice", "thrice").await);
    world.suggest(proposal, "One table", "Two tables").await;
    assert_eq!(world.service.call(&world.ada, AcceptAllSuggestions { proposal }).await, Ok(2));
    assert_eq!(world.text(proposal).await, TEXT.replace("twice", "once").replace("One table", "Two tables"));
    assert_eq!(suggestion(&world, proposal, once).await.state, SuggestionState::Accepted);
    assert!(!suggestion(&world, proposal, thrice).await.still_applies());
}

#[testkit::test]
async fn accepting_requires_the_current_edition(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let id = world.suggest(proposal, "twice", "once").await;
    let again = world.suggested_edit(proposal, "twice", "once").await;
    assert_eq!(suggest(&world, &world.bo, proposal, id, vec![again]).await, Ok(SuggestionSaveResult::Kept));
    assert_eq!(suggestion(&world, proposal, id).await.edition, 1, "what is sent again is the same edition");
    let other = world.suggested_edit(proposal, "twice", "never").await;
    assert_eq!(suggest(&world, &world.bo, proposal, id, vec![other]).await, Ok(SuggestionSaveResult::Kept));
    assert_eq!(conflict_code(world.service.call(&world.ada, AcceptSuggestion { thread: id, edition: 1 }).await), "edition");
    world.service.call(&world.ada, AcceptSuggestion { thread: id, edition: 2 }).await.unwrap();
    assert_eq!(world.text(proposal).await, TEXT.replace("twice", "never"));
    // It can no longer be changed.
    let late = world.suggested_edit(proposal, "never", "once").await;
    assert_eq!(suggest(&world, &world.bo, proposal, id, vec![late]).await, Ok(SuggestionSaveResult::Decided));
}

#[testkit::test]
async fn an_edit_for_a_different_edition_is_not_applied(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let id = world.suggest(proposal, "twice", "once").await;
    // The suggestion changes between the check and the append.
    let mut blocker = world.db.begin().await.unwrap();
    sqlx::query("update suggestions set edition = 2").execute(&mut *blocker).await.unwrap();
    let change = async {
        wait_for_blocked_queries(&world.db, 1).await;
        blocker.commit().await.unwrap();
    };
    let (accepted, ()) = tokio::join!(world.service.call(&world.ada, AcceptSuggestion { thread: id, edition: 1 }), change);
    assert_eq!(conflict_code(accepted), "outdated");
    assert_eq!(world.text(proposal).await, TEXT);
    assert_eq!(suggestion(&world, proposal, id).await.state, SuggestionState::Open);
    world.service.call(&world.ada, AcceptSuggestion { thread: id, edition: 2 }).await.unwrap();
}

#[testkit::test]
async fn of_an_acceptance_and_a_rejection_at_once_the_later_is_a_conflict(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let thread = world.suggest(proposal, "twice", "once").await;
    let accept = || world.service.call(&world.ada, AcceptSuggestion { thread, edition: 1 });
    let reject = || world.service.call(&world.cy, RejectSuggestion { thread, edition: 1, reason: String::new() });

    let blocker = block_writes(&world, "suggestions").await;
    let accepting = async {
        wait_for_blocked_queries(&world.db, 1).await;
        accept().await
    };
    // A second acceptance, like a page's list of threads, asks the room for places while the room holds the edit that will be refused.
    let placing = async {
        wait_for_blocked_queries(&world.db, 2).await;
        let mut places = std::pin::pin!(world.service.rooms().resolve(proposal, Vec::new()));
        assert!(futures::poll!(&mut places).is_pending());
        blocker.rollback().await.unwrap();
        places.await
    };
    let (rejected, accepted, placed) = tokio::join!(reject(), accepting, placing);
    assert_eq!(placed.map(|(live, _)| live.text), Ok(TEXT.into()));
    assert_eq!(rejected, Ok(()));
    assert_eq!(conflict_code(accepted), "decided");

    world.service.call(&world.bo, ResolveThread { thread, resolved: false }).await.unwrap();
    let (accepted, rejected) = in_order(&world, block_writes(&world, "suggestions").await, accept(), reject()).await;
    assert_eq!(accepted, Ok(()));
    assert_eq!(conflict_code(rejected), "decided");
}

#[testkit::test]
async fn a_withdrawn_suggestion_disappears_unless_it_has_replies(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let (silent, discussed) = (world.suggest(proposal, "twice", "once").await, world.suggest(proposal, "table", "file").await);
    world.service.call(&world.ada, Reply { id: None, thread: discussed, body: "Why a file?".into() }).await.unwrap();
    for id in [silent, discussed, new_thread_id()] {
        assert_eq!(suggest(&world, &world.bo, proposal, id, vec![]).await, Ok(SuggestionSaveResult::Kept));
    }
    let left = world.service.call(&world.vi, ListThreads { proposal }).await.unwrap();
    assert_eq!(left.iter().map(|thread| thread.id).collect::<Vec<_>>(), [discussed]);
    assert_eq!(suggestion(&world, proposal, discussed).await.state, SuggestionState::Withdrawn);
    assert_eq!(conflict_code(world.service.call(&world.ada, AcceptSuggestion { thread: discussed, edition: 1 }).await), "decided");
}

#[testkit::test]
async fn a_rejected_suggestion_can_be_discussed_and_reopened(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let id = world.suggest(proposal, "twice", "once").await;
    assert_eq!(conflict_code(world.service.call(&world.ada, ResolveThread { thread: id, resolved: true }).await), "undecided");
    assert_eq!(
        conflict_code(world.service.call(&world.ada, RejectSuggestion { thread: id, edition: 2, reason: String::new() }).await),
        "edition"
    );
    world.service.call(&world.ada, RejectSuggestion { thread: id, edition: 1, reason: "Two zones.".into() }).await.unwrap();
    let said: Vec<String> = sqlx::query_scalar("select body from comments where body <> ''").fetch_all(&world.db).await.unwrap();
    assert!(said.contains(&"Two zones.".into()), "{said:?}");
    assert_eq!(suggestion(&world, proposal, id).await.state, SuggestionState::Rejected);
    assert_eq!(
        conflict_code(world.service.call(&world.ada, RejectSuggestion { thread: id, edition: 1, reason: String::new() }).await),
        "decided"
    );
    world.service.call(&world.bo, Reply { id: None, thread: id, body: "Once is enough.".into() }).await.unwrap();
    assert_eq!(world.your_turn(&world.ada).await.first().map(String::as_str), Some("Bo replied on “twice”"));
    world.service.call(&world.bo, ResolveThread { thread: id, resolved: false }).await.unwrap();
    assert_eq!(suggestion(&world, proposal, id).await.state, SuggestionState::Open);
    world.service.call(&world.ada, AcceptSuggestion { thread: id, edition: 1 }).await.unwrap();
    assert_eq!(world.text(proposal).await, TEXT.replace("twice", "once"));
}

#[testkit::test]
async fn every_use_case_checks_the_role(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let id = world.suggest(proposal, "twice", "once").await;
    let other = world.suggested_edit(proposal, "twice", "never").await;
    for (who, missing) in [(&world.vi, false), (&world.eve, true)] {
        let refused = |answer: Result<()>| match answer {
            Err(AppError::NotFound(_)) => missing,
            Err(AppError::Forbidden(_)) => !missing,
            _ => false,
        };
        assert!(refused(suggest(&world, who, proposal, new_thread_id(), vec![other.clone()]).await.map(drop)));
        assert!(refused(world.service.call(who, AcceptSuggestion { thread: id, edition: 1 }).await));
        assert!(refused(world.service.call(who, AcceptAllSuggestions { proposal }).await.map(drop)));
        assert!(refused(world.service.call(who, RejectSuggestion { thread: id, edition: 1, reason: String::new() }).await));
    }
    // A commenter can suggest and withdraw. Only people who may write can decide.
    assert!(matches!(world.service.call(&world.bo, AcceptSuggestion { thread: id, edition: 1 }).await, Err(AppError::Forbidden(_))));
    assert!(matches!(suggest(&world, &world.cy, proposal, id, vec![other]).await, Err(AppError::NotFound(_))), "somebody else's");
    let cys = new_thread_id();
    let edits = vec![world.suggested_edit(proposal, "table", "file").await];
    suggest(&world, &world.cy, proposal, cys, edits).await.unwrap();
    assert!(matches!(
        world.service.call(&world.bo, RejectSuggestion { thread: cys, edition: 1, reason: String::new() }).await,
        Err(AppError::Forbidden(_))
    ));
    world.service.call(&world.bo, RejectSuggestion { thread: id, edition: 1, reason: String::new() }).await.unwrap();
    assert_eq!(suggestion(&world, proposal, id).await.state, SuggestionState::Withdrawn);
    assert_eq!(world.text(proposal).await, TEXT);
}

#[testkit::test]
async fn a_held_text_allows_suggesting_but_not_accepting(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    world.service.call(&world.ada, HoldProposal { proposal, held: true }).await.unwrap();
    let id = world.suggest(proposal, "twice", "once").await;
    assert_eq!(conflict_code(world.service.call(&world.ada, AcceptSuggestion { thread: id, edition: 1 }).await), "held");
    world.service.call(&world.ada, HoldProposal { proposal, held: false }).await.unwrap();
    world.service.call(&world.ada, AcceptSuggestion { thread: id, edition: 1 }).await.unwrap();
}

#[testkit::test]
async fn a_merge_leaves_open_suggestions_undecided(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let id = world.suggest(proposal, "twice", "once").await;
    let settled = world.suggest(proposal, "One table", "Two tables").await;
    let outcomes = vec![ThreadOutcome::risk(id, String::new())];
    world.service.call(&world.ada, MergeProposal { outcomes, ..MergeProposal::new(proposal, 1) }).await.unwrap();
    assert_eq!(conflict_code(world.service.call(&world.ada, AcceptSuggestion { thread: settled, edition: 1 }).await), "not-open");
    assert_eq!(suggestion(&world, proposal, settled).await.state, SuggestionState::Open);
    assert_eq!(conflict_code(world.service.call(&world.ada, AcceptSuggestion { thread: id, edition: 1 }).await), "merged");
    assert_eq!(suggestion(&world, proposal, id).await.state, SuggestionState::Open);
    let late = SuggestedEdit { start: "AA==".into(), end: "AA==".into(), original: "a".into(), replacement: "b".into() };
    assert!(suggest(&world, &world.bo, proposal, new_thread_id(), vec![late]).await.is_err());
}

#[testkit::test]
async fn the_text_can_be_read_and_compared_with_all_applicable_suggestions(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    for (original, replacement) in [("twice", "once"), ("written twice", "kept"), ("One table", "Two tables")] {
        world.suggest(proposal, original, replacement).await;
    }
    let read = world.service.call(&world.vi, ReadProposal { proposal, side: ComparisonSide::Suggested }).await.unwrap();
    assert!(read.html.contains("once") && read.html.contains("Two tables") && !read.html.contains("kept"), "{}", read.html);
    assert_eq!(read.seq, None, "its offsets are nobody's");
    let compared = world
        .service
        .call(&world.vi, CompareSides { proposal, from: ComparisonSide::Live, to: ComparisonSide::Suggested, view: DiffMode::Rendered })
        .await
        .unwrap();
    assert_eq!(compared.places, 2, "{}", compared.html);
}

#[testkit::test]
async fn an_empty_text_accepts_a_suggestion(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    world.write(&world.ada, proposal, "").await;
    // Yjs encodes these positions as the text's name and a side.
    let (start, end) = (BASE64_STANDARD.encode(b"\x01\x07content\x00"), BASE64_STANDARD.encode(b"\x01\x07content\x40"));
    let (id, edit) = (new_thread_id(), SuggestedEdit { start, end, original: String::new(), replacement: "# Ledger\n".into() });
    assert_eq!(suggest(&world, &world.bo, proposal, id, vec![edit]).await, Ok(SuggestionSaveResult::Kept));
    assert_eq!(thread(&world, proposal, id).await.anchor, Anchor::Whole);
    world.service.call(&world.ada, AcceptSuggestion { thread: id, edition: 1 }).await.unwrap();
    assert_eq!(world.text(proposal).await, "# Ledger\n");
}

#[testkit::test]
async fn bad_input_is_refused_with_a_reason(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let good = world.suggested_edit(proposal, "twice", "once").await;
    let with = |change: fn(&mut SuggestedEdit)| {
        let mut edit = good.clone();
        change(&mut edit);
        vec![edit]
    };
    for (edits, expected) in [
        (with(|edit| edit.start = "?".into()), "place"),
        (with(|edit| edit.end = "A".repeat(400)), "place"),
        (with(|edit| edit.replacement = "twice".into()), "edits"),
        (with(|edit| edit.replacement = "a\0".into()), "edits"),
        (with(|edit| edit.replacement = "a\r\n".into()), "edits"),
        (vec![good.clone(); 101], "edits"),
    ] {
        assert_eq!(invalid_field(suggest(&world, &world.bo, proposal, new_thread_id(), edits).await), expected);
    }
    let long = with(|edit| edit.replacement = "a".repeat(100_001));
    assert!(matches!(suggest(&world, &world.bo, proposal, new_thread_id(), long).await, Err(AppError::TooLarge(_))));
    let many = (0..101).map(|_| SuggestionInput { thread: new_thread_id(), edits: vec![], outdated: false }).collect();
    assert_eq!(invalid_field(world.service.call(&world.bo, Suggest { proposal, suggested: many }).await), "suggested");
    let elsewhere = with(|edit| edit.original = "thrice".into());
    assert_eq!(suggest(&world, &world.bo, proposal, new_thread_id(), elsewhere).await, Ok(SuggestionSaveResult::Outdated));
    // The id belongs to someone else's thread.
    let other = world.start_thread(&world.ada, proposal, "One table", model::thread::Kind::Nit).await;
    assert_eq!(conflict_code(suggest(&world, &world.bo, proposal, other, vec![good]).await), "taken");
    assert_eq!(world.service.call(&world.vi, ListThreads { proposal }).await.unwrap().len(), 1, "nothing was kept");
}
