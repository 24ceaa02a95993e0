//! Drafts of text areas, stored on the device until they are sent or discarded (`app/editor/src/sync/offline/field-drafts.ts`).

use leptos::ev::Event;
use leptos::prelude::*;
use leptos::task::spawn_local;

use super::comment_field::field_text;
use crate::editor;

/// The path of the page being shown, which names the team. The browser's address follows only once the page has loaded.
#[derive(Clone, Copy)]
pub struct RoutedPath(pub Memo<String>);

#[derive(Clone, Copy)]
pub struct FieldDraft {
    field: StoredValue<String>,
    pub text: RwSignal<String>,
}

impl FieldDraft {
    /// Starts with `first`, then restores a stored draft if there is one. `field` is the draft's key within the team.
    pub fn new(field: String, first: String) -> Self {
        let text = RwSignal::new(first.clone());
        let restore = move |stored| {
            // Text typed in the meantime wins over the stored draft.
            if text.try_with_untracked(|text| *text == first) == Some(true) {
                text.set(stored);
            }
        };
        on_stored_draft(field.clone(), Box::new(restore));
        Self { field: StoredValue::new(field), text }
    }

    /// Handles the field's `input` event.
    pub fn on_input(self, event: Event) {
        self.set(field_text(&event));
    }

    /// Clears the field and deletes its draft.
    pub fn discard(self) {
        self.set(String::new());
    }

    pub fn set(self, text: String) {
        self.field.with_value(|field| editor::keep_field(field, &text));
        self.text.set(text);
    }
}

/// Calls `found` with the field's stored draft, if any, possibly after the page was left. Does nothing on the server.
pub fn on_stored_draft(field: String, on_found: Box<dyn FnOnce(String)>) {
    let mut waiting = Some((field, on_found));
    Effect::new(move || {
        if let Some((field, on_found)) = waiting.take() {
            let path = use_context::<RoutedPath>().map(|path| path.0.get_untracked());
            spawn_local(async move { editor::load_field_draft(&field, path).await.map_or((), on_found) });
        }
    });
}
