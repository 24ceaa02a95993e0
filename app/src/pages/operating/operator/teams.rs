//! All teams, with the forms that create one and add an admin.

use api::operator::{AddTeamAdmin, ListAllTeams};
use api::teams::CreateTeam;
use leptos::prelude::*;
use model::instance::TeamSummary;

use super::prompt::Prompt;
use super::{count, format_bytes, section};
use crate::backend;
use crate::components::{Badge, CallForm, Field, FormError, Icon, Tone, field_errors, page_resource};

#[component]
pub fn TeamsSection() -> impl IntoView {
    let prompt = Prompt::default();
    let teams = page_resource(move || prompt.changes(), |_| backend::call(ListAllTeams {}));
    let create = move |_| prompt.show("New team", move || team_form(prompt));
    let render = move |(teams, quota): (Vec<TeamSummary>, u64)| {
        view! {
            <div class="line apart">
                <p class="muted">"Being an operator does not let you read a team’s designs."</p>
                <button type="button" class="button primary" on:click=create><Icon name="plus"/>"New team"</button>
            </div>
            <ul class="rows card" aria-label="Teams">{teams.into_iter().map(|team| row(team, quota, prompt)).collect_view()}</ul>
        }
        .into_any()
    };
    (section("Teams", teams, render), prompt.view())
}

fn row(team: TeamSummary, quota: u64, prompt: Prompt) -> AnyView {
    let TeamSummary { slug, name, open, state, admins, members, picture_bytes } = team;
    let pictures = format_bytes(picture_bytes.unsigned_abs());
    let details = format!("{slug} · {} · pictures: {pictures} of {}", count(members, "member"), format_bytes(quota));
    let title = format!("Add an admin to {name}");
    let add_admin = move |_| {
        let slug = slug.clone();
        prompt.show(title.clone(), move || admin_form(slug.clone(), prompt));
    };
    view! {
        <li>
            <div class="grow">
                <p class="line">
                    <strong>{name}</strong>
                    {open.then(|| view! { <Badge text="Open"/> })}
                    {(state == "archived").then(|| view! { <Badge text="Archived"/> })}
                    {(state == "deleted").then(|| view! { <Badge tone=Tone::Danger text="Deleted"/> })}
                    {admins.is_empty().then(|| view! { <Badge tone=Tone::Warning text="No admin"/> })}
                </p>
                <p class="small muted">{details}</p>
                {(!admins.is_empty()).then(|| view! { <p class="small muted">"Admins: " {admins.join(", ")}</p> })}
            </div>
            <button type="button" class="button" on:click=add_admin>"Add admin"</button>
        </li>
    }
    .into_any()
}

fn team_form(prompt: Prompt) -> AnyView {
    let call = prompt.call::<CreateTeam>("Team created.");
    let problem = field_errors(move || call.value().get(), &["name", "slug"]);
    view! {
        <CallForm to=call class="stack">
            <p>"You become its first admin."</p>
            <FormError problem=problem("")/>
            <Field name="name" label="Team name" problem=problem("name")/>
            <Field name="slug" label="Name in URLs" hint="Lower-case letters, digits and hyphens." maxlength=39 problem=problem("slug")/>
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
