//! Hints from the server that something changed, so that open pages refetch it.

use std::time::Duration;

use leptos::prelude::*;
use serde::Deserialize;
use uuid::Uuid;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};

use crate::editor::{
    Listening, {self},
};

/// The hints of one change arrive within this time.
pub const HINT_BURST: Duration = Duration::from_millis(40);

/// What changed, as `crates/bus/src/lib.rs` encodes it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PageHint {
    /// A proposal's metadata, revisions, reviews or gate.
    Proposal { id: Uuid },
    /// A proposal's threads or the user's draft comments. `id` is the proposal's.
    Threads { id: Uuid },
    /// The user's own draft comments. It follows a [`Self::Threads`].
    Drafts,
    /// A team's list of designs.
    Designs { team: Uuid },
    /// The user's turns.
    Inbox,
    /// The user's permissions.
    Access,
    /// Anything may have changed, because hints were missed while disconnected.
    All,
}

/// A plain struct, because an enum that is tagged by a field needs several times the code to decode.
#[derive(Deserialize)]
struct HintFields {
    noun: String,
    id: Option<Uuid>,
    team: Option<Uuid>,
}

impl PageHint {
    fn decode(json: &str) -> Option<Vec<Self>> {
        let HintFields { noun, id, team } = serde_json::from_slice(json.as_bytes()).ok()?;
        let hint = match noun.as_str() {
            "proposal" => Self::Proposal { id: id? },
            "threads" | "drafts" => Self::Threads { id: id? },
            "designs" => Self::Designs { team: team? },
            "inbox" => Self::Inbox,
            "access" => Self::Access,
            "all" => Self::All,
            _ => return None,
        };
        Some([hint].into_iter().chain((noun == "drafts").then_some(Self::Drafts)).collect())
    }
}

/// Calls `handler` with every hint while the calling component is mounted. Does nothing on the server.
pub fn on_hint(handler: impl Fn(PageHint) + Clone + 'static) {
    Effect::new(move || {
        let handler = handler.clone();
        let callback = Closure::new(move |json: String| {
            for hint in PageHint::decode(&json).unwrap_or_default() {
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
