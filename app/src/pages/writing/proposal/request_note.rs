//! The request that a revision was sent with, above the text. It repeats the note only where the rail, which has its thread, is a drawer.

use leptos::prelude::*;
use model::outline::OutlineEntry;
use model::outline::share::Share;
use model::proposal::view::Reading;
use model::review::RequestNote;
use model::revision::ComparisonSide;

use super::board::use_board;
use super::context::ProposalPageContext;
use super::side::use_asked;
use crate::components::{Avatar, Refetchable, via_token};

/// Renders nothing for its sender, if the request says nothing, or beside an older text. It stays beside the live text, so that a
/// switch of the mode moves nothing.
#[component]
pub(super) fn RequestCard(outline: Refetchable<Vec<OutlineEntry>>) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let (board, me) = (use_board(), ctx.account());
    let is_about = move |revision| match ctx.view.get().reading().map(|Reading { to, .. }| to) {
        None | Some(ComparisonSide::Live | ComparisonSide::Suggested) => true,
        Some(text) => text == ComparisonSide::Revision(revision),
    };
    let request = Memo::new(move |_| {
        board.with(|board| {
            let board = board.as_ref().filter(|_| !ctx.page.with(model::proposal::ProposalPage::is_paused))?;
            let request = board.request.clone().filter(|request| request.by.id != Some(me) && is_about(request.revision))?;
            let is_awaited = board.reviewers.iter().any(|one| one.awaited && one.person.id == Some(me));
            let due = board.due.as_ref().filter(|_| is_awaited).map(|due| format!(" · due {}", due.words));
            let says_something = !request.html.is_empty() || !request.sections.is_empty() || due.is_some() || request.by.via.is_some();
            says_something.then_some((request, is_awaited, due))
        })
    });
    let asked = use_asked();
    // In a comparison only the changes take time.
    let minutes_on_screen = Memo::new(move |_| {
        ctx.view.get().reading()?;
        outline.with(|outline| Some(Share::of(outline, &asked.get())).filter(|share| share.is_asked).map(|share| share.minutes))
    });
    let card = move |(RequestNote { by, html, sections, minutes, .. }, is_awaited, due): (RequestNote, bool, Option<String>)| {
        let asks = format!("{} {}", by.name, if is_awaited { "asks you" } else { "asks" });
        let is_only_note = !html.is_empty() && sections.is_empty() && due.is_none();
        let open_note = move |_| ctx.margin.newest_note().into_iter().for_each(|note| ctx.margin.show_card(note));
        let reply = (!html.is_empty())
            .then(|| view! { <button type="button" class="button compact drawer-only" on:click=open_note>"Discuss"</button> });
        let via = via_token(by.via.clone());
        let link = |(index, (heading, anchor)): (usize, (String, String))| {
            view! { {(index > 0).then_some(", ")} <a href=format!("#{anchor}")>{heading}</a> }
        };
        let sections = (!sections.is_empty()).then(|| {
            let links = sections.into_iter().enumerate().map(link).collect_view();
            view! { <p class="small muted">"For you: " {links} {move || format!(" · {} min", minutes_on_screen.get().unwrap_or(minutes).max(1))}</p> }
        });
        view! {
            <section class="request-note" class:only-note=is_only_note aria-label="Request">
                <Avatar person=by/>
                <div>
                    <p class="small"><strong>{asks}</strong> " " {via} <span class="muted">{due}</span></p>
                    <div class="request-text translate" inner_html=html></div>
                    {sections}
                    {reply}
                </div>
            </section>
        }
        .into_any()
    };
    move || request.get().map(card)
}
