//! Long answers come in pages.

use serde_json::{Value, json};
use sqlx::PgPool;

use crate::common::mcp::{call, list_tools, request};
use crate::rest::fixture::World;

/// Follows each page's last line, and returns the pages without it.
pub async fn read_pages(world: &World, tool: &str, mut arguments: Value) -> Vec<String> {
    let mut pages = Vec::new();
    loop {
        let answer = call(&world.server, &world.ada.token, tool, arguments.clone()).await.unwrap();
        assert!(answer.len() < 23_000, "{tool}: {}", answer.len());
        let (page, foot) = answer.rsplit_once("\n\nPage ").expect("several pages");
        pages.push(page.to_owned());
        let Some((_, mark)) = foot.split_once("`mark` ") else { return pages };
        (arguments["page"], arguments["mark"]) = (json!(pages.len() + 1), json!(mark.trim_end_matches('.')));
    }
}

#[testkit::test]
async fn pages_lose_nothing_and_are_shorter_where_characters_cost_more(db: PgPool) {
    let world = World::new(db).await;
    for (piece, most) in [("plain\u{a0}words\r\n", 20_000), ("x[0]=f(&Y);\n", 9_000), ("設計書", 3_500), ("🦀", 2_000)] {
        let (number, id) = world.create_design(&format!("\u{feff}# Long\r\n\r\n{}\n", piece.repeat(3_000))).await;
        let pages = read_pages(&world, "read", json!({ "name": number, "section": "Long" })).await;
        assert_eq!(pages.concat(), world.text(&id).await);
        assert!(pages.iter().all(|page| page.chars().count() < most), "{piece}");
        let outline = call(&world.server, &world.ada.token, "read", json!({ "name": number, "outline": true })).await.unwrap();
        assert!(outline.ends_with(&format!("words, {} pages)", pages.len())), "{outline}");
    }
}

#[testkit::test]
async fn points_stay_quoted_across_pages_and_a_shift_is_noticed(db: PgPool) {
    let world = World::new(db).await;
    let (_, id) = world.create_design("# Ledger\n\nOne. Two.\n").await;
    let first = world.object(&id, "One.").await;
    world.bo.post(&format!("/proposals/{id}/threads"), json!({ "quote": "Two.", "body": "何".repeat(9_000) })).await.assert_ok();
    for tool in ["points", "turn"] {
        let all = read_pages(&world, tool, json!({ "proposal": "D-1" })).await.join("\n");
        assert_eq!(all.lines().filter(|line| line.starts_with("> ")).map(|line| line.matches('何').count()).sum::<usize>(), 9_000);
    }
    let ask = async |tool, arguments| call(&world.server, &world.ada.token, tool, arguments).await;
    let page = ask("turn", json!({ "proposal": "D-1" })).await.unwrap();
    ask("answer", json!({ "thread": first, "outcome": "done" })).await.unwrap();
    let next = json!({ "proposal": "D-1", "page": 2, "mark": page.trim_end_matches('.').rsplit(' ').next() });
    assert!(ask("turn", next).await.unwrap_err().contains("Start again at page 1"));
}

#[testkit::test]
async fn only_tools_that_read_have_pages(db: PgPool) {
    let world = World::new(db).await;
    for tool in list_tools(&world.server, &world.ada.token).await {
        assert_eq!(tool["annotations"]["readOnlyHint"], tool["inputSchema"]["properties"]["page"].is_object());
    }
    call(&world.server, &world.ada.token, "create", json!({ "markdown": "# Ledger", "page": 2 })).await.unwrap_err();
    assert_eq!(world.server.count_rows("designs").await, 0);
}

#[testkit::test]
async fn invisible_characters_are_named_with_their_page(db: PgPool) {
    let world = World::new(db).await;
    world.create_design(&format!("# Ledger\n{}a\u{202e}b\n", "some words\n".repeat(2_000))).await;
    for (page, is_named) in [(1, false), (2, true)] {
        let call = json!({ "name": "read", "arguments": { "name": "D-1", "page": page } });
        let answer = request(&world.server, &world.ada.token, "tools/call", call).await;
        assert_eq!(answer["result"]["content"][1].to_string().contains("Line 2002: U+202E"), is_named);
    }
}

#[testkit::test]
async fn a_heading_is_found_however_it_is_spelled(db: PgPool) {
    let world = World::new(db).await;
    world.create_design("# L\n## The\u{a0}`any` type\n### Cost\nLow.\n## 設計\n### Cost\n高いです\n").await;
    let read = async |section| call(&world.server, &world.ada.token, "read", json!({ "name": "D-1", "section": section })).await;
    assert!(read("The `any` type").await.unwrap().ends_with("Low.\n"));
    assert_eq!(read("設計 > cost").await.unwrap(), "### Cost\n高いです\n");
    assert!(read("type").await.unwrap_err().contains("- 設計 (9 words)"));
}
