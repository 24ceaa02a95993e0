//! The tools at `/mcp`. `doors/mcp.rs` tests who may use them, and a browser test plays a whole round.

use model::token::Scope;
use serde_json::json;
use sqlx::PgPool;

use crate::common::mcp::{call, list_tools};
use crate::rest::fixture::World;

mod clients;
mod pages;
mod points;
mod turns;

const TEXT: &str =
    "\u{feff}# Ledger\r\n\r\nIt is written twice.\r\n\r\n## The\u{a0}store\r\n\r\nIt is small.\r\nOne table holds\r\nthe entries.\r\n";

#[track_caller]
fn assert_says(answer: &str, expected: &[&str]) {
    assert!(expected.iter().all(|words| answer.contains(words)), "{expected:?} in {answer}");
}

#[testkit::test]
async fn the_list_is_short_and_follows_the_scope(db: PgPool) {
    let world = World::new(db).await;
    for (scope, count) in [(Scope::Read, 12), (Scope::Draft, 17), (Scope::Agent, 19), (Scope::Write, 19)] {
        let tools = list_tools(&world.server, &world.ada_with(scope).await.token).await;
        assert_eq!(tools.len(), count);
        assert_eq!(tools.iter().filter(|tool| tool["annotations"]["readOnlyHint"] == true).count(), 12);
        // This JSON takes over four bytes for each token, so it stays well under 3,000 tokens.
        assert!(json!(tools).to_string().len() < 10_500);
    }
}

#[testkit::test]
async fn a_long_text_is_read_by_section(db: PgPool) {
    let world = World::new(db).await;
    let text = format!("# Ledger\n\n## Goals\n\nFew.\n\n### Later\n\nMore.\n\n## Storage\n\n{}", "One table.\n\n".repeat(4_000));
    world.create_design(&text).await;
    let read = async |arguments| call(&world.server, &world.reader.token, "read", arguments).await;
    assert!(
        read(json!({ "name": "D-1" }))
            .await
            .unwrap()
            .ends_with("  - Goals (6 words)\n    - Later (3 words)\n  - Storage (8002 words, 4 pages)")
    );
    assert_eq!(read(json!({ "name": "D-1", "section": "## goals" })).await.unwrap(), "## Goals\n\nFew.\n\n### Later\n\nMore.\n\n");
    assert_eq!(pages::read_pages(&world, "read", json!({ "name": "D-1/P-1", "section": "*" })).await.concat(), text);
    assert!(read(json!({ "name": "D-1", "section": "Cost" })).await.unwrap_err().contains("- Goals"));
    assert!(read(json!({ "name": "D-1", "revision": "one" })).await.unwrap_err().starts_with("Invalid arguments: revision:"));
}

#[testkit::test]
async fn a_text_is_analysed_without_being_saved(db: PgPool) {
    let world = World::new(db).await;
    let markdown = "```architecture\ndatabase orders backup none\nflow \"Buy\" shop -> orders\nservise web\n```\n";
    let answer = call(&world.server, &world.reader.token, "findings", json!({ "markdown": markdown })).await.unwrap();
    assert!(["“Buy”", "- Line 4 cannot be read", "F104"].iter().all(|words| answer.contains(words)), "{answer}");
    assert_eq!(world.server.count_rows("designs").await, 0);
}
