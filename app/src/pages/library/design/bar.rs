//! The sticky bar: the design and its state, its versions, and what can be done with it.

use std::sync::Arc;

use leptos::prelude::*;
use leptos_meta::Title;
use model::decision::Decisions;
use model::design::DesignPage;
use model::invisible::spell_out;
use model::proposal::{ProposalState, ProposalSummary};
use model::role::Permission;
use time::OffsetDateTime;

use super::DesignContext;
use super::actions::DesignActions;
use super::dependents::Dependents;
use super::facts::Facts;
use crate::components::{Badge, BarTitle, Icon, ShareButton, SharePopover, StageBadge, Timestamp, Tone};
use crate::pages::frame::{DesignName, DrawerButtons, TeamCrumb};
use crate::pages::links;

/// The decision's card lists the rest.
const MAX_AMENDMENTS: usize = 10;

#[component]
pub(super) fn DesignBar(ctx: DesignContext) -> impl IntoView {
    let DesignContext { team, number, facts, backlinks, proposing, steps, changed, .. } = ctx;
    let (first, renaming) = (facts.get_untracked(), RwSignal::new(false));
    let (title, restricted) = (RwSignal::new(first.design.title.clone()), RwSignal::new(first.design.readers.is_some()));
    // Not in the page's arena, because the server writes the window's title after rendering.
    let window_title = ArcRwSignal::new(format!("D-{number} {}", spell_out(&first.design.title)));
    let next_title = window_title.clone();
    let follow = move |now: &Arc<Facts>| {
        title.set(now.design.title.clone());
        next_title.set(format!("D-{number} {}", spell_out(&now.design.title)));
        restricted.set(now.design.readers.is_some());
    };
    Effect::watch(move || facts.get(), move |now, _, _| follow(now), false);
    let may_write = |design: &DesignPage| design.role.may(Permission::Write) && !design.archived;
    let may_rename = Signal::derive(move || may_write(&facts.get().design));
    let on_renamed = Callback::new(move |renamed: String| {
        title.set(renamed);
        changed.run(());
    });
    let stage = facts.part(Facts::stands_as, |facts| view! { <StageBadge stage=facts.design.standing.stage()/> }.into_any());
    let versions = facts.part(Facts::stands_as, move |facts| version_menu(&ctx, &facts.decisions));
    let open = facts.part(Facts::eq, move |facts| open_changes(&team.get_value(), &facts.design, &facts.open_proposals()));
    let actions = facts.part(Facts::stands_as, move |Facts { design, .. }| {
        let (team, steps) = (team.get_value(), steps.offered(design));
        let dependents = backlinks.with_value(|backlinks| Dependents::of(&team, design, backlinks));
        view! { <DesignActions team design=design.clone() dependents proposing steps renaming changed/> }.into_any()
    });
    let (team, may_ask) = (team.get_value(), first.design.role.may(Permission::Discuss));
    let share = view! { <SharePopover team=team.clone() number proposal=None may_ask look=first.design.look restricted/> };
    view! {
        <Title text=move || window_title.get()/>
        <header class="review-bar" data-restricted=restricted>
            <DrawerButtons outline="Outline and details"/>
            <nav class="crumbs" aria-label="Breadcrumb"><TeamCrumb slug=team.clone()/> <span><DesignName team=team.clone() number/></span></nav>
            <BarTitle team=team.clone() number title=Signal::from(title) may_rename renaming on_renamed/>
            <div class="design-state">
                {stage}
                {move || restricted.get().then(|| view! { <Badge tone=Tone::Warning text="Restricted"/> })}
            </div>
            {versions}
            <div class="bar-state">{open}</div>
            <ShareButton team/>
            {actions}
        </header>
        {share}
    }
    .into_any()
}

/// Lists the amendments and the first decision. Each keeps its number, because pull requests name that.
fn version_menu(ctx: &DesignContext, decisions: &Decisions) -> AnyView {
    let (team, number, changed, is_outdated) = (&ctx.team.get_value(), ctx.number, ctx.changed, ctx.is_outdated.get_untracked());
    let show_latest = move |_| {
        if is_outdated {
            changed.run(());
        }
    };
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
            <span class="cut">{if is_outdated { "Earlier text" } else { "Latest" }}</span>
            <Icon name="chevron-down"/>
        </button>
        <div class="menu start" id="version-menu" popover="auto" role="group" aria-label="Amendments">
            <a href=links::design(team, number) aria-current=(!is_outdated).then_some("true") on:click=show_latest>"Latest"</a>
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
