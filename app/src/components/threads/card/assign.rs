//! Assigning a thread to a team member.

use api::proposals::FindCandidates;
use api::threads::AssignThread;
use leptos::prelude::*;
use model::ids::AccountId;
use model::thread::Thread;

use crate::backend;
use crate::components::threads::margin::MarginState;
use crate::components::{Call, CallError, Refetchable};

/// A collapsed search for the assignee.
#[component]
pub(super) fn AssignForm(thread: Memo<Thread>) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let assign = Call::<AssignThread>::new();
    Effect::new(move |_| {
        if matches!(assign.value().get(), Some(Ok(()))) {
            margin.threads.refetch();
        }
    });
    let search = RwSignal::new(String::new());
    let candidates =
        Refetchable::new(Vec::new(), move || backend::call(FindCandidates { proposal: margin.proposal, like: search.get_untracked() }));
    // Groups can review a revision but cannot be assigned a thread.
    let people =
        move || candidates.get().into_iter().filter_map(|one| one.who.person().map(|account| (account, one.name))).collect::<Vec<_>>();
    let assign_to = move |to: Option<AccountId>| assign.send(&AssignThread { thread: thread.with_untracked(|thread| thread.id), to });
    let assigned = move || thread.with(|thread| thread.assignee.is_some());
    view! {
        <details class="fold" on:toggle=move |_| candidates.refetch()>
            <summary>"Follow-up"</summary>
            <input
                class="input"
                type="search"
                aria-label="Who follows up"
                placeholder="Name or e-mail address"
                on:input=move |event| {
                    search.set(event_target_value(&event));
                    candidates.refetch();
                }
            />
            <ul class="candidates" aria-label="People who can answer">
                <For each=people key=|(account, _)| *account let((account, name))>
                    <li><button type="button" on:click=move |_| assign_to(Some(account))>{name}</button></li>
                </For>
            </ul>
            <Show when=assigned>
                <button type="button" class="button quiet compact" on:click=move |_| assign_to(None)>"Leave it to the authors"</button>
            </Show>
            <CallError of=assign.value()/>
        </details>
    }
    .into_any()
}
