//! Rows for designs, proposals, reviews and threads.

use serde_json::json;

use super::{form, function};
use crate::doors::ids::FixtureIds;
use crate::doors::matrix::{Body, Row};
use crate::doors::table::Actor::Visitor;
use crate::doors::table::Requirement::{Account, Administer, BeAuthor, Discuss, Read, Write};

pub fn rows() -> Vec<Row> {
    [
        designs_read(),
        designs_changed(),
        proposals_read(),
        proposals_changed(),
        timeline(),
        reviews(),
        practices(),
        threads(),
        debates(),
        suggestions(),
        architecture_clicks(),
        unsent(),
        conflicts(),
    ]
    .into_iter()
    .flatten()
    .collect()
}

/// D-1, which is in review.
fn ledger(ids: &FixtureIds) -> Body {
    form(&[("team", &ids.slug), ("number", "1")])
}

/// D-2, which is accepted.
fn cache(ids: &FixtureIds) -> Body {
    form(&[("team", &ids.slug), ("number", "2")])
}

fn proposal(ids: &FixtureIds) -> Body {
    form(&[("proposal", &ids.proposal)])
}

fn designs_read() -> Vec<Row> {
    vec![
        function("designs/active", Read, "shows Kestrel ledger", |ids| Body::Json(json!({ "team": ids.slug }))),
        function("designs/browse", Read, "shows Kestrel ledger", |ids| Body::Json(json!({ "team": ids.slug, "query": {} }))),
        // It skips the teams that the caller cannot read.
        function("search/teams", Account, "done", |ids| Body::Json(json!({ "teams": [ids.slug], "query": "ledger" }))),
        function("search/related", Read, "done", proposal),
        function("designs/cards", Read, "shows Kestrel ledger", |ids| Body::Json(json!({ "team": ids.slug, "numbers": [1] }))),
        function("designs/find", Read, "shows Kestrel ledger", |ids| form(&[("team", &ids.slug), ("like", "kestrel")])),
        function("designs/backlinks", Read, "done", ledger),
        function("designs/carried_names", Read, "done", ledger),
        function("designs/get", Read, "shows Kestrel ledger", ledger),
        function("designs/proposals", Read, "shows Kestrel ledger", ledger),
        function("designs/history", Read, "shows ada", ledger),
        function("designs/read", Read, "shows It forgets.", cache),
        function("designs/standing", Read, "shows Kestrels may forget.", cache),
        function("designs/retire_risk", Write, "invalid reason", |ids| {
            form(&[("team", &ids.slug), ("number", "2"), ("risk", &ids.unknown), ("reason", "")])
        }),
        function("designs/update_summary", Write, "invalid words", |ids| {
            form(&[("team", &ids.slug), ("number", "2"), ("version", "2"), ("words", "")])
        }),
        function("designs/correct_summary", Write, "invalid words", |ids| {
            form(&[("team", &ids.slug), ("number", "2"), ("version", "1"), ("earlier", "Kestrels"), ("words", "")])
        }),
        function("designs/mark_built", Write, "conflict base-moved", |ids| form(&[("team", &ids.slug), ("number", "2"), ("version", "9")])),
        function("designs/report_difference", Write, "invalid why", |ids| form(&[("team", &ids.slug), ("number", "2"), ("why", "")])),
        function("designs/confirm", Write, "conflict base-moved", |ids| form(&[("team", &ids.slug), ("number", "2"), ("version", "9")])),
        function("threads/follow_up_people", Write, "shows ada", |ids| form(&[("thread", &ids.thread)])),
        function("threads/answer_follow_up", Discuss, "conflict no-follow-up", |ids| form(&[("thread", &ids.thread), ("body", "Yes.")])),
        function("threads/change_follow_up", Write, "conflict no-follow-up", |ids| form(&[("thread", &ids.thread)])),
        function("designs/decision", Read, "shows It forgets.", |ids| form(&[("team", &ids.slug), ("number", "2"), ("version", "1")])),
        function("architectures/accepted", Read, "shows picture", |ids| Body::Json(json!({ "team": ids.slug, "number": 2, "query": {} }))),
        function("maps/get", Read, "done", |ids| form(&[("team", &ids.slug), ("component", "")])),
    ]
}

fn designs_changed() -> Vec<Row> {
    vec![
        function("designs/create", Write, "invalid title", |ids| form(&[("team", &ids.slug), ("title", ""), ("template", "blank")])),
        function("designs/import", Write, "invalid markdown", |ids| Body::Json(json!({ "team": ids.slug, "title": "", "markdown": "\0" }))),
        function("designs/rename", Write, "invalid title", |ids| form(&[("team", &ids.slug), ("number", "1"), ("title", "")])),
        function("designs/propose", Write, "invalid title", |ids| {
            form(&[("team", &ids.slug), ("number", "2"), ("title", ""), ("why", "")])
        }),
        function("designs/change_state", Write, "invalid successor", |ids| {
            form(&[("team", &ids.slug), ("number", "2"), ("state", "superseded"), ("reason", "Kestrels.")])
        }),
        function("designs/review_by", Write, "conflict not-accepted", |ids| form(&[("team", &ids.slug), ("number", "1"), ("date", "")])),
        function("designs/policy", Administer, "done", ledger),
        function("designs/labels", Write, "invalid labels", |ids| form(&[("team", &ids.slug), ("number", "1"), ("labels", "É")])),
        function("designs/kind", Write, "done", ledger),
        function("designs/add_owner", Administer, "invalid heading", |ids| {
            form(&[("team", &ids.slug), ("number", "1"), ("heading", ""), ("who", "bo@example.org")])
        }),
        function("designs/remove_owner", Administer, "hidden", |ids| {
            form(&[("team", &ids.slug), ("number", "1"), ("owner", &ids.unknown)])
        }),
        function("designs/archive", Administer, "done", |ids| form(&[("team", &ids.slug), ("number", "1"), ("archived", "false")])),
        function("designs/delete", Administer, "invalid title", |ids| {
            form(&[("team", &ids.slug), ("number", "1"), ("title", "not its title")])
        }),
    ]
}

fn proposals_read() -> Vec<Row> {
    vec![
        function("proposals/get", Read, "shows Kestrel ledger", |ids| form(&[("team", &ids.slug), ("design", "1"), ("number", "1")])),
        function("proposals/read", Read, "shows written twice", |ids| form(&[("proposal", &ids.proposal), ("side", "live")])),
        function("proposals/compare", Read, "shows written twice", |ids| {
            form(&[("proposal", &ids.proposal), ("from", "accepted"), ("to", "live")])
        }),
        function("proposals/outline", Read, "shows Kestrel ledger", |ids| form(&[("proposal", &ids.proposal), ("to", "live")])),
        function("proposals/leftovers", Read, "done", |ids| form(&[("proposal", &ids.proposal)])),
        function("proposals/remove_leftovers", Write, "done", |ids| form(&[("proposal", &ids.proposal)])),
        function("proposals/send_advice", Write, "shows ada", |ids| form(&[("proposal", &ids.proposal)])),
        function("proposals/carry", Read, "done", |ids| {
            form(&[("proposal", &ids.proposal), ("from", "accepted"), ("to", "live"), ("offset", "0")])
        }),
        function("architectures/get", Read, "shows picture", |ids| {
            form(&[("proposal", &ids.proposal), ("text", "live"), ("component", ""), ("without", "")])
        }),
        function("proposals/candidates", Write, "shows bo@example.org", |ids| form(&[("proposal", &ids.proposal), ("like", "bo")])),
    ]
}

fn proposals_changed() -> Vec<Row> {
    vec![
        function("proposals/send", Write, "invalid reviewers", |ids| {
            form(&[("proposal", &ids.proposal), ("reviewers[0][person]", &ids.viewer)])
        }),
        function("proposals/ask", Write, "invalid reviewers", |ids| Body::Json(json!({ "proposal": ids.proposal, "reviewers": [] }))),
        function("proposals/follow_heading", Write, "done", |ids| form(&[("proposal", &ids.proposal)])),
        function("proposals/hold", Write, "done", |ids| form(&[("proposal", &ids.proposal), ("held", "false")])),
        function("proposals/merge_choices", Write, "shows Why kestrels?", proposal),
        function("proposals/merge", Write, "conflict gate-not-met", |ids| form(&[("proposal", &ids.proposal), ("revision", "1")])),
        function("proposals/merge_without_rest", Write, "conflict gate-not-met", |ids| {
            form(&[("proposal", &ids.proposal), ("revision", "1")])
        }),
        function("proposals/put_back", Write, "conflict not-open", |ids| form(&[("proposal", &ids.merged), ("revision", "1")])),
        function("proposals/close", Write, "invalid reason", |ids| form(&[("proposal", &ids.proposal), ("reason", "")])),
        function("proposals/reopen", Write, "conflict not-closed", proposal),
    ]
}

fn timeline() -> Vec<Row> {
    vec![
        function("timeline/list", Read, "shows sent revision 1", proposal),
        function("timeline/point", Read, "shows Revision 1", |ids| form(&[("proposal", &ids.proposal), ("text[revision]", "1")])),
        function("timeline/restore", Write, "conflict not-open", |ids| form(&[("proposal", &ids.merged), ("text", "1")])),
        function("timeline/who_wrote", Read, "shows unknown", |ids| {
            Body::Json(json!({ "proposal": ids.proposal, "passage": [{ "client": 1, "units": 3 }] }))
        }),
    ]
}

fn reviews() -> Vec<Row> {
    vec![
        function("reviews/board", Read, "shows About kestrels.", proposal),
        function("reviews/tick_section", Read, "invalid wording", |ids| {
            form(&[("proposal", &ids.proposal), ("wording", ""), ("viewed", "true")])
        }),
        function("reviews/submit", Discuss, "conflict not-open", |ids| {
            form(&[("proposal", &ids.merged), ("revision", "1"), ("verdict", "comment"), ("summary", "")])
        }),
        function("reviews/carry", Discuss, "conflict nothing-to-carry", |ids| form(&[("proposal", &ids.proposal), ("revision", "1")])),
        function("reviews/decline", Discuss, "invalid reason", |ids| form(&[("proposal", &ids.proposal), ("reason", ""), ("instead", "")])),
        function("reviews/excuse", Write, "conflict not-awaited", |ids| form(&[("proposal", &ids.proposal), ("account", &ids.viewer)])),
        function("reviews/withdraw", BeAuthor, "done", |ids| form(&[("review", &ids.review)])),
        // The caller's own review, which a viewer or former member can no longer withdraw.
        function("reviews/withdraw", Discuss, "done", |ids| form(&[("review", &ids.own_review)])),
        function("reviews/override", Administer, "invalid requirement", |ids| {
            form(&[("proposal", &ids.proposal), ("revision", "1"), ("requirement", "in_review"), ("reason", "Why not.")])
        }),
        function("reviews/take_back_override", Administer, "conflict not-overridden", |ids| {
            form(&[("proposal", &ids.proposal), ("requirement", "approved")])
        }),
        function("reviews/name_authors", Administer, "invalid emails", |ids| {
            form(&[("proposal", &ids.proposal), ("seq", "1"), ("emails", "")])
        }),
        function("reviews/dismiss", Administer, "invalid reason", |ids| form(&[("review", &ids.review), ("reason", "")])),
    ]
}

fn practices() -> Vec<Row> {
    vec![
        function("practices/checklist", Read, "done", proposal),
        function("practices/answer", Write, "conflict not-open", |ids| {
            form(&[("proposal", &ids.merged), ("question", "Q101"), ("choice", "met"), ("reason", "Kestrels."), ("evidence", "")])
        }),
    ]
}

fn threads() -> Vec<Row> {
    vec![
        function("threads/list", Read, "shows Why kestrels?", proposal),
        function("proposals/refresh", Read, "shows Why kestrels?", |ids| form(&[("proposal", &ids.proposal), ("to", "live")])),
        function("threads/places", Read, "done", |ids| form(&[("proposal", &ids.proposal), ("from", "accepted"), ("to", "live")])),
        function("threads/diffs", Read, "done", |ids| {
            Body::Json(json!({ "proposal": ids.proposal, "to": "live", "threads": [ids.thread] }))
        }),
        function("threads/answer_point", Write, "invalid body", |ids| {
            form(&[("thread", &ids.thread), ("outcome", "wont_do"), ("body", "")])
        }),
        function("threads/offer_changes", Write, "done", |ids| form(&[("thread", &ids.thread)])),
        function("threads/empty_answers", Write, "done", |ids| form(&[("proposal", &ids.proposal)])),
        function("threads/choose_changes", Write, "conflict already-sent", |ids| form(&[("thread", &ids.thread)])),
        function("threads/conclude", Discuss, "invalid outcome", |ids| form(&[("thread", &ids.thread), ("outcome", "done")])),
        function("threads/conclude", Write, "invalid to", |ids| form(&[("thread", &ids.thread), ("outcome", "follow_up")])),
        function("threads/start", Discuss, "conflict not-open", |ids| {
            let thread = json!({ "proposal": ids.merged, "place": "whole", "quote": "", "kind": "nit", "body": "Why?" });
            Body::Json(json!({ "thread": thread }))
        }),
        function("threads/attach", Discuss, "conflict not-detached", |ids| {
            Body::Json(json!({ "thread": ids.thread, "place": "whole", "quote": "" }))
        }),
        function("threads/reply", Discuss, "done", |ids| form(&[("thread", &ids.thread), ("body", "Because.")])),
        function("threads/keep_reply", Discuss, "done", |ids| Body::Json(json!({ "thread": ids.thread, "body": "Because." }))),
        function("threads/resolve", Discuss, "done", |ids| form(&[("thread", &ids.thread), ("resolved", "false")])),
        function("threads/edit_comment", BeAuthor, "done", |ids| form(&[("comment", &ids.comment), ("body", "Not mine.")])),
        function("threads/edit_comment", Discuss, "done", |ids| form(&[("comment", &ids.own_comment), ("body", "Mine.")])),
        function("threads/assign", Write, "done", |ids| Body::Json(json!({ "thread": ids.thread, "to": null }))),
        function("threads/discard_draft", Discuss, "done", |ids| form(&[("thread", &ids.own_drafts[0])])),
        function("threads/publish_draft", Discuss, "done", |ids| form(&[("thread", &ids.own_drafts[1])])),
        function("threads/wordings", Read, "shows Why kestrels?", |ids| form(&[("comment", &ids.comment)])),
        function("threads/react", Discuss, "done", |ids| Body::Json(json!({ "comment": ids.comment, "reaction": "eyes", "on": true }))),
        // Only the thread's author or an admin.
        function("threads/withdraw_disagreement", Discuss, "conflict no-disagreement", |ids| form(&[("thread", &ids.thread)])),
        function("threads/dismiss", Administer, "invalid reason", |ids| {
            form(&[("thread", &ids.thread), ("revision", "1"), ("reason", "")])
        }),
        function("threads/change_kind", Administer, "done", |ids| form(&[("thread", &ids.thread), ("kind", "nit")])),
        function("threads/change_kind", Discuss, "done", |ids| form(&[("thread", &ids.own_thread), ("kind", "nit")])),
    ]
}

fn architecture_clicks() -> Vec<Row> {
    const DIAGRAM: &str = "sequenceDiagram\napp->>shop: buy";
    fn finding() -> serde_json::Value {
        json!({ "rule": "F101", "noun": "component", "element": "nothing" })
    }
    vec![
        function("architectures/answer", Discuss, "conflict finding-gone", |ids| {
            Body::Json(json!({ "proposal": ids.proposal, "finding": finding(), "words": "replicas 2" }))
        }),
        function("architectures/accept", Discuss, "conflict finding-gone", |ids| {
            Body::Json(json!({ "proposal": ids.proposal, "finding": finding(), "reason": "It is small." }))
        }),
        function("architectures/analyse_sequence", Read, "shows picture", |ids| {
            form(&[("proposal", &ids.proposal), ("text", "live"), ("diagram", DIAGRAM)])
        }),
        function("architectures/diagram_parts", Read, "shows parts", |ids| form(&[("proposal", &ids.proposal), ("block", DIAGRAM)])),
    ]
}

fn suggestions() -> Vec<Row> {
    fn decided(ids: &FixtureIds) -> Body {
        form(&[("thread", &ids.thread), ("edition", "1")])
    }
    vec![
        function("suggestions/suggest", Discuss, "conflict not-open", |ids| Body::Json(json!({ "proposal": ids.merged, "suggested": [] }))),
        function("suggestions/source", Discuss, "shows Kestrel ledger", |ids| {
            let place = json!({ "frozen": { "side": { "revision": 1 }, "from": 0, "to": 16 } });
            Body::Json(json!({ "proposal": ids.proposal, "place": place, "quote": "" }))
        }),
        function("suggestions/replace", Discuss, "invalid place", |ids| {
            let thread = json!({ "proposal": ids.proposal, "place": "whole", "quote": "", "kind": "suggestion", "body": "" });
            Body::Json(json!({ "thread": thread, "original": "", "replacement": "More." }))
        }),
        function("suggestions/accept", Write, "conflict no-suggestion", decided),
        function("suggestions/accept_all", Write, "done", proposal),
        // A suggestion's author can withdraw it.
        function("suggestions/reject", Write, "conflict no-suggestion", decided),
        function("suggestions/keep", Discuss, "conflict no-suggestion", decided),
    ]
}

/// An empty update for a merged proposal, so there is nothing to recover.
fn changes(ids: &FixtureIds) -> Body {
    Body::Json(json!({ "proposal": ids.merged, "changes": "AAA=" }))
}

fn conflicts() -> Vec<Row> {
    vec![
        function("conflicts/list", Read, "done", proposal),
        function("conflicts/source", Read, "conflict passage-changed", |ids| {
            Body::Json(json!({ "proposal": ids.proposal, "conflict": ids.proposal }))
        }),
        function("conflicts/resolve", Write, "invalid text", |ids| {
            Body::Json(json!({ "proposal": ids.proposal, "conflict": ids.proposal, "resolution": { "new": "\0" } }))
        }),
    ]
}

fn unsent() -> Vec<Row> {
    vec![
        function("unsent/compare", Read, "shows places", changes),
        function("unsent/propose", Write, "conflict nothing-new", changes),
        function("unsent/move", Write, "conflict nothing-moved", changes),
        function("unsent/suggest", Discuss, "conflict nothing-new", changes),
        function("fields/list", Read, "done", |ids| Body::Json(json!({ "team": ids.slug }))),
        function("fields/keep", Read, "done", |ids| Body::Json(json!({ "team": ids.slug, "field": "why", "text": "" })))
            .except(Visitor, "forbidden"),
    ]
}

fn debates() -> Vec<Row> {
    vec![
        function("why/list", Read, "done", |ids| {
            Body::Json(json!({ "text": { "proposed": { "proposal": ids.proposal, "side": "live" } } }))
        }),
        function("why/get", Read, "conflict not-merged", |ids| {
            Body::Json(json!({ "text": { "accepted": { "team": ids.slug, "number": 2, "version": 1 } }, "id": ids.thread }))
        }),
        function("debates/ask", Discuss, "conflict not-accepted-yet", |ids| {
            form(&[("team", &ids.slug), ("number", "1"), ("version", "1"), ("from", "2"), ("to", "5"), ("body", "Why?")])
        }),
    ]
}
