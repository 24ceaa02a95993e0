//! Choosing when the reviews are due.

use leptos::prelude::*;
use model::sentence::say_stored_date;

use crate::components::DateInput;
use crate::pages::writing::proposal::board::Board;

/// Names the date in force, which is the standing one until another is chosen, and unfolds to the choices.
#[component]
pub(super) fn DueChoice(due: RwSignal<String>, board: Board) -> impl IntoView {
    let summary = move || {
        let (chosen, board) = (due.get(), board.get());
        let named = board.as_ref().and_then(|board| board.next_days.iter().find(|day| day.date == chosen)).map(|day| day.words.clone());
        let words = if chosen.is_empty() {
            board.and_then(|board| board.standing_due).map(|due| due.words)
        } else {
            named.or_else(|| Some(say_stored_date(&chosen)))
        };
        words.map_or_else(|| "No due date".to_owned(), |words| format!("Due {words}"))
    };
    let days = move || {
        let days = board.get().map_or_default(|board| board.next_days).into_iter();
        days.map(|day| {
            let date = day.date.clone();
            let is_chosen = move || due.with(|due| *due == date).to_string();
            view! { <button type="button" class="chip" aria-pressed=is_chosen on:click=move |_| due.set(day.date.clone())>{day.words}</button> }
        })
        .collect_view()
    };
    view! {
        <details class="fold due-choice">
            <summary>{summary}</summary>
            <div class="stack tight">
                <div class="chips days" role="group" aria-label="Next working days">{days}</div>
                <label class="field">
                    <span class="label">"Due date"</span>
                    <DateInput name="due" day=due/>
                    <span class="hint">"Reviewers are reminded the day before and when it is overdue."</span>
                </label>
            </div>
        </details>
    }
    .into_any()
}
