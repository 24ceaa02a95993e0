//! The bodies of the REST answers. Clients rely on them, so fields may only be added.

use model::conflict::{Conflict, ConflictKind};
use serde::Serialize;
use uuid::Uuid;

use crate::rest::{ToSchema, enums};

/// A proposal's unresolved conflicts.
#[derive(Serialize, ToSchema)]
pub struct ConflictList {
    /// In text order.
    items: Vec<ConflictItem>,
}

impl From<Vec<Conflict>> for ConflictList {
    fn from(conflicts: Vec<Conflict>) -> Self {
        Self { items: conflicts.into_iter().map(ConflictItem::from).collect() }
    }
}

/// A passage that the proposal and the accepted text changed differently.
#[derive(Serialize, ToSchema)]
pub struct ConflictItem {
    /// The conflict's id.
    id: Uuid,
    #[schema(value_type = enums::ConflictKinds, inline)]
    kind: ConflictKind,
    /// The accepted version that it conflicts with.
    version: i32,
    /// True if the proposal's words were written offline, and reached the server after that version.
    offline: bool,
    /// What the proposal has there now. Empty if it has nothing there, and null if the passage can no longer be found.
    mine: Option<String>,
    /// What the accepted text has there.
    theirs: String,
    /// The path of a picture that both replaced. `mine` and `theirs` are then the addresses of the two pictures, and `new` is refused.
    picture: Option<String>,
    /// The conflicts that `mine` or `theirs` resolves together with this one, such as a footnote's and those of the sentences that cite it.
    /// Left out if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    linked: Vec<Uuid>,
}

impl From<Conflict> for ConflictItem {
    fn from(Conflict { id, kind, version, offline, mine, theirs, picture, linked, .. }: Conflict) -> Self {
        Self { id: id.0, kind, version, offline, mine, theirs, picture, linked: linked.into_iter().map(|other| other.0).collect() }
    }
}
