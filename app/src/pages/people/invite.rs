//! Inviting people to the team.

use leptos::prelude::*;
use leptos_router::hooks::use_location;
use model::page::DIALOG_PARAMETER;

use crate::components::{CallError, ChosenRows, Picker, PickerField, SettingGroup, use_hydrated};

pub fn group(picker: Picker, changed: Callback<()>) -> AnyView {
    let invite = Action::new(move |&is_for_anyone: &bool| async move {
        if is_for_anyone { picker.invite("").await.map(drop) } else { picker.ask_outsiders(None).await }
    });
    Effect::watch(move || invite.version().get(), move |_, _, _| changed.run(()), false);
    let (query, hydrated) = (use_location().query, use_hydrated());
    Effect::new(move || {
        if query.read().get_str(DIALOG_PARAMETER) == Some("invite") {
            picker.focus();
        }
    });
    let is_blocked = move || !hydrated.get() || picker.has_words() || invite.pending().get();
    let press = move |_| {
        invite.dispatch(false);
        picker.focus();
    };
    let action = Some(
        view! { <button type="button" class="button compact quiet" disabled=is_blocked on:click=move |_| _ = invite.dispatch(true)>"Create a link for anyone"</button> }.into_any(),
    );
    let about = "Each person gets a link, by e-mail if this server can send it. A link works once, for seven days.";
    view! {
        <SettingGroup id="inviting" title="Invite people" about action>
            <fieldset class="picker" disabled=move || !hydrated.get()>
                <PickerField picker/>
                <ChosenRows picker/>
                <CallError of=invite.value()/>
                <Show when=move || !picker.chosen.read().is_empty()>
                    <button type="button" class="button primary" disabled=is_blocked on:click=press>"Invite"</button>
                </Show>
            </fieldset>
        </SettingGroup>
    }
    .into_any()
}
