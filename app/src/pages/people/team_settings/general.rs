//! The team's name and address, and archiving or deleting it.

use api::team_life::{GetTeamLife, RenameTeam, SetTeamState};
use api::teams::GetTeam;
use leptos::prelude::*;
use model::team::Team;
use model::team_life::{TeamLife, TeamState};

use super::{settings_page, settings_section};
use crate::backend;
use crate::components::{CallError, CallForm, Field, FormError, Notice, ResourceView, Timestamp, Tone, field_errors, page_resource};
use crate::pages::operating::operator::prompt::{Prompt, Question};
use crate::pages::params::text_param;

#[component]
pub fn GeneralSettings() -> impl IntoView {
    let (slug, prompt) = (text_param("team"), Prompt::default());
    let from = page_resource(
        move || (slug.get(), prompt.changes()),
        |(slug, _)| async move { Ok((backend::call(GetTeam { team: slug.clone() }).await?, backend::call(GetTeamLife { team: slug }).await?)) },
    );
    let render = move |(team, life): (Team, TeamLife)| {
        settings_section(&team, |slug, is_admin| (name_section(&team, is_admin, prompt), state_section(&slug, &life, prompt)).into_any())
    };
    settings_page("General", view! { <ResourceView page=true from render/> {prompt.view()} }.into_any())
}

fn name_section(team: &Team, is_admin: bool, prompt: Prompt) -> AnyView {
    let (name, slug) = (team.name.clone(), team.slug.clone());
    let description = format!("This team is called {name}, and its address is /teams/{slug}.");
    let rename = move |_| {
        let (name, slug) = (name.clone(), slug.clone());
        prompt.show("Rename this team", move || rename_form(name.clone(), slug.clone(), prompt));
    };
    view! {
        <section class="card padded stack" aria-label="Name">
            <h2>"Name"</h2>
            <p>{description}</p>
            {is_admin.then(|| view! { <div class="line"><button type="button" class="button" on:click=rename>"Rename…"</button></div> })}
        </section>
    }
    .into_any()
}

fn rename_form(name: String, slug: String, prompt: Prompt) -> AnyView {
    let call = prompt.call::<RenameTeam>("Team renamed.");
    let (problem, team) = (field_errors(move || call.value().get(), &["name", "slug"]), slug.clone());
    view! {
        <CallForm to=call class="stack">
            <input type="hidden" name="team" value=team/>
            <FormError problem=problem("")/>
            <Field name="name" label="Team name" value=name maxlength=100 problem=problem("name")/>
            <Field name="slug" label="Name in URLs" value=slug hint="Lower-case letters, digits and hyphens." maxlength=39 problem=problem("slug")/>
            <p>"Old links, tokens and pipelines keep working. No other team can ever get a name in URLs that this one has had."</p>
            {prompt.buttons("Rename", false, call.pending())}
        </CallForm>
    }
    .into_any()
}

fn state_section(slug: &str, life: &TeamLife, prompt: Prompt) -> AnyView {
    let ask = |state: TeamState, button: &'static str, done: &'static str| {
        let fields = vec![("team", slug.to_owned()), ("state", state.as_str().to_owned())];
        let question = Question { title: format!("{button}?"), text: state.consequence(), button, danger: false, done, fields };
        let confirm = move |_| prompt.confirm::<SetTeamState>(question.clone());
        view! { <button type="button" class="button" on:click=confirm>{button} "…"</button> }
    };
    let (description, step) = match life.state {
        TeamState::Active => (
            "An archived team is read-only. A deleted one is removed after 30 days.",
            ask(TeamState::Archived, "Archive this team", "Team archived."),
        ),
        TeamState::Archived => {
            ("This team is archived, so it is read-only.", ask(TeamState::Active, "Unarchive this team", "Team unarchived."))
        }
        TeamState::Deleted => {
            ("Until then its admins can read and export it.", ask(TeamState::Active, "Undo the deletion", "The team is back."))
        }
    };
    let slug = slug.to_owned();
    let delete = move |_| {
        let slug = slug.clone();
        prompt.show("Delete this team?", move || delete_form(slug.clone(), prompt));
    };
    let delete = (life.state != TeamState::Deleted)
        .then(|| view! { <button type="button" class="button danger" on:click=delete>"Delete this team…"</button> });
    let removal = life.removed_at.map(|at| view! { <Notice tone=Tone::Warning>"This team is deleted. It is removed for good on " <Timestamp at record=true/> "."</Notice> });
    view! {
        <section class="card padded stack" aria-label="Archive or delete">
            <h2>"Archive or delete"</h2>
            {removal}
            <p>{description}</p>
            {life.may_change.then(|| view! { <div class="line">{step} {delete}</div> })}
        </section>
    }
    .into_any()
}

fn delete_form(slug: String, prompt: Prompt) -> AnyView {
    let (call, label) = (prompt.call::<SetTeamState>("Team deleted."), format!("Type {slug} to confirm"));
    view! {
        <CallForm to=call class="stack">
            <input type="hidden" name="team" value=slug/>
            <input type="hidden" name="state" value=TeamState::Deleted.as_str()/>
            <p>{TeamState::Deleted.consequence()}</p>
            <Field name="confirm" label/>
            <CallError of=call.value()/>
            {prompt.buttons("Delete this team", true, call.pending())}
        </CallForm>
    }
    .into_any()
}
