//! What the operations on archives answer.

use std::collections::BTreeMap;

use model::picture::PictureMap;
use serde::{Deserialize, Serialize};

use super::{PictureFile, Ties};
use crate::pictures::MappedPictureSchema;
use crate::rest::ToSchema;

/// A team's designs and files, as far as the caller can read them.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct Inventory {
    /// Whether the caller may import a design in another state than `proposed`.
    pub may_accept: bool,
    /// Every number that a design has or had.
    pub taken: Vec<i32>,
    pub designs: Vec<StoredDesign>,
    /// The fingerprint of each file that is no design, by its path.
    pub files: BTreeMap<String, String>,
    /// SHA-256, in hex, of each path that belongs to a design which the caller cannot read.
    pub hidden: Vec<String>,
    /// The same for each text and each kept file of a restricted design, whoever can read it.
    pub restricted: Vec<String>,
    /// The same for each file that was left out or unlinked, or whose design was deleted.
    pub skipped: Vec<String>,
    /// The folders that an import or a sync has named, each with its last slash.
    pub folders: Vec<String>,
    /// The files that its texts link to.
    pub attachments: Vec<super::StoredAttachment>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct StoredDesign {
    /// 12 for D-12.
    pub number: i32,
    pub title: String,
    pub restricted: bool,
    /// Null until a text is accepted.
    pub accepted: Option<AcceptedFile>,
    /// Null if it has no file.
    pub source: Option<Source>,
    pub ties: Ties,
}

/// A design's latest accepted version.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct AcceptedFile {
    pub version: i32,
    /// SHA-256 of its text, in hex.
    pub text_hash: String,
    #[schema(value_type = BTreeMap<String, MappedPictureSchema>)]
    pub pictures: PictureMap,
}

/// A design's file, as it was last sent.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct Source {
    pub path: String,
    pub commit: Option<String>,
    /// Null if it was never sent.
    pub fingerprint: Option<String>,
    /// The number of the proposal that has its changes.
    pub proposal: Option<i32>,
    /// Whether that proposal is open.
    pub is_open: bool,
    /// The accepted version that has its changes, if any does.
    pub version: Option<i32>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct NamedDesign {
    /// 12 for D-12.
    pub number: i32,
}

impl From<i32> for NamedDesign {
    fn from(number: i32) -> Self {
        Self { number }
    }
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Imported {
    /// 12 for D-12.
    pub number: i32,
    pub warnings: Vec<String>,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Updated {
    /// The proposal's number, or null if the accepted text has all of the changes.
    pub proposal: Option<i32>,
    /// How many passages of a new proposal conflict with the accepted text.
    pub conflicts: u32,
    /// The number of a proposal that was closed, because the file has undone all of its changes.
    pub closed: Option<i32>,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct ExportedFiles {
    /// Several designs may list one picture's path.
    pub items: Vec<ExportedFile>,
    /// The files that texts link to, on the last pages. Several texts may list one.
    pub attachments: Vec<super::ExportedAttachment>,
    pub next: Option<String>,
}

/// A file with either its text or its picture.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ExportedFile {
    pub path: String,
    /// With the byte order mark and the line ends of the imported file.
    pub text: Option<String>,
    /// The picture's URL. Put `/api/v1` before it to download it.
    pub picture: Option<String>,
}

impl AcceptedFile {
    /// Returns whether a file with this text and these pictures has nothing that the version lacks.
    pub fn is_file(&self, text_hash: &str, pictures: &BTreeMap<String, PictureFile>) -> bool {
        // An export names an uploaded picture's file after its hash.
        let is_known = |(key, file): (&String, &PictureFile)| match self.pictures.get(key) {
            Some(mapped) => mapped.is_file(&file.hash),
            None => key.contains(&file.hash),
        };
        self.text_hash == text_hash && pictures.iter().all(is_known)
    }
}
