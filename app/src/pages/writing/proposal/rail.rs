//! The threads beside the text, under what the reviewers said of the whole.

use leptos::prelude::*;
use model::approval::Uncounted;
use model::review::{Review, ReviewStatus};
use model::sentence::{strip_tags, truncate_quote};

use super::board::Board;
use super::context::ProposalPageContext;
use super::decided_before::DecidedBefore;
use super::finish::ListVerdict;
use crate::components::{Avatar, LazyView, ThreadRail, VerdictBadge, use_hydrated, via_token};
use crate::editor;
use crate::routes::proposal_parts;

/// Enough of a summary to tell what a reply is about.
const QUOTE_CHARS: usize = 300;

/// Authors read the summaries with the points that they sum up. Everyone finds all reviews in the checks.
pub(super) fn share_summaries(board: Board) {
    let ctx = expect_context::<ProposalPageContext>();
    Effect::new(move || {
        let (newest, me, is_author) = (ctx.newest_revision(), ctx.account(), ctx.is_author() && ctx.margin.round.get().sent.is_some());
        let is_current = |review: &&Review| review.revision == newest && review.standing == ReviewStatus::Stands;
        // A summary that is a comment too has the review's id.
        let is_comment = |review: &Review| {
            ctx.margin.threads.with(|all| all.iter().flat_map(|thread| &thread.comments).any(|one| one.id.0 == review.id.0))
        };
        let summaries: Vec<_> = board.with(|board| {
            let reviews = board.iter().flat_map(|board| &board.reviews).filter(is_current);
            let shown = reviews.filter(|review| is_author && !review.summary.is_empty() && review.by.id != Some(me));
            shown.filter(|review| !is_comment(review)).cloned().collect()
        });
        if ctx.summaries.with_untracked(|before| *before != summaries) {
            ctx.summaries.set(summaries);
            editor::margin::arrange();
        }
    });
}

#[component]
pub(crate) fn Rail() -> impl IntoView {
    let ProposalPageContext { summaries, margin, .. } = expect_context();
    let list = move || {
        let summary = |Review { by, verdict, summary_html: html, uncounted, .. }| {
            let is_uncounted = uncounted.is_some_and(Uncounted::is_total);
            let start = format!("> {}\n\n@{} ", truncate_quote(&strip_tags(&html), QUOTE_CHARS), by.name);
            let reply = move |_| {
                margin.composer.body.update(|body| {
                    if !body.contains(&start) {
                        body.insert_str(0, &start);
                    }
                });
                margin.compose(None, false);
            };
            view! {
                <div class="review-summary">
                    <div class="comment-head"><Avatar person=by.clone() size="small"/> <strong>{by.name}</strong> {via_token(by.via)} <VerdictBadge verdict is_uncounted/></div>
                    {uncounted.map(|why| view! { <p class="muted small">{why.note()}</p> })}
                    <div class="prose comment translate" inner_html=html></div>
                    <button type="button" class="button quiet compact" hidden=move || !margin.user.may_discuss.get() on:click=reply>"Reply"</button>
                </div>
            }
        };
        summaries.get().into_iter().map(summary).collect_view()
    };
    let foot = || view! { <DecidedBefore/> }.into_any();
    let verdict = || view! { <ListVerdict/> }.into_any();
    view! { <ThreadRail histories verdict foot>{list}</ThreadRail> }.into_any()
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
