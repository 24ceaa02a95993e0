//! What a proposal's page and its meeting tell each other.

use serde::{Deserialize, Serialize};

use crate::ids::{AccountId, ProposalId, ThreadId};
use crate::thread::Outcome;

/// What the page shows, and what its user may do.
#[derive(Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct MeetingPage {
    pub proposal: ProposalId,
    pub account: AccountId,
    /// The end of the page's address, such as `read?text=2` or `write`.
    pub text: String,
    /// The thread whose card is open. It may be the user's draft.
    pub active: Option<ThreadId>,
    /// Whether everyone can see that thread.
    pub active_is_public: bool,
    /// Whether the user may give a point an outcome.
    pub may_conclude: bool,
    /// Whether the user may also make a point someone's follow-up.
    pub may_assign: bool,
    /// The open points, blocking ones first.
    pub agenda: Vec<AgendaPoint>,
}

/// A point on the agenda.
#[derive(Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct AgendaPoint {
    pub id: ThreadId,
    pub words: String,
    pub by: Option<crate::account::Person>,
    /// Who raised the point and how long its thread is, or else its outcome.
    pub about: String,
    pub blocking: bool,
    pub outcome: Option<Outcome>,
}

/// What a meeting asks of the page.
#[derive(Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum MeetingCommand {
    /// The user has begun to present or to follow.
    Begin {},
    /// Opens a text, given as in [`MeetingPage::text`].
    Open { text: String },
    /// Opens a thread's card, or none.
    Show { thread: Option<ThreadId>, scroll: bool },
    /// Puts a UTF-16 offset of the source `y` px below the window's top.
    Scroll { offset: u32, y: i32 },
    /// The user has posted an outcome.
    Posted {},
    /// The presenter has ended the meeting.
    End {},
}
