//! A team's open invitations.

use api::invitations::ResendInvitation;
use api::teams::ListInvitations;
use leptos::prelude::*;
use model::ids::InvitationId;
use model::mailing::Delivery;
use model::team::Invitation;

use super::MemberActions;
use super::invite::invitation_link;
use crate::backend;
use crate::components::{
    Call, CallError, CallForm, FormError, Icon, ResourceView, Timestamp, delivery_badge, field_errors, page_resource, refetch_while_queued,
};
use crate::pages::operating::operator::prompt::Prompt;
use crate::pages::signing_in::auth::on_success;

/// Renders nothing if there are none.
#[component]
pub fn Invitations(team: String, actions: MemberActions) -> impl IntoView {
    let (slug, prompt, resent) = (StoredValue::new(team), Prompt::default(), RwSignal::new(0));
    let open = page_resource(
        move || actions.invite.version().get() + actions.revoke.version().get() + resent.get(),
        move |_| backend::call(ListInvitations { team: slug.get_value() }),
    );
    refetch_while_queued(open, |open| open.iter().any(|invitation| invitation.mail == Some(Delivery::Queued)));
    let problem = field_errors(move || actions.revoke.value().get(), &[]);
    let render = move |invitations: Vec<Invitation>| {
        if invitations.is_empty() {
            return ().into_any();
        }
        view! {
            <section class="stack tight" aria-labelledby="invitations">
                <h2 id="invitations">"Open invitations"</h2>
                <ul class="rows card">
                    {invitations.into_iter().map(|invitation| view! { <InvitationItem team=slug.get_value() invitation actions prompt resent/> }).collect_view()}
                </ul>
            </section>
        }
        .into_any()
    };
    view! {
        <FormError problem=problem("")/>
        <ResourceView from=open render/>
        {prompt.view()}
    }
}

#[component]
fn InvitationItem(team: String, invitation: Invitation, actions: MemberActions, prompt: Prompt, resent: RwSignal<usize>) -> impl IntoView {
    let Invitation { id, email, role, by, expires, mail } = invitation;
    let target = (team.clone(), id, email.clone());
    let choose = move |_| {
        let target = target.clone();
        prompt.show("Send the invitation again?", move || resend_form(target.clone(), prompt, resent));
    };
    view! {
        <li>
            <Icon name="link"/>
            <div class="grow">
                <p>{email.unwrap_or_else(|| "Anyone with the link".into())} " " {mail.map(delivery_badge)}</p>
                <p class="small muted">{role.title()} ", invited by " {by} ", expires " <Timestamp at=expires/></p>
                {mail.and_then(Delivery::problem).map(|problem| view! { <p class="small">{problem}</p> })}
            </div>
            <button type="button" class="button quiet" on:click=choose>"Send again"</button>
            <CallForm to=actions.revoke>
                <input type="hidden" name="team" value=team/>
                <input type="hidden" name="invitation" value=id.to_string()/>
                <button type="submit" class="button quiet danger">"Revoke"</button>
            </CallForm>
        </li>
    }
}

/// The link replaces the form, so the dialog stays open.
fn resend_form((team, id, email): (String, InvitationId, Option<String>), prompt: Prompt, resent: RwSignal<usize>) -> AnyView {
    let call = Call::<ResendInvitation>::new();
    on_success(call.value().into(), move |_| resent.update(|count| *count += 1));
    let link = Memo::new(move |_| call.value().get().and_then(Result::ok));
    let content = move || {
        if let Some(link) = link.get() {
            return invitation_link(email.as_deref(), link);
        }
        let mail = email.as_ref().map(|email| format!(" If this server can send e-mail, {email} gets a new one."));
        let team = team.clone();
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
    content.into_any()
}
