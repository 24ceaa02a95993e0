//! The frame of a team's pages: its name, "New design" and the tabs.

use leptos::prelude::*;
use leptos_meta::Title;
use model::account::Membership;
use model::role::Permission;
use model::team_life::TeamState;

use super::Session;
use crate::components::{Badge, Icon, Tone};
use crate::pages::library::new_design::{NewDesign, NewDesignDialog};
use crate::pages::links;
use crate::pages::params::text_param;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TeamTab {
    Designs,
    Decisions,
    Map,
    People,
    Settings,
}

impl TeamTab {
    const ALL: [Self; 5] = [Self::Designs, Self::Decisions, Self::Map, Self::People, Self::Settings];

    fn name(self) -> &'static str {
        match self {
            Self::Designs => "Designs",
            Self::Decisions => "Decisions",
            Self::Map => "Map",
            Self::People => "People",
            Self::Settings => "Settings",
        }
    }

    fn link(self, team: &str) -> String {
        match self {
            Self::Designs => links::designs(team),
            Self::Decisions => links::decisions(team),
            Self::Map => links::map(team),
            Self::People => links::people(team),
            Self::Settings => links::team_settings(team, "general"),
        }
    }
}

/// Stands outside of whatever a page loads, so that the heading stays while the tab changes. Provides [`NewDesign`].
#[component]
pub fn TeamFrame(tab: TeamTab, #[prop(optional)] class: &'static str, children: Children) -> impl IntoView {
    let (session, slug, dialog) = (expect_context::<Session>(), text_param("team"), NewDesign::default());
    provide_context(dialog);
    // An `ArcRwSignal` for the same reason as `TurnCount`.
    let title = ArcRwSignal::new(tab.name().to_owned());
    let shown_title = title.clone();
    let head = move || {
        let (slug, title) = (slug.get(), title.clone());
        Suspend::new(async move {
            let Some(team) = session.membership(&slug).await else {
                return view! { <header class="head">{menu_button()} <h1>{tab.name()}</h1></header> }.into_any();
            };
            title.set(format!("{} in {}", tab.name(), team.name));
            (heading(&team, dialog), tabs(&team, tab)).into_any()
        })
    };
    view! {
        <Title text=move || shown_title.get()/>
        <main class=format!("page framed team-page {class}")>
            <Transition>{head}</Transition>
            {children()}
        </main>
        <NewDesignDialog dialog/>
    }
    .into_any()
}

/// On a phone the heading takes the place of the top bar.
fn menu_button() -> AnyView {
    view! { <button type="button" class="button quiet square to-navigation" popovertarget="navigation" aria-label="Menu"><Icon name="menu"/></button> }
        .into_any()
}

fn heading(team: &Membership, dialog: NewDesign) -> AnyView {
    let notice = match team.state {
        TeamState::Active if team.is_member => None,
        TeamState::Active => Some((Tone::Plain, "You are visiting this open team")),
        TeamState::Archived => Some((Tone::Warning, "Archived and read-only")),
        TeamState::Deleted => Some((Tone::Warning, "Deleted")),
    };
    let new_design = team.role.may(Permission::Write).then(|| {
        let (href, open) = (links::new_design(&team.slug), dialog.on_click(team.slug.clone(), false));
        view! { <a class="button primary" href=href on:click=open aria-label="New design"><Icon name="plus"/><span>"New" <span class="roomy">" design"</span></span></a> }
    });
    let name = team.name.clone();
    view! {
        <header class="head">
            {menu_button()}
            <h1>{name}</h1>
            {notice.map(|(tone, text)| view! { <Badge tone text/> })}
            {new_design}
        </header>
    }
    .into_any()
}

fn tabs(team: &Membership, current: TeamTab) -> AnyView {
    let offered = TeamTab::ALL.into_iter().filter(|tab| team.is_member || !matches!(tab, TeamTab::People | TeamTab::Settings));
    let link = |tab: TeamTab| {
        let href = tab.link(&team.slug);
        view! { <a href=href aria-current=(tab == current).then_some("page")>{tab.name()}</a> }
    };
    let links = offered.map(link).collect_view();
    // Firefox makes every scrollable element a tab stop.
    view! { <nav class="tabs" aria-label="Team" tabindex="-1">{links}</nav> }.into_any()
}
