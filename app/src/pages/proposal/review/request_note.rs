//! What precedes the text for a reviewer: the request, and the reason for the change.

use leptos::prelude::*;
use model::review::{RequestNote, ReviewBoard};

use crate::components::{Avatar, Refetchable};
use crate::pages::proposal::context::ProposalPageContext;

/// Renders nothing if the request says nothing, or is about another revision than the one on the screen.
#[component]
pub(super) fn RequestCard(board: Refetchable<ReviewBoard>, revision: Memo<Option<i32>>) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let me = ctx.me.with_value(|me| me.account);
    let why = Memo::new(move |_| ctx.page.with(|page| page.why.clone()));
    let request = Memo::new(move |_| {
        board.with(|board| {
            let request = board.request.clone().filter(|request| Some(request.revision) == revision.get())?;
            let is_awaited = board.reviewers.iter().any(|one| one.awaited && one.person.id == Some(me));
            let due = board.due.as_ref().filter(|_| is_awaited).map(|due| format!(" · due {}", due.words));
            (!request.html.is_empty() || !request.sections.is_empty() || due.is_some()).then_some((request, is_awaited, due))
        })
    });
    let card = move |(RequestNote { by, html, sections, minutes, .. }, is_awaited, due): (RequestNote, bool, Option<String>)| {
        let asks = format!("{} {}", by.name, if is_awaited { "asks you" } else { "asks" });
        let link = |(index, (heading, anchor)): (usize, (String, String))| {
            view! { {(index > 0).then_some(", ")} <a href=format!("#{anchor}")>{heading}</a> }
        };
        let sections = (!sections.is_empty()).then(|| {
            let links = sections.into_iter().enumerate().map(link).collect_view();
            view! { <p class="small muted">"For you: " {links} {format!(" · {} min", minutes.max(1))}</p> }
        });
        view! {
            <section class="request-note" aria-label="Request">
                <Avatar person=by/>
                <div>
                    <p class="small"><strong>{asks}</strong> <span class="muted">{due}</span></p>
                    <div class="request-text" inner_html=html></div>
                    {sections}
                </div>
            </section>
        }
        .into_any()
    };
    view! {
        {move || request.get().map(card)}
        <Show when=move || !why.with(String::is_empty)>
            <section class="request-note" aria-label="Why"><div><p class="small"><strong>"Why"</strong></p><p class="why">{why}</p></div></section>
        </Show>
    }
    .into_any()
}
