//! A rendered text with its outline and threads. The live text updates as it changes.

use std::time::Duration;

use api::proposals::ReadProposal;
use leptos::html::Div;
use leptos::prelude::*;
use model::markup::Markup;
use model::proposal::RenderedText;
use model::revision::ComparisonSide;

use super::context::ProposalPageContext;
use crate::components::{
    MountPoint, Notice, Outline, OutlineState, ReadingTime, Refetchable, ShownTexts, TextEvent, ThreadMargin, ThreadedText,
};
use crate::{backend, editor};

/// Debounces refetching the text, so that a burst of threads causes one fetch.
const REFETCH_DEBOUNCE: Duration = Duration::from_millis(300);

/// The three columns.
#[component]
pub(super) fn ReadingView(side: ComparisonSide, rendered: RenderedText) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let proposal = ctx.margin.proposal;
    let (may_comment, may_suggest) = ctx.selection_actions(rendered.seq.is_some());
    let text = Refetchable::new(rendered, move || backend::call(ReadProposal { proposal, side }));
    if matches!(side, ComparisonSide::Live | ComparisonSide::Suggested) {
        refetch_with_threads(text);
    }
    let current = RwSignal::new(None::<String>);
    let headings = Memo::new(move |_| text.with(|text| text.headings.clone()));
    let folds = OutlineState::default();
    let words = Signal::derive(move || text.with(|text| text.words));
    let minutes = Signal::derive(move || text.with(RenderedText::reading_minutes));
    view! {
        {notice(side).map(|words| view! { <Notice>{words}</Notice> })}
        <div class="desk">
            <div class="desk-side">{move || view! { <Outline headings=headings.get() current folds/> }}</div>
            <div class="desk-column">
                <ReadingTime words minutes/>
                <article class="desk-text" aria-label="Text" node_ref=ctx.margin.text data-may-comment=may_comment data-may-suggest=may_suggest>
                    <RenderedBody text threaded=side current/>
                </article>
            </div>
            <ThreadMargin/>
        </div>
    }
    .into_any()
}

/// Returns the notice for a text that is not the live text.
fn notice(side: ComparisonSide) -> Option<&'static str> {
    match side {
        ComparisonSide::Live => None,
        ComparisonSide::Revision(_) => Some("You are reading a revision as it was sent. Your comments also appear in the live text."),
        ComparisonSide::Suggested => {
            Some("This preview includes all open suggestions that still apply. To comment, select a passage in the live text.")
        }
        ComparisonSide::Accepted | ComparisonSide::Version(_) | ComparisonSide::At(_) => {
            Some("This version is read-only. To comment, select a passage in the live text.")
        }
    }
}

/// Refetches the text when threads or conflicts change, because their offsets refer to the text at the time they were fetched.
fn refetch_with_threads(text: Refetchable<RenderedText>) {
    let ctx = expect_context::<ProposalPageContext>();
    let timer = StoredValue::new(None::<TimeoutHandle>);
    let stop = move || {
        if let Some(Some(timer)) = timer.try_update_value(Option::take) {
            timer.clear();
        }
    };
    Effect::watch(
        move || ctx.margin.threads.with(|_| ctx.margin.conflict_marks.track()),
        move |(), _, _| {
            stop();
            timer.set_value(set_timeout_with_handle(move || text.refetch(), REFETCH_DEBOUNCE).ok());
        },
        false,
    );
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
pub(super) fn RenderedBody(
    text: Refetchable<RenderedText>,
    /// Which text it is, if threads stand beside it.
    #[prop(optional)]
    threaded: Option<ComparisonSide>,
    current: RwSignal<Option<String>>,
) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let (mount_point, container) = (MountPoint::new(), NodeRef::<Div>::new());
    let shown = Memo::new_with_compare(move |_| text.with(|text| (text.html.clone(), text.seq)), html_changed);
    Effect::new(move |_| {
        let (Some(container), seq) = (container.get(), shown.with(|(_, seq)| *seq)) else { return };
        let handle_event = move |event: TextEvent| {
            if let Some(TextEvent::Heading { anchor }) = event.apply_to_margin(ctx.margin, ShownTexts { seq, old: None }) {
                current.set(Some(anchor));
            }
        };
        // Waits until the new text is in the page.
        request_animation_frame(move || mount_point.mount(|on_event| editor::mount_reader(&container, "{}", on_event), handle_event));
    });
    if let Some(to) = threaded {
        mount_point.sync_threads(ctx.margin, ThreadedText { from: None, to });
    }
    on_cleanup(move || ctx.margin.clear_text_state());
    let long = move || text.with(RenderedText::is_long);
    view! { <div class="prose" class:long=long node_ref=container inner_html=move || shown.with(|(html, _)| html.inner())></div> }
}
