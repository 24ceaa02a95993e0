//! Helpers that decode columns into model types.

use model::account::Person;
use model::ids::AccountId;
use model::standing::{Standing, StandingFacts};
use sqlx::types::Json;
use uuid::Uuid;

/// A column with the result of the SQL function `standing_facts`. `query_as!` converts it for a field of type [`Standing`].
#[derive(Debug, sqlx::Decode)]
pub(crate) struct StandingColumn(Json<StandingFacts>);

impl From<StandingColumn> for Standing {
    fn from(StandingColumn(Json(facts)): StandingColumn) -> Self {
        facts.into()
    }
}

/// Builds a person from a left-joined account. A deleted account becomes a former member.
pub fn person(id: Option<Uuid>, name: Option<String>) -> Person {
    match (id, name) {
        (Some(id), Some(name)) => Person { id: Some(AccountId(id)), name, via: None },
        _ => former_member(),
    }
}

/// Returns the placeholder for a deleted account.
pub fn former_member() -> Person {
    Person { id: None, name: model::erasure::FORMER_MEMBER.into(), via: None }
}

/// Parses a text column whose check constraint allows only the values of `T`.
pub fn parse_enum<T: std::str::FromStr<Err = String>>(column: &str) -> sqlx::Result<T> {
    column.parse().map_err(|reason: String| sqlx::Error::Decode(reason.into()))
}
