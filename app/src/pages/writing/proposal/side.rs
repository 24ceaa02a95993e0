//! What stands before the text: the outline with what is left to do, the request, and the popovers of the bar.

mod marks;
mod outline;

use leptos::html::Aside;
use leptos::prelude::*;
use model::proposal::ProposalState;
use model::review::ReviewBoard;

pub(super) use self::outline::ticks_sections;
pub(super) use self::outline::use_asked;
use self::outline::{SideOutline, use_outline};
use super::author_notice::AuthorDialog;
use super::board::{initial_surroundings, new_board, use_board};
use super::checks::Checks;
use super::context::ProposalPageContext;
use super::finish::{Finish, UnsentReview};
use super::meeting::Meeting;
use super::rail::share_summaries;
use super::refresh::follow_changes;
use super::request_note::RequestCard;
use super::upstream_changes::UpstreamChangesNotice;
use crate::components::{FailedActsNotice, Icon};

/// The checks name the rest.
const MAX_NEEDS: usize = 4;

#[component]
pub(crate) fn Side() -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let (first, first_outline) = initial_surroundings(&ctx);
    let (board, outline, element) = (new_board(&ctx, first), use_outline(first_outline), NodeRef::<Aside>::new());
    provide_context(board);
    Effect::new(move || {
        if board.with_untracked(Option::is_none) {
            board.refetch();
        }
    });
    share_summaries(board);
    follow_changes(board);
    let arrived = Memo::new(move |_| board.with(|board| board.as_ref()?.arrived.clone()));
    // Fails harmlessly where it is no drawer.
    let close = Callback::new(move |()| drop(element.get_untracked().map(|element| element.hide_popover())));
    view! {
        <Finish outline/>
        <Checks/>
        <AuthorDialog/>
        <FailedActsNotice text_url=Signal::derive(move || ctx.url(""))/>
        // In a narrow window the same element is a drawer.
        <aside class="side" id="outline" popover="auto" aria-label="Outline and status" node_ref=element>
            <button type="button" class="button quiet phone-only" popovertarget="navigation"><Icon name="panel-left"/>"Menu"</button>
            <SideOutline outline close/>
            <Show when=move || ctx.newest_revision() != 0 && !ctx.margin.user.is_reviewer.get()><ThingsLeft/></Show>
            <Meeting/>
        </aside>
        <div class="page-notes">
            <UnsentReview/>
            <RequestCard outline/>
            {move || arrived.get().map(|arrived| view! { <UpstreamChangesNotice arrived/> })}
        </div>
    }
    .into_any()
}

/// "2 things left", which opens the checks.
#[component]
fn ThingsLeft() -> impl IntoView {
    let (ctx, board) = (expect_context::<ProposalPageContext>(), use_board());
    let state = Memo::new(move |_| ctx.page.with(|page| page.state));
    let needs = Memo::new(move |_| {
        let words = |board: &ReviewBoard| board.needs.iter().map(|(_, words)| words.clone()).collect::<Vec<_>>();
        board.with(|board| board.as_ref().filter(|_| state.get().is_open()).map(words))
    });
    let heading = move || match (state.get(), needs.with(|needs| needs.as_ref().map(Vec::len))) {
        (ProposalState::InReview, Some(0)) => {
            ctx.page.with(|page| page.byline.waiting.clone()).unwrap_or_else(|| "Ready to merge".to_owned())
        }
        (_, None | Some(0)) => "Status and reviewers".to_owned(),
        (_, Some(1)) => "1 thing left".to_owned(),
        (_, Some(count)) => format!("{count} things left"),
    };
    view! {
        <div class="things-left">
            <button type="button" popovertarget="checks">{heading} <Icon name="chevron-right"/></button>
            <ul class="plain">{move || needs.get().into_iter().flatten().take(MAX_NEEDS).map(|need| view! { <li>{need}</li> }).collect_view()}</ul>
        </div>
    }
    .into_any()
}
