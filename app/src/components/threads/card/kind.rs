//! A thread's kind: its label and the control that changes it.

use api::threads::SetThreadKind;
use leptos::prelude::*;
use model::thread::{Kind, Thread};

use crate::components::threads::margin::MarginState;
use crate::components::{Call, CallForm, submit_on_change};

/// The kinds that a comment can be given. A suggestion is made by suggesting a change.
const COMMENT_KINDS: [Kind; 4] = [Kind::Question, Kind::Blocking, Kind::Nit, Kind::Praise];

pub fn kind_name(kind: Kind) -> &'static str {
    match kind {
        Kind::Blocking => "Blocking",
        Kind::Question | Kind::Praise => "Comment",
        Kind::Suggestion => "Suggestion",
        Kind::Nit => "Nit",
        Kind::Note => "Note",
    }
}

/// Names a kind among the choices, where praise must differ from a plain comment.
pub fn kind_choice(kind: Kind) -> &'static str {
    if kind == Kind::Praise { "No answer needed" } else { kind_name(kind) }
}

#[component]
pub(super) fn KindPicker(thread: Memo<Thread>) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let change = Call::<SetThreadKind>::new();
    Effect::new(move |_| {
        if matches!(change.value().get(), Some(Ok(()))) {
            margin.threads.refetch();
        }
    });
    let kind = move || thread.with(|thread| thread.kind);
    let kinds = Kind::ALL.into_iter().filter(|each| COMMENT_KINDS.contains(each) || *each == untrack(kind));
    let options =
        kinds.map(|each| view! { <option value=each.as_str() selected=move || kind() == each>{kind_choice(each)}</option> }).collect_view();
    view! {
        <CallForm to=change>
            <input type="hidden" name="thread" value=move || thread.with(|thread| thread.id.to_string())/>
            <select
                class="input thread-kind"
                name="kind"
                aria-label="Mark as"
                prop:value=move || kind().as_str()
                on:change=submit_on_change
            >
                {options}
            </select>
        </CallForm>
    }
    .into_any()
}
