//! The sticky bar: the proposal and its status, which text is shown and how, and what to do next.

mod actions;
mod changes_switch;
mod main_button;
mod modes;
mod text_menu;

use leptos::prelude::*;
use leptos_meta::Title;
use model::invisible::spell_out;
use model::proposal::ProposalPage;

pub(crate) use self::actions::ActionItems;
pub(crate) use self::changes_switch::ChangesSwitch;
use self::main_button::MainButton;
use self::modes::ModeSegments;
pub(crate) use self::text_menu::TextItems;
use self::text_menu::TextMenu;
use super::context::ProposalPageContext;
use super::part::{LazyPart, Part};
use super::view::PageView;
use crate::components::{Badge, Icon, Menu, StatusBadge, StatusLine, Tone, focus_first};
use crate::pages::frame::DrawerButtons;
use crate::pages::links;

#[component]
pub(super) fn ReviewBar() -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let page = ctx.page;
    let (design, number) = page.with_untracked(|page| (page.design_number, page.number));
    let title = move || page.with(|page| spell_out(&page.title));
    // An `ArcRwSignal`, because the server writes the title after rendering, when the thread's arena may belong to another request.
    let window_title = ArcRwSignal::new(untrack(title));
    let renamed = window_title.clone();
    Effect::new(move || renamed.set(title()));
    view! {
        <Title text=move || format!("{} · D-{design} P-{number}", window_title.get())/>
        <header class="review-bar">
            <DrawerButtons outline="Outline and status"/>
            <Breadcrumbs/>
            <h1 title=title>{title}</h1>
            <Status/>
            <TextMenu/>
            <div class="switch-place"><LazyPart part=Part::ChangesSwitch/></div>
            <div class="bar-state">
                <Show when=move || ctx.save_state.with(Option::is_some)><StatusLine saving=ctx.save_state.into()/></Show>
                <div class="presence" node_ref=ctx.presence></div>
            </div>
            // `app/editor/src/meeting` renders the readers and a meeting's buttons into it.
            <div class="audience"></div>
            <ModeSegments/>
            <Show when=move || matches!(ctx.view.get(), PageView::Edit | PageView::Read(_))><ThreadsButton/></Show>
            <MainButton/>
            <Menu id="proposal-menu" label="More about this proposal"><LazyPart part=Part::ActionItems/></Menu>
        </header>
    }
    .into_any()
}

#[component]
fn Breadcrumbs() -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let design = ctx.page.with_untracked(|page| page.design_number);
    let (team, prefix) = ctx.membership().map(|membership| (membership.name, membership.prefix)).unwrap_or_default();
    let (list, link) = ctx.team.with_value(|team| (links::designs(team), links::design(team, design)));
    view! {
        <nav class="crumbs" aria-label="Breadcrumb">
            <a href=list>{team}</a>
            <a href=link title=move || ctx.page.with(|page| page.design_title.clone())>{format!("{}-{design}", prefix.as_deref().unwrap_or("D"))}</a>
        </nav>
    }
    .into_any()
}

/// The status, which opens the checks.
#[component]
fn Status() -> impl IntoView {
    let page = expect_context::<ProposalPageContext>().page;
    let status = Memo::new(move |_| page.with(ProposalPage::status));
    view! {
        <button type="button" class="bar-status" popovertarget="checks" title="Status and reviewers" data-command="Status and reviewers">
            {move || view! { <StatusBadge status=status.get()/> }}
        </button>
        <Show when=move || page.with(|page| page.restricted)><Badge tone=Tone::Warning text="Restricted"/></Show>
    }
    .into_any()
}

/// Opens the rail where it is a drawer.
#[component]
fn ThreadsButton() -> impl IntoView {
    let margin = expect_context::<ProposalPageContext>().margin;
    let open =
        move || margin.threads.with(|all| all.iter().filter(|thread| thread.resolved.is_none()).count()) + margin.conflicts.get() as usize;
    let toggle = move |_| {
        margin.drawer_open.update(|open| *open = !*open);
        if margin.drawer_open.get_untracked() {
            focus_first(".rail-head .drawer-only");
        }
    };
    view! {
        <button
            type="button"
            class="button quiet drawer-only to-threads"
            aria-controls="threads"
            aria-expanded=move || margin.drawer_open.get().to_string()
            data-command="Comments"
            on:click=toggle
        >
            <Icon name="message-square"/>
            <span class="aside">"Comments "</span>
            {move || Some(open()).filter(|open| *open > 0)}
        </button>
    }
    .into_any()
}
