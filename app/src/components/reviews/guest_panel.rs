//! A proposal's guest links, with their answers and the form that creates one.

use api::shares::{CreateShare, RevokeShare};
use leptos::prelude::*;
use model::share::{Share, Shares};
use model::team::NewLink;

use super::guest_form::{DEFAULT_DAYS, GuestForm, share_fields};
use crate::components::{Call, CallError, CallForm, FormError, Icon, OneTimeSecret, Timestamp, field_errors};

/// Renders nothing if there are no links and the user cannot create one.
#[component]
pub fn GuestPanel(
    shares: Memo<Option<Shares>>,
    /// Called after a link was created or revoked.
    changed: Callback<()>,
) -> impl IntoView {
    let (create, revoke) = (Call::<CreateShare>::new(), Call::<RevokeShare>::new());
    Effect::watch(move || create.version().get() + revoke.version().get(), move |_, _, _| changed.run(()), false);
    // Memos, so that typed text and the new link survive updates of the list.
    let kinds = Memo::new(move |_| shares.with(|shares| shares.as_ref().map(|shares| shares.kinds.clone()).unwrap_or_default()));
    let shown = Memo::new(move |_| shares.with(|shares| shares.as_ref().is_some_and(|all| !all.links.is_empty() || !all.kinds.is_empty())));
    let problem = field_errors(move || create.value().get(), &["name", "email"]);
    let (general, name, email) = (problem(""), problem("name"), problem("email"));
    let rows = move || shares.get().map(|all| all.links.iter().map(|link| link_row(link.clone(), &all, create, revoke)).collect_view());
    let form = move || {
        let kinds = kinds.get();
        kinds.last().copied().map(|first| view! { <GuestForm shares kinds first create name email/> })
    };
    let panel = move || {
        view! {
            <section class="reviews guests" aria-label="Guests">
                <h2><Icon name="link"/>"Guests"</h2>
                <ol class="plain">{rows}</ol>
                <CallError of=revoke.value()/>
                {form}
                <FormError problem=general/>
                {move || create.value().get().and_then(Result::ok).map(new_link)}
            </section>
        }
        .into_any()
    };
    move || shown.get().then(panel)
}

fn link_row(link: Share, all: &Shares, create: Call<CreateShare>, revoke: Call<RevokeShare>) -> AnyView {
    let Share { id, summary, status, answer, expires, again } = link;
    let again = again.map(|(kind, name, email)| {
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
    let revoke = (all.may_revoke && expires.is_some()).then(|| {
        view! {
            <CallForm to=revoke>
                <input type="hidden" name="share" value=id.to_string()/>
                <button class="button quiet compact danger">"Revoke"</button>
            </CallForm>
        }
    });
    view! {
        <li class="review">
            <p>{summary}</p>
            {(!answer.is_empty()).then(|| view! { <p class="vote vote-summary">{answer}</p> })}
            <p class="small muted">{status} {expires.map(|at| view! { " · expires " <Timestamp at/> })}</p>
            <div class="line">{again} {revoke}</div>
        </li>
    }
    .into_any()
}

fn new_link(NewLink { link, mailed }: NewLink) -> AnyView {
    view! {
        <OneTimeSecret text=link label="Guest link">{mailed.then_some("E-mail queued. ")} "Copy this link now. It is not shown again."</OneTimeSecret>
    }
    .into_any()
}
