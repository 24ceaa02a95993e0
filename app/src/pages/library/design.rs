//! The design page: its decision, its accepted text with the history behind it, and its details.

mod accepted;
mod actions;
mod backlinks;
mod bar;
mod built_dialog;
mod correct_dialog;
mod decision;
mod delete_dialog;
mod dependents;
mod details;
mod draft_details;
mod end_dialog;
mod fields;
mod margin;
mod move_dialog;
mod owner;
mod owners;
mod proposals;
mod propose_dialog;
mod pull_requests;
mod readers;
mod recheck_dialogs;
mod side;
mod sidebar;
mod state_dialog;
mod steps;

use api::designs::{GetDesign, ListBacklinks, ListProposals, ReadAccepted};
use api::standing::GetStanding;
use futures::future::join4;
use leptos::prelude::*;
use model::decision::Decisions;
use model::design;
use model::design::Backlink;
use model::error::Result;
use model::lifecycle::ForeignDesign;
use model::markup::Markup;
use model::page::Page;
use model::proposal::{ProposalSummary, RenderedText};
use model::revision::ComparisonSide;
use serde::{Deserialize, Serialize};

use self::accepted::DesignText;
use self::backlinks::Backlinks;
use self::bar::{DesignBar, open_changes, version_menu};
pub use self::correct_dialog::correction;
use self::decision::DecisionCard;
use self::dependents::Dependents;
use self::details::Details;
pub use self::draft_details::DraftDetails;
use self::fields::FieldPanels;
use self::margin::Margin;
use self::proposals::ProposalsPanel;
use self::propose_dialog::Proposing;
pub use self::pull_requests::pull_request_line;
use self::pull_requests::{offer_to_mark, pull_request_list};
use self::side::{DesignSide, linked_from};
use self::steps::Steps;
use super::lifecycle::related_links;
use crate::backend;
use crate::components::{Notice, Tone};
use crate::pages::links;

/// The page's initial data.
#[derive(Serialize, Deserialize)]
struct DesignData {
    team: String,
    design: design::DesignPage,
    text: RenderedText,
    decisions: Decisions,
    proposals: Page<ProposalSummary>,
    backlinks: Page<Backlink>,
}

/// The initial data as JSON, so that only this page's chunk needs its types.
#[derive(Clone, Serialize, Deserialize)]
pub struct PackedDesign {
    json: String,
    /// Left out of the data for hydration, because the page already contains it.
    #[serde(skip)]
    html: Markup,
}

impl PackedDesign {
    pub fn render(self, changed: Callback<()>) -> AnyView {
        let Ok(mut first) = serde_json::from_slice::<DesignData>(self.json.as_bytes()) else { return ().into_any() };
        first.text.html = self.html;
        view! { <DesignContent first changed/> }.into_any()
    }
}

/// The page size of lists. A design with this many proposals may have more.
const PAGE_SIZE: usize = 50;

/// Loads a design that has an accepted text.
pub async fn load_design(team: String, number: i32) -> Result<PackedDesign> {
    let (design, text, backlinks, decisions) = join4(
        backend::call(GetDesign { team: team.clone(), number }),
        backend::call(ReadAccepted { team: team.clone(), number }),
        backend::call(ListBacklinks { team: team.clone(), number, after: None }),
        backend::call(GetStanding { team: team.clone(), number }),
    )
    .await;
    let (mut design, mut text, backlinks, decisions) = (design?, text?, backlinks?, decisions?);
    let proposals = if design.proposals.len() < PAGE_SIZE {
        Page { items: std::mem::take(&mut design.proposals), next: None }
    } else {
        backend::call(ListProposals { team: team.clone(), number, after: None }).await?
    };
    let html = std::mem::take(&mut text.html);
    let data = DesignData { team, design, text, decisions, proposals, backlinks };
    Ok(PackedDesign { json: serde_json::to_string(&data).unwrap_or_default(), html })
}

#[component]
fn DesignContent(first: DesignData, changed: Callback<()>) -> impl IntoView {
    let DesignData { team, design, text, decisions, proposals, backlinks } = first;
    let open: Vec<ProposalSummary> = proposals.items.iter().filter(|proposal| proposal.state.is_open()).cloned().collect();
    let (number, proposing, reading) = (design.number, Proposing::new(&design), RwSignal::new(None::<String>));
    let ids = proposals.items.iter().map(|proposal| proposal.id).collect();
    let margin = Margin::new(team.clone(), &design, ids, proposing);
    let (headings, minutes) = (text.headings.clone(), text.reading_minutes());
    let sections: Vec<String> = headings.iter().map(|heading| heading.text.clone()).collect();
    let (notes, linked, decided) = (notes(&team, &design, &open), linked_from(&backlinks), decisions.is_decided());
    let requests = design.asking.iter().map(|asker| readers::request(&team, number, asker.clone(), changed)).collect_view();
    let is_untouched = decisions.imported.as_ref().is_some_and(|facts| facts.is_untouched);
    let versions = version_menu(&team, number, &decisions);
    let steps = Steps::new(&design);
    let dialogs = steps.dialogs(&team, &design, &decisions.approvers, &open, changed);
    let decision =
        view! { <DecisionCard team=team.clone() number decisions steps proposing changed moved=design.life.moved_from.is_some()/> }
            .into_any();
    let source = open.first().or(proposals.items.first()).map(|proposal| (proposal.id, ComparisonSide::Version(design.version)));
    let text = view! { <DesignText text source margin reading/> }.into_any();
    let dependents = Dependents::of(&team, &design, &backlinks);
    let bar = view! { <DesignBar team=team.clone() design=design.clone() dependents open versions proposing steps changed/> }.into_any();
    let side =
        view! { <DesignSide team=team.clone() design=design.clone() headings minutes decided is_untouched linked reading/> }.into_any();
    let code = pull_request_line(&design.pull_requests);
    let (slug, pull_requests, offer) = (team.clone(), pull_request_list(&design.pull_requests), offer_to_mark(&design, steps));
    view! {
        {bar}
        {dialogs}
        <Details team=slug number>
            <ProposalsPanel team=team.clone() number standing=design.standing.clone() first=proposals/>
            {pull_requests}
            <Backlinks team=team.clone() number first=backlinks/>
            <FieldPanels team design headings=sections changed/>
        </Details>
        <div class="review-page">
            <div class="beside">{side}</div>
            <div class="text-column">{requests} {notes} {code} {offer} {decision} {text}</div>
        </div>
    }
    .into_any()
}

/// What a reader must know before trusting the text.
fn notes(team: &str, design: &design::DesignPage, open: &[ProposalSummary]) -> AnyView {
    let changes = (!open.is_empty()).then(|| open_changes(team, design, open));
    let replaced = (!design.life.replaced.is_empty()).then(|| related_links(team, &design.life.replaced));
    let foreign = |there: &ForeignDesign| view! { <a href=links::design(&there.team, there.number)>{there.to_string()}</a> };
    let (moved_to, moved_from) = (design.life.moved_to.as_ref().map(foreign), design.life.moved_from.as_ref().map(foreign));
    let is_archived = design.archived && moved_to.is_none();
    view! {
        {moved_to.map(|there| view! { <Notice tone=Tone::Warning>"This design has moved to " {there} ", in another team. This copy keeps its record, and may be outdated."</Notice> })}
        {is_archived.then(|| view! { <Notice>"This design is archived. It is read-only and hidden from lists."</Notice> })}
        {moved_from.map(|there| view! { <Notice>"Moved from " {there} ", which has its earlier decisions and votes."</Notice> })}
        {replaced.map(|replaced| view! { <p class="line small muted">"Replaces " {replaced}</p> })}
        {changes.map(|changes| view! { <p class="phone-only">{changes}</p> })}
    }
    .into_any()
}
