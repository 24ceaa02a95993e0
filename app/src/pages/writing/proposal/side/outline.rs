//! The outline of the text on the screen.

use std::time::Duration;

use api::proposals::GetOutline;
use leptos::ev::MouseEvent;
use leptos::prelude::*;
use model::diff::DiffMode;
use model::outline::OutlineEntry;
use model::outline::share::is_long;
use model::outline::share::{Share, folded_at_first, listed_sections};
use model::proposal::view::{PageView, Reading};
use model::review::RequestNote;
use model::revision::ComparisonSide;
use model::section::Heading;

use super::marks::{count_threads, use_marks};
use crate::backend;
use crate::components::{Outline, OutlineState, ReadingAt, Refetchable};
use crate::pages::writing::proposal::board::use_board;
use crate::pages::writing::proposal::context::ProposalPageContext;

/// A longer outline shows this many sections before and after those around the current one.
const STRETCH: usize = 100;
/// How long a pause in typing must be, for each section, before the outline is fetched again.
const PAUSE_PER_SECTION: Duration = Duration::from_millis(4);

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

/// Returns the anchors of the sections that the user was asked to read.
pub(in crate::pages::writing::proposal) fn use_asked() -> Memo<Vec<String>> {
    let board = use_board();
    Memo::new(move |_| {
        let anchors = |request: &RequestNote| request.sections.iter().map(|(_, anchor)| anchor.clone()).collect();
        board.with(|board| board.as_ref()?.request.as_ref().map(anchors)).unwrap_or_default()
    })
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
    let headings = Memo::new(move |_| sections.with(|sections| to_headings(sections, stretch.get().start == 0)));
    let counts = Memo::new(move |_| {
        outline.with(|outline| count_threads(listed_sections(outline), &ctx.margin)).get(stretch.get()).unwrap_or_default().to_vec()
    });
    let current_anchor = Memo::new(move |_| outline.with(|outline| listed_sections(outline).get(current.get())?.anchor.clone()));
    let asked = use_asked();
    let (marks, on_tick) = use_marks(outline, sections, counts);
    // Only a rendered text has the link's target.
    let on_choose = Callback::new(move |(index, event): (usize, MouseEvent)| {
        close.run(());
        let is_rendered = ctx.view.get_untracked().reading().is_some_and(|reading| reading.view == DiffMode::Rendered);
        if let Some(section) = sections.with_untracked(|sections| sections.get(index).cloned()).filter(|_| !is_rendered) {
            event.prevent_default();
            ctx.margin.position.show_heading(section.from, section.anchor.unwrap_or_default());
        }
    });
    let folds = OutlineState::default();
    let folded_at_first = Memo::new(move |_| outline.with(|outline| folded_at_first(outline, &asked.get())));
    let label = move || {
        if ctx.is_later_round() {
            return String::new();
        }
        let has_ticks = outline.with(|outline| ticks_sections(&ctx, outline));
        let asked = if has_ticks { asked.get() } else { Vec::new() };
        outline.with(|outline| Share::of(outline, &asked).describe(has_ticks))
    };
    view! {
        <p class="side-label">{label}</p>
        <div class="outline-list">{move || view! { <Outline headings=headings.get() current=current_anchor folds folded_at_first marks on_tick on_choose/> }}</div>
    }
    .into_any()
}

/// Returns whether the user ticks sections as viewed, which a reviewer does during their first review of a long text.
pub(in crate::pages::writing::proposal) fn ticks_sections(ctx: &ProposalPageContext, outline: &[OutlineEntry]) -> bool {
    let is_first_review = ctx.margin.user.is_reviewer.get() && ctx.page.with(|page| page.last_reviewed.is_none());
    is_first_review && ctx.margin.user.may_discuss.get() && ctx.view.get().reading().is_some() && is_long(outline)
}

/// The bar has the title. A row for the text under the title is called "Top", and a title that is the only heading gets none.
fn to_headings(sections: &[OutlineEntry], is_start: bool) -> Vec<Heading> {
    let mut headings: Vec<Heading> = sections.iter().map(to_heading).collect();
    let is_title = |first: &Heading, rest: &[Heading]| is_start && first.level == 1 && rest.iter().all(|other| other.level > 1);
    match headings.split_first_mut() {
        Some((first, [])) if is_title(first, &[]) => return Vec::new(),
        Some((first, rest)) if is_title(first, rest) => (first.text, first.level) = ("Top".into(), rest[0].level),
        _ => {}
    }
    headings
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
