//! The inbox: whose turn it is, and why.
//!
//! | what happens in a proposal | whose turn it becomes | whose it is no longer |
//! |---|---|---|
//! | it begins to wait for somebody's review (the view `awaited`): a revision is sent, a verdict ends, somebody joins a group or becomes an owner | theirs | |
//! | it waits for them no longer: they or one of their group approved or requested changes, they declined, were excused, or cannot review any more | | theirs |
//! | a revision is sent | whoever its text names first, alone or as one of a group | everybody's who was told a verdict on the one before |
//! | a verdict, with what was kept for it | its authors': whoever opened it and whoever wrote in it; everybody's in the discussions that replies in it answer | its giver's, who was named; its authors' in the giver's comments and suggestions, for which it stands |
//! | a verdict is taken back or dismissed | | its authors' who were told of it |
//! | somebody who is asked declines | whoever's who asked them, or theirs who do it instead | |
//! | the day by which it is to be judged comes near, or has passed | everybody's again for whom it waits | |
//! | a discussion begins, changes are suggested | its authors' | |
//! | a comment, a summary or a reason that mentions somebody for the first time | theirs | |
//! | a reply | everybody's in that discussion, and whoever opened the proposal | whose reply it is, in that discussion |
//! | a discussion is assigned, answered, or not answered after all | whose it is then (`thread/turn.rs`) | everybody else's, in that discussion |
//! | a discussion is settled or reopened, a suggestion decided | | whoever does it, in that discussion |
//! | a merge | | everybody's |
//! | closed, or its design archived | everybody's again once that is undone | everybody's |
//!
//! Nobody gets mail of what they do themselves. An entry can be put away and brought back by hand. Whoever watches a proposal is told what
//! happened last in it, which makes it nobody's turn.

mod list;

pub use list::{InboxList, awaited};
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use super::account::Person;
use super::ids::InboxId;
use super::review::Verdict;
use super::sentence::{shortened, with_kept};

/// How much of a passage an entry repeats.
const QUOTE: usize = 60;

/// Why something is in somebody's inbox.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Reason {
    /// They were asked to review.
    ReviewRequested,
    /// Somebody replied in a thread of theirs, or started one, or suggested changes, in a proposal of theirs.
    Reply,
    /// Somebody gave a verdict on a proposal of theirs.
    Verdict,
    /// Somebody mentioned them, in a revision's text or in a comment.
    Mentioned,
    /// Somebody whom they asked declined to review.
    Declined,
    /// They watch the proposal.
    Watched,
}

impl Reason {
    /// Every reason.
    pub const ALL: [Self; 6] = [Self::ReviewRequested, Self::Reply, Self::Verdict, Self::Mentioned, Self::Declined, Self::Watched];

    /// The word in the database.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::ReviewRequested => "review_requested",
            Self::Reply => "reply",
            Self::Verdict => "verdict",
            Self::Mentioned => "mentioned",
            Self::Declined => "declined",
            Self::Watched => "watched",
        }
    }

    /// The part of a proposal's page where it is dealt with.
    pub fn tab(self) -> &'static str {
        match self {
            Self::ReviewRequested | Self::Verdict | Self::Declined | Self::Watched => "review",
            Self::Reply | Self::Mentioned => "read",
        }
    }

    /// What those who watch are told when somebody's turn comes for this reason.
    pub fn news(self) -> Option<News> {
        match self {
            Self::ReviewRequested => Some(News::Sent),
            Self::Verdict => Some(News::Reviewed),
            Self::Reply => Some(News::Discussed),
            Self::Mentioned | Self::Declined | Self::Watched => None,
        }
    }
}

impl std::str::FromStr for Reason {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        Self::ALL.into_iter().find(|reason| reason.as_str() == word).ok_or_else(|| format!("“{word}” is no reason to be in an inbox"))
    }
}

/// What happened last in a proposal that somebody watches.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum News {
    /// A revision was sent.
    Sent,
    /// Somebody gave a verdict.
    Reviewed,
    /// Somebody discussed it, or suggested changes.
    Discussed,
    /// It became the accepted text.
    Merged,
    /// It was given up.
    Closed,
    /// It was opened again.
    Reopened,
}

/// Why somebody is reminded that a revision waits for them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Reminder {
    /// The day by which they were asked is the next.
    Soon,
    /// It has passed.
    Passed,
}

/// How a discussion was handed on to somebody without a reply.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Handed {
    /// It was assigned to them.
    Assigned,
    /// It is answered; they began it.
    Answered,
    /// The answer does not do.
    Reopened,
}

/// Where somebody was mentioned, when it was neither in a revision nor in a comment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Within {
    /// A verdict's summary.
    Review,
    /// The reason for something in an open proposal.
    Reason,
    /// The reason for closing it.
    Closing,
    /// The reason for a design's new state.
    State,
}

/// What the sentence of an entry needs beyond its reason; stored with it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Detail {
    /// The revision it is about.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub revision: Option<i32>,
    /// The group that was mentioned, when they were as one of it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
    /// By when it is to be judged, as `2027-01-31`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub due: Option<String>,
    /// How much the revision changes the architecture, in a few words.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub architecture: Option<String>,
    /// They are reminded of that.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reminder: Option<Reminder>,
    /// Why somebody declined to review it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub declined: Option<String>,
    /// The verdict that was given.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub verdict: Option<Verdict>,
    /// How many comments came with the verdict, when some did.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub comments: Option<usize>,
    /// How many suggestions did.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub suggestions: Option<usize>,
    /// Where they were mentioned.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub within: Option<Within>,
    /// The passage the thread is on, or the words that mention them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub quote: Option<String>,
    /// The thread was started, not replied in.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub started: bool,
    /// The thread was handed on, not replied in.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub handed: Option<Handed>,
    /// The thread is a suggestion.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub suggested: bool,
    /// What whoever watches is told; none: nothing happened since it was opened.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub news: Option<News>,
}

impl Detail {
    /// Of a mention in these words.
    pub fn mention(within: Within, words: &str) -> Self {
        Self { within: Some(within), quote: Some(shortened(words, QUOTE)), ..Self::default() }
    }

    /// The sentence after the actor's name.
    pub fn sentence(&self, reason: Reason) -> String {
        let revision = self.revision.map_or_else(|| "it".into(), |number| format!("revision {number}"));
        let architecture = self.architecture.as_ref().map(|changes| format!(" (architecture: {changes})")).unwrap_or_default();
        match (reason, self.verdict) {
            (Reason::ReviewRequested, _) => match (&self.due, self.reminder) {
                (Some(due), Some(Reminder::Soon)) => format!("waits for your review of {revision}, due on {due}"),
                (Some(due), Some(Reminder::Passed)) => format!("waits for your review of {revision}, which was due on {due}"),
                (Some(due), None) => format!("asked you to review {revision} by {due}{architecture}"),
                (None, _) => format!("asked you to review {revision}{architecture}"),
            },
            (Reason::Declined, _) => {
                let reason = shortened(self.declined.as_deref().unwrap_or_default(), QUOTE);
                format!("declined to review {revision}, so somebody else must be asked: {reason}")
            }
            (Reason::Verdict, verdict) => {
                let act = match verdict {
                    Some(Verdict::Approve) => "approved",
                    Some(Verdict::RequestChanges) => "requested changes on",
                    _ => "reviewed",
                };
                let kept = with_kept(self.comments.unwrap_or_default(), self.suggestions.unwrap_or_default());
                format!("{act} {revision} {kept}").trim_end().to_owned()
            }
            (Reason::Mentioned, _) => self.mentioned("you"),
            (Reason::Reply, _) if self.suggested => "suggested changes".into(),
            (Reason::Reply, _) => {
                let act = match self.handed {
                    Some(Handed::Assigned) => "assigned the discussion",
                    Some(Handed::Answered) => "answered the discussion",
                    Some(Handed::Reopened) => "wants another answer",
                    None if self.started => "started a discussion",
                    None => "replied",
                };
                format!("{act} {}", self.place())
            }
            (Reason::Watched, _) => match self.news {
                None => "opened it".into(),
                Some(News::Sent) => format!("sent {revision}{architecture}"),
                Some(News::Reviewed) => self.sentence(Reason::Verdict),
                Some(News::Discussed) => self.sentence(Reason::Reply),
                Some(News::Merged) => format!("merged {revision}"),
                Some(News::Closed) => "closed it".into(),
                Some(News::Reopened) => "reopened it".into(),
            },
        }
    }
}

impl Detail {
    /// The sentence as others than the addressed read it: "Rita requested changes on revision 2".
    pub fn told(&self, reason: Reason, actor: &Person) -> String {
        let what = if reason == Reason::Mentioned { self.mentioned("them") } else { self.sentence(reason) };
        format!("{} {what}", actor.name)
    }

    /// That somebody was mentioned, or a group of theirs: in a summary, a reason, a revision, else in a discussion.
    fn mentioned(&self, who: &str) -> String {
        let who = self.group.as_ref().map_or_else(|| who.to_owned(), |group| format!("@{group}"));
        let words = self.quote.as_deref().unwrap_or_default();
        match (self.within, self.revision) {
            (Some(Within::Review), _) => format!("mentioned {who} in a review: “{words}”"),
            (Some(_), _) => format!("mentioned {who}: “{words}”"),
            (None, Some(revision)) => format!("mentioned {who} in revision {revision}"),
            (None, None) => format!("mentioned {who} {}", self.place()),
        }
    }

    /// What a discussion is about.
    fn place(&self) -> String {
        match self.quote.as_deref().filter(|quote| !quote.trim().is_empty()) {
            Some(quote) => format!("on “{}”", shortened(quote, QUOTE)),
            None => "on the whole proposal".into(),
        }
    }
}

/// One line of a list.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct InboxItem {
    /// For putting it away or bringing it back; none: that is up to others.
    pub id: Option<InboxId>,
    /// A finished sentence after the name: "asked you to review revision 2".
    pub what: String,
    /// Who did it.
    pub who: Person,
    /// `D-12` and its title.
    pub design: String,
    /// The design's title.
    pub title: String,
    /// The team's name.
    pub team: String,
    /// Where to go, as a link inside the application.
    pub link: String,
    /// When.
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_reason_makes_a_sentence_after_a_name() {
        let on = |verdict| Detail { revision: Some(2), verdict, ..Detail::default() };
        let quoting = |started| Detail { quote: Some("the  ledger\nis".into()), started, ..Detail::default() };
        let due = |reminder| Detail { due: Some("2027-01-31".into()), reminder, ..on(None) };
        let declined = Detail { declined: Some("On leave.".into()), ..on(None) };
        let architecture = Detail { architecture: Some("3 changes, 1 new finding".into()), ..on(None) };
        for (reason, detail, sentence) in [
            (Reason::ReviewRequested, on(None), "asked you to review revision 2"),
            (Reason::ReviewRequested, architecture, "asked you to review revision 2 (architecture: 3 changes, 1 new finding)"),
            (Reason::ReviewRequested, due(None), "asked you to review revision 2 by 2027-01-31"),
            (Reason::ReviewRequested, due(Some(Reminder::Soon)), "waits for your review of revision 2, due on 2027-01-31"),
            (Reason::ReviewRequested, due(Some(Reminder::Passed)), "waits for your review of revision 2, which was due on 2027-01-31"),
            (Reason::Declined, declined, "declined to review revision 2, so somebody else must be asked: On leave."),
            (Reason::Verdict, on(Some(Verdict::Approve)), "approved revision 2"),
            (Reason::Verdict, on(Some(Verdict::RequestChanges)), "requested changes on revision 2"),
            (Reason::Verdict, on(Some(Verdict::Comment)), "reviewed revision 2"),
            (Reason::Verdict, Detail { comments: Some(1), ..on(Some(Verdict::Approve)) }, "approved revision 2 with 1 comment"),
            (Reason::Verdict, Detail { comments: Some(3), ..on(Some(Verdict::Comment)) }, "reviewed revision 2 with 3 comments"),
            (Reason::Verdict, Detail { suggestions: Some(1), ..on(Some(Verdict::Approve)) }, "approved revision 2 with 1 suggestion"),
            (Reason::Mentioned, on(None), "mentioned you in revision 2"),
            (Reason::Mentioned, Detail { group: Some("security".into()), ..on(None) }, "mentioned @security in revision 2"),
            (Reason::Mentioned, quoting(false), "mentioned you on “the ledger is”"),
            (Reason::Reply, quoting(false), "replied on “the ledger is”"),
            (Reason::Reply, quoting(true), "started a discussion on “the ledger is”"),
            (Reason::Reply, Detail::default(), "replied on the whole proposal"),
            (Reason::Reply, Detail { handed: Some(Handed::Assigned), ..quoting(false) }, "assigned the discussion on “the ledger is”"),
            (Reason::Reply, Detail { handed: Some(Handed::Answered), ..quoting(false) }, "answered the discussion on “the ledger is”"),
            (Reason::Reply, Detail { handed: Some(Handed::Reopened), ..quoting(false) }, "wants another answer on “the ledger is”"),
            (Reason::Reply, Detail { suggested: true, ..Detail::default() }, "suggested changes"),
            (Reason::Watched, Detail::default(), "opened it"),
            (Reason::Watched, Detail { news: Some(News::Sent), ..on(None) }, "sent revision 2"),
            (Reason::Watched, Detail { news: Some(News::Reviewed), ..on(Some(Verdict::Approve)) }, "approved revision 2"),
            (Reason::Watched, Detail { news: Some(News::Discussed), ..quoting(false) }, "replied on “the ledger is”"),
            (Reason::Watched, Detail { news: Some(News::Merged), ..on(None) }, "merged revision 2"),
        ] {
            assert_eq!(detail.sentence(reason), sentence);
        }
    }

    #[test]
    fn a_stored_detail_holds_only_what_is_said() {
        let detail = Detail { revision: Some(2), ..Detail::default() };
        assert_eq!(serde_json::to_string(&detail).unwrap(), r#"{"revision":2}"#);
        assert_eq!(serde_json::from_str::<Detail>("{}").unwrap(), Detail::default());
    }

    #[test]
    fn reasons_are_read_back_from_their_words() {
        for reason in Reason::ALL {
            assert_eq!(reason.as_str().parse(), Ok(reason));
        }
    }
}
