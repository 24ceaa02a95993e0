//! A section of settings whose dialogs, secrets and focus stay while its data is fetched again.

use std::future::Future;

use leptos::prelude::*;
use leptos_router::hooks::use_location;
use model::error::Result;
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::components::{FormError, Prompt, Refetchable, ResourceView, page_resource, reveal_first};

/// Loads a section's data, and shows it with [`loaded_section`].
pub fn section_view<T, F>(
    fetch: impl Fn() -> F + Clone + Send + Sync + 'static,
    render: impl Fn(Refetchable<T>, Prompt) -> AnyView + Clone + Send + Sync + 'static,
) -> AnyView
where
    T: Clone + PartialEq + Serialize + DeserializeOwned + Send + Sync + 'static,
    F: Future<Output = Result<T>> + Send + 'static,
{
    let fetch_first = fetch.clone();
    let from = page_resource(|| (), move |()| fetch_first());
    let render = move |first: T| loaded_section(first, fetch.clone(), render.clone());
    view! { <ResourceView from render/> }.into_any()
}

/// Calls `render` once, with data that follows each change made through the prompt.
pub fn loaded_section<T, F>(
    first: T,
    fetch: impl Fn() -> F + Send + Sync + 'static,
    render: impl FnOnce(Refetchable<T>, Prompt) -> AnyView,
) -> AnyView
where
    T: Clone + PartialEq + Send + Sync + 'static,
    F: Future<Output = Result<T>> + 'static,
{
    let (data, prompt) = (Refetchable::new(first, fetch), Prompt::default());
    prompt.on_change(move || data.refetch());
    if let Some(id) = anchor_of_link() {
        reveal_first(format!("[id='{id}']"));
    }
    let problem = Signal::derive(move || data.error().map(|error| error.to_string()));
    view! { <FormError problem/> {untrack(|| render(data, prompt))} {prompt.view()} }.into_any()
}

/// Returns the anchor of a link that the router followed. The router looks for the target before the data has arrived.
fn anchor_of_link() -> Option<String> {
    let root = cfg!(target_arch = "wasm32").then(document)?.document_element()?;
    let hash = use_location().hash.get_untracked();
    hash.strip_prefix('#').filter(|_| root.has_attribute("data-hydrated")).map(str::to_owned)
}
