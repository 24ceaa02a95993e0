//! The queue of e-mails. A use case stores what to write, and the attempts run outside its request.

use mail::LONGEST_SESSION;
use model::mailing::{Delivery, MailReport};
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;
use uuid::Uuid;

use crate::{Error, Result, Service};

mod attempt;
mod letter;
mod operator;
mod slots;

pub(crate) use attempt::{Attempted, ending_after};
pub(crate) use letter::{GuestLink, Letter, Topic};
pub(crate) use slots::{Slot, Slots};

/// It outlasts the longest session, so that no other process sends an e-mail that one still waits for.
pub(crate) const LEASE: std::time::Duration = LONGEST_SESSION.saturating_add(std::time::Duration::from_mins(3));

/// How often to look for e-mails whose next attempt is due.
const POLL_INTERVAL: std::time::Duration = std::time::Duration::from_secs(5);

impl Service {
    pub(crate) fn sends_mail(&self) -> bool {
        self.config.mail.is_some()
    }

    /// Refuses to queue an e-mail that someone would wait for in vain.
    pub(crate) async fn require_mail_not_paused(&self) -> Result<()> {
        self.require_open_server().await?;
        if db::outgoing_mail::is_paused(&self.db).await? {
            return Err(Error::unavailable("This Quorum is a copy, and sends no e-mail until its operator allows it."));
        }
        Ok(())
    }

    /// Queues an e-mail that belongs to no other change, and starts its first attempt. The handle only tells when that has ended.
    pub(crate) async fn queue_mail(&self, to: &str, letter: Letter) -> Result<JoinHandle<()>> {
        let mut change = self.change_without_role().await?;
        let id = change.store_mail(to, &letter).await?;
        change.commit().await?;
        Ok(self.start_mail(id, letter))
    }

    /// Starts the first attempt at an e-mail that was just stored.
    pub(crate) fn start_mail(&self, id: Uuid, letter: Letter) -> JoinHandle<()> {
        self.config.tasks.spawn(self.clone().attempt_new(id, letter))
    }

    /// Returns what became of the newest e-mail of each topic, without the mail server's words.
    pub(crate) async fn mail_reports(&self, topics: impl IntoIterator<Item = Topic> + Send) -> Result<Vec<Option<MailReport>>> {
        let topics: Vec<String> = topics.into_iter().map(|topic| topic.to_string()).collect();
        let rows = if topics.is_empty() { Vec::new() } else { db::outgoing_mail::list_newest(&self.db, &topics).await? };
        let report =
            |topic: &String| rows.iter().find(|row| row.topic == *topic).map(|row| MailReport { error: None, ..row.report.clone() });
        Ok(topics.iter().map(report).collect())
    }

    pub(crate) async fn find_delivery(&self, topic: Topic) -> Result<Option<Delivery>> {
        Ok(self.mail_reports([topic]).await?.pop().flatten().map(|report| report.delivery))
    }

    /// Sends e-mails as they become due, until `stop`. Attempts that still run then are cut short.
    pub async fn deliver(&self, stop: CancellationToken) {
        let rounds = async {
            while stop.run_until_cancelled(tokio::time::sleep(POLL_INTERVAL)).await.is_some() {
                if let Err(error) = self.start_due_mail(&stop).await {
                    tracing::warn!(%error, "e-mails are delayed");
                }
            }
        };
        let closing = async {
            stop.cancelled().await;
            self.mail_slots.close();
        };
        tokio::join!(rounds, closing);
    }

    /// Tries all due e-mails and returns how many were sent. Fails only without a database.
    pub async fn send_due_mail(&self, stop: &CancellationToken) -> Result<usize> {
        let mut sent = 0;
        // A person's e-mails go out one after the other.
        loop {
            let results = futures::future::join_all(self.start_due_mail(stop).await?).await;
            match results.into_iter().filter(|result| matches!(result, Ok(true))).count() {
                0 => return Ok(sent),
                more => sent += more,
            }
        }
    }

    /// Starts a task for each due e-mail, so that none waits for another. Each returns whether its e-mail was sent.
    async fn start_due_mail(&self, stop: &CancellationToken) -> Result<Vec<JoinHandle<bool>>> {
        let mut started = Vec::new();
        while self.sends_mail() && !stop.is_cancelled() {
            let Some(slot) = self.mail_slots.take().await else { break };
            let (service, now) = (self.clone(), self.clock.now());
            if let Some(mail) = db::outgoing_mail::claim(&self.db, None, now, now + LEASE).await? {
                started.push(self.config.tasks.spawn(async move { was_sent(service.attempt(slot, mail, None).await) }));
            } else if let Some(recipient) = db::mailing::claim_recipient(&self.db, super::emails::schedule(now)).await? {
                started.push(self.config.tasks.spawn(async move { was_sent(service.send_digest(slot, &recipient).await) }));
            } else {
                break;
            }
        }
        Ok(started)
    }
}

fn was_sent(result: Result<bool>) -> bool {
    result.inspect_err(|error| tracing::warn!(%error, "an e-mail is delayed")).unwrap_or_default()
}
