//! A merge can leave later edits out. Their writer's page follows them to the new proposal, and says why.

use std::time::Duration;

use leptos::prelude::*;
use leptos_router::NavigateOptions;
use leptos_router::hooks::use_navigate;
use model::proposal::LeftOut;
use model::proposal::view::PageView;

use super::context::ProposalPageContext;
use super::dialogs::Dialogs;
use crate::components::{Notice, Toasts};
use crate::pages::links;

/// Takes the new proposal's number, and the caret's offset there.
fn link_to(ctx: &ProposalPageContext, (number, at): (i32, u32)) -> String {
    links::proposal(&ctx.team.get_value(), ctx.page.with_untracked(|page| page.design_number), number, &format!("write#at={at}"))
}

/// Returns the function that takes the writer to the new proposal.
pub(super) fn use_follow() -> impl Fn((i32, u32)) + Clone {
    let (ctx, toasts, navigate) = (expect_context::<ProposalPageContext>(), expect_context::<Toasts>(), use_navigate());
    move |moved| {
        if ctx.team.is_disposed() {
            return;
        }
        toasts.show("The revision was merged. Your later edits are here, in a new proposal.");
        // The merge has woken other effects, which must run before their page is disposed.
        let (navigate, link) = (navigate.clone(), link_to(&ctx, moved));
        set_timeout(move || navigate(&link, NavigateOptions::default()), Duration::ZERO);
    }
}

#[component]
pub(super) fn MovedEdits() -> impl IntoView {
    let (ctx, merging, follow) = (expect_context::<ProposalPageContext>(), expect_context::<Dialogs>().merging, use_follow());
    let (design, moved) = (ctx.page.with_untracked(|page| page.design_number), Memo::new(move |_| ctx.page.with(|page| page.moved_edits)));
    let is_due = RwSignal::new(false);
    let on_move = move |has_moved: bool| is_due.set(has_moved && !merging.get_untracked() && ctx.view.get_untracked() == PageView::Edit);
    Effect::watch(move || moved.get(), move |moved, _, _| on_move(moved.is_some()), false);
    Effect::new(move || {
        // The recovery panel first takes along any keys that the server refused, and then follows by itself.
        if is_due.get()
            && ctx.save_state.with(|saving| saving.as_ref().is_some_and(|saving| saving.pending == 0))
            && let Some(moved) = moved.get_untracked()
        {
            is_due.set(false);
            untrack(|| follow(moved));
        }
    });
    let rest = move || ctx.page.with(|page| page.rest).filter(|_| moved.get().is_none());
    let left = move |number| {
        let link = links::proposal(&ctx.team.get_value(), design, number, "write");
        let words = match ctx.view.get() {
            PageView::Edit => "This view includes later edits, which were not merged. ",
            _ => "Later edits were not merged, and moved with their comments. ",
        };
        view! { <Notice>{words} <a href=link>"See them in the new proposal"</a></Notice> }
    };
    let arrived = move |LeftOut { by, revision, version }| {
        let (words, record) = (
            format!("{} merged revision {revision}. Your later edits are here, in a new proposal. ", by.name),
            links::decision(&ctx.team.get_value(), design, version),
        );
        view! { <Notice>{words} <a href=record>"See the decision"</a></Notice> }
    };
    view! {
        {move || moved.get().map(|moved| view! { <Notice>"Your later edits were not merged. " <a href=link_to(&ctx, moved)>"Continue them in the new proposal"</a></Notice> })}
        {move || rest().map(left)}
        {move || ctx.page.with(|page| page.left_out.clone()).map(arrived)}
    }
    .into_any()
}
