//! Writing sessions, which track who has written since when. Each ends with a checkpoint that appears on the document's timeline.

use std::collections::BTreeSet;
use std::time::Duration;

use db::checkpoints;
use db::checkpoints::Checkpoint;
use model::ids::{AccountId, ProposalId};
use sqlx::PgPool;
use time::OffsetDateTime;

/// A pause of this length ends a session.
const IDLE_TIMEOUT: Duration = Duration::from_mins(5);
/// A longer session is split in two.
const MAX_DURATION: Duration = Duration::from_hours(1);
/// The timeout for writing a checkpoint. Nothing depends on the checkpoint, and shutdown waits for it.
const WRITE_TIMEOUT: Duration = Duration::from_secs(5);

/// The start time and authors of the edits since the last checkpoint.
#[derive(Debug, Default)]
pub struct WritingSession {
    started_at: Option<OffsetDateTime>,
    authors: BTreeSet<AccountId>,
}

impl WritingSession {
    /// Records a committed edit. `account` is `None` for the server.
    pub fn record_edit(&mut self, account: Option<AccountId>, now: OffsetDateTime) {
        self.started_at.get_or_insert(now);
        self.authors.extend(account);
    }

    /// Returns the start time, if anything was written, and the authors.
    pub fn start_and_authors(&self) -> (Option<OffsetDateTime>, BTreeSet<AccountId>) {
        (self.started_at, self.authors.clone())
    }

    /// Returns whether anything was written.
    pub fn has_edits(&self) -> bool {
        self.started_at.is_some()
    }

    /// Returns whether the session has been idle, or has lasted, long enough to end.
    pub fn is_over(&self, idle: Duration, now: OffsetDateTime) -> bool {
        self.started_at.is_some_and(|started_at| idle >= IDLE_TIMEOUT || now - started_at >= MAX_DURATION)
    }

    /// Resets the session and returns its checkpoint, or `None` if nothing was written.
    pub fn end(
        &mut self,
        document: ProposalId,
        seq: i64,
        text: impl FnOnce() -> Option<String>,
        now: OffsetDateTime,
    ) -> Option<Checkpoint> {
        let Self { started_at, authors } = std::mem::take(self);
        Some(Checkpoint { document, seq, began: started_at?, ended: now, authors: authors.into_iter().collect(), text: text()? })
    }
}

/// Writes a checkpoint.
pub async fn save_checkpoint(db: PgPool, checkpoint: Checkpoint) {
    let interval = |duration: Duration| duration.try_into().unwrap_or_default();
    let work = checkpoints::insert(&db, &checkpoint, interval(IDLE_TIMEOUT), interval(MAX_DURATION));
    match tokio::time::timeout(WRITE_TIMEOUT, work).await {
        Ok(Ok(())) => {}
        Ok(Err(error)) => tracing::warn!(document = %checkpoint.document, %error, "failed to write a checkpoint"),
        Err(_) => tracing::warn!(document = %checkpoint.document, "timed out writing a checkpoint"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_session_ends_after_a_pause_or_an_hour_but_only_if_it_has_edits() {
        let start = OffsetDateTime::UNIX_EPOCH;
        let mut session = WritingSession::default();
        assert!(!session.is_over(MAX_DURATION, start + MAX_DURATION));
        session.record_edit(None, start);
        session.record_edit(None, start + Duration::from_mins(59));
        assert!(!session.is_over(Duration::from_mins(4), start + Duration::from_mins(59)));
        assert!(session.is_over(Duration::ZERO, start + MAX_DURATION));
        assert!(session.is_over(IDLE_TIMEOUT, start + IDLE_TIMEOUT));
    }
}
