//! What an open proposal's page fetches after a change.

use serde::{Deserialize, Serialize};

use super::ProposalPage;
use crate::account::Me;
use crate::review::ReviewBoard;
use crate::thread::{PointDiff, Thread, ThreadPlace};

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Refreshed {
    pub page: ProposalPage,
    pub board: ReviewBoard,
    pub discussion: Option<Discussion>,
    pub me: Option<Me>,
}

/// The threads, as they stand beside one text.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Discussion {
    pub threads: Vec<Thread>,
    /// The seq of the live text that the threads' own offsets are in, if there are any threads.
    pub seq: Option<i64>,
    /// `None` if the threads could not be placed, as when the caller has reached a request limit.
    pub places: Option<Vec<ThreadPlace>>,
    /// Of the points that the caller has to answer or check. `None` in the same cases.
    pub diffs: Option<Vec<PointDiff>>,
}
