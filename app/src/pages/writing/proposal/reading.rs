//! A rendered text, which the reader enhances in place. The live text updates as its threads change.

use std::time::Duration;

use leptos::html::Div;
use leptos::prelude::*;
use model::bridge::events::TextEvent;
use model::markup::Markup;
use model::proposal::RenderedText;
use model::revision::ComparisonSide;
use model::selection::ShownTexts;

use super::context::ProposalPageContext;
use crate::components::{MountPoint, Refetchable};
use crate::editor;

/// Debounces refetching the text, so that a burst of threads causes one fetch.
const REFETCH_DEBOUNCE: Duration = Duration::from_millis(300);

/// Refetches the text when threads or conflicts change, because their offsets refer to the text at the time they were fetched.
pub(super) fn refetch_with_threads(text: Refetchable<RenderedText>, side: ComparisonSide) {
    let ctx = expect_context::<ProposalPageContext>();
    let timer = StoredValue::new(None::<TimeoutHandle>);
    let stop = move || {
        if let Some(Some(timer)) = timer.try_update_value(Option::take) {
            timer.clear();
        }
    };
    let refetch_soon = move || {
        stop();
        timer.set_value(set_timeout_with_handle(move || text.refetch(), REFETCH_DEBOUNCE).ok());
    };
    let on_threads = move || {
        if side != ComparisonSide::Live || ctx.threads_seq.get_value() > text.with_untracked(|text| text.seq) {
            refetch_soon();
        }
    };
    Effect::watch(move || ctx.margin.threads.with(|_| ()), move |(), _, _| on_threads(), false);
    Effect::watch(move || ctx.margin.conflict_marks.track(), move |(), _, _| refetch_soon(), false);
    on_cleanup(stop);
}

type HtmlAndSeq = (Markup, Option<i64>);

/// Returns whether the HTML must be replaced. Initial data comes without its HTML, which is already in the page.
fn html_changed(before: Option<&HtmlAndSeq>, now: Option<&HtmlAndSeq>) -> bool {
    let in_page = before.is_some_and(|(html, _)| html.is_empty()) && before.map(|(_, seq)| seq) == now.map(|(_, seq)| seq);
    !in_page && before != now
}

/// The HTML, and the reader that enhances it in place.
#[component]
pub(super) fn RenderedBody(text: Refetchable<RenderedText>, mount_point: MountPoint) -> impl IntoView {
    let margin = expect_context::<ProposalPageContext>().margin;
    let container = NodeRef::<Div>::new();
    let fetched = Memo::new_with_compare(move |_| text.with(|text| (text.html.clone(), text.seq)), html_changed);
    let shown = RwSignal::new(fetched.get_untracked());
    let redraw = move |now: &HtmlAndSeq| {
        if let Some(container) = container.get_untracked() {
            editor::hold_through_redraw(&container);
        }
        shown.set(now.clone());
    };
    Effect::watch(move || fetched.get(), move |now, _, _| redraw(now), false);
    Effect::new(move |before: Option<bool>| {
        let (Some(container), seq) = (container.get(), shown.with(|(_, seq)| *seq)) else { return false };
        let within = ShownTexts { seq, old: None };
        let handle_event = move |event: TextEvent| _ = margin.apply_event(event, within);
        // Waits until the new text is in the page.
        request_animation_frame(move || {
            mount_point.showing(within).mount(|on_event| editor::mount_reader(&container, "{}", on_event), handle_event);
        });
        if before == Some(true) {
            margin.paused.notify();
        }
        true
    });
    let long = move || text.with(RenderedText::is_long);
    view! { <div class="prose translate" class:long=long node_ref=container inner_html=move || shown.with(|(html, _)| html.inner())></div> }
}
