//! Suggestions and threads keep to their own passage among equal ones, and suggestions outlast changes of white space.

use api::proposals::ReadProposal;
use api::suggestions::{AcceptAllSuggestions, AcceptSuggestion, Suggest, SuggestReplacement};
use api::threads::{ListThreads, PlaceThreads};
use model::anchor::{slice, utf16_len};
use model::ids::{ProposalId, ThreadId};
use model::revision::ComparisonSide;
use model::suggestion::{SuggestionInput, SuggestionSaveResult};
use model::thread::{Anchor, Kind, NewThread, ThreadTarget};
use platform::clock::fresh_id;
use rooms::{ServerEdit, TextChange, lineage};
use sqlx::PgPool;
use testkit::world::{World, conflict_code};

/// How an edit reaches the text, which decides the characters that keep their identity.
#[derive(Clone, Copy, Debug)]
pub enum Door {
    Typed,
    /// As a push, a restore or a merged version does.
    Diffed,
    PastedOverAll,
}

pub const DOORS: [Door; 3] = [Door::Typed, Door::Diffed, Door::PastedOverAll];

/// The first occurrence of a passage, and what replaces it.
type Edit<'a> = (&'a str, &'a str);

/// A name, a text, a suggestion, the edits that follow, and the edit that accepting then makes, if it applies.
type Case<'a> = (&'a str, &'a str, Edit<'a>, &'a [Edit<'a>], Option<Edit<'a>>);

const SENTENCE: &str = "Backups are kept for 7 days.";
const LONGER: Edit<'static> = (SENTENCE, "Backups are kept for 9 days.");
const STAGING: &str =
    "## Staging\n\nOne small host serves all of the requests. Backups are kept for 7 days. Nobody is called at night for it.\n\n";
const PRODUCTION: &str =
    "## Production\n\nOne small host serves all of the requests. Backups are kept for 7 days. Nobody is called at night for it.\n\n";

pub async fn edit(world: &World, proposal: ProposalId, door: Door, (old, new): Edit<'_>) {
    let live = world.service.rooms().read(proposal).await.unwrap();
    let (at, text) = (live.text.find(old).expect("the passage is in the text"), live.text.replacen(old, new, 1));
    let edit = match door {
        Door::Diffed => {
            world.write(&world.ada, proposal, &text).await;
            return;
        }
        Door::Typed => render::Splice { at: utf16_len(&live.text[..at]), delete: utf16_len(old), insert: new.into() },
        Door::PastedOverAll => render::Splice { at: 0, delete: utf16_len(&live.text), insert: text },
    };
    let change = TextChange::Update(lineage::edit(&live.state, &[edit], lineage::unused_client(&live.state).unwrap()).unwrap());
    world.service.rooms().edit(proposal, ServerEdit { account: Some(world.ada.account), cause: None, change }).await.unwrap();
}

pub async fn draft(world: &World, text: &str) -> ProposalId {
    let proposal = world.draft_proposal().await;
    edit(world, proposal, Door::PastedOverAll, (&world.text(proposal).await, text)).await;
    proposal
}

/// Plays each case through each door. The list, the text with suggestions and accepting must agree.
async fn check(world: &World, cases: &[Case<'_>]) {
    let mut wrong = Vec::new();
    for (&(name, text, (original, replacement), edits, accepted), door) in cases.iter().flat_map(|case| DOORS.map(|door| (case, door))) {
        let proposal = draft(world, text).await;
        world.suggest(proposal, original, replacement).await;
        for one in edits {
            edit(world, proposal, door, *one).await;
        }
        let before = world.text(proposal).await;
        let expected = accepted.map_or(before.clone(), |(old, new)| before.replacen(old, new, 1));
        let suggestion = world.service.call(&world.vi, ListThreads { proposal }).await.unwrap().remove(0).suggestion.unwrap();
        let is_marked = suggestion.edits.iter().all(|edit| match edit.anchor {
            Anchor::At { from, to, changed: false, .. } => slice(&before, from, to) == Some(&edit.original),
            _ => true,
        });
        let read = async |side| world.service.call(&world.vi, ReadProposal { proposal, side }).await.unwrap().html;
        let preview = read(ComparisonSide::Suggested).await;
        world.service.call(&world.ada, AcceptAllSuggestions { proposal }).await.unwrap();
        let (after, is_previewed) = (world.text(proposal).await, preview == read(ComparisonSide::Suggested).await);
        if after != expected || suggestion.still_applies() != accepted.is_some() || !is_marked || !is_previewed {
            wrong.push(format!("{name}, {door:?}: {after:?}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[testkit::test]
async fn a_suggestion_follows_its_passage_but_never_an_equal_one(db: PgPool) {
    let (one, two) = (format!("# Plan\n\n{STAGING}## End\n"), format!("# Plan\n\n{STAGING}{PRODUCTION}## End\n"));
    let (both, swapped, later) = (format!("{STAGING}{PRODUCTION}"), format!("{PRODUCTION}{STAGING}"), format!("{PRODUCTION}## End"));
    let (changed, back) = (STAGING.replace('7', "9"), format!("{STAGING}## End"));
    let (own, moved) = (Some((STAGING, changed.as_str())), format!("## End\n\n{SENTENCE}"));
    let end_first = format!("## End\n\n{STAGING}");
    let rows = "| Limit | Where |\n|---|---|\n| 3 | staging |\n| 3 | production |\n";
    let nested = "# Staging\n\n## Data\n\nBackups are kept for 7 days.\n\n";
    let steps = "Tell the people who are on call:\n\nRestart the workers.\n\nRemove the table.\n";
    let moved_and_changed = moved.replace('7', "9");
    let (live, live_back) = (PRODUCTION.replace("Production", "Live"), later.replace("Production", "Live"));
    let cases: &[Case<'_>] = &[
        ("section deleted", &two, LONGER, &[(STAGING, "")], None),
        ("one word, section deleted", &two, ("7", "9"), &[(STAGING, "")], None),
        ("deletion, section deleted", &two, (SENTENCE, ""), &[(STAGING, "")], None),
        ("sentence deleted", &two, LONGER, &[(SENTENCE, "")], None),
        ("sentence changed", &two, LONGER, &[("7", "8")], None),
        ("twin renamed as well", &two, LONGER, &[(&both, &live)], None),
        ("twin renamed, cut and pasted", &two, LONGER, &[(&both, &live), (&live, ""), ("## End", &live_back)], None),
        ("twin added later", &one, LONGER, &[("## End", &later), (STAGING, "")], None),
        ("section copied, then deleted", &one, LONGER, &[("## End", &end_first), (STAGING, "")], own),
        ("twin added later, sentence changed", &one, LONGER, &[("## End", &later), ("7", "8")], None),
        ("twin added later, sentence deleted", &one, LONGER, &[("## End", &later), (SENTENCE, "")], None),
        ("equal subheadings", &format!("{nested}{}", nested.replace("Staging", "Production")), LONGER, &[(nested, "")], None),
        ("row deleted", rows, ("3", "5"), &[("| 3 | staging |\n", "")], None),
        ("insertion, paragraph deleted", steps, ("R", "Never R"), &[("Restart the workers.\n\n", "")], None),
        ("twin deleted", &two, LONGER, &[(PRODUCTION, "")], own),
        ("sections swapped", &two, LONGER, &[(&both, &swapped)], own),
        ("section cut and pasted", &two, LONGER, &[(STAGING, ""), ("## End", &back)], own),
        ("one word, deletion undone", &two, ("7", "9"), &[(STAGING, ""), (PRODUCTION, &both)], own),
        ("title changed", &two, LONGER, &[("Plan", "Hosting")], own),
        ("sentence moved", &one, LONGER, &[(SENTENCE, ""), ("## End", &moved)], Some(LONGER)),
        ("sentence moved past its twin", &two, LONGER, &[(SENTENCE, ""), ("## End", &moved)], Some((&moved, &moved_and_changed))),
    ];
    check(&World::new(db).await, cases).await;
}

#[testkit::test]
async fn white_space_outdates_no_suggestion_and_is_not_overwritten_where_it_has_a_meaning(db: PgPool) {
    let (text, yaml) = ("# Plan\n\nBackups are kept for 7 days. Then they go.\n", "```yaml\njob:\n  tries: 3\n  wait: 5\n```\n");
    let (seven, indent) = (Some(("7", "9")), ("  tries: 3\n  wait", "    tries: 3\n    wait"));
    let (rewritten, joined) = ((SENTENCE, "None."), ("kept\nfor", "kept for"));
    let cases: &[Case<'_>] = &[
        ("wrapped", text, LONGER, &[("kept for", "kept\nfor")], seven),
        ("unwrapped", &text.replace(joined.1, joined.0), ("kept\nfor 7", "kept\nfor 9"), &[joined], seven),
        ("wrapped in a quotation", "> Backups are kept for 7 days.\n", LONGER, &[("kept for", "kept\n> for")], seven),
        ("spaces doubled", text, LONGER, &[("are kept", "are  kept")], seven),
        ("no-break space", text, LONGER, &[("7 days", "7\u{a0}days")], seven),
        ("table aligned", "|a|b|\n|-|-|\n|x|7|\n", ("|x|7|", "|x|9|"), &[("|x|7|", "| x | 7 |")], seven),
        ("wrapped beside a word", text, ("7", "9"), &[("for 7 days", "for\n7 days")], seven),
        (
            "insertion at a space",
            "Keep every backup.\n",
            (" ", " only "),
            &[("Keep every", "Keep\nevery")],
            Some(("\nevery", " only\nevery")),
        ),
        ("wrapped and rewritten", text, rewritten, &[("kept for", "kept\nfor")], Some(("Backups are kept\nfor 7 days.", "None."))),
        ("paragraph break kept", text, ("7 days. Then", "9 days. Then"), &[(". Then", ".\n\nThen")], seven),
        ("paragraph break deleted", text, ("days. Then they go.", "days."), &[(". Then", ".\n\nThen")], None),
        ("words joined", "It is now here.\n", ("is now here", "was now here"), &[("now here", "nowhere")], None),
        ("indented", yaml, ("tries: 3\n  wait: 5", "tries: 4\n  wait: 5"), &[indent], Some(("3", "4"))),
        ("indented, line added", yaml, ("tries: 3", "tries: 3\n  log: on"), &[indent], Some(("3", "3\n    log: on"))),
        ("nested, line deleted", yaml, ("3\n  wait: 5", "3"), &[("  wait", "    wait")], None),
    ];
    check(&World::new(db).await, cases).await;
}

#[testkit::test]
async fn neither_a_thread_nor_a_suggestion_is_shown_at_an_earlier_or_a_later_twin(db: PgPool) {
    let world = World::new(db).await;
    for (door, is_later) in DOORS.into_iter().flat_map(|door| [(door, false), (door, true)]) {
        let proposal = draft(&world, &format!("# Plan\n\n{STAGING}{}## End\n", if is_later { "" } else { PRODUCTION })).await;
        world.start_thread(&world.bo, proposal, SENTENCE, Kind::Blocking).await;
        world.suggest(proposal, LONGER.0, LONGER.1).await;
        if is_later {
            world.send(proposal).await.unwrap();
            edit(&world, proposal, Door::Typed, ("## End\n", PRODUCTION)).await;
        }
        edit(&world, proposal, door, (if is_later { SENTENCE } else { STAGING }, "")).await;
        let threads = world.service.call(&world.vi, ListThreads { proposal }).await.unwrap();
        assert_eq!([&threads[0].anchor, &threads[1].anchor], [&Anchor::Detached; 2], "{door:?} {is_later}");
        let text = world.text(proposal).await;
        for place in world.service.call(&world.vi, PlaceThreads { proposal, from: None, to: ComparisonSide::Live }).await.unwrap() {
            let shown = place.new.and_then(|(from, to)| slice(&text, from, to)).unwrap_or_default();
            assert!(shown != SENTENCE && !shown.contains('#'), "{door:?} {is_later}: {shown}");
        }
    }
}

#[testkit::test]
async fn a_suggestion_that_an_older_release_stored_is_told_from_its_twin_by_the_earlier_text(db: PgPool) {
    let world = World::new(db).await;
    let proposal = draft(&world, &format!("# Plan\n\n{STAGING}{PRODUCTION}## End\n")).await;
    let thread = world.suggest(proposal, LONGER.0, LONGER.1).await;
    let store_as_before = "
        with old as (delete from suggested_edits returning *)
        insert into suggested_edits (thread, nth, anchor_start, anchor_end, original, original_before, original_after, replacement)
        select thread, nth + 1, anchor_start, anchor_end, original, original_before, original_after, replacement from old";
    sqlx::query(store_as_before).execute(&world.db).await.unwrap();
    edit(&world, proposal, Door::Typed, (STAGING, "")).await;
    assert_eq!(conflict_code(world.service.call(&world.ada, AcceptSuggestion { thread, edition: 1 }).await), "outdated");
    edit(&world, proposal, Door::Typed, ("## End\n", STAGING)).await;
    world.service.call(&world.ada, AcceptSuggestion { thread, edition: 1 }).await.unwrap();
    assert_eq!(world.text(proposal).await, format!("# Plan\n\n{PRODUCTION}{}", STAGING.replace('7', "9")));
}

#[testkit::test]
async fn a_suggestion_that_has_followed_its_passage_outlasts_a_new_heading(db: PgPool) {
    let world = World::new(db).await;
    let proposal = draft(&world, &format!("# Plan\n\n{STAGING}")).await;
    let thread = world.suggest(proposal, LONGER.0, LONGER.1).await;
    edit(&world, proposal, Door::PastedOverAll, ("Plan", "Hosting")).await;
    world.service.call(&world.vi, ListThreads { proposal }).await.unwrap();
    edit(&world, proposal, Door::Typed, ("Staging", "Tests")).await;
    world.service.call(&world.ada, AcceptSuggestion { thread, edition: 1 }).await.unwrap();
    assert!(world.text(proposal).await.contains(LONGER.1));
}

#[testkit::test]
async fn a_later_twin_is_recalled_however_many_edits_follow(db: PgPool) {
    let world = World::new(db).await;
    let proposal = draft(&world, &format!("# Plan\n\n{STAGING}## End\n")).await;
    let thread = world.suggest(proposal, LONGER.0, LONGER.1).await;
    for one in [("## End\n", PRODUCTION), (SENTENCE, "")].into_iter().chain([("Plan", "Plan B"); 8]) {
        edit(&world, proposal, Door::Typed, one).await;
    }
    assert_eq!(conflict_code(world.service.call(&world.ada, AcceptSuggestion { thread, edition: 1 }).await), "outdated");
}

#[testkit::test]
async fn a_selection_that_is_deleted_before_it_is_sent_does_not_become_its_twin(db: PgPool) {
    let world = World::new(db).await;
    let proposal = draft(&world, &format!("{STAGING}{PRODUCTION}")).await;
    let selected = world.suggested_edit(proposal, LONGER.0, LONGER.1).await;
    edit(&world, proposal, Door::Typed, (STAGING, "")).await;
    edit(&world, proposal, Door::Typed, ("small", "large")).await;
    let place = ThreadTarget::Live { start: selected.start, end: selected.end };
    let thread = NewThread { proposal, place, quote: SENTENCE.into(), kind: Kind::Suggestion, body: String::new(), draft: false };
    let suggestion = SuggestReplacement { thread, original: selected.original, replacement: selected.replacement };
    assert_eq!(conflict_code(world.service.call(&world.bo, suggestion).await), "passage-changed");
}

#[testkit::test]
async fn a_suggestion_whose_passage_is_deleted_before_it_is_sent_keeps_its_words_on_request(db: PgPool) {
    let world = World::new(db).await;
    let proposal = draft(&world, &format!("# Plan\n\n{STAGING}{PRODUCTION}## End\n")).await;
    let (lost, intact) = (world.suggested_edit(proposal, LONGER.0, LONGER.1).await, world.suggested_edit(proposal, "End", "Rest").await);
    edit(&world, proposal, Door::Typed, (STAGING, "")).await;
    let thread = ThreadId(fresh_id());
    let suggested = vec![
        SuggestionInput { thread: ThreadId(fresh_id()), edits: vec![lost.clone(), intact], outdated: false },
        SuggestionInput { thread, edits: vec![lost], outdated: true },
    ];
    let results = world.service.call(&world.bo, Suggest { proposal, suggested }).await.unwrap();
    assert_eq!(results, [SuggestionSaveResult::Outdated, SuggestionSaveResult::Kept]);
    let threads = world.service.call(&world.vi, ListThreads { proposal }).await.unwrap();
    let kept = &threads[0].suggestion.as_ref().unwrap().edits[0];
    assert_eq!((kept.original.as_str(), kept.replacement.as_str()), LONGER);
    assert_eq!([&threads[0].anchor, &kept.anchor], [&Anchor::Detached; 2]);
    assert_eq!(conflict_code(world.service.call(&world.ada, AcceptSuggestion { thread, edition: 1 }).await), "outdated");
}
