//! Jobs: work that a change queues and that runs after its commit. A job survives a restart and is retried until it succeeds.

use std::sync::atomic::Ordering;

use futures::future::{join_all, join4};
use model::ids::{AccountId, DesignId, ProposalId, TeamId, ThreadId};
use model::inbox::Reminder;
use model::retry;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use time::Duration;
use tokio_util::sync::CancellationToken;

use super::{Result, Service};

mod arrive;
mod comment_time;
mod conflicts;
mod dates;
mod gates;
mod remind;
mod review_requests;

/// A job whose process died is taken again after this long; no job takes longer.
const LEASE: Duration = Duration::minutes(5);

/// How often a queue is polled: the longest that a merged version waits before it is applied to other proposals.
const POLL: std::time::Duration = std::time::Duration::from_millis(500);

/// How often edited texts are indexed; finding them reads every document's row.
const INDEX_POLL: std::time::Duration = std::time::Duration::from_secs(2);

/// The pause between two rounds of indexing while more may be due, which leaves the database to others.
const BACKLOG_PAUSE: std::time::Duration = std::time::Duration::from_millis(100);

/// How often the dates of follow-ups and re-checks are looked through; each look reads all those that are near or have passed.
const DATES_POLL: std::time::Duration = std::time::Duration::from_secs(30);

/// How long finished jobs are kept, for troubleshooting.
pub(super) const RETENTION: Duration = Duration::days(7);

/// A job. The serde names are stored, so they never change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", content = "payload", rename_all = "snake_case")]
pub(crate) enum Job {
    /// Applies a design's accepted versions to its open proposals.
    Arrive { design: DesignId },
    /// Tells a proposal's authors about its conflicts. The log queues it together with them.
    Conflicts { proposal: ProposalId },
    /// Tells a proposal's authors that the time for comments has passed, or schedules itself for then.
    CommentTime { proposal: ProposalId },
    /// Tells the feed which of a design's gates have changed. Numbering its events queues it.
    Gates { design: DesignId },
    /// Updates a design's title and backlinks from its text.
    Index { design: DesignId },
    /// Updates whom a team's proposals wait for. Database triggers queue it.
    #[serde(rename = "ask")]
    SyncReviewRequests { team: TeamId },
    /// Reminds reviewers, unless the due date has changed by then.
    Remind { proposal: ProposalId, due: String, reminder: Reminder },
    /// E-mails a member's reply to the guest who asked.
    MailGuest { thread: ThreadId, by: String, body: String },
    /// Tells a team's admins of the connections that a leaver answered for. Database triggers queue it.
    Orphans { team: TeamId, account: AccountId },
}

impl Job {
    /// One queue for each kind, so that a slow kind delays no other.
    const QUEUES: [&str; 9] = ["arrive", "conflicts", "ask", "remind", "index", "mail_guest", "comment_time", "gates", "orphans"];

    pub(super) fn queue(&self) -> &'static str {
        let [arrive, conflicts, ask, remind, index, mail_guest, comment_time, gates, orphans] = Self::QUEUES;
        match self {
            Self::Arrive { .. } => arrive,
            Self::Conflicts { .. } => conflicts,
            Self::SyncReviewRequests { .. } => ask,
            Self::Remind { .. } => remind,
            Self::Index { .. } => index,
            Self::MailGuest { .. } => mail_guest,
            Self::CommentTime { .. } => comment_time,
            Self::Gates { .. } => gates,
            Self::Orphans { .. } => orphans,
        }
    }

    pub(super) fn payload(&self) -> Value {
        json!(self)["payload"].take()
    }
}

impl Service {
    /// Runs every queue, the reminders, the search indexer and the numbering of events, until `stop`.
    pub async fn work(&self, stop: CancellationToken) {
        let stop = &stop;
        let queues = Job::QUEUES.map(|queue| async move {
            while stop.run_until_cancelled(tokio::time::sleep(POLL)).await.is_some() {
                if let Err(error) = self.run_queue(queue).await {
                    tracing::warn!(queue, %error, "jobs are delayed");
                }
            }
        });
        let indexer = async {
            while stop.run_until_cancelled(tokio::time::sleep(INDEX_POLL)).await.is_some() {
                if let Err(error) = self.index_due_texts().await {
                    tracing::warn!(%error, "the search index is delayed");
                }
                if let Err(error) = self.number_events().await {
                    tracing::warn!(%error, "the feed is delayed");
                }
            }
            self.feed.close();
        };
        // By itself, because after an upgrade it has minutes of work.
        let ranking = async {
            let mut pause = INDEX_POLL;
            while stop.run_until_cancelled(tokio::time::sleep(pause)).await.is_some() {
                let done = self.rank_due_designs().await.inspect_err(|error| tracing::warn!(%error, "ranked search is delayed"));
                // Somebody waits for an import, and at full speed this would take a third of its processor time.
                let gives_way = self.has_imported.swap(false, Ordering::Relaxed);
                pause = if done.is_ok_and(|done| done > 0) && !gives_way { BACKLOG_PAUSE } else { INDEX_POLL };
            }
        };
        let reminders = async {
            while stop.run_until_cancelled(tokio::time::sleep(DATES_POLL)).await.is_some() {
                if let Some(Err(error)) = stop.run_until_cancelled(Box::pin(self.send_due_reminders())).await {
                    tracing::warn!(%error, "reminders are delayed");
                }
            }
        };
        join4(join_all(queues), indexer, ranking, reminders).await;
    }

    /// Sends the reminders that are due, and runs all due jobs, one queue after the other.
    pub async fn run_due_jobs(&self) -> Result<()> {
        Box::pin(self.send_due_reminders()).await?;
        self.number_events().await?;
        for queue in Job::QUEUES {
            self.run_queue(queue).await?;
        }
        Ok(())
    }

    /// Runs the due jobs of one queue. Fails only without a database: a job's own error is stored in its row.
    async fn run_queue(&self, queue: &str) -> Result<()> {
        while let Some(due) = db::jobs::claim(&self.db, queue, self.clock.now(), LEASE).await? {
            match self.run_job(queue, &due.payload).await {
                Ok(()) => db::jobs::finish(&self.db, due.id, self.clock.now()).await?,
                Err(error) => {
                    tracing::warn!(job = due.id, kind = queue, attempts = due.attempts, %error, "a job failed and will be tried again");
                    let next = self.clock.now() + retry::JOB.pause_after(due.attempts);
                    db::jobs::postpone(&self.db, due.id, next, &error.to_string()).await?;
                }
            }
        }
        Ok(())
    }

    async fn run_job(&self, kind: &str, payload: &Value) -> Result<()> {
        match serde_json::from_value(json!({ "kind": kind, "payload": payload }))? {
            Job::Arrive { design } => self.apply_accepted_versions(design).await,
            Job::CommentTime { proposal } => Box::pin(self.announce_comment_time(proposal)).await,
            Job::Conflicts { proposal } => self.announce_conflicts(proposal).await,
            Job::Gates { design } => Box::pin(self.announce_gates(design)).await,
            Job::Index { design } => self.index_design(design).await,
            Job::SyncReviewRequests { team } => self.sync_team_review_requests(team).await,
            Job::MailGuest { thread, by, body } => Box::pin(self.mail_reply_to_guest(thread, &by, &body)).await,
            Job::Orphans { team, account } => Box::pin(self.announce_orphans(team, account)).await,
            Job::Remind { proposal, due, reminder } => self.remind_reviewers(proposal, due, reminder).await,
        }
    }
}
