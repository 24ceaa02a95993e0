//! The next step: who has to do what to bring an open proposal to its merge. The bar, the checks, Home and e-mails all take it from here.
//!
//! Several people can have a step at once, such as an author who answers one review while another is awaited. Each person is shown their
//! own step, and somebody without one the step that holds the proposal up most.

mod button;
mod facts;
mod reviews;
mod sentences;
mod turns;
mod waiting;

pub use button::MainAction;
pub use facts::{GivenVerdict, Obstacle, OpenPoints, STUCK_AFTER, StepFacts, Viewer};
use serde::{Deserialize, Serialize};
pub use turns::Turn;
pub use waiting::Byline;

/// What somebody has to do.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Step {
    ResolveConflicts,
    /// Send a draft, later edits, or a text that the accepted one has changed under.
    Send,
    Merge,
    /// Answer open points.
    Answer,
    /// Send the drafted answers.
    SendAnswers,
    /// Meet a request for changes that has no open points.
    Revise,
    /// Give a verdict, or renew a request for changes whose points are answered.
    Review,
    /// Check the answers to one's points.
    Check,
    /// An approval is missing, and nobody is asked for it.
    AskReviewer,
    /// Meet a requirement that no review will meet, such as the checklist.
    MeetChecks,
    /// Only the time for comments is missing.
    MergeLater,
}

/// The next step as one person reads it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct NextStep {
    pub step: Step,
    /// Whether that person has to take it.
    pub is_yours: bool,
    /// "Next: send revision 2", or "Waiting for Ada to send revision 2".
    pub sentence: String,
}

impl StepFacts {
    /// Returns the viewer's own step, or else the one that the proposal waits for most.
    pub fn next_step(&self) -> NextStep {
        let mut turns = self.turns();
        let own = turns.iter().position(|turn| turn.is_for(self.viewer));
        let (turn, is_yours) = (turns.swap_remove(own.unwrap_or(0)), own.is_some());
        NextStep { step: turn.step, is_yours, sentence: self.describe(&turn, is_yours) }
    }
}

#[cfg(test)]
mod tests;
