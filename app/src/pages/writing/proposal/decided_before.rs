//! "Decided before": the earlier designs that resemble an open proposal, at the bottom of the rail.

use api::search::ListRelatedDesigns;
use leptos::prelude::*;
use model::invisible::spell_out;
use model::retry::INDEX_POLL;
use model::search::{EarlierDecision, RelatedDesigns};
use time::Duration;

use super::context::ProposalPageContext;
use crate::backend;
use crate::components::{Icon, Refetchable, StageBadge};
use crate::pages::links;

/// Fetched after the page is shown, again whenever typing pauses or the title changes, and a few times while designs wait to be indexed.
fn use_related(ctx: &ProposalPageContext) -> Signal<RelatedDesigns> {
    let (page, proposal, paused) = (ctx.page, ctx.margin.proposal, ctx.margin.paused);
    let related = Refetchable::new(RelatedDesigns::default(), move || backend::call(ListRelatedDesigns { proposal }));
    let open_title = Memo::new(move |_| page.with(|page| page.state.is_open().then(|| page.design_title.clone())));
    Effect::new(move || {
        paused.track();
        if open_title.with(Option::is_some) {
            related.refetch();
        }
    });
    let is_behind = Memo::new(move |_| open_title.with(Option::is_some) && related.with(|related| related.incomplete.is_some()));
    let attempts = RwSignal::new(1);
    let poll = move || {
        attempts.update(|attempts| *attempts += 1);
        related.refetch();
    };
    Effect::new(move || {
        if !is_behind.get() {
            attempts.set(1);
        } else if INDEX_POLL.allows(attempts.get(), Duration::ZERO)
            && let Ok(timer) = set_timeout_with_handle(poll, INDEX_POLL.pause_after(attempts.get()).unsigned_abs())
        {
            on_cleanup(move || timer.clear());
        }
    });
    Signal::derive(move || if open_title.with(Option::is_some) { related.get() } else { RelatedDesigns::default() })
}

#[component]
pub(super) fn DecidedBefore() -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let (margin, summaries, related) = (ctx.margin, ctx.summaries, use_related(&ctx));
    let has_cards = move || {
        margin.threads.with(|all| !all.is_empty())
            || summaries.with(|all| !all.is_empty())
            || margin.composer.draft.with(Option::is_some)
            || margin.conflicts.get() != 0
    };
    let (is_hovered, has_focus, chosen) = (RwSignal::new(false), RwSignal::new(false), RwSignal::new(None::<bool>));
    let (rows, has_room, offers_search) = (RwSignal::new(Vec::new()), RwSignal::new(true), RwSignal::new(false));
    let is_incomplete = RwSignal::new(false);
    // Nothing changes under the pointer or the focus, or a click would open another design.
    Effect::new(move || {
        if !is_hovered.get() && !has_focus.get() {
            let RelatedDesigns { items, incomplete } = related.get();
            ctx.decided_before.set(items.len());
            is_incomplete.set(incomplete.is_some());
            has_room.set(!has_cards());
            let is_draft = ctx.page.with(|page| page.state.is_open() && page.newest_revision().is_none());
            offers_search.set(is_draft && items.is_empty());
            rows.set(items);
        }
    });
    let count = Memo::new(move |_| rows.with(Vec::len));
    let closest = move || rows.with(|rows| rows.first().map(|design: &EarlierDecision| spell_out(&design.title)));
    let is_open = Memo::new(move |_| chosen.get().unwrap_or_else(|| has_room.get()));
    view! {
        <Show when=move || is_incomplete.get()>
            <p class="still-indexing muted">
                <Icon name="history"/>
                "Earlier decisions may be missing here until all designs are indexed."
            </p>
        </Show>
        <Show when=move || count.get() != 0>
            <section
                class="decided-before"
                aria-label="Decided before"
                on:pointerenter=move |_| is_hovered.set(true)
                on:pointerleave=move |_| _ = is_hovered.try_set(false)
            >
                <button type="button" aria-expanded=move || is_open.get().to_string() on:click=move |_| chosen.set(Some(!is_open.get_untracked()))>
                    <Icon name="history"/>
                    "Decided before "
                    <span class="muted" hidden=move || is_open.get()>{count}</span>
                    <span class="muted closest" hidden=move || is_open.get() aria-hidden="true">{closest}</span>
                    <Icon name="chevron-down"/>
                </button>
                <ul
                    class="rows linked"
                    hidden=move || !is_open.get()
                    on:focusin=move |_| has_focus.set(true)
                    on:focusout=move |_| _ = has_focus.try_set(false)
                >
                    <For each=move || rows.get() key=row_key children=row/>
                </ul>
            </section>
        </Show>
        <Show when=move || offers_search.get()>{search_link(is_hovered, has_focus)}</Show>
    }
    .into_any()
}

/// A short draft in other words resembles nothing closely enough, so an empty list proves little.
fn search_link(is_hovered: RwSignal<bool>, has_focus: RwSignal<bool>) -> AnyView {
    let ProposalPageContext { team, page, .. } = expect_context();
    // Quotation marks would make the search require a phrase.
    let address = move || page.with(|page| links::search(&team.get_value(), &page.design_title.replace(['"', '“', '”'], "")));
    view! {
        <p class="search-similar muted">
            <Icon name="search"/>
            <a
                href=address
                target="_blank"
                rel="noopener"
                on:pointerenter=move |_| is_hovered.set(true)
                on:pointerleave=move |_| _ = is_hovered.try_set(false)
                on:focusin=move |_| has_focus.set(true)
                on:focusout=move |_| _ = has_focus.try_set(false)
            >
                "Search for similar designs"
                <span class="aside">" (opens in a new tab)"</span>
            </a>
        </p>
    }
    .into_any()
}

/// Leaves out the score, which changes with every word typed.
fn row_key(design: &EarlierDecision) -> String {
    let disagreed = design.standing.say_disagreed().unwrap_or_default();
    [design.link.as_str(), &design.title, &design.line, design.standing.stage().label(), &disagreed].join("\n")
}

fn row(EarlierDecision { number, title, standing, line, at, is_undated, link, .. }: EarlierDecision) -> AnyView {
    let (title, decision) = (spell_out(&title), spell_out(&line));
    let tooltip = format!("D-{number} {title}\n{decision}");
    view! {
        <li>
            <a class="open" href=link target="_blank" rel="noopener" title=tooltip>{title} <span class="aside">" (opens in a new tab)"</span></a>
            <StageBadge stage=standing.stage()/>
            <span class="year">{(!is_undated).then(|| at.year())}</span>
            <p>{decision}</p>
            {standing.say_disagreed().map(|who| view! { <p>{spell_out(&who)}</p> })}
        </li>
    }
    .into_any()
}
