//! The page for unknown URLs.

use leptos::prelude::*;
use model::error::AppError;

use crate::components::ErrorView;

#[component]
pub fn NotFound() -> impl IntoView {
    crate::routes::lazy::mark_hydrated();
    view! {
        <main class="page framed">
            <a class="brand" href="/">
                <img src="/favicon.svg" alt="" width="24" height="24"/>
                "Quorum"
            </a>
            <ErrorView page=true error=AppError::NotFound("There is nothing at this address. The link may be incomplete or out of date.".into())/>
        </main>
    }
}
