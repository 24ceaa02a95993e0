//! The sample team "Payments": six designs in different states and a review in progress, so that a newcomer can try the whole workflow.

use model::decision::Fate;
use model::thread::Kind;

mod designs;
pub mod templates;

/// A design of the sample team. Its number is its position in the list, from 1.
#[derive(Clone, Copy, Debug)]
pub struct SampleDesign {
    pub title: &'static str,
    /// The reason given in its first proposal.
    pub why: &'static str,
    /// The text of its first revision, or of its draft.
    pub markdown: &'static str,
    /// A second text: the next revision of a review in progress, or the change proposed to an accepted design.
    pub revised: Option<&'static str>,
    pub stage: SampleStage,
    /// Threads on its newest text.
    pub threads: &'static [SampleThread],
}

/// How far a sample design has progressed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SampleStage {
    /// Being written; never sent for review.
    Draft,
    /// Revision 1 is `markdown` and got a request for changes; revision 2 is `revised` and waits for a review.
    InReview {
        /// What the reviewer of revision 1 said.
        summary: &'static str,
        /// What the reviewer raised on revision 1, each with the answer that was sent with revision 2.
        points: &'static [SamplePoint],
        /// The note that revision 2 was sent with.
        note: &'static str,
        /// The heading paths that the person who loads the sample is asked to read.
        sections: &'static [&'static [&'static str]],
    },
    /// Its revision is approved and ready to merge.
    Approved {
        /// What the approving reviewer said.
        summary: &'static str,
    },
    /// Merged.
    Accepted {
        /// What the approving reviewer said.
        summary: &'static str,
        /// What was decided, and why.
        decision: &'static str,
        /// The points that were still open at the merge.
        left_open: &'static [SampleOutcome],
    },
    /// Merged, with an open proposal that would make `revised` its text.
    ChangeProposed {
        /// What the approving reviewer said about the accepted text.
        summary: &'static str,
        /// What was decided, and why.
        decision: &'static str,
        /// The open proposal's title.
        title: &'static str,
        /// Why it is proposed.
        why: &'static str,
    },
    /// Its proposal is closed as rejected.
    Rejected { reason: &'static str },
}

/// A thread on a passage.
#[derive(Clone, Copy, Debug)]
pub struct SampleThread {
    pub kind: Kind,
    /// The passage, which occurs exactly once in the newest text.
    pub quote: &'static str,
    /// The comments, alternating between the reviewer, who starts, and the author.
    pub comments: &'static [&'static str],
    pub resolved: bool,
}

/// A point on revision 1 that revision 2 meets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SamplePoint {
    pub kind: Kind,
    /// The passage, which occurs exactly once in revision 1.
    pub quote: &'static str,
    pub comment: &'static str,
    pub answer: &'static str,
}

/// A reviewer's question that the merge keeps as a risk, or gives as a follow-up to the person who loads the sample.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SampleOutcome {
    /// The passage, which occurs exactly once in the text.
    pub quote: &'static str,
    pub comment: &'static str,
    pub fate: Fate,
    /// The risk or the task, as the decision states it.
    pub words: &'static str,
}

impl SampleDesign {
    /// Returns the text that its threads are on.
    pub fn newest(&self) -> &'static str {
        self.revised.unwrap_or(self.markdown)
    }
}

/// Returns the team's designs in the order of their numbers.
pub fn designs() -> &'static [SampleDesign] {
    &designs::ALL
}
