//! Reading the server's answers, whose types the crate `api` declares.

use std::ops::Deref;

use api::designs::answers::DesignItem;
use api::proposals::answers::ProposalDetails;
use serde::de::{DeserializeOwned, Error};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::Value;

/// An answer that is written again with all its fields, also those that `T` does not have.
pub struct WithJson<T>(T, Value);

impl<T> Deref for WithJson<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

impl<'de, T: DeserializeOwned> Deserialize<'de> for WithJson<T> {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let json = Value::deserialize(from)?;
        Ok(Self(T::deserialize(&json).map_err(D::Error::custom)?, json))
    }
}

impl<T> Serialize for WithJson<T> {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        self.1.serialize(to)
    }
}

impl<T> WithJson<T> {
    /// Returns a list, and its `items` each with all its fields.
    pub fn split<Item: DeserializeOwned>(self) -> crate::Result<(T, Vec<WithJson<Item>>)> {
        Ok((self.0, Vec::deserialize(&self.1["items"]).map_err(|_| super::unexpected())?))
    }
}

/// What all lists have in common.
#[derive(Deserialize)]
pub struct List<T> {
    pub items: Vec<T>,
    pub next: Option<String>,
}

/// Returns what a design is. Its `state` alone is `proposed` also after a rejection.
pub fn state_word<'a>(state: &'a str, closed_as: Option<&'a str>, has_nothing_open: bool) -> &'a str {
    match closed_as {
        Some(closed_as) if state == "proposed" => closed_as,
        None if state == "proposed" && has_nothing_open => "closed",
        _ => state,
    }
}

/// Returns the [`state_word`] of a design in a list.
pub fn listed_state(design: &DesignItem) -> &str {
    state_word(&design.state, design.closed_as.as_deref(), design.closed)
}

/// Takes a proposal's `state`.
pub fn is_open(state: &str) -> bool {
    matches!(state, "draft" | "in_review")
}

/// Returns 0 for a draft.
pub fn newest_revision(proposal: &ProposalDetails) -> i32 {
    proposal.revisions.first().map_or(0, |revision| revision.number)
}
