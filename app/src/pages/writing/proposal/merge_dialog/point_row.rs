//! One point of a merge: its three choices, and the fields that the chosen one needs.

use leptos::prelude::*;
use model::decision::{Fate, MAX_WORDS, OpenPoint, ThreadOutcome};

use super::follow_up_fields::person_and_day;
use super::sorting::Sorting;
use crate::components::{Avatar, KindTag, reveal_first};

/// The `pattern` of a field that needs more than spaces.
pub(super) const HAS_WORDS: &str = r".*\S.*";

#[derive(Clone, Copy)]
struct Choice {
    point: StoredValue<OpenPoint>,
    sorting: Sorting,
}

impl Choice {
    fn outcome(self) -> Option<ThreadOutcome> {
        self.point.with_value(|point| self.sorting.outcome(point))
    }

    fn change(self, edit: impl FnOnce(&mut ThreadOutcome)) {
        self.point.with_value(|point| self.sorting.change(point, edit));
    }
}

pub(super) fn point_row(point: OpenPoint, sorting: Sorting) -> AnyView {
    let OpenPoint { kind, by, words, tag, said, outcome: offered, .. } = point.clone();
    let (choice, thread) = (Choice { point: StoredValue::new(point), sorting }, offered.thread);
    let fate = Memo::new(move |_| choice.outcome().map(|outcome| outcome.fate));
    let segment = move |own: Fate| {
        let label = match own {
            Fate::Dropped => "Settled",
            Fate::Risk => "Risk",
            Fate::FollowUp => "Follow-up",
        };
        let choose = move |_| {
            choice.change(|outcome| outcome.fate = own);
            if own != Fate::Dropped {
                reveal_first(format!("#merge-{thread} input"));
            }
        };
        view! { <button type="button" aria-pressed=move || (fate.get() == Some(own)).to_string() on:click=choose>{label}</button> }
    };
    let details = move || match (fate.get(), untrack(|| choice.outcome())) {
        (Some(Fate::Risk), Some(outcome)) => view! { <div class="merge-fields">{words_field(choice, outcome)}</div> }.into_any(),
        (Some(Fate::FollowUp), Some(outcome)) => follow_up_fields(choice, outcome),
        _ => (!said.is_empty()).then(|| view! { <p class="merge-fields muted">{format!("“{said}”")}</p> }).into_any(),
    };
    let is_missing = move || sorting.was_refused.get() && fate.get().is_none();
    let (starter, group) = (format!("{}: ", by.name), format!("What becomes of “{words}”"));
    view! {
        <li id=format!("merge-{thread}") class:unsorted=move || fate.get().is_none()>
            <Avatar person=by size="small"/>
            <p><span class="aside">{starter}</span>{words} " " <KindTag kind/> {tag.map(|tag| view! { " " <span class="tag badge">{tag}</span> })}</p>
            <div class="segments small" role="group" aria-label=group>{Fate::ALL.into_iter().map(segment).collect_view()}</div>
            {details}
            {move || is_missing().then(|| view! { <p class="merge-fields missing" role="alert">"Choose Settled, Risk or Follow-up."</p> })}
        </li>
    }
    .into_any()
}

/// A follow-up without words takes those of its comment.
fn words_field(choice: Choice, outcome: ThreadOutcome) -> AnyView {
    let is_risk = outcome.fate == Fate::Risk;
    let label = if is_risk { "The risk, in your words" } else { "What is to be done" };
    view! {
        <input
            class="input"
            aria-label=label
            placeholder=label
            required=is_risk
            pattern=is_risk.then_some(HAS_WORDS)
            maxlength=MAX_WORDS.to_string()
            value=outcome.words
            on:input=move |event| choice.change(|outcome| outcome.words = event_target_value(&event))
        />
    }
    .into_any()
}

fn follow_up_fields(choice: Choice, outcome: ThreadOutcome) -> AnyView {
    let on_person = Callback::new(move |person| choice.change(|outcome| outcome.person = person));
    let on_day = Callback::new(move |day| choice.change(|outcome| outcome.due = Some(day)));
    let fields = person_and_day(choice.sorting.offered, (outcome.person, on_person), (outcome.due.clone().unwrap_or_default(), on_day));
    view! { <div class="merge-fields">{words_field(choice, outcome)} {fields}</div> }.into_any()
}
