//! Where a design stands, as every REST answer that names the design has it. Clients rely on it, so fields may only be added.

use model::standing::{Built, End, Moment, Standing};
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use crate::rest::{PersonRef, ToSchema};

/// Where a design stands today. Read it before the design's other words, which may no longer hold.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct StandingItem {
    /// The word on its badge, such as `Accepted`, `Withdrawn` or `Moved`.
    pub label: String,
    /// Set if its words no longer hold here. It says since when and why, and names the successor or the new place.
    pub notice: Option<String>,
    /// The words that hold, or that held until its end. Those of an amendment begin with its date. Empty if nobody wrote any.
    pub words: String,
    /// The names of the people whose disagreement has not been retired, oldest first.
    #[serde(default)]
    pub disagreed: Vec<String>,
    /// The newest accepted version, or 0 if there is none.
    pub version: i32,
    /// When that version was merged, or the design was closed. Null while it is undecided, and for an imported decision.
    #[serde(with = "time::serde::rfc3339::option")]
    pub since: Option<OffsetDateTime>,
    /// Set while it is superseded or withdrawn.
    pub end: Option<EndItem>,
    /// The newest version that somebody has declared built.
    pub built: Option<BuiltItem>,
    /// The date by which it should be reviewed again, in the team's time zone.
    pub review_by: Option<String>,
    /// Whether that date has passed.
    pub overdue: bool,
}

/// The end of a design. An imported design has at most its successor.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct EndItem {
    pub by: Option<PersonRef>,
    #[serde(with = "time::serde::rfc3339::option")]
    pub at: Option<OffsetDateTime>,
    pub reason: String,
    /// The number of the design that replaced it, if you can read that.
    pub successor: Option<i32>,
}

/// A version that is built.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct BuiltItem {
    pub version: i32,
    /// When somebody declared that. Null if an import or a move brought the declaration.
    #[serde(with = "time::serde::rfc3339::option")]
    pub at: Option<OffsetDateTime>,
}

impl From<Standing> for StandingItem {
    fn from(standing: Standing) -> Self {
        let time = |when: Option<Moment>| when.map(|when| when.at);
        let end = |End { by, when, reason, successor }| EndItem {
            by: Option::map(by, PersonRef::from),
            at: time(when),
            reason,
            successor: successor.map(|successor| successor.number),
        };
        Self {
            label: standing.stage().label().into(),
            notice: standing.notice_with_reason(),
            words: standing.dated_words(),
            overdue: standing.is_overdue(),
            disagreed: standing.disagreed_names(None),
            version: standing.version,
            since: time(standing.words.and_then(|words| words.when)),
            end: standing.end.map(end),
            built: standing.built.map(|Built { version, when }| BuiltItem { version, at: time(when) }),
            review_by: standing.recheck.map(|recheck| recheck.by),
        }
    }
}
