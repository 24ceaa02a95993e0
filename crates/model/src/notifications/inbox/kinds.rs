//! What kind of news an entry is, in words that give away no text, verdict or outcome.

use super::{InboxDetail, InboxReason, QuestionTurn, ThreadHandover, WatchEvent};

impl InboxDetail {
    /// Returns the words that follow the actor's name.
    pub fn kind(&self, reason: InboxReason) -> &'static str {
        match reason {
            InboxReason::ReviewRequested if self.nudged || self.reminder.is_some() => "is waiting for your review",
            InboxReason::ReviewRequested => "asked you for a review",
            InboxReason::Reply => self.kind_of_reply(),
            InboxReason::Verdict | InboxReason::GuestAnswered => "sent a review",
            InboxReason::Mentioned if self.look => "asked you to take a look",
            InboxReason::Mentioned if self.group.is_some() => "mentioned your group",
            InboxReason::Mentioned => "mentioned you",
            InboxReason::Declined => "declined to review",
            InboxReason::ReaderJoined => "became a reader",
            InboxReason::Conflict => "made a change that affects yours",
            InboxReason::Nudged if self.handed.is_some() => "handed this over to you",
            InboxReason::Nudged => "is waiting for your next step",
            InboxReason::FollowUp if self.reminder.is_some() => "reminds you of a follow-up",
            InboxReason::Recheck => "reminds you of a date",
            InboxReason::FollowUp => "gave you a follow-up",
            InboxReason::CommentTime => "took part in a review whose time for comments has passed",
            InboxReason::AccessAsked => "asked for access",
            InboxReason::AccessGiven => "gave you access",
            InboxReason::DesignChanged if self.dismissed && self.comments.is_some() => "dismissed a comment of yours",
            InboxReason::DesignChanged if self.dismissed => "dismissed your review",
            InboxReason::Watched | InboxReason::DesignChanged => match self.news {
                Some(WatchEvent::Sent) => "sent a revision",
                Some(WatchEvent::Reviewed) => "sent a review",
                Some(WatchEvent::Discussed) => self.kind_of_reply(),
                Some(WatchEvent::Reopened) => "reopened it",
                None if reason == InboxReason::Watched => "opened it",
                Some(WatchEvent::Merged | WatchEvent::Closed) | None => "made a decision",
            },
        }
    }

    fn kind_of_reply(&self) -> &'static str {
        match self.handed {
            Some(ThreadHandover::Assigned) => "asked for a follow-up",
            Some(ThreadHandover::Answered) => "answered a comment",
            Some(ThreadHandover::Reopened) => "asked for another answer",
            Some(ThreadHandover::Disagreed | ThreadHandover::DisagreementWithdrawn) => "commented",
            None if self.suggested => "suggested changes",
            None if self.answers.is_some() => "answered comments",
            None if self.question == Some(QuestionTurn::Asked) => "asked about the design",
            None if self.started || self.comments.is_some() => "commented",
            None => "replied",
        }
    }
}
