//! A team's settings in four sections. Everyone can see them, and admins can change them.

mod access;
mod checklists;
mod general;
mod group;
mod labels;
mod life;
mod merging;
mod pictures;
mod template_editor;
mod templates;

use api::integrations::ListConnections;
use api::labels::{CountLabels, ListLabels};
use api::practices::ListQuestions;
use api::teams::GetTeam;
use api::templates::ListTeamTemplates;
use leptos::prelude::*;
use leptos_meta::Title;
use leptos_router::hooks::use_location;
use model::error::{AppError, Result};
use model::integration::Connections;
use model::team::Team;
use serde::{Deserialize, Serialize};

use self::group::{GroupData, is_admin};
pub use self::template_editor::TemplateRoute;
use crate::backend;
use crate::components::{Prompt, ResourceView, SettingsFrame, SettingsSection, is_hydrating, page_resource, reveal_first};
use crate::pages::frame::{TeamFrame, TeamTab};
use crate::pages::integrations::integrations;
use crate::pages::links;
use crate::pages::params::text_param;

/// What a section shows beside the team itself.
#[derive(Clone, Serialize, Deserialize)]
enum Section {
    General(Box<general::General>),
    Reviews(templates::Templates, labels::Labels),
    /// The restricted designs that the admin cannot read.
    Access(Vec<i32>),
    Integrations {
        list: Connections,
        is_sample: bool,
    },
}

#[component]
pub fn TeamSettings() -> impl IntoView {
    let (slug, section) = (text_param("team"), text_param("section"));
    // `page` counts the changes that affect every group, such as archiving.
    let (page, hash) = (Prompt::default(), use_location().hash);
    let from = page_resource(move || (slug.get(), section.get(), page.changes()), |(slug, section, _)| load(slug, section));
    let render = move |(team, section): (Team, Section)| {
        let current = match &section {
            Section::General(_) => "General",
            Section::Reviews(..) => "Reviews",
            Section::Access(_) => "Access",
            Section::Integrations { .. } => "Integrations",
        };
        // The router looks for the anchor before the groups have arrived. On a page from the server, the browser has found it.
        let is_followed = !is_hydrating() && untrack(|| page.changes()) == 0;
        Effect::new(move || {
            let group: String = hash.get_untracked().chars().filter(|each| each.is_ascii_lowercase() || *each == '-').collect();
            if is_followed && !group.is_empty() {
                reveal_first(format!(".setting-group[id='{group}']"));
            }
        });
        let (shown, title) = (team.clone(), format!("{current} settings of {}", team.name));
        // A closure, so that the controls of one section or team are never reused for another.
        let groups = move || untrack(|| (view! { <Title text=title.clone()/> }, groups(&shown, section.clone(), page)));
        frame(&team, current, groups.into_any())
    };
    view! { <TeamFrame tab=TeamTab::Settings><ResourceView from render/></TeamFrame> }
}

async fn load(slug: String, section: String) -> Result<(Team, Section)> {
    let team = backend::call(GetTeam { team: slug }).await?;
    let slug = || team.slug.clone();
    let section = match section.as_str() {
        "general" => Section::General(Box::new(general::load(&team).await?)),
        "reviews" => Section::Reviews(load_templates(slug()).await?, load_labels(slug()).await?),
        "access" => Section::Access(access::load_hidden(&team).await?),
        "integrations" => {
            let sample = backend::call(api::accounts::GetMe {}).await?.and_then(|me| me.sample);
            let is_sample = sample.is_some_and(|sample| sample.team == team.slug);
            Section::Integrations { list: backend::call(ListConnections { team: slug() }).await?, is_sample }
        }
        _ => return Err(AppError::NotFound("There are no such settings.".into())),
    };
    Ok((team, section))
}

async fn load_templates(team: String) -> Result<templates::Templates> {
    Ok((backend::call(ListTeamTemplates { team: team.clone() }).await?, backend::call(ListQuestions { team }).await?))
}

async fn load_labels(team: String) -> Result<labels::Labels> {
    Ok((backend::call(ListLabels { team: team.clone() }).await?, backend::call(CountLabels { team }).await?))
}

fn groups(team: &Team, section: Section, page: Prompt) -> AnyView {
    match section {
        Section::General(general) => general::groups(team, *general, page),
        Section::Reviews(templates, labels) => {
            let (templates, labels) = (GroupData::new(team, templates, load_templates), GroupData::new(team, labels, load_labels));
            let policy = merging::team_policy(team);
            (merging::group(team, policy), templates::group(templates), checklists::group(templates), labels::group(labels, policy))
                .into_any()
        }
        Section::Access(hidden) => access::groups(team, hidden),
        Section::Integrations { list, is_sample } => integrations(team.slug.clone(), list, is_sample),
    }
}

fn frame(team: &Team, current: &'static str, groups: AnyView) -> AnyView {
    let all = [
        ("general", "General", "Name, prefix, time zone, import"),
        ("reviews", "Reviews", "Merging, templates, labels"),
        ("access", "Access", "Readers, guests, offline copies"),
        ("integrations", "Integrations", "Chat, code hosts, webhooks"),
    ];
    let offered = all.into_iter().filter(|(section, ..)| is_admin(team) || *section != "integrations");
    let section = |(section, name, about)| SettingsSection { href: links::team_settings(&team.slug, section), name, about };
    let sections: Vec<_> = offered.map(section).collect();
    let note = (!is_admin(team)).then(|| view! { <p class="small muted">"Only the admins of an active team can change its settings."</p> });
    view! { <SettingsFrame label="Team settings" sections current>{note} {groups}</SettingsFrame> }.into_any()
}
