//! The form that adds a connection, and the fields that editing shares with it.

use api::integrations::AddConnection;
use leptos::prelude::*;
use model::integration::{ConnectionKind, EVENT_TYPES, Purpose};

use super::guide::{Guide, guide};
use super::secret::form_for_secret;
use super::{Context, hidden_fields};
use crate::components::{Call, CallForm, Field, FormError, field_errors};

pub(super) const HEADER_HINT: &str = "Only if the receiver asks for one, such as “Bearer abc123”. It is not shown again.";

pub(super) fn add_form(page: Context, kind: ConnectionKind) -> AnyView {
    match kind.purpose() {
        Purpose::Webhook | Purpose::CodeHost => form_for_secret(page, move |call| connection_form(page, kind, call)),
        Purpose::Channel | Purpose::DirectMessages => {
            connection_form(page, kind, page.prompt.call("Integration added. Send a test to try it."))
        }
    }
}

fn connection_form(page: Context, kind: ConnectionKind, call: Call<AddConnection>) -> AnyView {
    let choices = match kind.purpose() {
        Purpose::Webhook => Some(event_choices(&[])),
        Purpose::CodeHost => Some(choice("requires_design", "true", "Fail pull requests that name no design", false)),
        Purpose::Channel | Purpose::DirectMessages => None,
    };
    let problem = field_errors(move || call.value().get(), &["name", "url", "token", "authorization"]);
    let Guide { steps, address: (label, hint), is_address_optional, token } = guide(kind);
    let fields = hidden_fields(vec![("team", page.team.get_value()), ("kind", kind.as_str().into())]);
    let credential = match token {
        Some(label) => token_field(label, None, problem("token")),
        None => header_field(HEADER_HINT, problem("authorization")),
    };
    view! {
        <CallForm to=call class="stack">
            {fields}
            <p>{steps}</p>
            <Field name="url" label hint optional=is_address_optional maxlength=2000 problem=problem("url")/>
            {credential}
            {name_field(String::new(), problem("name"))}
            {choices}
            <FormError problem=problem("")/>
            {page.prompt.buttons("Add", false, call.pending())}
        </CallForm>
    }
    .into_any()
}

pub(super) fn name_field(value: String, problem: Signal<Option<String>>) -> AnyView {
    view! { <Field name="name" label="Name" hint="Tells other admins what it is for." value optional=true maxlength=100 problem/> }
        .into_any()
}

/// The field is optional if `if_empty` says what happens then.
pub(super) fn token_field(label: &'static str, if_empty: Option<&'static str>, problem: Signal<Option<String>>) -> AnyView {
    let (hint, optional) = (if_empty.unwrap_or_default(), if_empty.is_some());
    view! { <Field name="token" label hint optional kind="password" autocomplete="new-password" maxlength=1000 problem/> }.into_any()
}

/// It takes more than the server does, because nobody would see that a paste was cut short.
pub(super) fn header_field(hint: &'static str, problem: Signal<Option<String>>) -> AnyView {
    let label = "Authorization header";
    view! { <Field name="authorization" label hint optional=true kind="password" autocomplete="new-password" maxlength=5000 problem/> }
        .into_any()
}

pub(super) fn event_choices(chosen: &[String]) -> AnyView {
    let choices = EVENT_TYPES.map(|name| choice("types[]", name, name, chosen.iter().any(|one| one == name))).collect_view();
    view! {
        <fieldset class="field">
            <legend>"Events"</legend>
            <p class="hint">"Choose none to get all, including those that later releases add."</p>
            <div class="event-types">{choices}</div>
        </fieldset>
    }
    .into_any()
}

pub(super) fn choice(name: &'static str, value: &'static str, caption: &'static str, checked: bool) -> AnyView {
    view! { <label class="choice"><input type="checkbox" name=name value=value checked=checked/> <span>{caption}</span></label> }.into_any()
}
