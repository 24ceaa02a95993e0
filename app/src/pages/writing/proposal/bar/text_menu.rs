//! The menu that chooses the text, and what to compare it with.

use leptos::prelude::*;
use model::diff::DiffMode;
use model::proposal::ProposalPage;
use model::proposal::view::{PageView, Reading, preceding};
use model::revision::ComparisonSide::{self, Accepted, Live, Revision, Suggested};
use model::thread::Thread;

use super::changes_switch::use_changes;
use crate::components::Icon;
use crate::pages::writing::proposal::context::ProposalPageContext;
use crate::pages::writing::proposal::part::{LazyPart, PagePart};
use crate::pages::writing::proposal::view::text_name;

/// A new design has only one text until revision 1, so the menu's entries stand under ⋯.
pub(super) fn has_text_menu(page: &ProposalPage) -> bool {
    !page.is_design() || !page.revisions.is_empty()
}

#[component]
pub(super) fn TextMenu() -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let reading = use_reading();
    let name = move || match ctx.view.get() {
        PageView::Architecture => "Architecture".into(),
        PageView::History => "History".into(),
        _ => ctx.page.with(|page| text_name(reading.get().to, page)),
    };
    view! {
        <button type="button" class="button quiet text-choice" popovertarget="text-menu">
            <span class="aside">"Text: "</span>
            {name}
            <span class="phone-only">{move || reading.get().from.map(|_| ", with changes")}</span>
            <Icon name="chevron-down"/>
        </button>
        <div class="menu start" id="text-menu" popover="auto" role="group" aria-label="Text to show">
            <LazyPart part=PagePart::TextItems/>
        </div>
    }
    .into_any()
}

/// Returns what is read, which in the other views is the live text.
fn use_reading() -> Memo<Reading> {
    let view = expect_context::<ProposalPageContext>().view;
    Memo::new(move |_| view.get().reading().unwrap_or(Reading::plain(Live)))
}

#[component]
pub fn TextItems() -> impl IntoView {
    let (ctx, reading) = (expect_context::<ProposalPageContext>(), use_reading());
    let texts = Memo::new(move |_| list_texts(&ctx));
    // The changes stay on or off.
    let text = move |to: ComparisonSide| {
        let target =
            move || Reading { from: reading.get().from.and_then(|_| ctx.page.with(|page| preceding(to, page))), ..Reading::plain(to) };
        item(to, Signal::derive(target), Signal::derive(move || ctx.view.get().reading().is_some_and(|reading| reading.to == to)))
    };
    let compared = move |from: ComparisonSide| {
        let target = move || Reading { from: Some(from), ..reading.get() };
        item(from, Signal::derive(target), Signal::derive(move || reading.get().from == Some(from)))
    };
    let others = move || texts.get().into_iter().filter(|side| *side != reading.get().to).collect::<Vec<_>>();
    let architecture =
        move || ctx.url(&if reading.get().to == Live { "architecture".into() } else { format!("architecture?text={}", reading.get().to) });
    view! {
        <Show when=move || texts.with(Vec::len) != 1>
            <For each=move || texts.get() key=|side| side.to_string() children=text/>
            <hr/>
        </Show>
        <PhoneChanges/>
        <Show when=move || !others().is_empty()>
            <button type="button" popovertarget="compare-menu"><Icon name="git-pull-request"/>"Compare with…"</button>
            <div class="menu start" id="compare-menu" popover="auto" role="group" aria-label="Compare with">
                <For each=others key=|side| side.to_string() children=compared/>
            </div>
        </Show>
        <Show when=move || reading.get() != Reading::plain(Accepted)><SourceItem reading/></Show>
        <a href=architecture><Icon name="network"/>"Architecture"</a>
        <a href=ctx.url("history")><Icon name="history"/>"History"</a>
    }
    .into_any()
}

/// Returns the proposal's texts, newest first.
fn list_texts(ctx: &ProposalPageContext) -> Vec<ComparisonSide> {
    let is_open = |thread: &Thread| !thread.draft && thread.is_open_suggestion();
    let suggested = ctx.margin.threads.with(|all| all.iter().any(is_open)).then_some(Suggested);
    ctx.page.with(|page| {
        let revisions = page.revisions.iter().map(|revision| Revision(revision.number));
        [Live].into_iter().chain(suggested).chain(revisions).chain((page.base > 0).then_some(Accepted)).collect()
    })
}

fn item(side: ComparisonSide, target: Signal<Reading>, is_current: Signal<bool>) -> AnyView {
    let ctx = expect_context::<ProposalPageContext>();
    let hint = move || match side {
        Live if ctx.page.with(|page| page.state.is_open()) => Some("The text as it is now, with every edit"),
        Suggested => Some("As if all open suggestions were accepted"),
        Revision(number) if ctx.margin.newest_revision.get() == Some(number) => Some("As it was last sent for review"),
        _ => None,
    };
    view! {
        <a href=move || ctx.url(&target.get().path()) data-hint=hint aria-current=move || is_current.get().then_some("true") data-noscroll="">
            {move || ctx.page.with(|page| text_name(side, page))}
        </a>
    }
    .into_any()
}

/// A phone's bar has no room for the switch.
#[component]
fn PhoneChanges() -> impl IntoView {
    let (ctx, changes) = (expect_context::<ProposalPageContext>(), use_changes());
    move || {
        changes.get().map(|changes| {
            let label = if changes.is_on { "Hide changes" } else { "Show changes" };
            view! { <a class="phone-only" href=ctx.url(&changes.flipped()) data-noscroll=""><Icon name="eye"/>{label}</a> }
        })
    }
}

/// Shows the Markdown: in the editor in place of its preview, and otherwise as a comparison of lines.
#[component]
fn SourceItem(reading: Memo<Reading>) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let is_source = move || reading.get().view == DiffMode::Source;
    let flipped = move || {
        let (Reading { from, to, .. }, view) = (reading.get(), if is_source() { DiffMode::Rendered } else { DiffMode::Source });
        ctx.url(&ctx.page.with(|page| Reading::compared(from.unwrap_or(Accepted), to, view, page)).path())
    };
    let link =
        move || view! { <a href=flipped data-noscroll=""><Icon name="code"/>{move || if is_source() { "Rendered" } else { "Source" }}</a> };
    view! {
        <Show when=move || ctx.view.get() == PageView::Edit fallback=link>
            <button type="button" aria-pressed=move || ctx.shows_source.get().to_string() on:click=move |_| ctx.shows_source.update(|on| *on = !*on)>
                <Icon name="code"/>"Source"
            </button>
        </Show>
    }
    .into_any()
}
