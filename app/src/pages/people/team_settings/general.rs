//! The section General: a team's name, its time zone, and the ways in and out for its designs.

use api::accounts::GetMe;
use api::archives::SetPrefix;
use api::pictures::PictureUsage;
use api::team_life::{GetTeamLife, RenameTeam};
use api::time_zones::{GetTimeZone, ListTimeZones, SetTimeZone};
use leptos::prelude::*;
use model::error::Result;
use model::team::Team;
use model::team_life::TeamLife;
use serde::{Deserialize, Serialize};

use super::group::{GroupData, hidden, is_admin};
use super::{life, pictures};
use crate::backend;
use crate::components::{
    Call, CallForm, Field, FormDialog, FormError, Prompt, SelectRow, SettingForm, SettingGroup, SettingRow, TextRow, field_errors,
};
use crate::pages::frame::Session;
use crate::pages::links;

#[derive(Clone, Serialize, Deserialize)]
pub(super) struct General {
    names: Names,
    zone: String,
    /// Empty, like `pictures`, for those who cannot change the team.
    zones: Vec<String>,
    pictures: Option<PictureUsage>,
    life: TeamLife,
}

/// The server tidies these texts, so their rows show them again as they were stored.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
struct Names {
    team: String,
    prefix: String,
}

pub(super) async fn load(team: &Team) -> Result<General> {
    let slug = || team.slug.clone();
    let (zones, pictures) =
        if is_admin(team) { (backend::call(ListTimeZones {}).await?, Some(pictures::load(slug()).await?)) } else { (Vec::new(), None) };
    let (names, zone) = (load_names(slug()).await?, backend::call(GetTimeZone { team: slug() }).await?);
    Ok(General { names, zone, zones, pictures, life: backend::call(GetTeamLife { team: slug() }).await? })
}

async fn load_names(slug: String) -> Result<Names> {
    let teams = backend::call(GetMe {}).await?.map_or_default(|me| me.teams);
    let team = teams.into_iter().find(|team| team.slug == slug || team.former_slugs.contains(&slug));
    let (team, prefix) = team.map_or_default(|team| (team.name, team.prefix));
    Ok(Names { team, prefix: prefix.unwrap_or_else(|| "D".into()) })
}

pub(super) fn groups(team: &Team, General { names, zone, zones, pictures, life }: General, page: Prompt) -> AnyView {
    let (names, me) = (GroupData::new(team, names, load_names), expect_context::<Session>().me);
    // The heading, the sidebar and the address follow at once, and not only when the server's hint arrives.
    Effect::new(move || {
        if names.prompt.changes() + page.changes() > 0 {
            me.refetch();
        }
    });
    let pictures = pictures.map(|first| pictures::group(GroupData::new(team, first, pictures::load)));
    (name_group(names), time_zone_group(team, zone, zones), designs_group(names), pictures, life::group(&team.slug, life, page)).into_any()
}

fn name_group(names: GroupData<Names>) -> AnyView {
    let (slug, on_saved) = (names.team.get_value(), Callback::new(move |()| names.prompt.note_change()));
    let (of, detail) = (vec![("team", slug.clone())], links::designs(&slug));
    let value = Signal::derive(move || names.value.get_confirmed().team);
    let form = move |prompt| address_form(slug.clone(), prompt);
    let change =
        names.is_admin.then(|| view! { <FormDialog name="address" label="Change…" title="Change the address" of=names.prompt form/> });
    view! {
        <SettingGroup id="team" title="Team">
            <SettingForm to={Call::<RenameTeam>::new()} of read_only=!names.is_admin on_saved>
                <TextRow label="Name" name="name" value maxlength=100/>
            </SettingForm>
            <SettingRow label="Address" detail>{change}</SettingRow>
        </SettingGroup>
    }
    .into_any()
}

fn address_form(slug: String, prompt: Prompt) -> AnyView {
    let call = prompt.call::<RenameTeam>("Address changed.");
    let (problem, team) = (field_errors(move || call.value().get(), &["slug"]), hidden("team", slug.clone()));
    view! {
        <CallForm to=call class="stack">
            {team}
            <FormError problem=problem("")/>
            <Field name="slug" label="Name in URLs" value=slug hint="Lower-case letters, digits and hyphens." maxlength=39 problem=problem("slug")/>
            <p>"Old links, tokens and pipelines keep working. No other team can ever get a name in URLs that this one has had."</p>
            {prompt.buttons("Change", false, call.pending())}
        </CallForm>
    }
    .into_any()
}

fn time_zone_group(team: &Team, zone: String, zones: Vec<String>) -> AnyView {
    let mut options: Vec<_> = zones.iter().map(|name| (name.clone(), name.replace('_', " "))).collect();
    // Only admins get the list, and the database may lack the team's zone.
    if !zones.contains(&zone) {
        let note = if zones.is_empty() { "" } else { " (unknown, using UTC)" };
        options.insert(0, (zone.clone(), zone.replace('_', " ") + note));
    }
    let (of, read_only) = (vec![("team", team.slug.clone())], !is_admin(team));
    let detail = "For due dates, weeks, and the reminders at 08:00.";
    view! {
        <SettingGroup id="time-zone" title="Dates">
            <SettingForm to={Call::<SetTimeZone>::new()} of read_only>
                <SelectRow label="Time zone" detail name="time_zone" value=zone options/>
            </SettingForm>
        </SettingGroup>
    }
    .into_any()
}

fn designs_group(names: GroupData<Names>) -> AnyView {
    let (slug, on_saved) = (names.team.get_value(), Callback::new(move |()| names.prompt.note_change()));
    let value = Signal::derive(move || names.value.get_confirmed().prefix);
    let detail = Signal::derive(move || match value.get().as_str() {
        "D" => "Design 12 is called D-12. You could use RFC or ADR.".to_owned(),
        prefix => format!("Design 12 is called {prefix}-12. D-12 works too."),
    });
    let (import, export, of) = (links::import(&slug), links::export_zip(&slug, None), vec![("team", slug.clone())]);
    let command = format!("quorum sync --team {slug} --commit");
    let sync = view! { "To keep a git repository in step, run " <code>{command}</code> " in it." }.into_any();
    view! {
        <SettingGroup id="designs" title="Designs">
            <SettingForm to={Call::<SetPrefix>::new()} of read_only=!names.is_admin on_saved>
                <TextRow label="Prefix" detail name="prefix" value maxlength=11 placeholder="D"/>
            </SettingForm>
            <SettingRow label="Import" detail="A folder of designs, with their numbers and pictures.">
                <a class="button compact" href=import>"Import an archive"</a>
            </SettingRow>
            <SettingRow label="Export" detail="Every design that you can read, with its pictures, decisions, discussion and revisions." more=Some(sync)>
                <a class="button compact" href=export rel="external" download="">"Export as a zip"</a>
            </SettingRow>
        </SettingGroup>
    }
    .into_any()
}
