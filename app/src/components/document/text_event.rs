//! Events that the editor and the reader send to the page.

use std::collections::BTreeMap;

use model::ids::ThreadId;
use model::outline::unseen::TextChange;
use model::save_state::{RejectionReason, SaveState, SaveStatus};
use model::selection::{RawSelection, ShownTexts};
use serde::Deserialize;

use crate::components::{MarginState, ReadingAt};

/// An event, encoded as `{"status": {…}}`. It is externally tagged so that it can be parsed in one pass.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum TextEvent {
    /// Editor only: the save status.
    Status {
        status: SaveStatus,
        /// Changes that the server has not acknowledged.
        pending: u32,
        /// How many of them are suggestions.
        #[serde(default)]
        suggestions: u32,
        /// How many of them are on this device's disk, or `None` if it has no storage.
        kept: Option<u32>,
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
    /// Reader only: the `id` of the heading being read.
    Heading { anchor: String },
    /// Editor only: the offset being read.
    Scrolled { offset: u32 },
    /// Comparison only: its changes, in order.
    Changes { changes: Vec<TextChange> },
    /// Comparison only: the keys of changes that have now been on the screen whole.
    Seen { keys: Vec<String> },
}

impl TextEvent {
    /// Applies the event to the margin, or returns it if the margin does not handle it.
    pub fn apply_to_margin(self, margin: &MarginState, texts: ShownTexts) -> Option<Self> {
        use leptos::prelude::{GetUntracked, Notify, Set};
        match self {
            Self::Selection { selection } => margin.selection.set(selection.and_then(|selected| selected.into_selection(texts))),
            Self::Thread { thread } => margin.show_card(thread),
            Self::Compose { suggest } => margin.compose(margin.selection.get_untracked(), suggest),
            Self::Paused {} => margin.paused.notify(),
            Self::Heading { anchor } => margin.reading_at.set(ReadingAt::Heading(anchor)),
            Self::Scrolled { offset } => margin.reading_at.set(ReadingAt::Offset(offset)),
            other => return Some(other),
        }
        None
    }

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
