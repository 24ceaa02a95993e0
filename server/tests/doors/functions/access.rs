//! Rows for ways to sign in, rules, open teams, restricted designs, Share and guest links.

use serde_json::json;

use super::{empty_form, form, function, team_form};
use crate::doors::matrix::{Body, Row};
use crate::doors::table::Actor;
use crate::doors::table::Requirement::{Account, Administer, Discuss, Public, Read, Write};

pub fn rows() -> Vec<Row> {
    [signing_in(), credentials(), rules(), readers(), sharing(), shares()].into_iter().flatten().collect()
}

/// No browser has begun a sign-in, so there is none to go on with.
fn signing_in() -> Vec<Row> {
    vec![
        function("sign_in/options", Public, "shows Acme", empty_form),
        function("sign_in/pending", Public, "missing", empty_form),
        function("sign_in/send_code", Public, "missing", empty_form),
        function("sign_in/passkey", Public, "missing", |_| form(&[("ticket", "unknown"), ("answer", "{}")])),
        function("sign_in/first_passkey", Public, "missing", |_| form(&[("name", "Laptop")])),
        function("sign_in/link_by_password", Public, "missing", |_| form(&[("password", "wrong")])),
        function("sign_in/link_by_code", Public, "invalid code", |_| form(&[("code", "000000")])),
    ]
}

fn credentials() -> Vec<Row> {
    vec![
        function("accounts/security", Account, "shows @example.org", empty_form),
        function("accounts/events", Account, "done", empty_form),
        // E-mail is not configured here.
        function("accounts/send_email_code", Account, "status 503", empty_form),
        function("accounts/change_email", Account, "invalid email", |_| form(&[("email", "no address"), ("password", "wrong")])),
        function("accounts/confirm_email", Account, "invalid code", |_| form(&[("code", "000000")])),
        function("accounts/begin_passkey", Account, "invalid name", |_| form(&[("name", ""), ("password", "wrong")])),
        function("accounts/add_passkey", Account, "missing", |_| form(&[("ticket", "unknown"), ("answer", "{}")])),
        function("accounts/remove_passkey", Account, "invalid password", |ids| form(&[("passkey", &ids.unknown), ("password", "wrong")])),
        function("accounts/allow_linking", Account, "invalid password", |_| form(&[("password", "wrong")])),
    ]
}

fn rules() -> Vec<Row> {
    vec![
        function("rules/list", Administer, "shows Acme", team_form),
        function("rules/add", Administer, "done", |ids| {
            form(&[("team", &ids.slug), ("rule[provider]", "acme"), ("rule[value]", "*"), ("rule[role]", "viewer"), ("rule[group]", "")])
        }),
        function("rules/remove", Administer, "hidden", |ids| form(&[("team", &ids.slug), ("rule", &ids.unknown)])),
        function("rules/hand_over", Administer, "conflict no-identity", |ids| form(&[("team", &ids.slug), ("account", &ids.viewer)])),
    ]
}

fn readers() -> Vec<Row> {
    vec![
        function("teams/open", Administer, "done", |ids| form(&[("team", &ids.slug), ("open", "false")])),
        function("readers/restrict", Write, "done", |ids| form(&[("team", &ids.slug), ("number", "1"), ("restricted", "false")])),
        function("readers/add", Write, "conflict not-restricted", |ids| {
            form(&[("team", &ids.slug), ("number", "1"), ("who", "admin@example.org")])
        }),
        function("readers/remove", Write, "conflict not-restricted", |ids| {
            form(&[("team", &ids.slug), ("number", "1"), ("reader", &ids.unknown)])
        }),
        function("readers/stored", Account, "done", |_| Body::Json(json!({ "subjects": [] }))),
        function("readers/hidden", Administer, "done", team_form),
        // There is no D-99. `restricted.rs` has an admin join a design that exists.
        function("readers/join", Administer, "hidden", |ids| form(&[("team", &ids.slug), ("number", "99")])),
    ]
}

fn sharing() -> Vec<Row> {
    vec![
        function("sharing/get", Read, "shows writing", |ids| form(&[("team", &ids.slug), ("number", "1"), ("proposal", "1")])),
        function("sharing/ask", Discuss, "shows ada", |ids| form(&[("team", &ids.slug), ("number", "1"), ("who", "ada@example.org")])),
        function("sharing/people", Discuss, "shows ada@example.org", |ids| form(&[("team", &ids.slug), ("number", "1"), ("typed", "ada")])),
        function("sharing/members", Discuss, "shows ada@example.org", |ids| form(&[("team", &ids.slug), ("typed", "ada")])),
        function("sharing/ask_invited", Discuss, "invalid email", |ids| {
            form(&[("team", &ids.slug), ("number", "1"), ("email", "nobody@example.com")])
        }),
        function("sharing/remove_invitee", Write, "done", |ids| {
            form(&[("team", &ids.slug), ("number", "1"), ("invitation", &ids.unknown)])
        }),
        // There is no D-99, because a restriction would hide D-1 from the rows that follow. The service's `sharing.rs` has the roles.
        function("sharing/restrict", Read, "hidden", |ids| form(&[("team", &ids.slug), ("number", "99")])),
        function("sharing/looked", Read, "done", |ids| form(&[("proposal", &ids.proposal)])).except(Actor::Visitor, "forbidden"),
    ]
}

fn shares() -> Vec<Row> {
    vec![
        function("teams/guests", Administer, "done", |ids| form(&[("team", &ids.slug), ("allowed", "true")])),
        function("sharing/get", Read, "shows Anyone with the link", |ids| form(&[("team", &ids.slug), ("number", "2")])),
        function("shares/create", Write, "shows /shared/", |ids| {
            form(&[("share[proposal]", &ids.proposal), ("share[revision]", "1"), ("share[kind]", "read"), ("share[days]", "1")])
        }),
        function("shares/revoke", Write, "done", |ids| form(&[("share", &ids.share)])),
    ]
}
