//! Permissions of the tools at `/mcp`, and of a page that is fetched as Markdown.

use std::collections::BTreeSet;

use model::token::Scope;
use reqwest::Method;
use serde_json::{Value, json};
use sqlx::PgPool;

use crate::common::TestResponse;
use crate::common::mcp::{call, list_tools};
use crate::doors::fixture::{Fixture, SLUG};
use crate::doors::ids::FixtureIds;
use crate::doors::matrix::{Credential, SECRETS};
use crate::doors::rest::token_columns;
use crate::doors::restricted::scene::{READER, add_neighbours, restrict, tells_secret};
use crate::doors::table::Requirement::{Account, BeAuthor, Discuss, Propose, Read, Write};
use crate::doors::table::{Access, Actor, Requirement};

/// Returns each tool, what it needs, harmless arguments, and words of its answer once access is granted.
fn rows(ids: &FixtureIds) -> Vec<(&'static str, Requirement, Value, &'static str)> {
    let (proposal, accepted) = (format!("{SLUG}/D-1/P-1"), format!("{SLUG}/D-2"));
    let resolution = json!({ "proposal": proposal, "conflict": ids.unknown, "resolution": "new", "text": "\0" });
    vec![
        ("find", Account, json!({ "query": "falcon" }), "No design matches."),
        ("read", Read, json!({ "name": accepted }), "It forgets."),
        ("read", Read, json!({ "name": format!("{accepted}@v1") }), "It forgets."),
        ("decision", Read, json!({ "name": accepted }), "is accepted"),
        ("decision", Read, json!({ "name": format!("{accepted}@v1") }), "merged P-1"),
        ("compare", Read, json!({ "name": proposal }), "+ # Kestrel"),
        ("related", Read, json!({ "name": proposal }), ""),
        ("why", Read, json!({ "name": accepted, "quote": "falcon" }), "not in the accepted text"),
        ("templates", Account, json!({}), "Decision record"),
        ("points", Read, json!({ "proposal": proposal }), "Why kestrels?"),
        ("turn", Read, json!({ "proposal": proposal }), "About kestrels."),
        ("reviewers", Read, json!({ "proposal": proposal }), "ada@example.org"),
        ("findings", Read, json!({ "proposal": proposal }), "block nothing"),
        ("gate", Read, json!({ "name": accepted }), "Go on"),
        ("create", Propose, json!({ "design": accepted, "title": "" }), "title"),
        ("edit", Write, json!({ "proposal": proposal, "edits": [{ "old": "falcon", "new": "" }] }), "is not in the text"),
        ("comment", Discuss, json!({ "proposal": proposal, "quote": "falcon", "body": "Why?" }), "is not in the text"),
        ("answer", Discuss, json!({ "thread": ids.thread, "body": "Because." }), "Posted"),
        ("answer", Write, json!({ "thread": ids.thread, "accept": 1 }), "suggest"),
        ("withdraw", BeAuthor, json!({ "id": ids.thread }), ""),
        ("withdraw", BeAuthor, json!({ "id": ids.comment }), ""),
        ("resolve_conflict", Write, resolution, "U+0000"),
        ("send", Write, json!({ "proposal": proposal, "to": ["nobody@example.org"] }), "nobody@example.org"),
    ]
}

fn classify(answer: &Result<String, String>) -> Access {
    match answer {
        Err(words) if words.ends_with("or you are not a member of its team.") => Access::Hidden,
        Err(words) if words.starts_with("This token ") || words.starts_with("You need the ") => Access::Forbidden,
        _ => Access::Granted,
    }
}

#[testkit::test(slow)]
async fn every_tool_follows_the_permission_table(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let (columns, rows) = (token_columns(&fixture).await, rows(fixture.ids(Actor::Admin)));
    let offered = list_tools(&fixture.server, &fixture.token(Actor::Admin, Scope::Admin).await).await;
    assert_eq!(offered.iter().filter_map(|tool| tool["name"].as_str()).collect::<BTreeSet<_>>(), rows.iter().map(|row| row.0).collect());
    for (tool, need, arguments, granted) in rows {
        let before = fixture.dump_tables().await;
        for is_granted in [false, true] {
            for column in columns.iter().filter(|column| (column.access(need) == Access::Granted) == is_granted) {
                let Credential::Token(token, _) = &column.credential else { unreachable!() };
                let answer = call(&fixture.server, token, tool, arguments.clone()).await;
                let (Ok(words) | Err(words)) = &answer;
                let cell = format!("{tool} as {}: {words}", column.name());
                assert_eq!(classify(&answer), column.access(need), "{cell}");
                assert!(if is_granted { words.contains(granted) } else { !words.to_lowercase().contains(SECRETS[0]) }, "{cell}");
            }
            assert!(is_granted || fixture.dump_tables().await == before, "a refused {tool} changed something");
        }
    }
}

#[testkit::test(slow)]
async fn only_its_readers_reach_a_restricted_design_by_a_tool_or_as_markdown(db: PgPool) {
    let fixture = Fixture::new(db).await;
    add_neighbours(&fixture).await;
    restrict(&fixture).await;
    let (reader, other) = (fixture.token(READER, Scope::Agent).await, fixture.token(Actor::Admin, Scope::Admin).await);
    for (tool, _, arguments, _) in rows(fixture.ids(Actor::Admin)).into_iter().filter(|row| row.1 != Account) {
        assert_eq!(classify(&call(&fixture.server, &other, tool, arguments).await), Access::Hidden, "{tool}");
    }
    for (token, is_reader) in [(&reader, true), (&other, false)] {
        for (tool, arguments) in [("find", json!({})), ("find", json!({ "query": "kestr" })), ("turn", json!({}))] {
            assert_eq!(tells_secret(&fixture, &call(&fixture.server, token, tool, arguments).await.unwrap()), is_reader, "{tool}");
        }
        for page in ["designs/2", "designs/1/write", "designs/1/review", "designs/1/proposals/1", "designs/1/proposals/1/read"] {
            let request = fixture.server.browser().request_without_origin(Method::GET, &format!("/teams/{SLUG}/{page}"));
            let answer = TestResponse::send(request.bearer_auth(token).header("accept", "text/markdown")).await;
            assert_eq!((answer.status, answer.text.starts_with("# Kestrel")), (if is_reader { 200 } else { 404 }, is_reader), "{page}");
        }
    }
}
