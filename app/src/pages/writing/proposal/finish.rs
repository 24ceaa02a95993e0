//! The popover in which a review is finished. It is about the frozen revision on the screen, and closes when that goes.

mod carry_approval;
mod decline;
mod disagreements;
mod form;
mod in_list;
mod own_points;
mod unseen;
mod unsent;
mod warnings;

use leptos::html::Section;
use leptos::prelude::*;
use leptos_router::hooks::use_location;
use model::outline::OutlineEntry;
use model::proposal::ProposalState;
use model::proposal::view::Reading;

use self::carry_approval::CarryApprovalForm;
use self::decline::DeclineForm;
use self::form::ReviewForm;
pub(super) use self::in_list::ListVerdict;
use self::unseen::UnseenChanges;
pub(super) use self::unsent::UnsentReview;
use self::warnings::{UnviewedSections, VerdictWarnings};
use super::board::use_board;
use super::context::ProposalPageContext;
use super::dialogs::Dialogs;
use crate::components::{Refetchable, focus_first};

/// Renders nothing until a revision has been on the screen.
#[component]
pub(super) fn Finish(outline: Refetchable<Vec<OutlineEntry>>) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    // Keeps its value between two texts, so that the chosen verdict survives the changes switch. The time is read once, because a later
    // revision with the same number, after a restore, is not the one on the screen.
    let revision = Memo::new(move |before: Option<&Option<(i32, Option<i64>)>>| {
        let before = before.copied().flatten();
        let is_new = |number: &i32| before.is_none_or(|(old, _)| old != *number);
        let sent =
            |number| ctx.page.with_untracked(|page| Some(page.revisions.iter().find(|one| one.number == number)?.at.unix_timestamp()));
        ctx.on_screen.get().and_then(Reading::revision).filter(is_new).map(|number| (number, sent(number))).or(before)
    });
    let may_review = Memo::new(move |_| ctx.margin.user.may_discuss.get() && ctx.page.with(|page| page.state == ProposalState::InReview));
    let (finishing, hash) = (expect_context::<Dialogs>().finishing, use_location().hash);
    Effect::new(move || {
        if hash.get().trim_start_matches('#') == "judgement" && ctx.view.get_untracked().reading().and_then(Reading::revision).is_some() {
            finishing.set(true);
        }
    });
    move || revision.get().filter(|_| may_review.get()).map(|(revision, sent)| view! { <FinishPopover revision sent outline/> })
}

#[component]
fn FinishPopover(revision: i32, sent: Option<i64>, outline: Refetchable<Vec<OutlineEntry>>) -> impl IntoView {
    let (ctx, Dialogs { finishing, is_judging, .. }) = (expect_context::<ProposalPageContext>(), expect_context());
    let (board, element) = (use_board(), NodeRef::<Section>::new());
    let is_shown = Memo::new(move |_| ctx.on_screen.get().and_then(Reading::revision) == Some(revision));
    // Both fail harmlessly if the popover is in that state already.
    let close = move || drop(element.get_untracked().map(|element| element.hide_popover()));
    Effect::new(move || {
        if !is_shown.get() {
            close();
        } else if let Some(element) = element.get().filter(|_| finishing.get()) {
            finishing.set(false);
            request_animation_frame(move || drop(element.show_popover()));
        }
    });
    let on_toggle = move |_| {
        is_judging.set(element.get_untracked().is_some_and(|element| element.matches(":popover-open") == Ok(true)));
        if is_judging.get_untracked() {
            focus_first("#judgement input[type=radio]");
        }
    };
    let changed = Callback::new(move |()| {
        close();
        focus_first(".review-bar .acts > :last-child");
        ctx.refresh();
        ctx.margin.threads.refetch();
    });
    let (proposal, me) = (ctx.margin.proposal, ctx.account());
    let carriable = Memo::new(move |_| board.with(|board| board.as_ref()?.carriable.clone().filter(|carriable| carriable.to == revision)));
    let is_awaited =
        move || board.with(|board| board.iter().flat_map(|board| &board.reviewers).any(|one| one.awaited && one.person.id == Some(me)));
    view! {
        <section class="popover verdict-form" id="judgement" popover="auto" aria-label="Your review" node_ref=element on:toggle=on_toggle>
            {move || carriable.get().map(|carriable| view! { <CarryApprovalForm carriable proposal here=ctx.url("review") changed/> })}
            <h2>"Your review of revision " {revision}</h2>
            <VerdictWarnings revision/>
            <ReviewForm revision sent is_shown changed><UnseenChanges/><UnviewedSections outline/></ReviewForm>
            <Show when=is_awaited><DeclineForm proposal changed/></Show>
        </section>
    }
    .into_any()
}
