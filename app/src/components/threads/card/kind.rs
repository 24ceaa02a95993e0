//! A thread's kind: its label and the control that changes it.

use api::threads::SetThreadKind;
use leptos::prelude::*;
use model::thread::{Kind, Thread};

use crate::components::threads::lazy;
use crate::components::threads::margin::MarginState;
use crate::components::{Call, CallForm, LazyView, submit_on_change};

/// The kinds that a comment can be given. A suggestion is made by suggesting a change.
pub const COMMENT_KINDS: [Kind; 4] = [Kind::Question, Kind::Blocking, Kind::Nit, Kind::Praise];

pub fn kind_name(kind: Kind) -> &'static str {
    match kind {
        Kind::Blocking => "Blocking",
        Kind::Question => "Question",
        Kind::Suggestion => "Suggestion",
        Kind::Nit => "Nit",
        Kind::Praise => "Praise",
    }
}

/// Returns the badge's classes.
pub fn kind_class(kind: Kind) -> &'static str {
    match kind {
        Kind::Blocking => "badge danger",
        Kind::Question => "badge accent",
        Kind::Suggestion => "badge warning",
        Kind::Nit => "badge",
        Kind::Praise => "badge success",
    }
}

/// A badge, or a picker if the user may change the kind.
#[component]
pub(super) fn ThreadKind(thread: Memo<Thread>) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let kind = move || thread.with(|thread| thread.kind);
    let may_change = move || {
        let may = (thread.with(Thread::is_started_by_caller) && margin.may_discuss.get()) || margin.is_admin.get();
        may && margin.has_controls.get() && thread.with(|thread| thread.suggestion.is_none())
    };
    let badge = move || view! { <span class=move || kind_class(kind())>{move || kind_name(kind())}</span> };
    view! { <Show when=may_change fallback=badge><LazyView view=move || lazy::kind_picker(thread)/></Show> }.into_any()
}

/// A `<select>` styled as a badge.
#[component]
pub fn KindPicker(thread: Memo<Thread>) -> impl IntoView {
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
        kinds.map(|each| view! { <option value=each.as_str() selected=move || kind() == each>{kind_name(each)}</option> }).collect_view();
    view! {
        <CallForm to=change>
            <input type="hidden" name="thread" value=move || thread.with(|thread| thread.id.to_string())/>
            <select
                class=move || format!("thread-kind {}", kind_class(kind()))
                name="kind"
                aria-label="Kind of thread"
                prop:value=move || kind().as_str()
                on:change=submit_on_change
            >
                {options}
            </select>
        </CallForm>
    }
    .into_any()
}
