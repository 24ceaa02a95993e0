//! A team's open invitations.

use api::invitations::ResendInvitation;
use api::teams::RevokeInvitation;
use leptos::prelude::*;
use model::ids::InvitationId;
use model::mailing::Delivery;
use model::team::Invitation;

use super::invite::invitation_link;
use crate::components::{Call, CallError, CallForm, Prompt, SettingGroup, SettingItem, Timestamp, delivery_badge};

/// Renders nothing if there are none.
pub fn group(team: String, invitations: Memo<Vec<Invitation>>, prompt: Prompt) -> AnyView {
    let revoke = prompt.row_call::<RevokeInvitation>();
    let list = move || {
        let rows: Vec<_> = invitations.get().into_iter().map(|invitation| row(team.clone(), invitation, revoke, prompt)).collect();
        (!rows.is_empty())
            .then(|| view! { <SettingGroup id="invitations" title="Open invitations"><ul class="plain">{rows}</ul></SettingGroup> })
    };
    view! { <CallError of=revoke.value()/> {list} }.into_any()
}

fn row(team: String, invitation: Invitation, revoke: Call<RevokeInvitation>, prompt: Prompt) -> AnyView {
    let Invitation { id, email, role, by, expires, mail } = invitation;
    let target = (team.clone(), id, email.clone());
    let choose = move |_| {
        let target = target.clone();
        prompt.show("Send the invitation again?", move || resending(target.clone(), prompt));
    };
    let (label, badges) = (email.unwrap_or_else(|| "Anyone with the link".into()), mail.map(delivery_badge).into_any());
    let detail = view! {
        {role.title()} ", invited by " {by} ", expires " <Timestamp at=expires/>
        {mail.and_then(Delivery::problem).map(|problem| view! { <p>{problem}</p> })}
    }
    .into_any();
    view! {
        <SettingItem label badges detail>
            <button type="button" class="button compact quiet" on:click=choose>"Send again…"</button>
            <CallForm to=revoke>
                <input type="hidden" name="team" value=team/>
                <input type="hidden" name="invitation" value=id.to_string()/>
                <button class="button compact quiet danger">"Revoke"</button>
            </CallForm>
        </SettingItem>
    }
    .into_any()
}

fn resending((team, id, email): (String, InvitationId, Option<String>), prompt: Prompt) -> AnyView {
    let call = Call::<ResendInvitation>::new();
    let mail = email.as_ref().map(|email| format!(" If this server can send e-mail, {email} gets a new one."));
    let form = move || {
        let (team, mail) = (team.clone(), mail.clone());
        view! {
            <CallForm to=call class="stack">
                <input type="hidden" name="team" value=team/>
                <input type="hidden" name="invitation" value=id.to_string()/>
                <p>"You get a new link that works for seven days. The link that was shown before stops working." {mail}</p>
                <CallError of=call.value()/>
                {prompt.buttons("Send again", false, call.pending())}
            </CallForm>
        }
        .into_any()
    };
    prompt.with_secret(call, form, move |link| invitation_link(email.as_deref(), link))
}
