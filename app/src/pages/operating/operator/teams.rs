//! All teams, with the forms that create one and add an admin.

use api::operator::{AddTeamAdmin, ListAllTeams};
use api::teams::CreateTeam;
use leptos::prelude::*;
use leptos_router::hooks::use_location;
use model::instance::TeamSummary;
use model::page::DIALOG_PARAMETER;
use model::sentence::format_bytes;

use super::count;
use crate::backend;
use crate::components::{
    Badge, Call, CallForm, Field, FormDialog, FormError, Prompt, Refetchable, SettingGroup, SettingItem, Tone, field_errors, item_list,
    section_view,
};
use crate::pages::signing_in::auth::hard_navigate;

pub fn section() -> AnyView {
    section_view(|| backend::call(ListAllTeams {}), render)
}

fn render(data: Refetchable<(Vec<TeamSummary>, u64)>, prompt: Prompt) -> AnyView {
    let action = view! {
        <div class="line">
            <a class="button compact quiet" href="/set-up">"Load the sample…"</a>
            <FormDialog name="team" label="New team…" title="New team" of=prompt form=team_form/>
        </div>
    };
    let list = move || {
        let (teams, quota) = data.get();
        item_list(teams.into_iter().map(|team| row(team, quota, prompt)).collect(), "No teams yet.")
    };
    let about = "Being an operator does not let you read a team’s designs.";
    view! { <SettingGroup id="teams" title="Teams" about action=Some(action.into_any())>{list}</SettingGroup> }.into_any()
}

fn row(team: TeamSummary, quota: u64, prompt: Prompt) -> AnyView {
    let TeamSummary { slug, name: label, open, state, admins, members, picture_bytes } = team;
    let badges = view! {
        {open.then(|| view! { <Badge text="Open"/> })}
        {(state == "archived").then(|| view! { <Badge text="Archived"/> })}
        {(state == "deleted").then(|| view! { <Badge tone=Tone::Danger text="Deleted"/> })}
        {admins.is_empty().then(|| view! { <Badge tone=Tone::Warning text="No admin"/> })}
    }
    .into_any();
    let pictures = format_bytes(picture_bytes.unsigned_abs());
    let facts = format!("{slug} · {} · pictures: {pictures} of {}", count(members, "member"), format_bytes(quota));
    let admins = (!admins.is_empty()).then(|| format!("Admins: {}", admins.join(", ")));
    let detail = view! { {facts} {admins.map(|admins| view! { <p>{admins}</p> })} }.into_any();
    let (name, title) = (format!("admin-{slug}"), format!("Add admin to {label}"));
    let form = move |prompt: Prompt| admin_form(slug.clone(), prompt);
    view! { <SettingItem label badges detail><FormDialog name label="Add admin…" title class="quiet" of=prompt form/></SettingItem> }
        .into_any()
}

fn team_form(prompt: Prompt) -> AnyView {
    // Whoever came by the sidebar or the palette wants to work in the team.
    let enters = use_location().query.with_untracked(|query| query.get_str(DIALOG_PARAMETER).is_some());
    let call = if enters { Call::<CreateTeam>::new() } else { prompt.call("Team created.") };
    Effect::new(move || {
        if let Some(Ok(slug)) = call.value().get().filter(|_| enters) {
            hard_navigate(&format!("/teams/{slug}"));
        }
    });
    let problem = field_errors(move || call.value().get(), &["name", "slug"]);
    view! {
        <CallForm to=call class="stack">
            <p>"You become its first admin."</p>
            <FormError problem=problem("")/>
            <Field name="name" label="Team name" problem=problem("name")/>
            <Field name="slug" label="Name in URLs" optional=true hint="Lower-case letters, digits and hyphens." maxlength=39 problem=problem("slug")/>
            <input type="hidden" name="time_zone" data-browser-zone=""/>
            {prompt.buttons("Create team", false, call.pending())}
        </CallForm>
    }
    .into_any()
}

fn admin_form(team: String, prompt: Prompt) -> AnyView {
    let call = prompt.call::<AddTeamAdmin>("Admin added.");
    let problem = field_errors(move || call.value().get(), &["email"]);
    view! {
        <CallForm to=call class="stack">
            <input type="hidden" name="team" value=team/>
            <FormError problem=problem("")/>
            <Field name="email" label="E-mail" kind="email" hint="They must have an account already." problem=problem("email")/>
            {prompt.buttons("Add admin", false, call.pending())}
        </CallForm>
    }
    .into_any()
}
