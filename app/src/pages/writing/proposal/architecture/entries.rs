//! Lists of flows and findings, each with its status.

use leptos::prelude::*;
use model::architecture::{ArchitectureEntry, ArchitectureLink, ArchitectureList, EntryStatus};

use super::actions::FindingButtons;
use crate::components::{Badge, Tone};

/// A list with its heading, or one line that unfolds it.
#[component]
pub(super) fn EntrySection(list: ArchitectureList) -> impl IntoView {
    let ArchitectureList { name, about: description, entries, rest } = list;
    let (count, more) = (entries.len() + rest.len(), rest.len());
    let label = name.clone();
    let description = (!description.is_empty()).then(|| view! { <p class="muted small">{description}</p> });
    if entries.is_empty() {
        return view! { <details><summary>{name}</summary>{description}<EntryList entries=rest/></details> }.into_any();
    }
    view! {
        <section aria-label=label>
            <h2>{name} " " <span class="muted">{count}</span></h2>
            {description}
            <EntryList entries/>
            {(more > 0).then(|| view! { <details><summary>{format!("{more} more")}</summary><EntryList entries=rest/></details> })}
        </section>
    }
    .into_any()
}

/// A list without a heading.
#[component]
pub(super) fn EntryList(entries: Vec<ArchitectureEntry>) -> impl IntoView {
    let entry = |ArchitectureEntry { sign, word, title, lines, includes, link, actions }: ArchitectureEntry| {
        let tone = match sign {
            EntryStatus::Plain => Tone::Plain,
            EntryStatus::Good => Tone::Success,
            EntryStatus::Doubtful => Tone::Warning,
            EntryStatus::Bad => Tone::Danger,
        };
        let includes = (!includes.is_empty()).then(|| {
            let summary = format!("Includes {} findings", includes.len());
            let lines = includes.into_iter().map(|line| view! { <p>{line}</p> }).collect_view();
            view! { <details class="small"><summary>{summary}</summary>{lines}</details> }
        });
        let buttons = actions.map(|actions| view! { <FindingButtons actions title=title.clone()/> }.into_any());
        view! {
            <li>
                <p class="line">{(!word.is_empty()).then(|| view! { <Badge tone text=word/> })} <strong>{title}</strong> {link.map(|link| link_view(link, ""))}</p>
                {lines.into_iter().map(|line| view! { <p class="small">{line}</p> }).collect_view()}
                {includes}
                {buttons}
            </li>
        }
    };
    view! { <ul class="architecture-entries">{entries.into_iter().map(entry).collect_view()}</ul> }.into_any()
}

/// Renders a link. Links within the view keep the scroll position.
pub(super) fn link_view(ArchitectureLink { words, href, current }: ArchitectureLink, class: &'static str) -> AnyView {
    let noscroll = href.starts_with('?').then_some("");
    let current = current.then_some("true");
    view! { <a class=class href=href data-noscroll=noscroll aria-current=current>{words}</a> }.into_any()
}
