//! The design's proposals.

use api::designs::ListProposals;
use leptos::prelude::*;
use model::invisible::spell_out;
use model::page::Page;
use model::proposal::ProposalSummary;

use super::sidebar::sidebar_list;
use crate::backend;
use crate::components::{StatusBadge, Timestamp, WatchButton};
use crate::pages::links;

#[component]
pub(super) fn ProposalsPanel(team: String, number: i32, first: Page<ProposalSummary>) -> impl IntoView {
    let team = StoredValue::new(team);
    let fetch = move |after: String| Box::pin(backend::call(ListProposals { team: team.get_value(), number, after: Some(after) })) as _;
    sidebar_list("Proposals", None, first, fetch, move |proposal| team.with_value(|team| entry(team, number, proposal)))
}

fn entry(team: &str, design: i32, line: ProposalSummary) -> AnyView {
    let ProposalSummary { id, number, title, why, state, status, by, created, .. } = line;
    view! {
        <li>
            <div class="line"><StatusBadge status/> <span class="muted small">{format!("P-{number}")}</span></div>
            <a href=links::proposal(team, design, number, "")>{spell_out(&title)}</a>
            {(!why.is_empty()).then(|| view! { <p class="small clamp">{why}</p> })}
            <p class="muted small">{by.name} " · " <Timestamp at=created/></p>
            {state.is_open().then(|| view! { <WatchButton proposal=id/> })}
        </li>
    }
    .into_any()
}
