//! Whom the words in a field for people name.

use serde::{Deserialize, Serialize};

use crate::account::Person;
use crate::request::Party;

/// Somebody who can become a row under the field.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Choice {
    pub who: Addressee,
    /// A person's name, a group's name with its `@`, or an address.
    pub name: String,
    /// An e-mail address or a `@group`.
    pub address: String,
    /// What stands beside the name, such as "4 people" or "Approval will not count".
    pub note: String,
    /// A sentence that says why they cannot be chosen.
    pub obstacle: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Addressee {
    Member(Party),
    /// An address with an open invitation.
    Invited,
    /// An address that has to be invited first.
    New,
}

impl Choice {
    pub fn party(&self) -> Option<Party> {
        if let Addressee::Member(party) = self.who { Some(party) } else { None }
    }

    pub fn person(&self) -> Person {
        Person { id: self.party().and_then(Party::person), name: self.name.clone(), via: None }
    }

    pub fn is_same(&self, other: &Self) -> bool {
        self.party() == other.party() && (self.party().is_some() || self.address.eq_ignore_ascii_case(&other.address))
    }
}

/// The answer to the words in the field.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct FoundPeople {
    /// The finished entries that are an exact address or a unique full name.
    pub taken: Vec<Choice>,
    /// The words that stay in the field.
    pub rest: String,
    /// Whom the last entry of `rest` may mean, the likeliest first.
    pub options: Vec<Choice>,
    /// `rest` without its last entry.
    pub before_last: String,
    /// Why words stay in the field.
    pub problem: Option<String>,
}
