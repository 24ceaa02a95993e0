//! Changes that the page shows before the server has answered. They are sent one by one, also after the user has gone to another page.
//!
//! Whatever waits behind a change that fails is not sent, because it may rest on that change.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::pin::Pin;

use js_sys::Promise;
use leptos::ev;
use leptos::prelude::{document, window_event_listener};
use model::error::{AppError, Result};
use send_wrapper::SendWrapper;
use wasm_bindgen_futures::{JsFuture, future_to_promise};

struct Change {
    request: Pin<Box<dyn Future<Output = Result<()>>>>,
    finish: Box<dyn FnOnce(Result<()>)>,
}

thread_local! {
    static WAITING: RefCell<VecDeque<Change>> = RefCell::default();
    /// Set while changes are being sent. It resolves to whether the server took them all.
    static SENDING: RefCell<Option<Promise>> = const { RefCell::new(None) };
}

/// Runs `request` after the earlier ones. Failed changes `finish` newest first, so each can put back what it found. Browser only.
pub fn send(request: impl Future<Output = Result<()>> + 'static, finish: impl FnOnce(Result<()>) + 'static) {
    WAITING.with_borrow_mut(|waiting| waiting.push_back(Change { request: Box::pin(request), finish: Box::new(finish) }));
    if SENDING.with_borrow(Option::is_none) {
        start_sending();
    }
}

/// Waits until the server has every change, and fails if one of them does.
pub async fn wait() -> Result<()> {
    let Some(sending) = SENDING.with_borrow(|sending| sending.clone().map(JsFuture::from).map(SendWrapper::new)) else { return Ok(()) };
    if sending.await.is_ok_and(|took_all| took_all.is_truthy()) { Ok(()) } else { Err(held_back()) }
}

fn held_back() -> AppError {
    AppError::Connection("This was not sent, because what you did just before could not be saved.".into())
}

fn start_sending() {
    let warning = window_event_listener(ev::beforeunload, |event| event.prevent_default());
    mark_page(true);
    SENDING.set(Some(future_to_promise(async move {
        let took_all = send_waiting().await;
        SENDING.set(None);
        mark_page(false);
        warning.remove();
        Ok(took_all.into())
    })));
}

async fn send_waiting() -> bool {
    while let Some(Change { request, finish }) = WAITING.with_borrow_mut(VecDeque::pop_front) {
        if let Err(error) = request.await {
            for later in WAITING.take().into_iter().rev() {
                (later.finish)(Err(held_back()));
            }
            finish(Err(error));
            return false;
        }
        finish(Ok(()));
    }
    true
}

/// For scripts and tests, because a resolved thread may have no card left to mark.
fn mark_page(is_sending: bool) {
    if let Some(root) = document().document_element() {
        let _ = root.toggle_attribute_with_force("data-unconfirmed", is_sending);
    }
}
