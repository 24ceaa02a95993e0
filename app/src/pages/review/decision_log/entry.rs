//! One decision in the log.

use leptos::prelude::*;
use model::decision_log::{LogEntry, Outcome};
use model::invisible::spell_out;
use model::status::Status;

use crate::components::{StatusBadge, Timestamp};
use crate::pages::links;

#[component]
pub(super) fn LogRow(entry: LogEntry) -> impl IntoView {
    let LogEntry { slug, team, design, title, change, version, outcome, summary, by, at, .. } = entry;
    let status = match outcome {
        Outcome::Accepted => Status::Accepted,
        Outcome::Rejected => Status::Rejected,
        Outcome::Deferred => Status::Deferred,
    };
    let href = version.map_or_else(|| links::design(&slug, design), |version| links::decision(&slug, design, version));
    let (heading, place) = match change {
        Some(change) => (change, format!("D-{design} {}, amendment v{}", spell_out(&title), version.unwrap_or_default())),
        None => (title, format!("D-{design}")),
    };
    view! {
        <li>
            <div class="grow">
                <a class="open" href=href>{spell_out(&heading)}</a>
                {(!summary.is_empty()).then(|| view! { <p>{spell_out(&summary)}</p> })}
                <p class="small muted">{format!("{place} · {team} · {} · ", by.name)} <Timestamp at/></p>
            </div>
            <StatusBadge status/>
        </li>
    }
    .into_any()
}
