//! Where threads stand in a text other than the one that they were started on, and what happened to their passages.

use serde::{Deserialize, Serialize};

use super::{Anchor, CarriedChange, Outcome, PointState, Round, Thread};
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

/// How a thread's passage differs between the text that it was started on and the shown text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PointDiff {
    pub thread: ThreadId,
    /// Sanitised, with `<del>`, `<ins>` and the passage in `<mark>`.
    pub html: String,
    pub changed: bool,
    /// Whether the whole text and its pictures are unchanged.
    pub is_same_text: bool,
    /// The revision that the shown text is compared with, and the blocks whose changes the card shows whole.
    pub shown: Option<(i32, Blocks)>,
    /// The changes outside the passage that an author chose for their Done.
    pub carried: Vec<CarriedChange>,
}

/// Some blocks of the two texts of a comparison, as UTF-16 ranges.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Blocks {
    pub old: Vec<(u32, u32)>,
    pub new: Vec<(u32, u32)>,
}

impl Blocks {
    pub fn add(&mut self, other: &Self) {
        self.old.extend(&other.old);
        self.new.extend(&other.new);
    }

    /// Returns whether `other` has blocks, and all of them lie in these.
    pub fn covers(&self, other: &Self) -> bool {
        let within = |own: &[(u32, u32)], others: &[(u32, u32)]| {
            others.iter().all(|other| own.iter().any(|own| own.0 <= other.0 && other.1 <= own.1))
        };
        *other != Self::default() && within(&self.old, &other.old) && within(&self.new, &other.new)
    }
}

/// Returns the points whose cards show a [`PointDiff`]. An open suggestion is shown in the text already.
pub fn points_to_compare(threads: &[Thread], round: Round) -> Vec<ThreadId> {
    let is_in_hand =
        |thread: &&Thread| matches!(thread.point_state(round), PointState::ToAnswer | PointState::ToCheck | PointState::Drafted(_));
    let is_done = |thread: &Thread| thread.comments.iter().any(|comment| comment.outcome == Some(Outcome::Done));
    let compared = threads.iter().filter(|thread| (thread.anchor != Anchor::Whole || is_done(thread)) && !thread.is_open_suggestion());
    compared.filter(is_in_hand).map(|thread| thread.id).collect()
}

/// Returns the text that points are compared with. Beside an older text too, that is the newest revision.
pub fn text_to_compare(shown: ComparisonSide, newest_revision: Option<i32>) -> ComparisonSide {
    newest_revision.filter(|_| shown != ComparisonSide::Live).map_or(shown, ComparisonSide::Revision)
}
