//! Events that the editor and the reader send to the page.

use std::collections::BTreeMap;

use serde::Deserialize;

use crate::ids::ThreadId;
use crate::outline::unseen::TextChange;
use crate::save_state::{RejectionReason, SaveState, SaveStatus};
use crate::selection::RawSelection;
use crate::thread::Positions;

/// An event, encoded as `{"status": {…}}`. It is externally tagged so that it can be parsed in one pass.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum TextEvent {
    /// Editor only: the save status.
    Status {
        status: SaveStatus,
        /// Changes that the server has not acknowledged.
        pending: u32,
        /// How many of them are suggestions.
        #[serde(default)]
        #[cfg_attr(feature = "typescript", ts(as = "Option<u32>", optional))]
        suggestions: u32,
        /// How many of them are on this device's disk, or `None` if it has no storage.
        kept: Option<u32>,
        /// Set when the status is `refused`.
        #[cfg_attr(feature = "typescript", ts(optional))]
        reason: Option<RejectionReason>,
    },
    /// The selection changed.
    Selection { selection: Option<RawSelection> },
    /// Only without a rail: the positions of passages that have threads.
    Layout {
        /// In whole px from the top of the text.
        tops: BTreeMap<ThreadId, i32>,
    },
    /// The user clicked a thread's passage.
    Thread { thread: ThreadId },
    /// The user wants to comment on the selection, or to suggest a replacement.
    Compose { suggest: bool },
    /// Only without a rail: the passage of the new thread has moved to this many px from the top of the text.
    DraftMoved { top: i32 },
    /// Editor only: typing has paused, and the server has the text.
    Paused {},
    /// Editor only: the user is about to make their first edit here.
    FirstEdit {},
    /// Editor only: the user has typed or deleted these characters while a thread's card was open.
    Edited { thread: ThreadId, edits: Vec<Positions> },
    /// Reader only: the `id` of the heading being read.
    Heading { anchor: String },
    /// Editor only: the offset being read.
    Scrolled { offset: u32 },
    /// Comparison only: its changes, in order.
    Changes { changes: Vec<TextChange> },
    /// Comparison only: the keys of changes that the user has asked for, and that have now been shown whole.
    Seen { keys: Vec<String> },
}

impl TextEvent {
    /// Returns the save state of a status event.
    pub fn save_state(&self) -> Option<SaveState> {
        match *self {
            Self::Status { status, pending, suggestions, kept, reason } => {
                Some(SaveState { status, pending, suggestions, stored: kept, reason })
            }
            _ => None,
        }
    }
}
