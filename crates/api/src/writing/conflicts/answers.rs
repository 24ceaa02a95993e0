//! The bodies of the REST answers. Clients rely on them, so fields may only be added.

use model::conflict::Conflict;
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::rest::{ToSchema, enums, word};

/// A proposal's unresolved conflicts.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ConflictList {
    /// In text order.
    pub items: Vec<ConflictItem>,
}

impl From<Vec<Conflict>> for ConflictList {
    fn from(conflicts: Vec<Conflict>) -> Self {
        Self { items: conflicts.into_iter().map(ConflictItem::from).collect() }
    }
}

/// A passage that the proposal and the accepted text changed differently.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ConflictItem {
    /// The conflict's id.
    pub id: Uuid,
    #[schema(value_type = enums::ConflictKinds, inline)]
    pub kind: String,
    /// The accepted version that it conflicts with.
    pub version: i32,
    /// True if the proposal's words were written offline, and reached the server after that version.
    pub offline: bool,
    /// What the proposal has there now. Empty if it has nothing there, and null if the passage can no longer be found.
    pub mine: Option<String>,
    /// What the accepted text has there.
    pub theirs: String,
    /// The path of a picture that both replaced. `mine` and `theirs` are then the addresses of the two pictures, and `new` is refused.
    pub picture: Option<String>,
    /// The conflicts that `mine` or `theirs` resolves together with this one, such as a footnote's and those of the sentences that cite it.
    /// Left out if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub linked: Vec<Uuid>,
}

impl From<Conflict> for ConflictItem {
    fn from(Conflict { id, kind, version, offline, mine, theirs, picture, linked, .. }: Conflict) -> Self {
        Self {
            id: id.0,
            kind: word(kind),
            version,
            offline,
            mine,
            theirs,
            picture,
            linked: linked.into_iter().map(|other| other.0).collect(),
        }
    }
}
