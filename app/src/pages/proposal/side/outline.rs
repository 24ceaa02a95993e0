//! The outline of the text on the screen.

use std::time::Duration;

use api::proposals::GetOutline;
use leptos::ev::MouseEvent;
use leptos::prelude::*;
use model::diff::DiffMode;
use model::outline::{OutlineEntry, reading_minutes};
use model::revision::ComparisonSide;
use model::section::Heading;

use super::marks::{SectionMarks, count_threads};
use crate::backend;
use crate::components::{Outline, OutlineState, ReadingAt, Refetchable};
use crate::pages::proposal::context::ProposalPageContext;
use crate::pages::proposal::view::{PageView, Reading};

/// A longer outline shows this many sections before and after those around the current one.
const STRETCH: usize = 100;
/// How long a pause in typing must be, for each section, before the outline is fetched again.
const PAUSE_PER_SECTION: Duration = Duration::from_millis(4);
/// Where a chosen heading comes to stand, in px from the window's top.
const HEADING_TOP: i32 = 72;

/// Follows the text: on a switch, after typing, and when the live text is fetched again.
pub(super) fn use_outline(initial: Option<Vec<OutlineEntry>>) -> Refetchable<Vec<OutlineEntry>> {
    let ctx = expect_context::<ProposalPageContext>();
    let texts = Memo::new(move |before: Option<&(Option<ComparisonSide>, ComparisonSide)>| match ctx.view.get() {
        PageView::Read(Reading { from, to, .. }) => (from, to),
        PageView::Edit => (ctx.page.with(|page| page.newest_revision().map(ComparisonSide::Revision)), ComparisonSide::Live),
        _ => before.copied().unwrap_or((None, ComparisonSide::Live)),
    });
    let has_initial = initial.is_some();
    let outline = Refetchable::new(initial.unwrap_or_default(), move || {
        let (from, to) = texts.get_untracked();
        backend::call(GetOutline { proposal: ctx.margin.proposal, from, to })
    });
    Effect::new(move |before: Option<()>| {
        // Read and not only tracked, because a memo that was never read has no sources.
        texts.with(|_| ());
        if before.is_some() || !has_initial {
            outline.refetch();
        }
    });
    let after_pause = move || {
        let sections = u32::try_from(outline.with_untracked(Vec::len)).unwrap_or(u32::MAX);
        if let Ok(timer) = set_timeout_with_handle(move || outline.refetch(), PAUSE_PER_SECTION * sections) {
            on_cleanup(move || timer.clear());
        }
    };
    Effect::new(move |before: Option<()>| {
        ctx.margin.paused.track();
        if before.is_some() {
            after_pause();
        }
    });
    outline
}

/// Returns the sections that get a row. A title with no text of its own needs none.
pub(in crate::pages::proposal) fn listed_sections(outline: &[OutlineEntry]) -> &[OutlineEntry] {
    let headed = &outline[outline.iter().take_while(|entry| entry.level == 0).count()..];
    match headed {
        [title, rest @ ..] if !rest.is_empty() && rest.iter().all(|entry| entry.level > title.level) && has_no_text(title) => rest,
        _ => headed,
    }
}

fn has_no_text(entry: &OutlineEntry) -> bool {
    entry.words as usize <= entry.heading.split_whitespace().count()
}

#[component]
pub(super) fn SideOutline(outline: Refetchable<Vec<OutlineEntry>>, close: Callback<()>) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let current = Memo::new(move |_| outline.with(|outline| ctx.margin.reading_at.with(|at| find_section(listed_sections(outline), at))));
    let stretch = Memo::new(move |_| {
        let count = outline.with(|outline| listed_sections(outline).len());
        let first = (current.get() / STRETCH).saturating_sub(1) * STRETCH;
        let first = first.min(count.saturating_sub(3 * STRETCH));
        first..count.min(first + 3 * STRETCH)
    });
    let sections = Memo::new(move |_| outline.with(|outline| listed_sections(outline).get(stretch.get()).unwrap_or_default().to_vec()));
    let headings = Memo::new(move |_| sections.with(|sections| sections.iter().map(to_heading).collect::<Vec<_>>()));
    let counts = Memo::new(move |_| outline.with(|outline| count_threads(listed_sections(outline), &ctx.margin)));
    let current_anchor = Memo::new(move |_| outline.with(|outline| listed_sections(outline).get(current.get())?.anchor.clone()));
    let marks = Callback::new(move |index: usize| {
        let section = Memo::new(move |_| sections.with(|sections| sections.get(index).cloned()));
        let count = Memo::new(move |_| counts.with(|counts| counts.get(stretch.get().start + index).copied().unwrap_or_default()));
        let is_current = Signal::derive(move || current.get() == stretch.get().start + index);
        view! { <SectionMarks section count is_current outline/> }.into_any()
    });
    // Only a rendered text has the link's target.
    let on_choose = Callback::new(move |(index, event): (usize, MouseEvent)| {
        close.run(());
        let reading = ctx.view.get_untracked().reading();
        let is_rendered = reading.is_some_and(|reading| reading.view == DiffMode::Rendered);
        if let Some(from) = sections.with_untracked(|sections| Some(sections.get(index)?.from)).filter(|_| !is_rendered) {
            event.prevent_default();
            ctx.margin.position.show(reading.map_or(ComparisonSide::Live, |reading| reading.to), from, HEADING_TOP);
        }
    });
    let folds = OutlineState::default();
    view! {
        <p class="side-label">{move || outline.with(|outline| describe(outline, ticks_sections(&ctx)))}</p>
        <div class="outline-list">{move || view! { <Outline headings=headings.get() current=current_anchor folds marks on_choose/> }}</div>
    }
    .into_any()
}

/// Returns whether the user ticks sections as viewed, which reviewers do while they read.
pub(super) fn ticks_sections(ctx: &ProposalPageContext) -> bool {
    ctx.margin.is_reviewer.get() && ctx.margin.may_discuss.get() && ctx.view.get().reading().is_some()
}

fn to_heading(entry: &OutlineEntry) -> Heading {
    Heading { level: entry.level, text: entry.heading.clone(), anchor: entry.anchor.clone().unwrap_or_default() }
}

fn find_section(sections: &[OutlineEntry], at: &ReadingAt) -> usize {
    match at {
        ReadingAt::Heading(anchor) => sections.iter().position(|entry| entry.anchor.as_ref() == Some(anchor)).unwrap_or_default(),
        ReadingAt::Offset(offset) => sections.partition_point(|entry| entry.from <= *offset).saturating_sub(1),
    }
}

/// Returns "2 of 10 viewed · 14 min to read", "2 of 5 changed sections viewed" or "3 sections changed".
fn describe(outline: &[OutlineEntry], has_ticks: bool) -> String {
    let sections = listed_sections(outline);
    let changed: Vec<&OutlineEntry> = sections.iter().filter(|entry| entry.change.is_some()).collect();
    let (count, ending) = (changed.len(), if changed.len() == 1 { "" } else { "s" });
    match reading_minutes(outline.iter().map(|entry| entry.words).sum()) {
        _ if count > 0 && has_ticks => {
            format!("{} of {count} changed section{ending} viewed", changed.iter().filter(|entry| entry.viewed).count())
        }
        _ if count > 0 => format!("{count} section{ending} changed"),
        0 => String::new(),
        minutes if has_ticks && !sections.is_empty() => {
            format!("{} of {} viewed · {minutes} min to read", sections.iter().filter(|entry| entry.viewed).count(), sections.len())
        }
        minutes => format!("{minutes} min to read"),
    }
}
