//! A team's open invitations.

use api::teams::RevokeInvitation;
use leptos::prelude::*;
use model::mailing::Delivery;
use model::team::Invitation;

use crate::components::{CallError, CallForm, InvitationControls, Picker, Prompt, SettingGroup, SettingItem, Timestamp, delivery_badge};

/// Renders nothing if there are none.
pub fn group(team: StoredValue<String>, invitations: Memo<Vec<Invitation>>, picker: Picker, prompt: Prompt) -> AnyView {
    let revoke = prompt.row_call::<RevokeInvitation>();
    // A row stays while its e-mail is on its way, so that its buttons keep the focus.
    let row = move |first: Invitation| {
        let (id, role, name) = (first.id, Some(first.role), first.email.clone().unwrap_or_else(|| "Anyone with the link".into()));
        let now = Memo::new(move |_| invitations.read().iter().find(|one| one.id == id).unwrap_or(&first).clone());
        let (badges, detail) = ((move || now.get().mail.map(delivery_badge)).into_any(), (move || describe(now.get())).into_any());
        view! {
            <SettingItem label=name.clone() badges detail>
                <InvitationControls picker invitation=id name role renewed=Callback::new(move |()| prompt.note_change())/>
                <CallForm to=revoke>
                    <input type="hidden" name="team" value=team.get_value()/>
                    <input type="hidden" name="invitation" value=id.to_string()/>
                    <button class="button compact quiet danger">"Revoke"</button>
                </CallForm>
            </SettingItem>
        }
    };
    view! {
        <CallError of=revoke.value()/>
        <Show when=move || !invitations.read().is_empty()>
            <SettingGroup id="invitations" title="Open invitations">
                <ul class="plain"><For each=move || invitations.get() key=|one| one.id.to_string() children=row/></ul>
            </SettingGroup>
        </Show>
    }
    .into_any()
}

fn describe(Invitation { by, expires, mail, .. }: Invitation) -> AnyView {
    let problem = mail.and_then(Delivery::problem).map(|problem| view! { <p>{problem}</p> });
    view! { "Invited by " {by} ", expires " <Timestamp at=expires/> {problem} }.into_any()
}
