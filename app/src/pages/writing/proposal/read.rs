//! A rendered text or comparison, readable without scripts.

use api::proposals::ReadProposal;
use leptos::html::Div;
use leptos::prelude::*;
use model::bridge::events::TextEvent;
use model::diff::Comparison;
use model::error::Result;
use model::next_step::MainAction;
use model::proposal::mode::clicks_edit;
use model::proposal::view::Reading;
use model::proposal::{ProposalPage, RenderedText};
use model::revision::ComparisonSide;
use model::selection::ShownTexts;

use super::context::ProposalPageContext;
use super::reading::{RenderedBody, refetch_with_threads};
use crate::components::{AsyncView, DiffBody, MountPoint, Notice, Refetchable, ThreadedText, served_marks};
use crate::{backend, editor};

#[component]
pub(crate) fn ReadView() -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let reading = Memo::new(move |before: Option<&Reading>| {
        ctx.view.get().reading().or(before.copied()).unwrap_or(Reading::plain(ComparisonSide::Live))
    });
    let has_rest = Memo::new(move |_| ctx.page.with(|page| page.rest.is_some()));
    let show = move || {
        let reading = reading.get();
        if matches!(reading.to, ComparisonSide::Live | ComparisonSide::Suggested) {
            // After a merge without the later edits, the text on the screen is not the final text.
            has_rest.with(|_| ());
        }
        async move { load(&ctx, reading).await }
    };
    view! { <AsyncView show/> }.into_any()
}

async fn load(ctx: &ProposalPageContext, reading: Reading) -> Result<AnyView> {
    let Reading { from, to, view } = reading;
    ctx.margin.position.carry_to(to).await;
    let (seq, changes, body) = if let Some(from) = from {
        let comparison = ctx.load_comparison(from, to, view).await?;
        (comparison.seq, comparison.places, view! { <ComparedText comparison reading/> }.into_any())
    } else {
        let text = ctx.load_text(to).await?;
        (text.seq, 0, view! { <PlainText text to/> }.into_any())
    };
    Ok(view! { <TextFrame reading changes is_commentable=seq.is_some()>{body}</TextFrame> }.into_any())
}

/// Tells the page what is on the screen, and the selection's toolbar what to offer. It stays in the page while the next text loads,
/// so its attributes read only the page's signals.
#[component]
fn TextFrame(reading: Reading, changes: u32, is_commentable: bool, children: Children) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let (page, may_discuss, me) = (ctx.page, ctx.margin.user.may_discuss, ctx.account());
    Effect::new(move || {
        ctx.forget_initial();
        ctx.on_screen.set(Some(reading));
        ctx.margin.changes.count.set(changes);
    });
    let note = match reading.to {
        _ if is_commentable => None,
        ComparisonSide::Suggested => {
            Some("This preview includes all open suggestions that still apply. To comment, go to the latest text.")
        }
        _ => Some("This text is read-only. To comment, go to the latest text."),
    };
    view! {
        {note.map(|words| view! { <Notice>{words}</Notice> })}
        <article
            class="desk-text"
            aria-label="Text"
            data-rail=""
            data-may-comment=move || is_commentable && may_discuss.get()
            data-may-suggest=move || is_commentable && page.with(ProposalPage::can_suggest)
            data-proposal=ctx.margin.proposal.to_string()
            data-text=serde_json::to_string(&reading.to).ok()
            data-clicks-edit=move || page.with(|page| clicks_edit(page, me))
            data-reviewer=move || page.with(|page| page.main_action(me) == Some(MainAction::Finish)).then(|| me.to_string())
            data-marks=served_marks(&ctx.margin, ThreadedText { from: reading.from, to: reading.to })
        >
            {children()}
        </article>
    }
    .into_any()
}

/// The live text follows its threads.
#[component]
fn PlainText(text: RenderedText, to: ComparisonSide) -> impl IntoView {
    let margin = expect_context::<ProposalPageContext>().margin;
    let proposal = margin.proposal;
    let text = Refetchable::new(text, move || backend::call(ReadProposal { proposal, side: to }));
    if matches!(to, ComparisonSide::Live | ComparisonSide::Suggested) {
        refetch_with_threads(text, to);
    }
    view! { <RenderedBody text mount_point=MountPoint::beside(&margin, ThreadedText { from: None, to })/> }.into_any()
}

/// New text can be commented on if it is the live text or a revision, and deleted text if the old side has a number.
#[component]
fn ComparedText(comparison: Comparison, reading: Reading) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let margin = ctx.margin;
    let Reading { from, to, view } = reading;
    let (mount_point, body) = (MountPoint::beside(&margin, ThreadedText { from, to }), NodeRef::<Div>::new());
    let within = ShownTexts { seq: comparison.seq, old: comparison.old };
    Effect::new(move |_| {
        let Some(body) = body.get() else { return };
        let handle_event = move |event: TextEvent| match margin.apply_event(event, within) {
            Some(TextEvent::Changes { changes }) => margin.report_changes(ThreadedText { from, to }, changes),
            Some(TextEvent::Seen { keys }) => margin.tick(keys),
            _ => {}
        };
        // Waits until the text is in the page.
        request_animation_frame(move || {
            mount_point.showing(within).mount(|on_event| editor::mount_reader(&body, r#"{"compared":true}"#, on_event), handle_event);
        });
    });
    // The sample's visitor has not really read revision 1, and needs the design's summary.
    let is_sample = ctx.me.with_value(|me| me.sample.as_ref().is_some_and(|sample| sample.team == ctx.team.get_value()));
    view! { <DiffBody comparison view body shows_start=is_sample && ctx.is_design.get_untracked()/> }.into_any()
}
