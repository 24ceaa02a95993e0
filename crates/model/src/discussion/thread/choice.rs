//! The changes that an answer carries: what its writer is offered, what they choose, and what its card then shows.

use serde::{Deserialize, Serialize};

use crate::ids::ThreadId;

/// The start and the end of some characters, as encoded Yjs relative positions in base64.
pub type Positions = (String, String);

/// Names a change in a way that outlasts other edits.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeName {
    /// The UTF-16 range in the comment's revision. Empty for an addition.
    pub old: (u32, u32),
    /// The changed words in the live text. `None` for a removal.
    pub new: Option<Positions>,
}

/// What an author has done while a comment's card was open. The server works out from this which changes are ticked.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ChangeChoice {
    /// The characters that the author has typed or deleted.
    pub edited: Vec<Positions>,
    pub ticked: Vec<ChangeName>,
    pub unticked: Vec<ChangeName>,
}

impl ChangeChoice {
    /// Bounds a request. An author who has made more edits for one comment ticks the later ones by hand.
    pub const MAX_EDITS: usize = 1_000;

    pub fn add_edits(&mut self, edits: Vec<Positions>) {
        self.edited.extend(edits);
        self.edited.truncate(Self::MAX_EDITS);
    }

    /// Ticks or unticks a change, whatever was chosen for that change before.
    pub fn set(&mut self, name: ChangeName, is_ticked: bool) {
        for list in [&mut self.ticked, &mut self.unticked] {
            list.retain(|other| !other.is_same_change(&name));
        }
        let list = if is_ticked { &mut self.ticked } else { &mut self.unticked };
        list.push(name);
    }
}

impl ChangeName {
    /// An edit inside a change can move either end of the change, but never its old range.
    pub fn is_same_change(&self, other: &Self) -> bool {
        let shares_an_end = self.new.as_ref().zip(other.new.as_ref()).is_some_and(|(own, other)| own.0 == other.0 || own.1 == other.1);
        self.old == other.old && (self.old.0 < self.old.1 || shares_an_end)
    }
}

/// A change outside a comment's passage, which the answer can carry.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OfferedChange {
    pub name: ChangeName,
    /// The heading above the change.
    pub section: String,
    /// Sanitised, with `<del>` and `<ins>`.
    pub html: String,
    pub is_ticked: bool,
    /// Whether it was made while the card was open or is in the passage's sentence, and no other comment has it.
    pub is_likely: bool,
}

/// An unsent Done whose card would show no change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EmptyAnswer {
    pub thread: ThreadId,
    /// The name of the author who gave it, unless that is the caller.
    pub by: Option<String>,
    /// The changes that no answer carries, newest first. Only the answer's writer is offered any.
    pub offered: Vec<OfferedChange>,
}

/// What has become of a change that an answer carries.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CarriedChange {
    /// The heading above the change, and the change as sanitised HTML.
    Shown { section: String, html: String },
    /// The shown text no longer differs there.
    Undone,
    /// The shown text is older than the change.
    Later,
    /// It was chosen in another proposal, from which the thread has moved since.
    Moved,
}
