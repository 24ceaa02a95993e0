//! Names the Dones whose reviewer would read that nothing has changed, and offers the changes that no answer carries. Never stops the sending.

use api::threads::ListEmptyAnswers;
use leptos::prelude::*;
use leptos::task::spawn_local;
use model::ids::ThreadId;
use model::invisible::spell_out;
use model::thread::{EmptyAnswer, OfferedChange, Outcome, Thread};

use crate::components::{Icon, MarginState, Refetchable, Toasts, first_words};
use crate::pages::writing::proposal::dialogs::Dialogs;
use crate::{backend, unconfirmed};

/// For each answer. More would push the others out of the dialog.
const OFFERED_AT_ONCE: usize = 3;

/// The list is fetched when the dialog opens and not after a tick, so that it does not change under the pointer.
#[component]
pub(super) fn EmptyAnswers(
    /// Whether the last edits are still on their way.
    waiting: Memo<bool>,
) -> impl IntoView {
    let (margin, toasts, open) = (expect_context::<MarginState>(), expect_context::<Toasts>(), expect_context::<Dialogs>().sending);
    let proposal = margin.proposal;
    let answers = Refetchable::new(Vec::new(), move || async move {
        drop(unconfirmed::wait().await);
        backend::call(ListEmptyAnswers { proposal }).await
    });
    let is_done = |thread: &Thread| thread.comments.iter().any(|answer| answer.draft && answer.outcome == Some(Outcome::Done));
    Effect::new(move || {
        answers.update(Vec::clear);
        if open.get() && !waiting.get() && margin.threads.with_untracked(|all| all.iter().any(is_done)) {
            margin.save_choices(toasts);
            answers.refetch();
        }
    });
    move || {
        let rows: Vec<_> = answers.get().into_iter().map(|answer| view! { <EmptyAnswerRow answer/> }).collect();
        (!rows.is_empty()).then(|| view! { <ul class="plain empty-answers" aria-label="Done without a change">{rows}</ul> })
    }
}

#[component]
fn EmptyAnswerRow(answer: EmptyAnswer) -> impl IntoView {
    let (margin, EmptyAnswer { thread, by, offered }) = (expect_context::<MarginState>(), answer);
    let point = margin.threads.with_untracked(|all| all.iter().find(|one| one.id == thread).map_or_default(first_words));
    let subject = format!("{} Done on “{point}”", by.map_or_else(|| "Your".to_owned(), |name| format!("{name}’s")));
    let (ticks, shows_all, count) = (RwSignal::new(0), RwSignal::new(false), offered.len());
    let words = move || format!("{subject} shows {}.", if ticks.get() == 0 { "no change" } else { "what you ticked" });
    let shown = move || offered.iter().take(if shows_all.get() { count } else { OFFERED_AT_ONCE }).cloned().enumerate().collect::<Vec<_>>();
    let hidden = count.saturating_sub(OFFERED_AT_ONCE);
    let picker = view! {
        <div class="change-picker" role="group" aria-label=format!("Changes for “{point}”")>
            <p>"Which changes answer it?"</p>
            <For each=shown key=|(nth, _)| *nth let((_, change))><OfferedBox thread change ticks/></For>
            <Show when=move || hidden != 0 && !shows_all.get()>
                <button type="button" on:click=move |_| shows_all.set(true)>{format!("{hidden} older change{}", if hidden == 1 { "" } else { "s" })}</button>
            </Show>
        </div>
    };
    view! {
        <li class:warning=move || ticks.get() == 0>
            <Icon name=Signal::derive(move || if ticks.get() == 0 { "triangle-alert" } else { "check" })/>
            <span>{words}</span>
            {(count != 0).then_some(picker)}
        </li>
    }
    .into_any()
}

/// `ticks` counts the answer's ticked boxes.
#[component]
fn OfferedBox(thread: ThreadId, change: OfferedChange, ticks: RwSignal<i32>) -> impl IntoView {
    let (margin, toasts, is_ticked) = (expect_context::<MarginState>(), expect_context::<Toasts>(), RwSignal::new(false));
    let OfferedChange { name, section, html, .. } = change;
    let show = move |wanted: bool| {
        if is_ticked.try_get_untracked() == Some(!wanted) {
            is_ticked.set(wanted);
            ticks.update(|ticks| *ticks += if wanted { 1 } else { -1 });
        }
    };
    let tick = move |event| {
        let wanted = event_target_checked(&event);
        show(wanted);
        margin.tick_change(thread, name.clone(), wanted, toasts);
        spawn_local(async move {
            if unconfirmed::wait().await.is_err() {
                show(!wanted);
            }
        });
    };
    view! {
        <label title=spell_out(&section)>
            <input type="checkbox" prop:checked=is_ticked on:change=tick/> <span class="excerpt" inner_html=html></span>
        </label>
    }
    .into_any()
}
