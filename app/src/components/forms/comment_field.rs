//! The frame of a comment's text area, with the comment's pictures. `app/editor/src/features/comments/pictures.ts` adds and removes them.

use leptos::ev::Event;
use leptos::prelude::*;
use leptos::web_sys::Element;
use model::comment_pictures::{join, split};

use crate::components::Icon;

/// `text` is the whole comment. The child is a text area that shows [`comment_words`], and stores [`field_text`] on input.
#[component]
pub fn CommentField(text: RwSignal<String>, children: Children) -> impl IntoView {
    let addresses = Memo::new(move |_| text.with(|text| split(text).1.join(" ")));
    let thumbnails = move || addresses.with(|all| all.split_ascii_whitespace().map(thumbnail).collect::<Vec<_>>());
    view! {
        <div class="comment-field" data-pictures=move || addresses.get()>
            {children()}
            <button type="button" class="button quiet square compact add-picture" aria-label="Add a picture" title="Add a picture">
                <Icon name="image"/>
            </button>
            {thumbnails}
            <div class="field-uploads" aria-live="polite"></div>
        </div>
    }
    .into_any()
}

fn thumbnail(address: &str) -> AnyView {
    let address = address.to_owned();
    view! {
        <div class="field-picture">
            <img src=address alt="Picture"/>
            <button type="button" class="button quiet square compact remove-picture" aria-label="Remove picture" title="Remove picture">
                <Icon name="x"/>
            </button>
        </div>
    }
    .into_any()
}

/// Returns a comment without its pictures.
pub fn comment_words(text: RwSignal<String>) -> String {
    text.with(|text| split(text).0.to_owned())
}

/// A comment with a picture needs no words.
pub fn lacks_picture(text: RwSignal<String>) -> bool {
    text.with(|text| split(text).1.is_empty())
}

/// Returns the text of the field that fired an `input` event, with its pictures if it has any.
pub fn field_text(event: &Event) -> String {
    let frame = event_target::<Element>(event).parent_element();
    let addresses = frame.and_then(|frame| frame.get_attribute("data-pictures")).unwrap_or_default();
    join(event_target_value(event), addresses.split_ascii_whitespace())
}
