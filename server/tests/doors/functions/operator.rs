//! Rows for the operator's pages.

use super::{empty_form, form, function};
use crate::doors::matrix::Row;
use crate::doors::table::Requirement::Operate;

pub fn rows() -> Vec<Row> {
    [accounts_and_teams(), providers(), instance()].into_iter().flatten().collect()
}

fn accounts_and_teams() -> Vec<Row> {
    vec![
        function("operator/accounts", Operate, "shows ada@example.org", |_| form(&[("search", "")])),
        function("operator/sign_out", Operate, "done", |ids| form(&[("account", &ids.leaver)])),
        function("operator/revoke_tokens", Operate, "done", |ids| form(&[("account", &ids.leaver)])),
        function("operator/reset_link", Operate, "shows /reset/", |ids| form(&[("account", &ids.leaver)])),
        function("operator/set_operator", Operate, "conflict oneself", |ids| form(&[("account", &ids.own_account), ("operator", "true")])),
        function("operator/disputes", Operate, "done", empty_form),
        function("operator/same_person", Operate, "missing", |ids| form(&[("dispute", &ids.unknown)])),
        function("operator/dismiss_dispute", Operate, "missing", |ids| form(&[("dispute", &ids.unknown)])),
        function("operator/release_address", Operate, "conflict oneself", |ids| form(&[("account", &ids.own_account)])),
        function("operator/correct_address", Operate, "invalid email", |ids| form(&[("account", &ids.leaver), ("email", "no address")])),
        function("operator/teams", Operate, "shows Team payments", empty_form),
        function("operator/add_admin", Operate, "invalid email", |ids| form(&[("team", &ids.slug), ("email", "nobody@example.org")])),
    ]
}

fn providers() -> Vec<Row> {
    vec![
        function("operator/sign_in", Operate, "shows Acme", empty_form),
        function("operator/save_provider", Operate, "invalid issuer", |_| {
            form(&[
                ("provider[slug]", "another"),
                ("provider[name]", "Another"),
                ("provider[issuer]", "no address"),
                ("provider[client_id]", "quorum"),
                ("provider[secret]", "secret"),
                ("provider[scopes]", "email"),
                ("provider[groups_claim]", "groups"),
                ("provider[domains]", "example.org"),
                ("provider[trusted]", "false"),
                ("provider[makes_accounts]", "false"),
            ])
        }),
        function("operator/test_provider", Operate, "missing", |_| form(&[("slug", "unknown")])),
        function("operator/remove_provider", Operate, "missing", |_| form(&[("slug", "unknown")])),
        function("operator/second_factor", Operate, "done", |_| form(&[("required", "false")])),
        function("operator/passwords", Operate, "done", |_| form(&[("who", "everybody")])),
    ]
}

fn instance() -> Vec<Row> {
    vec![
        function("operator/shares", Operate, "shows payments", empty_form),
        function("operator/revoke_share", Operate, "missing", |ids| form(&[("share", &ids.unknown)])),
        function("operator/find_events", Operate, "shows D-2 of payments", |_| form(&[("filter[text]", "d-2")])),
        function("operator/event_actions", Operate, "shows sign_in_refused", empty_form),
        function("operator/status", Operate, "shows In the database", empty_form),
        // E-mail is not configured here.
        function("operator/test_mail", Operate, "status 503", empty_form),
        function("operator/allow_mail", Operate, "done", empty_form),
        // The server was not restored.
        function("operator/admit", Operate, "conflict not-closed", |_| form(&[("email", "nobody@example.org")])),
        function("operator/lost_changes", Operate, "conflict not-restored", |_| form(&[("log", "nothing")])),
        function("operator/open", Operate, "done", empty_form),
    ]
}
