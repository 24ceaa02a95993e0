//! The follow-ups on a decision's card. One that is ticked off keeps its place until the page is loaded again.

use api::threads::ResolveThread;
use leptos::prelude::*;
use model::decision::FollowUp;
use model::ids::ThreadId;
use model::invisible::spell_out;
use model::sentence::say_stored_date;

use super::follow_up_dialog::FollowUpDialog;
use super::{heading, thread_link};
use crate::components::{Call, CallError, CallForm, Icon, focus_id};
use crate::pages::library::design::answer_dialog::answer_button;
use crate::pages::library::design::facts::LiveFacts;

/// `changed` is set if the user may give a follow-up another person or date.
pub(super) fn follow_up_list(
    team: &str,
    number: i32,
    mut follow_ups: Vec<FollowUp>,
    can_tick: bool,
    changed: Option<Callback<()>>,
    facts: Option<LiveFacts>,
) -> AnyView {
    follow_ups.sort_by_key(|follow_up| follow_up.done);
    let (unfolded, folded) = (RwSignal::new(false), follow_ups.iter().filter(|follow_up| follow_up.done).count());
    let items: Vec<AnyView> = follow_ups
        .into_iter()
        .map(|one| item(thread_link(team, number, one.proposal, one.thread), one, (can_tick, changed), unfolded, facts))
        .collect();
    let heading = heading("Follow-ups", "done", Signal::stored(folded), unfolded);
    view! { <div>{heading}<ul class="plain" aria-label="Follow-ups">{items}</ul></div> }.into_any()
}

/// Returns the button that changes a follow-up, and its dialog.
fn editor(follow_up: FollowUp, changed: Callback<()>) -> (AnyView, AnyView) {
    let (open, label) = (RwSignal::new(false), format!("Change the follow-up “{}”", follow_up.words));
    let button =
        view! { " · " <button type="button" class="decision-link" aria-label=label on:click=move |_| open.set(true)>"Change"</button> };
    // Mounted on first use, because a design can have hundreds of follow-ups.
    let was_opened = Memo::new(move |before| before == Some(&true) || open.get());
    let dialog = move || was_opened.get().then(|| view! { <FollowUpDialog open follow_up=follow_up.clone() changed/> });
    (button.into_any(), dialog.into_any())
}

/// Returns a follow-up as it is now, whoever has ticked it off or reopened it.
fn newest(first: FollowUp, facts: Option<LiveFacts>) -> Memo<FollowUp> {
    Memo::new(move |_| {
        let found = facts.and_then(|facts| facts.get().decisions.follow_ups.iter().find(|one| one.thread == first.thread).cloned());
        found.unwrap_or_else(|| first.clone())
    })
}

fn say_when(FollowUp { due, overdue, paused, .. }: &FollowUp) -> String {
    match (paused, overdue) {
        (true, _) => format!("paused, planned for {}", say_stored_date(due)),
        (_, true) => format!("by {} · overdue", say_stored_date(due)),
        _ => format!("by {}", say_stored_date(due)),
    }
}

/// Without `tick`, it only shows whether the follow-up is done.
fn tick_mark(thread: ThreadId, label: String, done: RwSignal<bool>, tick: Option<Call<ResolveThread>>) -> AnyView {
    let icon = Signal::derive(move || if done.get() { "check" } else { "circle" });
    let Some(tick) = tick else { return view! { <span class="decision-mark"><Icon name=icon/></span> }.into_any() };
    view! {
        <CallForm to=tick>
            <input type="hidden" name="thread" value=thread.to_string()/>
            <input type="hidden" name="resolved" value=move || (!done.get()).to_string()/>
            <button class="decision-mark" id=format!("tick-{thread}") role="checkbox" aria-checked=move || done.get().to_string() aria-label=label>
                <Icon name=icon/>
            </button>
        </CallForm>
    }
    .into_any()
}

/// Ticking it off resolves its thread, and so does answering it.
fn item(
    link: String,
    follow_up: FollowUp,
    (can_tick, changed): (bool, Option<Callback<()>>),
    unfolded: RwSignal<bool>,
    facts: Option<LiveFacts>,
) -> AnyView {
    let editing = changed.filter(|_| !follow_up.done).map(|changed| editor(follow_up.clone(), changed));
    let (button, dialog) = editing.unzip();
    let now = newest(follow_up.clone(), facts);
    let FollowUp { thread, words, person, done: was_done, .. } = follow_up;
    let (tick, done) = (Call::<ResolveThread>::new(), RwSignal::new(was_done));
    Effect::new(move |_| {
        if matches!(tick.value().get(), Some(Ok(()))) {
            done.update(|done| *done = !*done);
        }
    });
    Effect::new(move || {
        let is_done = now.with(|now| now.done);
        // The answer to the user's own tick is about to turn it over.
        if !tick.pending().get_untracked() {
            done.set(is_done);
        }
    });
    let answered = Callback::new(move |()| {
        done.set(true);
        // The button that opened the dialog disappears.
        focus_id(format!("tick-{thread}"));
        if let Some(facts) = facts {
            facts.refetch();
        }
    });
    let (answer, answer_dialog) = can_tick.then(|| answer_button(thread, &words, "decision-link", answered)).unzip();
    let answer = answer.map(|button| view! { <span hidden=move || now.with(|now| now.answer.is_some())>" · " {button}</span> });
    let mark = tick_mark(thread, words.clone(), done, can_tick.then_some(tick));
    let who = person.map_or_else(|| "Nobody".to_owned(), |person| person.name);
    let status = move || format!("{who} · {}", if done.get() { "done".to_owned() } else { now.with(say_when) });
    let is_overdue = move || now.with(|now| now.overdue);
    view! {
        <li class:done=move || done.get() class:overdue=is_overdue hidden=move || was_done && done.get() && !unfolded.get()>
            {mark}
            <div>
                <a href=link>{spell_out(&words)}</a>
                {move || now.with(|now| now.answer.as_ref().map(|answer| view! { <p dir="auto">{spell_out(&answer.signed())}</p> }))}
                <p class="muted">{status} <span hidden=move || done.get()>{button}</span> {answer}</p>
                <CallError of=tick.value()/>
            </div>
            {dialog} {answer_dialog}
        </li>
    }
    .into_any()
}
