//! The design page: its decision, its accepted text with the history behind it, and its details.

mod accepted;
mod actions;
mod answer_dialog;
mod architecture;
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
mod facts;
mod fields;
mod margin;
mod move_dialog;
mod notes;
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

use api::designs::{ListBacklinks, ReadAccepted};
use futures::future::join3;
use leptos::prelude::*;
use leptos_router::params::ParamsMap;
use model::design::Backlink;
use model::error::Result;
use model::markup::Markup;
use model::page::Page;
use model::proposal::RenderedText;
use model::revision::ComparisonSide;
use serde::{Deserialize, Serialize};

use self::accepted::DesignText;
pub use self::architecture::{AcceptedArchitecture, load_architecture};
use self::bar::DesignBar;
pub use self::correct_dialog::correction;
use self::decision::DecisionCard;
use self::details::accepted_details;
pub use self::draft_details::DraftDetails;
use self::facts::{Facts, LiveFacts};
use self::margin::Margin;
use self::notes::{NewerText, ending, notes};
use self::propose_dialog::Proposing;
use self::pull_requests::offer_to_mark;
pub use self::pull_requests::pull_request_line;
use self::side::{DesignSide, linked_from};
use self::steps::Steps;
use crate::backend;
use crate::components::LazyView;
use crate::routes::lazy::add_preload_headers;
use crate::routes::proposal_parts::{accepted_architecture, accepted_architecture_data};

/// The page's initial data.
#[derive(Serialize, Deserialize)]
struct DesignData {
    team: String,
    facts: Facts,
    body: Body,
    backlinks: Page<Backlink>,
}

#[derive(Serialize, Deserialize)]
enum Body {
    Text(RenderedText),
    /// As [`load_architecture`] returns it.
    Architecture(String),
}

/// The initial data as JSON, so that only this page's chunk needs its types.
#[derive(Clone, Serialize, Deserialize)]
pub struct PackedDesign {
    json: String,
    is_architecture: bool,
    /// Left out of the data for hydration, because the page already contains it.
    #[serde(skip)]
    html: Markup,
}

impl PackedDesign {
    /// Returns what must be loaded before the page can hydrate.
    pub fn chunks(&self) -> &'static str {
        if self.is_architecture { "library accepted-architecture" } else { "library" }
    }

    pub fn render(self, changed: Callback<()>) -> AnyView {
        let Ok(mut first) = serde_json::from_slice::<DesignData>(self.json.as_bytes()) else { return ().into_any() };
        if let Body::Text(text) = &mut first.body {
            text.html = self.html;
        }
        view! { <DesignContent first reload=changed/> }.into_any()
    }
}

/// Loads a design that has an accepted text. With the query of an address of its `architecture`, that takes the text's place.
pub async fn load_design(team: String, number: i32, architecture: Option<ParamsMap>) -> Result<PackedDesign> {
    let is_architecture = architecture.is_some();
    let body = async {
        let Some(query) = architecture else { return backend::call(ReadAccepted { team: team.clone(), number }).await.map(Body::Text) };
        add_preload_headers("architecture");
        let loading = accepted_architecture_data(team.clone(), number, query).await?;
        loading.await.map(Body::Architecture)
    };
    let backlinks = backend::call(ListBacklinks { team: team.clone(), number, after: None });
    let (facts, body, backlinks) = join3(Facts::load(team.clone(), number), body, backlinks).await;
    let (facts, mut body, backlinks) = (facts?, body?, backlinks?);
    let html = if let Body::Text(text) = &mut body { std::mem::take(&mut text.html) } else { Markup::default() };
    let data = DesignData { team, facts, body, backlinks };
    Ok(PackedDesign { json: serde_json::to_string(&data).unwrap_or_default(), is_architecture, html })
}

/// What the parts of the page share.
#[derive(Clone, Copy)]
struct DesignContext {
    team: StoredValue<String>,
    number: i32,
    /// The version on the screen, which an amendment does not change.
    version: i32,
    /// Whether the design has another version by now.
    is_outdated: Signal<bool>,
    facts: LiveFacts,
    backlinks: StoredValue<Page<Backlink>>,
    proposing: Proposing,
    /// Every step that the page has a dialog for. [`Steps::offered`] leaves those that the user can take now.
    steps: Steps,
    /// Loads the whole page again, after the user has changed the design or asked for its new text.
    changed: Callback<()>,
}

#[component]
fn DesignContent(first: DesignData, reload: Callback<()>) -> impl IntoView {
    let DesignData { team, facts, body, backlinks } = first;
    let (number, version, has_card) = (facts.design.number, facts.design.version, matches!(body, Body::Text(_)));
    let facts = LiveFacts::new(team.clone(), facts);
    let ctx = DesignContext {
        team: StoredValue::new(team),
        number,
        version,
        is_outdated: Memo::new(move |_| facts.get().design.version != version).into(),
        facts,
        backlinks: StoredValue::new(backlinks),
        proposing: Proposing::new(facts),
        steps: Steps { correct: has_card.then(RwSignal::default), ..Steps::all() },
        changed: Callback::new(move |()| {
            facts.stop();
            reload.run(());
        }),
    };
    let dialogs = facts.part(
        |before, now| before.stands_as(now) && before.proposals == now.proposals,
        move |facts| {
            let (Facts { design, decisions, .. }, open) = (facts, facts.open_proposals());
            ctx.steps.offered(design).dialogs(&ctx.team.get_value(), design, version, &decisions.approvers, &open, ctx.changed)
        },
    );
    let body = match body {
        Body::Text(text) => text_page(&ctx, text),
        Body::Architecture(first) => architecture_page(&ctx, first),
    };
    view! { <DesignBar ctx/> {dialogs} {body} }.into_any()
}

fn text_page(ctx: &DesignContext, text: RenderedText) -> AnyView {
    let DesignContext { team, number, version, is_outdated, facts, proposing, steps, changed, .. } = *ctx;
    let (margin, reading) = (Margin::new(team.get_value(), facts, proposing), RwSignal::new(None::<String>));
    let details = accepted_details(ctx, text.headings.iter().map(|heading| heading.text.clone()).collect());
    let side = side(ctx, Some(&text), reading);
    let notices = facts.part(Facts::eq, move |facts| {
        let (team, design) = (team.get_value(), &facts.design);
        let requests = design.asking.iter().map(|asker| readers::request(&team, number, asker.clone(), changed)).collect_view();
        let notes = notes(&team, design, &facts.open_proposals());
        (requests, notes, pull_request_line(&design.pull_requests), offer_to_mark(design, steps.offered(design))).into_any()
    });
    let decision = facts.part(Facts::has_card_of, move |Facts { design, decisions, .. }| {
        let (steps, moved) = (steps.offered(design), design.life.moved_from.is_some());
        view! { <DecisionCard team=team.get_value() number decisions=decisions.clone() facts steps proposing changed moved/> }.into_any()
    });
    let first = facts.get_untracked();
    let proposal = first.open_proposals().first().or(first.proposals.items.first()).map(|proposal| proposal.id);
    let source = proposal.map(|proposal| (proposal, ComparisonSide::Version(version)));
    let text = view! { <DesignText text source margin reading/> }.into_any();
    view! {
        {details}
        <div class="review-page">
            <div class="beside">{side}</div>
            <div class="text-column"><NewerText is_outdated reload=changed/> {notices} {decision} {text}</div>
        </div>
    }
    .into_any()
}

fn architecture_page(ctx: &DesignContext, first: String) -> AnyView {
    let DesignContext { team, number, version, is_outdated, facts, changed, .. } = *ctx;
    let notices =
        facts.part(Facts::eq, move |facts| (ending(facts), notes(&team.get_value(), &facts.design, &facts.open_proposals())).into_any());
    let (slug, side) = (team.get_value(), side(ctx, None, RwSignal::new(None)));
    let architecture = move || accepted_architecture(slug.clone(), number, version, first.clone());
    view! {
        <div class="review-page whole-width">
            <div class="beside">{side}</div>
            <div class="text-column"><NewerText is_outdated reload=changed/> {notices} <LazyView view=architecture/></div>
        </div>
    }
    .into_any()
}

/// Without a `text` it has no outline.
fn side(ctx: &DesignContext, text: Option<&RenderedText>, reading: RwSignal<Option<String>>) -> AnyView {
    let (team, linked, has_text) = (ctx.team, ctx.backlinks.with_value(linked_from), text.is_some());
    let (headings, minutes) = text.map_or_default(|text| (text.headings.clone(), text.reading_minutes()));
    ctx.facts.part(
        |before, now| before.design.life == now.design.life && before.design.owner == now.design.owner,
        move |Facts { design, decisions, .. }| {
            let (design, headings, linked) = (design.clone(), headings.clone(), linked.clone());
            let (decided, is_untouched) =
                (has_text && decisions.is_decided(), decisions.imported.as_ref().is_some_and(|facts| facts.is_untouched));
            view! { <DesignSide team=team.get_value() design headings minutes decided is_untouched linked reading/> }.into_any()
        },
    )
}
