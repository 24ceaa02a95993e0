//! A past version of the text, or the diff between two versions.

use api::proposals::ReadProposal;
use leptos::prelude::*;
use model::diff::{Comparison, DiffMode};
use model::error::Result;
use model::proposal::RenderedText;
use model::revision::ComparisonSide;
use model::sentence::list_names;
use model::timeline::TimelinePoint;

use super::restore::RestoreButton;
use super::{HistorySelection, load_point};
use crate::backend;
use crate::components::{AsyncView, DiffView, MountPoint, Notice, Refetchable, TimeRange, Tone};
use crate::pages::writing::proposal::context::ProposalPageContext;
use crate::pages::writing::proposal::reading::RenderedBody;

/// The left-hand column.
#[component]
pub(super) fn HistoryContent(selection: Memo<HistorySelection>) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let show = move || {
        let selection = selection.get();
        async move {
            match selection {
                HistorySelection::TimelineOnly => load_live(&ctx).await,
                HistorySelection::Version(side) => load_version(&ctx, side).await,
                HistorySelection::Diff(from, to, view) => load_diff(&ctx, from, to, view).await,
            }
        }
    };
    view! { <AsyncView show/> }.into_any()
}

async fn load_live(ctx: &ProposalPageContext) -> Result<AnyView> {
    let text = ctx.load_text(ComparisonSide::Live).await?;
    Ok(view! { <VersionText side=ComparisonSide::Live text/> }.into_any())
}

#[component]
fn VersionText(side: ComparisonSide, text: RenderedText) -> impl IntoView {
    let proposal = expect_context::<ProposalPageContext>().margin.proposal;
    let text = Refetchable::new(text, move || backend::call(ReadProposal { proposal, side }));
    view! { <article aria-label="Text"><RenderedBody text mount_point=MountPoint::new()/></article> }.into_any()
}

async fn load_version(ctx: &ProposalPageContext, side: ComparisonSide) -> Result<AnyView> {
    let (text, point) = (ctx.load_text(side).await?, load_point(ctx, side).await?);
    Ok(view! { <OldVersion side text point/> }.into_any())
}

async fn load_diff(ctx: &ProposalPageContext, from: ComparisonSide, to: ComparisonSide, view: DiffMode) -> Result<AnyView> {
    let comparison = ctx.load_comparison(from, to, view).await?;
    let points = (load_point(ctx, from).await?, load_point(ctx, to).await?);
    Ok(view! { <VersionDiff from to points comparison view/> }.into_any())
}

#[component]
fn OldVersion(side: ComparisonSide, text: RenderedText, point: TimelinePoint) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let history_url = ctx.url("history");
    let with_now = format!("{history_url}?from={side}&to=live");
    let old = !matches!(side, ComparisonSide::Live | ComparisonSide::Suggested);
    let old = old.then(|| {
        view! {
            <Notice tone=Tone::Warning>
                <p><strong>"This is an earlier text."</strong> " You cannot edit it."</p>
                <div class="line">
                    <RestoreButton side/>
                    <a class="button" href=with_now>"Compare with current"</a>
                </div>
            </Notice>
        }
    });
    view! {
        <section class="point" aria-label="Text">
            <header class="point-head">
                <a class="small" href=history_url>"Back to history"</a>
                <h2>{point.name.clone()}</h2>
                <VersionMeta point/>
            </header>
            {old}
            <VersionText side text/>
        </section>
    }
    .into_any()
}

/// A version's authors and time.
#[component]
fn VersionMeta(point: TimelinePoint) -> impl IntoView {
    let TimelinePoint { who, began: started_at, at, .. } = point;
    let by = (!who.is_empty()).then(|| format!("{}, ", list_names(&who)));
    at.map(|at| view! { <p class="muted small">{by} <TimeRange began=started_at at/></p> })
}

#[component]
fn VersionDiff(
    from: ComparisonSide,
    to: ComparisonSide,
    points: (TimelinePoint, TimelinePoint),
    comparison: Comparison,
    view: DiffMode,
) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let history_url = ctx.url("history");
    let pair = format!("{history_url}?from={from}&to={to}");
    let swapped = format!("{history_url}?from={to}&to={from}");
    let as_view = |word: &'static str, name: &'static str, target_mode: DiffMode| {
        let now = (target_mode == view).then_some("true");
        view! { <a class="chip" href=format!("{pair}&view={word}") aria-current=now>{name}</a> }
    };
    let side = |label: &'static str, side: ComparisonSide, point: TimelinePoint| {
        let link = format!("{history_url}?at={side}");
        view! {
            <div class="point-side">
                <span class="muted small">{label}</span>
                <p><a href=link>{point.name.clone()}</a></p>
                <VersionMeta point/>
            </div>
        }
    };
    view! {
        <section class="comparison" aria-label="Comparison">
            <header class="point-head">
                <a class="small" href=history_url.clone()>"Back to history"</a>
                <h2>"What changed"</h2>
                <div class="point-sides">{side("From", from, points.0)} {side("to", to, points.1)}</div>
            </header>
            <div class="choosers">
                <a class="chip" href=swapped>"Swap"</a>
                <nav class="chips" aria-label="Show as">{as_view("rendered", "Rendered", DiffMode::Rendered)} {as_view("source", "Source", DiffMode::Source)}</nav>
            </div>
            <DiffView comparison view/>
        </section>
    }
    .into_any()
}
