//! The field in which a suggestion's replacement is written. It starts as the passage's source, so that formatting inside the passage is kept.

use api::suggestions::QuoteSource;
use leptos::html::Textarea;
use leptos::prelude::*;
use leptos::task::spawn_local;
use model::selection::Selection;
use model::suggestion::spelling::Spelling;

use super::state::MarginState;
use super::stored_draft::replacement_key;
use crate::components::ui::keys::submit_on_enter;
use crate::components::{CallError, Skeleton, focus_field};
use crate::{backend, editor};

/// A passage's source and what it should become.
pub(super) type Replacement = (String, String);

#[component]
pub(super) fn ReplacementField(on: Selection, replacement: RwSignal<Option<Replacement>>) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let (field, source) = (NodeRef::<Textarea>::new(), RwSignal::new(None));
    let quote = StoredValue::new(if on.is_prose { String::new() } else { on.quote.clone() });
    let spelling = move |original: &str| Spelling::of(original, &quote.try_get_value().unwrap_or_default());
    replacement.set(None);
    spawn_local(async move {
        let stored = editor::load_field_draft(&replacement_key(&margin), None).await;
        let stored = stored.and_then(|json| serde_json::from_slice::<Replacement>(json.as_bytes()).ok());
        let original = backend::call(QuoteSource { proposal: margin.proposal, place: on.place, quote: on.quote }).await;
        // A field for another passage may have taken this one's place.
        if source.try_set(Some(original.clone())).is_none() {
            let fresh = original.ok().map(|original| (original.clone(), original));
            let fits = |stored: &Replacement| fresh.as_ref().is_none_or(|(original, _)| *original == stored.0);
            replacement.set(stored.filter(fits).or(fresh));
        }
    });
    field.on_load(move |_| {
        margin.relayout.notify();
        // Somebody who has begun to type the reason keeps the focus.
        if margin.draft_body.with_untracked(String::is_empty) {
            focus_field(field);
        }
    });
    let on_input = move |event| {
        let Some((original, _)) = replacement.get_untracked() else { return };
        let written = spelling(&original).write(&event_target_value(&event));
        let typed = (original, written);
        editor::keep_field(&replacement_key(&margin), &serde_json::to_string(&typed).unwrap_or_default());
        replacement.set(Some(typed));
    };
    let text = move || replacement.get().map(|(original, text)| spelling(&original).show(&text)).unwrap_or_default();
    view! {
        <Show when=move || replacement.with(Option::is_some)>
            <textarea class="input" aria-label="Replace with" node_ref=field prop:value=text on:input=on_input on:keydown=submit_on_enter></textarea>
        </Show>
        <Show when=move || source.with(Option::is_none)><Skeleton/></Show>
        <CallError of=source.read_only()/>
    }
    .into_any()
}
