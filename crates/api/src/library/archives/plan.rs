//! What the recogniser reads in an archive's files, and what it plans for each.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::rest::ToSchema;

/// The state in which a design arrives.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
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
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Author {
    pub name: String,
    /// Only an address matches an author to an account.
    #[serde(default)]
    pub email: Option<String>,
}

#[derive(Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct TextFile {
    pub path: String,
    pub text: String,
}

#[derive(Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct DecodedFile {
    pub text: String,
    /// Names the encoding, unless it is UTF-8.
    pub warning: Option<String>,
}

/// What a text or a side file says about itself.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Facts {
    /// SHA-256 of the text as Quorum would store it, in hex.
    pub text_hash: String,
    /// A field's title, the first heading and a feature's name, as far as it has them.
    pub titles: [Option<String>; 3],
    pub number: Option<i32>,
    /// Such as `KEP-3866`.
    pub name: Option<String>,
    pub status: Option<String>,
    /// What its head says of its state outside a field, such as `DRAFT`.
    #[serde(default)]
    pub notices: Vec<String>,
    /// Statuses that count less, such as one deep in the text.
    #[serde(default)]
    pub other_statuses: Vec<String>,
    #[serde(default)]
    pub is_empty: bool,
    pub date: Option<String>,
    /// A date such as `05/02/2018` with the day first and with the month first, as far as those days exist.
    #[serde(default)]
    pub possible_dates: [Option<String>; 2],
    pub authors: Vec<Author>,
    /// The address or the name of the design that replaced it.
    pub successor: Option<String>,
    /// Those of the designs that it replaced.
    pub replaced: Vec<String>,
    /// The keys of its pictures.
    pub pictures: Vec<String>,
    /// The relative addresses of its links.
    pub links: Vec<String>,
    /// The keys of its links to PDFs and pictures, and to any file by a repository's web address.
    #[serde(default)]
    pub linked: Vec<String>,
    /// Whether an export wrote it, as an index, a decision, a discussion or a revision.
    pub is_generated: bool,
    /// The text to import instead, if it was in another program's Markdown. The other facts are then about this text.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub converted: Option<String>,
    pub warnings: Vec<String>,
}

/// A file in an archive.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(optional_fields = nullable))]
#[serde(default)]
pub struct Entry {
    pub path: String,
    pub facts: Option<Facts>,
    /// SHA-256 of a picture or a PDF, in hex.
    pub hash: Option<String>,
    /// Why it cannot be read.
    pub problem: Option<String>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Plan {
    pub may_accept: bool,
    /// A design comes before those that it supersedes.
    pub rows: Vec<Row>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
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
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Row {
    pub path: String,
    pub action: Action,
    /// Why it is no design.
    pub why: String,
    /// Whether it is left out only until somebody asks for it as a design.
    #[serde(default)]
    pub can_create: bool,
    pub number: Option<i32>,
    pub name: Option<String>,
    pub title: String,
    pub state: ImportState,
    pub status: String,
    /// The word that its state goes by, in lower case: `none` if it has no status, and `empty` if it has no text.
    #[serde(default)]
    pub status_word: String,
    /// A sentence on how its state was guessed, unless a status plainly names it.
    #[serde(default)]
    pub guess: Option<String>,
    pub date: Option<String>,
    /// As in [`Facts`].
    #[serde(default)]
    pub possible_dates: [Option<String>; 2],
    pub authors: Vec<Author>,
    /// The path of the design that supersedes it.
    pub successor: Option<String>,
    /// The path of the design that it is an appendix or a side file of.
    pub parent: Option<String>,
    /// Whether its design knows it by another path.
    pub moved: bool,
    /// The pictures that are in the archive, by their keys.
    pub pictures: BTreeMap<String, PictureFile>,
    /// The PDFs and pictures that it links to.
    #[serde(default)]
    pub attachments: Vec<super::LinkedFile>,
    /// What comes before a path in the archive's own web addresses, if its links show that.
    #[serde(default)]
    pub repository: Option<String>,
    pub fingerprint: String,
    pub warnings: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct PictureFile {
    pub path: String,
    pub hash: String,
}
