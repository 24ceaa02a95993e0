//! What the outline shows beside a section: whether it changed, is for the user or was viewed, and its open threads.

use api::reviews::SetSectionViewed;
use leptos::prelude::*;
use model::diff::SectionChange;
use model::outline::OutlineEntry;
use model::outline::share::{is_asked, with_subsections};
use model::thread::{Kind, PointState};

use super::outline::{ticks_sections, use_asked};
use crate::components::{MarginState, Refetchable, SectionMarks, Tick, Toasts};
use crate::pages::writing::proposal::context::ProposalPageContext;
use crate::{backend, unconfirmed};

#[derive(Clone, Copy, Default, PartialEq)]
pub(super) struct OpenThreads {
    count: u32,
    blocks: bool,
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

/// Returns the outline's `marks` and `on_tick`. `counts` has an entry for each of `sections`.
pub(super) fn use_marks(
    outline: Refetchable<Vec<OutlineEntry>>,
    sections: Memo<Vec<OutlineEntry>>,
    counts: Memo<Vec<OpenThreads>>,
) -> (Callback<(usize, bool), SectionMarks>, Callback<usize>) {
    let (ctx, toasts, asked) = (expect_context::<ProposalPageContext>(), expect_context::<Toasts>(), use_asked());
    let on_their_way = RwSignal::new(Vec::new());
    let ticks = Memo::new(move |_| {
        (outline.with(|outline| ticks_sections(&ctx, outline)), ctx.view.get().reading().is_some_and(|reading| reading.from.is_none()))
    });
    let marks = move |(index, is_folded): (usize, bool)| {
        let (sections, counts, (has_ticks, is_plain)) = (sections.read(), counts.read(), ticks.get());
        let Some(section) = sections.get(index) else { return SectionMarks::default() };
        let mut open = counts.iter().skip(index).take(if is_folded { with_subsections(&sections, index).len() } else { 1 });
        let is_unconfirmed = on_their_way.read().contains(&section.wording);
        // In a comparison only the changed sections need a look.
        let has_tick = has_ticks && (is_plain || section.change.is_some());
        SectionMarks {
            change: section.change.map(SectionChange::label),
            is_mine: is_asked(section, &asked.read()),
            open_threads: open.clone().map(|open| open.count).sum(),
            is_blocked: open.any(|open| open.blocks),
            tick: has_tick.then(|| Tick { heading: section.heading.clone(), is_viewed: section.viewed, is_unconfirmed }),
        }
    };
    // A tick belongs to one wording of its section, so the tick goes when the section changes.
    let set = move |wording: &str, viewed: bool| {
        outline.update(|outline| outline.iter_mut().filter(|entry| entry.wording == wording).for_each(|entry| entry.viewed = viewed));
    };
    let toggle = move |index: usize| {
        let Some(OutlineEntry { wording, viewed, heading, .. }) = sections.with_untracked(|all| all.get(index).cloned()) else { return };
        outline.hold();
        set(&wording, !viewed);
        on_their_way.update(|all| all.push(wording.clone()));
        let call = backend::call(SetSectionViewed { proposal: ctx.margin.proposal, wording: wording.clone(), viewed: !viewed });
        unconfirmed::send(call, move |answer| {
            if let Err(error) = answer {
                set(&wording, viewed);
                toasts.show(format!("The tick for “{heading}” was not saved. {error}"));
            }
            on_their_way.try_update(|all| all.iter().position(|one| *one == wording).map(|at| all.remove(at)));
            outline.release();
        });
    };
    (Callback::new(marks), Callback::new(toggle))
}
