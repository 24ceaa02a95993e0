//! Keyboard helpers for pages.

use leptos::ev::KeyboardEvent;
use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::{Element, HtmlElement, HtmlFormElement};

/// Elements in which a key is text, not a shortcut. Open dialogs handle their own keys. A field in a dialog that just closed is excluded
/// because it keeps the focus until the next frame.
const TEXT_INPUT_SELECTOR: &str = "dialog[open], :is(input, textarea, select, [contenteditable=true]):not(dialog:not([open]) *)";

/// Returns the key if it is a shortcut: pressed without a system modifier and outside a field.
pub fn shortcut_key(event: &KeyboardEvent) -> Option<String> {
    let typed = event
        .target()
        .and_then(|target| target.dyn_into::<Element>().ok())
        .is_some_and(|element| matches!(element.closest(TEXT_INPUT_SELECTOR), Ok(Some(_))));
    // AltGr, which many keyboards need for brackets, is reported as Control and Alt.
    let system = event.meta_key() || (event.ctrl_key() != event.alt_key());
    (!typed && !system && !event.default_prevented()).then(|| event.key())
}

/// Submits a field's form on Command+Enter or Control+Enter, or presses its button with `data-usual` if it has one.
pub fn submit_on_enter(event: KeyboardEvent) {
    if event.key() != "Enter" || !(event.meta_key() || event.ctrl_key()) {
        return;
    }
    event.prevent_default();
    let Ok(Some(form)) = event_target::<Element>(&event).closest("form") else { return };
    match form.query_selector("[data-usual]") {
        Ok(Some(button)) => button.unchecked_into::<HtmlElement>().click(),
        // The browser reports empty required fields itself.
        _ => drop(form.unchecked_into::<HtmlFormElement>().request_submit()),
    }
}
