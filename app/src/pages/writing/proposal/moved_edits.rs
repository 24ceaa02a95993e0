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

#[component]
pub(super) fn MovedEdits() -> impl IntoView {
    let (ctx, merging, navigate) = (expect_context::<ProposalPageContext>(), expect_context::<Dialogs>().merging, use_navigate());
    let (design, toasts) = (ctx.page.with_untracked(|page| page.design_number), expect_context::<Toasts>());
    let link = Memo::new(move |_| {
        let (number, at) = ctx.page.with(|page| page.moved_edits)?;
        Some(links::proposal(&ctx.team.get_value(), design, number, &format!("write#at={at}")))
    });
    let follow = move |link: &Option<String>, _: Option<&Option<String>>, _: Option<()>| {
        // Keys that the server refused are only on this page, which offers to recover them.
        let is_saved = ctx.save_state.read_untracked().as_ref().is_none_or(|saving| saving.pending == 0);
        if let Some(link) = link.as_ref().filter(|_| is_saved && !merging.get_untracked() && ctx.view.get_untracked() == PageView::Edit) {
            toasts.show("The revision was merged. Your later edits are here, in a new proposal.");
            // The merge has woken other effects, which must run before their page is disposed.
            let (navigate, link) = (navigate.clone(), link.clone());
            set_timeout(move || navigate(&link, NavigateOptions::default()), Duration::ZERO);
        }
    };
    Effect::watch(move || link.get(), follow, false);
    let arrived = move |LeftOut { by, revision, version }| {
        let (words, record) = (
            format!("{} merged revision {revision}. Your later edits are here, in a new proposal. ", by.name),
            links::decision(&ctx.team.get_value(), design, version),
        );
        view! { <Notice>{words} <a href=record>"See the decision"</a></Notice> }
    };
    view! {
        {move || link.get().map(|link| view! { <Notice>"Your later edits were not merged. " <a href=link>"Continue them in the new proposal"</a></Notice> })}
        {move || ctx.page.with(|page| page.left_out.clone()).map(arrived)}
    }
    .into_any()
}
