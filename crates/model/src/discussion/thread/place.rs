//! Where threads stand in a text other than the one that they were started on, and what happened to their passages.

use serde::{Deserialize, Serialize};

use super::{Anchor, PointState, Round, Thread};
use crate::ids::ThreadId;
use crate::revision::ComparisonSide;

/// A thread's passage in the texts on the screen, in UTF-16 offsets. It is for display only.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ThreadPlace {
    pub thread: ThreadId,
    /// In the old text of a comparison.
    pub old: Option<(u32, u32)>,
    /// In the shown text. Empty where the passage was deleted, and `None` if the thread is detached.
    pub new: Option<(u32, u32)>,
    /// `new` as relative positions in base64, if the shown text is the live one and the thread's own anchor is somewhere else.
    pub positions: Option<(String, String)>,
}

impl ThreadPlace {
    /// Returns it as an anchor, given the thread's own anchor in the live text.
    pub fn into_anchor(self, live: Anchor) -> Anchor {
        let Some((from, to)) = self.new else { return Anchor::Detached };
        let (own, changed) = match live {
            Anchor::At { start, end, changed, .. } => ((start, end), changed),
            Anchor::Whole | Anchor::Detached => (Default::default(), true),
        };
        let (start, end) = self.positions.unwrap_or(own);
        Anchor::At { from, to, start, end, changed }
    }
}

/// How the blocks around a thread's passage differ between the text that it was started on and the shown text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PointDiff {
    pub thread: ThreadId,
    /// Sanitised, with `<del>`, `<ins>` and the passage in `<mark>`.
    pub html: String,
    pub changed: bool,
}

/// Returns the points whose cards show a [`PointDiff`]. A suggestion's card shows its change already.
pub fn points_to_compare(threads: &[Thread], round: Round) -> Vec<ThreadId> {
    let is_in_hand =
        |thread: &&Thread| matches!(thread.point_state(round), PointState::ToAnswer | PointState::ToCheck | PointState::Drafted(_));
    let on_passages = threads.iter().filter(|thread| thread.anchor != Anchor::Whole && thread.suggestion.is_none());
    on_passages.filter(is_in_hand).map(|thread| thread.id).collect()
}

/// Returns the text that points are compared with. Beside an older text too, that is the newest revision.
pub fn text_to_compare(shown: ComparisonSide, newest_revision: Option<i32>) -> ComparisonSide {
    newest_revision.filter(|_| shown != ComparisonSide::Live).map_or(shown, ComparisonSide::Revision)
}
