//! Keyboard helpers for pages.

use leptos::ev::KeyboardEvent;
use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::{Element, HtmlElement, HtmlFormElement};

use crate::editor;

/// Returns the key if it is a shortcut: pressed without a system modifier, and outside any field, menu or dialog.
pub fn shortcut_key(event: &KeyboardEvent) -> Option<String> {
    (editor::is_single_key(event) && !event.default_prevented()).then(|| event.key())
}

/// Submits a form on Command+Enter or Control+Enter, or presses its button with `data-usual` if it has one. Listen on the form itself, so
/// that the keys work wherever the focus is in it.
pub fn submit_on_enter(event: KeyboardEvent) {
    if event.key() != "Enter" || !(event.meta_key() || event.ctrl_key()) {
        return;
    }
    let target = event_target::<Element>(&event);
    // On a link, these keys open a new tab.
    if target.has_attribute("href") {
        return;
    }
    event.prevent_default();
    // A second listener must not submit the form again.
    event.stop_propagation();
    // Forms cannot nest, so a part with its own `data-usual` button is marked `data-subform`. Only keys from inside it press that button.
    let Ok(Some(form)) = target.closest("form, [data-subform]") else { return };
    let usual = if form.has_attribute("data-subform") { "[data-usual]" } else { "[data-usual]:not([data-subform] *)" };
    match form.query_selector(usual) {
        Ok(Some(button)) => button.unchecked_into::<HtmlElement>().click(),
        // The browser reports empty required fields itself.
        _ => drop(form.unchecked_into::<HtmlFormElement>().request_submit()),
    }
}
