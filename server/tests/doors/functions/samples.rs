//! Rows for callers who have loaded no sample. `continue_as.rs` has the loader's.

use super::{form, function, team_form};
use crate::doors::matrix::Row;
use crate::doors::table::Requirement::{Account, Administer};

pub fn rows() -> Vec<Row> {
    vec![
        function("sample/continue_as", Account, "forbidden", |ids| form(&[("account", &ids.leaver)])),
        function("sample/plan_removal", Administer, "conflict not-your-sample", team_form),
        function("sample/remove", Administer, "conflict not-your-sample", team_form),
    ]
}
