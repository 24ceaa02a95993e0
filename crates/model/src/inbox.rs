//! The inbox: whose turn it is, and why.
//!
//! | event in a proposal | becomes the turn of | ends the turn of |
//! |---|---|---|
//! | it starts waiting for a review (the `awaited` view): a revision is sent, a verdict ends, someone joins a group or becomes an owner | that reviewer | |
//! | it stops waiting: they or a member of their group approved or requested changes, or they declined, were excused or can no longer review | | that reviewer |
//! | a revision is sent | people that its text mentions for the first time, directly or through a group | everyone notified of a verdict on the previous revision |
//! | a verdict is published with its drafts | the authors (opener and writers); everyone in the threads that it replies to | the reviewer, if mentioned; the authors in the reviewer's comments and suggestions, which the verdict's entry replaces |
//! | a verdict is withdrawn or dismissed | | the authors who were notified of it |
//! | a requested reviewer declines | the person who requested the review, or the substitute | |
//! | the due date approaches or passes | every awaited reviewer, again | |
//! | a thread is started, or changes are suggested | the authors | |
//! | a comment, summary or reason mentions someone for the first time | that person | |
//! | a reply | everyone in the thread, and the proposal's opener | the person who replied, in that thread |
//! | a thread is assigned, marked as answered, or marked as unanswered | see `thread/turn.rs` | everyone else, in that thread |
//! | a thread is resolved or reopened, or a suggestion is decided | | the person who did it, in that thread |
//! | a guest answers | the person who shared the revision | |
//! | an admin makes themselves a reader of a restricted design | its readers | |
//! | an accepted version conflicts with it | the authors | |
//! | its last conflict is resolved | | the authors |
//! | a merge | | everyone |
//! | it is closed, or its design is archived | everyone again, once that is undone | everyone |
//!
//! No one is e-mailed about their own actions. Users can mark an entry as done and restore it. Watchers see the proposal's latest event,
//! which does not make it their turn.

mod list;

pub use list::{InboxList, describe_awaited};
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use super::account::Person;
use super::ids::InboxId;
use super::review::Verdict;
use super::sentence::{describe_draft_counts, truncate_quote};

/// The maximum length of a quote in an entry, in characters.
const MAX_QUOTE_CHARS: usize = 60;

/// Why an entry is in a user's inbox.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum InboxReason {
    /// They were asked to review.
    ReviewRequested,
    /// Someone replied in their thread, or started a thread or suggested changes in their proposal.
    Reply,
    /// Someone reviewed their proposal.
    Verdict,
    /// Someone mentioned them in a revision's text or in a comment.
    Mentioned,
    /// A reviewer whom they requested declined.
    Declined,
    /// They watch the proposal.
    Watched,
    /// A guest answered their request to sign off.
    GuestAnswered,
    /// An admin made themselves a reader of a restricted design that they read.
    ReaderJoined,
    /// An accepted version conflicts with their proposal.
    Conflict,
}

impl InboxReason {
    pub const ALL: [Self; 9] = [
        Self::ReviewRequested,
        Self::Reply,
        Self::Verdict,
        Self::Mentioned,
        Self::Declined,
        Self::Watched,
        Self::GuestAnswered,
        Self::ReaderJoined,
        Self::Conflict,
    ];

    /// Returns the value used in the database.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::ReviewRequested => "review_requested",
            Self::Reply => "reply",
            Self::Verdict => "verdict",
            Self::Mentioned => "mentioned",
            Self::Declined => "declined",
            Self::Watched => "watched",
            Self::GuestAnswered => "guest_answered",
            Self::ReaderJoined => "reader_joined",
            Self::Conflict => "conflict",
        }
    }

    /// Returns the tab of the proposal's page that the entry links to.
    pub fn tab(self) -> &'static str {
        match self {
            Self::ReviewRequested | Self::Verdict | Self::Declined | Self::Watched | Self::GuestAnswered => "review",
            Self::Reply | Self::Mentioned | Self::ReaderJoined => "read",
            Self::Conflict => "write",
        }
    }

    /// Returns the event that watchers see when it becomes someone's turn for this reason.
    pub fn watch_event(self) -> Option<WatchEvent> {
        match self {
            Self::ReviewRequested => Some(WatchEvent::Sent),
            Self::Verdict => Some(WatchEvent::Reviewed),
            Self::Reply => Some(WatchEvent::Discussed),
            Self::Mentioned | Self::Declined | Self::Watched | Self::GuestAnswered | Self::ReaderJoined | Self::Conflict => None,
        }
    }
}

impl std::str::FromStr for InboxReason {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        Self::ALL.into_iter().find(|reason| reason.as_str() == word).ok_or_else(|| format!("“{word}” is not an inbox reason"))
    }
}

/// The latest event in a watched proposal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum WatchEvent {
    /// A revision was sent.
    Sent,
    Reviewed,
    /// Someone commented or suggested changes.
    Discussed,
    Merged,
    Closed,
    Reopened,
}

/// Why a reviewer is being reminded.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Reminder {
    /// The review is due tomorrow.
    Soon,
    /// The due date has passed.
    Passed,
}

/// How a thread became someone's turn without a reply.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ThreadHandover {
    /// It was assigned to them.
    Assigned,
    /// They started it, and it was marked as answered.
    Answered,
    /// The answer was not good enough.
    Reopened,
}

/// Where a mention was made, if not in a revision or a comment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MentionContext {
    /// A review's summary.
    Review,
    /// The reason for an action in an open proposal.
    Reason,
    /// The reason for closing a proposal.
    Closing,
    /// The reason for changing a design's state.
    State,
}

/// The data that an entry's sentence needs besides its reason. Stored with the entry.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct InboxDetail {
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub revision: Option<i32>,
    /// The accepted version that conflicts with the proposal.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub version: Option<i32>,
    /// The mentioned group, if the user was mentioned through a group.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
    /// The review's due date, as `2027-01-31`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub due: Option<String>,
    /// A short summary of the revision's architecture changes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub architecture: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reminder: Option<Reminder>,
    /// The reviewer's reason for declining.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub declined: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub verdict: Option<Verdict>,
    /// The number of comments published with the verdict, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub comments: Option<usize>,
    /// The number of suggestions published with the verdict, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub suggestions: Option<usize>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub within: Option<MentionContext>,
    /// The thread's passage, or the text of the mention.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub quote: Option<String>,
    /// Whether the event is a new thread rather than a reply.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub started: bool,
    /// Set if the event is a handover rather than a reply.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub handed: Option<ThreadHandover>,
    /// Whether the thread is a suggestion.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub suggested: bool,
    /// The event that watchers see; `None` if nothing has happened since the proposal was opened.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub news: Option<WatchEvent>,
}

impl InboxDetail {
    /// Returns the detail of a mention in `words`.
    pub fn mention(within: MentionContext, words: &str) -> Self {
        Self { within: Some(within), quote: Some(truncate_quote(words, MAX_QUOTE_CHARS)), ..Self::default() }
    }

    /// Returns the sentence that follows the actor's name.
    pub fn sentence(&self, reason: InboxReason) -> String {
        let revision = self.revision.map_or_else(|| "it".into(), |number| format!("revision {number}"));
        let architecture = self.architecture.as_ref().map(|changes| format!(" (architecture: {changes})")).unwrap_or_default();
        match (reason, self.verdict) {
            (InboxReason::ReviewRequested, _) => match (&self.due, self.reminder) {
                (Some(due), Some(Reminder::Soon)) => format!("is waiting for your review of {revision}, due on {due}"),
                (Some(due), Some(Reminder::Passed)) => format!("is waiting for your review of {revision}, which was due on {due}"),
                (Some(due), None) => format!("asked you to review {revision} by {due}{architecture}"),
                (None, _) => format!("asked you to review {revision}{architecture}"),
            },
            (InboxReason::Declined, _) => {
                let reason = truncate_quote(self.declined.as_deref().unwrap_or_default(), MAX_QUOTE_CHARS);
                format!("declined to review {revision}, so it needs another reviewer: “{reason}”")
            }
            (InboxReason::Conflict, _) => {
                format!("merged version {}, which conflicts with this proposal", self.version.unwrap_or_default())
            }
            (InboxReason::ReaderJoined, _) => "added themselves as a reader of this restricted design".into(),
            (InboxReason::Verdict | InboxReason::GuestAnswered, verdict) => {
                let action = match verdict {
                    Some(Verdict::Approve) => "approved",
                    Some(Verdict::RequestChanges) => "requested changes on",
                    _ => "reviewed",
                };
                let drafts = describe_draft_counts(self.comments.unwrap_or_default(), self.suggestions.unwrap_or_default());
                format!("{action} {revision} {drafts}").trim_end().to_owned()
            }
            (InboxReason::Mentioned, _) => self.describe_mention("you"),
            (InboxReason::Reply, _) if self.suggested => "suggested changes".into(),
            (InboxReason::Reply, _) => {
                let action = match self.handed {
                    Some(ThreadHandover::Assigned) => "assigned the discussion",
                    Some(ThreadHandover::Answered) => "answered the discussion",
                    Some(ThreadHandover::Reopened) => "asked for another answer",
                    None if self.started => "started a discussion",
                    None => "replied",
                };
                format!("{action} {}", self.describe_subject())
            }
            (InboxReason::Watched, _) => match self.news {
                None => "opened it".into(),
                Some(WatchEvent::Sent) => format!("sent {revision}{architecture}"),
                Some(WatchEvent::Reviewed) => self.sentence(InboxReason::Verdict),
                Some(WatchEvent::Discussed) => self.sentence(InboxReason::Reply),
                Some(WatchEvent::Merged) => format!("merged {revision}"),
                Some(WatchEvent::Closed) => "closed it".into(),
                Some(WatchEvent::Reopened) => "reopened it".into(),
            },
        }
    }
}

impl InboxDetail {
    /// Returns the sentence as people other than the recipient read it: "Rita requested changes on revision 2".
    pub fn third_person_sentence(&self, reason: InboxReason, actor: &Person, recipient: &Person) -> String {
        let what = if reason == InboxReason::Mentioned { self.describe_mention(&recipient.name) } else { self.sentence(reason) };
        format!("{} {what}", actor.name)
    }

    /// Describes a mention of a person or their group in a summary, a reason, a revision or a thread.
    fn describe_mention(&self, who: &str) -> String {
        let who = self.group.as_ref().map_or_else(|| who.to_owned(), |group| format!("@{group}"));
        let words = self.quote.as_deref().unwrap_or_default();
        match (self.within, self.revision) {
            (Some(MentionContext::Review), _) => format!("mentioned {who} in a review: “{words}”"),
            (Some(_), _) => format!("mentioned {who}: “{words}”"),
            (None, Some(revision)) => format!("mentioned {who} in revision {revision}"),
            (None, None) => format!("mentioned {who} {}", self.describe_subject()),
        }
    }

    /// Describes what a thread is about: "on “the ledger”".
    fn describe_subject(&self) -> String {
        match self.quote.as_deref().filter(|quote| !quote.trim().is_empty()) {
            Some(quote) => format!("on “{}”", truncate_quote(quote, MAX_QUOTE_CHARS)),
            None => "on the whole proposal".into(),
        }
    }
}

/// A row in an inbox list.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct InboxItem {
    /// The id for marking it as done or restoring it; `None` if the row depends on other people's actions.
    pub id: Option<InboxId>,
    /// The sentence that follows the name: "asked you to review revision 2".
    pub what: String,
    pub who: Person,
    /// `D-12` and its title.
    pub design: String,
    /// The design's title.
    pub title: String,
    /// The team's name.
    pub team: String,
    /// An in-app link.
    pub link: String,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
}

#[cfg(test)]
mod tests;
