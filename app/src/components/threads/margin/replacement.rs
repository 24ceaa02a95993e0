//! The field in which a passage's visible words are changed for a suggestion. The editor's code makes that edit in the Markdown.

use api::suggestions::SuggestReplacement;
use leptos::html::Textarea;
use leptos::prelude::*;
use leptos::task::spawn_local;
use model::error::Result;
use model::ids::ProposalId;
use model::selection::Selection;
use model::thread::{NewThread, ThreadTarget};

use super::state::MarginState;
use super::stored_draft::replacement_key;
use crate::components::{Call, CallError, Skeleton, Toasts, focus_field};
use crate::{backend, editor};

/// A passage's visible words, what they should become, and the passage as [`editor::open_passage`] gave it.
pub(super) type Replacement = (String, String, String);

#[component]
pub(super) fn ReplacementField(on: Selection, replacement: RwSignal<Option<Replacement>>) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let (field, opened) = (NodeRef::<Textarea>::new(), RwSignal::new(None::<Result<()>>));
    let selection = StoredValue::new(serde_json::to_string(&on).unwrap_or_default());
    // Stored before anything is typed too, because the passage may not be on the screen after a reload.
    let keep = move |now: Replacement| {
        let stored = format!("{}\n{}", selection.get_value(), serde_json::to_string(&now).unwrap_or_default());
        editor::keep_field(&replacement_key(&margin), &stored);
        replacement.set(Some(now));
    };
    replacement.set(None);
    let (key, selected) = (replacement_key(&margin), selection.get_value());
    spawn_local(async move {
        let loaded = load(margin.proposal, &key, &selected).await;
        // A field for another passage may have taken this one's place.
        if !opened.is_disposed() {
            opened.set(Some(loaded.map(keep)));
        }
    });
    field.on_load(move |_| {
        // Somebody who has begun to type the reason keeps the focus.
        if margin.composer.body.with_untracked(String::is_empty) {
            focus_field(field);
        }
    });
    let on_input = move |event| {
        if let Some((shown, _, passage)) = replacement.get_untracked() {
            keep((shown, event_target_value(&event), passage));
        }
    };
    let text = move || replacement.get().map_or_default(|(_, typed, _)| typed);
    view! {
        <Show when=move || replacement.with(Option::is_some)>
            <textarea class="input" aria-label="Replace with" node_ref=field prop:value=text on:input=on_input></textarea>
        </Show>
        <Show when=move || opened.with(Option::is_none)><Skeleton/></Show>
        <CallError of=opened.read_only()/>
    }
    .into_any()
}

/// Returns the replacement that is stored for a selection, which is JSON, or else a fresh one.
async fn load(proposal: ProposalId, key: &str, selection: &str) -> Result<Replacement> {
    let stored = editor::load_field_draft(key, None).await.unwrap_or_default();
    if let Some(stored) = stored.strip_prefix(selection).and_then(|json| backend::decode::<Replacement>(json.as_bytes()).ok()) {
        return Ok(stored);
    }
    let opened = editor::open_passage(&proposal.to_string(), selection).await?;
    let (shown, passage): (String, String) = backend::decode(opened.as_bytes())?;
    Ok((shown.clone(), shown, passage))
}

/// Writes the Markdown for a replacement and for the reason in `thread`, and sends them.
pub(super) fn send_suggestion(call: Call<SuggestReplacement>, thread: NewThread, replacement: Replacement, toasts: Toasts) {
    spawn_local(async move {
        match write_suggestion(thread, replacement).await {
            Ok(suggestion) => call.send(&suggestion),
            Err(error) => toasts.show(error.to_string()),
        }
    });
}

async fn write_suggestion(thread: NewThread, (_, typed, passage): Replacement) -> Result<SuggestReplacement> {
    let edit = editor::reword_passage(&passage, &typed).await?;
    let (place, original, replacement): (ThreadTarget, String, String) = backend::decode(edit.as_bytes())?;
    let body = editor::write_comment(&thread.body).await?;
    Ok(SuggestReplacement { thread: NewThread { place, body, ..thread }, original, replacement })
}
