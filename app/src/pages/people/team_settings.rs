//! Team settings, with one page per section. Everyone can see them, and admins can change them.

mod access;
mod archive;
mod checklists;
mod devices;
mod general;
mod labels;
mod merging;
mod pictures;
mod template_editor;
mod templates;
mod time_zone;

use api::archives::SetPrefix;
use api::labels::ListLabels;
use api::readers::ListHiddenDesigns;
use api::teams::{AllowGuests, GetTeam, SetDeviceCopies, SetPolicy, SetTeamOpen};
use api::time_zones::{GetTimeZone, ListTimeZones, SetTimeZone};
use leptos::prelude::*;
use leptos_meta::Title;
use model::label::Label;
use model::role::Permission;
use model::team::Team;

use self::access::{GuestSettings, HiddenDesigns, OpenTeamSettings};
use self::archive::ArchiveSections;
use self::devices::OfflineCopySettings;
pub use self::general::GeneralSettings;
use self::labels::{LabelActions, LabelList};
use self::merging::TeamPolicySection;
pub use self::pictures::PictureSettings;
pub use self::template_editor::TemplateRoute;
pub use self::templates::TemplateSettings;
use self::time_zone::TimeZoneSection;
use crate::backend;
use crate::components::{Call, ResourceView, Tab, Tabs, page_resource};
use crate::pages::links;
use crate::pages::params::text_param;

/// The team's merge policy.
#[component]
pub fn MergingSettings() -> impl IntoView {
    let (slug, call) = (text_param("team"), Call::<SetPolicy>::new());
    let from = page_resource(move || (slug.get(), call.version().get()), |(slug, _)| backend::call(GetTeam { team: slug }));
    let render = move |team: Team| {
        settings_section(&team, |slug, is_admin| view! { <TeamPolicySection team=slug policy=team.policy is_admin call/> }.into_any())
    };
    settings_page("Merging", view! { <ResourceView page=true from render/> }.into_any())
}

/// The merge policies and owners of labels.
#[component]
pub fn LabelSettings() -> impl IntoView {
    let (slug, actions) = (text_param("team"), LabelActions::new());
    let from = page_resource(
        move || (slug.get(), actions.version()),
        |(slug, _)| async move { Ok((backend::call(GetTeam { team: slug.clone() }).await?, backend::call(ListLabels { team: slug }).await?)) },
    );
    let render = move |(team, labels): (Team, Vec<Label>)| {
        settings_section(&team, |team, is_admin| view! { <LabelList team labels is_admin actions/> }.into_any())
    };
    settings_page("Labels", view! { <ResourceView page=true from render/> }.into_any())
}

/// Whether devices may store offline copies.
#[component]
pub fn DeviceSettings() -> impl IntoView {
    let (slug, call) = (text_param("team"), Call::<SetDeviceCopies>::new());
    let from = page_resource(move || (slug.get(), call.version().get()), |(slug, _)| backend::call(GetTeam { team: slug }));
    let render = move |team: Team| {
        settings_section(&team, |slug, is_admin| {
            view! { <OfflineCopySettings team=slug allowed=team.device_copies is_admin call/> }.into_any()
        })
    };
    settings_page("Offline copies", view! { <ResourceView page=true from render/> }.into_any())
}

/// Who besides the members can read the team's designs.
#[component]
pub fn AccessSettings() -> impl IntoView {
    let (slug, open, guests) = (text_param("team"), Call::<SetTeamOpen>::new(), Call::<AllowGuests>::new());
    let from = page_resource(
        move || (slug.get(), open.version().get() + guests.version().get()),
        |(slug, _)| async move {
            let team = backend::call(GetTeam { team: slug.clone() }).await?;
            let hidden =
                if team.role.may(Permission::Administer) { backend::call(ListHiddenDesigns { team: slug }).await? } else { Vec::new() };
            Ok((team, hidden))
        },
    );
    let render = move |(team, numbers): (Team, Vec<i32>)| {
        settings_section(&team, |slug, is_admin| {
            view! {
                <OpenTeamSettings team=slug.clone() open=team.open is_admin call=open/>
                <GuestSettings team=slug.clone() allowed=team.guests is_admin call=guests/>
                {is_admin.then(|| view! { <HiddenDesigns team=slug numbers/> })}
            }
            .into_any()
        })
    };
    settings_page("Access", view! { <ResourceView page=true from render/> }.into_any())
}

/// The zone in which the team's days are counted.
#[component]
pub fn TimeZoneSettings() -> impl IntoView {
    let (slug, call) = (text_param("team"), Call::<SetTimeZone>::new());
    let from = page_resource(
        move || (slug.get(), call.version().get()),
        |(slug, _)| async move {
            let team = backend::call(GetTeam { team: slug.clone() }).await?;
            let zones = if team.role.may(Permission::Administer) { backend::call(ListTimeZones {}).await? } else { Vec::new() };
            Ok((team, backend::call(GetTimeZone { team: slug }).await?, zones))
        },
    );
    let render = move |(team, zone, zones): (Team, String, Vec<String>)| {
        settings_section(&team, |team, is_admin| view! { <TimeZoneSection team zone zones is_admin call/> }.into_any())
    };
    settings_page("Time zone", view! { <ResourceView page=true from render/> }.into_any())
}

/// Importing and exporting designs, and the letters before their numbers.
#[component]
pub fn ArchiveSettings() -> impl IntoView {
    let (slug, call) = (text_param("team"), Call::<SetPrefix>::new());
    let from = page_resource(
        move || (slug.get(), call.version().get()),
        |(slug, _)| async move {
            let teams = backend::call(api::accounts::GetMe {}).await?.map(|me| me.teams).unwrap_or_default();
            let prefix = teams.into_iter().find(|team| team.slug == slug).and_then(|team| team.prefix);
            Ok((backend::call(GetTeam { team: slug }).await?, prefix.unwrap_or_else(|| "D".into())))
        },
    );
    let render = move |(team, prefix): (Team, String)| {
        settings_section(&team, |team, is_admin| view! { <ArchiveSections team prefix is_admin call/> }.into_any())
    };
    settings_page("Archive", view! { <ResourceView page=true from render/> }.into_any())
}

pub(crate) fn settings_page(title: &'static str, content: AnyView) -> AnyView {
    view! {
        <Title text=title/>
        <main class="page narrow stack team-settings">{content}</main>
    }
    .into_any()
}

/// Renders a section below the shared heading and tabs. `content` gets the team's slug and whether the user is an admin.
pub(crate) fn settings_section(team: &Team, content: impl FnOnce(String, bool) -> AnyView) -> AnyView {
    let subjects = [
        ("general", "General"),
        ("merging", "Merging"),
        ("labels", "Labels"),
        ("templates", "Templates"),
        ("devices", "Devices"),
        ("access", "Access"),
        ("time-zone", "Time zone"),
        ("archive", "Archive"),
        ("pictures", "Pictures"),
    ];
    let is_admin = team.role.may(Permission::Administer);
    let mut tabs = Vec::from(subjects.map(|(subject, name)| (links::team_settings(&team.slug, subject), name)));
    tabs.extend(is_admin.then(|| (links::integrations(&team.slug), "Integrations")));
    view! {
        <header class="head"><h1>{format!("Settings for {}", team.name)}</h1></header>
        <Tabs label="Team settings">{tabs.into_iter().map(|(href, name)| view! { <Tab href>{name}</Tab> }).collect_view()}</Tabs>
        {content(team.slug.clone(), is_admin)}
    }
    .into_any()
}
