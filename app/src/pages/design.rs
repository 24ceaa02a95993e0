//! The design page: its accepted text, decisions, proposals and actions.

mod accepted;
mod actions;
mod backlinks;
mod decisions;
mod delete_dialog;
mod fields;
mod owners;
mod proposals;
mod propose_dialog;
mod readers;
mod review_date_dialog;
mod sidebar;
mod state_dialog;
mod title;

use api::designs::{GetDesign, ListBacklinks, ListDecisions, ListProposals, ReadAccepted};
use api::proposals::ReadProposal;
use leptos::prelude::*;
use model::decision::DecisionSummary;
use model::design;
use model::design::Backlink;
use model::error::Result;
use model::page::Page;
use model::proposal::{ProposalSummary, RenderedText};
use model::revision::ComparisonSide;

use self::accepted::AcceptedColumn;
use self::actions::DesignActions;
use self::backlinks::Backlinks;
use self::decisions::DecisionsPanel;
use self::fields::FieldPanels;
use self::proposals::ProposalsPanel;
use self::title::DesignTitle;
use super::frame::TeamCrumb;
use super::lifecycle::{related_links, review_date};
use super::links;
use super::params::{number_param, text_param};
use crate::backend;
use crate::components::{Badge, DesignBadge, Notice, ResourceView, Timestamp, Tone, page_resource};

/// The page's initial data.
#[derive(Clone, Debug, PartialEq, serde::Serialize, serde::Deserialize)]
struct DesignData {
    team: String,
    design: design::DesignPage,
    /// The accepted text, or until there is one that of the open proposal.
    #[serde(serialize_with = "beside_its_html")]
    text: Option<RenderedText>,
    proposals: Page<ProposalSummary>,
    decisions: Page<DecisionSummary>,
    backlinks: Page<Backlink>,
}

#[expect(clippy::ref_option, reason = "the signature that serde requires")]
fn beside_its_html<S: serde::Serializer>(text: &Option<RenderedText>, serializer: S) -> std::result::Result<S::Ok, S::Error> {
    serde::Serialize::serialize(&text.as_ref().map(RenderedText::without_html), serializer)
}

/// The page size of lists. A design with this many proposals may have more.
const PAGE_SIZE: usize = 50;

async fn load_design_data(team: String, number: i32) -> Result<DesignData> {
    let mut design = backend::call(GetDesign { team: team.clone(), number }).await?;
    let proposals = if design.proposals.len() < PAGE_SIZE {
        Page { items: std::mem::take(&mut design.proposals), next: None }
    } else {
        backend::call(ListProposals { team: team.clone(), number, after: None }).await?
    };
    let text = match proposals.items.iter().find(|proposal| proposal.state.is_open()) {
        _ if design.version > 0 => Some(backend::call(ReadAccepted { team: team.clone(), number }).await?),
        Some(open) => {
            let side = if open.revision > 0 { ComparisonSide::Revision(open.revision) } else { ComparisonSide::Live };
            Some(backend::call(ReadProposal { proposal: open.id, side }).await?)
        }
        None => None,
    };
    let decisions =
        if design.decided { backend::call(ListDecisions { team: team.clone(), number, after: None }).await? } else { Page::default() };
    let backlinks = backend::call(ListBacklinks { team: team.clone(), number, after: None }).await?;
    Ok(DesignData { team, design, text, proposals, decisions, backlinks })
}

#[component]
pub fn DesignRoute() -> impl IntoView {
    let (team, number) = (text_param("team"), number_param("number"));
    let first = page_resource(move || (team.get(), number.get()), |(team, number)| load_design_data(team, number));
    let changed = Callback::new(move |()| first.refetch());
    view! {
        <main class="page design">
            <ResourceView page=true from=first render=move |first: DesignData| view! { <DesignContent first changed/> }.into_any()/>
        </main>
    }
    .into_any()
}

#[component]
fn DesignContent(first: DesignData, changed: Callback<()>) -> impl IntoView {
    let DesignData { team, design, text, proposals, decisions, backlinks } = first;
    let open = proposals.items.iter().find(|proposal| proposal.state.is_open()).map(|proposal| proposal.number);
    let accepted = decisions.items.first().filter(|newest| newest.version == design.version).map(|newest| newest.at);
    let number = design.number;
    let proposal = open.filter(|_| design.version == 0).map(|open| links::proposal(&team, number, open, ""));
    let words = design.title.clone();
    let headings = text.iter().flat_map(|text| &text.headings).map(|heading| heading.text.clone()).collect();
    view! {
        <header class="design-head">
            <nav class="crumbs" aria-label="Breadcrumb"><TeamCrumb slug=team.clone()/> <span>{format!("D-{number}")}</span></nav>
            <div class="head-row">
                <DesignTitle team=team.clone() number title=words role=design.role archived=design.archived changed/>
                <DesignActions team=team.clone() design=design.clone() open=open.is_some() changed/>
            </div>
            <p class="line small muted">
                <DesignBadge state=design.state/>
                {design.readers.is_some().then(|| view! { <Badge tone=Tone::Warning text="Restricted"/> })}
                {design.life.successor.as_ref().map(|successor| view! { <span>"by " {related_links(&team, std::slice::from_ref(successor))}</span> })}
                {review_date(&design.life)}
                <span>"Owner: " {design.owner.name.clone()}</span>
                {(design.version > 0)
                    .then(|| view! { <span>"Version " {design.version} {accepted.map(|at| view! { ", accepted " <Timestamp at/> })}</span> })}
                // On narrow screens the list of proposals is far below the text, so the open proposal is linked here too.
                {open
                    .filter(|_| design.version > 0)
                    .map(|open| view! { <a href=links::proposal(&team, number, open, "")>{format!("P-{open} is open")}</a> })}
                <a href=links::history(&team, number)>"History"</a>
            </p>
            {(!design.life.replaced.is_empty())
                .then(|| view! { <p class="line small muted">"Replaces " {related_links(&team, &design.life.replaced)}</p> })}
            {design.archived.then(|| view! { <Notice>"This design is archived. It is read-only and hidden from lists."</Notice> })}
        </header>
        <div class="desk">
            <AcceptedColumn text proposal/>
            <div class="desk-facts">
                <ProposalsPanel team=team.clone() number first=proposals/>
                <DecisionsPanel team=team.clone() number first=decisions/>
                <Backlinks team=team.clone() number first=backlinks/>
                <FieldPanels team design headings changed/>
            </div>
        </div>
    }
    .into_any()
}
