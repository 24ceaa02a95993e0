//! The earlier text that a proposal was restored to.

use std::fmt;

use model::revision::ComparisonSide;
use model::sentence::say_date;
use serde::{Deserialize, Serialize};
use time::{OffsetDateTime, UtcOffset};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub enum RestorePoint {
    Revision {
        revision: i32,
    },
    Version {
        version: i32,
    },
    /// A position in the proposal's log, with its time if that is known.
    Seq {
        seq: i64,
        #[serde(default, with = "time::serde::rfc3339::option")]
        at: Option<OffsetDateTime>,
    },
}

impl RestorePoint {
    pub fn side(self) -> ComparisonSide {
        match self {
            Self::Revision { revision } => ComparisonSide::Revision(revision),
            Self::Version { version } => ComparisonSide::Version(version),
            Self::Seq { seq, .. } => ComparisonSide::At(seq),
        }
    }
}

impl fmt::Display for RestorePoint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Revision { revision } => write!(f, "revision {revision}"),
            Self::Version { version: 0 } => write!(f, "the empty text"),
            Self::Version { version } => write!(f, "the accepted text (v{version})"),
            Self::Seq { at: Some(at), .. } => {
                let at = at.to_offset(UtcOffset::UTC);
                write!(f, "how it was on {} at {:02}:{:02} UTC", say_date(at.date()), at.hour(), at.minute())
            }
            Self::Seq { at: None, .. } => write!(f, "an earlier text"),
        }
    }
}
