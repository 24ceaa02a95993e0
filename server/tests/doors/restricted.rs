//! Restricted designs. D-1 and D-2 hold a secret word in every part, and are restricted after everyone has taken part in them. Their
//! readers find the word, and nobody else does, at any endpoint.

mod rows;
pub mod scene;
mod sockets;

use std::collections::BTreeSet;

use model::token::Scope;
use sqlx::PgPool;

use self::scene::{READER, add_neighbours, restrict, tells_secret};
use crate::doors::fixture::{Fixture, SLUG};
use crate::doors::ids::FixtureIds;
use crate::doors::matrix::{Column, Row, classify};
use crate::doors::table::{Actor, Requirement};
use crate::doors::{functions, other_routes, pages, rest};

/// The tables that hold a design and its parts.
const DESIGN_TABLES: [&str; 20] = [
    "answers",
    "comments",
    "contributions",
    "decisions",
    "designs",
    "documents",
    "drafts",
    "history",
    "looks",
    "overrides",
    "owners",
    "proposals",
    "readers",
    "review_requests",
    "reviews",
    "revisions",
    "shares",
    "threads",
    "updates",
    "versions",
];

/// Leaving the team ends the caller's tokens, reviews and place among the readers.
const LEAVE: &str = "/rpc/teams/remove_member";

/// Returns every row. Those that would undo the scene come last.
fn every_row() -> Vec<Row> {
    let all = [rows::indirect(), rows::tabs(), rest::rows(), pages::rows(), other_routes::rows(), functions::rows()];
    // `mcp.rs` does the same for each tool. Loading the sample writes designs of its own, in a new team.
    let left_out = ["/mcp", "/rpc/accounts/load_sample"];
    let mut all: Vec<Row> = all.into_iter().flatten().filter(|row| !left_out.contains(&row.endpoint.as_str())).collect();
    all.sort_by_key(|row| ["/rpc/readers/restrict", "/rpc/teams/open", LEAVE].iter().position(|last| *last == row.endpoint));
    all
}

fn is_rest(row: &Row) -> bool {
    row.endpoint.contains(" /api/v1/")
}

/// Returns whether a row asks for D-1, D-2 or one of their parts.
fn names_design(row: &Row, ids: &FixtureIds) -> bool {
    let FixtureIds { proposal, merged, thread, comment, review, share, own_thread, own_drafts, own_comment, own_review, .. } = ids;
    let parts = [proposal, merged, thread, comment, review, share, own_thread, &own_drafts[0], &own_drafts[1], own_comment, own_review];
    let numbers = ["number=1&", "number=2&", "design=1&", "/designs/1", "/designs/2"];
    let request = row.request_text(ids);
    row.need != Requirement::Public && parts.into_iter().map(String::as_str).chain(numbers).any(|name| request.contains(name))
}

async fn dump_designs(fixture: &Fixture) -> Vec<(String, String)> {
    fixture.dump_tables().await.into_iter().filter(|(table, _)| DESIGN_TABLES.contains(&table.as_str())).collect()
}

/// Returns the endpoints whose answer to a member has the secret.
async fn find_secret(fixture: &Fixture, rows: &[Row], who: Actor) -> BTreeSet<String> {
    let (session, token) = (Column::session(who), Column::token(fixture, who, Scope::Write).await);
    let mut found = BTreeSet::new();
    for row in rows {
        let answer = if is_rest(row) { &token } else { &session }.send(fixture, row, fixture.ids(who)).await;
        if tells_secret(fixture, &answer.text) {
            found.insert(row.endpoint.clone());
        }
    }
    found
}

#[track_caller]
fn assert_same(found: &BTreeSet<String>, wanted: impl IntoIterator<Item = String>) {
    let wanted = BTreeSet::from_iter(wanted);
    let (more, fewer): (Vec<_>, Vec<_>) = (found.difference(&wanted).collect(), wanted.difference(found).collect());
    assert!(more.is_empty() && fewer.is_empty(), "the secret is also in {more:?}, and is missing from {fewer:?}");
}

#[testkit::test(slow)]
async fn a_reader_finds_the_secret_wherever_the_design_is_shown(db: PgPool) {
    let fixture = Fixture::new(db).await;
    add_neighbours(&fixture).await;
    restrict(&fixture).await;
    assert_same(&find_secret(&fixture, &every_row(), READER).await, rows::WITH_SECRET.iter().map(|endpoint| (*endpoint).to_owned()));
}

#[testkit::test(slow)]
async fn nobody_else_finds_the_secret_or_changes_the_design(db: PgPool) {
    let fixture = Fixture::new(db).await;
    add_neighbours(&fixture).await;
    // This shows that each of these rows could tell the secret, and fills the server's caches with it.
    let indirect = rows::indirect();
    let found_earlier = find_secret(&fixture, &indirect, Actor::Admin).await;
    restrict(&fixture).await;

    // The team is open, so the operator is a visitor too.
    let browsers = [Actor::Operator, Actor::Commenter, Actor::Admin].map(Column::session);
    let programs = [Column::token(&fixture, Actor::Admin, Scope::Write).await, Column::token(&fixture, Actor::Machine, Scope::Read).await];
    let (mut wrong, mut named, mut before) = (Vec::new(), 0, dump_designs(&fixture).await);
    for row in every_row() {
        let is_named = names_design(&row, fixture.ids(Actor::Admin));
        named += usize::from(is_named);
        for column in if is_rest(&row) { &programs[..] } else { &browsers[..] } {
            let answer = column.send(&fixture, &row, fixture.ids(column.who)).await;
            let outcome = classify(&answer);
            if tells_secret(&fixture, &answer.text) {
                wrong.push(format!("{} tells {} the secret", row.endpoint, column.name()));
            }
            if is_named && outcome != "hidden" || outcome == "signed out" || outcome == "status 500" {
                wrong.push(format!("{} as {}: {outcome}", row.endpoint, column.name()));
            }
        }
        let after = dump_designs(&fixture).await;
        let changed = before.iter().zip(&after).filter(|(old, new)| old != new && row.endpoint != LEAVE);
        wrong.extend(changed.map(|((table, _), _)| format!("{} changed {table}", row.endpoint)));
        before = after;
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert_same(&found_earlier, indirect.into_iter().map(|row| row.endpoint));
    assert!(named >= 90, "only {named} rows ask for the designs");
}

#[testkit::test]
async fn an_admin_can_become_a_reader_but_not_unnoticed(db: PgPool) {
    let fixture = Fixture::new(db).await;
    restrict(&fixture).await;
    let (admin, design) = (fixture.person(Actor::Admin), |number| [("team", SLUG), ("number", number)]);
    assert_eq!(admin.rpc("readers/hidden", &[("team", SLUG)]).await.json::<BTreeSet<i32>>(), [1, 2].into());
    admin.rpc("readers/join", &design("1")).await.assert_ok();
    assert!(tells_secret(&fixture, &admin.rpc("designs/get", &design("1")).await.text));
    assert_eq!(classify(&admin.rpc("designs/get", &design("2")).await), "hidden");
    assert!(fixture.person(READER).rpc("home/get", &[("all_teams", "false")]).await.text.contains("added themselves as a reader"));
}
