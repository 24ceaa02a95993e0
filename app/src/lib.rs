//! Quorum's pages. The crate compiles for the browser (`hydrate`) and the server (`ssr`).

// First, and with every `#[wasm_split]` in it: that macro names a function after its position among all sources, and new names after each
// edit of a page would make the compiler repeat most of its work.
pub mod routes;

pub mod backend;
pub mod components;
pub mod editor;
pub mod live;
pub mod pages;
pub mod shell;
mod unconfirmed;

/// Hydrates the server-rendered page. It waits until the text can be used, because hydration takes longer than that.
#[cfg(feature = "hydrate")]
#[wasm_bindgen::prelude::wasm_bindgen]
pub fn hydrate() {
    console_error_panic_hook::set_once();
    wasm_bindgen_futures::spawn_local(routes::lazy::preload_document());
    editor::when_opened(|| leptos::mount::hydrate_lazy(routes::App));
}
