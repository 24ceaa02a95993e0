//! The notices above a proposal's text.

use crate::components::Avatar;
use leptos::prelude::*;
use model::design::DesignState;
use model::invisible::spell_out;
use model::next_step::Byline;
use model::proposal::view::Reading;
use model::proposal::{ClosedAs, ProposalPage, ProposalState};

use super::conflict_notice::ConflictNotice;
use super::context::ProposalPageContext;
use super::moved_edits::MovedEdits;
use crate::components::{Notice, Tone};
use crate::editor;
use crate::pages::links;

const ARCHIVED: &str = "The design is archived and read-only.";

#[component]
pub(super) fn Notices() -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let why = Memo::new(move |_| ctx.page.with(|page| if page.left_out.is_some() { String::new() } else { spell_out(&page.why) }));
    view! {
        <div class="notices">
            <BylineView/>
            <LookRequest/>
            <StateNotices/>
            <MovedEdits/>
            <Show when=move || ctx.margin.conflicts.get() != 0><ConflictNotice/></Show>
            <Show when=move || !why.with(String::is_empty)>
                <section class="request-note" aria-label="Why"><div><p class="small"><strong>"Why"</strong></p><p class="why">{why}</p></div></section>
            </Show>
        </div>
    }
    .into_any()
}

/// Names the authors, the verdicts and who is awaited.
#[component]
fn BylineView() -> impl IntoView {
    let page = expect_context::<ProposalPageContext>().page;
    let byline = Memo::new(move |_| page.with(|page| page.byline.clone()));
    move || {
        let Byline { facts, waiting, .. } = byline.get();
        let (facts, is_said) = (spell_out(&facts.join(" · ")), !facts.is_empty());
        let waiting = waiting.map(|waiting| view! { {is_said.then_some(" · ")} <strong>{spell_out(&waiting)}</strong> });
        (is_said || waiting.is_some()).then(|| view! { <p class="byline small muted">{facts} {waiting}</p> })
    }
}

/// Tells somebody who was asked to take a look who asked. It stays for the visit, so that their first edit moves no text.
#[component]
fn LookRequest() -> impl IntoView {
    let page = expect_context::<ProposalPageContext>().page;
    page.with_untracked(|page| page.look_from.clone().filter(|_| !page.asked && !page.is_paused())).map(|by| {
        let asks = format!("{} asks you to take a look", spell_out(&by.name));
        view! { <section class="request-note" aria-label="Request"><Avatar person=by/><p class="small"><strong>{asks}</strong></p></section> }
    })
}

/// Announces that there is a newer revision than the one shown. It floats, so that it is seen from anywhere in the text.
/// It comes first in the page and has a key, so that a keyboard reaches it although it takes no focus.
#[component]
pub(super) fn NewerRevisionNotice() -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let newer = Memo::new(move |_| {
        let (shown, newest) = (ctx.view.get().reading()?.revision()?, ctx.newest_revision());
        (newest > shown).then(|| (shown, newest, ctx.url(&ctx.page.with(Reading::for_review).path())))
    });
    let go_on_in_list = move |_| {
        ctx.arrange_rail(true);
        editor::focus_in_place("threads");
    };
    let notice = move |(shown, newest, link): (i32, i32, String)| {
        let label = format!("Go to revision {newest}");
        view! {
            <Notice tone=Tone::Accent>
                "You are looking at revision " {shown} ". "
                <a href=link data-noscroll="" data-key="u" aria-keyshortcuts="U" data-command=label on:click=go_on_in_list>
                    "Go to revision " {newest}
                </a>
                " " <kbd><span class="aside">"with the key "</span>"U"</kbd>
            </Notice>
        }
    };
    view! { <div class="newer-revision" role="status">{move || newer.get().map(notice)}</div> }.into_any()
}

/// Explains why the text is read-only, and links to the result of a merge.
#[component]
fn StateNotices() -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    move || {
        ctx.page.with(|page| {
            let merged = page.merged_version.map(|version| {
                let link = ctx.team.with_value(|team| links::decision(team, page.design_number, version));
                let design = ctx.team.with_value(|team| links::design(team, page.design_number));
                let merged =
                    if page.first_version == Some(version) { "Merged. ".to_owned() } else { format!("Merged as amendment v{version}. ") };
                view! {
                    <Notice tone=Tone::Success>
                        {merged} <a href=link>"Read the decision"</a> " · " <a href=design>"Read the accepted text"</a>
                    </Notice>
                }
            });
            let sentences = status_messages(page).into_iter().map(|sentence| view! { <Notice>{sentence}</Notice> });
            let credit = page.credit.as_deref().map(|credit| view! { <p class="small muted">{spell_out(credit)}</p> }.into_any());
            view! { {credit} {merged} {closed_notice(page)} {sentences.collect_view()} }
        })
    }
}

/// The reason has a line of its own, because it is somebody's words.
fn closed_notice(page: &ProposalPage) -> Option<AnyView> {
    (page.state == ProposalState::Closed).then(|| {
        let how = page.closed_as.map_or("Closed", ClosedAs::label);
        let reason = page.close_reason.as_deref().filter(|reason| !reason.is_empty());
        let closed = reason.map_or_else(|| format!("{how}."), |reason| format!("{how}: {reason}"));
        let next = if page.archived { ARCHIVED } else { "It can be reopened." };
        view! { <Notice><p>{closed}</p><p class="small muted">{next}</p></Notice> }.into_any()
    })
}

fn status_messages(page: &ProposalPage) -> Vec<String> {
    let mut sentences = Vec::new();
    if page.archived && page.state != ProposalState::Closed {
        sentences.push(ARCHIVED.into());
    }
    if let Some(ended) = page.retired.filter(|_| !page.is_design()).map(DesignState::as_str) {
        let paused = if page.is_paused() { ", so this proposal is paused. An admin can reinstate the design" } else { "" };
        sentences.push(format!("The design is {ended}{paused}."));
    }
    if let Some(holder) = page.held_by.as_ref().filter(|_| page.state == ProposalState::InReview) {
        sentences.push(format!("{} put the text on hold. No one can edit until it is released or merged.", holder.name));
    }
    if page.state.is_open() && page.base < page.version {
        sentences.push(format!("Amendment v{} was merged. Its changes are being added to this proposal.", page.version));
    }
    sentences
}
