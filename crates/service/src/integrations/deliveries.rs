//! Attempts a delivery, and decides when a failed one is tried again.

use db::deliveries::DueDelivery;
use model::ids::ConnectionId;
use model::integration::{DeliveryState, Purpose};
use model::retry;
use time::{Duration, OffsetDateTime};
use tokio::time::timeout;

use super::attempt::Outcome;
use super::chat;
use super::connections::TEST;
use super::secrets::{Opened, WRONG_KEY};
use crate::{Result, Service};

/// For all requests of an attempt together, so that it ends before its lease.
const LONGEST_ATTEMPT: std::time::Duration = std::time::Duration::from_secs(50);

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
                let next = next_attempt(row.kind.purpose(), &due, now, pause);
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

/// Returns when to try a failed delivery again, if at all. `asked` is the pause that the other side has asked for.
fn next_attempt(purpose: Purpose, due: &DueDelivery, now: OffsetDateTime, asked: Option<Duration>) -> Option<OffsetDateTime> {
    let retry = match purpose {
        Purpose::Webhook | Purpose::CodeHost => retry::DELIVERY,
        Purpose::Channel => retry::CHANNEL_MESSAGE,
        Purpose::DirectMessages => retry::DIRECT_MESSAGE,
    };
    // The jitter keeps retries from arriving together.
    let pause = retry.pause_after(due.attempts) * rand::random_range(0.9..1.0_f64);
    let next = now + pause.max(asked.unwrap_or_default());
    retry.allows(due.attempts, next - due.created_at).then_some(next)
}
