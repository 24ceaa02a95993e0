//! The bodies of the REST answers. Clients rely on them, so fields may only be added.

use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::rest::ToSchema;

/// The analysis of a text's architecture.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct Findings {
    /// The first sentences about failure. Empty without an architecture.
    pub lead: Vec<String>,
    /// What `quorum model check --json` prints, with `findings` and `problems`.
    #[schema(value_type = Object)]
    pub report: Value,
}

/// The architectures of a team's accepted designs, joined by the names of their components.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct TeamMap {
    pub components: Vec<MapComponent>,
    pub dependencies: Vec<MapDependency>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct MapComponent {
    pub name: String,
    /// Such as `service` or `database`.
    pub kind: String,
    /// The numbers of the designs that describe it.
    pub designs: Vec<i32>,
    /// Set if its `see` names a design that has ended, and no successor describes it.
    #[serde(default)]
    pub notice: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct MapDependency {
    pub from: String,
    /// It needs any one of these.
    pub any_of: Vec<String>,
}
