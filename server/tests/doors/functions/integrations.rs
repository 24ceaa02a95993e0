//! Rows for a team's connections. No key opens the fixture's, so nothing is ever sent.

use super::{form, function, team_form};
use crate::doors::ids::FixtureIds;
use crate::doors::matrix::{Body, Row};
use crate::doors::table::Requirement::Administer;

pub fn rows() -> Vec<Row> {
    vec![
        function("integrations/list", Administer, "shows Team payments hook", team_form),
        function("integrations/add", Administer, "invalid url", team_form),
        function("integrations/remove", Administer, "hidden", |ids| form(&[("team", &ids.slug), ("connection", &ids.unknown)])),
        function("integrations/switch", Administer, "done", connection_form),
        function("integrations/take_over", Administer, "done", connection_form),
        function("integrations/edit", Administer, "conflict no-key", connection_form),
        function("integrations/renew", Administer, "conflict no-key", connection_form),
        function("integrations/test", Administer, "conflict no-key", connection_form),
        function("integrations/deliveries", Administer, "shows items", connection_form),
        function("integrations/send_again", Administer, "hidden", connection_form),
    ]
}

/// Has the fields of all these operations, each of which ignores the others'.
fn connection_form(ids: &FixtureIds) -> Body {
    form(&[("team", &ids.slug), ("connection", &ids.connection), ("on", "false"), ("token", "t"), ("delivery", &ids.unknown)])
}
