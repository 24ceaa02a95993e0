//! The diff of two texts, and the controls above it.

use leptos::html::Div;
use leptos::prelude::*;
use leptos_router::components::Form;
use model::diff::{Comparison, DiffMode};

use super::sections::ChangedSections;
use super::sides::{ComparisonSides, SideSelect, comparison_presets, side_options};
use crate::components::{AsyncView, DiffView, MountPoint, ShownTexts, TextEvent, ThreadedText};
use crate::editor;
use crate::pages::proposal::context::ProposalPageContext;

/// The left-hand column. `mine` is the newest revision that the user has reviewed.
#[component]
pub(super) fn ComparisonColumn(sides: Memo<ComparisonSides>, mine: Option<i32>) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let show = move || {
        let ComparisonSides { from, to, view } = sides.get();
        let shown = ThreadedText { from: Some(from), to };
        async move { ctx.load_comparison(from, to, view).await.map(|comparison| view! { <ComparisonDiff comparison view shown/> }.into_any()) }
    };
    view! {
        <section class="comparison" aria-label="Comparison">
            {move || view! { <ComparisonControls sides=sides.get() mine/> }}
            <AsyncView show/>
        </section>
    }
    .into_any()
}

/// The diff. New text can be commented on if it is the live text or a revision, and deleted text if the old side has a number.
#[component]
fn ComparisonDiff(comparison: Comparison, view: DiffMode, shown: ThreadedText) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let (margin, (may_comment, may_suggest)) = (ctx.margin, ctx.selection_actions(comparison.seq.is_some()));
    let (mount_point, body) = (MountPoint::new(), NodeRef::<Div>::new());
    let (sections, within) = (comparison.sections.clone(), ShownTexts { seq: comparison.seq, old: comparison.old });
    Effect::new(move |_| {
        if let Some(body) = body.get() {
            let handle_event = move |event: TextEvent| drop(event.apply_to_margin(margin, within));
            mount_point.mount(|on_event| editor::mount_reader(&body, r#"{"compared":true}"#, on_event), handle_event);
        }
    });
    mount_point.sync_threads(margin, shown);
    on_cleanup(move || margin.clear_text_state());
    view! {
        <ChangedSections sections linked=view == DiffMode::Rendered/>
        <div class="diff-place" data-may-comment=may_comment data-may-suggest=may_suggest><DiffView comparison view body/></div>
    }
    .into_any()
}

/// Raw HTML, because browsers with scripts do not parse `<noscript>` and hydration must not enter it. It is a constant because Leptos emits
/// an all-literal element as written, with `inner_html` as an attribute.
const NOSCRIPT_BUTTON: &str = r#"<button class="button compact">Compare</button>"#;

#[component]
fn ComparisonControls(sides: ComparisonSides, mine: Option<i32>) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let ComparisonSides { from, to, view } = sides;
    let tab_url = ctx.tab_url("review");
    let (choices, presets) = ctx.page.with(|page| (side_options(page), comparison_presets(page, mine)));
    let current = format!("from={from}&to={to}");
    let view_word = if view == DiffMode::Source { "source" } else { "rendered" };
    let chip = |(name, query): (String, String)| {
        let now = (query == current).then_some("true");
        view! { <a class="chip" href=format!("{tab_url}?{query}&view={view_word}") aria-current=now>{name}</a> }
    };
    let as_view = |word: &'static str, name: &'static str| {
        let now = (word == view_word).then_some("true");
        view! { <a class="chip" href=format!("{tab_url}?{current}&view={word}") aria-current=now>{name}</a> }
    };
    // Omits an empty list, which screen readers would announce and hydration does not expect.
    let presets: Vec<_> = presets.into_iter().map(chip).collect();
    let presets = (!presets.is_empty()).then(|| view! { <nav class="chips" aria-label="Common comparisons">{presets}</nav> });
    let views = [as_view("rendered", "Rendered"), as_view("source", "Source")];
    view! {
        {presets}
        <div class="choosers">
            <Form method="GET" action=tab_url>
                <div class="line">
                    <SideSelect name="from" label="From" choices=choices.clone() chosen=from/>
                    <SideSelect name="to" label="to" choices chosen=to/>
                    <input type="hidden" name="view" value=view_word/>
                    <noscript inner_html=NOSCRIPT_BUTTON></noscript>
                </div>
            </Form>
            <nav class="chips" aria-label="Show as">{views}</nav>
        </div>
    }
    .into_any()
}
