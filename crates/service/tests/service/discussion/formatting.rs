//! Threads stay on their words when a text is formatted anew, on the page and for programs, and quotes are found in any spelling.

mod prettier;

use api::suggestions::{AcceptSuggestion, SuggestForQuote};
use api::threads::{CommentOnQuote, ListPublishedThreads, ListThreads, PlaceThreads};
use model::anchor::slice;
use model::ids::ProposalId;
use model::revision::ComparisonSide::Live;
use model::thread::{Anchor, Kind};
use sqlx::PgPool;
use testkit::world::{World, conflict_code};

use super::twins::{DOORS, Door, draft, edit};

const LOOSE: &str =
    "Keys\n====\n\n* Keys are *never* kept for more\nthan 7 days.\n* A `sweeper` removes them.\n\n|Store|Days|\n|-|-|\n|Redis|3|\n";
const TIDY: &str = "# Keys\n\n- Keys are _never_ kept\n  for more than 7 days.\n- A `sweeper` removes\n  them.\n\n\
                    | Store | Days |\n| ----- | ---- |\n| Redis | 3    |\n";

/// Returns the passages that a program is told, which must be those that the page marks. That of a detached thread is empty.
async fn passages(world: &World, proposal: ProposalId) -> Vec<String> {
    let places = world.service.call(&world.vi, PlaceThreads { proposal, from: None, to: Live }).await.unwrap();
    let (listed, text) = (world.service.call(&world.vi, ListPublishedThreads { proposal }).await.unwrap(), world.text(proposal).await);
    let passages = listed.into_iter().map(|located| {
        let (from, to) = places.iter().find(|place| place.thread == located.thread.id).unwrap().new.unwrap_or_default();
        let passage = located.place.unwrap_or_default().1;
        assert_eq!((passage.as_str(), located.thread.anchor == Anchor::Detached), (slice(&text, from, to).unwrap(), from == to));
        passage
    });
    passages.collect()
}

#[testkit::test]
async fn formatting_moves_no_thread_and_outdates_no_suggestion(db: PgPool) {
    let world = World::new(db).await;
    for door in DOORS {
        let proposal = draft(&world, LOOSE).await;
        for quote in ["*never*", "more\nthan", "* A `sweeper` removes them.", "|Redis|3|"] {
            world.start_thread(&world.bo, proposal, quote, Kind::Question).await;
        }
        let thread = world.suggest(proposal, "are *never* kept for", "are *seldom* held for").await;
        edit(&world, proposal, door, (LOOSE, TIDY)).await;
        let expected = ["are _never_ kept\n  for", "_never_", "more than", "- A `sweeper` removes\n  them.", "| Redis | 3    |"];
        assert_eq!(passages(&world, proposal).await, expected, "{door:?}");
        let listed = world.service.call(&world.vi, ListThreads { proposal }).await.unwrap();
        assert!(listed.iter().all(|thread| matches!(thread.anchor, Anchor::At { changed: false, .. })), "{door:?}");
        world.service.call(&world.ada, AcceptSuggestion { thread, edition: 1 }).await.unwrap();
        assert_eq!(world.text(proposal).await, TIDY.replace("_never_ kept", "_seldom_ held"));
    }
}

#[testkit::test]
async fn a_program_is_told_what_replaced_a_passage_as_the_page_is(db: PgPool) {
    let world = World::new(db).await;
    let proposal = draft(&world, LOOSE).await;
    world.send(proposal).await.unwrap();
    for quote in ["removes", "Redis"] {
        world.start_thread(&world.bo, proposal, quote, Kind::Question).await;
    }
    for one in [("Redis", "Valkey"), ("* A `sweeper` removes them.\n", "")] {
        edit(&world, proposal, Door::PastedOverAll, one).await;
    }
    assert_eq!(passages(&world, proposal).await, ["Valkey", ""]);
}

#[testkit::test]
async fn a_comment_may_quote_in_any_spelling(db: PgPool) {
    let world = World::new(db).await;
    let proposal = draft(&world, TIDY).await;
    let comment = |quote: &str| CommentOnQuote { proposal, quote: quote.into(), body: "Why?".into(), kind: None };
    for quote in ["\u{feff}are *never*\r\nkept\u{a0}for", "A sweeper removes them."] {
        world.service.call(&world.bo, comment(quote)).await.unwrap();
    }
    assert_eq!(passages(&world, proposal).await, ["are _never_ kept\n  for", "A `sweeper` removes\n  them."]);
    for (quote, code) in [("*Keys*", "ambiguous-quote"), ("more than -7 days", "quote-not-found")] {
        assert_eq!(conflict_code(world.service.call(&world.bo, comment(quote)).await), code);
    }
}

#[testkit::test]
async fn a_suggestion_in_another_spelling_changes_only_what_it_means_or_is_refused(db: PgPool) {
    let world = World::new(db).await;
    for (old, new, made) in [
        ("kept for more than 7", "kept for more than 9", Some(("7", "9"))),
        ("kept for more than 7 days", "stored", Some(("kept\n  for more than 7 days", "stored"))),
        ("*never*", "*seldom*", Some(("never", "seldom"))),
        ("|Redis|3|", "|Redis|5|", Some(("3", "5"))),
        ("* A sweeper removes them.", "* A job removes them.", Some(("sweeper", "job"))),
        ("Keys are *never* kept", "Keys are never kept", None),
        ("* A `sweeper` removes them.", "* A `sweeper` removes them.\n* Done.", None),
        ("removes them. ", "", None),
        ("`Redis`", "`Valkey`", None),
    ] {
        let proposal = draft(&world, TIDY).await;
        let answer =
            world.service.call(&world.bo, SuggestForQuote { proposal, old: old.into(), new: new.into(), body: String::new() }).await;
        let Some((was, is)) = made else {
            assert_eq!(conflict_code(answer), "quote-not-found", "{old}");
            continue;
        };
        world.service.call(&world.ada, AcceptSuggestion { thread: answer.expect(old), edition: 1 }).await.unwrap();
        assert_eq!(world.text(proposal).await, TIDY.replace(was, is));
    }
}
