//! One connection: its state, its test, and what an admin can do with it.

use api::integrations::{RemoveConnection, SwitchConnection, TakeOverConnection, TestConnection};
use leptos::prelude::*;
use model::integration::{Connection, ConnectionKind, Delivery, DeliveryState, Purpose};

use super::form::{name_form, token_form};
use super::guide::{guide, secret_steps};
use super::log::log;
use super::secret::{inbound_address, renewal_form};
use super::{Context, hidden_fields};
use crate::components::{Badge, Call, CallError, CallForm, Icon, Menu, Notice, Question, SettingFold, SubmitButton, Tone};
use crate::pages::signing_in::auth::on_success;

/// Starts unfolded if there is something to do: test a new connection, or read why one fails.
pub(super) fn row(page: Context, first: Connection, is_new: bool) -> AnyView {
    let (open, kind) = (RwSignal::new(is_new || trouble(&first).is_some()), first.kind);
    let (id, title, details) = (first.id, format!("Deliveries to {}", first.label), details(&first));
    let current = Memo::new({
        let first = first.clone();
        move |_| page.list.with(|list| list.items.iter().find(|item| item.id == id).unwrap_or(&first).clone())
    });
    let is_on = Memo::new(move |_| current.with(|current| current.off.is_none()));
    let name = Memo::new(move |_| current.with(name_or_place));
    let is_orphaned = Memo::new(move |_| current.with(|current| current.orphaned));
    let menu = move || {
        let name = name.get();
        untrack(|| menu(page, current, &name))
    };
    let (test, switch) = (Call::<TestConnection>::new(), Call::<SwitchConnection>::new());
    on_success(test.value().into(), move |_| page.list.refetch());
    on_success(switch.value().into(), move |()| page.list.refetch());
    let toggle = move |_| switch.send(&SwitchConnection { team: page.team.get_value(), connection: id, on: !is_on.get_untracked() });
    let take_over = move |_| ask_to_take_over(page, &current.get_untracked());
    let show_log = move |_| page.prompt.show(title.clone(), move || log(page, id));
    let result = move || test.value().get()?.ok().map(test_result);
    let fields = hidden_fields(page.fields(id));
    let (detail, badge) = (Signal::derive(move || current.with(origin)), (move || current.with(badge)).into_any());
    let show_guide = move |_| page.prompt.show(format!("How to set up: {}", kind.title()), move || steps(kind));
    view! {
        <section class="connection" aria-label=move || name.get()>
            <SettingFold label=name detail badge=Some(badge) button="Details…" open>
                {details}
                {move || current.with(trouble)}
                <CallError of=switch.value()/>
                <CallError of=test.value()/>
                <div role="status">{result}</div>
                <div class="line">
                    <CallForm to=test>{fields} <SubmitButton pending=test.pending() class="compact" needs_script=true>"Send a test"</SubmitButton></CallForm>
                    <button type="button" class="button compact" on:click=show_log>"Deliveries"</button>
                    <button type="button" class="button compact" on:click=show_guide>"How to set up"</button>
                    <Show when=move || is_on.get() || !is_orphaned.get()>
                        <button type="button" class="button compact" on:click=toggle>{move || if is_on.get() { "Switch off" } else { "Switch on" }}</button>
                    </Show>
                    <Show when=move || is_orphaned.get()><button type="button" class="button compact" on:click=take_over>"Take over…"</button></Show>
                    {menu}
                </div>
            </SettingFold>
        </section>
    }
    .into_any()
}

fn steps(kind: ConnectionKind) -> AnyView {
    let secret = matches!(kind.purpose(), Purpose::Webhook | Purpose::CodeHost).then(|| {
        view! { <p>{secret_steps(kind)}</p> <p class="muted">"The secret is shown only once. For a new one, choose Renew secret."</p> }
    });
    view! { <div class="stack"><p>{guide(kind).steps}</p> {secret}</div> }.into_any()
}

fn name_or_place(connection: &Connection) -> String {
    connection.name.clone().unwrap_or_else(|| place(connection))
}

fn place(connection: &Connection) -> String {
    format!("{} at {}", connection.kind.title(), connection.label)
}

/// Says who answers for it, and where it leads if its name does not.
fn origin(connection: &Connection) -> String {
    let sentences = [
        connection.name.as_ref().map(|_| format!("{}.", place(connection))),
        connection.added_by.as_ref().map(|person| format!("Added by {}.", person.name)),
        connection.taken_over_by.as_ref().map(|person| format!("Taken over by {}.", person.name)),
    ];
    sentences.into_iter().flatten().collect::<Vec<_>>().join(" ")
}

fn ask_to_take_over(page: Context, connection: &Connection) {
    let text = match connection.kind.purpose() {
        Purpose::Webhook => {
            "Take it over only if you know who reads at this address. It also gets the events that have waited. \
            Renew its secret afterwards if a leaver knows it."
        }
        Purpose::Channel => "Take it over only if you know who reads this channel. It also gets the messages that have waited.",
        Purpose::DirectMessages => "Take it over only if the bot is in your team’s own chat. Replace its token if a leaver knows it.",
        Purpose::CodeHost => {
            "Take it over only if this is your team’s code host. Replace its token and renew its secret if a leaver knows them."
        }
    };
    page.prompt.confirm::<TakeOverConnection>(Question {
        title: format!("Take over {}?", name_or_place(connection)),
        text,
        button: "Take over",
        danger: false,
        done: "You answer for this connection now.",
        fields: page.fields(connection.id),
    });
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

fn trouble(Connection { off, problem, orphaned, .. }: &Connection) -> Option<AnyView> {
    let left = "The admin who answered for it has left, is suspended or is no longer an admin.";
    let state = match (orphaned, off) {
        (true, Some(_)) => Some(format!("{left} Nothing is sent until you take it over.")),
        (true, None) => Some(format!("{left} It still sets statuses with their token.")),
        (false, off) => off.as_ref().map(|why| format!("{why} Nothing is sent until you switch it on.")),
    };
    let failure = problem.as_ref().filter(|_| off.is_none()).map(|why| format!("The last delivery failed. {why}"));
    let text = state.into_iter().chain(failure).collect::<Vec<_>>().join(" ");
    (!text.is_empty()).then(|| view! { <Notice tone=Tone::Warning>{text}</Notice> }.into_any())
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

fn menu(page: Context, current: Memo<Connection>, name: &str) -> AnyView {
    let (Connection { id, kind, .. }, prompt) = (current.get(), page.prompt);
    let form = move || name_form(page, id, current.get_untracked().name.unwrap_or_default());
    let rename = prompt.item("pencil", "Rename…", "Rename the connection".into(), form);
    let take_over = move |_| ask_to_take_over(page, &current.get_untracked());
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
            {rename}
            <button type="button" on:click=take_over><Icon name="users"/> "Take over…"</button>
            {renew}
            {replace}
            <button type="button" class="danger" on:click=remove><Icon name="trash-2"/> "Remove…"</button>
        </Menu>
    }
    .into_any()
}
