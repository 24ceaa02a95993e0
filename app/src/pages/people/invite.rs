//! The invitation form. Each link works once and is shown once.

use api::invitations::InvitePeople;
use leptos::prelude::*;
use model::role::Role;
use model::team::{Invited, NewLink};

use crate::components::{Call, CallError, CallForm, FormDialog, Notice, OneTimeSecret, Prompt, SubmitButton, Tone};

pub fn button(team: String, prompt: Prompt) -> AnyView {
    let form = move |prompt: Prompt| {
        let (call, team) = (Call::<InvitePeople>::new(), team.clone());
        prompt.with_secret(call, move || invite_form(team.clone(), call, prompt), |invited| outcome(invited).into_any())
    };
    view! { <FormDialog name="invite" label="Invite…" title="Invite someone" of=prompt form/> }.into_any()
}

fn invite_form(team: String, call: Call<InvitePeople>, prompt: Prompt) -> AnyView {
    let (is_list, chosen) = (RwSignal::new(false), RwSignal::new(Role::Editor));
    let option = |role: Role| view! { <option value=role.as_str() selected=role == Role::Editor>{role.title()}</option> };
    let choose = move |name: String| chosen.set(Role::ALL.into_iter().find(|role| role.as_str() == name).unwrap_or(Role::Editor));
    view! {
        <CallForm to=call class="stack">
            <input type="hidden" name="team" value=team/>
            <div class="field">
                <label for="emails">"E-mail" <span class="muted">" (optional)"</span></label>
                <textarea
                    class="input"
                    id="emails"
                    name="emails"
                    spellcheck="false"
                    autocapitalize="none"
                    aria-describedby="emails-about"
                    on:input=move |event| is_list.set(event_target_value(&event).matches('@').count() > 1)
                ></textarea>
                <p class="hint" id="emails-about">"One address or a list. Each gets a link, by e-mail if this server can send it."</p>
            </div>
            <div class="field">
                <label for="role">"Role"</label>
                <select class="input full" id="role" name="role" aria-describedby="role-about" on:change=move |event| choose(event_target_value(&event))>
                    {Role::ALL.map(option).into_iter().collect_view()}
                </select>
                <p class="hint" id="role-about">{move || abilities(chosen.get())}</p>
            </div>
            <CallError of=call.value()/>
            <div class="actions">
                <button type="button" class="button" on:click=move |_| prompt.close()>"Cancel"</button>
                <SubmitButton pending=call.pending() needs_script=true>
                    {move || if is_list.get() { "Create invitation links" } else { "Create invitation link" }}
                </SubmitButton>
            </div>
        </CallForm>
    }
    .into_any()
}

fn abilities(role: Role) -> &'static str {
    match role {
        Role::Viewer => "Reads the team’s designs.",
        Role::Commenter => "Reads, comments and reviews. Their approval counts.",
        Role::Editor => "Reviews, writes, sends for review and merges.",
        Role::Admin => "Writes, reviews and merges, and manages people and settings.",
    }
}

/// Of a list, only the links that were not e-mailed are shown.
fn outcome(invited: Vec<Invited>) -> Vec<AnyView> {
    let (is_list, mut mailed, mut left_out, mut links) = (invited.len() > 1, Vec::new(), Vec::new(), Vec::new());
    for Invited { email, link, skipped } in invited {
        match link {
            Some(link) if is_list && link.mailed => mailed.extend(email),
            Some(link) => links.push(invitation_link(email.as_deref(), link)),
            None => left_out.extend(skipped),
        }
    }
    let notice = |tone, text: String| view! { <Notice tone><p role="status">{text}</p></Notice> }.into_any();
    let mailed = (!mailed.is_empty()).then(|| notice(Tone::Success, format!("E-mail queued for {}.", mailed.join(", "))));
    let left_out = (!left_out.is_empty()).then(|| notice(Tone::Plain, left_out.join(" ")));
    left_out.into_iter().chain(mailed).chain(links).collect()
}

pub fn invitation_link(email: Option<&str>, NewLink { link, mailed }: NewLink) -> AnyView {
    let (start, whom) = (if mailed { "E-mail queued. You can also give" } else { "Give" }, email.unwrap_or("one person"));
    let text = format!("{start} this link to {whom}. It works once, for seven days, and is not shown again.");
    view! { <OneTimeSecret text=link label="Invitation link">{text}</OneTimeSecret> }.into_any()
}
