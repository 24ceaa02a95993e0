//! The forms that add a connection, rename it and replace its token.

use api::integrations::{AddConnection, RenameConnection, ReplaceToken};
use leptos::prelude::*;
use model::ids::ConnectionId;
use model::integration::{ConnectionKind, EVENT_TYPES, Purpose};

use super::guide::{Guide, guide};
use super::secret::form_for_secret;
use super::{Context, hidden_fields};
use crate::components::{Call, CallForm, Field, FormError, field_errors};

pub(super) fn add_form(page: Context, kind: ConnectionKind) -> AnyView {
    match kind.purpose() {
        Purpose::Webhook | Purpose::CodeHost => form_for_secret(page, move |call| connection_form(page, kind, call)),
        Purpose::Channel | Purpose::DirectMessages => {
            connection_form(page, kind, page.prompt.call("Connection added. Send a test to try it."))
        }
    }
}

fn connection_form(page: Context, kind: ConnectionKind, call: Call<AddConnection>) -> AnyView {
    let choices = match kind.purpose() {
        Purpose::Webhook => Some(event_choices()),
        Purpose::CodeHost => Some(choice("requires_design", "true", "Fail pull requests that name no design")),
        Purpose::Channel | Purpose::DirectMessages => None,
    };
    let problem = field_errors(move || call.value().get(), &["name", "url", "token"]);
    let Guide { steps, address: (label, hint), is_address_optional, token } = guide(kind);
    let fields = hidden_fields(vec![("team", page.team.get_value()), ("kind", kind.as_str().into())]);
    let token = token.map(|label| token_field(label, problem("token")));
    view! {
        <CallForm to=call class="stack">
            {fields}
            <p>{steps}</p>
            <Field name="url" label hint optional=is_address_optional maxlength=2000 problem=problem("url")/>
            {token}
            {name_field(String::new(), problem("name"))}
            {choices}
            <FormError problem=problem("")/>
            {page.prompt.buttons("Add", false, call.pending())}
        </CallForm>
    }
    .into_any()
}

pub(super) fn token_form(page: Context, connection: ConnectionId, kind: ConnectionKind) -> AnyView {
    let call = page.prompt.call::<ReplaceToken>("Token replaced. Send a test to try it.");
    let problem = field_errors(move || call.value().get(), &["token"]);
    let Guide { steps, token, .. } = guide(kind);
    view! {
        <CallForm to=call class="stack">
            {hidden_fields(page.fields(connection))}
            <p>{steps}</p>
            {token_field(token.unwrap_or("Token"), problem("token"))}
            <FormError problem=problem("")/>
            {page.prompt.buttons("Replace token", false, call.pending())}
        </CallForm>
    }
    .into_any()
}

pub(super) fn name_form(page: Context, connection: ConnectionId, name: String) -> AnyView {
    let call = page.prompt.call::<RenameConnection>("Connection renamed.");
    let problem = field_errors(move || call.value().get(), &["name"]);
    view! {
        <CallForm to=call class="stack">
            {hidden_fields(page.fields(connection))}
            {name_field(name, problem("name"))}
            <FormError problem=problem("")/>
            {page.prompt.buttons("Rename", false, call.pending())}
        </CallForm>
    }
    .into_any()
}

fn name_field(value: String, problem: Signal<Option<String>>) -> AnyView {
    view! { <Field name="name" label="Name" hint="Tells other admins what it is for." value optional=true maxlength=100 problem/> }
        .into_any()
}

fn token_field(label: &'static str, problem: Signal<Option<String>>) -> AnyView {
    view! { <Field name="token" label kind="password" autocomplete="new-password" maxlength=1000 problem/> }.into_any()
}

fn event_choices() -> AnyView {
    view! {
        <fieldset class="field">
            <legend>"Events"</legend>
            <p class="hint">"Choose none to get all, including those that later releases add."</p>
            <div class="event-types">{EVENT_TYPES.map(|name| choice("types[]", name, name)).collect_view()}</div>
        </fieldset>
    }
    .into_any()
}

fn choice(name: &'static str, value: &'static str, caption: &'static str) -> AnyView {
    view! { <label class="choice"><input type="checkbox" name=name value=value/> <span>{caption}</span></label> }.into_any()
}
