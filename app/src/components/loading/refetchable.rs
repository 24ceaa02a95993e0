//! A value from the server that the page can refetch when it changes.

use std::future::Future;
use std::pin::Pin;

use leptos::prelude::*;
use leptos::task::spawn_local;
use model::error::{AppError, Result};

type Fetch<T> = Box<dyn Fn() -> Pin<Box<dyn Future<Output = Result<T>>>> + Send + Sync>;

/// Starts with the page's initial data. A failed fetch keeps the current value; the status line reports the outage.
pub struct Refetchable<T: Send + Sync + 'static> {
    value: RwSignal<T>,
    /// The error of the last fetch.
    error: RwSignal<Option<AppError>>,
    /// Fires when a fetch brings the value that is already there.
    confirmed: Trigger,
    fetcher: StoredValue<Fetcher<T>>,
}

struct Fetcher<T> {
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
        let fetch: Fetch<T> = Box::new(move || Box::pin(fetch()));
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
        let asked = self.fetcher.try_update_value(|Fetcher { fetch, turn, holds }| {
            *turn += 1;
            (*holds == 0).then(|| (*turn, fetch()))
        });
        let Some((turn, answer)) = asked.flatten() else { return };
        spawn_local(async move {
            let answer = answer.await;
            // The page may have been left, which disposes these signals.
            let newest = self.fetcher.try_with_value(|fetcher| fetcher.turn) == Some(turn);
            if newest {
                self.error.try_set(answer.as_ref().err().cloned());
            }
            let Ok(answer) = answer else { return };
            match self.value.try_with_untracked(|current| *current == answer).filter(|_| newest) {
                Some(true) => self.confirmed.notify(),
                Some(false) => self.value.set(answer),
                None => {}
            }
        });
    }
}
