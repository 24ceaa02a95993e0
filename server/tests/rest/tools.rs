//! The tools at `/mcp`. `doors/mcp.rs` tests who may use them, and a browser test plays a whole round.

use model::token::Scope;
use serde_json::json;
use sqlx::PgPool;

use crate::common::mcp::{call, list_tools};
use crate::rest::fixture::World;

#[sqlx::test(migrator = "db::MIGRATIONS")]
async fn the_list_is_short_and_follows_the_scope(db: PgPool) {
    let world = World::new(db).await;
    for (scope, count) in [(Scope::Read, 11), (Scope::Draft, 15), (Scope::Agent, 17), (Scope::Write, 17)] {
        let tools = list_tools(&world.server, &world.ada_with(scope).await.token).await;
        assert_eq!(tools.len(), count);
        assert_eq!(tools.iter().filter(|tool| tool["annotations"]["readOnlyHint"] == true).count(), 11);
        // JSON takes about four bytes for each token, so three is on the safe side.
        assert!(json!(tools).to_string().len() / 3 < 3_000);
    }
}

#[sqlx::test(migrator = "db::MIGRATIONS")]
async fn a_long_text_is_read_by_section(db: PgPool) {
    let world = World::new(db).await;
    let text = format!("# Ledger\n\n## Goals\n\nFew.\n\n### Later\n\nMore.\n\n## Storage\n\n{}", "One table.\n\n".repeat(4_000));
    world.create_design(&text).await;
    let read = async |arguments| call(&world.server, &world.reader.token, "read", arguments).await;
    assert!(
        read(json!({ "name": "D-1" })).await.unwrap().ends_with("  - Goals (3 words)\n    - Later (3 words)\n  - Storage (8002 words)")
    );
    assert_eq!(read(json!({ "name": "D-1", "section": "## goals" })).await.unwrap(), "## Goals\n\nFew.\n\n### Later\n\nMore.\n\n");
    assert_eq!(read(json!({ "name": "D-1/P-1", "section": "*" })).await.unwrap(), text);
    assert!(read(json!({ "name": "D-1", "section": "Cost" })).await.unwrap_err().contains("- Goals"));
    assert!(read(json!({ "name": "D-1", "revision": "one" })).await.unwrap_err().starts_with("Invalid arguments: revision:"));
}

#[sqlx::test(migrator = "db::MIGRATIONS")]
async fn a_text_is_analysed_without_being_saved(db: PgPool) {
    let world = World::new(db).await;
    let markdown = "```architecture\ndatabase orders backup none\nflow \"Buy\" shop -> orders\nservise web\n```\n";
    let answer = call(&world.server, &world.reader.token, "findings", json!({ "markdown": markdown })).await.unwrap();
    assert!(["“Buy”", "- Line 4 cannot be read", "F104"].iter().all(|words| answer.contains(words)), "{answer}");
    assert_eq!(world.server.count_rows("designs").await, 0);
}
