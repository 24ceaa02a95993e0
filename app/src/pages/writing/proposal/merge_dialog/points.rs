//! The points of a merge, each to be settled or made a risk or a follow-up, and the risks that are added to them.

use leptos::prelude::*;
use model::decision::{Fate, MAX_ADDED_RISKS, MAX_WORDS, OpenPoint, Risk};
use model::invisible::spell_out;
use model::sentence::say_stored_date;

use super::point_row::{HAS_WORDS, point_row};
use super::sorting::Sorting;
use crate::components::{Icon, focus_first, reveal_first};

const ADD_BUTTON: &str = ".merge-more > button";

#[component]
pub(super) fn MergePoints(sorting: Sorting) -> impl IntoView {
    // The day of each meeting, and `None` for the review.
    let groups = move || {
        let mut groups: Vec<Option<String>> = sorting.points().into_iter().map(|point| point.meeting).collect();
        groups.dedup();
        groups
    };
    let added = Memo::new(move |_| sorting.added.with(|all| all.iter().map(|risk| risk.key).collect::<Vec<usize>>()));
    let add = move |_| {
        sorting.add_risk(String::new(), false);
        reveal_first(".merge-added > :last-child input".into());
    };
    let settle = move |_| {
        for point in untrack(|| sorting.rest()) {
            sorting.change(&point, |outcome| outcome.fate = Fate::Dropped);
        }
        focus_first(ADD_BUTTON);
    };
    let (is_full, is_sorted) = (move || added.with(Vec::len) >= MAX_ADDED_RISKS, move || sorting.rest().is_empty());
    let has_rescued = move || sorting.added.with(|all| all.iter().any(|risk| risk.is_rescued));
    let note = "A comment was resolved meanwhile. Your words for it stay as a risk, unless you remove them.";
    view! {
        <section class="merge-points" aria-label="Points and risks">
            <For each=groups key=Clone::clone children=move |meeting| group(meeting, sorting)/>
            <Show when=move || !sorting.risks().is_empty()>
                <h3>"Risks"</h3>
                <ul class="plain" aria-label="Earlier risks">
                    <For each=move || sorting.risks() key=|risk| risk.id.to_string() children=move |risk| risk_row(&risk, sorting)/>
                </ul>
            </Show>
            <ul class="plain merge-added" aria-label="Added risks" hidden=move || added.with(Vec::is_empty)>
                <For each=move || added.get() key=|key| *key children=move |key| added_row(key, sorting)/>
            </ul>
            {move || has_rescued().then(|| view! { <p class="muted small" role="alert">{note}</p> })}
            <div class="merge-more">
                <button type="button" class="button quiet compact" disabled=is_full on:click=add><Icon name="plus"/>"Add a risk"</button>
                <button type="button" class="button compact" hidden=is_sorted on:click=settle>"Settle the rest"</button>
            </div>
        </section>
    }
    .into_any()
}

fn group(meeting: Option<String>, sorting: Sorting) -> AnyView {
    let title = meeting.as_deref().map_or_else(|| "From the review".into(), |day| format!("From the meeting on {}", say_stored_date(day)));
    let points = move || sorting.points().into_iter().filter(|point| point.meeting == meeting).collect::<Vec<_>>();
    // A row is drawn anew when what it offers changes.
    let key = |OpenPoint { kind, words, outcome, needs_choice, tag, said, .. }: &OpenPoint| {
        let fate = Fate::ALL.iter().position(|fate| *fate == outcome.fate);
        let offer = (*needs_choice, fate, outcome.words.clone(), outcome.person, outcome.due.clone());
        (outcome.thread, *kind, tag.clone(), offer, format!("{words}{said}"))
    };
    let label = title.clone();
    view! {
        <h3>{title}</h3>
        <ul class="plain" aria-label=label><For each=points key=key children=move |point| point_row(point, sorting)/></ul>
    }
    .into_any()
}

fn added_row(key: usize, sorting: Sorting) -> AnyView {
    let initial = sorting.added.with_untracked(|all| all.iter().find(|risk| risk.key == key).map(|risk| risk.words.clone()));
    let write = move |event| {
        let words = event_target_value(&event);
        sorting.added.update(|all| {
            if let Some(risk) = all.iter_mut().find(|risk| risk.key == key) {
                risk.words = words;
            }
        });
    };
    let remove = move |_| {
        sorting.added.update(|all| all.retain(|risk| risk.key != key));
        focus_first(ADD_BUTTON);
    };
    view! {
        <li>
            <span class="decision-mark risk"><Icon name="triangle-alert"/></span>
            <input
                class="input"
                aria-label="Another risk"
                placeholder="What could go wrong?"
                required=true
                pattern=HAS_WORDS
                maxlength=MAX_WORDS.to_string()
                value=initial
                on:input=write
            />
            <button type="button" class="button quiet square" aria-label="Remove this risk" on:click=remove><Icon name="x"/></button>
        </li>
    }
    .into_any()
}

fn risk_row(risk: &Risk, sorting: Sorting) -> AnyView {
    let (id, words, credit) = (risk.id, spell_out(&risk.words), risk.credit());
    let segment = move |label: &'static str, retires: bool| {
        let choose = move |_| {
            sorting.retired.update(|all| {
                all.retain(|other| *other != id);
                all.extend(retires.then_some(id));
            });
        };
        view! { <button type="button" aria-pressed=move || (sorting.retired.read().contains(&id) == retires).to_string() on:click=choose>{label}</button> }
    };
    let group = format!("What becomes of “{words}”");
    view! {
        <li>
            <span class="decision-mark risk"><Icon name="triangle-alert"/></span>
            <div><p>{words}</p> <p class="muted">{credit}</p></div>
            <div class="segments small" role="group" aria-label=group>{segment("Still holds", false)} {segment("Retire", true)}</div>
        </li>
    }
    .into_any()
}
