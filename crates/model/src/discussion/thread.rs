//! Threads: discussions anchored to text.

mod choice;
mod choices;
mod drafts;
mod ending;
#[cfg(test)]
pub(crate) mod examples;
mod place;
mod point;
mod turn;

pub use choice::{CarriedChange, ChangeChoice, ChangeName, EmptyAnswer, OfferedChange, Positions};
pub use choices::{Choices, KeptChoice};
pub use drafts::describe_drafts;
pub use ending::{Conclusion, Ending, PointFacts, Statement};
pub use place::{Blocks, PointDiff, ThreadPlace, points_to_compare, text_to_compare};
pub use point::{Outcome, PointState, Round, is_declined};
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;
pub use turn::TurnState;

use super::reaction::ReactionSummary;
use super::suggestion::Suggestion;
use crate::account::Person;
use crate::gate::Override;
use crate::ids::{CommentId, ProposalId, ThreadId};
use crate::revision::ComparisonSide;

/// The kind of a thread.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    /// Must be resolved before the merge.
    Blocking,
    Question,
    Suggestion,
    /// A minor point.
    Nit,
    Praise,
    /// The note that a revision was sent with. It is resolved from the start, and takes only replies.
    Note,
}

impl Kind {
    /// Every kind that a writer can choose, in the order of the picker.
    pub const ALL: [Self; 5] = [Self::Question, Self::Blocking, Self::Suggestion, Self::Nit, Self::Praise];

    /// Returns whether a thread of this kind asks for something.
    pub fn is_point(self) -> bool {
        !matches!(self, Self::Praise | Self::Note)
    }

    /// Returns the value used in the database and REST.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Blocking => "blocking",
            Self::Question => "question",
            Self::Suggestion => "suggestion",
            Self::Nit => "nit",
            Self::Praise => "praise",
            Self::Note => "note",
        }
    }
}

impl std::str::FromStr for Kind {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        Self::ALL
            .into_iter()
            .chain([Self::Note])
            .find(|kind| kind.as_str() == word)
            .ok_or_else(|| format!("“{word}” is not a kind of thread: choose blocking, question, suggestion, nit or praise"))
    }
}

/// What a new thread is attached to. `to` is exclusive.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum ThreadTarget {
    /// The whole proposal.
    Whole,
    /// A range of the live document from the editor, as base64-encoded Yjs relative positions.
    Live {
        /// Start, assoc 0.
        start: String,
        /// End, assoc -1.
        end: String,
    },
    /// A range of the text as rendered at `seq`, UTF-16 offsets.
    Offsets {
        /// The `seq` of the [`crate::proposal::RenderedText`] it was selected in.
        seq: i64,
        from: u32,
        to: u32,
    },
    /// A range of a revision or an accepted version, in UTF-16 offsets. The text may have been removed since.
    Frozen {
        /// [`Side::Revision`] or [`Side::Version`].
        side: ComparisonSide,
        from: u32,
        to: u32,
    },
}

/// A thread's current position.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Anchor {
    /// About the whole proposal.
    Whole,
    /// A range of the live text: UTF-16 offsets at the time of the request, and relative positions for the editor.
    At {
        from: u32,
        /// Exclusive.
        to: u32,
        /// Encoded relative position in base64, assoc 0.
        start: String,
        /// Encoded relative position in base64, assoc -1.
        end: String,
        /// Whether the text there differs from the quote.
        changed: bool,
    },
    /// Its text is gone or matches in several places. The thread stays open and is listed with its quote.
    Detached,
}

/// A thread and its comments.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Thread {
    pub id: ThreadId,
    /// Whether it is a draft in the caller's review, which no one else sees yet.
    pub draft: bool,
    pub kind: Kind,
    pub anchor: Anchor,
    /// The text that it was started on.
    pub quote: String,
    /// The revision that it was started on, if any.
    pub revision: Option<i32>,
    /// `None` while it is open.
    pub resolved: Option<Resolution>,
    /// Set if it is blocking, and an admin has taken it off the gate.
    pub dismissed: Option<Override>,
    /// Whether it is somebody else's blocking comment before the merge, which the caller can neither resolve nor mark differently.
    pub is_locked: bool,
    /// The person who answered it. Once its starter is satisfied, the person who had resolved it or decided its suggestion.
    pub answered: Option<Person>,
    pub assignee: Option<Person>,
    /// The date of a follow-up, such as `2027-01-31`.
    pub due: Option<String>,
    /// Whether it is the caller's turn.
    pub yours: bool,
    /// Set if the thread was created by suggesting an edit.
    pub suggestion: Option<Suggestion>,
    /// Oldest first. Empty only for a suggestion without comments.
    pub comments: Vec<Comment>,
    /// Set if its starter has finished a review since.
    pub in_review: Option<ReviewPart>,
    /// The name of the box, arrow, message or diagram that the quote is the source of.
    pub part: Option<String>,
}

/// What a thread is to a finished review.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum ReviewPart {
    /// The summary of a request for changes.
    Summary,
    Comment,
}

impl Thread {
    /// Compares all but the anchors, whose offsets change whenever somebody types above the passage.
    pub fn reads_like(&self, other: &Self) -> bool {
        let Self {
            id,
            draft,
            kind,
            anchor: _,
            quote,
            revision,
            resolved,
            dismissed,
            is_locked,
            answered,
            assignee,
            due,
            yours,
            suggestion,
            comments,
            in_review,
            part,
        } = self;
        (*id, *draft, *kind, *revision, *yours, *in_review)
            == (other.id, other.draft, other.kind, other.revision, other.yours, other.in_review)
            && (resolved, answered, assignee, due) == (&other.resolved, &other.answered, &other.assignee, &other.due)
            && (dismissed, is_locked) == (&other.dismissed, &other.is_locked)
            && (quote, part, suggestion, comments) == (&other.quote, &other.part, &other.suggestion, &other.comments)
    }

    /// Returns whether the page shows the whole thread ahead of the server, which may not know its id yet.
    pub fn is_provisional(&self) -> bool {
        self.comments.first().is_some_and(|first| first.is_provisional && first.id.0 == self.id.0)
    }

    /// Returns whether the caller made its suggestion or, failing that, wrote its first comment.
    pub fn is_started_by_caller(&self) -> bool {
        self.suggestion.as_ref().map_or_else(|| self.comments.first().is_some_and(|comment| comment.mine), |suggestion| suggestion.mine)
    }

    /// Returns the person who made its suggestion or, failing that, wrote its first comment.
    pub fn started_by(&self) -> Option<&Person> {
        self.suggestion.as_ref().map(|suggestion| &suggestion.by).or_else(|| self.comments.first().map(|comment| &comment.by))
    }
}

/// A thread for a reader who has no editor to place it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct LocatedThread {
    pub thread: Thread,
    /// Its first line in the live text, and the words that it covers there.
    pub place: Option<(usize, String)>,
    /// The heading above that place.
    pub section: Option<String>,
    /// The paragraph around it.
    pub paragraph: Option<String>,
}

/// Who resolved a thread and when.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Resolution {
    pub by: Person,
    #[serde(with = "time::serde::rfc3339")]
    #[cfg_attr(feature = "typescript", ts(as = "String"))]
    pub at: OffsetDateTime,
}

/// A comment in a thread.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent of each other")]
pub struct Comment {
    pub id: CommentId,
    /// Whether it is not sent yet. Only its writer sees it, unless it is shared.
    pub draft: bool,
    /// Whether it is an author's unsent answer, which the other authors see and can send.
    pub is_shared: bool,
    pub by: Person,
    /// Rendered and sanitised.
    pub html: String,
    /// The Markdown source, for editing.
    pub body: String,
    #[serde(with = "time::serde::rfc3339")]
    #[cfg_attr(feature = "typescript", ts(as = "String"))]
    pub at: OffsetDateTime,
    /// When it was last edited.
    #[serde(with = "time::serde::rfc3339::option")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<String>"))]
    pub edited: Option<OffsetDateTime>,
    /// Whether the caller wrote it, and so may edit it.
    pub mine: bool,
    /// What it says of the thread's point, if it answers or checks it. The body may then be empty.
    pub outcome: Option<Outcome>,
    /// In the order of [`super::reaction::Reaction::ALL`].
    pub reactions: Vec<ReactionSummary>,
    /// Whether the page shows it ahead of the server.
    #[serde(skip)]
    pub is_provisional: bool,
}

/// One version in a comment's edit history.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct CommentVersion {
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// Rendered and sanitised, with the changes from the previous version marked.
    pub html: String,
}

/// The input for starting a thread.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewThread {
    pub proposal: ProposalId,
    pub place: ThreadTarget,
    /// The selected text, as the thread's author sees it.
    pub quote: String,
    pub kind: Kind,
    /// The first comment, as Markdown.
    pub body: String,
    /// Whether to save it as a draft and publish it with the review.
    #[serde(default)]
    pub draft: bool,
}

/// Sorts threads: those about the whole proposal, then by position, then detached threads. Ties go to the older thread.
pub fn sort_threads(mut threads: Vec<Thread>) -> Vec<Thread> {
    threads.sort_by_key(|thread| {
        let place = match thread.anchor {
            Anchor::Whole => (0, 0),
            Anchor::At { from, .. } => (1, from),
            Anchor::Detached => (2, 0),
        };
        (place, thread.comments.first().map(|comment| comment.at), thread.id)
    });
    threads
}

/// Returns the UTF-16 range of `quote` in `text`, if it occurs exactly once.
pub fn find_unique_quote(text: &str, quote: &str) -> Option<(u32, u32)> {
    let first = quote.chars().next()?.len_utf8();
    let at = text.find(quote)?;
    // Overlapping matches are ambiguous too.
    if text[at + first..].contains(quote) {
        return None;
    }
    let units = |part: &str| u32::try_from(part.encode_utf16().count()).ok();
    let from = units(&text[..at])?;
    Some((from, from + units(quote)?))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn thread(number: u128, anchor: Anchor) -> Thread {
        let id = ThreadId(uuid::Uuid::from_u128(number));
        Thread {
            in_review: None,
            part: None,
            id,
            draft: false,
            kind: Kind::Nit,
            anchor,
            quote: String::new(),
            revision: None,
            resolved: None,
            dismissed: None,
            is_locked: false,
            answered: None,
            assignee: None,
            due: None,
            yours: false,
            suggestion: None,
            comments: vec![],
        }
    }

    fn at(from: u32) -> Anchor {
        Anchor::At { from, to: from + 1, start: String::new(), end: String::new(), changed: false }
    }

    #[test]
    fn threads_are_sorted_by_position_with_detached_ones_last() {
        let threads = [(1, Anchor::Detached), (2, at(9)), (3, Anchor::Whole), (4, at(2)), (5, at(9))];
        let ordered = sort_threads(threads.map(|(number, anchor)| thread(number, anchor)).into());
        assert_eq!(ordered.iter().map(|thread| thread.id.0.as_u128()).collect::<Vec<_>>(), [3, 4, 2, 5, 1]);
    }

    #[test]
    fn a_quote_is_found_only_if_it_occurs_once() {
        for (text, quote, expected) in [
            ("one two three", "two", Some((4, 7))),
            ("🙂 two", "two", Some((3, 6))),
            ("two two", "two", None),
            ("aaa", "aa", None),
            ("éé", "é", None),
            ("abc", "", None),
            ("abc", "x", None),
        ] {
            assert_eq!(find_unique_quote(text, quote), expected, "{quote} in {text}");
        }
    }
}
