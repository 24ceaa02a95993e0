//! The pictures that a text names by a path, and those that a team stores.

use std::collections::BTreeMap;

use model::ids::ProposalId;
use model::page::Page;
use model::picture::PictureName;
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use crate::rest::Route::{Get, Post};
use crate::rest::{Answer, ToSchema};

operations! {
    /// Returns what the editor needs to show a proposal's pictures and to follow its relative links.
    #[derive(ToSchema)]
    ListPictures {
        /// The proposal's id
        #[schema(value_type = Uuid)]
        proposal: ProposalId,
    } -> ProposalPictures, rpc: "/rpc/pictures/list", typescript: true, continue_as: true, rest: {
        route: Get("/proposals/{id}/pictures"), id: "list_pictures", tag: "pictures",
        summary: "List which picture each path in a proposal's live text means.",
        answer: Answer::json::<Self, ProposalPictures>(200, "The pictures"),
    };

    /// Makes an address in a text mean another picture, and returns the number of the proposal that has the change. Role: editor.
    /// Conflicts: `held`, `same-picture`.
    #[derive(ToSchema)]
    #[schema(as = PictureReplacement, description = "A picture for an address in a text.")]
    ReplacePicture {
        /// The team's slug
        team: String,
        /// 12 for design D-12
        number: i32,
        /// The id of one of the design's proposals. Without it, a new proposal changes the accepted text.
        #[serde(default)]
        #[schema(value_type = Option<Uuid>)]
        proposal: Option<ProposalId>,
        /// As the text has it, such as `img/flow.png`.
        address: String,
        /// The `address` that the upload answered.
        picture: String,
    } -> i32, rpc: "/rpc/pictures/replace", typescript: true, continue_as: true, limit: Picture, rest: {
        route: Post("/teams/{slug}/designs/{number}/pictures"), id: "replace_picture", tag: "pictures",
        summary: "Give a picture to an address in a text. This is a change that needs review, and makes you an author.",
        answer: Answer::json::<Self, ChangedProposal>(200, "The proposal that has the change"),
        conflicts: Some("`same-picture`; `held`; `not-open`; `not-accepted-yet`; `design-over`; `archived`"),
    };

    /// Lists a team's pictures, largest first. Role: admin.
    ListTeamPictures { team: String, after: Option<String> } -> PictureUsage, rpc: "/rpc/pictures/usage";

    /// Deletes the file of the picture with this [`StoredPicture::key`]. Role: admin.
    RemovePicture { team: String, picture: String } -> (), rpc: "/rpc/pictures/remove";
}

/// What fills a team's room for pictures. Sizes are in bytes.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct PictureUsage {
    pub used: u64,
    pub quota: u64,
    pub pictures: Page<StoredPicture>,
}

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct StoredPicture {
    /// `None` if the caller may not remove it.
    pub key: Option<String>,
    pub size: u64,
    /// The numbers of the designs that have shown it.
    pub designs: Vec<i32>,
    /// `None` if the caller may not see it.
    pub details: Option<PictureDetails>,
}

impl StoredPicture {
    pub const REMOVAL: &str = "Its file is deleted for good. Every text, old version and comment of this team shows “Picture removed” \
        in its place, in restricted designs too. Texts and decisions do not change. Backups and earlier exports still have the picture.";
}

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct PictureDetails {
    pub url: String,
    /// The name of whoever first uploaded it.
    pub by: String,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// Whether its file was last found missing or damaged.
    pub is_lost: bool,
    /// False if its file is in the database.
    pub is_in_store: bool,
    /// Whether an imported file that belongs to no design shows it.
    pub is_in_file: bool,
}

/// The pictures of a proposal's live text.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ProposalPictures {
    /// The page of the design's own file, where relative links start. Null if it has no file.
    pub source: Option<String>,
    /// The URL of the picture for each path.
    pub pictures: BTreeMap<String, String>,
}

#[derive(Serialize, Deserialize, ToSchema)]
pub struct ChangedProposal {
    /// 2 for P-2.
    pub proposal: i32,
}

impl From<i32> for ChangedProposal {
    fn from(proposal: i32) -> Self {
        Self { proposal }
    }
}

/// A stored picture.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
pub struct PictureAdded {
    /// The URL to use in a text: `![Description](/pictures/…)`.
    pub address: String,
    /// In pixels.
    pub width: u32,
    /// In pixels.
    pub height: u32,
}

impl From<&PictureName> for PictureAdded {
    fn from(name: &PictureName) -> Self {
        Self { address: name.url(), width: name.width, height: name.height }
    }
}

/// The picture that a path in a text means.
#[derive(ToSchema)]
#[schema(as = MappedPicture)]
pub struct MappedPictureSchema {
    /// The `address` that the upload answered.
    pub url: String,
    /// SHA-256 of the uploaded file, in hex.
    pub source: Option<String>,
}
