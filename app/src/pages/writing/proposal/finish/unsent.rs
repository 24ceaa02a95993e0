//! What a reviewer had written but not sent when somebody merged.

use api::debates::AskAboutPassage;
use api::threads::{DiscardDraft, PublishDraft};
use leptos::prelude::*;
use model::error::Result;
use model::ids::ThreadId;
use model::thread::{Outcome, Thread};

use crate::components::{CallError, Notice, Toasts, Tone};
use crate::pages::writing::proposal::context::ProposalPageContext;
use crate::{backend, unconfirmed};

/// Renders nothing until the proposal is merged.
#[component]
pub fn UnsentReview() -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let version = Memo::new(move |_| ctx.page.with(|page| page.merged_version).filter(|_| ctx.margin.user.may_discuss.get()));
    move || version.get().map(|version| view! { <UnsentOffer version/> })
}

#[component]
fn UnsentOffer(version: i32) -> impl IntoView {
    let (ctx, toasts) = (expect_context::<ProposalPageContext>(), expect_context::<Toasts>());
    let summary = ctx.own_summary;
    let is_comment = |thread: &&Thread| !matches!(thread.drafted_outcome(), Some(Outcome::Done | Outcome::WontDo));
    let drafts = Memo::new(move |_| {
        ctx.margin.threads.with(|all| all.iter().filter(is_comment).flat_map(Thread::drafts).map(|(id, _)| id).collect::<Vec<_>>())
    });
    let has_summary = move || summary.text.with(|text| !text.trim().is_empty());
    let settle = Action::new(move |asks: &bool| {
        let (asks, drafts, body) = (*asks, drafts.get_untracked(), summary.text.get_untracked());
        let (team, number) = (ctx.team.get_value(), ctx.page.with_untracked(|page| page.design_number));
        let question = (asks && !body.trim().is_empty()).then_some(AskAboutPassage { team, number, version, from: 0, to: 0, body });
        async move {
            unconfirmed::wait().await?;
            post_or_discard(drafts, question, asks).await
        }
    });
    Effect::new(move || {
        let Some(result) = settle.value().get() else { return };
        ctx.margin.threads.refetch();
        if let Ok(has_asked) = result {
            summary.discard();
            if has_asked {
                toasts.show("Posted as comments on the accepted text.");
            }
        }
    });
    let is_warned = RwSignal::new(false);
    // The second click of a double click confirms nothing.
    let discard = move |click: leptos::ev::MouseEvent| {
        if is_warned.get() && click.detail() < 2 { drop(settle.dispatch(false)) } else { is_warned.set(true) }
    };
    view! {
        <Show when=move || has_summary() || !drafts.with(Vec::is_empty)>
            <section class="unsent-review" aria-label="Your unsent review">
                <Notice tone=Tone::Warning>
                    <p>"This was merged before you sent " {move || describe(drafts.with(Vec::len), has_summary())} "."</p>
                    <Show when=has_summary><blockquote class="clamp">{summary.text}</blockquote></Show>
                    <CallError of=settle.value()/>
                    <div class="line">
                        <button type="button" class="button soft compact" disabled=settle.pending() on:click=move |_| drop(settle.dispatch(true))>
                            "Ask about the accepted text"
                        </button>
                        <button type="button" class="button quiet compact" disabled=settle.pending() on:click=discard>
                            {move || if is_warned.get() { "Discard for good" } else { "Discard…" }}
                        </button>
                    </div>
                </Notice>
            </section>
        </Show>
    }
    .into_any()
}

/// Goes one by one, so that a draft that is refused stays and holds up no other. Returns `asks`.
async fn post_or_discard(drafts: Vec<ThreadId>, summary: Option<AskAboutPassage>, asks: bool) -> Result<bool> {
    let mut all = Ok(());
    for thread in drafts {
        let one = if asks { backend::call(PublishDraft { thread }).await.map(drop) } else { backend::call(DiscardDraft { thread }).await };
        all = all.and(one);
    }
    all?;
    if let Some(summary) = summary {
        backend::call(summary).await?;
    }
    Ok(asks)
}

fn describe(drafts: usize, has_summary: bool) -> String {
    let and_summary = if has_summary { " and your summary" } else { "" };
    match drafts {
        0 => "your summary".into(),
        1 => format!("your comment{and_summary}"),
        _ => format!("your {drafts} comments{and_summary}"),
    }
}
