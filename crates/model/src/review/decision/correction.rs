//! A correction of a summary. The earlier words stay in the record.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use crate::account::Person;

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Correction {
    /// The version for which the earlier words were first written.
    pub version: i32,
    pub earlier: String,
    pub words: String,
    pub by: Person,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
}

/// Returns, newest first, the corrections that have led to the words which a version shows. `all` is oldest first.
pub fn corrections_of<'a>(all: &'a [Correction], version: i32, mut words: &'a str) -> Vec<&'a Correction> {
    let mut found = Vec::new();
    for correction in all.iter().rev().filter(|correction| correction.version <= version) {
        if correction.words == words {
            found.push(correction);
            words = &correction.earlier;
        }
    }
    found
}
