//! What the operator sees of outgoing e-mail, and can do about it.

use std::time::Duration;

use api::operator::{AllowMail, SendTestMail};
use async_trait::async_trait;
use model::account::Caller;
use model::mailing::{Delivery, Outbox};

use super::{Letter, Topic};
use crate::access::require_operator;
use crate::operating::security_events::Action;
use crate::{Error, Handle, Result, Service};

const MAX_LISTED: i64 = 50;

/// How long the request for a test waits for the result. A later result appears on the page.
const TEST_PATIENCE: Duration = Duration::from_secs(10);

#[async_trait]
impl Handle<SendTestMail> for Service {
    async fn handle(&self, caller: &Caller, _: SendTestMail) -> Result<()> {
        require_operator(caller)?;
        if !self.sends_mail() {
            return Err(Error::unavailable("E-mail is not set up."));
        }
        self.require_mail_not_paused().await?;
        let attempt = self.queue_mail(&caller.email, Letter::Test { operator: caller.account }).await?;
        let _ = tokio::time::timeout(TEST_PATIENCE, attempt).await;
        let report =
            db::outgoing_mail::list_newest(&self.db, &[Topic::Test(caller.account).to_string()]).await?.pop().map(|row| row.report);
        match report.map(|report| (report.delivery, report.error)) {
            Some((Delivery::Sent, _)) => self.log_event(caller.into(), Action::TestMailSent, Some(caller.account), "").await,
            Some((_, Some(error))) => Err(Error::unavailable(error)),
            _ => Ok(()),
        }
    }
}

#[async_trait]
impl Handle<AllowMail> for Service {
    async fn handle(&self, caller: &Caller, _: AllowMail) -> Result<()> {
        require_operator(caller)?;
        let mut change = self.change_as(caller).await?;
        if db::outgoing_mail::resume(&mut change.tx).await? {
            change.log(Action::MailAllowed, None, "");
        }
        change.commit().await
    }
}

impl Service {
    pub(crate) async fn load_outbox(&self, caller: &Caller) -> Result<Outbox> {
        Ok(Outbox {
            paused: db::outgoing_mail::is_paused(&self.db).await?,
            waiting: db::outgoing_mail::count_waiting(&self.db).await?,
            unsent: db::outgoing_mail::list_unsent(&self.db, MAX_LISTED).await?,
            test: self.find_delivery(Topic::Test(caller.account)).await?,
        })
    }
}
