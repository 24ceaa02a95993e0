//! The end of a dialog's form.

use leptos::prelude::*;
use model::error::Result;

use crate::components::{CallError, SubmitButton};

/// The call's error, Cancel, and the button that submits the form.
#[component]
pub fn DialogActions(
    open: RwSignal<bool>,
    #[prop(into)] pending: Signal<bool>,
    #[prop(into)] label: Signal<String>,
    #[prop(optional)] of: Option<ReadSignal<Option<Result<()>>>>,
) -> impl IntoView {
    view! {
        {of.map(|of| view! { <CallError of/> })}
        <div class="actions">
            <button type="button" class="button quiet" on:click=move |_| open.set(false)>"Cancel"</button>
            <SubmitButton pending>{label}</SubmitButton>
        </div>
    }
    .into_any()
}

/// Closes a dialog once its call has succeeded, and then runs `done`.
pub fn close_on_success(response: ReadSignal<Option<Result<()>>>, open: RwSignal<bool>, done: Callback<()>) {
    Effect::new(move || {
        if matches!(response.get(), Some(Ok(()))) {
            open.set(false);
            done.run(());
        }
    });
}
