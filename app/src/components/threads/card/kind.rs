//! A thread's kind: its label and the control that changes it.

use api::threads::SetThreadKind;
use leptos::prelude::*;
use model::thread::{Kind, Thread};

use crate::components::threads::margin::MarginState;
use crate::components::{Call, CallForm, submit_on_change};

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

/// A badge, or a `<select>` styled as a badge if the user may change the kind.
#[component]
pub(super) fn ThreadKind(thread: Memo<Thread>) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let change = Call::<SetThreadKind>::new();
    Effect::new(move |_| {
        if matches!(change.value().get(), Some(Ok(()))) {
            margin.threads.refetch();
        }
    });
    let kind = move || thread.with(|thread| thread.kind);
    let mine = move || thread.with(Thread::is_started_by_caller);
    move || {
        let is_comment = thread.with(|thread| thread.suggestion.is_none());
        if is_comment && ((mine() && margin.may_discuss.get()) || margin.is_admin.get()) {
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
                        {Kind::ALL
                            .map(|each| view! { <option value=each.as_str() selected=move || kind() == each>{kind_name(each)}</option> })
                            .collect_view()}
                    </select>
                </CallForm>
            }
            .into_any()
        } else {
            view! { <span class=kind_class(kind())>{kind_name(kind())}</span> }.into_any()
        }
    }
}
