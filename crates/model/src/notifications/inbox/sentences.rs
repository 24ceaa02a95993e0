//! The sentence of each inbox entry.

use super::{Arrival, InboxDetail, InboxReason, MentionContext, QuestionTurn, Reminder, ThreadHandover, WatchEvent};
use crate::account::Person;
use crate::review::Verdict;
use crate::sentence::{describe_draft_counts, say_stored_date, truncate_quote};

/// The maximum length of a quote in an entry, in characters.
const MAX_QUOTE_CHARS: usize = 60;

impl InboxDetail {
    /// Returns the detail of a mention in `words`.
    pub fn mention(within: MentionContext, words: &str) -> Self {
        Self { within: Some(within), quote: Some(truncate_quote(words, MAX_QUOTE_CHARS)), ..Self::default() }
    }

    /// Returns the sentence that follows the actor's name.
    pub fn sentence(&self, reason: InboxReason) -> String {
        let revision = self.revision.map_or_else(|| "it".into(), |number| format!("revision {number}"));
        let architecture = self.architecture.as_ref().map_or_default(|changes| format!(" (architecture: {changes})"));
        match (reason, self.verdict) {
            (InboxReason::ReviewRequested, _) if self.nudged => format!("nudged you to review {revision}"),
            (InboxReason::Nudged, _) if self.handed.is_some() => "handed this over to you".into(),
            (InboxReason::Nudged, _) if self.synced => "made a draft from commits in git, which waits to be sent for review".into(),
            (InboxReason::Nudged, _) => format!("is waiting for the next step on {revision}"),
            (InboxReason::DesignChanged, _) => self.describe_change(&revision),
            (InboxReason::FollowUp, _) => self.describe_follow_up(),
            (InboxReason::Recheck, _) => format!("asks whether this design still holds. Its re-check {}", self.describe_date()),
            (InboxReason::ReviewRequested, _) => {
                let answered = self.answers.filter(|count| *count > 0).map_or_default(|count| describe_answers(count, "your") + " and ");
                match (self.due.as_deref().map(say_stored_date), self.reminder) {
                    (Some(due), Some(Reminder::Soon)) => format!("is waiting for your review of {revision}, due on {due}"),
                    (Some(due), Some(Reminder::Passed)) => format!("is waiting for your review of {revision}, which was due on {due}"),
                    (Some(due), None) => format!("{answered}asked you to review {revision} by {due}{architecture}"),
                    (None, _) => format!("{answered}asked you to review {revision}{architecture}"),
                }
            }
            (InboxReason::Declined, _) => {
                let reason = truncate_quote(self.declined.as_deref().unwrap_or_default(), MAX_QUOTE_CHARS);
                format!("declined to review {revision}, so it needs another reviewer: “{reason}”")
            }
            (InboxReason::Conflict, _) => self.describe_arrival(),
            (InboxReason::CommentTime, verdict) => {
                format!("{} {revision}, and the time for comments has passed", verdict.map_or("sent", Verdict::past_tense))
            }
            (InboxReason::ReaderJoined, _) if self.handed.is_some() => "became a reader of this restricted design as a successor".into(),
            (InboxReason::ReaderJoined, _) => "added themselves as a reader of this restricted design".into(),
            (InboxReason::AccessAsked, _) if self.joined => "joined by another link, so you still have to let them in".into(),
            (InboxReason::AccessAsked, _) => "asked for access to this restricted design".into(),
            (InboxReason::AccessGiven, _) => "gave you access to this restricted design".into(),
            (InboxReason::Verdict | InboxReason::GuestAnswered, verdict) => {
                let action = verdict.unwrap_or(Verdict::Comment).past_tense();
                let drafts = describe_draft_counts(self.comments.unwrap_or_default(), self.suggestions.unwrap_or_default());
                format!("{action} {revision} {drafts}").trim_end().to_owned()
            }
            (InboxReason::Mentioned, _) if self.look => "asked you to take a look".into(),
            (InboxReason::Mentioned, _) => self.describe_mention("you"),
            (InboxReason::Reply, _) => self.describe_reply(),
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

    fn describe_change(&self, revision: &str) -> String {
        if self.dismissed {
            let what = match self.comments {
                None => format!("review of {revision}"),
                Some(1) => "blocking comment".into(),
                Some(count) => format!("{count} blocking comments"),
            };
            return format!("dismissed your {what}: “{}”", truncate_quote(self.quote.as_deref().unwrap_or_default(), MAX_QUOTE_CHARS));
        }
        if self.built {
            return "marked this design as built as approved".into();
        }
        if let Some(decided) = self.decided {
            return decided.sentence(revision);
        }
        match self.unsent {
            Some(1) => format!("merged {revision} before you sent your comment"),
            Some(count) => format!("merged {revision} before you sent your {count} comments"),
            None if self.news == Some(WatchEvent::Merged) => "merged a change to your design".into(),
            None => "sent a change to your design for review".into(),
        }
    }

    fn describe_arrival(&self) -> String {
        let version = self.version.unwrap_or_default();
        match self.arrival {
            None => format!("merged amendment v{version}, which conflicts with this proposal"),
            Some(Arrival::Clean) => format!("merged amendment v{version}, which is now part of this proposal"),
            Some(Arrival::Resolved) => format!("resolved the last conflict with amendment v{version}"),
        }
    }

    fn describe_reply(&self) -> String {
        if let Some((comments, suggestions)) = self.comments.zip(self.suggestions) {
            return format!("responded {}", describe_draft_counts(comments, suggestions));
        }
        if self.suggested {
            return "suggested changes".into();
        }
        if let Some(count) = self.answers {
            return describe_answers(count, "your");
        }
        if let Some(turn) = self.question.filter(|_| self.handed.is_none()) {
            let action = if turn == QuestionTurn::Asked { "asked" } else { "answered the question" };
            return match self.quote.as_deref().filter(|quote| !quote.trim().is_empty()) {
                Some(quote) => format!("{action} about “{}”", truncate_quote(quote, MAX_QUOTE_CHARS)),
                None => format!("{action} about the design"),
            };
        }
        let action = match self.handed {
            Some(ThreadHandover::Assigned) => "asked for a follow-up",
            Some(ThreadHandover::Answered) => "answered the comment",
            Some(ThreadHandover::Reopened) => "asked for another answer",
            Some(ThreadHandover::Disagreed) => "chose to disagree but go ahead",
            Some(ThreadHandover::DisagreementWithdrawn) => "withdrew a disagreement",
            None if self.started => "commented",
            None => "replied",
        };
        format!("{action} {}", self.describe_subject())
    }

    /// Returns the sentence as people other than the recipient read it: "Rita requested changes on revision 2".
    pub fn third_person_sentence(&self, reason: InboxReason, actor: &Person, recipient: &Person) -> String {
        let what = match (reason, self.answers) {
            (InboxReason::Mentioned, _) => self.describe_mention(&recipient.name),
            (InboxReason::Reply, Some(count)) => describe_answers(count, &format!("{}’s", recipient.name)),
            _ => self.sentence(reason),
        };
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

    fn describe_follow_up(&self) -> String {
        let words = truncate_quote(self.quote.as_deref().unwrap_or_default(), MAX_QUOTE_CHARS);
        if self.reminder.is_some() {
            return format!("reminds you of a follow-up that {}: “{words}”", self.describe_date());
        }
        let due = self.due.as_deref().map_or_default(|due| format!(", due on {}", say_stored_date(due)));
        format!("gave you a follow-up{due}: “{words}”")
    }

    /// Returns "is due on 31 January 2027", or "was due" once that has passed.
    fn describe_date(&self) -> String {
        let verb = if self.reminder == Some(Reminder::Passed) { "was" } else { "is" };
        format!("{verb} due on {}", say_stored_date(self.due.as_deref().unwrap_or_default()))
    }

    /// Describes what a thread is about: "on “the ledger”".
    fn describe_subject(&self) -> String {
        match self.quote.as_deref().filter(|quote| !quote.trim().is_empty()) {
            Some(quote) => format!("on “{}”", truncate_quote(quote, MAX_QUOTE_CHARS)),
            None => "on the whole text".into(),
        }
    }
}

fn describe_answers(count: usize, whose: &str) -> String {
    match count {
        0 => "answered comments of the review".into(),
        1 => format!("answered one of {whose} comments"),
        _ => format!("answered {count} of {whose} comments"),
    }
}
