//! The threads beside the text, under what the reviewers said of the whole.

use leptos::prelude::*;
use model::account::Person;
use model::review::{Review, ReviewStatus};

use super::board::Board;
use super::context::ProposalPageContext;
use super::decided_before::DecidedBefore;
use crate::components::{Avatar, LazyView, ThreadRail, VerdictBadge, use_hydrated, via_token};
use crate::editor;
use crate::routes::proposal_parts;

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
            editor::margin::arrange();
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
                    <div class="prose comment translate" inner_html=html></div>
                </div>
            }
        };
        summaries.get().into_iter().map(summary).collect_view()
    };
    let foot = || view! { <DecidedBefore/> }.into_any();
    view! { <ThreadRail histories foot>{list}</ThreadRail> }.into_any()
}

/// Only a change to an accepted text has them. They wait for hydration, which cannot wait for their chunk.
fn histories() -> AnyView {
    let (ctx, hydrated) = (expect_context::<ProposalPageContext>(), use_hydrated());
    let (team, page) = (ctx.team, ctx.page);
    let design = Memo::new(move |_| page.with(|page| (page.base > 0 && hydrated.get()).then_some(page.design_number)));
    let cards = move |number: i32| {
        let team = team.get_value();
        view! { <LazyView view=move || proposal_parts::passage_cards(team.clone(), number)/> }
    };
    (move || design.get().map(cards)).into_any()
}
