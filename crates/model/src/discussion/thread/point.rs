//! Points: the threads that go from a reviewer to the authors and back. Every thread but praise and notes is one.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use super::{Comment, Kind, Thread};
use crate::ids::AccountId;
use crate::suggestion::SuggestionState;

/// What a reply says of a point.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Outcome {
    /// An author has dealt with it.
    Done,
    /// An author declines it, with a reason.
    WontDo,
    /// The person who started it is not satisfied, which reopens it.
    NotYet,
    /// The person who started it disagrees, but lets the design go ahead. It is never a draft, and its thread is resolved.
    /// A withdrawn disagreement loses this outcome.
    Disagree,
    /// A meeting settled it. Anything that is left to do is the authors'.
    Agreed,
    /// A meeting accepted it as a risk.
    Risk,
    /// A meeting gave it to one person, with a date.
    FollowUp,
    /// A meeting left it for later.
    Parked,
}

impl Outcome {
    pub const ALL: [Self; 8] =
        [Self::Done, Self::WontDo, Self::NotYet, Self::Disagree, Self::Agreed, Self::Risk, Self::FollowUp, Self::Parked];

    /// Returns whether it is posted at once in a meeting, and is never a draft.
    pub fn is_from_meeting(self) -> bool {
        matches!(self, Self::Agreed | Self::Risk | Self::FollowUp | Self::Parked)
    }

    /// Returns the value used in the database and REST.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Done => "done",
            Self::WontDo => "wont_do",
            Self::NotYet => "not_yet",
            Self::Disagree => "disagree",
            Self::Agreed => "agreed",
            Self::Risk => "risk",
            Self::FollowUp => "follow_up",
            Self::Parked => "parked",
        }
    }

    /// Returns the label shown to users.
    pub fn label(self) -> &'static str {
        match self {
            Self::Done => "Done",
            Self::WontDo => "Won’t do",
            Self::NotYet => "Not yet",
            Self::Disagree => "Disagree, but go ahead",
            Self::Agreed => "Settled",
            Self::Risk => "Risk",
            Self::FollowUp => "Follow-up",
            Self::Parked => "Parked",
        }
    }

    /// Returns a reply with its outcome in words, for places that show only text: "Won’t do: too costly".
    pub fn with_body(self, body: &str) -> String {
        if body.is_empty() { self.label().into() } else { format!("{}: {body}", self.label()) }
    }
}

impl std::str::FromStr for Outcome {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        Self::ALL.into_iter().find(|outcome| outcome.as_str() == word).ok_or_else(|| format!("“{word}” is not an outcome"))
    }
}

/// Returns whether the authors' last word on a point is Won't do, or the rejection of its suggestion. `latest` is its newest outcome.
pub fn is_declined(latest: Option<Outcome>, suggestion: Option<SuggestionState>) -> bool {
    match latest {
        Some(Outcome::WontDo) => suggestion.is_none_or(|state| state == SuggestionState::Rejected),
        None | Some(Outcome::NotYet) => suggestion == Some(SuggestionState::Rejected),
        Some(_) => false,
    }
}

/// Who looks at the points, and in which round of the review.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Round {
    pub me: AccountId,
    /// When the newest revision was sent, or `None` unless the proposal is in review.
    pub sent: Option<OffsetDateTime>,
    pub is_author: bool,
}

/// Where a point stands for one person.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PointState {
    /// It is their draft.
    Unsent,
    ToAnswer,
    /// They started it, and since then it was answered, resolved by someone else, or followed by a new revision.
    ToCheck,
    /// Their answer, or another author's, is not sent yet.
    Drafted(Outcome),
    /// It is someone else's turn.
    Waiting,
    /// It is resolved, and needs nothing from them.
    Settled,
}

impl PointState {
    /// Returns whether it waits for this person.
    pub fn is_pending(self) -> bool {
        matches!(self, Self::ToAnswer | Self::ToCheck)
    }
}

impl Thread {
    pub fn is_point(&self) -> bool {
        self.kind.is_point()
    }

    pub fn is_note(&self) -> bool {
        self.kind == Kind::Note
    }

    /// Returns whether it is a note to the revision that is in review.
    pub fn is_current_note(&self, round: Round) -> bool {
        self.is_note() && self.comments.first().zip(round.sent).is_some_and(|(note, sent)| note.at >= sent)
    }

    /// Returns the caller's unsent answer, or else the newest that another author shares.
    pub fn drafted_answer(&self) -> Option<&Comment> {
        self.comments.iter().filter(|comment| comment.draft && comment.outcome.is_some()).max_by_key(|comment| comment.mine)
    }

    pub fn drafted_outcome(&self) -> Option<Outcome> {
        self.drafted_answer()?.outcome
    }

    /// Returns the comment in which its starter disagrees.
    pub fn disagreement(&self) -> Option<&Comment> {
        self.comments.iter().find(|comment| comment.outcome == Some(Outcome::Disagree))
    }

    /// Returns whether the caller started it, the authors have declined it, and the caller has neither disagreed nor drafted Not yet.
    pub fn may_disagree(&self) -> bool {
        let latest = self.comments.iter().filter(|comment| !comment.draft).filter_map(|comment| comment.outcome).next_back();
        let is_unanswered = self.disagreement().is_none() && self.drafted_outcome().is_none();
        self.is_started_by_caller() && is_unanswered && is_declined(latest, self.suggestion.as_ref().map(|suggestion| suggestion.state))
    }

    /// Returns the comment with a meeting's outcome, unless the point has been answered or checked since.
    pub fn meeting_outcome(&self) -> Option<&Comment> {
        let latest = self.comments.iter().rfind(|comment| !comment.draft && comment.outcome.is_some());
        latest.filter(|comment| comment.outcome.is_some_and(Outcome::is_from_meeting))
    }

    pub fn point_state(&self, Round { me, sent, .. }: Round) -> PointState {
        let checks = self.is_started_by_caller() && self.is_point() && sent.is_some();
        if let Some(outcome) = self.drafted_outcome() {
            return PointState::Drafted(outcome);
        }
        match &self.resolved {
            // An accepted suggestion is exactly what its starter asked for.
            Some(resolved) if checks && resolved.by.id != Some(me) && !self.is_accepted_suggestion() => PointState::ToCheck,
            Some(_) => PointState::Settled,
            None if self.draft => PointState::Unsent,
            None if checks && self.answered.is_some() && !self.is_open_suggestion() => PointState::ToCheck,
            None if self.yours && self.is_point() && !self.is_started_by_caller() => PointState::ToAnswer,
            // A new revision says nothing about a follow-up, and Satisfied would complete it.
            None if self.due.is_some() => PointState::Waiting,
            None if checks && !self.is_open_suggestion() && self.last_published() < sent => PointState::ToCheck,
            None => PointState::Waiting,
        }
    }

    /// Returns whether the caller started it, has to answer it, or has dealt with it in this round.
    pub fn is_point_for(&self, round: Round) -> bool {
        let in_round = |at: OffsetDateTime| round.sent.is_some_and(|sent| at > sent);
        let resolved = self.resolved.as_ref().is_some_and(|resolved| resolved.by.id == Some(round.me) && in_round(resolved.at));
        let answered = self.answered.as_ref().is_some_and(|by| by.id == Some(round.me)) && self.last_published().is_some_and(in_round);
        self.is_point()
            && (self.is_started_by_caller()
                || self.yours
                || resolved
                || answered
                || self.drafted_outcome().is_some()
                || (round.is_author && self.waits_for_reply()))
    }

    /// Returns whether somebody has replied to its starter without an outcome, as Discuss does, and the starter has not replied since.
    pub fn waits_for_reply(&self) -> bool {
        let last =
            self.comments.iter().rfind(|comment| !comment.draft).filter(|last| Some(last.by.id) != self.started_by().map(|by| by.id));
        self.is_point() && self.resolved.is_none() && self.answered.is_some() && last.is_some_and(|last| last.outcome.is_none())
    }

    /// Returns whether a meeting settled it or accepted it as a risk. It stays on the authors' list, but needs no answer.
    pub fn is_agreed(&self) -> bool {
        self.meeting_outcome().is_some_and(|comment| matches!(comment.outcome, Some(Outcome::Agreed | Outcome::Risk)))
    }

    /// Returns whether a meeting made it a risk or a follow-up, or parked it, so that the merge is to sort it.
    pub fn is_left_for_decision(&self) -> bool {
        self.due.is_some() || self.meeting_outcome().is_some_and(|comment| matches!(comment.outcome, Some(Outcome::Risk | Outcome::Parked)))
    }

    /// Returns whether "Approve and resolve my comments" would resolve it. An approval does not say that a Won't do satisfies.
    pub fn is_resolved_by_approval(&self) -> bool {
        self.is_covered_by_approval() && !self.is_left_for_decision() && !self.may_disagree()
    }

    /// Returns whether "Approve and resolve my comments" would resolve it or end its blocking. The authors have not seen a draft, so that stays.
    pub fn is_covered_by_approval(&self) -> bool {
        let is_open = self.resolved.is_none() && !self.is_open_suggestion();
        is_open && self.is_point() && self.is_started_by_caller() && !self.draft && self.drafted_outcome().is_none()
    }

    /// An open suggestion waits for a decision. A decided one that was reopened is a point like any other.
    pub fn is_open_suggestion(&self) -> bool {
        self.suggestion.as_ref().is_some_and(|suggestion| suggestion.state == SuggestionState::Open)
    }

    fn is_accepted_suggestion(&self) -> bool {
        self.suggestion.as_ref().is_some_and(|suggestion| suggestion.state == SuggestionState::Accepted)
    }

    fn last_published(&self) -> Option<OffsetDateTime> {
        self.comments.iter().filter(|comment| !comment.draft).map(|comment| comment.at).max()
    }
}

#[cfg(test)]
mod tests;
