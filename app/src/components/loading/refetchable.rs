//! A value from the server that the page can refetch when it changes.

use std::future::Future;
use std::pin::Pin;
use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;
use model::error::{AppError, Result};

type Answer<T> = Pin<Box<dyn Future<Output = Result<T>>>>;
type Fetch<T> = Arc<dyn Fn(Refetchable<T>) + Send + Sync>;

/// Starts with the page's initial data. A failed fetch keeps the current value; the status line reports the outage.
pub struct Refetchable<T: Send + Sync + 'static> {
    value: RwSignal<T>,
    /// The error of the last fetch.
    error: RwSignal<Option<AppError>>,
    /// Fires when a fetch brings the value that is already there.
    confirmed: Trigger,
    fetcher: StoredValue<Fetcher<T>>,
}

struct Fetcher<T: Send + Sync + 'static> {
    fetch: Fetch<T>,
    /// Counts fetches, so that a slow older response never overwrites a newer one.
    turn: u32,
    holds: u32,
}

impl<T: Send + Sync + 'static> Clone for Refetchable<T> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<T: Send + Sync + 'static> Copy for Refetchable<T> {}

impl<T: Clone + PartialEq + Send + Sync + 'static> Refetchable<T> {
    pub fn new<F>(first: T, fetch: impl Fn() -> F + Send + Sync + 'static) -> Self
    where
        F: Future<Output = Result<T>> + 'static,
    {
        Self::with_fetch(first, Arc::new(move |own| own.fetch(&|| Box::pin(fetch()))))
    }

    /// For a value that shares its request with others. A refetch only sets `is_stale`, and the sender of that request calls
    /// [`Self::begin`] and [`Self::finish`].
    pub fn shared(first: T, is_stale: RwSignal<bool>) -> Self {
        Self::with_fetch(first, Arc::new(move |_| is_stale.set(true)))
    }

    fn with_fetch(first: T, fetch: Fetch<T>) -> Self {
        let fetcher = StoredValue::new(Fetcher { fetch, turn: 0, holds: 0 });
        Self { value: RwSignal::new(first), error: RwSignal::new(None), confirmed: Trigger::new(), fetcher }
    }

    pub fn get(self) -> T {
        self.value.get()
    }

    /// Also tracks a fetch that changes nothing, for a field whose typed text the server has tidied into the old value.
    pub fn get_confirmed(self) -> T {
        self.confirmed.track();
        self.get()
    }

    pub fn with<U>(self, part: impl FnOnce(&T) -> U) -> U {
        self.value.with(part)
    }

    /// Reads the value without tracking it.
    pub fn with_untracked<U>(self, part: impl FnOnce(&T) -> U) -> U {
        self.value.with_untracked(part)
    }

    /// Changes the value ahead of the server.
    pub fn update(self, change: impl FnOnce(&mut T)) {
        self.value.try_update(change);
    }

    /// Takes no value from the server until [`Self::release`], because it may or may not include a change that is on its way.
    pub fn hold(self) {
        self.fetcher.update_value(|fetcher| {
            fetcher.holds += 1;
            fetcher.turn += 1;
        });
    }

    /// Ends one hold, and refetches after the last.
    pub fn release(self) {
        self.fetcher.try_update_value(|fetcher| fetcher.holds -= 1);
        self.refetch();
    }

    /// Returns the error of the last fetch, for values that have no initial data.
    pub fn error(self) -> Option<AppError> {
        self.error.get()
    }

    /// Refetches whenever `changed` is set to true, and immediately if it already is.
    pub fn refetch_when(self, changed: RwSignal<bool>) {
        Effect::new(move || {
            if changed.get() {
                self.refetch();
            }
        });
    }

    /// Fetches the value again. Browser only.
    pub fn refetch(self) {
        if let Some(fetch) = self.fetcher.try_with_value(|fetcher| fetcher.fetch.clone()) {
            fetch(self);
        }
    }

    fn fetch(self, ask: &dyn Fn() -> Answer<T>) {
        let Some(turn) = self.begin() else { return };
        let answer = ask();
        spawn_local(async move { _ = self.finish(turn, answer.await) });
    }

    /// Returns the turn of a new fetch, or `None` during a hold.
    pub fn begin(self) -> Option<u32> {
        let next = |Fetcher { turn, holds, .. }: &mut Fetcher<T>| {
            *turn += 1;
            (*holds == 0).then_some(*turn)
        };
        self.fetcher.try_update_value(next).flatten()
    }

    /// Takes the answer of a fetch. Returns false if a later fetch or a hold has begun, or if the page was left.
    pub fn finish(self, turn: u32, answer: Result<T>) -> bool {
        if self.fetcher.try_with_value(|fetcher| fetcher.turn) != Some(turn) {
            return false;
        }
        self.error.set(answer.as_ref().err().cloned());
        match answer {
            Ok(answer) if self.value.with_untracked(|current| *current == answer) => self.confirmed.notify(),
            Ok(answer) => self.value.set(answer),
            Err(_) => {}
        }
        true
    }
}
