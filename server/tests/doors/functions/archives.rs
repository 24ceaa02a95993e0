//! Operations on archives, and on the pictures that a text names by a path.

use serde_json::{Value, json};

use super::{form, function};
use crate::doors::ids::FixtureIds;
use crate::doors::matrix::{Body, Row};
use crate::doors::table::Requirement::{Administer, Read, Write};

pub fn rows() -> Vec<Row> {
    vec![
        function("archives/decode", Write, "done", |ids| of_team(ids, json!({ "content": "" }))),
        function("archives/describe", Write, "done", |ids| of_team(ids, json!({ "files": [] }))),
        function("archives/plan", Write, "done", |ids| of_team(ids, json!({ "entries": [] }))),
        function("archives/import", Write, "invalid path", |ids| {
            of_team(ids, json!({ "path": "", "text": "", "fingerprint": "", "title": "", "state": "proposed" }))
        }),
        function("archives/import", Administer, "invalid path", |ids| {
            of_team(ids, json!({ "path": "", "text": "", "fingerprint": "", "title": "", "state": "rejected" }))
        }),
        function("archives/update", Write, "conflict no-file", |ids| of_team(ids, json!({ "number": 2, "text": "", "fingerprint": "" }))),
        function("archives/move", Write, "invalid path", |ids| of_team(ids, json!({ "number": 2, "path": "" }))),
        function("archives/keep", Administer, "invalid path", |ids| of_team(ids, json!({ "path": "", "text": "", "fingerprint": "" }))),
        function("archives/attach", Administer, "invalid path", |ids| {
            of_team(ids, json!({ "parent": "", "address": "", "path": "", "content": "" }))
        }),
        function("archives/imports", Administer, "shows items", |ids| of_team(ids, json!({}))),
        function("archives/correct", Administer, "conflict not-imported", |ids| of_team(ids, json!({ "number": 2 }))),
        function("archives/remember", Write, "invalid folder", |ids| of_team(ids, json!({ "folder": ".." }))),
        function("archives/find", Read, "shows Missing", |ids| of_team(ids, json!({ "path": "a.md" }))),
        function("archives/named", Read, "done", |ids| of_team(ids, json!({ "name": "D-3" }))),
        function("archives/prefix", Administer, "invalid prefix", |ids| of_team(ids, json!({ "prefix": "1" }))),
        function("pictures/list", Read, "shows pictures", |ids| form(&[("proposal", &ids.proposal)])),
        function("pictures/replace", Write, "invalid picture", |ids| of_team(ids, json!({ "number": 2, "address": "", "picture": "" }))),
    ]
}

fn of_team(ids: &FixtureIds, mut fields: Value) -> Body {
    fields["team"] = ids.slug.clone().into();
    Body::Json(fields)
}
