//! Attempts a delivery, and decides when a failed one is tried again.

use db::deliveries::DueDelivery;
use model::ids::ConnectionId;
use model::integration::{DeliveryState, Purpose};
use model::mailing::timing::MAX_RETRY_DELAY;
use time::{Duration, OffsetDateTime};
use tokio::time::timeout;

use super::attempt::Outcome;
use super::chat;
use super::connections::TEST;
use super::secrets::{Opened, WRONG_KEY};
use crate::{Result, Service};

/// For all requests of an attempt together, so that it ends before its lease.
const LONGEST_ATTEMPT: std::time::Duration = std::time::Duration::from_secs(50);

/// The pauses of the schedule in Standard Webhooks 1.0.0, “Deliverability and reliability”, in seconds.
const PAUSES: [i64; MAX_ATTEMPTS as usize - 1] = [5, 300, 1_800, 2 * 3_600, 5 * 3_600, 10 * 3_600, 14 * 3_600, 20 * 3_600, 24 * 3_600];
pub(super) const MAX_ATTEMPTS: i32 = 10;

/// A message that reaches its channel later than this is noise.
pub(super) const CHANNEL_GIVE_UP: Duration = Duration::HOUR;

impl Service {
    /// Attempts a leased connection's next delivery. Returns the pause that the other side has asked for.
    pub(super) async fn attempt_delivery(&self, connection: ConnectionId) -> Result<Option<Duration>> {
        let Some(due) = db::deliveries::start_next(&self.db, connection, self.clock.now()).await? else { return Ok(None) };
        let Some(row) = db::connections::list(&self.db, None, Some(connection)).await?.pop() else { return Ok(None) };
        let outcome = match self.open(row.clone()) {
            Some(opened) => match timeout(LONGEST_ATTEMPT, self.send_delivery(&opened, &due)).await {
                Ok(outcome) => outcome.unwrap_or_else(|error| Outcome::failed(error.to_string())),
                Err(_) => Outcome::failed("It answered too slowly."),
            },
            None => Outcome::Gone(WRONG_KEY.into()),
        };
        let now = self.clock.now();
        let (state, words, next, pause) = match &outcome {
            Outcome::Delivered(words) => (DeliveryState::Delivered, words.as_str(), now, chat::pause_after(row.kind)),
            Outcome::Skipped => (DeliveryState::Skipped, "", now, None),
            Outcome::Refused(why) => (DeliveryState::Failed, why.as_str(), now, None),
            // It waits until somebody switches the connection on again.
            Outcome::Gone(why) => (DeliveryState::Waiting, why.as_str(), OffsetDateTime::UNIX_EPOCH, None),
            Outcome::Failed { why, .. } | Outcome::Denied(why) => {
                let pause = outcome.pause();
                // A person's new items wait for the same direct message, so its pauses stay as short as an e-mail's.
                let longest = if row.kind.purpose() == Purpose::DirectMessages { MAX_RETRY_DELAY } else { Duration::MAX };
                let next = retry_delay(due.attempts).map(|delay| now + delay.min(longest).max(pause.unwrap_or_default()));
                let next = next.filter(|next| row.kind.purpose() != Purpose::Channel || *next - due.created_at <= CHANNEL_GIVE_UP);
                (next.map_or(DeliveryState::Failed, |_| DeliveryState::Waiting), why.as_str(), next.unwrap_or(now), pause)
            }
        };
        db::deliveries::finish(&self.db, due.id, (state, words), next).await?;
        // A reading says nothing of a connection's health: a token can read without writing, and the other way round.
        if due.kind == db::readings::TYPE && !matches!(outcome, Outcome::Gone(_)) {
            // Its pause holds only the other readings, because a status that is not even tried would warn nobody.
            if let Some(pause) = pause {
                db::readings::postpone(&self.db, row.id, now + pause).await?;
            }
            return Ok(None);
        }
        if row.kind.purpose() == Purpose::CodeHost {
            self.note_status_outcome(&row, &due, &outcome).await?;
        }
        self.note_outcome(&row, &outcome, due.attempts).await.map(|()| pause)
    }

    async fn send_delivery(&self, connection: &Opened, due: &DueDelivery) -> Result<Outcome> {
        match connection.row.kind.purpose() {
            Purpose::Webhook => self.send_event(connection, due).await,
            _ if due.kind == TEST => Ok(Outcome::Refused("To repeat a test, use “Send a test”.".into())),
            Purpose::Channel => self.post_to_channel(connection, due).await,
            Purpose::DirectMessages => self.send_direct_message(connection, due).await,
            Purpose::CodeHost if due.kind == db::readings::TYPE => Box::pin(self.read_pull_requests(connection, due)).await,
            Purpose::CodeHost => self.post_status(connection, due).await,
        }
    }
}

/// Returns the pause after a delivery's n-th failure, or `None` after the last. The jitter keeps retries from arriving together.
fn retry_delay(attempts: i32) -> Option<Duration> {
    Some(Duration::seconds(*PAUSES.get(usize::try_from(attempts - 1).ok()?)?) * rand::random_range(0.9..1.1_f64))
}
