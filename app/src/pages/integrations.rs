//! A team's webhooks, chat and code hosts, for its admins.

mod card;
mod form;
mod guide;
mod log;
mod secret;

use api::integrations::ListConnections;
use api::teams::GetTeam;
use leptos::prelude::*;
use model::ids::ConnectionId;
use model::integration::{Connection, ConnectionKind, Connections, Purpose};
use model::team::Team;

use super::operating::operator::prompt::Prompt;
use super::params::text_param;
use super::people::team_settings::{settings_page, settings_section};
use crate::backend;
use crate::components::{Icon, Notice, Refetchable, ResourceView, Tone, page_resource};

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

#[component]
pub fn IntegrationsRoute() -> impl IntoView {
    let slug = text_param("team");
    let from = page_resource(
        move || slug.get(),
        |slug| async move { Ok((backend::call(GetTeam { team: slug.clone() }).await?, backend::call(ListConnections { team: slug }).await?)) },
    );
    let render = |(team, first): (Team, Connections)| settings_section(&team, |team, _| view! { <Sections team first/> }.into_any());
    settings_page("Integrations", view! { <ResourceView page=true from render/> }.into_any())
}

#[component]
fn Sections(team: String, first: Connections) -> impl IntoView {
    let (has_key, slug, prompt) = (first.has_key, team.clone(), Prompt::default());
    let list = Refetchable::new(first, move || backend::call(ListConnections { team: slug.clone() }));
    Effect::new(move || {
        if prompt.changes() > 0 {
            list.refetch();
        }
    });
    let page = Context { team: StoredValue::new(team), list, prompt };
    let webhooks = "Quorum posts a signed event to your address whenever something happens to a design.";
    let chat = "A channel hears when a review starts and how it ends. Direct messages tell people when it is their turn.";
    let code_hosts = "A pull request that names a design gets a status, which turns green once the design is accepted.";
    view! {
        <div class="integrations stack loose">
            {(!has_key).then(no_key_notice)}
            {section(page, "Webhooks", webhooks, &[Purpose::Webhook])}
            {section(page, "Chat", chat, &[Purpose::Channel, Purpose::DirectMessages])}
            {section(page, "Code hosts", code_hosts, &[Purpose::CodeHost])}
            {prompt.view()}
        </div>
    }
    .into_any()
}

fn no_key_notice() -> AnyView {
    view! {
        <Notice tone=Tone::Warning>
            <strong>"Nothing can be connected yet. "</strong>
            "This server has no key to encrypt secrets with. Ask its operator to set " <code>"QUORUM_SECRETS_KEY"</code>
            " to the output of " <code>"openssl rand -hex 32"</code> " and restart Quorum."
        </Notice>
    }
    .into_any()
}

/// Cards keep their elements across updates, so that they lose neither the focus nor a test's result.
fn section(page: Context, name: &'static str, about: &'static str, purposes: &'static [Purpose]) -> AnyView {
    let belongs = move |kind: ConnectionKind| purposes.contains(&kind.purpose());
    let connections = move || page.list.with(|list| list.items.iter().filter(|item| belongs(item.kind)).cloned().collect::<Vec<_>>());
    let card = move |connection: Connection| card::card(page, connection);
    let has_key = page.list.with_untracked(|list| list.has_key);
    let button = move |kind: ConnectionKind| {
        let open = move |_| page.prompt.show(kind.title(), move || form::add_form(page, kind));
        view! {
            <button type="button" class="button" disabled=!has_key on:click=open>
                <Icon name="plus"/>
                <span class="aside">"Add "</span>
                {kind.title()}
            </button>
        }
    };
    let buttons = ConnectionKind::ALL.into_iter().filter(|kind| belongs(*kind)).map(button).collect_view();
    view! {
        <section class="stack" aria-label=name>
            <div class="stack tight"><h2>{name}</h2> <p class="muted">{about}</p></div>
            <For each=connections key=|connection| connection.id children=card/>
            <div class="line">{buttons}</div>
        </section>
    }
    .into_any()
}

fn hidden_fields(fields: Vec<(&'static str, String)>) -> AnyView {
    fields.into_iter().map(|(name, value)| view! { <input type="hidden" name=name value=value/> }).collect_view().into_any()
}
