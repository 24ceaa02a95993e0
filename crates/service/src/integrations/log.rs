//! A connection's log of deliveries, and what an admin sends by hand.

use api::integrations::{ListDeliveries, SendAgain, TestConnection};
use async_trait::async_trait;
use model::account::Caller;
use model::ids::DeliveryId;
use model::integration::{Delivery, DeliveryState, Purpose};
use model::page::Page;
use platform::clock::fresh_id;

use super::attempt::Outcome;
use super::connections::TEST;
use crate::input::keyset;
use crate::people::account_limits::Cost;
use crate::{Error, Handle, Result, Service};

const PAGE_SIZE: i64 = 50;

#[async_trait]
impl Handle<TestConnection> for Service {
    async fn handle(&self, caller: &Caller, TestConnection { team, connection }: TestConnection) -> Result<Delivery> {
        let row = self.find_connection(caller, &team, connection).await?;
        self.charge(caller, Cost::Analysis)?;
        self.require_open_server().await?;
        if db::outgoing_mail::is_paused(&self.db).await? {
            return Err(Error::unavailable("This Quorum is a copy, and sends nothing until its operator allows it."));
        }
        let (opened, id, at) = (self.require_open(row)?, fresh_id(), self.clock.now());
        let outcome = match opened.row.kind.purpose() {
            Purpose::Webhook => self.send_test_event(&opened, id, at).await,
            Purpose::Channel | Purpose::DirectMessages => self.test_chat(&opened, caller).await?,
            Purpose::CodeHost => self.test_code_host(&opened).await?,
        };
        let (state, words) = match outcome {
            Outcome::Delivered(words) => (DeliveryState::Delivered, Some(words)),
            Outcome::Skipped => (DeliveryState::Skipped, None),
            Outcome::Failed { why, .. } | Outcome::Denied(why) | Outcome::Refused(why) | Outcome::Gone(why) => {
                (DeliveryState::Failed, Some(why))
            }
        };
        if state == DeliveryState::Delivered {
            self.note_success(&opened.row).await?;
            // Whoever has mended a receiver should not wait hours for the next retry.
            let (mut change, _) = self.change_connection(caller, &team, connection).await?;
            db::deliveries::requeue(&mut change.tx, connection, None).await?;
            change.commit().await?;
        }
        let done =
            Delivery { id: DeliveryId(id), r#type: TEST.into(), design: None, state, attempts: 1, outcome: words, at, next_attempt: None };
        db::deliveries::insert_finished(&self.db, connection, &done).await?;
        Ok(done)
    }
}

#[async_trait]
impl Handle<ListDeliveries> for Service {
    async fn handle(&self, caller: &Caller, ListDeliveries { team, connection, after }: ListDeliveries) -> Result<Page<Delivery>> {
        self.find_connection(caller, &team, connection).await?;
        let before = after
            .map(|after| {
                after.parse().map_err(|_| Error::invalid("after", "This cursor is not valid. Leave it out to start from the first page."))
            })
            .transpose()?;
        let rows = db::deliveries::list(&self.db, connection, before, PAGE_SIZE + 1).await?;
        let (rows, next) = keyset::page(rows, PAGE_SIZE, |(nth, _)| nth.to_string());
        Ok(Page { items: rows.into_iter().map(|(_, delivery)| delivery).collect(), next })
    }
}

#[async_trait]
impl Handle<SendAgain> for Service {
    async fn handle(&self, caller: &Caller, SendAgain { team, connection, delivery }: SendAgain) -> Result<()> {
        let (mut change, _) = self.change_connection(caller, &team, connection).await?;
        if !db::deliveries::requeue(&mut change.tx, connection, Some(delivery)).await? {
            return Err(Error::not_found("delivery"));
        }
        change.commit().await
    }
}
