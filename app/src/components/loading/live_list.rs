//! A paginated list that refreshes while it is shown: the first page updates in place and the rows from "Show more" stay.

use std::future::Future;

use leptos::prelude::*;
use leptos::task::spawn_local;
use model::error::AppError;
use model::page::Page;

use crate::components::Pagination;

#[derive(Debug)]
pub struct LiveList<T: Send + Sync + 'static> {
    first: RwSignal<Vec<T>>,
    /// The state for [`crate::components::ShowMore`].
    pub pages: Pagination<T>,
    /// The query that the rows belong to. A different query resets the list.
    query: StoredValue<String>,
}

impl<T: Send + Sync + 'static> Clone for LiveList<T> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<T: Send + Sync + 'static> Copy for LiveList<T> {}

impl<T: Send + Sync + 'static> Default for LiveList<T> {
    fn default() -> Self {
        Self { first: RwSignal::default(), pages: Pagination::after(None), query: StoredValue::default() }
    }
}

impl<T: Clone + Send + Sync + 'static> LiveList<T> {
    /// Sets the first page for a query. If more pages of the same query are shown, rows pushed off the first page stay.
    pub fn set_first_page(self, query: &str, page: Page<T>, same: impl Fn(&T, &T) -> bool) {
        let fresh = |row: &T| !page.items.iter().any(|other| same(row, other));
        let same_query =
            self.query.with_value(|current_query| current_query == query) && self.pages.more.with_untracked(|rows| !rows.is_empty());
        if same_query {
            // If the first page includes later rows, rows were removed and none were pushed down.
            let shrunk = self.pages.more.with_untracked(|rows| rows.iter().any(|row| !fresh(row)));
            let pushed: Vec<T> = self.first.with_untracked(|rows| {
                let behind = rows.iter().rposition(|row| !fresh(row)).map_or(0, |last| last + 1);
                rows.iter().skip(behind).filter(|_| !shrunk).cloned().collect()
            });
            self.pages.more.update(|rows| {
                rows.retain(fresh);
                rows.splice(..0, pushed);
            });
        } else {
            return self.replace(query, page);
        }
        self.first.set(page.items);
    }

    /// Shows these rows alone.
    pub fn replace(self, query: &str, page: Page<T>) {
        self.query.set_value(query.into());
        self.pages.more.set(Vec::new());
        self.pages.next.set(page.next);
        self.first.set(page.items);
    }

    /// Fetches as many rows again as are shown, so that a change far down does not shorten the list. Browser only.
    pub fn reload<F>(self, fetch: impl Fn(Option<String>) -> F + 'static)
    where
        F: Future<Output = Result<Page<T>, AppError>> + 'static,
    {
        let (query, count) = (self.query.get_value(), untrack(|| self.get().len()));
        spawn_local(async move {
            let mut all = Page::<T>::default();
            loop {
                match fetch(all.next.take()).await {
                    Ok(page) => {
                        all.items.extend(page.items);
                        all.next = page.next;
                    }
                    Err(error) => return drop(self.pages.error.try_set(Some(error))),
                }
                if all.next.is_none() || all.items.len() >= count {
                    break;
                }
            }
            // The page may have been left, or show another query.
            if self.query.try_get_value().as_ref() == Some(&query) {
                self.pages.error.set(None);
                self.replace(&query, all);
            }
        });
    }

    /// Removes the rows that match `gone`.
    pub fn remove(self, is_removed: impl Fn(&T) -> bool) {
        self.first.update(|rows| rows.retain(|row| !is_removed(row)));
        self.pages.more.update(|rows| rows.retain(|row| !is_removed(row)));
    }

    /// Returns all loaded rows.
    pub fn get(self) -> Vec<T> {
        let mut rows = self.first.get();
        self.pages.more.with(|more| rows.extend_from_slice(more));
        rows
    }
}
