//! One connection: its state, its test, and what an admin can do with it.

use api::integrations::{RemoveConnection, SwitchConnection, TestConnection};
use leptos::prelude::*;
use model::integration::{Connection, Delivery, DeliveryState, Purpose};

use super::form::token_form;
use super::log::log;
use super::secret::{inbound_address, renewal_form};
use super::{Context, hidden_fields};
use crate::components::{Badge, Call, CallError, CallForm, Icon, Menu, Notice, SubmitButton, Tone};
use crate::pages::operating::operator::prompt::Question;
use crate::pages::signing_in::auth::on_success;

pub(super) fn card(page: Context, first: Connection) -> AnyView {
    let (id, name) = (first.id, format!("{} at {}", first.kind.title(), first.label));
    let (label, title, details) = (name.clone(), format!("Deliveries to {}", first.label), details(&first));
    let current = Memo::new({
        let first = first.clone();
        move |_| page.list.with(|list| list.items.iter().find(|item| item.id == id).unwrap_or(&first).clone())
    });
    let is_on = Memo::new(move |_| current.with(|current| current.off.is_none()));
    let menu = menu(page, &first, &name);
    let (test, switch) = (Call::<TestConnection>::new(), Call::<SwitchConnection>::new());
    on_success(test.value().into(), move |_| page.list.refetch());
    on_success(switch.value().into(), move |()| page.list.refetch());
    let toggle = move |_| switch.send(&SwitchConnection { team: page.team.get_value(), connection: id, on: !is_on.get_untracked() });
    let show_log = move |_| page.prompt.show(title.clone(), move || log(page, id));
    let result = move || test.value().get()?.ok().map(test_result);
    let fields = hidden_fields(page.fields(id));
    view! {
        <section class="card padded stack" aria-label=label>
            <div class="line title"><h3>{name}</h3> {move || current.with(badge)} {menu}</div>
            {details}
            {move || current.with(trouble)}
            <CallError of=switch.value()/>
            <CallError of=test.value()/>
            <div role="status">{result}</div>
            <div class="line">
                <CallForm to=test>{fields} <SubmitButton pending=test.pending() class="" needs_script=true>"Send a test"</SubmitButton></CallForm>
                <button type="button" class="button" on:click=show_log>"Deliveries"</button>
                <button type="button" class="button" on:click=toggle>{move || if is_on.get() { "Switch off" } else { "Switch on" }}</button>
            </div>
        </section>
    }
    .into_any()
}

fn details(connection: &Connection) -> Option<AnyView> {
    let text = match (connection.kind.purpose(), &connection.types) {
        (Purpose::Webhook, Some(types)) => format!("Gets {}.", types.join(", ")),
        (Purpose::Webhook, None) => "Gets all events.".into(),
        (Purpose::CodeHost, _) => {
            format!("A pull request that names no design {}.", if connection.requires_design { "fails" } else { "passes" })
        }
        (Purpose::Channel | Purpose::DirectMessages, _) => return None,
    };
    Some(view! { <p class="muted">{text}</p> {inbound_address(connection)} }.into_any())
}

fn badge(connection: &Connection) -> AnyView {
    let (tone, text) = match (&connection.off, &connection.problem) {
        (Some(_), _) => (Tone::Plain, "Off"),
        (None, Some(_)) => (Tone::Warning, "Failing"),
        (None, None) => (Tone::Success, "On"),
    };
    view! { <Badge tone dotted=true text/> }.into_any()
}

fn trouble(Connection { off, problem, .. }: &Connection) -> Option<AnyView> {
    let off = off.as_ref().map(|why| format!("{why} Nothing is sent until you switch it on."));
    let text = off.or_else(|| problem.as_ref().map(|why| format!("The last delivery failed. {why}")))?;
    Some(view! { <Notice tone=Tone::Warning>{text}</Notice> }.into_any())
}

fn test_result(Delivery { state, outcome, .. }: Delivery) -> AnyView {
    let (tone, result) = match state {
        DeliveryState::Delivered => (Tone::Success, "The test worked."),
        DeliveryState::Failed => (Tone::Warning, "The test failed."),
        DeliveryState::Waiting | DeliveryState::Skipped => (Tone::Plain, "Nothing was sent."),
    };
    let text = format!("{result} {}", outcome.unwrap_or_default());
    view! { <Notice tone>{text}</Notice> }.into_any()
}

fn menu(page: Context, connection: &Connection, name: &str) -> AnyView {
    let (id, kind, prompt) = (connection.id, connection.kind, page.prompt);
    let renew = matches!(kind.purpose(), Purpose::Webhook | Purpose::CodeHost)
        .then(|| prompt.item("key-round", "Renew secret…", "Renew the secret?".into(), move || renewal_form(page, id)));
    let replace = matches!(kind.purpose(), Purpose::DirectMessages | Purpose::CodeHost)
        .then(|| prompt.item("pencil", "Replace token…", "Replace the token".into(), move || token_form(page, id, kind)));
    let question = Question {
        title: format!("Remove {name}?"),
        text: "Quorum deletes its secrets and its deliveries, including those that still wait. You cannot undo this.",
        button: "Remove",
        danger: true,
        done: "Connection removed.",
        fields: page.fields(id),
    };
    let remove = move |_| prompt.confirm::<RemoveConnection>(question.clone());
    let label = format!("More about {name}");
    view! {
        <Menu id=format!("connection-{id}") label>
            {renew}
            {replace}
            <button type="button" class="danger" on:click=remove><Icon name="trash-2"/> "Remove…"</button>
        </Menu>
    }
    .into_any()
}
