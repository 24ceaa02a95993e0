//! Derives a point's ending from what people said. Who resolved its thread plays no part.

use time::OffsetDateTime;

use super::{Conclusion, Ending};
use crate::account::Person;
use crate::decision::Fate;
use crate::suggestion::SuggestionState;
use crate::thread::{Kind, Outcome};

/// A comment with an outcome, or a plain reply by somebody who answers for the text.
#[derive(Clone, Debug)]
pub struct Statement {
    pub by: Person,
    pub outcome: Option<Outcome>,
    pub words: String,
    pub at: OffsetDateTime,
}

/// What is known of a point. Comments written after its merge are left out, but the flags show the thread as it is now.
#[derive(Clone, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent of each other")]
pub struct PointFacts {
    pub kind: Kind,
    pub starter: Person,
    /// The start of the first comment.
    pub opening: String,
    /// Oldest first. The newest with each outcome, and the newest plain reply, are enough.
    pub statements: Vec<Statement>,
    /// The state of its suggestion, and who accepted or rejected that.
    pub suggestion: Option<(SuggestionState, Person)>,
    /// The admin who dismissed it, and their reason.
    pub overruled: Option<(Person, String)>,
    /// When its starter last approved.
    pub approved: Option<OffsetDateTime>,
    /// What the merge did with it. `None` before the merge.
    pub merged_as: Option<Fate>,
    /// Whether it is the summary of a request for changes, for which the vote speaks.
    pub is_summary: bool,
    /// Whether it has a follow-up's date.
    pub is_due: bool,
    /// Whether it is its starter's turn to check an answer.
    pub is_answered: bool,
    pub is_resolved: bool,
}

/// An ending, and who said which words for it.
type Ended<'a> = (Ending, &'a Person, &'a str);

impl Statement {
    fn ends_as(&self, ending: Ending) -> Ended<'_> {
        (ending, &self.by, &self.words)
    }
}

impl PointFacts {
    pub fn conclude(&self) -> Conclusion {
        let disagreement = self.newest(|outcome| outcome == Some(Outcome::Disagree));
        let (ending, by, answer) = self.left_open().or_else(|| self.objection(disagreement)).unwrap_or_else(|| self.answer_or_open());
        let fate = match ending {
            Ending::FollowUp => Fate::FollowUp,
            // A suggestion that nobody took up names no danger.
            Ending::Open if self.kind == Kind::Suggestion && !self.is_asked_again() => Fate::Dropped,
            Ending::Open | Ending::Risk => Fate::Risk,
            _ => Fate::Dropped,
        };
        let is_doubted = matches!(ending, Ending::Done | Ending::Declined) && self.can_be_open() && !self.stands(self.labelled_answer());
        Conclusion {
            ending,
            starter: self.starter.clone(),
            by: by.clone(),
            opening: self.opening.clone(),
            answer: answer.to_owned(),
            disagreement: disagreement.map(|statement| statement.words.clone()),
            is_changed: None,
            fate,
            needs_choice: ending == Ending::Open || is_doubted,
            was_in_meeting: self.meeting().is_some(),
        }
    }

    /// Returns what the latest meeting concluded. A point is no longer settled once its starter has said "Not yet".
    fn meeting(&self) -> Option<&Statement> {
        let meeting = self.newest(|outcome| outcome.is_some_and(Outcome::is_from_meeting))?;
        let latest = self.newest(|outcome| outcome.is_some_and(|outcome| outcome == Outcome::NotYet || outcome.is_from_meeting()))?;
        (meeting.outcome != Some(Outcome::Agreed) || latest.outcome != Some(Outcome::NotYet)).then_some(meeting)
    }

    /// Returns the risk or the follow-up that a meeting or the merge chose.
    fn left_open(&self) -> Option<Ended<'_>> {
        let meeting = self.meeting();
        let (ending, outcome) = match (self.merged_as, meeting.and_then(|meeting| meeting.outcome)) {
            (Some(Fate::Risk), _) | (None, Some(Outcome::Risk)) => (Ending::Risk, Outcome::Risk),
            (Some(Fate::Dropped), _) | (None, Some(Outcome::Agreed)) => return None,
            (None, _) if !self.is_due || self.is_resolved => return None,
            (Some(Fate::FollowUp) | None, _) => (Ending::FollowUp, Outcome::FollowUp),
        };
        let said = meeting.filter(|meeting| meeting.outcome == Some(outcome));
        Some(said.map_or((ending, &self.starter, ""), |said| said.ends_as(ending)))
    }

    /// Returns the ending of an objection in spite of which the text goes ahead.
    fn objection<'a>(&'a self, disagreement: Option<&'a Statement>) -> Option<Ended<'a>> {
        let Some(disagreement) = disagreement else {
            return self.overruled.as_ref().map(|(admin, reason)| (Ending::Overruled, admin, reason.as_str()));
        };
        Some(match self.answer() {
            Some((Ending::Declined, by, words)) => (Ending::Disagreed, by, words),
            _ => disagreement.ends_as(Ending::Disagreed),
        })
    }

    fn answer_or_open(&self) -> Ended<'_> {
        let answer = self.answer();
        let is_waiting = match answer {
            None => true,
            Some((Ending::Answered, ..)) => self.is_asked_again() || !self.stands(self.reply()),
            Some(_) => self.is_asked_again(),
        };
        if is_waiting && self.can_be_open() {
            let doubt = self.newest(|outcome| outcome.is_some()).filter(|_| self.is_asked_again());
            return doubt.map_or((Ending::Open, &self.starter, ""), |doubt| doubt.ends_as(Ending::Open));
        }
        answer.unwrap_or((Ending::Settled, &self.starter, ""))
    }

    /// Returns the last answer, whatever its starter thought of it.
    fn answer(&self) -> Option<Ended<'_>> {
        let labelled = self.labelled_answer();
        match (&self.suggestion, labelled.and_then(|answer| answer.outcome)) {
            (Some((SuggestionState::Accepted, by)), _) => Some((Ending::Changed, by, "")),
            (Some((SuggestionState::Rejected, by)), outcome) if outcome.is_none() || self.latest_outcome() == Some(Outcome::NotYet) => {
                let reason = self.newest(|outcome| matches!(outcome, None | Some(Outcome::WontDo)));
                Some(reason.map_or((Ending::Declined, by, ""), |reason| reason.ends_as(Ending::Declined)))
            }
            // A suggestion that was made by hand no longer fits, so somebody may have rejected or withdrawn it to tidy up.
            (_, Some(Outcome::Done)) => Some(labelled?.ends_as(Ending::Done)),
            (Some((SuggestionState::Withdrawn, _)), _) => Some((Ending::Withdrawn, &self.starter, "")),
            (_, Some(Outcome::WontDo)) => Some(labelled?.ends_as(Ending::Declined)),
            (_, Some(_)) => Some(labelled?.ends_as(Ending::Agreed)),
            (_, None) => Some(self.reply()?.ends_as(Ending::Answered)),
        }
    }

    /// Returns whether its starter said "Not yet" or a meeting put it off, and no outcome or decision on its suggestion has followed.
    fn is_asked_again(&self) -> bool {
        // "Not yet" reopens a suggestion unless that was accepted.
        let is_decided = self.suggestion.as_ref().is_some_and(|(state, _)| match state {
            SuggestionState::Open => false,
            SuggestionState::Accepted => self.is_answered,
            SuggestionState::Rejected | SuggestionState::Withdrawn => true,
        });
        matches!(self.latest_outcome(), Some(Outcome::NotYet | Outcome::Parked)) && !is_decided
    }

    /// Returns false if the starter has passed the turn back after this answer, and has not approved since it was given.
    fn stands(&self, answer: Option<&Statement>) -> bool {
        self.is_answered || answer.is_none_or(|answer| self.approved.is_some_and(|approved| approved >= answer.at))
    }

    fn can_be_open(&self) -> bool {
        self.merged_as.is_none() && !self.is_resolved && !self.is_summary && self.kind != Kind::Nit
    }

    fn labelled_answer(&self) -> Option<&Statement> {
        self.newest(|outcome| matches!(outcome, Some(Outcome::Done | Outcome::WontDo | Outcome::Agreed)))
    }

    fn reply(&self) -> Option<&Statement> {
        self.newest(|outcome| outcome.is_none())
    }

    fn latest_outcome(&self) -> Option<Outcome> {
        self.newest(|outcome| outcome.is_some())?.outcome
    }

    fn newest(&self, matches: fn(Option<Outcome>) -> bool) -> Option<&Statement> {
        self.statements.iter().rfind(|statement| matches(statement.outcome))
    }
}
