//! The threads beside the text, under what the reviewers said of the whole.

use leptos::prelude::*;
use model::account::Person;
use model::review::{Review, ReviewStatus};

use super::board::Board;
use super::context::ProposalPageContext;
use crate::components::{Avatar, ThreadRail, VerdictBadge, via_token};

/// Authors read the summaries with the points that they sum up. Everyone finds all reviews in the checks.
pub(super) fn share_summaries(board: Board) {
    let ctx = expect_context::<ProposalPageContext>();
    Effect::new(move || {
        let (newest, me, is_author) = (ctx.newest_revision(), ctx.account(), ctx.is_author() && ctx.margin.round.get().sent.is_some());
        let is_current = |review: &&Review| review.revision == newest && review.standing == ReviewStatus::Stands;
        let summaries: Vec<_> = board.with(|board| {
            let reviews = board.iter().flat_map(|board| &board.reviews).filter(is_current);
            let shown = reviews.filter(|review| is_author && !review.summary.is_empty() && review.by.id != Some(me));
            shown.map(|review| (review.by.clone(), review.verdict, review.summary_html.clone())).collect()
        });
        if ctx.summaries.with_untracked(|before| *before != summaries) {
            ctx.summaries.set(summaries);
            ctx.margin.relayout.notify();
        }
    });
}

#[component]
pub(crate) fn Rail() -> impl IntoView {
    let summaries = expect_context::<ProposalPageContext>().summaries;
    let list = move || {
        let summary = |(by, verdict, html): (Person, _, String)| {
            view! {
                <div class="review-summary">
                    <div class="comment-head"><Avatar person=by.clone() size="small"/> <strong>{by.name}</strong> {via_token(by.via)} <VerdictBadge verdict/></div>
                    <div class="prose comment" inner_html=html></div>
                </div>
            }
        };
        summaries.get().into_iter().map(summary).collect_view()
    };
    view! { <ThreadRail>{list}</ThreadRail> }.into_any()
}
