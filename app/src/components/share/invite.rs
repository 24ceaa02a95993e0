//! What Share says about an address that is no member's, before and after inviting it.

use leptos::prelude::*;
use model::role::Role;
use model::team::NewLink;

use super::panel::Panel;
use crate::components::OneTimeSecret;

/// Lets an admin choose the role, and tells others whom to ask.
#[component]
pub(super) fn OutsiderNote(panel: Panel, role: RwSignal<Role>) -> impl IntoView {
    let (team, admins, is_admin) = (panel.part(|data| data.team.clone()), panel.part(|data| data.admins.clone()), panel.is_admin());
    let option = move |one: Role| view! { <option value=one.as_str() selected=one == role.get_untracked()>{one.title()}</option> };
    let choose = move |event| role.set(event_target_value(&event).parse().unwrap_or(Role::Commenter));
    move || {
        if !is_admin.get() {
            let admins = Some(admins.get()).filter(|names| !names.is_empty()).unwrap_or_else(|| "an admin".into());
            return view! { <p>{format!("This address is not in {}. Ask {admins} to invite them.", team.get())}</p> }.into_any();
        }
        view! {
            <label class="line apart">
                {format!("Invite them to {} as", team.get())}
                <select class="input" on:change=choose>{Role::ALL.map(option)}</select>
            </label>
        }
        .into_any()
    }
}

/// `link` is `None` if the address had an invitation already.
#[component]
pub(super) fn Invited(link: Option<NewLink>, on_done: Callback<()>) -> impl IntoView {
    match link {
        None => view! { <p>"They are invited already, and will find this design on Home after joining."</p> }.into_any(),
        Some(NewLink { mailed: true, .. }) => {
            view! { <p>"Invited by e-mail. They will find this design on Home after joining."</p> }.into_any()
        }
        Some(NewLink { link, .. }) => view! {
            <OneTimeSecret text=link label="Invitation link" on_done>"Send them this link to join. It is not shown again."</OneTimeSecret>
        }
        .into_any(),
    }
}
