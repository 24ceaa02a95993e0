//! What the outline shows beside a section: whether it changed, is for the user or was viewed, and its open threads.

use api::reviews::SetSectionViewed;
use leptos::prelude::*;
use model::outline::OutlineEntry;
use model::thread::{Kind, PointState};

use super::outline::ticks_sections;
use crate::components::{MarginState, Refetchable, Toasts};
use crate::pages::writing::proposal::context::ProposalPageContext;
use crate::{backend, unconfirmed};

#[derive(Clone, Copy, Default, PartialEq)]
pub(super) struct OpenThreads {
    count: u32,
    blocks: bool,
}

impl OpenThreads {
    pub fn and(self, other: Self) -> Self {
        Self { count: self.count + other.count, blocks: self.blocks || other.blocks }
    }
}

/// Counts the open threads in each section.
pub(super) fn count_threads(sections: &[OutlineEntry], margin: &MarginState) -> Vec<OpenThreads> {
    let mut counts = vec![OpenThreads::default(); sections.len()];
    margin.threads.with(|all| {
        for thread in all.iter().filter(|thread| thread.point_state(margin.round.get()) != PointState::Settled) {
            if let Some(index) =
                margin.start_of(thread).and_then(|from| sections.partition_point(|entry| entry.from <= from).checked_sub(1))
            {
                counts[index].count += 1;
                counts[index].blocks |= thread.kind == Kind::Blocking;
            }
        }
    });
    counts
}

#[component]
pub(super) fn SectionMarks(
    section: Memo<Option<OutlineEntry>>,
    count: Memo<OpenThreads>,
    /// Whether the user was asked to read it.
    is_mine: Memo<bool>,
    is_current: Memo<bool>,
    outline: Refetchable<Vec<OutlineEntry>>,
) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let change = Memo::new(move |_| section.with(|section| section.as_ref()?.change));
    // In a comparison only the changed sections need a look.
    let has_tick =
        move || ticks_sections(&ctx) && (change.get().is_some() || ctx.view.get().reading().is_some_and(|reading| reading.from.is_none()));
    let threads = move || {
        let OpenThreads { count, blocks } = count.get();
        let spoken = if blocks { " open, blocking" } else { " open" };
        (count > 0).then(|| view! { <span class="open-count" class:blocks=blocks>{count} <span class="aside">{spoken}</span></span> })
    };
    view! {
        {move || change.get().map(|change| view! { <span class="changed-mark"><span class="aside">{change.label()}</span></span> })}
        {move || is_mine.get().then(|| view! { <span class="for-you">"For you"</span> })}
        {threads}
        <Show when=has_tick><ViewedTick section is_current outline/></Show>
    }
    .into_any()
}

/// The tick belongs to this wording of the section, so it goes when the section changes.
#[component]
fn ViewedTick(section: Memo<Option<OutlineEntry>>, is_current: Memo<bool>, outline: Refetchable<Vec<OutlineEntry>>) -> impl IntoView {
    let (proposal, toasts) = (expect_context::<MarginState>().proposal, expect_context::<Toasts>());
    let is_viewed = move || section.with(|section| section.as_ref().is_some_and(|section| section.viewed));
    let set = move |wording: &str, viewed: bool| {
        outline.update(|outline| outline.iter_mut().filter(|entry| entry.wording == wording).for_each(|entry| entry.viewed = viewed));
    };
    let on_their_way = RwSignal::new(0_u32);
    let toggle = move |_| {
        let Some(OutlineEntry { wording, viewed, heading, .. }) = section.get_untracked() else { return };
        outline.hold();
        set(&wording, !viewed);
        on_their_way.update(|count| *count += 1);
        unconfirmed::send(backend::call(SetSectionViewed { proposal, wording: wording.clone(), viewed: !viewed }), move |answer| {
            if let Err(error) = answer {
                set(&wording, viewed);
                toasts.show(format!("The tick for “{heading}” was not saved. {error}"));
            }
            on_their_way.try_update(|count| *count -= 1);
            outline.release();
        });
    };
    // A button, because a checkbox with the focus would take the page's single keys.
    view! {
        <button
            type="button"
            class="tick"
            role="checkbox"
            aria-checked=move || is_viewed().to_string()
            aria-busy=move || (on_their_way.get() != 0).then_some("true")
            aria-label=move || section.with(|section| section.as_ref().map(|section| format!("Viewed: {}", section.heading)))
            data-key=move || is_current.get().then_some("v")
            on:click=toggle
        ></button>
    }
    .into_any()
}
