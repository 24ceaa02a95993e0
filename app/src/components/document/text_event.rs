//! Events that the editor and the reader send to the page.

use std::collections::BTreeMap;

use model::ids::ThreadId;
use model::revision::ComparisonSide;
use model::thread::ThreadTarget;
use serde::Deserialize;

use crate::components::{MarginState, ReadingAt, RejectionReason, SaveState, SaveStatus, Selection};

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
    /// The positions of passages that have threads.
    Layout {
        /// In whole px from the top of the text.
        tops: BTreeMap<ThreadId, i32>,
    },
    /// The user clicked a thread's passage.
    Thread { thread: ThreadId },
    /// The pointer entered or left a thread's passage.
    Hover { thread: Option<ThreadId> },
    /// The user wants to comment on the selection, or to suggest a replacement.
    Compose { suggest: bool },
    /// The passage of the new thread has moved to this many px from the top of the text.
    DraftMoved { top: i32 },
    /// Editor only: typing has paused, and the server has the text.
    Paused {},
    /// Editor only: the user is about to make their first edit here.
    FirstEdit {},
    /// Reader only: the server has edited the live text for the user.
    Edited {},
    /// Reader only: the `id` of the heading being read.
    Heading { anchor: String },
    /// Editor only: the offset being read.
    Scrolled { offset: u32 },
    /// Comparison only: the numbers of the changes that no listed thread is about.
    Changes { uncovered: Vec<u32> },
    /// Comparison only: the numbers of the changes that have not been on the screen, each with its section's heading.
    Unseen { changes: Vec<(u32, String)> },
}

/// The texts that a page shows. A text that is `None` cannot be commented on.
#[derive(Clone, Copy, Debug, Default)]
pub struct ShownTexts {
    /// The text's sequence number in the proposal's document.
    pub seq: Option<i64>,
    /// In a comparison, the old text.
    pub old: Option<ComparisonSide>,
}

/// A selection as UTF-16 offsets. The editor also sends relative positions.
#[derive(Clone, Debug, PartialEq, Deserialize)]
pub struct RawSelection {
    pub from: u32,
    pub to: u32,
    pub quote: String,
    /// Whether the editor found no code in it.
    #[serde(default)]
    pub prose: bool,
    /// In whole px from the top of the text.
    pub top: i32,
    /// In a comparison, whether the selection is in the old text.
    #[serde(default)]
    pub old: bool,
    /// Encoded relative position in base64.
    #[serde(default)]
    pub start: Option<String>,
    /// Encoded relative position in base64.
    #[serde(default)]
    pub end: Option<String>,
}

impl RawSelection {
    /// Converts to the margin's selection. Returns `None` for offsets into an unknown text.
    pub fn into_selection(self, texts: ShownTexts) -> Option<Selection> {
        let Self { from, to, .. } = self;
        let place = match (self.start, self.end) {
            (Some(start), Some(end)) => ThreadTarget::Live { start, end },
            _ if self.old => ThreadTarget::Frozen { side: texts.old?, from, to },
            _ => ThreadTarget::Offsets { seq: texts.seq?, from, to },
        };
        Some(Selection { place, range: (from, to), quote: self.quote, is_prose: self.prose, top: self.top })
    }
}

impl TextEvent {
    /// Applies the event to the margin, or returns it if the margin does not handle it.
    pub fn apply_to_margin(self, margin: &MarginState, texts: ShownTexts) -> Option<Self> {
        use leptos::prelude::{GetUntracked, Notify, Set, Update};
        match self {
            Self::Selection { selection } => margin.selection.set(selection.and_then(|selected| selected.into_selection(texts))),
            Self::Layout { tops } => margin.tops.set(tops),
            Self::Thread { thread } => margin.show_card(thread),
            Self::Hover { thread } => margin.hovered.set(thread),
            Self::Compose { suggest } => margin.compose(margin.selection.get_untracked(), suggest),
            // A form on the whole proposal has no height to follow.
            Self::DraftMoved { top } => margin.draft_top.update(|known| *known = known.and(Some(top))),
            Self::Paused {} => margin.paused.notify(),
            Self::Heading { anchor } => margin.reading_at.set(ReadingAt::Heading(anchor)),
            Self::Scrolled { offset } => margin.reading_at.set(ReadingAt::Offset(offset)),
            Self::Changes { uncovered } => margin.uncovered.set(uncovered),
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_editor_event_deserialises() {
        let id = "018f2b6e-0000-7000-8000-000000000001";
        for json in [
            r#"{"status":{"status":"not-on-server","pending":3,"kept":2}}"#.to_owned(),
            r#"{"status":{"status":"refused","pending":3,"kept":null,"reason":"signed-out"}}"#.to_owned(),
            r#"{"selection":{"selection":null}}"#.to_owned(),
            r#"{"selection":{"selection":{"from":1,"to":4,"quote":"abc","start":"AA==","end":"AQ==","top":12}}}"#.to_owned(),
            format!(r#"{{"layout":{{"tops":{{"{id}":10}}}}}}"#),
            format!(r#"{{"thread":{{"thread":"{id}"}}}}"#),
            format!(r#"{{"hover":{{"thread":"{id}"}}}}"#),
            r#"{"hover":{"thread":null}}"#.to_owned(),
            r#"{"first-edit":{}}"#.to_owned(),
            r#"{"compose":{"suggest":true}}"#.to_owned(),
            r#"{"paused":{}}"#.to_owned(),
            r#"{"edited":{}}"#.to_owned(),
            r#"{"scrolled":{"offset":12}}"#.to_owned(),
            r#"{"changes":{"uncovered":[2,5]}}"#.to_owned(),
            r#"{"unseen":{"changes":[[2,"Goals"]]}}"#.to_owned(),
            r#"{"heading":{"anchor":"goals"}}"#.to_owned(),
        ] {
            assert!(serde_json::from_str::<TextEvent>(&json).is_ok(), "{json}");
        }
    }

    #[test]
    fn a_selection_refers_to_the_text_it_was_made_in() {
        let selected = RawSelection { from: 0, to: 1, quote: "a".into(), prose: false, top: 0, old: false, start: None, end: None };
        assert_eq!(selected.clone().into_selection(ShownTexts::default()), None);
        let place = |old| {
            let texts = ShownTexts { seq: Some(7), old: Some(ComparisonSide::Revision(2)) };
            RawSelection { old, ..selected.clone() }.into_selection(texts).map(|selection| selection.place)
        };
        assert_eq!(place(false), Some(ThreadTarget::Offsets { seq: 7, from: 0, to: 1 }));
        assert_eq!(place(true), Some(ThreadTarget::Frozen { side: ComparisonSide::Revision(2), from: 0, to: 1 }));
    }
}
