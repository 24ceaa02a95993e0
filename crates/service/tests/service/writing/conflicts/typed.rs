//! Writing a passage anew on the page, which works out the Markdown for the typed words.

use api::conflicts::GetConflictSource;
use model::conflict::{ConflictSource, TypedEdit};

use super::*;

async fn source(world: &World, proposal: ProposalId) -> [String; 3] {
    let conflict = conflicts(world, proposal).await[0].id;
    let ConflictSource { before, source, after } = world.service.call(&world.ada, GetConflictSource { proposal, conflict }).await.unwrap();
    [before, source, after]
}

fn typed(before: &str, after: &str, replacement: &str) -> Resolution {
    Resolution::Typed(TypedEdit { before: before.into(), after: after.into(), replacement: replacement.into() })
}

#[testkit::test]
async fn an_edit_reaches_beyond_its_passage_only_while_the_source_there_is_the_same(db: PgPool) {
    let world = World::new(db).await;
    let text = |seconds: &str| format!("# Calls 🦀\n\nThe timeout is {seconds} seconds. Try 2*3 times.\n");
    accept(&world, &text("30")).await;
    let proposal = propose(&world, &world.ada, 1, &text("60")).await;
    merge_text(&world, &text("10")).await;
    assert_eq!(source(&world, proposal).await, ["# Calls 🦀\n\n", "The timeout is 60 seconds.", " Try 2*3 times.\n"]);

    for (before, after) in [("", " Try 4"), ("x", ""), (&"x".repeat(99), ""), ("", &"x".repeat(99))] {
        assert_eq!(conflict_code(resolve(&world, &world.ada, proposal, typed(before, after, "Lost.")).await), "passage-changed");
    }
    assert_eq!(invalid_field(resolve(&world, &world.ada, proposal, typed("", "", "\0")).await), "text");
    resolve(&world, &world.ada, proposal, typed("🦀\n\n", " Try 2", "🦀\n\nThe timeout is 4*5 seconds. Try 2\\")).await.unwrap();
    assert_eq!(world.text(proposal).await, text("4*5").replace("2*3", "2\\*3"));
    assert_eq!(conflicts(&world, proposal).await, []);
}

#[testkit::test]
async fn a_deleted_passage_is_written_anew_from_the_accepted_words(db: PgPool) {
    let world = World::new(db).await;
    accept(&world, TEXT).await;
    let proposal = propose(&world, &world.ada, 1, &TEXT.replace("Wait 5 minutes.\n\n", "")).await;
    merge_text(&world, &TEXT.replace('5', "7")).await;
    let parts = source(&world, proposal).await;
    assert_eq!(parts.concat(), TEXT.replace('5', "7"));
    resolve(&world, &world.ada, proposal, typed("", "", &parts[1].replace('7', "9"))).await.unwrap();
    assert_eq!(world.text(proposal).await, TEXT.replace('5', "9"));
}
