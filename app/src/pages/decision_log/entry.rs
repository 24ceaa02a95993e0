//! One decision in the log.

use leptos::prelude::*;
use model::decision_log::{LogEntry, Outcome};

use crate::components::{Badge, Timestamp, Tone};
use crate::pages::links;

#[component]
pub(super) fn LogRow(entry: LogEntry) -> impl IntoView {
    let LogEntry { slug, team, design, title, proposal, change, version, outcome, summary, by, at, .. } = entry;
    let (tone, text) = match outcome {
        Outcome::Accepted => (Tone::Success, "Accepted"),
        Outcome::Rejected => (Tone::Danger, "Rejected"),
        Outcome::Deferred => (Tone::Plain, "Deferred"),
    };
    let href = version.map_or_else(|| links::proposal(&slug, design, proposal, ""), |version| links::decision(&slug, design, version));
    let (heading, place) = match change {
        Some(change) => (change, format!("D-{design} {title}, version {}", version.unwrap_or_default())),
        None => (title, format!("D-{design}")),
    };
    view! {
        <li>
            <div class="grow">
                <a class="open" href=href>{heading}</a>
                {(!summary.is_empty()).then(|| view! { <p>{summary}</p> })}
                <p class="small muted">{format!("{place} · {team} · {} · ", by.name)} <Timestamp at/></p>
            </div>
            <Badge tone dotted=true text/>
        </li>
    }
    .into_any()
}
