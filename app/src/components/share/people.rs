//! The list of those who take part. Admins change their roles here.

use api::readers::RemoveReader;
use api::sharing::RemoveInvitee;
use api::teams::ChangeRole;
use leptos::prelude::*;
use model::account::Person;
use model::ids::AccountId;
use model::role::Role;
use model::sharing::{Invitee, Participant};

use super::panel::Panel;
use crate::components::{Call, CallError, InvitationControls, Picker, focus_first, person_row, remove_button, saved_role};

const LIST: &str = "#share .participants";

#[component]
pub(super) fn PeopleList(panel: Panel, picker: Picker) -> impl IntoView {
    let (remove, uninvite) = (Call::<RemoveReader>::new(), Call::<RemoveInvitee>::new());
    panel.refetch_after(move || remove.version().get() + uninvite.version().get());
    let (people, invited) = (panel.part(|data| data.people.clone()), panel.part(|data| data.invited.clone()));
    let (me, is_editor, is_admin) = (panel.part(|data| data.me.id), panel.is_editor(), panel.is_admin());
    let (team, number, team_name) = (panel.ctx.team, panel.ctx.number, panel.part(|data| data.team.clone()));
    let participant = move |Participant { person, involvement, reader, role }| {
        let is_me = person.id == me.get();
        let label = if is_me { format!("You, {}", involvement.label().to_lowercase()) } else { involvement.label().to_owned() };
        let role =
            person.id.zip(role).filter(|_| is_admin.get() && !is_me).map(|(account, role)| member_role(team, account, &person.name, role));
        let remove = reader.filter(|_| is_editor.get() && !is_me).map(|reader| {
            let send = move |()| {
                remove.send(&RemoveReader { team: team.get_value(), number, reader });
                focus_first(LIST);
            };
            remove_button(&person.name, Callback::new(send))
        });
        person_row(person, label, (role, remove).into_any())
    };
    let invitation_row = move |Invitee { invitation, email, role }| {
        let name = email.unwrap_or_else(|| "An invited person".into());
        let send = move |()| {
            uninvite.send(&RemoveInvitee { team: team.get_value(), number, invitation });
            focus_first(LIST);
        };
        let controls = is_admin.get().then(|| view! { <InvitationControls picker invitation name=name.clone() role/> });
        let remove = is_editor.get().then(|| remove_button(&name, Callback::new(send)));
        person_row(Person { id: None, name, via: None }, "Invited".into(), (controls, remove).into_any())
    };
    // Without the role, so that a row keeps the focus when its role is changed.
    let key = move |one: &Participant| {
        (one.person.id, one.person.name.clone(), one.involvement.label(), one.reader, is_editor.get(), is_admin.get())
    };
    let has_roles = move || is_admin.get() && people.read().len() + invited.read().len() > 1;
    view! {
        {move || has_roles().then(|| view! { <p class="share-roles">"Roles apply to all of " {team_name}</p> })}
        // It can scroll, so the keyboard must reach it.
        <ul class="plain participants" aria-label="People who take part" tabindex="0">
            <For each=move || people.get() key=key children=participant/>
            <For each=move || invited.get() key=|one| one.invitation.to_string() children=invitation_row/>
        </ul>
        <CallError of=remove.value()/>
        <CallError of=uninvite.value()/>
    }
    .into_any()
}

fn member_role(team: StoredValue<String>, account: AccountId, name: &str, first: Role) -> AnyView {
    saved_role(name, first, move |role| ChangeRole { team: team.get_value(), account, role })
}
