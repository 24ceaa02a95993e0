//! What a reviewer should know before giving a verdict. Nothing here stops it.

use crate::pages::writing::proposal::side::ticks_sections;
use leptos::prelude::*;
use model::outline::OutlineEntry;
use model::outline::share::listed_sections;
use model::proposal::view::Reading;

use crate::components::{Icon, Notice, Refetchable, Tone};
use crate::pages::writing::proposal::board::use_board;
use crate::pages::writing::proposal::context::ProposalPageContext;

/// Says when an approval would not count, or would cover more than the screen shows.
#[component]
pub(super) fn VerdictWarnings(revision: i32) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let message = Memo::new(move |_| {
        ctx.page.with(|page| {
            if page.wrote {
                Some("You have written in this text, so your approval does not count. Other reviews do.")
            } else if page.newest_revision() != Some(revision) {
                Some("This is an older revision. Approving it would not count for the newest.")
            } else if page.is_outdated() && !page.ready {
                Some("The accepted text has changed since this revision was sent. The authors have to send a new one for approval.")
            } else {
                page.edited.then_some("The text has changed since. Your review is about this revision only.")
            }
        })
    });
    let has_gap = move || ctx.on_screen.get().is_some_and(|reading| ctx.page.with(|page| reading.skips_changes(page)));
    let whole = move || ctx.url(&ctx.page.with(Reading::for_review).path());
    view! {
        {move || message.get().map(|message| view! { <Notice tone=Tone::Warning>{message}</Notice> })}
        <Show when=has_gap>
            <Notice tone=Tone::Warning>"This comparison leaves out changes that you have not reviewed. " <a href=whole>"Show them all"</a></Notice>
        </Show>
    }
    .into_any()
}

/// Counts the sections that the reviewer was asked to read and has not ticked.
#[component]
pub(super) fn UnviewedSections(outline: Refetchable<Vec<OutlineEntry>>) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let board = use_board();
    let unviewed = Memo::new(move |_| {
        let is_compared = ctx.on_screen.get().filter(|_| outline.with(|outline| ticks_sections(&ctx, outline)))?.from.is_some();
        let asked = board
            .with(|board| Some(board.as_ref()?.reviewers.iter().find(|one| one.person.id == Some(ctx.account()))?.sections.clone()))?;
        let is_due = |entry: &&OutlineEntry| asked.contains(&entry.path) && !entry.viewed && (entry.change.is_some() || !is_compared);
        outline.with(|outline| {
            let mut due = listed_sections(outline).iter().filter(is_due);
            Some((due.next()?.anchor.clone().unwrap_or_default(), 1 + due.count()))
        })
    });
    move || {
        unviewed.get().map(|(first, count)| {
            let subject = if count == 1 { "1 section for you is".to_owned() } else { format!("{count} sections for you are") };
            view! { <p class="unviewed"><Icon name="eye-off"/><span>{subject} " not ticked as viewed"</span> <a href=format!("#{first}")>"Show"</a></p> }
        })
    }
}
