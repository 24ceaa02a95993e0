//! Attachments: the PDFs and pictures that an imported text links to.

use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::rest::Route::{Delete, Post};
use crate::rest::ToSchema;

operations! {
    /// Stores a file that a text links to, or replaces it. Role: admin. Conflicts: `no-room`, `restricted-copy`, `archived`.
    #[derive(ToSchema)]
    #[schema(as = NewAttachment, description = "A PDF or a picture that a text links to.")]
    AttachFile {
        /// The team's slug
        team: String,
        /// The path of the design or the kept file that links to it. Only its readers can read it.
        #[schema(example = "0012-ledger.md")]
        parent: String,
        /// The link's address without its query, fragment and, if it is relative, escapes. Such as `../papers/raft.pdf`.
        #[schema(example = "raft.pdf")]
        address: String,
        /// The file's path in the archive.
        #[schema(example = "raft.pdf")]
        path: String,
        /// The file in base64. At most 5 MB.
        #[schema(example = "JVBERi0xLjQK")]
        content: String,
    } -> (), rpc: "/rpc/archives/attach", typescript: true, continue_as: true, limit: File, rest: {
        route: Post("/teams/{slug}/archive/attachments"), id: "attach_file", tag: "archives",
        summary: "Store a PDF or a picture that a text links to, so that the link works and exports have it. Needs the `admin` scope.",
        conflicts: Some("`no-room`: the team has used up its storage; `restricted-copy`: a restricted design has this file; `archived`"),
    };

    /// Role: admin.
    #[derive(ToSchema)]
    RemoveAttachment {
        /// The team's slug
        team: String,
        /// Its id, which the inventory and its link have
        attachment: Uuid,
    } -> (), rest: {
        route: Delete("/teams/{slug}/archive/attachments/{attachment}"), id: "remove_attachment", tag: "archives",
        summary: "Remove a file that a text links to. Needs the `admin` scope.",
    };
}

/// A file of an archive that a text links to.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct LinkedFile {
    pub address: String,
    pub path: String,
    pub hash: String,
    /// Whether the team has it already, for this text.
    pub is_stored: bool,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct StoredAttachment {
    pub id: Uuid,
    /// The path of the text that links to it.
    pub parent: String,
    pub address: String,
    /// SHA-256, in hex.
    pub hash: String,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ExportedAttachment {
    pub path: String,
    /// The file in base64.
    pub content: String,
}
