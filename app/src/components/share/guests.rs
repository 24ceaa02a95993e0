//! A proposal's guest links, with their answers and the form that creates one.

use api::shares::{CreateShare, RevokeShare};
use leptos::prelude::*;
use model::share::{Share, Shares};
use model::team::NewLink;

use super::guest_form::{DEFAULT_DAYS, GuestForm, share_fields};
use super::panel::Panel;
use crate::components::{Call, CallError, CallForm, FormError, OneTimeSecret, field_errors, focus_first, guest_row};
use crate::pages::links;

/// Renders nothing if there are no links and the user cannot create one, except to tell an admin where to allow them.
#[component]
pub(super) fn GuestPart(panel: Panel) -> impl IntoView {
    let (create, revoke, shares) = (Call::<CreateShare>::new(), Call::<RevokeShare>::new(), panel.part(|data| data.guests.clone()));
    panel.refetch_after(move || create.version().get() + revoke.version().get());
    let kinds = panel.part(|data| data.guests.as_ref().map_or_default(|shares| shares.kinds.clone()));
    let (is_admin, is_off) = (panel.is_admin(), panel.part(|data| data.guests.is_some() && !data.allows_guests));
    let has_content = panel.part(|data| data.guests.as_ref().is_some_and(|all| !all.links.is_empty() || !all.kinds.is_empty()));
    let can_allow = move || is_admin.get() && is_off.get();
    let problem = field_errors(move || create.value().get(), &["name", "email"]);
    let (general, name, email) = (problem(""), problem("name"), problem("email"));
    let rows = move || shares.get().map(|all| all.links.iter().map(|link| link_row(link.clone(), &all, create, revoke)).collect_view());
    let form = move || {
        let kinds = kinds.get();
        kinds.last().copied().map(|first| view! { <GuestForm shares kinds first create name email/> })
    };
    // The number of the response whose link the user has put away.
    let put_away = RwSignal::new(0);
    let on_done = Callback::new(move |()| {
        put_away.set(create.version().get_untracked());
        focus_first("#share .guests summary");
    });
    let created = move || create.value().get().and_then(Result::ok).filter(|_| put_away.get() != create.version().get());
    let settings = move || panel.ctx.team.with_value(|team| links::team_settings(team, "access"));
    view! {
        <Show when=move || has_content.get() || can_allow()>
            <section class="reviews guests" aria-label="Guest links">
                <h2>"Guest links"</h2>
                {move || can_allow().then(|| view! { <p class="muted">"They are off in this team. " <a href=settings()>"Allow guests"</a></p> })}
                <ol class="plain">{rows}</ol>
                <CallError of=revoke.value()/>
                {form}
                <FormError problem=general/>
                {move || created().map(|link| new_link(link, on_done))}
            </section>
        </Show>
    }
    .into_any()
}

fn link_row(link: Share, all: &Shares, create: Call<CreateShare>, revoke: Call<RevokeShare>) -> AnyView {
    let again = link.again.clone().map(|(kind, name, email)| {
        let (fields, button) = (share_fields(all), format!("Ask again about revision {}", all.revision));
        view! {
            <CallForm to=create>
                {fields}
                <input type="hidden" name="share[kind]" value=kind.as_str()/>
                <input type="hidden" name="share[name]" value=name/>
                <input type="hidden" name="share[email]" value=email/>
                <input type="hidden" name="share[days]" value=DEFAULT_DAYS/>
                <button class="button compact">{button}</button>
            </CallForm>
        }
    });
    let id = link.id;
    let revoke = (all.may_revoke && link.expires.is_some()).then(|| {
        view! {
            <CallForm to=revoke>
                <input type="hidden" name="share" value=id.to_string()/>
                <button class="button compact">"Revoke"</button>
            </CallForm>
        }
    });
    guest_row(link, Some(view! { <div class="line">{again} {revoke}</div> }.into_any()))
}

fn new_link(NewLink { link, mailed }: NewLink, on_done: Callback<()>) -> AnyView {
    view! {
        <OneTimeSecret text=link label="Guest link" on_done>
            {mailed.then_some("E-mail queued. ")} "Copy this link now. It is not shown again."
        </OneTimeSecret>
    }
    .into_any()
}
