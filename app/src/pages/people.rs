//! A team's people, in three sections: members, groups and rules.

mod groups;
pub mod hand_over;
mod invitations;
mod invite;
mod leavers;
mod member;
mod members;
mod rules;
pub mod settings;
pub mod team_settings;

use api::groups::ListGroups;
use api::rules::ListRules;
use api::teams::GetTeam;
use leptos::prelude::*;
use leptos_meta::Title;
use leptos_router::NavigateOptions;
use leptos_router::hooks::{use_location, use_navigate};
use model::error::{AppError, Result};
use model::group::Group;
use model::role::Permission;
use model::rule::TeamRules;
use model::team::Team;
use serde::{Deserialize, Serialize};

use super::frame::{TeamFrame, TeamTab};
use super::links;
use super::params::text_param;
use crate::backend;
use crate::components::{ResourceView, SettingsFrame, SettingsSection, page_resource};

/// A section's first data.
#[derive(Clone, Serialize, Deserialize)]
enum Section {
    Members(Box<members::Members>),
    Groups(Vec<Group>),
    Rules(TeamRules),
}

/// The sections share one route, because every route adds to the wasm that all pages load.
#[component]
pub fn People() -> impl IntoView {
    let (slug, section) = (text_param("team"), text_param("section"));
    follow_group_mention(slug, section);
    let from = page_resource(move || (slug.get(), section.get()), |(slug, section)| load(slug, section));
    let on_own_role = Callback::new(move |()| from.refetch());
    let render = move |(team, section): (Team, Section)| frame(team, section, on_own_role);
    view! { <TeamFrame tab=TeamTab::People><ResourceView from render/></TeamFrame> }
}

async fn load(slug: String, section: String) -> Result<(Team, Section)> {
    let team = backend::call(GetTeam { team: slug.clone() }).await?;
    let section = match section.as_str() {
        "" => Section::Members(Box::new(members::load(slug, team.role.may(Permission::Administer)).await?)),
        "groups" => Section::Groups(backend::call(ListGroups { team: slug }).await?),
        "rules" => Section::Rules(backend::call(ListRules { team: slug }).await?),
        _ => return Err(AppError::not_found("page")),
    };
    Ok((team, section))
}

fn frame(team: Team, section: Section, on_own_role: Callback<()>) -> AnyView {
    let is_admin = team.role.may(Permission::Administer);
    let mut sections = vec![
        SettingsSection { href: links::people(&team.slug), name: "Members", about: if is_admin { "Roles, invitations" } else { "Roles" } },
        SettingsSection { href: links::groups(&team.slug), name: "Groups", about: "For reviews and mentions" },
    ];
    sections.extend(is_admin.then(|| SettingsSection {
        href: links::rules(&team.slug),
        name: "Rules",
        about: "Roles from company sign-in",
    }));
    let team_name = team.name.clone();
    let (current, content) = match section {
        Section::Members(first) => ("Members", members::section(&team, *first, on_own_role)),
        Section::Groups(first) => ("Groups", groups::section(team.slug, first, is_admin)),
        Section::Rules(first) => ("Rules", rules::section(team.slug, first)),
    };
    let title = (current != "Members").then(|| view! { <Title text=format!("{current} in {team_name}")/> });
    view! { {title} <SettingsFrame label="People" sections current>{content}</SettingsFrame> }.into_any()
}

/// A group's mention links to `/people#group-ID`, in stored texts and in exports. Only the browser sees the anchor.
fn follow_group_mention(team: Memo<String>, section: Memo<String>) {
    let (hash, navigate) = (use_location().hash, use_navigate());
    Effect::new(move |_| {
        let hash = hash.get();
        let anchor = hash.trim_start_matches('#');
        if section.with(String::is_empty) && anchor.starts_with("group-") {
            let to = format!("{}#{anchor}", links::groups(&team.get_untracked()));
            navigate(&to, NavigateOptions { replace: true, ..NavigateOptions::default() });
        }
    });
}
