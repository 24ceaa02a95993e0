//! How pages reach the server: directly while it renders them, and by HTTP from the browser.

use std::any::Any;
use std::sync::Arc;

use api::Operation;
use async_trait::async_trait;
use gloo_net::http::Request;
use leptos::prelude::{document, use_context};
use model::error::{AppError, Result};
use model::ids::AccountId;
use model::sample::PARAMETER;
use model::theme::Theme;
use send_wrapper::SendWrapper;
use serde::de::DeserializeOwned;

use crate::editor;

/// `app/editor/src/base/net/proxy-limit.ts` has the same words.
pub const PROXY_LIMIT: &str = "A proxy in front of Quorum refused this as too large. Ask the operator to raise the proxy’s limit on the size \
                               of requests (in nginx: client_max_body_size).";

/// Names the page's build in a request, and the server's in a response.
pub const BUILD_HEADER: &str = "quorum-build";

pub(crate) const JSON: &str = "application/json";

/// The request for a page. The server puts it into Leptos' context.
#[async_trait]
pub trait RequestContext: Send + Sync {
    /// Runs an [`Operation`] for the browser that asks for the page, and returns its output.
    async fn call(&self, operation: Box<dyn Any + Send>) -> Result<Box<dyn Any + Send>>;

    /// Returns the theme from the cookie [`model::theme::COOKIE`].
    fn theme(&self) -> Option<Theme>;

    /// Returns the sample person as whom the page is loaded.
    fn acting(&self) -> Option<AccountId>;

    /// Sets the HTTP status of the page that is being rendered.
    fn set_status(&self, status: u16);

    /// Makes the page's head preload a part of the WebAssembly module ([`crate::routes`]), which saves the browser a round trip.
    fn preload(&self, part: &str);
}

/// Runs an operation.
pub async fn call<O: Operation>(operation: O) -> Result<O::Output> {
    if cfg!(feature = "ssr") {
        let fault = |what: &str| AppError::Internal { request: what.into() };
        let request = use_context::<Arc<dyn RequestContext>>().ok_or_else(|| fault("no context"))?;
        return request.call(Box::new(operation)).await?.downcast().map(|output| *output).map_err(|_| fault("wrong output"));
    }
    // The browser has one thread, but Leptos asks for futures that could move between threads.
    decode(&SendWrapper::new(post(address::<O>(), JSON, encode(&operation))).await?)
}

pub(crate) fn address<O: Operation>() -> &'static str {
    const { O::RPC.expect("a page can only call an operation that has an address under /rpc") }
}

/// Returns the id of the sample person as whom this page was loaded. It stays the same for as long as the page is open.
pub(crate) fn acting() -> Option<String> {
    if cfg!(target_arch = "wasm32") {
        return document().document_element()?.get_attribute("data-as");
    }
    Some(use_context::<Arc<dyn RequestContext>>()?.acting()?.to_string())
}

/// Makes an operation's address name that person.
pub(crate) fn with_actor(address: &str) -> String {
    acting().map_or_else(|| address.into(), |person| format!("{address}?{PARAMETER}={person}"))
}

pub(crate) fn encode(operation: &impl Operation) -> String {
    // Cannot fail: all keys in operations are strings.
    serde_json::to_string(operation).unwrap_or_default()
}

pub(crate) fn decode<T: DeserializeOwned>(bytes: &[u8]) -> Result<T> {
    serde_json::from_slice(bytes).map_err(|error| unreadable(&error))
}

/// Returns the body of a successful response, or the decoded error.
pub(crate) async fn post(address: &str, kind: &str, body: String) -> Result<Vec<u8>> {
    let lost = |_| AppError::Connection("Quorum could not be reached. Check your connection and try again.".into());
    let request =
        Request::post(&with_actor(address)).header("Accept", JSON).header("Content-Type", kind).header(BUILD_HEADER, &editor::page_build());
    let answer = request.body(body).map_err(lost)?.send().await.map_err(lost)?;
    editor::compare_builds(answer.headers().get(BUILD_HEADER));
    let bytes = answer.binary().await.map_err(lost)?;
    if answer.ok() { Ok(bytes) } else { Err(decode_error(&bytes, answer.status())) }
}

/// Our errors are JSON, so any other refusal of the size is a proxy's.
pub fn decode_error(body: &[u8], status: u16) -> AppError {
    decode(body).unwrap_or_else(|unreadable| if status == 413 { AppError::TooLarge(PROXY_LIMIT.into()) } else { unreadable })
}

fn unreadable(error: &serde_json::Error) -> AppError {
    AppError::Connection(format!("The server's response could not be read: {error}"))
}
