//! Fetches all that a change has made stale, in one request.

use api::proposals::RefreshProposal;
use leptos::prelude::*;
use leptos::task::spawn_local;
use model::proposal::refresh::{Discussion, Refreshed};

use super::board::Board;
use super::context::ProposalPageContext;
use crate::backend;
use crate::live::HINT_BURST;
use crate::pages::frame::Session;

pub(super) fn follow_changes(board: Board) {
    let (ctx, session, is_due) = (expect_context::<ProposalPageContext>(), expect_context::<Session>(), StoredValue::new(false));
    let send = move || {
        if is_due.try_update_value(std::mem::take).is_some() {
            refresh(&ctx, board, session);
        }
    };
    Effect::new(move || {
        ctx.is_followed.set_value(true);
        if [ctx.reviews_stale.get(), ctx.threads_stale.get()].contains(&true) && !is_due.get_value() {
            is_due.set_value(true);
            set_timeout(send, HINT_BURST);
        }
    });
}

fn refresh(ctx: &ProposalPageContext, board: Board, session: Session) {
    let (ctx, margin, shown) = (*ctx, ctx.margin, ctx.margin.shown.get_untracked());
    let is_about_threads = ctx.threads_stale.update_untracked(std::mem::take);
    let thread_turns = is_about_threads.then(|| margin.threads.begin()).flatten().map(|turn| (turn, margin.begin_placing()));
    let (page_turn, board_turn) = (ctx.page.begin().unwrap_or_default(), board.begin().unwrap_or_default());
    // While the user continues as somebody else, the request is that person's and the sidebar is not.
    let wants_me = backend::acting().is_none() && session.take_new_turns();
    let request = RefreshProposal { proposal: margin.proposal, from: shown.from, to: thread_turns.map(|_| shown.to), me: wants_me };
    let (versions, known_me) = (ctx.page.with_untracked(|page| (page.base, page.version)), session.me.get_untracked());
    spawn_local(async move {
        let mut answer = backend::call(request).await;
        match answer.as_mut().ok().and_then(|answer| answer.me.take()) {
            Some(me) if matches!(&known_me, Some(Ok(Some(known))) if *known == me) => {}
            // Another request may have brought a newer sidebar meanwhile.
            Some(me) if session.me.try_get_untracked() == Some(known_me) => session.me.set(Some(Ok(Some(me)))),
            _ if wants_me => session.refetch(),
            _ => {}
        }
        let Refreshed { page, board: reviews, discussion, .. } = match answer {
            Ok(answer) => answer,
            Err(error) => {
                ctx.page.finish(page_turn, Err(error.clone()));
                board.finish(board_turn, Err(error));
                return;
            }
        };
        if !is_about_threads || versions != (page.base, page.version) {
            margin.design_changed.notify();
        }
        ctx.page.finish(page_turn, Ok(page));
        board.finish(board_turn, Ok(Some(reviews)));
        if let Some((Discussion { threads, seq, places, diffs }, (turn, placing))) = discussion.zip(thread_turns)
            && margin.threads.finish(turn, Ok(threads))
        {
            ctx.threads_seq.set_value(seq);
            if !margin.finish_placing(placing, places, diffs) {
                margin.place_again();
            }
        }
    });
}
