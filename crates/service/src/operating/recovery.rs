//! After a restore, the server admits only operators and the people whom they name, until an operator opens it.
//!
//! Tokens admit nobody meanwhile, because the restore may have brought back a revoked one.

use std::sync::atomic::Ordering;
use std::time::Duration;

use api::operator::{AdmitPerson, OpenServer};
use async_trait::async_trait;
use db::accounts::AccountKind;
use model::account::Caller;
use model::ids::AccountId;
use model::recovery::{CLOSED, Restore};
use time::OffsetDateTime;
use tokio_util::sync::CancellationToken;

use super::security_events::Action;
use crate::access::require_operator;
use crate::{Actor, Error, Handle, Result, Service};

/// A server that keeps running while its database is restored closes after at most this long.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// Long enough for every operator to have seen the reminder of a restore.
const REMINDER_PERIOD: time::Duration = time::Duration::days(30);
/// Anybody beyond these is admitted by their address.
const MAX_ADMISSIONS: i64 = 500;

impl Service {
    /// Records a restore that has happened since the last look, and returns whether the server is closed.
    pub async fn look_for_restore(&self) -> Result<bool> {
        db::recovery::notice(&mut *self.db.acquire().await?).await?;
        self.reload_closed().await
    }

    /// Looks before the first request is served. If the database does not answer, every request asks it until it does.
    pub async fn starts_closed(&self) -> bool {
        self.was_closed.store(true, Ordering::Relaxed);
        self.look_for_restore().await == Ok(true)
    }

    /// Looks for restores until `stop`.
    pub async fn watch_for_restores(self, stop: CancellationToken) {
        let rounds = async {
            loop {
                tokio::time::sleep(POLL_INTERVAL).await;
                if let Err(error) = self.look_for_restore().await {
                    tracing::debug!(%error, "the look for a restore will be repeated");
                }
            }
        };
        stop.run_until_cancelled(rounds).await;
    }

    /// An open server answers from memory. A closed one asks the database, so that opening it takes effect in every process at once.
    pub async fn is_closed(&self) -> Result<bool> {
        Ok(self.was_closed.load(Ordering::Relaxed) && self.reload_closed().await?)
    }

    async fn reload_closed(&self) -> Result<bool> {
        let is_closed = db::recovery::is_closed(&self.db).await?;
        self.was_closed.store(is_closed, Ordering::Relaxed);
        Ok(is_closed)
    }

    /// Refuses everybody while the server is closed.
    pub async fn require_open_server(&self) -> Result<()> {
        if self.is_closed().await? { Err(Error::unavailable(CLOSED)) } else { Ok(()) }
    }

    /// Refuses an account that may not come in while the server is closed.
    pub async fn require_admitted(&self, account: AccountId) -> Result<()> {
        if self.is_closed().await? && !db::recovery::is_admitted(&self.db, account).await? {
            return Err(Error::unavailable(CLOSED));
        }
        Ok(())
    }

    /// Records a restore that looks like a failover, such as that of a snapshot.
    pub async fn declare_restore(&self) -> Result<()> {
        let mut change = self.change_without_role().await?;
        db::recovery::record(&mut change.tx, None).await?;
        change.commit().await
    }

    pub async fn admit_person(&self, email: &str, actor: Actor) -> Result<()> {
        let mut change = self.change_as(actor).await?;
        db::instance::lock(&mut *change.tx).await?;
        if !db::recovery::is_closed(&mut *change.tx).await? {
            return Err(Error::conflict("not-closed", "Quorum is open to everybody, so nobody needs to be admitted."));
        }
        let found = db::accounts::find_by_email(&mut *change.tx, email.trim()).await?;
        let Some(person) = found.filter(|account| account.kind == AccountKind::Person && !account.suspended) else {
            return Err(Error::invalid("email", format!("Nobody who can sign in has the address {}.", email.trim())));
        };
        if db::recovery::admit(&mut change.tx, person.id).await? {
            change.log(Action::Admitted, person.id, "");
        }
        change.commit().await
    }

    /// Returns false if the server was open already.
    pub async fn open_server(&self, actor: Actor) -> Result<bool> {
        let mut change = self.change_as(actor).await?;
        let was_closed = db::recovery::open(&mut change.tx).await?;
        if was_closed {
            change.log(Action::Opened, None, "");
        }
        change.commit().await.map(|()| was_closed)
    }

    pub(super) async fn describe_restore(&self, at: OffsetDateTime, backup: Option<OffsetDateTime>) -> Result<Restore> {
        let is_closed = db::recovery::is_closed(&self.db).await?;
        let admissions = if is_closed { db::recovery::list_admissions(&self.db, MAX_ADMISSIONS).await? } else { Vec::new() };
        Ok(Restore { at, backup, is_recent: self.clock.now() - at < REMINDER_PERIOD, is_closed, admissions })
    }
}

#[async_trait]
impl Handle<AdmitPerson> for Service {
    async fn handle(&self, caller: &Caller, AdmitPerson { email }: AdmitPerson) -> Result<()> {
        require_operator(caller)?;
        self.admit_person(&email, caller.into()).await
    }
}

#[async_trait]
impl Handle<OpenServer> for Service {
    async fn handle(&self, caller: &Caller, _: OpenServer) -> Result<()> {
        require_operator(caller)?;
        self.open_server(caller.into()).await.map(drop)
    }
}
