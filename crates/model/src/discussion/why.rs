//! "Why?": the history of a passage. Ranges are UTF-16 offsets of the explained text.

pub mod lines;

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use super::thread::{Comment, Conclusion, Ending};
use crate::account::Person;
use crate::decision::CommentExcerpt;
use crate::ids::{ProposalId, ThreadId};
use crate::revision::ComparisonSide;

/// The text whose passages are explained.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ExplainedText {
    Accepted {
        team: String,
        number: i32,
        version: i32,
    },
    /// Its passages have the history of the version that it is based on.
    Proposed {
        proposal: ProposalId,
        side: ComparisonSide,
    },
}

/// A passage that has a history, as a line beside the text.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PassageMark {
    /// The editor and the reader know a passage by a thread's id, so it gets one that no thread has.
    pub id: ThreadId,
    /// Empty where the passage was deleted, and `None` for a comment on the whole text.
    pub place: Option<(u32, u32)>,
    /// In a live text, the place as relative positions in base64.
    pub positions: Option<(String, String)>,
    /// How the point ended that `words` are from, such as "Mira kept this".
    pub ending: Option<String>,
    /// The start of the unanswered question, or else of the newest reason. `None` if there are only open proposals.
    pub words: Option<String>,
    pub has_open_question: bool,
    /// The answer to a follow-up on these words, unless they were amended since. Only an unanswered question leads before it.
    pub answer: Option<CommentExcerpt>,
    /// Whether the explained proposal changes the passage.
    pub is_changed: bool,
    pub threads: Vec<ThreadId>,
    /// The other open proposals that change the passage.
    pub rivals: Vec<Rival>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Rival {
    /// The 2 in P-2.
    pub proposal: i32,
    pub title: String,
    /// The name of the person who opened it.
    pub by: String,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PassageHistory {
    pub mark: PassageMark,
    /// The line of the accepted text, from 1, and the Markdown of the sentence, row or line of code there.
    pub source: Option<(usize, String)>,
    /// Unanswered questions, then open proposals, then the rest, each newest first.
    pub entries: Vec<HistoryEntry>,
}

/// Something that happened to a passage.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct HistoryEntry {
    pub kind: EntryKind,
    /// Who opened the proposal, or wrote the first comment.
    pub by: Person,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// The version that its proposal became. `None` while that is open.
    pub version: Option<i32>,
    /// The 2 in P-2.
    pub proposal: i32,
    /// The proposal's title.
    pub title: String,
    /// Why the words were changed, as plain text. Empty for a thread.
    pub reason: String,
    /// The changed words among their neighbours. Empty for a thread.
    pub change: Vec<Piece>,
    /// Whether a later amendment changed the words that it is about.
    pub is_outdated: bool,
    pub thread: Option<EntryThread>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum EntryKind {
    /// Asked after the merge, and neither answered nor resolved.
    OpenQuestion,
    /// An open proposal changes the passage.
    Proposed,
    Amended,
    /// A point that was resolved before its proposal's merge, or by it.
    Settled,
    /// A point that was open at the merge, whose decision says what became of it.
    LeftOpen,
    /// Asked after the merge, and answered or resolved.
    Question,
}

impl EntryKind {
    /// Returns the value used in REST.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::OpenQuestion => "open_question",
            Self::Proposed => "proposed",
            Self::Amended => "amended",
            Self::Settled => "settled",
            Self::LeftOpen => "left_open",
            Self::Question => "question",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct EntryThread {
    pub id: ThreadId,
    /// The words that it was started on.
    pub quote: String,
    pub is_resolved: bool,
    /// How its passage changed until its own merge, if it did. Sanitised, with `<del>` and `<ins>`.
    pub change: Option<String>,
    /// Oldest first.
    pub comments: Vec<Comment>,
    /// Whether the passage is not the thread's own, but one that its answer carried.
    pub is_carried: bool,
    /// When a settled point was resolved.
    #[serde(with = "time::serde::rfc3339::option")]
    pub settled: Option<OffsetDateTime>,
    /// `None` for a question.
    pub ending: Option<EntryEnding>,
    /// What its follow-up was finished with, as plain text. The ending says the same.
    pub answer: Option<CommentExcerpt>,
}

impl EntryThread {
    /// Returns whether the merge left it as a follow-up, which may be done by now.
    pub fn is_follow_up(&self) -> bool {
        self.ending.as_ref().is_some_and(|ending| ending.kind == Ending::FollowUp)
    }
}

/// How a point ended for one passage, as plain text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EntryEnding {
    pub kind: Ending,
    /// "Mira kept this" or "Changed for Fay".
    pub label: String,
    /// The words that follow the label. They can be empty.
    pub words: String,
    /// What its starter said when they gave way.
    pub disagreement: Option<String>,
}

impl From<Conclusion> for EntryEnding {
    fn from(conclusion: Conclusion) -> Self {
        Self { kind: conclusion.ending, label: conclusion.label(), words: conclusion.words().into(), disagreement: conclusion.disagreement }
    }
}

/// Some words of a change, as plain text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Piece {
    Kept(String),
    Removed(String),
    Added(String),
}

/// Returns the words of a change as they read before it and after it.
pub fn before_and_after(change: &[Piece]) -> (String, String) {
    let (mut before, mut after) = (String::new(), String::new());
    for piece in change {
        if let Piece::Kept(words) | Piece::Removed(words) = piece {
            before.push_str(words);
        }
        if let Piece::Kept(words) | Piece::Added(words) = piece {
            after.push_str(words);
        }
    }
    let tidy = |words: String| words.split_whitespace().collect::<Vec<_>>().join(" ");
    (tidy(before), tidy(after))
}
