//! The sticky bar: the proposal and its status, which text is shown and how, and what to do next.

mod actions;
mod changes_switch;
mod main_button;
mod modes;
mod text_menu;
mod title;

use leptos::prelude::*;
use model::proposal::FIRST_PROPOSAL;
use model::proposal::view::PageView;
use model::role::Permission;

pub(crate) use self::actions::ActionItems;
pub(crate) use self::changes_switch::ChangesSwitch;
use self::main_button::MainButton;
use self::modes::ModeSegments;
pub(crate) use self::text_menu::TextItems;
use self::text_menu::{TextMenu, has_text_menu};
use self::title::PageTitle;
use super::context::ProposalPageContext;
use super::part::{LazyPart, PagePart};
use crate::components::{Badge, Icon, Menu, ShareButton, SharePopover, StageBadge, StatusLine, Tone, focus_first};
use crate::pages::frame::DrawerButtons;
use crate::pages::links;

#[component]
pub(super) fn ReviewBar() -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let label =
        if ctx.page.with_untracked(|page| page.number == FIRST_PROPOSAL) { "More about this design" } else { "More about this proposal" };
    view! {
        <header class="review-bar" data-restricted=move || ctx.page.with(|page| page.restricted)>
            <DrawerButtons outline="Outline and status"/>
            <Breadcrumbs/>
            <PageTitle/>
            <Status/>
            <Show when=move || ctx.page.with(has_text_menu)><TextMenu/></Show>
            <div class="switch-place"><LazyPart part=PagePart::ChangesSwitch/></div>
            <div class="bar-state">
                <Show when=move || ctx.save_state.with(Option::is_some)><StatusLine saving=ctx.save_state.into()/></Show>
                <div class="presence" node_ref=ctx.presence></div>
            </div>
            // `app/editor/src/features/meeting` renders the readers and a meeting's buttons into it.
            <div class="audience"></div>
            <ModeSegments/>
            <Show when=move || matches!(ctx.view.get(), PageView::Edit | PageView::Read(_))><ThreadsButton/></Show>
            <ShareButton team=ctx.team.get_value()/>
            <MainButton/>
            <Menu id="proposal-menu" label><LazyPart part=PagePart::ActionItems/></Menu>
        </header>
        <Share/>
    }
    .into_any()
}

#[component]
fn Share() -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let (number, proposal) = ctx.page.with_untracked(|page| (page.design_number, Some(page.number)));
    let (may_ask, look) = ctx.page.with_untracked(|page| (page.may(Permission::Discuss), page.asked_to_look.then_some(page.id)));
    view! { <SharePopover team=ctx.team.get_value() number proposal may_ask look/> }
}

#[component]
fn Breadcrumbs() -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let design = ctx.page.with_untracked(|page| page.design_number);
    let (team, prefix) = ctx.membership().map_or_default(|membership| (membership.name, membership.prefix));
    let (list, link) = ctx.team.with_value(|team| (links::designs(team), links::design(team, design)));
    let name = format!("{}-{design}", prefix.as_deref().unwrap_or("D"));
    let design = move || {
        if ctx.is_design.get() {
            view! { <span>{name.clone()}</span> }.into_any()
        } else {
            view! { <a href=link.clone() title=move || ctx.page.with(|page| page.design_title.clone())>{name.clone()}</a> }.into_any()
        }
    };
    view! {
        <nav class="crumbs" aria-label="Breadcrumb">
            <a href=list>{team}</a>
            {design}
        </nav>
    }
    .into_any()
}

/// The status, which opens the checks.
#[component]
fn Status() -> impl IntoView {
    let page = expect_context::<ProposalPageContext>().page;
    let stage = Memo::new(move |_| page.with(model::proposal::ProposalPage::stage));
    let badge = move || view! { <StageBadge stage=stage.get()/> };
    view! {
        <button type="button" class="bar-status" popovertarget="checks" title="Status and reviewers" data-command="Status and reviewers">
            {badge}
        </button>
        <Show when=move || page.with(|page| page.restricted)><Badge tone=Tone::Warning text="Restricted"/></Show>
    }
    .into_any()
}

/// Opens the rail where it is a drawer, and says what the drawer hides.
#[component]
fn ThreadsButton() -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let margin = ctx.margin;
    let decided = move || {
        let count = Some(ctx.decided_before.get()).filter(|count| *count > 0 && ctx.newest_revision() == 0)?;
        Some(view! { <span class="decided-count"><Icon name="history"/>{count}<span>" decided before"</span></span> })
    };
    let open =
        move || margin.threads.with(|all| all.iter().filter(|thread| thread.resolved.is_none()).count()) + margin.conflicts.get() as usize;
    let toggle = move |_| {
        margin.shape.drawer_open.update(|open| *open = !*open);
        if margin.shape.drawer_open.get_untracked() {
            focus_first(".rail-head .drawer-only");
        }
    };
    view! {
        <button
            type="button"
            class="button quiet drawer-only to-threads"
            aria-controls="threads"
            aria-expanded=move || margin.shape.drawer_open.get().to_string()
            data-command="Comments"
            on:click=toggle
        >
            <Icon name="message-square"/>
            <span class="aside">"Comments "</span>
            {move || Some(open()).filter(|open| *open > 0).map(|open| view! { <span class="open-count">{open}</span> })}
            {move || margin.due().map(|due| view! { <span class="due-count">{due}</span> })}
            {decided}
        </button>
    }
    .into_any()
}
