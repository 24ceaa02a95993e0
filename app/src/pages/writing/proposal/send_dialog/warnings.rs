//! What goes with the revision, and what is still missing. Nothing here stops the sending.

use api::proposals::RemoveLeftovers;
use leptos::prelude::*;
use model::diff::SectionChange;
use model::outline::OutlineEntry;
use model::request::SendAdvice;
use model::sentence::join_with_others;
use model::sentence::list_names;
use model::thread::{PointState, Thread};

use super::diagrams::BrokenDiagrams;
use crate::components::{Call, CallError, Icon, Refetchable, focus_id};
use crate::pages::writing::proposal::context::ProposalPageContext;
use crate::pages::writing::proposal::dialogs::Dialogs;

/// How many sections a sentence names.
const MAX_NAMED: usize = 3;

#[component]
pub(super) fn SendWarnings(
    outline: Refetchable<Vec<OutlineEntry>>,
    leftovers: Refetchable<Vec<String>>,
    advice: Memo<SendAdvice>,
    remove: Call<RemoveLeftovers>,
) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let (margin, open) = (ctx.margin, expect_context::<Dialogs>().sending);
    let changed = move || {
        let (names, _) = outline.with(|outline| name_sections(outline, |entry| entry.change.is_some()))?;
        Some(view! { <li><Icon name="pencil"/><span>"Changed: " {names}</span></li> })
    };
    let unanswered = move || {
        let is_unanswered = |thread: &&Thread| thread.point_state(margin.round.get()) == PointState::ToAnswer && !thread.is_agreed();
        let points: Vec<Thread> = margin.threads.with(|all| all.iter().filter(is_unanswered).cloned().collect());
        let first = points.first()?;
        let (text, action) = match (points.len(), first.started_by()) {
            (1, Some(by)) => (format!("{}’s comment has no answer", by.name), "Answer it"),
            (count, _) => (format!("{count} comments have no answer"), "Answer them"),
        };
        let link = format!("{}#thread-{}", ctx.url("write"), first.id);
        Some(
            view! { <li class="warning"><Icon name="triangle-alert"/><span>{text}</span> <a href=link on:click=move |_| open.set(false)>{action}</a></li> },
        )
    };
    let discussed = move || {
        let waiting = |thread: &&Thread| thread.waits_for_reply() && !thread.is_started_by_caller();
        let people: Vec<_> =
            margin.threads.with(|all| all.iter().filter(waiting).filter_map(|thread| thread.started_by().cloned()).collect());
        let comments = if people.len() == 1 { "1 comment waits".to_owned() } else { format!("{} comments wait", people.len()) };
        let text = format!("{comments} for a reply from {}", list_names(&people));
        (!people.is_empty()).then(|| view! { <li><Icon name="message-square"/><span>{text}</span></li> })
    };
    // Removing them is an edit, which only an author is offered.
    let unused = move || if margin.user.may_write.get() && !margin.user.must_choose.get() { advice.get().unused } else { Vec::new() };
    let unfinished = move |matches: &dyn Fn(&OutlineEntry) -> bool, one: &'static str, many: &'static str| {
        // What was unfinished in the last revision or the accepted text is not this change's business.
        let is_first = ctx.page.with(|page| page.base == 0 && page.newest_revision().is_none());
        let is_touched = |entry: &OutlineEntry| is_first || matches!(entry.change, Some(SectionChange::New | SectionChange::Changed));
        let (names, count) = outline
            .with(|outline| name_sections(outline, |entry| matches(entry) && is_touched(entry) && !unused().contains(&entry.heading)))?;
        Some(view! { <li class="warning"><Icon name="triangle-alert"/><span>{names} {if count == 1 { one } else { many }}</span></li> })
    };
    let empty = move || unfinished(&|entry| entry.is_empty, " is empty", " are empty");
    let left = move || {
        let anchors = leftovers.get();
        let is_left = |entry: &OutlineEntry| !entry.is_empty && entry.anchor.as_ref().is_some_and(|anchor| anchors.contains(anchor));
        unfinished(&is_left, " still has text from the template", " still have text from the template")
    };
    view! { <ul class="plain send-warnings">{changed} {unanswered} {discussed} {move || offer_removal(unused(), remove)} {empty} {left} <BrokenDiagrams advice/></ul> <CallError of=remove.value()/> }.into_any()
}

/// Names the sections that match, and counts them.
fn name_sections(outline: &[OutlineEntry], matches: impl Fn(&OutlineEntry) -> bool) -> Option<(String, usize)> {
    let names: Vec<String> = outline.iter().filter(|entry| entry.level > 0 && matches(entry)).map(|entry| entry.heading.clone()).collect();
    let count = names.len();
    (count > 0).then(|| (join_with_others(names.into_iter().take(MAX_NAMED).collect(), count.saturating_sub(MAX_NAMED)), count))
}

fn offer_removal(headings: Vec<String>, remove: Call<RemoveLeftovers>) -> Option<AnyView> {
    let (count, proposal) = (headings.len(), expect_context::<ProposalPageContext>().margin.proposal);
    let press = move |_| {
        remove.send(&RemoveLeftovers { proposal });
        focus_id("send-reviewers".into());
    };
    (count > 0).then(|| {
        view! {
            <li class="warning">
                <Icon name="triangle-alert"/>
                <span>"Empty, or still the template’s example: " {headings.join(" · ")}</span>
                <button type="button" class="button compact" disabled=move || remove.pending().get() on:click=press>
                    {if count == 1 { "Remove it" } else { "Remove them" }}
                </button>
            </li>
        }
        .into_any()
    })
}
