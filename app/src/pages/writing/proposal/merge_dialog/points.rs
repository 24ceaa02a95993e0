//! The open points of a merge, each to be sorted as a risk, a follow-up or dropped.

use leptos::prelude::*;
use model::account::Person;
use model::decision::{Fate, MAX_WORDS, MergeChoices, OpenPoint, ThreadOutcome};
use model::ids::AccountId;

use crate::components::{Avatar, KindTag};

/// The outcomes that the person has changed.
#[derive(Clone, Copy)]
pub(super) struct Sorting(StoredValue<Vec<ThreadOutcome>>);

impl Sorting {
    pub(super) fn new() -> Self {
        Self(StoredValue::new(Vec::new()))
    }

    /// Returns the changed outcomes, and the offered ones of the other points.
    pub(super) fn outcomes(self, offered: Option<MergeChoices>) -> Vec<ThreadOutcome> {
        offered.into_iter().flat_map(|choices| choices.points).map(|point| self.chosen_or(point.outcome)).collect()
    }

    fn chosen_or(self, offered: ThreadOutcome) -> ThreadOutcome {
        self.0.with_value(|all| all.iter().find(|one| one.thread == offered.thread).cloned()).unwrap_or(offered)
    }
}

/// One point's outcome.
#[derive(Clone, Copy)]
struct Choice {
    outcome: RwSignal<ThreadOutcome>,
    sorting: Sorting,
}

impl Choice {
    /// Starts with what was chosen earlier, because a thread can be resolved and reopened while the dialog is open.
    fn new(default: ThreadOutcome, sorting: Sorting) -> Self {
        Self { outcome: RwSignal::new(sorting.chosen_or(default)), sorting }
    }

    fn change(self, edit: impl FnOnce(&mut ThreadOutcome)) {
        self.outcome.update(edit);
        let changed = self.outcome.get_untracked();
        self.sorting.0.update_value(|all| {
            all.retain(|one| one.thread != changed.thread);
            all.push(changed);
        });
    }
}

#[component]
pub(super) fn OpenPoints(choices: Memo<Option<MergeChoices>>, sorting: Sorting) -> impl IntoView {
    let points = Memo::new(move |_| choices.with(|choices| choices.as_ref().map(|all| all.points.clone()).unwrap_or_default()));
    let people = Memo::new(move |_| choices.with(|choices| choices.as_ref().map(|all| all.people.clone()).unwrap_or_default()));
    let heading = move || match points.with(Vec::len) {
        1 => "1 point is still open".to_owned(),
        count => format!("{count} points are still open"),
    };
    view! {
        <Show when=move || !points.with(Vec::is_empty)>
            <section class="merge-points" aria-label="Open points">
                <h3>{heading}</h3>
                <ul class="plain">
                    <For
                        each=move || points.get()
                        key=|point| (point.outcome.thread, point.kind, point.outcome.due.clone(), point.outcome.person)
                        children=move |point| point_row(point, people, sorting)
                    />
                </ul>
            </section>
        </Show>
    }
    .into_any()
}

fn point_row(OpenPoint { kind, by, words, outcome }: OpenPoint, people: Memo<Vec<Person>>, sorting: Sorting) -> AnyView {
    let choice = Choice::new(outcome, sorting);
    let fate = Memo::new(move |_| choice.outcome.with(|outcome| outcome.fate));
    let segment = move |own: Fate| {
        let label = match own {
            Fate::Risk => "Risk",
            Fate::FollowUp => "Follow-up",
            Fate::Dropped => "Drop",
        };
        let choose = move |_| choice.change(|outcome| outcome.fate = own);
        view! { <button type="button" aria-pressed=move || (fate.get() == own).to_string() on:click=choose>{label}</button> }
    };
    let (starter, group) = (format!("{}: ", by.name), format!("What becomes of “{words}”"));
    view! {
        <li>
            <Avatar person=by size="small"/>
            <p><span class="aside">{starter}</span>{words} " " <KindTag kind/></p>
            <div class="segments small" role="group" aria-label=group>{Fate::ALL.into_iter().map(segment).collect_view()}</div>
            {move || match fate.get() {
                Fate::Risk => Some(view! { <div class="merge-fields">{words_field(choice, "The risk, in your words")}</div> }.into_any()),
                Fate::FollowUp => Some(follow_up_fields(choice, people)),
                Fate::Dropped => None,
            }}
        </li>
    }
    .into_any()
}

fn words_field(choice: Choice, label: &'static str) -> AnyView {
    view! {
        <label class="field">
            <span class="muted small">{format!("{label} (optional)")}</span>
            <input
                class="input"
                maxlength=MAX_WORDS.to_string()
                value=choice.outcome.with_untracked(|outcome| outcome.words.clone())
                on:input=move |event| choice.change(|outcome| outcome.words = event_target_value(&event))
            />
        </label>
    }
    .into_any()
}

fn follow_up_fields(choice: Choice, people: Memo<Vec<Person>>) -> AnyView {
    let option = move |Person { id, name, .. }: Person| {
        let selected = choice.outcome.with_untracked(|outcome| outcome.person == id);
        view! { <option value=id.map(|id| id.to_string()) selected=selected>{name}</option> }
    };
    let choose = move |event| choice.change(|outcome| outcome.person = event_target_value(&event).parse::<AccountId>().ok());
    view! {
        <div class="merge-fields">
            {words_field(choice, "What is to be done")}
            <label class="field">
                <span class="muted small">"Who"</span>
                <select class="input" required=true on:change=choose>
                    <option value="">"Choose…"</option>
                    {move || people.get().into_iter().map(option).collect_view()}
                </select>
            </label>
            <label class="field">
                <span class="muted small">"By when"</span>
                <input
                    class="input"
                    type="date"
                    required=true
                    value=choice.outcome.with_untracked(|outcome| outcome.due.clone())
                    on:input=move |event| choice.change(|outcome| outcome.due = Some(event_target_value(&event)))
                />
            </label>
        </div>
    }
    .into_any()
}
