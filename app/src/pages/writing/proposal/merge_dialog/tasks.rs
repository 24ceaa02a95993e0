//! The revision's unticked tasks. Each can become a follow-up, and none has to.

use leptos::prelude::*;
use model::decision::TaskFollowUp;
use model::invisible::spell_out;

use super::follow_up_fields::person_and_day;
use super::plans::Plans;
use crate::components::reveal_first;

/// A longer list is a checklist. It starts folded, apart from the tasks that are followed up.
const MAX_UNFOLDED: usize = 5;

#[component]
pub(super) fn MergeTasks(plans: Plans) -> impl IntoView {
    let (tasks, unfolded) = (Memo::new(move |_| plans.tasks()), RwSignal::new(false));
    let is_long = move || tasks.read().len() > MAX_UNFOLDED;
    let is_folded = Signal::derive(move || is_long() && !unfolded.get());
    let heading = move || match tasks.read().len() {
        1 => "1 task in the text is not ticked".to_owned(),
        count => format!("{count} tasks in the text are not ticked"),
    };
    let rows = move || tasks.get().into_iter().enumerate().map(|(nth, task)| task_row(nth, task, plans, is_folded)).collect::<Vec<_>>();
    view! {
        <section class="merge-tasks" aria-label="Tasks" hidden=move || tasks.read().is_empty()>
            <header>
                <h3>{heading}</h3>
                <button
                    type="button"
                    class="decision-link"
                    hidden=move || !is_long()
                    aria-expanded=move || unfolded.get().to_string()
                    on:click=move |_| unfolded.update(|unfolded| *unfolded = !*unfolded)
                >
                    {move || if unfolded.get() { "Hide tasks" } else { "Show tasks" }}
                </button>
            </header>
            <ul class="plain">{rows}</ul>
        </section>
    }
    .into_any()
}

fn task_row(nth: usize, task: TaskFollowUp, plans: Plans, is_folded: Signal<bool>) -> AnyView {
    let (words, task) = (spell_out(&task.quote), StoredValue::new(task));
    let chosen = move || task.with_value(|task| plans.follow_up(task));
    let current = move || untrack(chosen).unwrap_or_else(|| task.get_value());
    let is_followed = Memo::new(move |_| chosen().is_some());
    // A row stays once it was used, so that its button keeps the focus.
    let was_followed = Memo::new(move |before| before == Some(&true) || is_followed.get());
    let toggle = move |_| {
        let follows = !is_followed.get_untracked();
        plans.set_follow_up(&current(), follows);
        if follows {
            reveal_first(format!("#merge-task-{nth} select"));
        }
    };
    let fields = move || {
        let TaskFollowUp { person, due, .. } = current();
        let on_person = Callback::new(move |person| plans.set_follow_up(&TaskFollowUp { person, ..current() }, true));
        let on_day = Callback::new(move |due| plans.set_follow_up(&TaskFollowUp { due, ..current() }, true));
        view! { <div class="merge-fields">{person_and_day(plans.offered, (person, on_person), (due, on_day))}</div> }.into_any()
    };
    view! {
        <li id=format!("merge-task-{nth}") hidden=move || is_folded.get() && !was_followed.get()>
            <p id=format!("merge-task-{nth}-words") dir="auto">{words}</p>
            <button type="button" class="decision-link" aria-describedby=format!("merge-task-{nth}-words") on:click=toggle>
                {move || if is_followed.get() { "Don’t follow up" } else { "Follow up…" }}
            </button>
            {move || is_followed.get().then(fields)}
        </li>
    }
    .into_any()
}
