//! The menu with all that the user may do besides the filled button.

use api::proposals::HoldProposal;
use leptos::prelude::*;
use model::next_step::MainAction;
use model::proposal::ProposalState;
use model::proposal::landing::send_label;
use model::role::Permission;

use super::main_button::FinishButton;
use super::modes::{ModeLink, use_modes};
use super::text_menu::{TextItems, has_text_menu};
use crate::components::{Call, CallForm, Icon, ShareItem, Toasts};
use crate::pages::links;
use crate::pages::writing::proposal::context::ProposalPageContext;
use crate::pages::writing::proposal::dialogs::Dialogs;

#[component]
pub fn ActionItems() -> impl IntoView {
    let (ctx, dialogs) = (expect_context::<ProposalPageContext>(), expect_context::<Dialogs>());
    let (hold, modes, toasts) = (Call::<HoldProposal>::new(), use_modes(), expect_context::<Toasts>());
    Effect::new(move |_| match hold.value().get() {
        Some(Ok(())) => ctx.refresh(),
        // The menu has closed by now.
        Some(Err(error)) => toasts.show(error.to_string()),
        None => {}
    });
    let main = Memo::new(move |_| ctx.main_action());
    let may_change = move || ctx.margin.user.is_editor.get() && ctx.page.with(|page| page.state.is_open() && !page.is_paused());
    let in_review = move || ctx.page.with(|page| page.state == ProposalState::InReview && !page.is_paused());
    let is_other = move |action| main.get() != Some(action);
    let is_held = move || ctx.page.with(|page| page.held_by.is_some());
    let (design, number) = ctx.page.with_untracked(|page| (page.design_number, page.number));
    let export = move |as_imported| ctx.team.with_value(|team| links::export_live(team, design, number, as_imported));
    let mode = |ModeLink { name, icon, url, is_usual, .. }| view! { <a class:phone-only=is_usual href=url data-noscroll=""><Icon name=icon/>{name}</a> };
    view! {
        {move || modes.get().into_iter().filter(|mode| !mode.is_current).map(mode).collect_view()}
        <ShareItem/>
        <Show when=move || may_change() && is_other(MainAction::Send)>
            <button type="button" on:click=move |_| dialogs.sending.set(true)><Icon name="send"/>{move || ctx.with_visit(send_label)}</button>
        </Show>
        <Show when=move || ctx.margin.user.may_discuss.get() && in_review() && is_other(MainAction::Finish)>
            <FinishButton class="to-review" label="Review…".to_owned() in_menu=true/>
        </Show>
        <Show when=move || may_change() && in_review() && is_other(MainAction::Merge)>
            <button type="button" on:click=move |_| dialogs.merging.set(true)><Icon name="git-merge"/>"Merge"</button>
        </Show>
        <Show when=move || may_change() && in_review()>
            <CallForm to=hold>
                <input type="hidden" name="proposal" value=ctx.margin.proposal.to_string()/>
                <input type="hidden" name="held" value=move || (!is_held()).to_string()/>
                <button>
                    <Icon name=Signal::derive(move || if is_held() { "lock-open" } else { "lock" })/>
                    {move || if is_held() { "Release the text" } else { "Hold the text" }}
                </button>
            </CallForm>
        </Show>
        <Show when=move || ctx.margin.user.may_discuss.get()>
            <button type="button" class="to-present" on:click=move |_| dialogs.presenting.set(true)><Icon name="monitor"/>"Present"</button>
        </Show>
        <Show when=move || !ctx.page.with(has_text_menu)><TextItems/> <hr/></Show>
        <Show when=move || ctx.is_design.get()>
            <button type="button" on:click=move |_| dialogs.details.set(true)><Icon name="info"/>"Details"</button>
        </Show>
        <Show when=move || ctx.page.with(|page| page.is_design() && page.may(Permission::Write))>
            <button type="button" on:click=move |_| dialogs.renaming.set(true)><Icon name="pencil"/>"Rename"</button>
        </Show>
        <button type="button" class="to-guide"><Icon name="list-checks"/>"Show the guide"</button>
        <button type="button" on:click=move |_| drop(window().print())><Icon name="file-text"/>"Print or save as PDF"</button>
        <a href=export(false) rel="external" download=""><Icon name="download"/>"Export as Markdown"</a>
        {ctx.page.with_untracked(|page| page.imported).then(|| view! {
            <a href=export(true) rel="external" download=""><Icon name="download"/>"Export as imported"</a>
        })}
        <EndingItems/>
    }
    .into_any()
}

#[component]
fn EndingItems() -> impl IntoView {
    let (ctx, dialogs) = (expect_context::<ProposalPageContext>(), expect_context::<Dialogs>());
    let is_open = move || ctx.page.with(|page| page.state.is_open());
    view! {
        <Show when=move || is_open() && ctx.margin.user.is_editor.get()>
            <button type="button" class="danger" on:click=move |_| dialogs.closing.set(true)>
                <Icon name="x"/>{move || if ctx.is_design.get() { "End…" } else { "Close…" }}
            </button>
        </Show>
        <Show when=move || is_open() && ctx.is_design.get() && ctx.margin.user.is_admin.get()>
            <button type="button" class="danger" on:click=move |_| dialogs.deleting.set(true)><Icon name="circle-x"/>"Delete draft…"</button>
        </Show>
    }
    .into_any()
}
