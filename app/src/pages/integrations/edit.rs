//! The form that edits a connection. Its address and its secrets never reach the page, so their fields start empty.

use api::integrations::EditConnection;
use leptos::prelude::*;
use model::integration::{Connection, Purpose};

use super::form::{HEADER_HINT, choice, event_choices, header_field, name_field, token_field};
use super::guide::guide;
use super::{Context, hidden_fields};
use crate::components::{CallForm, Field, FormError, field_errors};

const KEPT: &str = "Leave it empty to keep the saved one. Enter it again if you change the host, port or scheme.";

pub(super) fn edit_form(page: Context, connection: &Connection) -> AnyView {
    let call = page.prompt.call::<EditConnection>("Integration saved.");
    let problem = field_errors(move || call.value().get(), &["name", "url", "token", "authorization"]);
    let (fields, name) = (hidden_fields(page.fields(connection.id)), connection.name.clone().unwrap_or_default());
    let credential = match guide(connection.kind).token {
        Some(label) => token_field(label, Some(KEPT), problem("token")),
        None => header_field(if connection.has_authorization { KEPT } else { HEADER_HINT }, problem("authorization")),
    };
    let removal = connection.has_authorization.then(|| choice("remove_authorization", "true", "Remove the saved header", false));
    let (hint, choices) = (address_hint(connection), choices(connection));
    view! {
        <CallForm to=call class="stack">
            {fields}
            {name_field(name, problem("name"))}
            <Field name="url" label="New address" hint optional=true maxlength=2000 problem=problem("url")/>
            {credential}
            {removal}
            {choices}
            <FormError problem=problem("")/>
            {page.prompt.buttons("Save", false, call.pending())}
        </CallForm>
    }
    .into_any()
}

fn address_hint(Connection { kind, label, .. }: &Connection) -> String {
    let more = match kind.purpose() {
        Purpose::CodeHost => "Change it if this server has moved. For another server, add an integration.",
        _ => "A new address also gets the deliveries that wait.",
    };
    format!("Leave it empty to keep {label}. {more}")
}

/// A box without a tick sends nothing, which would mean “no change”, so hidden fields speak for the boxes.
fn choices(connection: &Connection) -> Option<AnyView> {
    match connection.kind.purpose() {
        Purpose::Webhook => {
            let events = event_choices(connection.types.as_deref().unwrap_or_default());
            Some(view! { <input type="hidden" name="types[]" value=""/> {events} }.into_any())
        }
        Purpose::CodeHost => {
            let required = RwSignal::new(connection.requires_design);
            let choice = view! {
                <input type="hidden" name="requires_design" value=move || required.get().to_string()/>
                <label class="choice">
                    <input type="checkbox" checked=required.get_untracked() on:change:target=move |event| required.set(event.target().checked())/>
                    <span>"Fail pull requests that name no design"</span>
                </label>
            };
            Some(choice.into_any())
        }
        Purpose::Channel | Purpose::DirectMessages => None,
    }
}
