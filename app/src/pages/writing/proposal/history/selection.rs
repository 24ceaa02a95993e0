//! What the history shows beside the timeline. It is all in the URL, so that it can be shared.

use leptos_router::params::ParamsMap;
use model::diff::DiffMode;
use model::revision::ComparisonSide;

use crate::pages::writing::proposal::initial_data::diff_view_param;

/// `?at=…`, or `?from=…&to=…&view=…`, or nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::pages::writing::proposal) enum HistorySelection {
    /// The timeline beside the live text.
    TimelineOnly,
    /// One version.
    Version(ComparisonSide),
    /// The diff between two versions, in a view.
    Diff(ComparisonSide, ComparisonSide, DiffMode),
}

impl HistorySelection {
    /// Parses the query. If a comparison names only one version, the other is the live text.
    pub fn from_query(query: &ParamsMap) -> Self {
        let param = |name| query.get(name).and_then(|word: String| word.parse().ok());
        match (param("at"), param("from"), param("to")) {
            (Some(side), ..) => Self::Version(side),
            (None, None, None) => Self::TimelineOnly,
            (None, from, to) => {
                Self::Diff(from.unwrap_or(ComparisonSide::Live), to.unwrap_or(ComparisonSide::Live), diff_view_param(query))
            }
        }
    }

    /// Returns the versions shown.
    pub fn points(self) -> Vec<ComparisonSide> {
        match self {
            Self::TimelineOnly => Vec::new(),
            Self::Version(side) => vec![side],
            Self::Diff(from, to, _) => vec![from, to],
        }
    }
}
