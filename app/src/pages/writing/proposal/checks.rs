//! The checks: what is left before the merge, the reviewers and their reviews, and the guests' answers.

mod add_reviewers;
mod authors_form;
mod excuse;
mod linked_review;
mod override_form;
mod practices;
mod requirement_links;
mod requirements;

use leptos::prelude::*;
use model::ids::AccountId;
use model::proposal::ProposalState;
use model::review::ReviewBoard;

use self::add_reviewers::AddReviewersForm;
use self::excuse::ExcuseButton;
use self::practices::PracticeChecklist;
use self::requirements::MergeRequirements;
use super::board::use_board;
use super::context::ProposalPageContext;
use crate::components::{ErrorView, GuestList, ReviewList, ReviewerList, Skeleton, WatchButton};

/// A popover, which opens without scripts.
#[component]
pub(super) fn Checks() -> impl IntoView {
    let board = use_board();
    let waiting = move || board.error().map_or_else(|| view! { <Skeleton/> }.into_any(), |error| view! { <ErrorView error/> }.into_any());
    view! {
        <section class="popover checks" id="checks" popover="auto" aria-label="Status and reviewers">
            <Show when=move || board.with(Option::is_some) fallback=waiting><LoadedChecks/></Show>
        </section>
    }
    .into_any()
}

/// Returns a part of the board as a memo, so that text typed into a form survives changes of the other parts.
fn part<T: Default + PartialEq + Send + Sync + 'static>(pick: fn(&ReviewBoard) -> T) -> Memo<T> {
    let board = use_board();
    Memo::new(move |_| board.with(|board| board.as_ref().map_or_default(pick)))
}

#[component]
fn LoadedChecks() -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let (proposal, me, changed) = (ctx.margin.proposal, ctx.account(), Callback::new(move |()| ctx.refresh()));
    let role = Memo::new(move |_| ctx.page.with(|page| page.role));
    let newest = Memo::new(move |_| ctx.newest_revision());
    let state = Memo::new(move |_| ctx.page.with(|page| page.state));
    let reviewers = part(|board| board.reviewers.clone());
    let due = part(|board| board.due.as_ref().map(|due| due.words.clone()));
    let reviews = part(|board| board.reviews.clone());
    let shows_reviews = RwSignal::new(false);
    linked_review::show_linked_review();
    let answers = part(|board| board.shares.iter().flat_map(|all| &all.links).filter(|link| link.is_answered).cloned().collect::<Vec<_>>());
    let practices = part(|board| board.practices.clone());
    let excusing = Callback::new(move |account: AccountId| {
        let may = ctx.margin.user.is_editor.get() && state.get().is_open() && account != me;
        may.then(|| view! { <ExcuseButton account proposal changed/> }).into_any()
    });
    view! {
        // A finished proposal's gate is shown in its decision.
        <Show when=move || state.get().is_open()><MergeRequirements changed/></Show>
        <div class="reviewer-part">
            {move || view! { <ReviewerList reviewers=reviewers.get() me newest=newest.get() actions=excusing due=due.get()/> }}
            <Show when=move || state.get() == ProposalState::InReview><AddReviewersForm/></Show>
        </div>
        <Show when=move || state.get().is_open() && practices.with(Option::is_some)><PracticeChecklist summary=practices changed/></Show>
        {move || Some(reviews.get()).filter(|reviews| !reviews.is_empty()).map(|reviews| view! { <ReviewList reviews me role=role.get() is_open=shows_reviews changed/> })}
        {move || view! { <GuestList links=answers.get()/> }}
        <Show when=move || state.get().is_open()><WatchButton proposal/></Show>
    }
    .into_any()
}
