//! Rows for accounts, teams, tokens and inboxes.

use super::{empty_form, form, function, team_form};
use crate::doors::matrix::Row;
use crate::doors::table::Actor::Visitor;
use crate::doors::table::Requirement::{Account, Administer, Discuss, Operate, Public, Read};

pub fn rows() -> Vec<Row> {
    [signing_in(), own_account(), tokens_and_inbox(), teams(), members(), groups(), labels(), questions()].into_iter().flatten().collect()
}

fn signing_in() -> Vec<Row> {
    vec![
        function("accounts/me", Public, "done", empty_form),
        function("accounts/empty", Public, "done", empty_form),
        function("accounts/set_up", Public, "invalid code", |_| {
            form(&[("code", "wrong"), ("name", "Eve"), ("email", "eve@example.org"), ("password", "x"), ("team", "Eve's")])
        }),
        function("accounts/sign_in", Public, "invalid", |_| form(&[("email", "eve@example.org"), ("password", "wrong")])),
        function("accounts/sign_out", Public, "done", empty_form),
        function("accounts/welcome", Public, "shows Team payments", |ids| form(&[("invitation", &ids.invitation)])),
        function("accounts/sign_up", Public, "invalid password", |ids| {
            form(&[("invitation", &ids.invitation), ("name", "Eve"), ("email", "eve@example.org"), ("password", "short")])
        }),
        // E-mail is not configured here.
        function("accounts/forget_password", Public, "status 503", |_| form(&[("email", "ada@example.org")])),
        function("accounts/reset_password", Public, "missing", |_| form(&[("link", "unknown"), ("password", "herons by the weir")])),
    ]
}

fn own_account() -> Vec<Row> {
    vec![
        function("accounts/accept_invitation", Account, "missing", |_| form(&[("invitation", "unknown")])),
        function("accounts/change_password", Account, "invalid new", |_| form(&[("current", "x"), ("new", "short")])),
        function("accounts/rename", Account, "invalid name", |_| form(&[("name", "")])),
        function("accounts/end_other_sessions", Account, "done", empty_form),
        function("accounts/sessions", Account, "shows current", empty_form),
        // The same for everyone, with no private data.
        function("help/read", Account, "shows The architecture in a design", |_| form(&[("page", "architecture")])),
        // The session belongs to someone else for every caller.
        function("accounts/end_session", Account, "missing", |ids| form(&[("key", &ids.session)])),
    ]
}

fn tokens_and_inbox() -> Vec<Row> {
    vec![
        function("tokens/list", Account, "done", empty_form),
        function("tokens/create", Read, "invalid days", |ids| {
            form(&[("team", &ids.slug), ("name", "ci"), ("scope", "write"), ("days", "0")])
        })
        .except(Visitor, "forbidden"),
        // The token belongs to someone else for every caller.
        function("tokens/revoke", Account, "missing", |ids| form(&[("token", &ids.token)])),
        function("home/get", Account, "done", |_| form(&[("all_teams", "true")])),
        function("home/done", Read, "done", |ids| form(&[("proposal", &ids.proposal), ("done", "false")])).except(Visitor, "forbidden"),
        function("home/nudge", Discuss, "conflict not-open", |ids| form(&[("proposal", &ids.merged)])),
        function("inboxes/watches", Read, "done", |ids| form(&[("proposal", &ids.proposal)])),
        function("inboxes/watch", Read, "done", |ids| form(&[("proposal", &ids.proposal), ("watched", "true")]))
            .except(Visitor, "forbidden"),
        function("inboxes/chatting", Account, "done", empty_form),
        function("inboxes/set_chatting", Account, "done", |_| form(&[("chat", "both")])),
        function("inboxes/mailing", Account, "done", empty_form),
        function("inboxes/set_mailing", Account, "done", |_| form(&[("mailing", "turn")])),
    ]
}

fn teams() -> Vec<Row> {
    vec![
        function("accounts/load_sample", Operate, "shows sample-2", empty_form),
        function("teams/create", Operate, "invalid slug", |_| form(&[("slug", "No Slug"), ("name", "Another")])),
        function("teams/suspend", Operate, "done", |ids| form(&[("account", &ids.leaver), ("suspended", "false")])),
        function("teams/get", Read, "shows Team payments", team_form),
        function("teams/members", Read, "shows ada@example.org", team_form),
        function("teams/change_policy", Administer, "invalid approvals", |ids| form(&[("team", &ids.slug), ("approvals", "0")])),
        function("time_zones/list", Account, "shows Tokyo", empty_form),
        function("time_zones/get", Read, "shows UTC", team_form),
        function("time_zones/set", Administer, "invalid time_zone", |ids| form(&[("team", &ids.slug), ("time_zone", "")])),
        function("decision_log/rows", Read, "shows total", team_form),
        function("teams/device_copies", Administer, "done", |ids| form(&[("team", &ids.slug), ("allowed", "true")])),
    ]
}

fn members() -> Vec<Row> {
    vec![
        function("teams/invitations", Administer, "shows viewer", team_form),
        function("teams/invite_people", Administer, "invalid emails", |ids| {
            form(&[("team", &ids.slug), ("emails", "no address"), ("role", "admin")])
        }),
        function("teams/resend_invitation", Administer, "missing", |ids| form(&[("team", &ids.slug), ("invitation", &ids.unknown)])),
        function("teams/change_invited_role", Administer, "missing", |ids| {
            form(&[("team", &ids.slug), ("invitation", &ids.unknown), ("role", "viewer")])
        }),
        function("teams/revoke_invitation", Administer, "missing", |ids| form(&[("team", &ids.slug), ("invitation", &ids.unknown)])),
        function("teams/change_role", Administer, "done", |ids| form(&[("team", &ids.slug), ("account", &ids.viewer), ("role", "viewer")])),
        function("teams/remove_member", Administer, "done", |ids| form(&[("team", &ids.slug), ("account", &ids.leaver)])),
        // Every member may leave the team.
        function("teams/remove_member", Read, "done", |ids| form(&[("team", &ids.slug), ("account", &ids.own_account)]))
            .except(Visitor, "forbidden"),
    ]
}

fn labels() -> Vec<Row> {
    vec![
        function("labels/list", Read, "done", team_form),
        function("labels/count", Read, "done", team_form),
        function("labels/policy", Administer, "invalid label", |ids| form(&[("team", &ids.slug), ("label", "")])),
        function("labels/add_owner", Administer, "invalid label", |ids| {
            form(&[("team", &ids.slug), ("label", ""), ("who", "bo@example.org")])
        }),
        function("labels/remove_owner", Administer, "hidden", |ids| form(&[("team", &ids.slug), ("owner", &ids.unknown)])),
    ]
}

fn questions() -> Vec<Row> {
    vec![
        function("practices/questions", Read, "shows Q101", team_form),
        function("practices/choose", Administer, "invalid questions", |ids| {
            form(&[("team", &ids.slug), ("kind", "api_change"), ("questions[]", "Q999")])
        }),
        function("practices/add", Administer, "invalid asks", |ids| {
            form(&[
                ("team", &ids.slug),
                ("kind", "api_change"),
                ("question[practice]", "people"),
                ("question[asks]", ""),
                ("question[why]", "Kestrels."),
            ])
        }),
        function("practices/remove", Administer, "missing", |ids| form(&[("team", &ids.slug), ("question", "Q101")])),
        function("practices/save_checklist", Administer, "invalid name", |ids| form(&[("team", &ids.slug), ("name", "")])),
        function("practices/delete_checklist", Administer, "missing", |ids| form(&[("team", &ids.slug), ("checklist", &ids.unknown)])),
        function("templates/list", Read, "shows Decision record", team_form),
        function("templates/get", Read, "shows Drawbacks", |ids| form(&[("team", &ids.slug), ("template", "rfc")])),
        function("templates/save", Administer, "invalid name", |ids| form(&[("team", &ids.slug), ("name", ""), ("text", "Kestrels.")])),
        function("templates/delete", Administer, "missing", |ids| form(&[("team", &ids.slug), ("template", "rfc")])),
    ]
}

fn groups() -> Vec<Row> {
    vec![
        function("groups/list", Read, "done", team_form),
        function("groups/make", Administer, "invalid name", |ids| form(&[("team", &ids.slug), ("name", "No name")])),
        function("groups/rename", Administer, "hidden", |ids| form(&[("team", &ids.slug), ("group", &ids.unknown), ("name", "security")])),
        function("groups/remove", Administer, "hidden", |ids| form(&[("team", &ids.slug), ("group", &ids.unknown)])),
        function("groups/put_in", Administer, "invalid email", |ids| {
            form(&[("team", &ids.slug), ("group", &ids.unknown), ("email", "nobody@example.org")])
        }),
        function("groups/take_out", Administer, "hidden", |ids| {
            form(&[("team", &ids.slug), ("group", &ids.unknown), ("account", &ids.viewer)])
        }),
    ]
}
