//! One attempt to send a queued e-mail, and the record of how it went.

use bus::Hint;
use db::outgoing_mail::{ClaimedMail, Ending, NewMail};
use mail::{Email, MailError};
use model::ids::AccountId;
use model::retry;
use platform::clock::fresh_id;
use serde_json::Value;
use uuid::Uuid;

use super::{LEASE, Letter, Slot, Topic, was_sent};
use crate::{Result, Service};

pub(crate) enum Attempted {
    Sent,
    Failed(MailError),
    /// The process is stopping, and leaves the e-mail to the next one.
    Interrupted,
}

/// Returns how an e-mail ends, if another attempt cannot help. Only `Refused` asks people to check the address.
pub(crate) fn ending_after(error: &MailError) -> Option<Ending> {
    match error {
        MailError::Refused(_) => Some(Ending::Refused),
        MailError::RefusedText(_) => Some(Ending::GivenUp),
        MailError::Temporary(_) | MailError::Settings(_) | MailError::NoToken(_) => None,
    }
}

impl Service {
    pub(super) async fn attempt_new(self, id: Uuid, letter: Letter) {
        let Some(slot) = self.mail_slots.take().await else { return };
        let attempt = async {
            let now = self.clock.now();
            let Some(mail) = db::outgoing_mail::claim(&self.db, Some(id), now, now + LEASE).await? else { return Ok(false) };
            self.attempt(slot, mail, Some(letter)).await
        };
        was_sent(attempt.await);
    }

    /// Returns whether the e-mail was sent. `known` is its letter, if this process has just queued it.
    pub(super) async fn attempt(&self, slot: Slot, mail: ClaimedMail, known: Option<Letter>) -> Result<bool> {
        let now = self.clock.now();
        if mail.expires_at <= now {
            db::outgoing_mail::finish(&self.db, mail.id, Ending::GivenUp, None).await?;
            return Ok(false);
        }
        let written = async {
            let letter = known.map_or_else(|| serde_json::from_value(mail.letter.clone()), Ok)?;
            let email = Box::pin(self.write_letter(&letter, &mail.recipient)).await?;
            Result::<_>::Ok(email.map(|email| (letter, email)))
        };
        let (letter, email) = match written.await {
            Ok(Some(written)) => written,
            Ok(None) => return Ok(db::outgoing_mail::delete(&self.db, mail.id).await.map(|()| false)?),
            Err(error) => {
                let retry = serde_json::from_value(mail.letter).map_or(retry::MAIL, |letter: Letter| letter.retry());
                db::outgoing_mail::postpone(&self.db, mail.id, now + retry.pause_at(now - mail.created_at), None).await?;
                return Err(error);
            }
        };
        let attempted = self.transmit(slot, &mail.recipient, email.with_origin(mail.id, mail.created_at)).await;
        self.record_attempt(&mail, &letter, &attempted).await?;
        if let Letter::GuestLink { link } | Letter::GuestReply { link, .. } = letter {
            self.bus.publish(Hint::Proposal { team: link.team, id: link.proposal });
        }
        Ok(matches!(attempted, Attempted::Sent))
    }

    async fn record_attempt(&self, mail: &ClaimedMail, letter: &Letter, attempted: &Attempted) -> sqlx::Result<()> {
        let now = self.clock.now();
        match attempted {
            Attempted::Sent => db::outgoing_mail::finish(&self.db, mail.id, Ending::Sent, None).await,
            Attempted::Interrupted => db::outgoing_mail::postpone(&self.db, mail.id, now, None).await,
            Attempted::Failed(error) => {
                let (ending, error) = (ending_after(error), error.to_string());
                let retry = letter.retry();
                let next = now + retry.pause_at(now - mail.created_at);
                if ending.is_none() && retry.allows(mail.attempts, next - mail.created_at) {
                    db::outgoing_mail::postpone(&self.db, mail.id, next, Some(&error)).await
                } else {
                    db::outgoing_mail::finish(&self.db, mail.id, ending.unwrap_or(Ending::GivenUp), Some(&error)).await
                }
            }
        }
    }

    /// Hands an e-mail to the mail server, and keeps a failure for the operator's page.
    pub(crate) async fn transmit(&self, slot: Slot, to: &str, email: Email) -> Attempted {
        let Some(mailer) = &self.config.mail else { return Attempted::Interrupted };
        let Some(result) = slot.run(Box::pin(mailer.send(to, email))).await else { return Attempted::Interrupted };
        let Err(error) = result else { return Attempted::Sent };
        tracing::warn!(%error, "mail could not be sent");
        if let Err(error) = db::instance::update_mail_error(&self.db, &error.to_string(), self.clock.now()).await {
            tracing::warn!(%error, "the failure of a mail could not be stored");
        }
        Attempted::Failed(error)
    }

    /// Records that someone's notifications will not reach them, for their settings and the operator's page.
    pub(crate) async fn report_lost_digest(&self, account: AccountId, to: &str, ending: Ending, error: &MailError) -> Result<()> {
        let (id, topic, mut change) = (fresh_id(), Topic::Notifications(account).to_string(), self.change_without_role().await?);
        let at = change.at;
        let mail = NewMail { id, topic: &topic, label: "Notifications", recipient: to, letter: &Value::Null, at, due: at, expires: at };
        db::outgoing_mail::delete_by_topic(&mut *change.tx, &topic).await?;
        db::outgoing_mail::insert(&mut change.tx, mail).await?;
        db::outgoing_mail::finish(&mut *change.tx, id, ending, Some(&error.to_string())).await?;
        change.commit().await
    }
}
