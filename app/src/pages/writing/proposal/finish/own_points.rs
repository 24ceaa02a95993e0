//! What an approval does with the reviewer's own open comments.

use leptos::prelude::*;
use model::thread::{Kind, Thread};

use crate::components::{MarginState, Notice, Tone};

/// Resolves the reviewer's open points with the approval, and warns if one of them would still block the merge.
#[component]
pub(super) fn OwnPoints(own: Memo<usize>, resolves: RwSignal<bool>) -> impl IntoView {
    let threads = expect_context::<MarginState>().threads;
    let keeps_blocking = move |thread: &Thread| {
        let stays_open =
            (thread.resolved.is_none() || thread.drafted_outcome().is_some()) && !(resolves.get() && thread.is_covered_by_approval());
        thread.kind == Kind::Blocking && thread.is_started_by_caller() && stays_open
    };
    let has_left = move |only_blocking: bool| {
        let is_left = |thread: &Thread| thread.is_covered_by_approval() && !thread.is_resolved_by_approval();
        threads.with(|all| all.iter().any(|thread| is_left(thread) && (!only_blocking || thread.kind == Kind::Blocking)))
    };
    let label = move || match own.get() {
        0 => "Let my open comments stop blocking".to_owned(),
        1 => "Resolve my open comment".to_owned(),
        count => format!("Resolve my {count} open comments"),
    };
    let unchecked = move || {
        let is_blocking = |thread: &&Thread| thread.kind == Kind::Blocking && thread.is_resolved_by_approval();
        match (own.get(), threads.with(|all| all.iter().filter(is_blocking).count())) {
            (_, 0) => None,
            (1, _) => Some("It is blocking, and you have not checked it.".to_owned()),
            (_, 1) => Some("One of them is blocking, and you have not checked it.".to_owned()),
            (_, count) => Some(format!("{count} of them are blocking, and you have not checked them.")),
        }
    };
    view! {
        <Show when=move || own.get() != 0 || has_left(true)>
            <label class="choice small">
                <input type="checkbox" name="resolve_own" value="true" prop:checked=resolves on:change=move |event| resolves.set(event_target_checked(&event))/>
                {label}
            </label>
            {move || unchecked().filter(|_| resolves.get()).map(|note| view! { <Notice tone=Tone::Warning>{note}</Notice> })}
        </Show>
        <Show when=move || resolves.get() && has_left(false)>
            <p class="muted small">"Follow-ups and parked or declined comments stay open for the decision. They will not block it."</p>
        </Show>
        <Show when=move || threads.with(|all| all.iter().any(keeps_blocking))>
            <Notice tone=Tone::Warning>"A blocking comment of yours stays open after this approval."</Notice>
        </Show>
    }
    .into_any()
}
