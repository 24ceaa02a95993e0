//! Compaction. A snapshot is compared with the log, written, read back and compared again before a separate transaction deletes the rows it
//! covers. The log is the reference, so corruption in a room's memory can never replace acknowledged edits.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;

use db::log::Snapshot;
use model::ids::ProposalId;
use tokio::task::spawn_blocking;
use tokio::time::timeout;

use super::document::{Damaged, Document};
use super::log;
use super::log::{LogError, open_verified, text_hash};
use super::registry::SharedState;

/// The timeout for one compaction. Others are waiting for the permit, and giving up loses nothing because the log is complete.
const TIMEOUT: Duration = Duration::from_secs(30);

/// How a compaction ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CompactionOutcome {
    /// The snapshot was written, or another process wrote a newer snapshot.
    Done,
    /// Nothing was deleted: the log is damaged, the snapshot does not reproduce its text, or the database did not respond.
    Failed,
    /// Nothing was deleted: the log's text differs from the room's.
    Diverged,
}

/// A document's text hash and clocks, for comparison.
#[derive(PartialEq, Eq)]
struct Fingerprint {
    text_hash: Vec<u8>,
    clocks: HashMap<u64, u32>,
}

/// Writes a snapshot and deletes what it covers. On any error nothing is deleted.
pub(super) async fn run(shared: Arc<SharedState>, document: ProposalId, snapshot: Snapshot) -> CompactionOutcome {
    let seq = snapshot.seq;
    match timeout(TIMEOUT, compact(&shared, document, snapshot)).await {
        Ok(Ok(CompactionOutcome::Diverged)) => {
            shared.metrics.diverged.inc();
            tracing::error!(%document, seq, "a room's text differs from its log; keeping the log and reloading the room");
            CompactionOutcome::Diverged
        }
        Ok(Ok(end)) => {
            tracing::debug!(%document, seq, ?end, "compacted");
            end
        }
        Ok(Err(error)) => {
            tracing::error!(%document, seq, %error, "failed to write or verify a snapshot; keeping the log");
            CompactionOutcome::Failed
        }
        Err(_) => {
            tracing::warn!(%document, seq, "timed out writing a snapshot; keeping the log");
            CompactionOutcome::Failed
        }
    }
}

async fn compact(shared: &SharedState, document: ProposalId, snapshot: Snapshot) -> Result<CompactionOutcome, LogError> {
    let (pool, seq) = (&shared.db, snapshot.seq);
    // Verify first: reading the log is slow where this check fails, and once the snapshot is written the document is loaded from it.
    let (snapshot, expected) = verify_snapshot(snapshot).await?;
    let logged = log::intact_document_at(&mut *pool.acquire().await?, document, seq).await;
    match logged {
        // A newer snapshot has replaced the rows needed for the comparison.
        Err(LogError::Damaged) if has_newer_snapshot(&db::log::list_snapshots(pool, document).await?, seq) => {
            return Ok(CompactionOutcome::Done);
        }
        // The log was damaged after the room loaded it, so save the room's text alongside it.
        Err(LogError::Damaged) => {
            shared.metrics.damaged.inc();
            tracing::error!(%document, seq, "rows or snapshots are damaged; keeping them and saving the room's text as a snapshot");
            db::log::insert_snapshot(pool, document, &snapshot, shared.clock.now()).await?;
            return Err(LogError::Damaged);
        }
        Err(error) => return Err(error),
        Ok(logged) => {
            if fingerprint(logged).await? != expected {
                return Ok(CompactionOutcome::Diverged);
            }
        }
    }
    db::log::insert_snapshot(pool, document, &snapshot, shared.clock.now()).await?;
    let all = db::log::list_snapshots(pool, document).await?;
    if has_newer_snapshot(&all, seq) {
        return Ok(CompactionOutcome::Done);
    }
    let stored = all.into_iter().find(|stored| stored.seq == seq).ok_or(LogError::Missing)?;
    // Another process may have written an equivalent snapshot with different bytes first.
    if stored != snapshot && verify_snapshot(stored).await?.1 != expected {
        return Err(LogError::Damaged);
    }
    let mut transaction = db::begin(pool).await?;
    db::log::delete_compacted(&mut transaction, document, seq).await?;
    transaction.commit().await?;
    Ok(CompactionOutcome::Done)
}

/// Returns whether a snapshot with a later seq exists.
fn has_newer_snapshot(snapshots: &[Snapshot], seq: i64) -> bool {
    snapshots.iter().any(|snapshot| snapshot.seq > seq)
}

/// Checks that a snapshot reproduces its text hash. Valid edits always do. A forged edit in the log may not, because its position
/// depends on the order of arrival, which only the log records.
async fn verify_snapshot(snapshot: Snapshot) -> Result<(Snapshot, Fingerprint), LogError> {
    // Decoding a large document is CPU work that would block other rooms.
    let work = spawn_blocking(move || {
        let clocks = open_verified(&snapshot)?.clocks().clone();
        let expected = Fingerprint { text_hash: snapshot.text_hash.clone(), clocks };
        Ok::<_, Damaged>((snapshot, expected))
    });
    Ok(work.await.map_err(|_| LogError::Damaged)??)
}

async fn fingerprint(mut document: Document) -> Result<Fingerprint, LogError> {
    let work = spawn_blocking(move || {
        Ok::<_, Damaged>(Fingerprint { text_hash: text_hash(&document.text()?), clocks: document.clocks().clone() })
    });
    Ok(work.await.map_err(|_| LogError::Damaged)??)
}
