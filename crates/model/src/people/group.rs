//! Groups: sets of team members who can be mentioned or asked to review together.

use serde::{Deserialize, Serialize};

use super::account::Person;
use crate::ids::GroupId;

/// A group and its members.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Group {
    pub id: GroupId,
    /// The short name that follows the `@`.
    pub name: String,
    /// Sorted by name.
    pub members: Vec<Person>,
}

impl Group {
    /// The maximum size of a group. Anything larger should be a team.
    pub const MAX_MEMBERS: usize = 100;

    /// The maximum number of groups in a team, so that the list needs no pagination.
    pub const MAX_PER_TEAM: usize = 100;
}
