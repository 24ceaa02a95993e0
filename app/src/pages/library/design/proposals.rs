//! The proposals to change the design. Merged ones are left out, because the decision's card has them.

use api::designs::ListProposals;
use leptos::prelude::*;
use model::invisible::spell_out;
use model::page::Page;
use model::proposal::{ProposalState, ProposalSummary};
use model::standing::Standing;

use super::sidebar::sidebar_list;
use crate::backend;
use crate::components::{StageBadge, Timestamp, WatchButton};
use crate::pages::links;

#[component]
pub(super) fn ProposalsPanel(team: String, number: i32, standing: Standing, first: Page<ProposalSummary>) -> impl IntoView {
    if first.next.is_none() && first.items.iter().all(|proposal| proposal.state == ProposalState::Merged) {
        return ().into_any();
    }
    let (team, standing) = (StoredValue::new(team), StoredValue::new(standing));
    let fetch = move |after: String| Box::pin(backend::call(ListProposals { team: team.get_value(), number, after: Some(after) })) as _;
    sidebar_list("Proposals", None, first, fetch, move |proposal| {
        team.with_value(|team| entry(team, number, &standing.read_value(), proposal))
    })
}

fn entry(team: &str, design: i32, standing: &Standing, line: ProposalSummary) -> AnyView {
    let ProposalSummary { id, number, title, why, state, status, awaited, by, created, .. } = line;
    if state == ProposalState::Merged {
        return ().into_any();
    }
    view! {
        <li>
            <div class="line"><StageBadge stage=standing.stage_of_proposal(status.shown(awaited))/></div>
            <a href=links::proposal(team, design, number, "")>{spell_out(&title)}</a>
            {(!why.is_empty()).then(|| view! { <p class="small clamp">{spell_out(&why)}</p> })}
            <p class="muted small">{by.name} " · " <Timestamp at=created/></p>
            {state.is_open().then(|| view! { <WatchButton proposal=id/> })}
        </li>
    }
    .into_any()
}
