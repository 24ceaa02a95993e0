//! Checks what an admin has pasted into a connection's fields. No message repeats a secret.

use model::integration::{ConnectionKind, EVENT_TYPES, Purpose};
use url::{Origin, Position, Url};

use super::{chat, code_hosts};
use crate::input::identifiers;
use crate::{Error, Result, Service};

const MAX_URL_BYTES: usize = 2_000;
const MAX_TOKEN_BYTES: usize = 1_000;

/// So many of an address's last characters tell it from another at the same host, as with a token.
const HINT_CHARS: usize = 4;

/// An address that connections may reach.
pub(super) struct Address {
    pub url: String,
    pub label: String,
    /// Its scheme, host and port.
    pub origin: Origin,
}

impl Service {
    pub(super) fn check_connection_address(&self, kind: ConnectionKind, pasted: &str) -> Result<Address> {
        // Chat and e-mail programs put these around an address.
        let pasted = pasted.trim().trim_matches(['<', '>', '"', '\'', '`']);
        if pasted.contains('…') {
            return Err(Error::invalid("url", "This address is shortened with “…”. Enter the full address."));
        }
        let url = match kind.purpose() {
            Purpose::Webhook => parse_address(pasted)?.into(),
            Purpose::Channel | Purpose::DirectMessages => chat::address(kind, pasted)?,
            Purpose::CodeHost => code_hosts::address(kind, pasted)?,
        };
        let parsed = parse_address(&url)?;
        self.integrations.client.check(&parsed).map_err(|why| Error::invalid("url", why))?;
        Ok(Address { url, label: label(&parsed, kind.purpose()), origin: parsed.origin() })
    }
}

pub(super) fn parse_address(address: &str) -> Result<Url> {
    let refuse = |message: &str| Error::invalid("url", message);
    if address.len() > MAX_URL_BYTES {
        return Err(refuse("An address can have at most 2,000 characters."));
    }
    let url = Url::parse(address).ok().filter(|url| url.has_host() && !address.contains(char::is_whitespace));
    let mut url = url.ok_or_else(|| refuse("Enter the whole address and nothing else, such as https://example.org/hook."))?;
    if !url.username().is_empty() || url.password().is_some() {
        return Err(refuse(
            "Leave the user name and password out of the address. For a webhook or a channel, use the Authorization header instead.",
        ));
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

pub(super) fn check_types(types: &[String]) -> Result<Option<Vec<String>>> {
    if let Some(unknown) = types.iter().find(|kind| !EVENT_TYPES.contains(&kind.as_str())) {
        return Err(Error::invalid("types", format!("“{unknown}” is not a type of event. Choose from {}.", EVENT_TYPES.join(", "))));
    }
    let chosen = EVENT_TYPES.into_iter().map(String::from).filter(|kind| types.contains(kind));
    Ok((!types.is_empty()).then(|| chosen.collect()))
}

pub(super) fn check_name(name: &str) -> Result<Option<&str>> {
    (!name.trim().is_empty()).then(|| identifiers::name("name", name)).transpose()
}

pub(super) fn check_token(kind: ConnectionKind, token: &str) -> Result<String> {
    if !kind.has_token() {
        return Err(Error::invalid("token", "This kind of integration has no token."));
    }
    let token = token.trim();
    if token.is_empty() || token.len() > MAX_TOKEN_BYTES || !token.bytes().all(|byte| byte.is_ascii_graphic()) {
        return Err(Error::invalid("token", "Paste the token alone, without spaces or quotes."));
    }
    Ok(token.to_owned())
}
