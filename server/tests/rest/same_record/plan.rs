//! Generated reviews, and what their records must say.

use rand::RngExt;
use rand::rngs::StdRng;
use rand::seq::SliceRandom;

use super::door::Who;

/// The date of each follow-up.
pub const DUE: &str = "2099-01-31";

/// What happens to one point.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Story {
    Fixed,
    BlockingAndFixed,
    DoneWithoutChange,
    Declined,
    DeclinedOnThePage,
    Disagreed,
    Replied,
    Nit,
    Accepted,
    MadeByHand,
    Rejected,
    Ignored,
    Unanswered,
    NotYet,
    Dismissed,
    ChosenRisk,
    FollowUp,
}

impl Story {
    const ALL: [Self; 17] = [
        Self::Fixed,
        Self::BlockingAndFixed,
        Self::DoneWithoutChange,
        Self::Declined,
        Self::DeclinedOnThePage,
        Self::Disagreed,
        Self::Replied,
        Self::Nit,
        Self::Accepted,
        Self::MadeByHand,
        Self::Rejected,
        Self::Ignored,
        Self::Unanswered,
        Self::NotYet,
        Self::Dismissed,
        Self::ChosenRisk,
        Self::FollowUp,
    ];

    pub fn is_suggestion(self) -> bool {
        matches!(self, Self::Accepted | Self::MadeByHand | Self::Rejected | Self::Ignored)
    }

    /// Returns whether the Merge dialog has to ask about it.
    pub fn needs_choice(self) -> bool {
        matches!(self, Self::Ignored | Self::Unanswered | Self::NotYet | Self::FollowUp)
    }

    /// Returns how "Why?" begins, if it marks the point.
    fn ending(self, starter: &str) -> Option<String> {
        Some(match self {
            Self::Fixed | Self::BlockingAndFixed | Self::MadeByHand => format!("Changed for {starter}"),
            Self::DoneWithoutChange => "mira answered Done, and kept these words".into(),
            Self::Declined | Self::DeclinedOnThePage | Self::Rejected => "mira kept this".into(),
            Self::Disagreed => format!("{starter} disagreed. mira kept this"),
            Self::Replied => format!("mira answered {starter}"),
            Self::Dismissed => format!("di overruled {starter}"),
            Self::Unanswered | Self::NotYet | Self::ChosenRisk => "Accepted as a risk".into(),
            Self::FollowUp => "Left as a follow-up".into(),
            Self::Nit | Self::Accepted | Self::Ignored => return None,
        })
    }
}

/// What Jonas says of the whole text. Fay always approves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stance {
    RequestsChanges,
    WithdrawsRequest,
    /// He requests changes, and an admin overrides that.
    IsOverridden,
    WithdrawsApproval,
    ApprovesAndDisagrees,
    Silent,
}

#[derive(Debug)]
pub struct Plan {
    /// Each on a sentence of its own, with its starter.
    pub points: Vec<(Story, Who)>,
    /// One for each revision.
    pub stances: [Stance; 2],
}

impl Plan {
    /// Every review has each story, and some twice. Four seeds in a row have all pairs of stances.
    pub fn new(seed: u64, random: &mut StdRng) -> Self {
        let mut stories: Vec<Story> = Story::ALL.into_iter().chain(Story::ALL.into_iter().filter(|_| random.random_bool(0.2))).collect();
        stories.shuffle(random);
        // On the pages, Fay's approval resolves her comments, which says that they need nothing more.
        let stays_open = |story: Story| story.needs_choice() || matches!(story, Story::Dismissed | Story::ChosenRisk);
        let starter = |story| (story, if stays_open(story) || random.random() { Who::Jonas } else { Who::Fay });
        let stances = [
            [Stance::RequestsChanges, Stance::ApprovesAndDisagrees],
            [Stance::WithdrawsRequest, Stance::WithdrawsApproval],
            [Stance::RequestsChanges, Stance::IsOverridden],
            [Stance::WithdrawsRequest, Stance::Silent],
        ];
        Self { points: stories.into_iter().map(starter).collect(), stances: stances[usize::try_from(seed % 4).unwrap()] }
    }

    pub fn text(&self) -> String {
        let sentences: Vec<String> = (0..self.points.len()).map(|nth| format!("Part {nth} holds {} entries.\n\n", quote(nth))).collect();
        format!("# Queue\n\n{}It starts in spring.\n", sentences.concat())
    }

    pub fn risks(&self) -> usize {
        self.count(&[Story::Unanswered, Story::NotYet, Story::ChosenRisk])
    }

    pub fn disagreements(&self) -> usize {
        self.count(&[Story::Disagreed, Story::Dismissed])
            + usize::from(matches!(self.stances[1], Stance::ApprovesAndDisagrees | Stance::IsOverridden))
    }

    pub fn endings(&self) -> Vec<String> {
        self.points.iter().filter_map(|(story, starter)| story.ending(starter.name())).collect()
    }

    fn count(&self, stories: &[Story]) -> usize {
        self.points.iter().filter(|(story, _)| stories.contains(story)).count()
    }
}

/// Returns the word that a point is about.
pub fn quote(nth: usize) -> String {
    format!("old{nth}x")
}

/// Returns the word that fixes it.
pub fn fix(nth: usize) -> String {
    format!("new{nth}y")
}
