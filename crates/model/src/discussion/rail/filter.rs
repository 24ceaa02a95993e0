//! The filter that selects which threads the rail lists.

use super::ListedThread;
use crate::thread::{PointState, Round, Thread};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ThreadFilter {
    /// Includes the user's points that someone else resolved, until the user has checked them.
    #[default]
    Open,
    /// The points that the user started or has to answer, resolved or not.
    Yours,
    Resolved,
    All,
}

impl ThreadFilter {
    pub const CHOICES: [(Self, &'static str); 4] =
        [(Self::Open, "Open"), (Self::Yours, "Yours"), (Self::Resolved, "Resolved"), (Self::All, "All")];

    /// A note is no comment, so it matches no filter.
    pub fn matches(self, thread: &Thread, round: Round) -> bool {
        match self {
            _ if thread.is_note() => false,
            Self::Open => thread.point_state(round) != PointState::Settled,
            Self::Yours => thread.is_point_for(round),
            Self::Resolved => thread.resolved.is_some(),
            Self::All => true,
        }
    }

    /// Returns the rail's heading: "7 open comments", "Your 8 comments".
    pub fn heading(self, listed: &[ListedThread], is_reviewer: bool) -> String {
        let count = listed.len();
        let (number, ending) = (if count == 0 { "No".to_owned() } else { count.to_string() }, if count == 1 { "" } else { "s" });
        match self {
            Self::Open => format!("{number} open comment{ending}"),
            Self::Yours if is_reviewer && count == 1 => "Your comment".to_owned(),
            Self::Yours if is_reviewer && count > 1 => format!("Your {count} comments"),
            Self::Yours if count > 0 && listed.iter().all(|one| one.state == PointState::Settled) => "No comments left for you".to_owned(),
            Self::Yours => format!("{number} comment{ending} for you"),
            Self::Resolved => format!("{number} resolved comment{ending}"),
            Self::All => format!("{number} comment{ending}"),
        }
    }
}
