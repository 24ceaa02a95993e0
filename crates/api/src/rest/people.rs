//! People in the bodies of REST answers.

use model::account::Person;
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::rest::ToSchema;

/// A person, and the token that they acted through.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct PersonRef {
    /// Null for a former member.
    pub id: Option<Uuid>,
    pub name: String,
    /// The name of the token that it came by. Null if it came from a browser.
    pub via: Option<String>,
}

impl From<Person> for PersonRef {
    fn from(Person { id, name, via }: Person) -> Self {
        Self { id: id.map(|id| id.0), name, via }
    }
}
