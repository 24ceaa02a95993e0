//! A timeline entry: who did what and when, its links, and the radio buttons that select it for a comparison.

use leptos::prelude::*;
use model::revision::ComparisonSide;
use model::sentence::list_names;
use model::timeline::{TimelineEntry, TimelineKind};

use super::HistorySelection;
use super::list::VersionPair;
use crate::components::{Icon, TimeRange, format_utc};
use crate::pages::writing::proposal::context::ProposalPageContext;

#[component]
pub(super) fn TimelineItem(entry: TimelineEntry, pair: VersionPair, selection: Memo<HistorySelection>) -> impl IntoView {
    let label = spoken_label(&entry);
    let TimelineEntry { kind, who, what, began: started_at, at, text, before } = entry;
    let by = (!who.is_empty()).then(|| view! { <strong>{list_names(&who)}</strong> " " });
    let choice = text.map(|side| {
        view! { <CompareRadio name="from" side chosen=pair.from label=label.clone()/> <CompareRadio name="to" side chosen=pair.to label=label.clone()/> }
    });
    let current = move || (text.map(HistorySelection::Version) == Some(selection.get())).then_some("true");
    view! {
        <li class=format!("timeline-line {}", class(kind)) aria-current=current>
            <div class="timeline-choice">{choice}</div>
            <Icon name=icon(kind)/>
            <div class="timeline-what">
                <p>{by} {what}</p>
                <p class="muted small"><TimeRange began=started_at at/></p>
                <TimelineLinks kind text before label/>
            </div>
        </li>
    }
    .into_any()
}

#[component]
fn TimelineLinks(kind: TimelineKind, text: Option<ComparisonSide>, before: Option<ComparisonSide>, label: String) -> impl IntoView {
    let history_url = expect_context::<ProposalPageContext>().url("history");
    let link = |caption: &'static str, query: String| {
        view! { <a href=format!("{history_url}?{query}") aria-label=format!("{caption}: {label}")>{caption}</a> }
    };
    let mut links = Vec::new();
    links.extend(text.map(|side| link("View", format!("at={side}"))));
    links.extend(text.zip(before).map(|(side, before)| link("Changes", format!("from={before}&to={side}"))));
    links.extend(before.filter(|_| kind == TimelineKind::PutBack).map(|before| link("Text before", format!("at={before}"))));
    links.extend(text.filter(|_| kind != TimelineKind::Now).map(|side| link("Changes since", format!("from={side}&to=live"))));
    (!links.is_empty()).then(|| view! { <p class="timeline-links small">{links}</p> })
}

#[component]
fn CompareRadio(name: &'static str, side: ComparisonSide, chosen: RwSignal<Option<ComparisonSide>>, label: String) -> impl IntoView {
    let is_chosen = move || chosen.get() == Some(side);
    view! {
        <label class="timeline-radio">
            <input
                type="radio"
                name=name
                value=side.to_string()
                checked=untrack(is_chosen)
                prop:checked=is_chosen
                aria-label=format!("Compare {name}: {label}")
                on:change=move |_| chosen.set(Some(side))
            />
        </label>
    }
    .into_any()
}

/// Returns the text that identifies an entry to screen readers.
fn spoken_label(entry: &TimelineEntry) -> String {
    let who = if entry.who.is_empty() { String::new() } else { format!("{} ", list_names(&entry.who)) };
    format!("{who}{}, {}", entry.what, format_utc(entry.at))
}

fn icon(kind: TimelineKind) -> &'static str {
    match kind {
        TimelineKind::Now => "circle-dot",
        TimelineKind::Wrote => "pencil",
        TimelineKind::Sent => "send",
        TimelineKind::PutBack => "undo-2",
        TimelineKind::Suggestion => "check",
        TimelineKind::Arrived => "download",
        TimelineKind::Merged => "git-merge",
        TimelineKind::Began => "file-plus",
        TimelineKind::Other => "info",
    }
}

fn class(kind: TimelineKind) -> &'static str {
    match kind {
        TimelineKind::Now => "now",
        TimelineKind::Wrote => "wrote",
        _ => "",
    }
}
