//! A row for a person, a group or an address, and the controls at its end.

use api::Operation;
use leptos::prelude::*;
use model::account::Person;
use model::picker::{Addressee, Choice};
use model::role::Role;

use super::Picker;
use crate::components::{Avatar, Icon, Toasts};
use crate::{backend, unconfirmed};

#[component]
pub fn ChosenRows(picker: Picker) -> impl IntoView {
    view! {
        <ul class="plain" aria-label="Chosen people" hidden=move || picker.chosen.read().is_empty()>
            <For each=move || picker.chosen.get() key=|choice| choice.address.clone() children=move |choice| chosen_row(picker, choice)/>
        </ul>
    }
    .into_any()
}

pub fn chosen_row(picker: Picker, choice: Choice) -> AnyView {
    let (person, Choice { who, name, address, note, .. }) = (choice.person(), choice.clone());
    let detail = match who {
        Addressee::Invited => "Invited. Will be asked on joining.".into(),
        _ if note.is_empty() => address.clone(),
        _ => note,
    };
    let role = (who == Addressee::New).then(|| {
        let first = Signal::stored(picker.role_of(&address));
        let choose = Callback::new(move |role| picker.roles.update_value(|all| all.push((address.clone(), role))));
        role_select(&name, first, picker.review.is_some(), choose)
    });
    let remove = Callback::new(move |()| {
        picker.remove(&choice);
        picker.focus();
    });
    person_row(person, detail, (role, remove_button(&name, remove)).into_any())
}

pub fn person_row(person: Person, detail: String, controls: AnyView) -> AnyView {
    let (name, title) = (person.name.clone(), person.name.clone());
    view! { <li class="person-row">{face(person)} <div><p title=title>{name}</p> " " <p class="muted">{detail}</p></div> {controls}</li> }
        .into_any()
}

pub fn remove_button(name: &str, remove: Callback<()>) -> AnyView {
    let label = format!("Remove {name}");
    view! { <button type="button" class="button quiet square compact" aria-label=label on:click=move |_| remove.run(())><Icon name="x"/></button> }.into_any()
}

/// A role that is saved when it is chosen, and taken back if that fails.
pub fn saved_role<F: Operation<Output = ()>>(name: &str, first: Role, save: impl Fn(Role) -> F + Send + Sync + 'static) -> AnyView {
    let (toasts, shown) = (expect_context::<Toasts>(), RwSignal::new(first));
    let choose = move |role: Role| {
        let before = shown.get_untracked();
        shown.set(role);
        unconfirmed::send(backend::call(save(role)), move |answer| {
            if let Err(error) = answer {
                shown.try_set(before);
                toasts.show(error.to_string());
            }
        });
    };
    role_select(name, shown.into(), false, Callback::new(choose))
}

/// Somebody who `must_review` cannot be a viewer.
fn role_select(name: &str, role: Signal<Role>, must_review: bool, choose: Callback<Role>) -> AnyView {
    let roles = Role::ALL.into_iter().filter(|one| !must_review || *one != Role::Viewer);
    let option = move |one: Role| {
        let is_first = role.get_untracked() == one;
        view! { <option value=one.as_str() selected=is_first prop:selected=move || role.get() == one>{one.title()}</option> }
    };
    let on_change = move |event| event_target_value(&event).parse().map_or((), |role| choose.run(role));
    view! { <select class="input role-choice" aria-label=format!("Role of {name}") on:change=on_change>{roles.map(option).collect_view()}</select> }.into_any()
}

/// Renders a person's avatar, or an icon for a group or for somebody without an account.
pub(super) fn face(person: Person) -> AnyView {
    if person.id.is_some() {
        return view! { <Avatar person size="small"/> }.into_any();
    }
    let icon = if person.name.starts_with('@') { "users" } else { "mail" };
    view! { <span class="avatar small former"><Icon name=icon/></span> }.into_any()
}
