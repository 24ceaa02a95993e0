//! How a point ended, and the words that say so. `ending/facts.rs` derives it.

mod facts;

pub use facts::{PointFacts, Statement};
use serde::{Deserialize, Serialize};

use crate::account::Person;
use crate::decision::Fate;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Ending {
    /// It waits for an answer. Only before the merge.
    Open,
    /// Its suggestion was accepted, or a Done is known to have changed the text.
    Changed,
    Done,
    /// It was answered with Won't do, or its suggestion was rejected.
    Declined,
    /// Its starter disagrees, but gave way.
    Disagreed,
    /// An admin dismissed it.
    Overruled,
    /// An author replied without an outcome.
    Answered,
    /// A meeting settled it.
    Agreed,
    /// Its starter withdrew the suggestion.
    Withdrawn,
    /// It ended without an answer.
    Settled,
    Risk,
    FollowUp,
}

impl Ending {
    /// Returns the value used in REST.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Open => "open",
            Self::Changed => "changed",
            Self::Done => "done",
            Self::Declined => "declined",
            Self::Disagreed => "disagreed",
            Self::Overruled => "overruled",
            Self::Answered => "answered",
            Self::Agreed => "agreed",
            Self::Withdrawn => "withdrawn",
            Self::Settled => "settled",
            Self::Risk => "risk",
            Self::FollowUp => "follow_up",
        }
    }

    /// Returns whether the point's thread still needs something from somebody.
    pub fn is_unsettled(self) -> bool {
        matches!(self, Self::Open | Self::Risk | Self::FollowUp)
    }

    /// Returns "Mira kept this" or "Changed for Fay". `by` had the last word, and `is_changed` is as in [`Conclusion`].
    pub fn label(self, starter: &Person, by: &Person, is_changed: Option<bool>) -> String {
        let (is_own, starter, by) = (starter.id == by.id, &starter.name, &by.name);
        let declined = if is_changed == Some(true) { format!("{by} declined {starter}’s comment") } else { format!("{by} kept this") };
        match self {
            Self::Open => format!("{starter} waits for an answer"),
            Self::Changed => format!("Changed for {starter}"),
            Self::Done if is_changed == Some(false) => format!("{by} answered Done, and kept these words"),
            Self::Done => format!("{by} answered Done"),
            Self::Declined => declined,
            Self::Disagreed if is_own => format!("{starter} disagreed"),
            Self::Disagreed => format!("{starter} disagreed. {declined}"),
            Self::Overruled => format!("{by} overruled {starter}"),
            Self::Answered => format!("{by} answered {starter}"),
            Self::Agreed => "Settled in a meeting".into(),
            Self::Withdrawn => format!("{starter} withdrew a suggestion"),
            Self::Settled => format!("{starter}’s comment ended without an answer"),
            Self::Risk => "Accepted as a risk".into(),
            Self::FollowUp => "Left as a follow-up".into(),
        }
    }
}

/// A point's ending, with the people and the words that it rests on.
#[derive(Clone, Debug, PartialEq)]
pub struct Conclusion {
    pub ending: Ending,
    pub starter: Person,
    /// Who answered, decided or overruled the point. Its starter if nobody did.
    pub by: Person,
    /// The start of the first comment.
    pub opening: String,
    /// What `by` said. It can be empty.
    pub answer: String,
    /// What the starter said when they gave way.
    pub disagreement: Option<String>,
    /// Whether the review changed the passage, if the texts have been compared.
    pub is_changed: Option<bool>,
    /// What a merge does with the point unless it is told otherwise.
    pub fate: Fate,
    /// Whether the Merge dialog asks: the point is open, or its starter has replied to the answer or reopened it.
    pub needs_choice: bool,
    /// Whether a meeting has concluded or parked it.
    pub was_in_meeting: bool,
}

impl Conclusion {
    /// Adds what a comparison of the texts has shown.
    #[must_use]
    pub fn with_change(self, is_changed: bool) -> Self {
        let ending = if is_changed && self.ending == Ending::Done { Ending::Changed } else { self.ending };
        Self { ending, is_changed: Some(is_changed), ..self }
    }

    pub fn label(&self) -> String {
        self.ending.label(&self.starter, &self.by, self.is_changed)
    }

    /// Returns the words that follow the label. They are the starter's only where the starter did not lose.
    pub fn words(&self) -> &str {
        match self.ending {
            Ending::Open | Ending::Changed | Ending::Settled => &self.opening,
            Ending::Risk | Ending::FollowUp if self.answer.is_empty() => &self.opening,
            _ => &self.answer,
        }
    }
}

#[cfg(test)]
mod tests;
