//! One answer to a dialog's question.

use leptos::prelude::*;

/// A radio button in a row that is marked while it is chosen.
#[component]
pub fn RadioChoice(name: &'static str, value: &'static str, label: &'static str, chosen: RwSignal<Option<&'static str>>) -> impl IntoView {
    view! {
        <label class="choice answer">
            <input
                type="radio"
                name=name
                value=value
                required=true
                checked=chosen.get_untracked() == Some(value)
                prop:checked=move || chosen.get() == Some(value)
                on:change=move |_| chosen.set(Some(value))
            />
            {label}
        </label>
    }
    .into_any()
}
