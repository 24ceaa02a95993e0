//! The design's decisions.

use api::designs::ListDecisions;
use leptos::prelude::*;
use model::decision::DecisionSummary;
use model::invisible::spell_out;
use model::page::Page;

use super::sidebar::sidebar_list;
use crate::backend;
use crate::components::Timestamp;
use crate::pages::links;

#[component]
pub(super) fn DecisionsPanel(team: String, number: i32, first: Page<DecisionSummary>) -> impl IntoView {
    let team = StoredValue::new(team);
    let fetch = move |after: String| Box::pin(backend::call(ListDecisions { team: team.get_value(), number, after: Some(after) })) as _;
    let none = Some("None yet. Each merge is recorded here.");
    sidebar_list("Decisions", none, first, fetch, move |decision| team.with_value(|team| entry(team, number, decision)))
}

fn entry(team: &str, number: i32, DecisionSummary { version, title, by, at }: DecisionSummary) -> AnyView {
    view! {
        <li>
            <a href=links::decision(team, number, version)>{format!("Version {version}")}</a>
            <p class="small">{spell_out(&title)}</p>
            <p class="muted small">"merged by " {by.signature()} " · " <Timestamp at/></p>
        </li>
    }
    .into_any()
}
