//! The sections that each reviewer is asked to read, with their reading time.

use leptos::prelude::*;
use model::outline::{OutlineEntry, reading_minutes};
use model::request::{Candidate, Party, ReadingList};
use model::review::ReviewBoard;

use crate::components::Refetchable;

/// A longer list of sections would be no help in choosing, so deeper levels are left out until it is this short.
const MAX_CHOICES: usize = 40;

type Path = Vec<String>;

/// One row for each reviewer who is asked already or was just chosen.
#[component]
pub(super) fn ReadingLists(
    chosen: RwSignal<Vec<Candidate>>,
    lists: RwSignal<Vec<ReadingList>>,
    board: Refetchable<Option<ReviewBoard>>,
    outline: Refetchable<Vec<OutlineEntry>>,
) -> impl IntoView {
    let reviewers = Memo::new(move |_| {
        let asked = board.get().map(|board| board.reviewers).unwrap_or_default().into_iter().filter(|reviewer| reviewer.asked);
        let mut all: Vec<_> = asked.filter_map(|one| Some((Party::Person(one.person.id?), one.person.name, one.sections))).collect();
        for Candidate { who, name, .. } in chosen.get() {
            if all.iter().all(|(other, ..)| *other != who) {
                all.push((who, name, Vec::new()));
            }
        }
        all
    });
    // A reviewer who is removed again takes their sections along.
    Effect::new(move || reviewers.with(|all| lists.update(|lists| lists.retain(|list| all.iter().any(|(who, ..)| *who == list.who)))));
    view! {
        <div class="reading-lists">
            <For each=move || reviewers.get() key=|(who, _, before)| (*who, before.clone()) let((who, name, before))>
                <ReadingListRow who name before lists outline/>
            </For>
            <p class="small muted">"Owners of changed sections are asked automatically."</p>
        </div>
    }
    .into_any()
}

#[component]
fn ReadingListRow(
    who: Party,
    name: String,
    /// The sections that they were asked to read last time.
    before: Vec<Path>,
    lists: RwSignal<Vec<ReadingList>>,
    outline: Refetchable<Vec<OutlineEntry>>,
) -> impl IntoView {
    let sections = Memo::new(move |_| {
        let changed = lists.with(|lists| lists.iter().find(|list| list.who == who).map(|list| list.sections.clone()));
        changed.unwrap_or_else(|| before.clone())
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
    let label = format!("Sections for {name}");
    view! {
        <details class="fold reading-list">
            <summary><strong>{name}</strong> <span>{move || outline.with(|outline| describe(outline, &sections.get()))}</span></summary>
            <div class="stack tight" role="group" aria-label=label>{move || choices(outline.get()).into_iter().map(choice).collect_view()}</div>
        </details>
    }
    .into_any()
}

/// Returns the sections that can be chosen.
fn choices(mut outline: Vec<OutlineEntry>) -> Vec<OutlineEntry> {
    outline.retain(|entry| entry.level > 0);
    for depth in (2..6).rev() {
        if outline.len() > MAX_CHOICES {
            outline.retain(|entry| entry.path.len() <= depth);
        }
    }
    outline
}

/// Returns "Everything · 14 min", "Goals · 2 min" or "3 sections · 6 min".
fn describe(outline: &[OutlineEntry], sections: &[Path]) -> String {
    let named: Vec<&OutlineEntry> = outline.iter().filter(|entry| sections.contains(&entry.path)).collect();
    let is_read = |entry: &&OutlineEntry| named.is_empty() || named.iter().any(|section| entry.path.starts_with(&section.path));
    let minutes = reading_minutes(outline.iter().filter(is_read).map(|entry| entry.words).sum()).max(1);
    match named[..] {
        [] if outline.is_empty() => String::new(),
        [] => format!("Everything · {minutes} min"),
        [one] => format!("{} · {minutes} min", one.heading),
        _ => format!("{} sections · {minutes} min", named.len()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn entry(path: &[&str], words: u32) -> OutlineEntry {
        OutlineEntry {
            heading: path[path.len() - 1].into(),
            level: 2,
            anchor: None,
            path: path.iter().map(|&heading| heading.into()).collect(),
            from: 0,
            words,
            changed_words: 0,
            wording: String::new(),
            viewed: false,
            is_empty: false,
            change: None,
        }
    }

    #[test]
    fn the_reading_time_counts_subsections_once_and_ignores_sections_that_are_gone() {
        let outline = [entry(&["Goals"], 220), entry(&["Goals", "Later"], 220), entry(&["Rollout"], 440)];
        let of = |paths: &[&[&str]]| describe(&outline, &paths.iter().map(|path| entry(path, 0).path).collect::<Vec<_>>());
        assert_eq!(of(&[&["Goals"]]), "Goals · 2 min");
        assert_eq!(of(&[&["Goals"], &["Goals", "Later"]]), "2 sections · 2 min");
        assert_eq!(of(&[&["Gone"]]), "Everything · 4 min");
    }
}
