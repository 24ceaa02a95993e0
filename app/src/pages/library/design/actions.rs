//! The actions on a whole design.

use api::designs::ArchiveDesign;
use leptos::prelude::*;
use model::design::DesignPage;
use model::pull_request::PullRequestState;
use model::role::Permission;

use super::correct_dialog::{CorrectDialog, may_correct};
use super::dependents::Dependents;
use super::move_dialog::MoveDialog;
use super::propose_dialog::{ProposeDialog, Proposing};
use super::steps::Steps;
use crate::components::{Call, CallError, CallForm, Icon, Menu, ShareItem};
use crate::pages::links;

/// The buttons at the end of the bar.
#[component]
pub(super) fn DesignActions(
    team: String,
    design: DesignPage,
    dependents: Dependents,
    proposing: Proposing,
    steps: Steps,
    renaming: RwSignal<bool>,
    changed: Callback<()>,
) -> impl IntoView {
    let correcting = may_correct(&design).then(|| RwSignal::new(false));
    let has_open_pull = design.pull_requests.iter().any(|pull| pull.state == PullRequestState::Open);
    let archive_label = if has_open_pull { "Archive, and hold its pull requests" } else { "Archive" };
    let DesignPage { number, life: lifecycle, archived, role, imported, .. } = design;
    let archive = Call::<ArchiveDesign>::new();
    Effect::new(move |_| {
        if matches!(archive.value().get(), Some(Ok(()))) {
            changed.run(());
        }
    });
    let may_propose = proposing.allowed.get_untracked();
    let may_rename = role.may(Permission::Write) && !archived;
    let may_manage = role.may(Permission::Administer) && lifecycle.moved_to.is_none();
    let (may_move, changing_team) = (may_manage && !archived, RwSignal::new(false));
    let export = export_links(&team, number, imported);
    let lifecycle_items = [
        ("pencil", "Rename", may_rename.then_some(renaming)),
        ("type", "Correct the summary…", steps.correct),
        ("check", "Mark as implemented…", steps.mark_built),
        ("circle", "Mark as not implemented…", steps.unmark_built),
        ("clock", "Set re-check date…", steps.set_recheck),
        ("history", "Correct the import…", correcting),
        ("circle-x", "End…", steps.end),
        ("archive-restore", "Reinstate…", steps.reinstate),
    ];
    let lifecycle_items = lifecycle_items.into_iter().filter_map(|(icon, label, open)| Some(opener(icon, label, open?))).collect_view();
    let (slug, details) = (team.clone(), links::design_details(&team, number));
    let manage = may_manage.then(|| {
        view! {
            <CallForm to=archive>
                <input type="hidden" name="team" value=slug/>
                <input type="hidden" name="number" value=number.to_string()/>
                <input type="hidden" name="archived" value=(!archived).to_string()/>
                <button><Icon name="archive"/>{if archived { "Unarchive" } else { archive_label }}</button>
            </CallForm>
            {may_move.then(|| opener("arrow-right", "Move to another team…", changing_team))}
        }
    });
    view! {
        <div class="acts">
            {may_propose.then(|| view! {
                <button type="button" class="button primary" on:click=move |_| proposing.start(None)>"Propose a change"</button>
            })}
        </div>
        <Menu id="design-menu" label="More about this design">
            <ShareItem/>
            <a href=details data-noscroll=""><Icon name="info"/>"Details"</a>
            <button type="button" class="to-guide"><Icon name="list-checks"/>"Show the guide"</button>
            <button type="button" on:click=move |_| drop(window().print())><Icon name="file-text"/>"Print or save as PDF"</button>
            {export}{lifecycle_items}{manage}
        </Menu>
        <CallError of=archive.value()/>
        {may_propose.then(|| view! { <ProposeDialog proposing team=team.clone() number/> })}
        {correcting.map(|open| view! { <CorrectDialog open team=team.clone() number/> })}
        {may_move.then(|| view! { <MoveDialog open=changing_team team number dependents/> })}
    }
    .into_any()
}

/// Renders a menu item that opens a dialog.
fn opener(icon: &'static str, label: &'static str, open: RwSignal<bool>) -> AnyView {
    view! { <button type="button" on:click=move |_| open.set(true)><Icon name=icon/>{label}</button> }.into_any()
}

/// Renders the export links. An imported design can also be exported in its original format.
fn export_links(team: &str, number: i32, imported: bool) -> AnyView {
    view! {
        <a href=links::export_accepted(team, number, false) rel="external" download="">
            <Icon name="download"/>"Export as Markdown"
        </a>
        <a href=links::export_zip(team, Some(number)) rel="external" download="">
            <Icon name="download"/>"Export with pictures"
        </a>
        {imported.then(|| view! {
            <a href=links::export_accepted(team, number, true) rel="external" download="">
                <Icon name="download"/>"Export as imported"
            </a>
        })}
    }
    .into_any()
}
