//! The reviewers of the next revision, each once, with the sections that they are asked to read.

use leptos::prelude::*;
use model::account::Person;
use model::outline::sections::{Path, choices, describe};
use model::outline::{OutlineEntry, find_section};
use model::request::{Candidate, Party, ReadingList};
use model::review::{ReviewBoard, Reviewer};

use crate::components::{Avatar, Icon, Refetchable};
use crate::pages::writing::proposal::context::ProposalPageContext;
use crate::pages::writing::proposal::dialogs::Dialogs;
use crate::pages::writing::proposal::reviewer_picker::{ReviewerPicker, remove_chosen};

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
    chosen: RwSignal<Vec<Candidate>>,
    lists: RwSignal<Vec<ReadingList>>,
    board: Refetchable<Option<ReviewBoard>>,
    outline: Refetchable<Vec<OutlineEntry>>,
) -> impl IntoView {
    let (ctx, open) = (expect_context::<ProposalPageContext>(), expect_context::<Dialogs>().sending);
    let was_sent = Memo::new(move |_| ctx.newest_revision() > 0);
    let rows = Memo::new(move |_| {
        let asked = board.get().map(|board| board.reviewers).unwrap_or_default().into_iter().filter(|reviewer| reviewer.asked);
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
        for Candidate { who, name, .. } in chosen.get() {
            if all.iter().all(|row| row.who != who) {
                all.push(Row { who, name, before: Vec::new(), is_new: true, reads_changes: !was_sent.get() });
            }
        }
        all
    });
    let listed = Signal::derive(move || rows.with(|rows| rows.iter().map(|row| row.who).collect::<Vec<_>>()));
    // A reviewer who is removed again takes their sections along.
    Effect::new(move || listed.with(|all| lists.update(|lists| lists.retain(|list| all.contains(&list.who)))));
    let picker = move || {
        view! { <ReviewerPicker chosen open listed/> <p class="small muted">"Owners of changed sections are asked automatically."</p> }
            .into_any()
    };
    view! {
        <ul class="plain reading-lists" aria-label="Chosen reviewers">
            <For each=move || rows.get() key=Row::clone let(row)><ReadingListRow row chosen lists outline/></For>
        </ul>
        <Show when=move || was_sent.get() fallback=picker>
            <details class="corner-fold"><summary><Icon name="plus"/>"Add a reviewer"</summary>{picker()}</details>
        </Show>
    }
    .into_any()
}

#[component]
fn ReadingListRow(
    row: Row,
    chosen: RwSignal<Vec<Candidate>>,
    lists: RwSignal<Vec<ReadingList>>,
    outline: Refetchable<Vec<OutlineEntry>>,
) -> impl IntoView {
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
        let on_click = move |_| remove_chosen(chosen, who);
        view! { <button type="button" class="button quiet square compact" aria-label=format!("Remove {name}") on:click=on_click><Icon name="x"/></button> }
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
