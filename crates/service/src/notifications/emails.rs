//! Sends inbox notifications by e-mail. A burst becomes one e-mail for each proposal, which leaves out the items that are already done.

use db::mailing::{MailRecipient, MailSchedule, UnsentEntry};
use db::outgoing_mail::Ending;
use mail::{Email, MailError};
use model::ids::AccountId;
use model::retry;
use time::{Duration, OffsetDateTime};
use uuid::Uuid;

use super::outgoing_mail::{Attempted, LEASE, Slot, Topic, ending_after};
use crate::{Error, Result, Service};

mod digest;
pub(crate) mod guests;
mod html;
mod text;

/// An e-mail is sent when nothing new has arrived for this long.
const QUIET_PERIOD: Duration = Duration::minutes(2);

/// An e-mail is sent without a quiet period when its oldest item has waited this long, because a discussion can go on for hours.
const MAX_DELAY: Duration = Duration::minutes(10);

/// An e-mail waits this long for the direct message that replaces it: the longest delay, and three attempts.
const CHAT_WAIT: Duration = Duration::minutes(20);

/// Returns the times that decide whether an e-mail or a direct message is due.
pub(crate) fn schedule(now: OffsetDateTime) -> MailSchedule {
    MailSchedule {
        now,
        quiet_since: now - QUIET_PERIOD,
        waiting_since: now - MAX_DELAY,
        lease_until: now + LEASE,
        chat_after: now - CHAT_WAIT,
    }
}

impl Service {
    /// Turns off e-mail for the account that has this unsubscribe key.
    pub async fn unsubscribe(&self, key: &str) -> Result<()> {
        let unknown = || Error::missing("This unsubscribe link is not valid. Sign in and turn off e-mail in your settings.");
        let key = key.parse::<Uuid>().map_err(|_| unknown())?;
        let mut change = self.change_without_role().await?;
        if !db::mailing::unsubscribe(&mut change.tx, key).await? {
            return Err(unknown());
        }
        change.commit().await
    }

    /// Sends someone their next e-mail, and returns whether one was sent.
    pub(crate) async fn send_digest(&self, slot: Slot, recipient: &MailRecipient) -> Result<bool> {
        let mut unsent = db::mailing::list_unsent(&self.db, recipient.account, self.clock.now() - CHAT_WAIT).await?;
        let account = AccountId(recipient.account);
        let email = self.compose_digest(account, &mut unsent, recipient.key).await?;
        let newest = unsent.iter().filter(|entry| entry.is_relevant).map(|entry| entry.position.at).max();
        let email = email.zip(newest).map(|(email, newest)| email.with_origin(recipient.key, newest));
        let id = email.as_ref().and_then(Email::id_in_thread);
        let attempted = match email {
            Some(email) => Some(self.transmit(slot, &recipient.email, email).await),
            None => None,
        };
        match &attempted {
            None => self.mark_sent(&unsent, None).await?,
            Some(Attempted::Sent) => {
                self.mark_sent(&unsent, id).await?;
                db::outgoing_mail::delete_by_topic(&self.db, &Topic::Notifications(account).to_string()).await?;
            }
            Some(Attempted::Failed(error)) => {
                let Some(ending) = ending_after(error) else { return self.schedule_retry(recipient, unsent, error).await.map(|()| false) };
                self.mark_sent(&unsent, None).await?;
                self.report_lost_digest(account, &recipient.email, ending, error).await?;
            }
            Some(Attempted::Interrupted) => {}
        }
        db::mailing::update_next_send(&self.db, recipient.account, None).await?;
        Ok(matches!(attempted, Some(Attempted::Sent)))
    }

    /// Keeps these entries out of later e-mails.
    async fn mark_sent(&self, entries: &[UnsentEntry], mail: Option<Uuid>) -> Result<()> {
        for entry in entries {
            db::mailing::mark_sent(&self.db, entry, mail.filter(|_| entry.is_relevant)).await?;
        }
        Ok(())
    }

    /// Schedules the next attempt, and leaves the entries that are too old for one to the inbox.
    async fn schedule_retry(&self, recipient: &MailRecipient, unsent: Vec<UnsentEntry>, error: &MailError) -> Result<()> {
        let now = self.clock.now();
        let (old, recent): (Vec<_>, Vec<_>) = unsent.into_iter().partition(|entry| now - entry.since >= retry::MAIL.lifetime);
        if !old.is_empty() {
            tracing::warn!(account = %recipient.account, entries = old.len(), "gave up on an e-mail that could not be sent for two days");
            self.mark_sent(&old, None).await?;
            self.report_lost_digest(AccountId(recipient.account), &recipient.email, Ending::GivenUp, error).await?;
        }
        let next = recent.iter().map(|entry| now - entry.since).max().map(|age| now + retry::MAIL.pause_at(age));
        Ok(db::mailing::update_next_send(&self.db, recipient.account, next).await?)
    }
}
