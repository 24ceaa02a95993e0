//! Links to a review, `#review-…`, as a search makes them.

use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::HtmlElement;
use leptos_router::hooks::use_location;

use crate::editor;

/// Opens the checks at the review that the address names, now and whenever the address changes.
pub(super) fn show_linked_review() {
    let hash = use_location().hash;
    Effect::new(move || {
        let id = hash.with(|hash| hash.trim_start_matches('#').to_owned());
        if id.starts_with("review-") {
            request_animation_frame(move || _ = show(&id));
        }
    });
}

fn show(id: &str) -> Option<()> {
    let review = document().get_element_by_id(id)?;
    review.closest("details").ok()??.set_attribute("open", "").ok()?;
    // Fails harmlessly if the popover is open.
    let _ = review.closest("[popover]").ok()??.unchecked_into::<HtmlElement>().show_popover();
    editor::focus_and_reveal(Some(review));
    Some(())
}
