//! The inbox: whose turn it is, and why. Home and e-mails are made from its entries.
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
//! | a question about the accepted text | the design's owner and that version's authors | |
//! | somebody else replies to it, or it is resolved | after a reply, the person who asked | everyone who was asked |
//! | answers are sent, with a revision or without | everyone in those threads, with one entry each | those whose turn it was in those threads |
//! | a thread is assigned, marked as answered, or marked as unanswered | see `thread/turn.rs` | everyone else, in that thread |
//! | a thread is resolved or reopened, or a suggestion is decided | | the person who did it, in that thread |
//! | someone is asked to take a look | that person, as a mention | |
//! | they open it | | that person |
//! | an admin dismisses a review or a blocking comment | its writer | |
//! | a guest answers | the person who shared the revision | |
//! | an admin makes themselves a reader of a restricted design | its readers | |
//! | a member asks for access to a restricted design | its readers who are editors | |
//! | they are let in | that member | those readers, once nobody else asks |
//! | an accepted version conflicts with it, or reaches it during its review | the authors | |
//! | its last conflict is resolved in a draft, or a new revision without conflicts is sent | | the authors |
//! | someone nudges | those who have the next step (`next_step.rs`) | |
//! | a change to an accepted design is first sent, or merged | the design's owner, if they take no part in it | |
//! | the time for comments passes | the authors | |
//! | a merge | those who get a follow-up, and those whose comments were not sent yet | everyone |
//! | a follow-up's or a re-check's date approaches or passes | its person; the design's owner, or else the admins | |
//! | it is closed, or its design is archived or ended | everyone again, once that is undone | everyone |
//!
//! No one is e-mailed about their own actions. Users can mark a row of Home as done and undo that. Watchers see the proposal's latest event,
//! which does not make it their turn. Nor does a decision, of which its authors get a message.

mod decided;
mod kinds;
mod sentences;

pub use decided::Decided;
use serde::{Deserialize, Serialize};

use crate::review::Verdict;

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
    /// An accepted version conflicts with their proposal, or outdates its revision.
    Conflict,
    /// Someone sent or merged a change to a design that they own, or merged one on which they have unsent comments, or decided on theirs.
    DesignChanged,
    /// Someone reminded them of a proposal in which the next step is theirs.
    Nudged,
    /// They got a follow-up, or its date is near or has passed.
    FollowUp,
    /// The time for comments on their proposal has passed.
    CommentTime,
    /// A member asked for access to a restricted design that they read.
    AccessAsked,
    /// They asked for access to a restricted design, and got it.
    AccessGiven,
    /// The re-check date of a design that they own is near, or has passed.
    Recheck,
}

impl InboxReason {
    pub const ALL: [Self; 16] = [
        Self::ReviewRequested,
        Self::Reply,
        Self::Verdict,
        Self::Mentioned,
        Self::Declined,
        Self::Watched,
        Self::GuestAnswered,
        Self::ReaderJoined,
        Self::Conflict,
        Self::DesignChanged,
        Self::Nudged,
        Self::FollowUp,
        Self::CommentTime,
        Self::AccessAsked,
        Self::AccessGiven,
        Self::Recheck,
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
            Self::DesignChanged => "design_changed",
            Self::Nudged => "nudged",
            Self::FollowUp => "follow_up",
            Self::CommentTime => "comment_time",
            Self::AccessAsked => "access_asked",
            Self::AccessGiven => "access_given",
            Self::Recheck => "recheck",
        }
    }

    /// Returns the tab of the proposal's page that the entry links to.
    pub fn tab(self) -> &'static str {
        match self {
            Self::ReviewRequested
            | Self::Verdict
            | Self::Declined
            | Self::Watched
            | Self::GuestAnswered
            | Self::DesignChanged
            | Self::CommentTime
            | Self::Nudged => "review",
            Self::Reply | Self::Mentioned | Self::ReaderJoined | Self::FollowUp | Self::AccessAsked | Self::AccessGiven | Self::Recheck => {
                "read"
            }
            Self::Conflict => "write",
        }
    }

    /// Returns the event that watchers see when it becomes someone's turn for this reason.
    pub fn watch_event(self) -> Option<WatchEvent> {
        match self {
            Self::ReviewRequested => Some(WatchEvent::Sent),
            Self::Verdict => Some(WatchEvent::Reviewed),
            Self::Reply => Some(WatchEvent::Discussed),
            _ => None,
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

/// Why somebody is being reminded of a date.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Reminder {
    /// A review or a follow-up is due tomorrow, or a re-check in a week.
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
    /// Its starter disagrees, but lets the design go ahead.
    Disagreed,
    DisagreementWithdrawn,
}

/// What is left of an accepted version's arrival when no conflict is open: the proposal needs a new revision.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Arrival {
    /// It raised no conflict.
    Clean,
    Resolved,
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

/// What was just written in a question about the accepted text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuestionTurn {
    Asked,
    Answered,
}

/// The data that an entry's sentence needs besides its reason. Stored with the entry.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[expect(clippy::struct_excessive_bools, reason = "each is stored by name, and belongs to another reason")]
pub struct InboxDetail {
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub revision: Option<i32>,
    /// The accepted version that conflicts with the proposal.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub version: Option<i32>,
    /// Set if that version has no open conflict.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub arrival: Option<Arrival>,
    /// The number of the user's drafts that a merge left unsent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unsent: Option<usize>,
    /// The mentioned group, if the user was mentioned through a group.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
    /// The due date, as `2027-01-31`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub due: Option<String>,
    /// A short summary of the revision's architecture changes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub architecture: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reminder: Option<Reminder>,
    /// Whether someone reminded them with Nudge.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub nudged: bool,
    /// Whether a mention is a request to take a look.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub look: bool,
    /// The reviewer's reason for declining.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub declined: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub verdict: Option<Verdict>,
    /// The number of comments published together, with or without a verdict.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub comments: Option<usize>,
    /// The number of suggestions published with them.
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
    /// Never stored, but found when the entry is loaded, so that the entries of earlier releases have it too.
    #[serde(skip)]
    pub question: Option<QuestionTurn>,
    /// Set if the event is a handover rather than a reply.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub handed: Option<ThreadHandover>,
    /// Set if the event sent several answers at once: how many of them are in threads that the user started.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub answers: Option<usize>,
    /// Whether the thread is a suggestion.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub suggested: bool,
    /// The event that watchers see; `None` if nothing has happened since the proposal was opened.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub news: Option<WatchEvent>,
    /// Set in the entry that tells an author of a decision.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub decided: Option<Decided>,
    /// Whether the entry tells an approver that the design was built. No message is sent for that.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub built: bool,
    /// Whether a nudge says that a file's commits have become a draft.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub synced: bool,
    /// Whether an admin has dismissed the user's review or, with `comments`, so many of their blocking comments. `quote` has the reason.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub dismissed: bool,
    /// Whether a request for access stands for an invitation that could not let its person in.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub joined: bool,
}

#[cfg(test)]
mod tests;
