//! The reviewers of the next revision, each once, with the sections that they are asked to read.

use leptos::prelude::*;
use model::account::Person;
use model::outline::sections::{Path, choices, describe};
use model::outline::{OutlineEntry, find_section};
use model::request::{Party, ReadingList, SendAdvice};
use model::review::{ReviewBoard, Reviewer};

use super::advice::OtherReviewers;
use crate::components::{Avatar, Picker, PickerField, Refetchable, chosen_row, remove_button};
use crate::pages::writing::proposal::context::ProposalPageContext;
use crate::pages::writing::proposal::reviewers::InvitedRows;

/// Somebody who is asked already or was just chosen.
#[derive(Clone, PartialEq, Eq, Hash)]
struct Row {
    who: Party,
    name: String,
    /// The sections that they were asked to read last time.
    before: Vec<Path>,
    /// Whether they were just chosen, and so can be removed again.
    is_new: bool,
    /// Whether they will be shown only what the outline marks as changed.
    reads_changes: bool,
}

/// One row for each reviewer, and the search for more.
#[component]
pub(super) fn ReadingLists(
    picker: Picker,
    lists: RwSignal<Vec<ReadingList>>,
    board: Refetchable<Option<ReviewBoard>>,
    advice: Memo<SendAdvice>,
    outline: Refetchable<Vec<OutlineEntry>>,
) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let was_sent = Memo::new(move |_| ctx.newest_revision() > 0);
    let rows = Memo::new(move |_| {
        let asked = asked_again(board, advice).into_iter();
        let standing = |Reviewer { person, sections, verdict, .. }| {
            Some(Row {
                who: Party::Person(person.id?),
                name: person.name,
                before: sections,
                is_new: false,
                reads_changes: verdict.is_some(),
            })
        };
        let mut all: Vec<Row> = asked.filter_map(standing).collect();
        for (who, name) in picker.chosen.get().into_iter().filter_map(|choice| Some((choice.party()?, choice.name))) {
            if all.iter().all(|row| row.who != who) {
                all.push(Row { who, name, before: Vec::new(), is_new: true, reads_changes: !was_sent.get() });
            }
        }
        all
    });
    let listed = Signal::derive(move || rows.with(|rows| rows.iter().map(|row| row.who).collect::<Vec<_>>()));
    // A reviewer who is removed again takes their sections along.
    Effect::new(move || listed.with(|all| lists.update(|lists| lists.retain(|list| all.contains(&list.who)))));
    let outsiders = move || picker.chosen.get().into_iter().filter(|choice| choice.party().is_none());
    view! {
        <PickerField picker label="Reviewers"/>
        <ul class="plain reading-lists" aria-label="Chosen reviewers">
            <For each=move || rows.get() key=Row::clone let(row)><ReadingListRow row picker lists outline/></For>
            <InvitedRows picker board/>
            <For each=outsiders key=|choice| choice.address.clone() children=move |choice| chosen_row(picker, choice)/>
        </ul>
        <OtherReviewers picker advice listed/>
    }
    .into_any()
}

/// Returns the earlier reviewers whom the next revision asks, and whose approval can still count.
pub(super) fn asked_again(board: Refetchable<Option<ReviewBoard>>, advice: Memo<SendAdvice>) -> Vec<Reviewer> {
    let all = board.get().map_or_default(|board| board.reviewers);
    all.into_iter().filter(|one| one.asked && !advice.read().authors.contains(&one.person)).collect()
}

#[component]
fn ReadingListRow(row: Row, picker: Picker, lists: RwSignal<Vec<ReadingList>>, outline: Refetchable<Vec<OutlineEntry>>) -> impl IntoView {
    let Row { who, name, before, is_new, reads_changes } = row;
    let sections = Memo::new(move |_| {
        let changed = lists.with(|lists| lists.iter().find(|list| list.who == who).map(|list| list.sections.clone()));
        let current = |path: &Path| outline.with(|outline| find_section(outline, path).map_or(path, |entry| &entry.path).clone());
        changed.unwrap_or_else(|| before.iter().map(current).collect::<Vec<Path>>())
    });
    let toggle = move |path: Path, on: bool| {
        let mut sections = sections.get_untracked();
        sections.retain(|other| *other != path);
        sections.extend(on.then_some(path));
        lists.update(|lists| {
            lists.retain(|list| list.who != who);
            lists.push(ReadingList { who, sections });
        });
    };
    let choice = move |OutlineEntry { heading, path, .. }: OutlineEntry| {
        let (depth, own) = (path.len().min(4).to_string(), path.clone());
        view! {
            <label class="choice" data-depth=depth>
                <input
                    type="checkbox"
                    prop:checked=move || sections.with(|sections| sections.contains(&own))
                    on:change=move |event| toggle(path.clone(), event_target_checked(&event))
                />
                {heading}
            </label>
        }
    };
    let (label, person) = (format!("Sections for {name}"), Person { id: who.person(), name: name.clone(), via: None });
    let remove = is_new.then(|| {
        let remove = move |()| {
            picker.chosen.update(|all| all.retain(|one| one.party() != Some(who)));
            picker.focus();
        };
        remove_button(&name, Callback::new(remove))
    });
    let share = move || outline.with(|outline| describe(outline, &sections.get(), reads_changes));
    view! {
        <li>
            <details class="fold reading-list">
                <summary><Avatar person size="small"/><span class="who">{name}</span> <span class="cut">{share}</span></summary>
                <div class="stack tight" role="group" aria-label=label>{move || choices(outline.get()).into_iter().map(choice).collect_view()}</div>
            </details>
            {remove}
        </li>
    }
    .into_any()
}
