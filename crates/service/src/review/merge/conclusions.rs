//! How a proposal's points have ended so far, which the merge starts from.

use std::collections::HashMap;

use db::threads::ThreadRow;
use model::decision::{Fate, ThreadOutcome};
use model::ids::{ProposalId, ThreadId};
use model::thread::{Conclusion, Ending};
use sqlx::PgConnection;

use crate::Result;
use crate::discussion::threads::MAX_OPEN_THREADS;
use crate::discussion::threads::endings::load_endings;

pub(super) struct Conclusions {
    pub points: Vec<(ThreadRow, Conclusion)>,
    /// The follow-ups whose person can still take them.
    agreed: HashMap<ThreadId, ThreadOutcome>,
}

impl Conclusions {
    pub(super) async fn load(db: &mut PgConnection, proposal: ProposalId) -> Result<Self> {
        let mut rows = db::threads::list_by_proposal(&mut *db, proposal, MAX_OPEN_THREADS).await?;
        rows.retain(|row| row.proposal.is_some() && row.kind.is_point());
        rows.sort_by_key(|row| (row.created, row.id));
        let mut endings = load_endings(db, &rows.iter().map(|row| row.id).collect::<Vec<_>>()).await?;
        let agreed = db::decisions::list_agreed_follow_ups(db, proposal).await?;
        Ok(Self {
            points: rows.into_iter().filter_map(|row| endings.remove(&row.id).map(|conclusion| (row, conclusion))).collect(),
            agreed: agreed.into_iter().map(|outcome| (outcome.thread, outcome)).collect(),
        })
    }

    /// Returns what becomes of a point unless the person who merges chooses otherwise. A follow-up whose person has left is a risk.
    pub(super) fn default_outcome(&self, thread: ThreadId, conclusion: &Conclusion) -> ThreadOutcome {
        let words = if conclusion.ending == Ending::Risk { conclusion.answer.clone() } else { String::new() };
        let risk = ThreadOutcome::risk(thread, words);
        match conclusion.fate {
            Fate::FollowUp => self.agreed.get(&thread).cloned().unwrap_or(risk),
            fate => ThreadOutcome { fate, ..risk },
        }
    }
}

/// Returns whether the Merge dialog lists a point. It shows disagreements apart from the points.
pub(super) fn is_listed(row: &ThreadRow, conclusion: &Conclusion) -> bool {
    match conclusion.ending {
        Ending::Disagreed => false,
        Ending::Declined => true,
        _ => row.resolved.is_none() || conclusion.was_in_meeting,
    }
}
