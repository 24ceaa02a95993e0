//! The design page: its decision, its accepted text with the debates behind it, and its details.

mod accepted;
mod actions;
mod backlinks;
mod bar;
mod decisions;
mod delete_dialog;
mod details;
mod fields;
mod margin;
mod move_dialog;
mod owner;
mod owners;
mod proposals;
mod propose_dialog;
mod pull_requests;
mod readers;
mod rename_dialog;
mod review_date_dialog;
mod side;
mod sidebar;
mod state_dialog;

use api::archives::FindNamedDesign;
use api::designs::{GetDesign, GetLeadingDecision, ListBacklinks, ListDecisions, ListProposals, ReadAccepted};
use api::proposals::ReadProposal;
use leptos::prelude::*;
use model::decision::{DecisionSummary, LeadingDecision};
use model::design;
use model::design::Backlink;
use model::error::Result;
use model::lifecycle::ForeignDesign;
use model::page::Page;
use model::proposal::{ProposalSummary, RenderedText};
use model::revision::ComparisonSide;
use model::status::Status;

use self::accepted::DesignText;
use self::backlinks::Backlinks;
use self::bar::{DesignBar, open_changes};
use self::decisions::DecisionsPanel;
use self::details::Details;
use self::fields::FieldPanels;
use self::margin::Margin;
use self::proposals::ProposalsPanel;
use self::propose_dialog::Proposing;
use self::pull_requests::{offer_to_mark, pull_request_list};
use self::side::{DesignSide, linked_from};
use super::lifecycle::related_links;
use crate::backend;
use crate::components::{DecisionCard, EmptyState, Notice, ResourceView, page_resource};
use crate::pages::links;
use crate::pages::params::{number_param, text_param};

/// The page's initial data.
#[derive(Clone, Debug, PartialEq, serde::Serialize, serde::Deserialize)]
struct DesignData {
    team: String,
    design: design::DesignPage,
    /// The accepted text, or until there is one that of the open, rejected or deferred proposal.
    #[serde(serialize_with = "beside_its_html")]
    text: Option<RenderedText>,
    decision: Option<LeadingDecision>,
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
    let open = proposals.items.iter().find(|proposal| proposal.state.is_open());
    let is_last_word = |newest: &&ProposalSummary| matches!(newest.status, Status::Rejected | Status::Deferred) || design.origin.is_some();
    let text = match open.or(proposals.items.first().filter(is_last_word)) {
        _ if design.version > 0 => Some(backend::call(ReadAccepted { team: team.clone(), number }).await?),
        Some(shown) => Some(backend::call(ReadProposal { proposal: shown.id, side: shown_side(0, shown) }).await?),
        None => None,
    };
    let decisions =
        if design.decided { backend::call(ListDecisions { team: team.clone(), number, after: None }).await? } else { Page::default() };
    let backlinks = backend::call(ListBacklinks { team: team.clone(), number, after: None }).await?;
    let decision = backend::call(GetLeadingDecision { team: team.clone(), number }).await?;
    Ok(DesignData { team, design, text, decision, proposals, decisions, backlinks })
}

/// Returns which text the page shows: the accepted version, or else what the proposal last sent.
fn shown_side(version: i32, proposal: &ProposalSummary) -> ComparisonSide {
    match (version, proposal.revision) {
        (0, 0) => ComparisonSide::Live,
        (0, revision) => ComparisonSide::Revision(revision),
        _ => ComparisonSide::Version(version),
    }
}

#[component]
pub fn DesignRoute() -> impl IntoView {
    let (team, name, number) = (text_param("team"), text_param("number"), number_param("number"));
    let is_named = Memo::new(move |_| name.with(|name| name.starts_with(|first: char| first.is_ascii_alphabetic())));
    move || if is_named.get() { untrack(|| by_name(team, name)) } else { untrack(|| by_number(team, number)) }
}

/// Leads from a name such as `KEP-3866` to the design's own address.
fn by_name(team: Memo<String>, name: Memo<String>) -> AnyView {
    let found = page_resource(
        move || (team.get(), name.get()),
        |(team, name)| async move { Ok((team.clone(), backend::call(FindNamedDesign { team, name }).await?)) },
    );
    let render = |(team, number): (String, i32)| super::file::redirect(&team, number);
    view! { <main class="page"><ResourceView page=true from=found render/></main> }.into_any()
}

fn by_number(team: Memo<String>, number: Memo<i32>) -> AnyView {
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
    let DesignData { team, design, text, decision, proposals, decisions, backlinks } = first;
    let open: Vec<ProposalSummary> = proposals.items.iter().filter(|proposal| proposal.state.is_open()).cloned().collect();
    let (number, proposing, reading) = (design.number, Proposing::new(&design, !open.is_empty()), RwSignal::new(None::<String>));
    let ids = proposals.items.iter().map(|proposal| proposal.id).collect();
    let margin = (design.version > 0).then(|| Margin::new(team.clone(), &design, ids, proposing));
    let (headings, minutes) = text.as_ref().map(|text| (text.headings.clone(), text.reading_minutes())).unwrap_or_default();
    let sections: Vec<String> = headings.iter().map(|heading| heading.text.clone()).collect();
    let (notes, linked, decided) = (notes(&team, &design, &open), linked_from(&backlinks), decision.is_some());
    let requests = design.asking.iter().map(|asker| readers::request(&team, number, asker.clone(), changed)).collect_view();
    let decision = decision
        .map(|decision| view! { <DecisionCard team=team.clone() number decision moved=design.life.moved_from.is_some()/> }.into_any());
    let source = open.first().or(proposals.items.first()).map(|proposal| (proposal.id, shown_side(design.version, proposal)));
    let text = match text {
        Some(text) => view! { <DesignText text source margin reading/> }.into_any(),
        None => view! {
            <EmptyState icon="git-pull-request" title="Nothing is accepted yet" text="Its proposals are closed. An editor can reopen one or start a new one."/>
        }
        .into_any(),
    };
    let status = open.first().or(proposals.items.first()).map(|proposal| proposal.status);
    let bar =
        view! { <DesignBar team=team.clone() design=design.clone() open status decisions=decisions.items.clone() proposing changed/> }
            .into_any();
    let side = view! { <DesignSide team=team.clone() design=design.clone() headings minutes decided linked reading/> }.into_any();
    let (slug, pull_requests, offer) = (team.clone(), pull_request_list(&design.pull_requests), offer_to_mark(&team, &design, changed));
    view! {
        {bar}
        <Details team=slug number>
            <ProposalsPanel team=team.clone() number first=proposals/>
            {pull_requests}
            <DecisionsPanel team=team.clone() number first=decisions/>
            <Backlinks team=team.clone() number first=backlinks/>
            <FieldPanels team design headings=sections changed/>
        </Details>
        <div class="review-page">
            <div class="beside">{side}</div>
            <div class="text-column">{requests} {notes} {offer} {decision} {text}</div>
        </div>
    }
    .into_any()
}

/// What a reader must know before trusting the text.
fn notes(team: &str, design: &design::DesignPage, open: &[ProposalSummary]) -> AnyView {
    let changes = (design.version > 0 && !open.is_empty()).then(|| open_changes(team, design.number, open));
    let proposed = open.first().filter(|_| design.version == 0).map(|open| links::proposal(team, design.number, open.number, ""));
    let successor = design.life.successor.as_ref().map(|successor| related_links(team, std::slice::from_ref(successor)));
    let replaced = (!design.life.replaced.is_empty()).then(|| related_links(team, &design.life.replaced));
    let foreign = |there: &ForeignDesign| view! { <a href=links::design(&there.team, there.number)>{there.to_string()}</a> };
    let (moved_to, moved_from) = (design.life.moved_to.as_ref().map(foreign), design.life.moved_from.as_ref().map(foreign));
    let is_archived = design.archived && moved_to.is_none();
    view! {
        {moved_to.map(|there| view! { <Notice>"This design has moved to " {there} ". Its record stays here."</Notice> })}
        {is_archived.then(|| view! { <Notice>"This design is archived. It is read-only and hidden from lists."</Notice> })}
        {moved_from.map(|there| view! { <Notice>"Moved from " {there} ", which has its earlier decisions and votes."</Notice> })}
        {successor.map(|successor| view! { <Notice>"Superseded by " {successor}</Notice> })}
        {proposed.map(|link| view! { <Notice>"Nothing is accepted yet. This is the proposed text. " <a href=link>"Open the proposal"</a></Notice> })}
        {replaced.map(|replaced| view! { <p class="line small muted">"Replaces " {replaced}</p> })}
        {changes.map(|changes| view! { <p class="phone-only">{changes}</p> })}
    }
    .into_any()
}
