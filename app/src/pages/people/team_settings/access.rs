//! Who besides the members can read a team's designs, and the designs that its admin cannot read.

use api::readers::JoinReaders;
use api::teams::{AllowGuests, SetTeamOpen};
use leptos::prelude::*;

use crate::components::{Call, CallError, CallForm, Icon, SubmitButton};
use crate::pages::links;

#[component]
pub fn OpenTeamSettings(team: String, open: bool, is_admin: bool, call: Call<SetTeamOpen>) -> impl IntoView {
    let (description, button) = if open {
        ("Everyone who can sign in can read this team as a viewer, except for its restricted designs.", "Limit to members")
    } else {
        (
            "Only members can read this team. If it is opened, everyone who can sign in can read all but its restricted designs.",
            "Open to everyone",
        )
    };
    let form = is_admin.then(|| view! { <CallForm to=call>{switch(team, ("open", !open), button, call.pending())}</CallForm> });
    section("Who can read", description, view! { <CallError of=call.value()/> {form} }.into_any())
}

#[component]
pub fn GuestSettings(team: String, allowed: bool, is_admin: bool, call: Call<AllowGuests>) -> impl IntoView {
    let (description, button) = if allowed {
        ("Editors can share a revision with people outside the team. Guest links work only while this is on.", "Turn off guests")
    } else {
        ("Guests are not allowed. If they are, editors can share a revision with people outside the team.", "Allow guests")
    };
    let form = is_admin.then(|| view! { <CallForm to=call>{switch(team, ("allowed", !allowed), button, call.pending())}</CallForm> });
    section("Guests", description, view! { <CallError of=call.value()/> {form} }.into_any())
}

/// Lists the restricted designs that the admin cannot read.
#[component]
pub fn HiddenDesigns(team: String, numbers: Vec<i32>) -> impl IntoView {
    let description = if numbers.is_empty() {
        "You can read all of this team’s designs."
    } else {
        "You cannot read these designs. If you add yourself, their readers are told and their history shows it."
    };
    let rows = numbers.into_iter().map(|number| view! { <HiddenDesign team=team.clone() number/> }).collect_view();
    section("Restricted designs", description, view! { <ul class="plain stack tight">{rows}</ul> }.into_any())
}

#[component]
fn HiddenDesign(team: String, number: i32) -> impl IntoView {
    let join = Call::<JoinReaders>::new();
    let joined = Memo::new(move |_| matches!(join.value().get(), Some(Ok(()))));
    let content = move || {
        let (team, name) = (team.clone(), format!("D-{number}"));
        if joined.get() {
            return view! { <p role="status">"You can now read " <a href=links::design(&team, number)>{name}</a> "."</p> }.into_any();
        }
        view! {
            <CallForm to=join class="line apart">
                <input type="hidden" name="team" value=team/>
                <input type="hidden" name="number" value=number.to_string()/>
                <span class="line"><Icon name="lock"/> {name}</span>
                <button class="button" aria-label=format!("Add me to D-{number}")>"Add me"</button>
            </CallForm>
        }
        .into_any()
    };
    view! { <li class="stack tight">{content} <CallError of=join.value()/></li> }.into_any()
}

fn section(heading: &'static str, description: &'static str, content: AnyView) -> AnyView {
    view! {
        <section class="card padded stack" aria-label=heading>
            <h2>{heading}</h2>
            <p>{description}</p>
            {content}
        </section>
    }
    .into_any()
}

/// Renders the fields and the button of a form that turns a setting on or off.
fn switch(team: String, (name, value): (&'static str, bool), button: &'static str, pending: ReadSignal<bool>) -> AnyView {
    view! {
        <input type="hidden" name="team" value=team/>
        <input type="hidden" name=name value=value.to_string()/>
        <SubmitButton pending class="">{button}</SubmitButton>
    }
    .into_any()
}
