//! Hints from the server that something changed, so that open pages refetch it.

use leptos::prelude::*;
use serde::Deserialize;
use uuid::Uuid;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};

use crate::editor::{
    Listening, {self},
};

/// What changed, as `crates/bus/src/lib.rs` encodes it.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(tag = "noun", rename_all = "snake_case")]
pub enum PageHint {
    /// A proposal's metadata, revisions, reviews or gate.
    Proposal { id: Uuid },
    /// A proposal's threads or the user's draft comments. `id` is the proposal's.
    #[serde(alias = "drafts")]
    Threads { id: Uuid },
    /// A team's list of designs.
    Designs { team: Uuid },
    /// The user's turns.
    Inbox,
    /// The user's permissions.
    Access,
    /// Anything may have changed, because hints were missed while disconnected.
    All,
    /// A hint from a newer server that this page does not know.
    #[serde(other)]
    Unknown,
}

/// Calls `handler` with every hint while the calling component is mounted. Does nothing on the server.
pub fn on_hint(handler: impl Fn(PageHint) + Clone + 'static) {
    Effect::new(move || {
        let handler = handler.clone();
        let callback = Closure::new(move |json: String| {
            if let Ok(hint) = serde_json::from_slice(json.as_bytes()) {
                handler(hint);
            }
        });
        let listening = editor::listen(AsRef::<JsValue>::as_ref(&callback).unchecked_ref());
        // Created inside the effect because `LocalStorage` is bound to one thread and the server renders a page on several.
        let subscription = StoredValue::new_local(Some(HintSubscription { listening, _callback: callback }));
        on_cleanup(move || drop(subscription.try_update_value(Option::take)));
    });
}

/// Unsubscribes on drop, and keeps the callback alive while the script may call it.
struct HintSubscription {
    listening: Listening,
    _callback: Closure<dyn Fn(String)>,
}

impl Drop for HintSubscription {
    fn drop(&mut self) {
        self.listening.close();
    }
}
