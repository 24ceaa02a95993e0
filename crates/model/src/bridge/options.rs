//! What the editor and the offline store are told when they start.

use serde::Serialize;

use crate::ids::{AccountId, ProposalId};
use crate::proposal::mode::EditorMode;
use crate::sample::Sample;

/// The options of the editor. They also describe an offline copy while the editor is not open.
#[derive(Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct EditorOptions {
    /// The proposal's document is at `/sync/{proposal}`.
    pub proposal: ProposalId,
    /// The user's account, which also keys their offline copies.
    pub account: AccountId,
    /// The name shown at the user's caret.
    pub name: String,
    /// The initial mode.
    pub mode: EditorMode,
    /// Missing if the team does not allow offline copies, or the design is restricted.
    pub copy: Option<CopyLabel>,
}

/// Identifies a proposal in the list of offline copies.
#[derive(Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct CopyLabel {
    /// The team's slug.
    pub team: String,
    pub team_name: String,
    /// The 12 in D-12.
    pub design: i32,
    /// The 2 in P-2.
    pub number: i32,
    pub title: String,
}

/// The signed-in user, as the offline store needs them.
#[derive(Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct DeviceUser<'a> {
    /// The account also keys the user's offline copies.
    pub account: AccountId,
    pub name: &'a str,
    /// The slugs of the teams that allow offline copies.
    pub teams: Vec<&'a str>,
    /// The sample team that the user has loaded. Its people have copies and drafts of their own on the device.
    pub sample: Option<&'a Sample>,
}
