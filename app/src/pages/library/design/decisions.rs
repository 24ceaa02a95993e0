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

fn entry(team: &str, number: i32, decision: DecisionSummary) -> AnyView {
    let (name, DecisionSummary { version, by, at, .. }) = (spell_out(decision.name()), decision);
    view! {
        <li>
            <a href=links::decision(team, number, version)>{name}</a>
            <p class="muted small">"merged by " {by.signature()} " · " <Timestamp at/>{format!(" · v{version}")}</p>
        </li>
    }
    .into_any()
}
