//! One connection: its state, its test, and what an admin can do with it.

use api::integrations::{RemoveConnection, SwitchConnection, TakeOverConnection, TestConnection};
use leptos::prelude::*;
use model::integration::{Connection, ConnectionKind, Delivery, DeliveryState, Purpose};

use super::edit::edit_form;
use super::guide::{guide, secret_steps};
use super::log::log;
use super::secret::{inbound_address, renewal_form};
use super::state::{badge, details, trouble};
use super::{Context, hidden_fields};
use crate::components::{Call, CallError, CallForm, Icon, Menu, Notice, Question, SettingFold, SubmitButton, Tone};
use crate::pages::signing_in::auth::on_success;

/// Starts unfolded if there is something to do: test a new connection, or read why one fails.
pub(super) fn row(page: Context, first: Connection, is_new: bool) -> AnyView {
    let (open, kind) = (RwSignal::new(is_new || trouble(&first).is_some()), first.kind);
    let (id, address) = (first.id, inbound_address(&first));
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
    // A test says nothing of an edited connection.
    let tested = RwSignal::new(None);
    on_success(test.value().into(), move |delivery| {
        tested.set(Some(delivery));
        page.list.refetch();
    });
    on_success(switch.value().into(), move |()| page.list.refetch());
    let toggle = move |_| switch.send(&SwitchConnection { team: page.team.get_value(), connection: id, on: !is_on.get_untracked() });
    let take_over = move |_| ask_to_take_over(page, &current.get_untracked());
    let edit = move |_| {
        tested.set(None);
        page.prompt.show(format!("Edit {}", name.get_untracked()), move || edit_form(page, &current.get_untracked()));
    };
    let show_log = move |_| page.prompt.show(format!("Deliveries of {}", name.get_untracked()), move || log(page, id));
    let result = move || test.value().get()?.ok().and(tested.get()).map(test_result);
    let lost_header = lost_header_notice(current);
    let fields = hidden_fields(page.fields(id));
    let (detail, badge) = (Signal::derive(move || current.with(origin)), (move || current.with(badge)).into_any());
    let show_guide = move |_| page.prompt.show(format!("How to set up: {}", kind.title()), move || steps(kind));
    view! {
        <section class="connection" aria-label=move || name.get()>
            <SettingFold label=name detail badge=Some(badge) button="Details…" open>
                {move || current.with(details)}
                {address}
                {move || current.with(trouble)}
                <CallError of=switch.value()/>
                <CallError of=test.value()/>
                <div role="status">{result} {lost_header}</div>
                <div class="line">
                    <CallForm to=test>{fields} <SubmitButton pending=test.pending() class="compact" needs_script=true>"Send a test"</SubmitButton></CallForm>
                    <button type="button" class="button compact" on:click=edit>"Edit…"</button>
                    <button type="button" class="button compact" on:click=show_log>"Deliveries"</button>
                    <button type="button" class="button compact" on:click=show_guide>"How to set up"</button>
                    <Show when=move || is_on.get() || current.with(|current| !current.orphaned && !current.lacks_key)>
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

/// Another host discards the header, which an admin may not expect.
fn lost_header_notice(current: Memo<Connection>) -> AnyView {
    let has_header = move || current.with(|current| current.has_authorization);
    let was_set = Memo::new(move |had| has_header() || had == Some(&true));
    let notice = || view! { <Notice tone=Tone::Warning>"The Authorization header was removed. If this address needs one, enter it under Edit."</Notice> };
    // With `&&`, the memo would not run while the header is set.
    (move || matches!((has_header(), was_set.get()), (false, true)).then(notice)).into_any()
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
            Renew its secret afterwards if someone who has left knows it."
        }
        Purpose::Channel => "Take it over only if you know who reads this channel. It also gets the messages that have waited.",
        Purpose::DirectMessages => {
            "Take it over only if the bot is in your team’s own chat. Replace its token if someone who has left knows it."
        }
        Purpose::CodeHost => {
            "Take it over only if this is your team’s code host. Replace its token and renew its secret if someone who has left knows them."
        }
    };
    page.prompt.confirm::<TakeOverConnection>(Question {
        title: format!("Take over {}?", name_or_place(connection)),
        text,
        button: "Take over",
        danger: false,
        done: "You are responsible for this integration now.",
        fields: page.fields(connection.id),
    });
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
    let take_over = move |_| ask_to_take_over(page, &current.get_untracked());
    let renew = matches!(kind.purpose(), Purpose::Webhook | Purpose::CodeHost)
        .then(|| prompt.item("key-round", "Renew secret…", "Renew the secret?".into(), move || renewal_form(page, id)));
    let question = Question {
        title: format!("Remove {name}?"),
        text: "Quorum deletes its secrets and its deliveries, including those that still wait. You cannot undo this.",
        button: "Remove",
        danger: true,
        done: "Integration removed.",
        fields: page.fields(id),
    };
    let remove = move |_| prompt.confirm::<RemoveConnection>(question.clone());
    let label = format!("More about {name}");
    view! {
        <Menu id=format!("connection-{id}") label>
            <button type="button" on:click=take_over><Icon name="users"/> "Take over…"</button>
            {renew}
            <button type="button" class="danger" on:click=remove><Icon name="trash-2"/> "Remove…"</button>
        </Menu>
    }
    .into_any()
}
