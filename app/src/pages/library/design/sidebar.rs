//! A paginated list in the design's details.

use std::pin::Pin;

use leptos::prelude::*;
use model::error::Result;
use model::page::Page;

use crate::components::{Pagination, ShowMore};

pub(super) type NextPage<T> = Pin<Box<dyn Future<Output = Result<Page<T>>>>>;

/// Renders the list under its heading, with the message `none` if it is empty.
pub(super) fn sidebar_list<T: Clone + Send + Sync + 'static>(
    heading: &'static str,
    none: Option<&'static str>,
    first: Page<T>,
    fetch: impl Fn(String) -> NextPage<T> + Copy + Send + Sync + 'static,
    row: impl Fn(T) -> AnyView + Copy + Send + 'static,
) -> AnyView {
    let none = none.filter(|_| first.items.is_empty());
    let pages = Pagination::after(first.next);
    view! {
        <section class="facts-list" aria-label=heading>
            <h2>{heading}</h2>
            {none.map(|text| view! { <p class="muted small">{text}</p> })}
            <ul class="plain">
                {first.items.into_iter().map(row).collect_view()}
                {move || pages.more.get().into_iter().map(row).collect_view()}
            </ul>
            <ShowMore pages fetch/>
        </section>
    }
    .into_any()
}
