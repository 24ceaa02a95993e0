//! The e-mails that a change causes. They are stored with the change, and their first attempts begin after its commit.

use db::outgoing_mail::NewMail;
use platform::clock::fresh_id;
use time::Duration;
use uuid::Uuid;

use super::Change;
use crate::Result;
use crate::notifications::outgoing_mail::Letter;
use crate::signing_in::rate_limits::take_mail_token;

/// A new e-mail is left to the process that queued it for this long.
const HEAD_START: Duration = Duration::seconds(10);

impl<By> Change<By> {
    pub async fn mail(&mut self, to: &str, letter: Letter) -> Result<()> {
        let id = self.store_mail(to, &letter).await?;
        self.effects.mail.push((id, letter));
        Ok(())
    }

    /// Queues an e-mail unless e-mail is not set up or the recipient has had too many. Returns whether the e-mail was queued.
    pub async fn mail_within_limit(&mut self, to: &str, letter: Letter) -> Result<bool> {
        if !self.service.sends_mail() || !take_mail_token(&mut self.tx, to, self.at).await? {
            return Ok(false);
        }
        self.mail(to, letter).await.map(|()| true)
    }

    /// Queues a notice about this change, if e-mail is set up.
    pub async fn mail_notice(&mut self, to: &str, subject: &str, text: &str) -> Result<()> {
        if !self.service.sends_mail() {
            return Ok(());
        }
        self.mail(to, Letter::Notice { subject: subject.into(), text: text.into() }).await
    }

    /// Stores an e-mail without starting an attempt, and returns its id.
    pub async fn store_mail(&mut self, to: &str, letter: &Letter) -> Result<Uuid> {
        let (id, topic, at) = (fresh_id(), letter.topic().to_string(), self.at);
        if letter.replaces_earlier() {
            db::outgoing_mail::delete_by_topic(&mut *self.tx, &topic).await?;
        }
        let (stored, due, expires) = (serde_json::to_value(letter)?, at + HEAD_START, at + letter.retry().lifetime);
        let mail = NewMail { id, topic: &topic, label: letter.label(), recipient: to, letter: &stored, at, due, expires };
        db::outgoing_mail::insert(&mut self.tx, mail).await?;
        Ok(id)
    }
}
