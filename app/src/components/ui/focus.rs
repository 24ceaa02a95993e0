//! Moves the focus to elements that are about to be rendered. `app/editor/src/base/viewport` decides what scrolls.

use leptos::html::Textarea;
use leptos::prelude::*;
use leptos::web_sys::Element;

use crate::editor;

/// Focuses an element in the next frame, after rendering. The page stays where it is.
pub fn focus_after_render(find: impl FnOnce() -> Option<Element> + 'static) {
    request_animation_frame(move || editor::focus_element(find()));
}

/// Focuses the element with this id in the next frame.
pub fn focus_id(id: String) {
    focus_after_render(move || document().get_element_by_id(&id));
}

/// Focuses the first match of a selector in the next frame.
pub fn focus_first(selector: &'static str) {
    focus_after_render(move || document().query_selector(selector).ok().flatten());
}

/// Focuses a field in the next frame.
pub fn focus_field(field: NodeRef<Textarea>) {
    focus_after_render(move || field.try_get_untracked().flatten().map(Element::from));
}

/// Focuses the first match of a selector in the next frame, and scrolls the page as far as needed.
pub fn reveal_first(selector: String) {
    request_animation_frame(move || editor::focus_and_reveal(document().query_selector(&selector).ok().flatten()));
}
