//! The form that shares a revision with someone outside the team.

use api::shares::CreateShare;
use leptos::prelude::*;
use model::share::{ShareKind, Shares};

use crate::components::{Call, CallForm, Field, SubmitButton};

pub(super) const DEFAULT_DAYS: &str = "14";

#[component]
pub(super) fn GuestForm(
    shares: Memo<Option<Shares>>,
    /// The kinds to choose from.
    kinds: Vec<ShareKind>,
    /// The kind that is chosen at first.
    first: ShareKind,
    create: Call<CreateShare>,
    /// The error of the name field.
    name: Signal<Option<String>>,
    /// The error of the e-mail field.
    email: Signal<Option<String>>,
) -> impl IntoView {
    let chosen = RwSignal::new(first);
    let is_named = Memo::new(move |_| chosen.get() != ShareKind::Read);
    let choice = move |kind: ShareKind| {
        view! {
            <label class="choice">
                <input type="radio" name="share[kind]" value=kind.as_str() checked=kind == first on:change=move |_| chosen.set(kind)/>
                <span>{describe(kind)}</span>
            </label>
        }
    };
    let guest = move || {
        view! {
            <Field name="share[name]" id="guest-name" label="Guest’s name" problem=name/>
            <Field name="share[email]" id="guest-email" label="Guest’s e-mail" kind="email" problem=email/>
        }
    };
    let days = |days: &'static str| view! { <option value=days selected=days == DEFAULT_DAYS>{format!("{days} days")}</option> };
    view! {
        <details class="row-fold">
            <summary>{move || shares.with(|shares| shares.as_ref().map(|shares| format!("Share revision {}", shares.revision)))}</summary>
            <CallForm to=create class="stack">
                <p class="small muted">"A guest sees one revision. Their answer does not count as an approval."</p>
                {move || shares.with(|shares| shares.as_ref().map(share_fields))}
                <div class="stack tight" role="radiogroup" aria-label="Kind of link">{kinds.into_iter().rev().map(choice).collect_view()}</div>
                {move || is_named.get().then(guest)}
                <div class="field">
                    <label for="guest-days">"Expires after"</label>
                    <select class="input" id="guest-days" name="share[days]">{["7", DEFAULT_DAYS, "30", "90"].map(days).collect_view()}</select>
                </div>
                <div class="line"><SubmitButton pending=create.pending() needs_script=true>"Create guest link"</SubmitButton></div>
            </CallForm>
        </details>
    }
    .into_any()
}

/// Renders the hidden fields that name the revision.
pub(super) fn share_fields(shares: &Shares) -> AnyView {
    view! {
        <input type="hidden" name="share[proposal]" value=shares.proposal.to_string()/>
        <input type="hidden" name="share[revision]" value=shares.revision.to_string()/>
    }
    .into_any()
}

fn describe(kind: ShareKind) -> &'static str {
    match kind {
        ShareKind::Read => "Anyone with the link can read",
        ShareKind::Comment => "One guest can comment",
        ShareKind::SignOff => "One guest can sign off",
    }
}
