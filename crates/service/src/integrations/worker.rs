//! Starts the deliveries that are due, one at a time for each connection, so that no connection waits for another.

use std::sync::Arc;
use std::time::Duration;

use db::leases::Lease;
use tokio::sync::Notify;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;

use super::code_hosts::READING_INTERVAL;
use crate::notifications::outgoing_mail::{Slot, Slots};
use crate::{Result, Service};

/// Short, because a receiver should have its event within a second.
const POLL: Duration = Duration::from_millis(200);

/// While no connection is on, or the database is away.
const IDLE_POLL: Duration = Duration::from_secs(1);

/// It outlasts an attempt, and is how long a connection waits after its process was killed.
const LEASE: Duration = Duration::from_mins(1);

/// An attempt begins with queries, and requests need the database too.
const MAX_ACTIVE: usize = 8;

/// By now an attempt only waits for its receiver, and must not hold up the next.
const STALLED_AFTER: Duration = Duration::from_millis(100);

/// The limit with those that wait, each of which has a socket.
const MAX_OPEN: usize = 500;

pub(crate) fn slots() -> Slots {
    Slots::new(MAX_ACTIVE, STALLED_AFTER, MAX_OPEN)
}

impl Service {
    /// Sends deliveries as they become due, until `stop`. Attempts that still run then are cut short.
    pub async fn deliver_to_connections(&self, stop: CancellationToken) {
        let wake = Arc::new(Notify::new());
        let looking = async {
            // A code host's events are lost while the process or its database is away.
            let mut was_away = true;
            loop {
                let pause = self.look_for_deliveries(&wake).await.inspect_err(|error| tracing::warn!(%error, "deliveries are delayed"));
                if pause.is_err() {
                    was_away = true;
                } else if was_away {
                    was_away = db::readings::queue_all(&self.db).await.is_err();
                }
                tokio::time::sleep(pause.unwrap_or(IDLE_POLL)).await;
            }
        };
        let starting = async {
            while stop.run_until_cancelled(wake.notified()).await.is_some() {
                if let Err(error) = self.start_due_deliveries(&wake).await {
                    tracing::warn!(%error, "deliveries are delayed");
                }
            }
        };
        let closing = async {
            stop.run_until_cancelled(looking).await;
            self.delivery_slots.close();
        };
        tokio::join!(starting, closing);
    }

    /// Tries every delivery that is due, and waits for the answers.
    pub async fn send_due_deliveries(&self) -> Result<()> {
        let wake = Arc::default();
        self.look_for_deliveries(&wake).await?;
        while !futures::future::join_all(self.start_due_deliveries(&wake).await?).await.is_empty() {}
        Ok(())
    }

    /// Numbers new events, which queues their deliveries, and queues direct messages and readings. Returns the pause until the next look.
    async fn look_for_deliveries(&self, wake: &Notify) -> Result<Duration> {
        let now = self.clock.now();
        let work = db::leases::find_work(&self.db, now, now - READING_INTERVAL).await?;
        if work.is_restored {
            db::restores::notice(&self.db).await?;
        }
        if work.has_unread {
            db::readings::queue_regular(&self.db, now - READING_INTERVAL, now).await?;
        }
        if work.is_due {
            wake.notify_one();
        }
        for team in work.behind {
            match db::events::number(&self.db, team, self.clock.now()).await {
                Ok(()) => wake.notify_one(),
                Err(error) => tracing::warn!(%error, "a team's deliveries are delayed"),
            }
        }
        if work.has_bots {
            self.queue_direct_messages().await?;
        }
        Ok(if work.has_connections { POLL } else { IDLE_POLL })
    }

    /// Starts a task for each connection that has something due. Each wakes the worker when it ends, so a backlog waits for no poll.
    async fn start_due_deliveries(&self, wake: &Arc<Notify>) -> Result<Vec<JoinHandle<()>>> {
        let mut started = Vec::new();
        while let Some(slot) = self.delivery_slots.take().await {
            let now = self.clock.now();
            let Some(lease) = db::leases::take(&self.db, now, now + LEASE).await? else { break };
            let (service, wake) = (self.clone(), wake.clone());
            started.push(self.config.tasks.spawn(async move {
                match service.use_lease(slot, lease).await {
                    Ok(()) => wake.notify_one(),
                    Err(error) => tracing::warn!(%error, "a delivery waits for its lease to run out"),
                }
            }));
        }
        Ok(started)
    }

    /// Frees the lease also if shutdown cuts the attempt short, so that the next process repeats it at once.
    async fn use_lease(&self, slot: Slot, lease: Lease) -> Result<()> {
        let pause = slot.run(Box::pin(self.attempt_delivery(lease.connection))).await.transpose()?.flatten();
        let now = self.clock.now();
        Ok(db::leases::release(&self.db, lease, now, pause.map(|pause| now + pause)).await?)
    }
}
