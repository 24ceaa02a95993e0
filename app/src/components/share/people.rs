//! The list of those who take part.

use api::readers::RemoveReader;
use api::sharing::RemoveInvitee;
use leptos::prelude::*;
use model::account::Person;
use model::sharing::{Invitee, Participant};

use super::panel::Panel;
use crate::components::{Avatar, Call, CallError, Icon, focus_first};

#[component]
pub(super) fn PeopleList(panel: Panel) -> impl IntoView {
    let (remove, uninvite) = (Call::<RemoveReader>::new(), Call::<RemoveInvitee>::new());
    panel.refetch_after(move || remove.version().get() + uninvite.version().get());
    let (people, invited) = (panel.part(|data| data.people.clone()), panel.part(|data| data.invited.clone()));
    let (me, is_editor, is_restricted) = (panel.part(|data| data.me.id), panel.is_editor(), panel.is_restricted());
    let (team, number) = (panel.ctx.team, panel.ctx.number);
    let participant = move |Participant { person, involvement, reader }| {
        let is_me = person.id == me.get();
        let label = if is_me { format!("You, {}", involvement.label().to_lowercase()) } else { involvement.label().to_owned() };
        let reader = reader.filter(|_| is_editor.get() && !is_me);
        row(
            person,
            label,
            reader.map(|reader| Callback::new(move |()| remove.send(&RemoveReader { team: team.get_value(), number, reader }))),
        )
    };
    let invitation_row = move |Invitee { invitation, email }| {
        let person = Person { id: None, name: email.unwrap_or_else(|| "Somebody new".into()), via: None };
        let remove = Callback::new(move |()| uninvite.send(&RemoveInvitee { team: team.get_value(), number, invitation }));
        row(person, "Invited to the team".into(), (is_editor.get() && is_restricted.get()).then_some(remove))
    };
    view! {
        // It can scroll, so the keyboard must reach it.
        <ul class="plain participants" aria-label="People who take part" tabindex="0">
            {move || people.get().into_iter().map(participant).collect_view()}
            {move || invited.get().into_iter().map(invitation_row).collect_view()}
        </ul>
        <CallError of=remove.value()/>
        <CallError of=uninvite.value()/>
    }
    .into_any()
}

fn row(person: Person, label: String, remove: Option<Callback<()>>) -> AnyView {
    let button = remove.map(|remove| {
        let on_click = move |_| {
            remove.run(());
            focus_first("#share .participants");
        };
        view! { <button type="button" class="button quiet compact" aria-label=format!("Remove {}", person.name) on:click=on_click><Icon name="x"/></button> }
    });
    let (name, title) = (person.name.clone(), person.name.clone());
    view! { <li>{face(person)} <span class="cut" title=title>{name}</span> <span class="muted">{label}</span> {button}</li> }.into_any()
}

/// Renders a person's avatar, or an icon for a group or for somebody without an account.
pub(super) fn face(person: Person) -> AnyView {
    if person.id.is_some() {
        return view! { <Avatar person size="small"/> }.into_any();
    }
    let icon = if person.name.starts_with('@') { "users" } else { "mail" };
    view! { <span class="avatar small former"><Icon name=icon/></span> }.into_any()
}
