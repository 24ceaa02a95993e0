//! Adds a connection, from what an admin has pasted.

use api::integrations::AddConnection;
use async_trait::async_trait;
use db::connections::NewConnection;
use db::locks::TeamLock;
use model::account::Caller;
use model::ids::ConnectionId;
use model::integration::{EVENT_TYPES, NewSecret, Purpose};
use platform::clock::fresh_id;
use url::{Position, Url};

use super::connections::{commit, find};
use super::secrets::Secrets;
use super::{chat, code_hosts};
use crate::input::identifiers;
use crate::operating::security_events::Action;
use crate::people::samples::limits::require_real_team;
use crate::{Error, Handle, Result, Service};

/// Every event is a row for each of them.
const MAX_CONNECTIONS: usize = 20;
const MAX_URL_BYTES: usize = 2_000;
const MAX_TOKEN_BYTES: usize = 1_000;

/// So many of an address's last characters tell it from another at the same host, as with a token.
const HINT_CHARS: usize = 4;

#[async_trait]
impl Handle<AddConnection> for Service {
    async fn handle(
        &self,
        caller: &Caller,
        AddConnection { team, kind, name, url, token, types, requires_design }: AddConnection,
    ) -> Result<NewSecret> {
        let grant = self.authorize_integrations(caller, &team).await?;
        require_real_team(&self.db, grant.team, "it cannot have connections").await?;
        let name = check_name(&name)?;
        // Chat and e-mail programs put these around an address.
        let url = url.trim().trim_matches(['<', '>', '"', '\'', '`']);
        let (url, types) = match kind.purpose() {
            Purpose::Webhook => (parse_address(url)?.into(), check_types(&types)?),
            Purpose::Channel | Purpose::DirectMessages => (chat::address(kind, url)?, Some(chat::event_types(kind))),
            Purpose::CodeHost => (code_hosts::address(kind, url)?, Some(code_hosts::event_types())),
        };
        let parsed = parse_address(&url)?;
        self.integrations.client.check(&parsed).map_err(|why| Error::invalid("url", why))?;
        let label = label(&parsed, kind.purpose());
        let needs_token = matches!(kind.purpose(), Purpose::DirectMessages | Purpose::CodeHost);
        let mut secrets = Secrets::new(url, if needs_token { check_token(&token)? } else { String::new() });
        if matches!(kind.purpose(), Purpose::Webhook | Purpose::CodeHost) {
            secrets.renew(self.clock.now());
        }
        let id = ConnectionId(fresh_id());
        let sealed = self.seal(id, &secrets)?;
        let mut change = self.change_team(grant, TeamLock::Members).await?;
        if db::connections::list(&mut *change.tx, Some(grant.team), None).await?.len() >= MAX_CONNECTIONS {
            return Err(Error::conflict("too-many-connections", "This team has reached the limit of 20 connections. Remove one first."));
        }
        let (team, added_by, types) = (grant.team, grant.account, types.as_deref());
        let new = NewConnection { id, team, kind, name, added_by, label: &label, secrets: &sealed, types, requires_design };
        db::connections::insert(&mut change.tx, new).await?;
        let row = find(&mut change, id).await?;
        commit(change, &row, (Action::ConnectionAdded, "added")).await?;
        Ok(NewSecret { connection: self.describe_connection(row), secret: secrets.signing })
    }
}

fn parse_address(address: &str) -> Result<Url> {
    let refuse = |message: &str| Error::invalid("url", message);
    if address.len() > MAX_URL_BYTES {
        return Err(refuse("An address can have at most 2,000 characters."));
    }
    let url = Url::parse(address).ok().filter(|url| url.has_host() && !address.contains(char::is_whitespace));
    let mut url = url.ok_or_else(|| refuse("Enter the whole address and nothing else, such as https://example.org/hook."))?;
    if !url.username().is_empty() || url.password().is_some() {
        return Err(refuse("Leave the user name and password out of the address."));
    }
    url.set_fragment(None);
    Ok(url)
}

/// Returns what pages and logs may show of an address. Many receivers have their secret in the path or the query.
fn label(url: &Url, purpose: Purpose) -> String {
    let (host, path) = (&url[Position::BeforeHost..Position::AfterPort], url[Position::BeforePath..].trim_end_matches('/'));
    if matches!(purpose, Purpose::Webhook | Purpose::Channel) && path.len() >= 4 * HINT_CHARS {
        // A parsed address is ASCII.
        return format!("{host}/…{}", &path[path.len() - HINT_CHARS..]);
    }
    host.to_owned()
}

fn check_types(types: &[String]) -> Result<Option<Vec<String>>> {
    if let Some(unknown) = types.iter().find(|kind| !EVENT_TYPES.contains(&kind.as_str())) {
        return Err(Error::invalid("types", format!("“{unknown}” is not a type of event. Choose from {}.", EVENT_TYPES.join(", "))));
    }
    let chosen = EVENT_TYPES.into_iter().map(String::from).filter(|kind| types.contains(kind));
    Ok((!types.is_empty()).then(|| chosen.collect()))
}

pub(super) fn check_name(name: &str) -> Result<Option<&str>> {
    (!name.trim().is_empty()).then(|| identifiers::name("name", name)).transpose()
}

pub(super) fn check_token(token: &str) -> Result<String> {
    let token = token.trim();
    if token.is_empty() || token.len() > MAX_TOKEN_BYTES || !token.bytes().all(|byte| byte.is_ascii_graphic()) {
        return Err(Error::invalid("token", "Paste the token alone, without spaces or quotes."));
    }
    Ok(token.to_owned())
}
