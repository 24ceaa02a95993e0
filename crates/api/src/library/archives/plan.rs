//! What the recogniser reads in an archive's files, and what it plans for each.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The state in which a design arrives.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ImportState {
    Proposed,
    Accepted,
    Implemented,
    Superseded,
    Withdrawn,
    Rejected,
    Deferred,
}

/// Somebody who wrote a file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Author {
    pub name: String,
    /// Only an address matches an author to an account.
    #[serde(default)]
    pub email: Option<String>,
}

#[derive(Clone, Serialize, Deserialize)]
pub struct TextFile {
    pub path: String,
    pub text: String,
}

/// What a text or a side file says about itself.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Facts {
    /// SHA-256 of the text as Quorum would store it, in hex.
    pub text_hash: String,
    /// A field's title, the first heading and a feature's name, as far as it has them.
    pub titles: [Option<String>; 3],
    pub number: Option<i32>,
    /// Such as `KEP-3866`.
    pub name: Option<String>,
    pub status: Option<String>,
    pub date: Option<String>,
    pub authors: Vec<Author>,
    /// The address or the name of the design that replaced it.
    pub successor: Option<String>,
    /// Those of the designs that it replaced.
    pub replaced: Vec<String>,
    /// The keys of its pictures.
    pub pictures: Vec<String>,
    /// The relative addresses of its links.
    pub links: Vec<String>,
    /// Whether an export wrote it, as an index or a decision.
    pub is_generated: bool,
    pub warnings: Vec<String>,
}

/// A file in an archive.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Entry {
    pub path: String,
    pub facts: Option<Facts>,
    /// SHA-256 of a picture, in hex.
    pub hash: Option<String>,
    /// Why it cannot be read.
    pub problem: Option<String>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Plan {
    pub may_accept: bool,
    /// A design comes before those that it supersedes.
    pub rows: Vec<Row>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Action {
    /// It becomes a design.
    Create,
    /// Its changes become a proposal.
    Change,
    Same,
    /// It is stored as a file that is no design.
    Keep,
    Skip,
}

/// What an import does with a file.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Row {
    pub path: String,
    pub action: Action,
    /// Why it is no design.
    pub why: String,
    pub number: Option<i32>,
    pub name: Option<String>,
    pub title: String,
    pub state: ImportState,
    pub status: String,
    pub date: Option<String>,
    pub authors: Vec<Author>,
    /// The path of the design that supersedes it.
    pub successor: Option<String>,
    /// The path of the design that it is an appendix or a side file of.
    pub parent: Option<String>,
    /// Whether its design knows it by another path.
    pub moved: bool,
    /// The pictures that are in the archive, by their keys.
    pub pictures: BTreeMap<String, PictureFile>,
    pub fingerprint: String,
    pub warnings: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PictureFile {
    pub path: String,
    pub hash: String,
}
