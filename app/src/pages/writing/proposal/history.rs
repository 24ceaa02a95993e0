//! The history: the timeline in the rail, past versions, diffs between them and restoring a version.

mod content;
mod item;
mod list;
mod restore;
mod selection;

use api::proposals::ReadProposal;
use api::timelines::{GetTimeline, GetTimelinePoint};
use leptos::prelude::*;
use leptos_router::hooks::use_query_map;
use leptos_router::params::ParamsMap;
use model::error::Result;
use model::ids::ProposalId;
use model::page::Page;
use model::revision::ComparisonSide;
use model::timeline::{TimelineEntry, TimelinePoint};
use serde::{Deserialize, Serialize};

use self::content::HistoryContent;
use self::list::Timeline;
use self::selection::HistorySelection;
use super::context::ProposalPageContext;
use super::initial_comparison::InitialComparison;
use super::initial_data::InitialData;
use crate::backend;
use crate::components::{ErrorView, Skeleton};

/// The initial data, apart from the texts.
#[derive(Serialize, Deserialize)]
struct HistoryData {
    timeline: Result<Page<TimelineEntry>>,
    points: Vec<(ComparisonSide, Result<TimelinePoint>)>,
}

/// Loads the data that the URL shows. Everything but the texts is JSON, so that the rest of the page does not need its types.
pub(crate) async fn load_initial_data(proposal: ProposalId, query: ParamsMap) -> InitialData {
    let (selection, mut initial) = (HistorySelection::from_query(&query), InitialData::default());
    match selection {
        HistorySelection::TimelineOnly => {
            initial.text = Some((ComparisonSide::Live, backend::call(ReadProposal { proposal, side: ComparisonSide::Live }).await));
        }
        HistorySelection::Version(side) => initial.text = Some((side, backend::call(ReadProposal { proposal, side }).await)),
        HistorySelection::Diff(from, to, view) => initial.comparison = Some(InitialComparison::fetch(proposal, (from, to, view)).await),
    }
    let timeline = backend::call(GetTimeline { proposal, after: None }).await;
    let mut points = Vec::new();
    for side in selection.points() {
        points.push((side, backend::call(GetTimelinePoint { proposal, text: side }).await));
    }
    initial.beside = serde_json::to_string(&HistoryData { timeline, points }).ok();
    initial
}

/// Parses the initial data that came with the page.
fn initial_history(ctx: &ProposalPageContext) -> Option<HistoryData> {
    serde_json::from_slice(ctx.initial_json()?.as_bytes()).ok()
}

/// Returns the newest page of the timeline.
async fn load_timeline(ctx: &ProposalPageContext) -> Result<Page<TimelineEntry>> {
    match initial_history(ctx) {
        Some(data) => data.timeline,
        None => backend::call(GetTimeline { proposal: ctx.margin.proposal, after: None }).await,
    }
}

/// Returns a version's name, authors and time.
async fn load_point(ctx: &ProposalPageContext, side: ComparisonSide) -> Result<TimelinePoint> {
    match initial_history(ctx).and_then(|data| data.points.into_iter().find(|(of, _)| *of == side)) {
        Some((_, point)) => point,
        None => backend::call(GetTimelinePoint { proposal: ctx.margin.proposal, text: side }).await,
    }
}

#[component]
pub(crate) fn HistoryView() -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let query = use_query_map();
    let selection = Memo::new(move |_| query.with(HistorySelection::from_query));
    let has_selection = Memo::new(move |_| selection.get() != HistorySelection::TimelineOnly);
    view! {
        <div class="history-desk" class:chosen=move || has_selection.get()>
            <div class="desk-text"><HistoryContent selection/></div>
            <div class="history-rail">
                <Suspense fallback=Skeleton>
                    {move || Suspend::new(async move {
                        match load_timeline(&ctx).await {
                            Ok(page) => view! { <Timeline page selection/> }.into_any(),
                            Err(error) => view! { <ErrorView error/> }.into_any(),
                        }
                    })}
                </Suspense>
            </div>
        </div>
    }
    .into_any()
}
