//! The details of a design that is not merged yet, and its notices. They are fetched after the page, which is its first proposal's.

use api::designs::{ArchiveDesign, GetDesign, ListBacklinks};
use api::proposals::GetOutline;
use api::standing::GetStanding;
use leptos::prelude::*;
use model::decision::Decisions;
use model::design::{Backlink, DesignPage};
use model::error::Result;
use model::page::Page;
use model::revision::ComparisonSide;
use model::role::Permission;

use super::backlinks::Backlinks;
use super::correct_dialog::{CorrectDialog, may_correct};
use super::decision::DecisionCard;
use super::decision::end::end_view;
use super::delete_dialog::DeleteDialog;
use super::dependents::Dependents;
use super::details::{PANEL_ID, panel};
use super::fields::FieldPanels;
use super::pull_requests::pull_request_list;
use super::side::origin_facts;
use super::steps::Steps;
use super::{notes, readers};
use crate::backend;
use crate::components::{Call, CallError, CallForm, ErrorView, Icon, Refetchable, Skeleton, WatchButton, focus_first, focus_id};
use crate::live::{PageHint, on_hint};
use crate::pages::links;
use crate::pages::signing_in::auth::on_success;

#[derive(Clone, PartialEq)]
struct Facts {
    design: DesignPage,
    /// `None` until the panel is open, because the notices need only the design.
    more: Option<MoreFacts>,
}

#[derive(Clone, PartialEq)]
struct MoreFacts {
    /// The sections that can be given an owner.
    headings: Vec<String>,
    backlinks: Page<Backlink>,
    /// Who rejected or deferred the design.
    decisions: Decisions,
}

async fn load(team: String, number: i32, is_open: bool) -> Result<Option<Facts>> {
    let design = backend::call(GetDesign { team: team.clone(), number }).await?;
    let Some(proposal) = design.proposals.first().map(|first| first.id).filter(|_| is_open) else {
        return Ok(Some(Facts { design, more: None }));
    };
    let outline = backend::call(GetOutline { proposal, from: None, to: ComparisonSide::Live }).await?;
    let headings = outline.into_iter().filter(|entry| entry.level > 0).map(|entry| entry.heading).collect();
    let backlinks = backend::call(ListBacklinks { team: team.clone(), number, after: None }).await?;
    let decisions = backend::call(GetStanding { team, number }).await?;
    Ok(Some(Facts { design, more: Some(MoreFacts { headings, backlinks, decisions }) }))
}

#[component]
pub fn DraftDetails(team: String, number: i32, open: RwSignal<bool>, deleting: RwSignal<bool>, changed: Callback<()>) -> impl IntoView {
    let team = StoredValue::new(team);
    let facts = Refetchable::new(None, move || load(team.get_value(), number, open.get_untracked() || deleting.get_untracked()));
    Effect::new(move |was_open: Option<bool>| {
        let is_open = open.get();
        if is_open || was_open.is_none() {
            facts.refetch();
        }
        if is_open {
            focus_id(PANEL_ID.to_owned());
        } else if was_open == Some(true) {
            focus_first("[popovertarget=proposal-menu]");
        }
        is_open
    });
    on_hint(move |hint| {
        if matches!(hint, PageHint::Inbox | PageHint::All) && !open.get_untracked() && !deleting.get_untracked() {
            facts.refetch();
        }
    });
    let changed = Callback::new(move |()| {
        facts.refetch();
        changed.run(());
    });
    let dialogs = [RwSignal::default(), deleting];
    facts.refetch_when(deleting);
    let around = move || facts.get().map(|facts| notices_and_dialogs(team.get_value(), facts, dialogs, changed));
    let content = move || match facts.get() {
        Some(Facts { design, more: Some(more) }) => sections(team.get_value(), design, more, dialogs, changed),
        _ => facts.error().map_or_else(|| view! { <Skeleton/> }.into_any(), |error| view! { <ErrorView error/> }.into_any()),
    };
    let close = move || open.set(false);
    let button = view! { <button type="button" class="button quiet square" aria-label="Close details" on:click=move |_| close()><Icon name="x"/></button> };
    view! { {around} {panel(open.into(), close, button.into_any(), content.into_any())} }.into_any()
}

fn notices_and_dialogs(
    team: String,
    Facts { design, more }: Facts,
    [correcting, deleting]: [RwSignal<bool>; 2],
    changed: Callback<()>,
) -> AnyView {
    let (number, steps) = (design.number, Steps::all().offered(&design));
    let requests = design.asking.iter().map(|asker| readers::request(&team, number, asker.clone(), changed)).collect_view();
    // The page itself says that the design is archived.
    let notes = notes(&team, &DesignPage { archived: false, ..design.clone() }, &[]);
    let end = end_view(&team, number, &design.standing, "", steps.reinstate);
    let end = end.map(|end| view! { <section class="decision-card" aria-label="End">{end}</section> });
    let state = steps.dialogs(&team, &design, design.version, &[], &[], changed);
    let correct = may_correct(&design).then(|| view! { <CorrectDialog open=correcting team=team.clone() number/> });
    let dependents = more.map(|more| Dependents::of(&team, &design, &more.backlinks));
    let delete = dependents
        .filter(|_| may_delete(&design))
        .map(|dependents| view! { <DeleteDialog open=deleting team number title=design.title dependents/> });
    view! { {requests} {end} {notes} {state} {correct} {delete} }.into_any()
}

fn sections(team: String, design: DesignPage, more: MoreFacts, dialogs: [RwSignal<bool>; 2], changed: Callback<()>) -> AnyView {
    let MoreFacts { headings, backlinks, decisions } = more;
    let (number, history) = (design.number, links::history(&team, design.number));
    let watch = design.proposals.first().filter(|first| first.state.is_open()).map(|first| first.id);
    let (origin, pull_requests) = (design.origin.as_ref().map(origin_facts), pull_request_list(&design.pull_requests));
    let actions = actions(team.clone(), &design, dialogs, changed);
    let decision = view! { <DecisionCard team=team.clone() number decisions changed moved=false/> }.into_any();
    view! {
        {decision}
        <section class="facts-list" aria-label="This design">
            <div class="small muted">{origin}</div>
            <div class="line">
                {watch.map(|proposal| view! { <WatchButton proposal/> })}
                <a class="button compact" href=history><Icon name="history"/>"Activity"</a>
            </div>
        </section>
        {pull_requests}
        <Backlinks team=team.clone() number first=backlinks/>
        <FieldPanels team design headings changed/>
        {actions}
    }
    .into_any()
}

fn actions(team: String, design: &DesignPage, [correcting, deleting]: [RwSignal<bool>; 2], changed: Callback<()>) -> AnyView {
    let (number, archived, archive) = (design.number, design.archived, Call::<ArchiveDesign>::new());
    on_success(archive.value().into(), move |()| changed.run(()));
    let opener = |class: &'static str, label: &'static str, open: RwSignal<bool>| {
        view! { <button type="button" class=class on:click=move |_| open.set(true)>{label}</button> }
    };
    let correct = may_correct(design).then(|| opener("button compact", "Correct the import…", correcting));
    let delete = may_delete(design).then(|| opener("button compact danger", "Delete…", deleting));
    let form = design.role.may(Permission::Administer).then(|| {
        view! {
            <CallForm to=archive>
                <input type="hidden" name="team" value=team/>
                <input type="hidden" name="number" value=number.to_string()/>
                <input type="hidden" name="archived" value=(!archived).to_string()/>
                <button class="button compact">{if archived { "Unarchive" } else { "Archive" }}</button>
            </CallForm>
        }
    });
    view! { <div class="line">{correct} {form} {delete}</div> <CallError of=archive.value()/> }.into_any()
}

fn may_delete(design: &DesignPage) -> bool {
    design.role.may(Permission::Administer) && !design.decided
}
