//! The threads beside the text, under what the reviewers said of the whole.

use leptos::prelude::*;
use model::review::{Review, ReviewStatus};

use super::context::ProposalPageContext;
use crate::components::{Avatar, ThreadRail, VerdictBadge};

#[component]
pub(super) fn Rail() -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    // Authors read them with the points that they sum up. Everyone finds all reviews in the checks.
    let summaries = Memo::new(move |_| {
        let (newest, me) = (ctx.newest_revision(), ctx.account());
        let is_shown = |review: &Review| {
            review.revision == newest && review.standing == ReviewStatus::Stands && !review.summary.is_empty() && review.by.id != Some(me)
        };
        let reviews =
            ctx.board.with(|board| board.iter().flat_map(|board| &board.reviews).filter(|review| is_shown(review)).cloned().collect());
        if ctx.is_author() && ctx.margin.round.get().sent.is_some() { reviews } else { Vec::new() }
    });
    Effect::watch(move || summaries.get(), move |_, _, _| ctx.margin.relayout.notify(), false);
    let summary = |Review { by, verdict, summary_html, .. }| {
        view! {
            <div class="review-summary">
                <div class="comment-head"><Avatar person=by.clone() size="small"/> <strong>{by.name}</strong> <VerdictBadge verdict/></div>
                <div class="prose comment" inner_html=summary_html></div>
            </div>
        }
    };
    view! { <ThreadRail>{move || summaries.get().into_iter().map(summary).collect_view()}</ThreadRail> }.into_any()
}
