//! A link or token that is shown only once.

use leptos::prelude::*;

use crate::components::{CopyButton, Notice, Tone};

/// Shows a secret with a copy button.
#[component]
pub fn OneTimeSecret(
    text: String,
    /// The accessible name of the field.
    label: &'static str,
    /// Adds a button that puts the secret away.
    #[prop(optional)]
    on_done: Option<Callback<()>>,
    /// Instructions, including that the secret will not be shown again.
    children: Children,
) -> impl IntoView {
    view! {
        <Notice tone=Tone::Success>
            <p role="status">{children()}</p>
            <div class="secret">
                <input class="input" readonly=true aria-label=label value=text.clone()/>
                <CopyButton text=text/>
                {on_done.map(|done| view! { <button type="button" class="button quiet" on:click=move |_| done.run(())>"Done"</button> })}
            </div>
        </Notice>
    }
}
