//! The sticky bar: the design and its state, its versions, and what can be done with it.

use leptos::prelude::*;
use leptos_meta::Title;
use model::decision::Decisions;
use model::design::DesignPage;
use model::invisible::spell_out;
use model::proposal::{ProposalState, ProposalSummary};
use model::role::Permission;
use time::OffsetDateTime;

use super::actions::DesignActions;
use super::dependents::Dependents;
use super::propose_dialog::Proposing;
use super::steps::Steps;
use crate::components::{Badge, BarTitle, Icon, ShareButton, SharePopover, StageBadge, Timestamp, Tone};
use crate::pages::frame::{DesignName, DrawerButtons, TeamCrumb};
use crate::pages::links;

/// The decision's card lists the rest.
const MAX_AMENDMENTS: usize = 10;

#[component]
pub(super) fn DesignBar(
    team: String,
    design: DesignPage,
    /// The open proposals.
    open: Vec<ProposalSummary>,
    /// The menu of its texts.
    versions: AnyView,
    dependents: Dependents,
    proposing: Proposing,
    steps: Steps,
    changed: Callback<()>,
) -> impl IntoView {
    let (number, stage, title) = (design.number, design.standing.stage(), RwSignal::new(design.title.clone()));
    let window_title = format!("D-{number} {}", spell_out(&design.title));
    let (may_rename, renaming) = (Signal::stored(design.role.may(Permission::Write) && !design.archived), RwSignal::new(false));
    let on_renamed = Callback::new(move |renamed: String| {
        title.set(renamed);
        changed.run(());
    });
    let (restricted, may_ask) = (RwSignal::new(design.readers.is_some()), design.role.may(Permission::Discuss));
    let share = view! { <SharePopover team=team.clone() number proposal=None may_ask look=design.look restricted/> };
    view! {
        <Title text=window_title/>
        <header class="review-bar" data-restricted=restricted>
            <DrawerButtons outline="Outline and details"/>
            <nav class="crumbs" aria-label="Breadcrumb"><TeamCrumb slug=team.clone()/> <span><DesignName team=team.clone() number/></span></nav>
            <BarTitle team=team.clone() number title=Signal::from(title) may_rename renaming on_renamed/>
            <div class="design-state">
                <StageBadge stage/>
                {move || restricted.get().then(|| view! { <Badge tone=Tone::Warning text="Restricted"/> })}
            </div>
            {versions}
            <div class="bar-state">{open_changes(&team, &design, &open)}</div>
            <ShareButton team=team.clone()/>
            <DesignActions team design dependents proposing steps renaming changed/>
        </header>
        {share}
    }
    .into_any()
}

/// Lists the amendments and the first decision. Each keeps its number, because pull requests name that.
pub(super) fn version_menu(team: &str, number: i32, decisions: &Decisions) -> AnyView {
    let when = |at: OffsetDateTime| view! { <Timestamp at/> " · " }.into_any();
    let amendments = decisions.amendments.iter().take(MAX_AMENDMENTS).map(|one| (one.version, spell_out(&one.title), when(one.at)));
    let first = decisions.first.iter().map(|first| {
        let facts = decisions.imported.as_ref().filter(|_| first.imported);
        let date = facts.map_or_else(|| when(first.at), |facts| facts.short_date().map(|date| format!("{date} · ")).into_any());
        (first.version, "First decision".to_owned(), date)
    });
    let versions = amendments.chain(first);
    let item = |(version, name, date): (i32, String, AnyView)| {
        view! {
            <a class="amendment" href=links::decision(team, number, version)>
                <span class="cut">{name}</span>
                " "
                <span class="muted small">{date}{format!("v{version}")}</span>
            </a>
        }
    };
    view! {
        <button type="button" class="button quiet text-choice" popovertarget="version-menu">
            <span class="cut">"Latest"</span>
            <Icon name="chevron-down"/>
        </button>
        <div class="menu start" id="version-menu" popover="auto" role="group" aria-label="Amendments">
            <a href=links::design(team, number) aria-current="true">"Latest"</a>
            {versions.map(item).collect_view()}
            <hr/>
            <a href=links::history(team, number)><Icon name="history"/>"History"</a>
        </div>
    }
    .into_any()
}

/// Links to the open proposal, or to the list if there are several.
pub(super) fn open_changes(team: &str, design: &DesignPage, open: &[ProposalSummary]) -> AnyView {
    let number = design.number;
    let state = match open.iter().all(|proposal| proposal.state == ProposalState::InReview) {
        _ if design.standing.end.is_some() => "paused",
        true => "in review",
        false => "open",
    };
    let (link, label) = match open {
        [] => return ().into_any(),
        [only] => (links::proposal(team, number, only.number, ""), format!("1 proposal {state}")),
        _ => (links::design_details(team, number), format!("{} proposals {state}", open.len())),
    };
    view! { <a class="button quiet compact" href=link>{label}</a> }.into_any()
}
