//! What one account can ask of one process, so that no one can slow it down for the others. People who work never notice these limits.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};

use model::account::Caller;
use model::error::AppError;
use model::ids::AccountId;
use time::{Duration, OffsetDateTime};
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

use crate::{Error, Result, Service};

/// Further requests of the account wait, and hold neither a core nor a database connection meanwhile.
pub(crate) const CONCURRENT_REQUESTS: usize = 4;
/// One for each open tab.
const EVENT_SOCKETS: usize = 100;
/// Requests that wait for an event. They hold no core and no connection, only a few kilobytes each.
const WAITING_REQUESTS: usize = 1_000;
/// By then every bucket is full again.
const IDLE: Duration = Duration::minutes(10);

/// A kind of request that costs much more than others.
#[derive(Clone, Copy, Debug)]
pub enum Cost {
    Search,
    /// Comparisons, architecture pages and the map.
    Analysis,
    /// Comments and suggestions.
    Comment,
    /// Outlines and the places of threads, which a page asks for after every pause in typing.
    Placement,
}

impl Cost {
    /// Returns how many may come at once, and how many each second after that.
    fn allowance(self) -> (f64, f64) {
        match self {
            Self::Search => (600.0, 10.0),
            Self::Analysis => (300.0, 2.0),
            Self::Comment => (1_200.0, 4.0),
            Self::Placement => (1_200.0, 10.0),
        }
    }
}

/// A running request or an open socket. It counts until it is dropped.
pub type Permit = OwnedSemaphorePermit;

#[derive(Default)]
pub struct AccountLimits(Mutex<HashMap<AccountId, Usage>>);

struct Usage {
    requests: Arc<Semaphore>,
    sockets: Arc<Semaphore>,
    waits: Arc<Semaphore>,
    /// For each cost, what was used of its allowance, and when that was.
    used: [(f64, OffsetDateTime); 4],
}

impl AccountLimits {
    fn with<T>(&self, account: AccountId, read: impl FnOnce(&mut Usage) -> T) -> T {
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        read(all.entry(account).or_insert_with(|| Usage {
            requests: Arc::new(Semaphore::new(CONCURRENT_REQUESTS)),
            sockets: Arc::new(Semaphore::new(EVENT_SOCKETS)),
            waits: Arc::new(Semaphore::new(WAITING_REQUESTS)),
            used: [(0.0, OffsetDateTime::UNIX_EPOCH); 4],
        }))
    }

    /// Counts a costly request, and returns whether it is allowed.
    pub fn take(&self, account: AccountId, cost: Cost, now: OffsetDateTime) -> bool {
        let (burst, per_second) = cost.allowance();
        self.with(account, |usage| {
            let (used, at) = &mut usage.used[cost as usize];
            *used = (*used - (now - *at).as_seconds_f64().max(0.0) * per_second).max(0.0);
            *at = now;
            let is_allowed = *used + 1.0 <= burst;
            *used += f64::from(u8::from(is_allowed));
            is_allowed
        })
    }

    pub fn forget_idle(&self, now: OffsetDateTime) {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).retain(|_, usage| {
            let is_held = [&usage.requests, &usage.sockets, &usage.waits].into_iter().any(|permits| Arc::strong_count(permits) > 1);
            is_held || usage.used.iter().any(|(_, at)| now - *at < IDLE)
        });
    }
}

impl Service {
    /// Waits until the account has room for another request.
    pub async fn admit_request(&self, account: AccountId) -> Result<Permit> {
        let requests = self.account_limits.with(account, |usage| usage.requests.clone());
        requests.acquire_owned().await.map_err(|closed| Error::internal(&closed))
    }

    /// Counts a socket for hints, or refuses it.
    pub fn admit_socket(&self, account: AccountId) -> Result<Permit> {
        let sockets = self.account_limits.with(account, |usage| usage.sockets.clone());
        sockets.try_acquire_owned().map_err(|_| AppError::TooMany { seconds: 30 }.into())
    }

    /// Counts a request that waits for an event, or refuses it.
    pub(crate) fn admit_wait(&self, account: AccountId) -> Result<Permit> {
        let waits = self.account_limits.with(account, |usage| usage.waits.clone());
        waits.try_acquire_owned().map_err(|_| AppError::TooMany { seconds: 30 }.into())
    }

    /// Counts a costly request, or refuses it.
    pub(crate) fn charge(&self, caller: &Caller, cost: Cost) -> Result<()> {
        self.charge_account(caller.account, cost)
    }

    pub(crate) fn charge_account(&self, account: AccountId, cost: Cost) -> Result<()> {
        if self.account_limits.take(account, cost, self.clock.now()) { Ok(()) } else { Err(AppError::TooMany { seconds: 1 }.into()) }
    }
}
