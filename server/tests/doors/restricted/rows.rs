//! Requests that reach the restricted designs without naming them, and the endpoints where a reader finds the secret.

use serde_json::json;

use crate::doors::functions::{form, function};
use crate::doors::matrix::{Body, Row};
use crate::doors::pages::page;
use crate::doors::rest::get;
use crate::doors::table::Requirement::{Public, Read};

/// Searches are for the start of the word, because a page repeats what was typed.
pub fn indirect() -> Vec<Row> {
    let rows = [
        ("search in texts", get("/teams/{slug}/designs?search=forgets", Read, "done", |ids| ids.slug.clone())),
        ("search", get("/teams/{slug}/designs?search=kestr", Read, "done", |ids| ids.slug.clone())),
        ("search", page("/teams/{team}", Read, "done", |ids| format!("/teams/{}?q=kestr", ids.slug))),
        ("search in threads", get("/teams/{slug}/designs?search=why+kestr", Read, "done", |ids| ids.slug.clone())),
        ("search in threads", page("/teams/{team}", Read, "done", |ids| format!("/teams/{}?q=why+kestr", ids.slug))),
        ("ranked", get("/teams/{slug}/designs?query=kestr", Read, "done", |ids| ids.slug.clone())),
        ("all", get("/teams/{slug}/events?after=0", Read, "done", |ids| ids.slug.clone())),
        ("by number", function("designs/find", Read, "done", |ids| form(&[("team", &ids.slug), ("like", "2")]))),
        ("all", function("designs/cards", Read, "done", |ids| Body::Json(json!({ "team": ids.slug, "numbers": [1, 2, 3, 4] })))),
        ("D-3", function("designs/backlinks", Read, "done", |ids| form(&[("team", &ids.slug), ("number", "3")]))),
        ("D-3", page("/teams/{team}/designs/{number}", Read, "done", |ids| format!("/teams/{}/designs/3", ids.slug))),
        ("D-4", function("designs/get", Read, "done", |ids| form(&[("team", &ids.slug), ("number", "4")]))),
        ("D-4", page("/teams/{team}/designs/{number}", Read, "done", |ids| format!("/teams/{}/designs/4", ids.slug))),
        ("orders", function("maps/get", Read, "done", |ids| form(&[("team", &ids.slug), ("component", "orders"), ("join", "*")]))),
        ("whole", page("/teams/{team}/map", Read, "done", |ids| format!("/teams/{}/map", ids.slug))),
        ("by label", get("/teams/{slug}/designs?label=kestrels", Read, "done", |ids| ids.slug.clone())),
        ("mine", function("home/get", Read, "done", |_| form(&[("all_teams", "false")]))),
        ("all my teams", page("/", Read, "done", |_| "/?teams=all".into())),
        ("read link", page("/shared/{link}", Public, "done", |ids| format!("/shared/{}", ids.link))),
    ];
    with_names(rows)
}

/// The tabs of D-1's proposal that the matrix does not open.
pub fn tabs() -> Vec<Row> {
    with_names([
        ("write", page("proposal page", Read, "done", |ids| format!("/teams/{}/designs/1/proposals/1/write", ids.slug))),
        ("draft", page("proposal page", Read, "done", |ids| format!("/teams/{}/designs/1", ids.slug))),
        ("review", page("proposal page", Read, "done", |ids| format!("/teams/{}/designs/1/review", ids.slug))),
        ("architecture", page("proposal page", Read, "done", |ids| format!("/teams/{}/designs/1/proposals/1/architecture", ids.slug))),
        ("history", page("proposal page", Read, "done", |ids| format!("/teams/{}/designs/1/proposals/1/history", ids.slug))),
    ])
}

/// Tells these rows apart from the matrix's rows for the same endpoints.
fn with_names(rows: impl IntoIterator<Item = (&'static str, Row)>) -> Vec<Row> {
    let named = |(name, mut row): (&str, Row)| {
        row.endpoint = format!("{} ({name})", row.endpoint);
        row
    };
    rows.into_iter().map(named).collect()
}

/// The map, read links and D-4's successor are missing, because they are the same for everyone.
pub const WITH_SECRET: &[&str] = &[
    "/",
    "/ (all my teams)",
    "/decisions",
    "/teams/{team}/decisions",
    "/rpc/architectures/accepted",
    "/rpc/architectures/analyse_sequence",
    "/rpc/architectures/get",
    "/rpc/decision_log/rows",
    "/rpc/designs/active",
    "/rpc/designs/backlinks (D-3)",
    "/rpc/designs/browse",
    "/rpc/designs/cards",
    "/rpc/designs/cards (all)",
    "/rpc/designs/decision",
    "/rpc/designs/find",
    "/rpc/designs/find (by number)",
    "/rpc/designs/get",
    "/rpc/designs/history",
    "/rpc/designs/proposals",
    "/rpc/designs/read",
    "/rpc/designs/standing",
    "/rpc/home/get",
    "/rpc/home/get (mine)",
    "/rpc/labels/count",
    "/rpc/proposals/compare",
    "/rpc/proposals/get",
    "/rpc/proposals/merge_choices",
    "/rpc/proposals/outline",
    "/rpc/proposals/read",
    "/rpc/proposals/refresh",
    "/rpc/reviews/board",
    "/rpc/search/related",
    "/rpc/search/teams",
    "/rpc/suggestions/source",
    "/rpc/threads/list",
    "/rpc/threads/wordings",
    "/rpc/timeline/list",
    "/teams/{team}",
    "/teams/{team}/designs/new",
    "/teams/{team} (search in threads)",
    "/teams/{team} (search)",
    "/teams/{team}/designs/{number}",
    "/teams/{team}/designs/{number} (D-3)",
    "/teams/{team}/designs/{number}/decisions/{version}",
    "/teams/{team}/designs/{number}/export",
    "/teams/{team}/designs/{number}/history",
    "/teams/{team}/designs/{number}/proposals/{proposal}/export",
    "/teams/{team}/designs/{number}/{*view}",
    "/teams/{team}/attachments/{id}",
    "/teams/{team}/export.zip",
    "/teams/{team}/settings/{section}",
    "GET /api/v1/decisions",
    "GET /api/v1/home",
    "GET /api/v1/proposals/{id}",
    "GET /api/v1/proposals/{id}/comparison",
    "GET /api/v1/proposals/{id}/findings",
    "GET /api/v1/proposals/{id}/related",
    "GET /api/v1/proposals/{id}/reviews",
    "GET /api/v1/proposals/{id}/text",
    "GET /api/v1/proposals/{id}/threads",
    "GET /api/v1/teams/{slug}/archive",
    "GET /api/v1/teams/{slug}/archive/files",
    "GET /api/v1/teams/{slug}/events",
    "GET /api/v1/teams/{slug}/designs",
    "GET /api/v1/teams/{slug}/designs/{number}",
    "GET /api/v1/teams/{slug}/designs/{number}/decisions",
    "GET /api/v1/teams/{slug}/designs/{number}/exchanges",
    "GET /api/v1/teams/{slug}/designs/{number}/decisions/{version}",
    "GET /api/v1/teams/{slug}/designs/{number}/gate",
    "GET /api/v1/teams/{slug}/designs/{number}/history",
    "GET /api/v1/teams/{slug}/designs/{number}/proposals",
    "GET /api/v1/teams/{slug}/designs/{number}/standing",
    "GET /api/v1/teams/{slug}/designs/{number}/text",
    "GET /api/v1/teams/{slug}/designs?label=kestrels (by label)",
    "GET /api/v1/teams/{slug}/designs?search=forgets (search in texts)",
    "GET /api/v1/teams/{slug}/designs?query=kestr (ranked)",
    "GET /api/v1/teams/{slug}/designs?search=kestr (search)",
    "GET /api/v1/teams/{slug}/designs?search=why+kestr (search in threads)",
    "GET /api/v1/teams/{slug}/events?after=0 (all)",
    "proposal page (architecture)",
    "proposal page (draft)",
    "proposal page (history)",
    "proposal page (review)",
    "proposal page (write)",
];
