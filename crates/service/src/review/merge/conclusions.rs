//! What meetings and authors have said about a proposal's points, which the merge starts from.

use std::collections::HashMap;

use db::decisions::OutcomeRow;
use db::threads::ThreadRow;
use model::decision::{MAX_WORDS, ThreadOutcome};
use model::ids::{ProposalId, ThreadId};
use model::sentence::truncate_quote;
use model::thread::Outcome;
use sqlx::PgExecutor;

/// Each thread's outcomes, oldest first.
pub(super) struct Conclusions(HashMap<ThreadId, Vec<OutcomeRow>>);

impl Conclusions {
    pub(super) async fn load(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<Self> {
        let mut threads: HashMap<ThreadId, Vec<OutcomeRow>> = HashMap::new();
        for row in db::decisions::list_outcomes(db, proposal).await? {
            threads.entry(row.thread).or_default().push(row);
        }
        Ok(Self(threads))
    }

    /// Returns what the latest meeting concluded. A point is no longer settled once its starter has said "Not yet".
    pub(super) fn meeting(&self, thread: ThreadId) -> Option<&OutcomeRow> {
        let rows = self.0.get(&thread)?;
        let at = rows.iter().rposition(|row| row.outcome.is_from_meeting())?;
        let is_disputed = rows[at].outcome == Outcome::Agreed && rows[at..].iter().any(|row| row.outcome == Outcome::NotYet);
        (!is_disputed).then_some(&rows[at])
    }

    /// Returns the latest outcome, if that is "Won't do".
    pub(super) fn wont_do(&self, thread: ThreadId) -> Option<&OutcomeRow> {
        self.0.get(&thread)?.last().filter(|row| row.outcome == Outcome::WontDo)
    }

    /// Returns the risk that a meeting accepted.
    pub(super) fn risk(&self, thread: ThreadId) -> Option<ThreadOutcome> {
        self.meeting(thread).filter(|row| row.outcome == Outcome::Risk).map(|row| ThreadOutcome::risk(thread, plain_words(row)))
    }

    /// Returns whether the merge sorts this thread.
    pub(super) fn is_sorted(&self, row: &ThreadRow) -> bool {
        let is_concluded = self.meeting(row.id).or_else(|| self.wont_do(row.id)).is_some();
        row.proposal.is_some() && row.kind.is_point() && (row.resolved.is_none() || is_concluded)
    }
}

/// Returns as much of an outcome as a risk can hold. The ellipsis counts too.
pub(super) fn plain_words(row: &OutcomeRow) -> String {
    truncate_quote(&render::strip_markup(&row.body), MAX_WORDS - 1)
}
