//! The bar's title, which editors change in place.

use api::designs::RenameDesign;
use leptos::ev::{KeyboardEvent, SubmitEvent};
use leptos::html::Input;
use leptos::prelude::*;
use model::invisible::spell_out;

use crate::components::{Call, Toasts, focus_first};

#[component]
pub fn BarTitle(
    team: String,
    number: i32,
    title: Signal<String>,
    may_rename: Signal<bool>,
    /// Whether the field is shown. A click on the title sets it, and so does the menu's Rename.
    renaming: RwSignal<bool>,
    /// Called with the title that was saved.
    on_renamed: Callback<String>,
) -> impl IntoView {
    let shown = move || title.with(|title| spell_out(title));
    let content = move || {
        if renaming.get() {
            view! { <TitleField team=team.clone() number before=title.get_untracked() renaming on_renamed/> }.into_any()
        } else {
            shown().into_any()
        }
    };
    let start = move |_| {
        if may_rename.get_untracked() && !renaming.get_untracked() {
            renaming.set(true);
        }
    };
    view! { <h1 tabindex="-1" title=shown class:editable=move || may_rename.get() on:click=start>{content}</h1> }.into_any()
}

/// Saves on Enter and when the focus leaves. Escape or an empty field keeps the title.
#[component]
fn TitleField(team: String, number: i32, before: String, renaming: RwSignal<bool>, on_renamed: Callback<String>) -> impl IntoView {
    let (rename, field, toasts) = (Call::<RenameDesign>::new(), NodeRef::<Input>::new(), expect_context::<Toasts>());
    let (first, sent) = (before.clone(), StoredValue::new(RenameDesign { team, number, title: String::new() }));
    let before = StoredValue::new(before);
    let end = move || {
        if document().query_selector(".title-field:focus").ok().flatten().is_some() {
            focus_first(".review-bar > h1");
        }
        renaming.set(false);
    };
    let save = move || {
        // Removing the field also takes its focus.
        let Some(field) = field.try_get_untracked().flatten().filter(|_| renaming.try_get_untracked() == Some(true)) else { return };
        let title = field.value().trim().to_owned();
        if title.is_empty() || before.with_value(|before| *before == title) {
            end();
        } else {
            sent.update_value(|sent| sent.title = title);
            sent.with_value(|sent| rename.send(sent));
        }
    };
    Effect::new(move || match rename.value().get() {
        Some(Ok(())) => {
            on_renamed.run(sent.with_value(|sent| sent.title.clone()));
            end();
        }
        Some(Err(error)) => toasts.show(error.to_string()),
        None => focus_first(".title-field"),
    });
    let on_submit = move |event: SubmitEvent| {
        event.prevent_default();
        save();
    };
    let on_key = move |event: KeyboardEvent| {
        if event.key() == "Escape" && !event.is_composing() {
            end();
        }
    };
    view! {
        <form on:submit=on_submit>
            <input
                class="title-field"
                aria-label="Title"
                maxlength="200"
                autocomplete="off"
                value=first
                node_ref=field
                on:focus=move |_| field.get_untracked().map_or((), |field| field.select())
                on:blur=move |_| save()
                on:keydown=on_key
            />
        </form>
    }
    .into_any()
}
