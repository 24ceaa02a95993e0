//! Group commit: writes the edits of all rooms in one transaction per batch. Edits that arrive during a commit form the next batch.

use std::collections::HashSet;
use std::sync::Arc;
use std::time::Duration;

use connection::{acquire, is_transient, release};
use db::log::{AppendOutcome, PlainBatch};
use heads::HeadCache;
use model::ids::ProposalId;
use platform::clock::Clock;
use request::build_batch;
use sqlx::pool::PoolConnection;
use sqlx::{PgConnection, PgPool, Postgres};
use tokio::sync::{mpsc, watch};
use tokio::time::{Instant, sleep, sleep_until, timeout};
use tokio_util::sync::CancellationToken;
use tracing::{Instrument, Span, debug_span};

use super::health::CommitHealth;
use super::limits::Limits;
use super::metrics::Metrics;

mod connection;
mod heads;
mod request;

pub use request::{CommitOutcome, CommitRequest, PendingRow, RefusalReason, push_rows};

/// The connection returns to the pool after this long without work, so that an idle process does not hold it.
const IDLE_TIMEOUT: Duration = Duration::from_secs(1);
/// The delay before retrying a batch that failed or found its documents locked.
pub const RETRY_DELAY: Duration = Duration::from_millis(50);

/// The task that writes to the log.
pub struct Committer {
    pub db: PgPool,
    pub clock: Clock,
    pub limits: Limits,
    pub requests: mpsc::UnboundedReceiver<CommitRequest>,
    /// Broadcasts to rooms whether the process is degraded.
    pub degraded: watch::Sender<bool>,
    pub metrics: Arc<Metrics>,
    /// Cancelled once no room is left. Requests that are still waiting are dropped.
    pub stop: CancellationToken,
}

/// A committer's state between batches.
struct CommitLoop {
    committer: Committer,
    waiting: Vec<CommitRequest>,
    connection: Option<PoolConnection<Postgres>>,
    heads: HeadCache,
    health: CommitHealth,
}

impl Committer {
    /// Commits batches until it is stopped.
    pub async fn run(self) {
        let stop = self.stop.clone();
        let mut state =
            CommitLoop { committer: self, waiting: Vec::new(), connection: None, heads: HeadCache::new(), health: CommitHealth::default() };
        let work = async {
            loop {
                state.collect_requests().await;
                let started = Instant::now();
                let rows = state.waiting.iter().map(|request| request.rows.len()).sum();
                state.commit_batch().await;
                sleep_until(started + state.committer.limits.batch_gap(rows)).await;
            }
        };
        tokio::select! {
            () = stop.cancelled() => {}
            () = work => {}
        }
    }
}

impl CommitLoop {
    /// Waits for a request, then takes all that are queued. While degraded it returns early, so that an empty batch probes the database.
    async fn collect_requests(&mut self) {
        let max_wait = if self.health.is_degraded() { RETRY_DELAY } else { IDLE_TIMEOUT };
        while self.waiting.is_empty() {
            match timeout(max_wait, self.committer.requests.recv()).await {
                Ok(Some(request)) => self.waiting.push(request),
                Ok(None) => std::future::pending().await,
                Err(_) if self.health.is_degraded() => return,
                Err(_) => self.release_connection().await,
            }
        }
        while let Ok(request) = self.committer.requests.try_recv() {
            self.waiting.push(request);
        }
    }

    /// Returns the connection to the pool and clears the cached heads. The next connection may reach a restored backup or a promoted
    /// standby that has fewer rows.
    async fn release_connection(&mut self) {
        if let Some(connection) = self.connection.take() {
            release(connection).await;
            self.heads.reset();
        }
    }

    /// Commits one batch: plain rows with the fast statement first, then all other rows and any that it skipped.
    async fn commit_batch(&mut self) {
        let started = Instant::now();
        let requests = std::mem::take(&mut self.waiting);
        let idle = requests.is_empty();
        let (mut plain, mut heads, mut others) = (Vec::new(), Vec::new(), Vec::new());
        for request in requests {
            match self.heads.get(request.document).filter(|_| request.is_plain()) {
                Some(head) => {
                    plain.push(request);
                    heads.push(head);
                }
                None => others.push(request),
            }
        }
        if !plain.is_empty() {
            match self.append_plain(plain, &heads).await {
                Some(skipped) => others.extend(skipped),
                None => self.waiting.append(&mut others),
            }
        }
        if idle || !others.is_empty() {
            self.append_all(others).await;
        }
        let took = started.elapsed();
        if !idle {
            self.committer.metrics.commit.observe(took.as_secs_f64());
        }
        self.health.record_batch(took, self.waiting.is_empty());
        self.publish_mode();
    }

    /// Appends plain requests after the given heads and returns those skipped. Returns `None` after requeuing them on a transient error.
    async fn append_plain(&mut self, requests: Vec<CommitRequest>, heads: &[i64]) -> Option<Vec<CommitRequest>> {
        let mut plain = PlainBatch::new(self.heads.committer());
        for (request, head) in requests.iter().zip(heads) {
            plain.push_rows(request.document, *head, request.rows.iter().filter_map(|row| Some((row.bytes.as_ref(), row.account?))));
        }
        let at = self.committer.clock.now();
        match self.write(commit_span(&requests), async |connection| db::log::append_plain(connection, &plain, at).await).await {
            Ok(written) => {
                let (written, mut skipped) = (written.into_iter().collect::<HashSet<_>>(), Vec::new());
                for (request, head) in requests.into_iter().zip(heads) {
                    if written.contains(&request.document) {
                        self.reply_committed(request, *head);
                    } else {
                        skipped.push(request);
                    }
                }
                Some(skipped)
            }
            Err(error) if is_transient(&error) => {
                self.retry_later(requests, &error).await;
                None
            }
            Err(error) => {
                tracing::error!(%error, orders = requests.len(), "failed to append plain rows; retrying with the general statement");
                Some(requests)
            }
        }
    }

    /// Replies to a plain request that was appended after `head`.
    fn reply_committed(&mut self, request: CommitRequest, head: i64) {
        let head = head + request.rows.len().cast_signed() as i64;
        self.heads.set(request.document, head);
        // If the room is gone, it has not acknowledged these rows to anyone.
        let _ = request.reply.send(CommitOutcome::Committed(head));
    }

    /// Appends requests of any kind.
    async fn append_all(&mut self, requests: Vec<CommitRequest>) {
        match self.append(&requests).await {
            Ok(appended) => self.reply(requests, &appended).await,
            Err(error) if is_transient(&error) => self.retry_later(requests, &error).await,
            Err(error) => {
                tracing::error!(%error, orders = requests.len(), "failed to commit a batch; retrying its documents one by one");
                for request in requests {
                    self.append_one(request).await;
                }
            }
        }
    }

    /// Appends one document's rows after their batch failed.
    async fn append_one(&mut self, request: CommitRequest) {
        match self.append(std::slice::from_ref(&request)).await {
            Ok(appended) => self.reply(vec![request], &appended).await,
            Err(error) if is_transient(&error) => self.retry_later(vec![request], &error).await,
            Err(error) => {
                tracing::error!(%error, document = %request.document, "failed to append rows");
                let _ = request.reply.send(CommitOutcome::Failed);
            }
        }
    }

    /// Calls [`db::log::append`] for these requests and caches the new heads.
    async fn append(&mut self, requests: &[CommitRequest]) -> sqlx::Result<Vec<AppendOutcome>> {
        let (batch, at) = (build_batch(requests, self.heads.committer()), self.committer.clock.now());
        let appended = self.write(commit_span(requests), async |connection| db::log::append(connection, &batch, at).await).await?;
        for AppendOutcome { document, head, .. } in &appended {
            if let Some(head) = head {
                self.heads.set(ProposalId(*document), *head);
            }
        }
        Ok(appended)
    }

    /// Runs a statement with a timeout. A slow commit marks the process as degraded while it is still running.
    async fn write<T>(&mut self, span: Span, statement: impl AsyncFnOnce(&mut PgConnection) -> sqlx::Result<T>) -> sqlx::Result<T> {
        let (slow, lost) = (self.committer.limits.slow_commit, self.committer.limits.commit_timeout);
        let (connection, db) = (&mut self.connection, &self.committer.db);
        let work = async {
            let connection = match connection {
                Some(connection) => connection,
                none => none.insert(acquire(db).await?),
            };
            statement(&mut *connection).await
        };
        let mut work = std::pin::pin!(timeout(lost, work.instrument(span)));
        let first = tokio::select! {
            result = &mut work => Some(result),
            () = sleep(slow) => None,
        };
        let result = if let Some(result) = first {
            result
        } else {
            self.health.degrade();
            self.committer.degraded.send_if_modified(|degraded| !std::mem::replace(degraded, true));
            work.await
        };
        let result = result.unwrap_or(Err(sqlx::Error::PoolTimedOut));
        if result.is_err() {
            self.heads.reset();
        }
        result
    }

    /// Replies to requests. Those whose document was locked elsewhere wait for the next batch.
    async fn reply(&mut self, requests: Vec<CommitRequest>, appended: &[AppendOutcome]) {
        let mut locked = false;
        for request in requests {
            let outcome = match appended.iter().find(|done| done.document == request.document.0) {
                Some(AppendOutcome { head: Some(head), .. }) => CommitOutcome::Committed(*head),
                Some(AppendOutcome { refused, .. }) => CommitOutcome::Refused(RefusalReason::parse(refused.as_deref().unwrap_or_default())),
                None if matches!(db::log::find_head(&self.committer.db, request.document).await, Ok(None)) => {
                    CommitOutcome::Refused(RefusalReason::Gone)
                }
                None => {
                    locked = true;
                    self.waiting.push(request);
                    continue;
                }
            };
            // If the room is gone, it has not acknowledged these rows to anyone.
            let _ = request.reply.send(outcome);
        }
        if locked {
            sleep(RETRY_DELAY / 10).await;
        }
    }

    /// Requeues requests after a transient error, to retry shortly on another connection.
    async fn retry_later(&mut self, requests: Vec<CommitRequest>, error: &sqlx::Error) {
        tracing::warn!(%error, "cannot write to the log; retrying");
        if let Some(mut connection) = self.connection.take() {
            // The connection is in an unknown state, so it must not be reused.
            connection.close_on_drop();
        }
        self.waiting.extend(requests);
        self.health.degrade();
        self.publish_mode();
        sleep(RETRY_DELAY).await;
    }

    /// Broadcasts the degraded flag to rooms if it has changed.
    fn publish_mode(&self) {
        let now = self.health.is_degraded();
        let changed = self.committer.degraded.send_if_modified(|degraded| std::mem::replace(degraded, now) != now);
        if changed {
            tracing::warn!(degraded = now, "degraded mode changed");
        }
    }
}

/// Creates the tracing span for a commit.
fn commit_span(requests: &[CommitRequest]) -> Span {
    let rows = || requests.iter().map(|request| request.rows.len()).sum::<usize>();
    debug_span!("commit", documents = requests.len(), rows = rows())
}
