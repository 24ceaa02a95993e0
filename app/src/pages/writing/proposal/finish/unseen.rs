//! The changes that a reviewer has not checked.

use leptos::prelude::*;
use model::outline::unseen::describe_unseen;

use crate::components::{Icon, MarginState};

#[component]
pub(super) fn UnseenChanges() -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let sentence = Memo::new(move |_| describe_unseen(&margin.unseen_changes()));
    view! {
        <Show when=move || sentence.with(Option::is_some)>
            <p class="unviewed">
                <Icon name="eye-off"/>
                <span>{sentence}</span>
                <button
                    type="button"
                    class="button quiet compact"
                    popovertarget="judgement"
                    popovertargetaction="hide"
                    on:click=move |_| margin.show_unseen_changes()
                >
                    "Show"
                </button>
            </p>
        </Show>
    }
    .into_any()
}
