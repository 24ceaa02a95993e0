//! What a browser has stored from earlier visits, and whether it may keep that.

use serde::{Deserialize, Serialize};
use uuid::Uuid;

/// What an offline copy, a field's draft or a recent choice is about.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(untagged)]
pub enum StoredSubject {
    /// A proposal, a thread or a comment.
    Id { id: Uuid },
    /// A team by its slug, or one of its designs.
    Place { team: String, design: Option<i32> },
}

/// The caller's access to a [`StoredSubject`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum StoredAccess {
    /// They can read it. A design's number also stays if a restore may have lost that design.
    Kept,
    /// The server has never heard of it. A restore may have lost it, so that their copy is the last.
    Unknown,
    /// They are a reader of its restricted design, which has no offline copies.
    Restricted,
    /// They cannot read it, or it was deleted.
    Lost,
}
