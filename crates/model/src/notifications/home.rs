//! Home: somebody's work across their teams, with one row for each proposal.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use crate::account::Person;
use crate::ids::{ConnectionId, ProposalId};
use crate::integration::ConnectionKind;
use crate::standing::Stage;
use crate::status::Status;

/// How many rows of each kind Home starts with.
pub const FIRST_ROWS: u32 = 20;

/// The most that "Show more" leads to. Beyond it, the team's list has filters and a search.
pub const MAX_ROWS: u32 = 640;

/// Returns the number of rows under Needs you for a badge. Nothing counts the rows that only "Show more" brings.
pub fn say_count(rows: u32) -> String {
    if rows > FIRST_ROWS { format!("{FIRST_ROWS}+") } else { rows.to_string() }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Home {
    /// In display order.
    pub rows: Vec<HomeRow>,
    /// Whether asking for more rows may bring more.
    pub more: bool,
    /// Whether the user is a member of any team.
    pub has_team: bool,
    /// For somebody without a team, the operators, who can give them one.
    pub ask: Vec<Person>,
    /// Those of the teams in which the user is an admin.
    pub broken: Vec<BrokenConnection>,
    /// Those of the teams in which the user is an admin.
    pub stranded: Vec<StrandedRequest>,
}

/// A request for access to a restricted design that has no editor among its readers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StrandedRequest {
    /// The team's slug.
    pub team: String,
    pub team_name: String,
    /// The design's number, which is all that an admin may know of it.
    pub design: i32,
    /// The name of the member who has waited longest.
    pub by: String,
}

/// A connection that Quorum has switched off, that has lost its admin, or that cannot set a pull request's status.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BrokenConnection {
    pub id: ConnectionId,
    /// The team's slug.
    pub team: String,
    pub team_name: String,
    pub kind: ConnectionKind,
    pub label: String,
    pub name: Option<String>,
    pub is_on: bool,
    pub is_orphaned: bool,
    /// Whether it is off for want of the server's key. It then stands for all such connections of its team.
    pub lacks_key: bool,
}

/// In display order. A proposal is in exactly one section.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Section {
    /// The user has a step to take in it, a question to answer or a follow-up, or it is their draft.
    NeedsYou,
    /// It can be merged, and no review is awaited.
    Ready,
    /// Its review is overdue, or nobody has taken a turn for three days.
    Stuck,
    /// Any other open proposal.
    Waiting,
    /// The newest decisions of the user's teams.
    Decided,
}

impl Section {
    /// Returns the heading.
    pub fn name(self) -> &'static str {
        match self {
            Self::NeedsYou => "Needs you",
            Self::Ready => "Ready",
            Self::Stuck => "Stuck",
            Self::Waiting => "Waiting",
            Self::Decided => "Decided",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct HomeRow {
    pub proposal: ProposalId,
    pub section: Section,
    /// The person who opened the proposal.
    pub by: Person,
    /// The proposal's own title.
    pub title: String,
    /// The team's name, or "Changes D-5".
    pub place: String,
    /// What happened, who has it, or what was decided.
    pub sentence: String,
    pub status: Status,
    /// When the last turn was taken, or the decision was made.
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// Shown instead of the time: "Due tomorrow", "6 days".
    pub deadline: Option<(String, Urgency)>,
    /// An in-app link.
    pub link: String,
    pub action: Option<RowAction>,
    /// The nudge, if the row offers something else too.
    pub second_action: Option<RowAction>,
    /// Whether it has a request or news for the user, which they can mark as done.
    /// A follow-up is ticked off on the design instead.
    pub turn: bool,
    /// What its badge says. A merged proposal has its design's stage.
    pub stage: Stage,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Urgency {
    Later,
    /// Today or tomorrow.
    Soon,
    Late,
}

/// What a row offers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RowAction {
    Review,
    Merge,
    Nudge,
    /// Somebody nudged within the last day.
    Nudged,
}
