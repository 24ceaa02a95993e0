//! The timeline, newest first, in which two versions are selected for comparison.

use api::timelines::GetTimeline;
use leptos::prelude::*;
use leptos_router::components::Form;
use model::page::Page;
use model::revision::ComparisonSide;
use model::timeline::{TimelineEntry, TimelineKind};

use super::HistorySelection;
use super::item::TimelineItem;
use crate::backend;
use crate::components::{Icon, LiveList, Refetchable, ShowMore};
use crate::pages::writing::proposal::context::ProposalPageContext;

#[component]
pub(super) fn Timeline(page: Page<TimelineEntry>, selection: Memo<HistorySelection>) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let proposal = ctx.margin.proposal;
    let rows = LiveList::default();
    let pair = VersionPair::initial(&page, selection.get_untracked());
    rows.set_first_page("", page.clone(), is_same_entry);
    let first = Refetchable::new(page, move || backend::call(GetTimeline { proposal, after: None }));
    first.refetch_when(ctx.reviews_stale);
    Effect::watch(move || first.get(), move |page, _, _| rows.set_first_page("", page.clone(), is_same_entry), false);
    Effect::watch(
        move || selection.get(),
        move |selection, _, _| {
            if let HistorySelection::Diff(from, to, _) = *selection {
                pair.set(from, to);
            }
        },
        false,
    );
    let fetch = move |after: String| Box::pin(backend::call(GetTimeline { proposal, after: Some(after) })) as _;
    view! {
        <section class="timeline" aria-label="Timeline">
            <Form method="GET" action=ctx.url("history")>
                <div class="timeline-bar">
                    <h2>"Timeline"</h2>
                    <button class="button compact" name="view" value="rendered">"Compare"</button>
                    <a class="button quiet square compact" href=ctx.url("") aria-label="Back to the text" title="Back to the text"><Icon name="x"/></a>
                </div>
                <p class="timeline-columns muted small" aria-hidden="true"><span>"from"</span> <span>"to"</span></p>
                <ol class="timeline-lines">
                    <For each=move || rows.get() key=key let(entry)>
                        <TimelineItem entry pair selection/>
                    </For>
                </ol>
            </Form>
            <ShowMore pages=rows.pages fetch/>
        </section>
    }
    .into_any()
}

/// The two versions selected for comparison.
#[derive(Clone, Copy)]
pub(super) struct VersionPair {
    /// The old text.
    pub from: RwSignal<Option<ComparisonSide>>,
    /// The new text.
    pub to: RwSignal<Option<ComparisonSide>>,
}

impl VersionPair {
    /// Selects the comparison being shown, or else the newest change.
    fn initial(page: &Page<TimelineEntry>, selection: HistorySelection) -> Self {
        let newest = page.items.iter().find(|entry| entry.kind == TimelineKind::Now);
        let (from, to) = match selection {
            HistorySelection::Diff(from, to, _) => (Some(from), Some(to)),
            _ => (newest.and_then(|entry| entry.before), newest.and_then(|entry| entry.text)),
        };
        Self { from: RwSignal::new(from), to: RwSignal::new(to) }
    }

    fn set(self, from: ComparisonSide, to: ComparisonSide) {
        self.from.set(Some(from));
        self.to.set(Some(to));
    }
}

fn is_same_entry(a: &TimelineEntry, b: &TimelineEntry) -> bool {
    (a.kind == TimelineKind::Now && b.kind == TimelineKind::Now) || (a.kind == b.kind && a.at == b.at && a.what == b.what)
}

fn key(entry: &TimelineEntry) -> String {
    let TimelineEntry { kind, who, what, at, text, before, .. } = entry;
    let side = |side: &Option<ComparisonSide>| side.map_or_default(|side| side.to_string());
    let who: Vec<&str> = who.iter().map(|person| person.name.as_str()).collect();
    format!("{} {} {what} {} {} {}", *kind as u8, at.unix_timestamp_nanos(), side(text), side(before), who.join(","))
}
