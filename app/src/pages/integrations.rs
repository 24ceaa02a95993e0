//! A team's webhooks, chat and code hosts, for its admins.

mod edit;
mod form;
mod guide;
mod log;
mod row;
mod secret;
mod state;

use api::integrations::ListConnections;
use leptos::prelude::*;
use model::ids::ConnectionId;
use model::integration::{Connection, ConnectionKind, Connections, Purpose};

use crate::backend;
use crate::components::{Notice, Prompt, Refetchable, SettingGroup, Tone};

/// What the parts of the page share.
#[derive(Clone, Copy)]
struct Context {
    team: StoredValue<String>,
    list: Refetchable<Connections>,
    prompt: Prompt,
}

impl Context {
    /// Returns the fields that name a connection in a form.
    fn fields(self, connection: ConnectionId) -> Vec<(&'static str, String)> {
        vec![("team", self.team.get_value()), ("connection", connection.to_string())]
    }
}

/// Rows keep their elements across updates, so that they lose neither the focus nor a test's result.
pub(super) fn integrations(team: String, first: Connections, is_sample: bool) -> AnyView {
    let (has_key, slug, prompt) = (first.has_key, team.clone(), Prompt::default());
    let known = StoredValue::new(first.items.iter().map(|connection| connection.id).collect::<Vec<_>>());
    let list = Refetchable::new(first, move || backend::call(ListConnections { team: slug.clone() }));
    prompt.on_change(move || list.refetch());
    // An admin sets a webhook up in another tab, and comes back to see whether its event has arrived.
    let returned = window_event_listener(leptos::ev::focus, move |_| list.refetch());
    on_cleanup(move || returned.remove());
    let page = Context { team: StoredValue::new(team), list, prompt };
    let row = move |connection: Connection| {
        let is_new = known.with_value(|known| !known.contains(&connection.id));
        row::row(page, connection, is_new)
    };
    let lacks_key = Memo::new(move |_| list.with(|list| list.items.iter().any(|connection| connection.lacks_key)));
    let action = (has_key && !is_sample).then(|| add_menu(page));
    let about = if is_sample { "The sample team cannot have integrations. You can add them in a team of your own." } else { "" };
    view! {
        <SettingGroup id="integrations" title="Integrations" about action>
            {move || if lacks_key.get() { Some(missing_key_notice()) } else { (!has_key && !is_sample).then(no_key_notice) }}
            <For each=move || list.get().items key={|connection: &Connection| connection.id} children=row/>
            <Show when=move || list.with(|list| list.items.is_empty())>{what_can_be_connected()}</Show>
            {prompt.view()}
        </SettingGroup>
    }
    .into_any()
}

/// The kinds of connection in the menu's order: a heading, what they do, and their purposes.
const USES: [(&str, &str, &[Purpose]); 3] = [
    (
        "Chat",
        "A channel hears when a review starts and how it ends. Direct messages tell people when it is their turn.",
        &[Purpose::Channel, Purpose::DirectMessages],
    ),
    (
        "Code hosts",
        "A pull request that names a design gets a status, which turns green once the design is accepted.",
        &[Purpose::CodeHost],
    ),
    ("Webhooks", "Quorum posts a signed event to your address whenever something happens to a design.", &[Purpose::Webhook]),
];

fn what_can_be_connected() -> AnyView {
    let line = |(name, about, _): (&'static str, &'static str, _)| view! { <p><strong>{name}". "</strong>{about}</p> };
    view! { <div class="setting unconnected"><p>"Nothing is connected yet."</p> {USES.map(line).collect_view()}</div> }.into_any()
}

fn add_menu(page: Context) -> AnyView {
    let item = move |kind: ConnectionKind| {
        let open = move |_| page.prompt.show(kind.title(), move || form::add_form(page, kind));
        view! { <button type="button" on:click=open>{kind.title()}</button> }
    };
    let group = move |(name, _, purposes): (&'static str, &str, &'static [Purpose])| {
        let items = ConnectionKind::ALL.into_iter().filter(|kind| purposes.contains(&kind.purpose())).map(item).collect_view();
        view! { <div role="group" aria-label=name><p aria-hidden="true">{name}</p> {items}</div> }
    };
    view! {
        <button type="button" class="button compact" popovertarget="add-connection" aria-label="Add an integration">"Add…"</button>
        <div class="menu" id="add-connection" popover="auto">{USES.map(group).collect_view()}</div>
    }
    .into_any()
}

fn missing_key_notice() -> AnyView {
    view! {
        <Notice tone=Tone::Warning>
            <strong>"The server lacks the key that these integrations were saved with. "</strong>
            "Ask its operator to put the earlier key back into " <code>"QUORUM_SECRETS_KEY"</code>
            " and restart Quorum. A new key cannot decrypt them. Remove them and add them again only if that key is lost for good."
        </Notice>
    }
    .into_any()
}

/// It does not advise a new key, because other teams' connections may need an earlier one.
fn no_key_notice() -> AnyView {
    view! {
        <Notice tone=Tone::Warning>
            <strong>"Nothing can be connected yet. "</strong>
            "This server has no key to encrypt secrets with. Ask its operator to set " <code>"QUORUM_SECRETS_KEY"</code>
            ". The command " <code>"quorum check"</code> " says how."
        </Notice>
    }
    .into_any()
}

fn hidden_fields(fields: Vec<(&'static str, String)>) -> AnyView {
    fields.into_iter().map(|(name, value)| view! { <input type="hidden" name=name value=value/> }).collect_view().into_any()
}
