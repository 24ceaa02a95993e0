//! Keyset pagination: "Show more" appends the next page of rows.

use std::future::Future;
use std::pin::Pin;

use leptos::prelude::*;
use leptos::task::spawn_local;
use model::error::AppError;
use model::page::Page;

use crate::components::{Notice, Spinner, Tone};

type PageFuture<T> = Pin<Box<dyn Future<Output = Result<Page<T>, AppError>>>>;

/// The rows loaded after the first page, and the cursor of the next page.
#[derive(Debug)]
pub struct Pagination<T: Send + Sync + 'static> {
    pub more: RwSignal<Vec<T>>,
    pub(super) next: RwSignal<Option<String>>,
    busy: RwSignal<bool>,
    pub(super) error: RwSignal<Option<AppError>>,
}

impl<T: Send + Sync + 'static> Clone for Pagination<T> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<T: Send + Sync + 'static> Copy for Pagination<T> {}

impl<T: Send + Sync + 'static> Pagination<T> {
    /// Starts after a first page whose cursor is `next`.
    pub fn after(next: Option<String>) -> Self {
        Self { more: RwSignal::default(), next: RwSignal::new(next), busy: RwSignal::new(false), error: RwSignal::new(None) }
    }

    fn fetch(self, answer: PageFuture<T>) {
        self.busy.set(true);
        spawn_local(async move {
            match answer.await {
                Ok(page) => {
                    self.more.update(|rows| rows.extend(page.items));
                    self.next.set(page.next);
                    self.error.set(None);
                }
                Err(error) => self.error.set(Some(error)),
            }
            self.busy.set(false);
        });
    }
}

/// The "Show more" button, hidden when there are no more pages.
#[component]
pub fn ShowMore<T, F>(
    pages: Pagination<T>,
    /// Fetches the page after a cursor.
    fetch: F,
) -> impl IntoView
where
    T: Send + Sync + 'static,
    F: Fn(String) -> PageFuture<T> + Copy + Send + Sync + 'static,
{
    let button = move || {
        let next = pages.next.get()?;
        Some(view! {
            <div class="more">
                <button type="button" class="button" disabled=move || pages.busy.get() on:click=move |_| pages.fetch(fetch(next.clone()))>
                    {move || pages.busy.get().then(|| view! { <Spinner/> })}
                    "Show more"
                </button>
            </div>
        })
    };
    view! {
        {move || pages.error.get().map(|error| view! { <Notice tone=Tone::Danger>{error.to_string()}</Notice> })}
        {button}
    }
}
