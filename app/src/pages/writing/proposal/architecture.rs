//! The architecture, over the whole page: the diagram, failure simulation and findings. All of its state is in the URL.

mod actions;
mod entries;
mod panels;
mod tour;

use api::architectures::GetArchitecture;
use leptos::ev::MouseEvent;
use leptos::prelude::*;
use leptos_router::NavigateOptions;
use leptos_router::hooks::{use_location, use_navigate, use_query_map};
use leptos_router::params::ParamsMap;
use model::architecture::{ArchitecturePage, ArchitectureQuery};
use model::error::Result;
use model::ids::ProposalId;
use model::proposal::view::Reading;
use model::revision::ComparisonSide;
use web_sys::Element;

use self::actions::FindingClicks;
use self::entries::EntrySection;
use self::panels::{ComponentDetails, RehearsalPanel};
use self::tour::{FlowChips, TourBar};
use super::context::ProposalPageContext;
use super::initial_data::{InitialData, text_side_param};
use crate::backend;
use crate::components::{AsyncView, EmptyState, Icon};

/// The example shown when the text has no architecture.
const EXAMPLE: &str = r#"```architecture
flow "Buy" app -> shop -> orders
```"#;

/// The text, and what is selected, switched off or highlighted in it.
type Request = (ComparisonSide, ArchitectureQuery);

pub(crate) fn parse_query(query: &ParamsMap) -> Request {
    let param = |name| query.get(name).unwrap_or_default();
    (
        text_side_param(query),
        ArchitectureQuery { component: param("component"), without: param("without").into(), flow: param("flow"), step: param("step") },
    )
}

async fn fetch(proposal: ProposalId, (text, query): Request) -> Result<ArchitecturePage> {
    backend::call(GetArchitecture { proposal, text, query }).await
}

/// Loads the initial data, as JSON so that the rest of the page does not need its types.
pub(crate) async fn load_initial_data(proposal: ProposalId, query: ParamsMap) -> InitialData {
    InitialData { beside: serde_json::to_string(&fetch(proposal, parse_query(&query)).await).ok(), ..InitialData::default() }
}

/// Returns the architecture from the initial data, or fetches it.
async fn load_architecture(ctx: &ProposalPageContext, request: Request) -> Result<ArchitecturePage> {
    match ctx.initial_json().and_then(|json| serde_json::from_slice(json.as_bytes()).ok()) {
        Some(architecture) => architecture,
        None => fetch(ctx.margin.proposal, request).await,
    }
}

#[component]
pub(crate) fn ArchitectureView() -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let query = use_query_map();
    let request = Memo::new(move |_| query.with(parse_query));
    // Set when a component is clicked in the diagram, so that the focus moves to its details.
    let pressed = StoredValue::new(false);
    // The same for the steps of a flow, so that the keyboard can go on to the next.
    let stepped = StoredValue::new(false);
    let clicks = FindingClicks::provide();
    let show = move || {
        clicks.edited.track();
        let request = request.get();
        async move { load_architecture(&ctx, request).await.map(|shown| view! { <ArchitectureContent shown pressed stepped/> }.into_any()) }
    };
    let back = move || ctx.url(&Reading::plain(request.with(|(text, _)| *text)).path());
    view! {
        <a class="button quiet compact back-to-text" href=back data-noscroll=""><Icon name="arrow-left"/>"Back to the text"</a>
        <AsyncView show/>
    }
    .into_any()
}

/// An accepted design shows it too, without what needs a proposal: edits, and comments.
#[component]
pub(crate) fn ArchitectureContent(shown: ArchitecturePage, pressed: StoredValue<bool>, stepped: StoredValue<bool>) -> impl IntoView {
    if let Some(clicks) = use_context::<FindingClicks>() {
        clicks.start_analysis();
    }
    let ArchitecturePage { picture, zones, flows, tour, rehearsal, worst, chosen, lists } = shown;
    let lists = (!lists.is_empty()).then(|| {
        let lists = lists.into_iter().map(|list| view! { <EntrySection list/> }).collect_view();
        view! { <div class="architecture-lists">{lists}</div> }
    });
    if picture.is_empty() {
        return view! { <NoArchitecture/> {lists} }.into_any();
    }
    view! {
        <div class="architecture">
            <div class="architecture-picture">
                <FlowChips flows stepped/>
                <ArchitectureDiagram picture pressed/>
                {tour.map(|tour| view! { <TourBar tour stepped/> })}
            </div>
            <div class="architecture-beside">
                <RehearsalPanel rehearsal zones/>
                {chosen.map(|chosen| view! { <ComponentDetails chosen pressed/> })}
                {worst.map(|list| view! { <div class="card padded architecture-worst"><EntrySection list/></div> })}
            </div>
            {lists}
        </div>
    }
    .into_any()
}

/// The diagram. The router ignores links in SVG, so they are handled here: a full page load would lose a comment being written.
#[component]
fn ArchitectureDiagram(picture: String, pressed: StoredValue<bool>) -> impl IntoView {
    let here = use_location().pathname;
    let navigate = use_navigate();
    let follow = move |event: MouseEvent| {
        let elsewhere = event.ctrl_key() || event.meta_key() || event.shift_key();
        let link = event_target::<Element>(&event).closest("a").ok().flatten().filter(|_| !elsewhere);
        if let Some((link, query)) = link.and_then(|link| link.get_attribute("href").map(|query| (link, query))) {
            event.prevent_default();
            // Clicking the selected component again changes nothing.
            pressed.set_value(!link.has_attribute("aria-current"));
            navigate(&format!("{}{query}", here.get_untracked()), NavigateOptions { scroll: false, ..NavigateOptions::default() });
        }
    };
    view! { <div class="diagram" tabindex="0" role="group" aria-label="Diagram" on:click=follow inner_html=picture></div> }.into_any()
}

#[component]
fn NoArchitecture() -> impl IntoView {
    let open = use_context::<ProposalPageContext>().filter(|ctx| ctx.page.with_untracked(|page| page.state.is_open()));
    let write = open.map(|ctx| view! { <a class="button" href=ctx.url("write")>"Edit"</a> });
    view! {
        <EmptyState
            icon="layers"
            title="No architecture yet"
            text="One line like this draws the system and says what stops when a part fails. In Edit, you can also choose “Start a model from this” under a Mermaid sequence diagram."
        >
            <pre tabindex="0"><code>{EXAMPLE}</code></pre>
            {write}
        </EmptyState>
    }
    .into_any()
}
