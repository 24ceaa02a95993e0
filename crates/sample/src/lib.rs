//! The sample team "Payments": ten designs, each with the script of what its people did over the last months.

use std::time::Duration;

use model::review::Verdict;
use model::thread::Kind;

mod designs;
pub mod templates;

/// A design of the sample team. Its number is its position in the list, from 1.
#[derive(Clone, Copy, Debug)]
pub struct SampleDesign {
    pub author: Who,
    /// How long before the loading it was created.
    pub age: Duration,
    /// Its first text, whose heading is its title.
    pub markdown: &'static str,
    /// What happened to it since, oldest first.
    pub scenes: &'static [Scene],
}

/// A member of the sample team.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Who {
    /// The person who loads the sample.
    Visitor,
    Mira,
    Jonas,
}

/// What one person did in one sitting.
#[derive(Clone, Copy, Debug)]
pub struct Scene {
    /// How long before the loading it began.
    pub age: Duration,
    pub by: Who,
    pub acts: &'static [Act],
}

/// One action on a design's newest proposal.
#[derive(Clone, Copy, Debug)]
pub enum Act {
    /// Opens a proposal to amend the accepted text.
    Propose {
        title: &'static str,
        why: &'static str,
    },
    /// Replaces passages, each of which occurs exactly once.
    Edit(&'static [(&'static str, &'static str)]),
    /// Sends the text for review.
    Send(&'static [Who]),
    Raise(Point),
    Reply(Point, &'static str),
    /// Answers with "Done", which the next [`Act::Send`] publishes.
    Answer(Point, &'static str),
    /// A Done that carries the changes that show one of these words.
    AnswerWith(Point, &'static str, &'static [&'static str]),
    /// Answers with "Won't do", which the next [`Act::Send`] publishes.
    Decline(Point, &'static str),
    /// "Disagree, but go ahead", with the sentence that the decision keeps.
    Disagree(Point, &'static str),
    Resolve(Point),
    Review(Verdict, &'static str),
    /// Leaves a summary in the Merge dialog, for whoever merges.
    PrepareMerge(&'static str),
    /// Merges with a summary, and says what becomes of the open points.
    Merge(&'static str, &'static [Kept]),
    Reject(&'static str),
    /// Retires the risk that a point became, with a reason.
    Retire(Point, &'static str),
    /// Stands alone in its scene, which is played after the successor's.
    Supersede {
        by: i32,
        reason: &'static str,
    },
}

/// A comment on a passage.
#[derive(Clone, Copy, Debug)]
pub struct Point {
    pub kind: Kind,
    /// The passage, which occurs exactly once in the text at that time.
    pub quote: &'static str,
    /// Its words, which no other point of the design has.
    pub comment: &'static str,
}

/// A point that outlives its merge.
#[derive(Clone, Copy, Debug)]
pub enum Kept {
    Risk(Point, &'static str),
    /// `days` counts from the merge.
    FollowUp {
        point: Point,
        task: &'static str,
        who: Who,
        days: u8,
    },
}

/// Returns the team's designs in the order of their numbers.
pub fn designs() -> &'static [SampleDesign] {
    &designs::ALL
}
