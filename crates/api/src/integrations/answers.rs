//! The bodies of the REST answers. Clients rely on them, so fields may only be added.

use model::account::Person;
use model::integration::{Connection, ConnectionKind, Connections, Delivery, NewSecret};
use model::page::Page;
use serde::Serialize;
use time::OffsetDateTime;
use uuid::Uuid;

use crate::rest::{ToSchema, all, enums};

/// A team's integration with a webhook receiver, a chat or a code host.
#[derive(Serialize, ToSchema)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub struct Hook {
    id: Uuid,
    #[schema(value_type = enums::ConnectionKinds)]
    kind: ConnectionKind,
    /// What an admin has called it.
    name: Option<String>,
    /// The name of the admin who added it. Null if that is not known.
    added_by: Option<String>,
    added_by_id: Option<Uuid>,
    /// The name of the admin who has taken it over.
    taken_over_by: Option<String>,
    taken_over_by_id: Option<Uuid>,
    /// Whether the admin responsible for it has left, is suspended or is no longer an admin, or the token that set it up was revoked.
    /// Only a code host stays on then.
    orphaned: bool,
    /// The part of its address that is no secret.
    label: String,
    /// The types of event that a webhook has chosen. Null if it gets all, or is no webhook.
    types: Option<Vec<String>>,
    /// For a code host, whether a pull request that names no design fails.
    requires_design: bool,
    /// For a code host, the address to which it must send its pull request events.
    inbound_url: Option<String>,
    on: bool,
    /// Why it is off, or why its last attempt failed. Null while all is well.
    problem: Option<String>,
    /// Whether it was given an `Authorization` header.
    has_authorization: bool,
    /// For a code host, when its last event came.
    #[serde(with = "time::serde::rfc3339::option")]
    last_event_at: Option<OffsetDateTime>,
    /// When the last event about a pull request came. If only this is null, the host's webhook may have the wrong events.
    #[serde(with = "time::serde::rfc3339::option")]
    last_pull_request_at: Option<OffsetDateTime>,
}

impl From<Connection> for Hook {
    fn from(connection: Connection) -> Self {
        let id = |person: Option<&Person>| Some(person?.id?.0);
        Self {
            id: connection.id.0,
            kind: connection.kind,
            name: connection.name,
            added_by_id: id(connection.added_by.as_ref()),
            added_by: connection.added_by.map(|person| person.name),
            taken_over_by_id: id(connection.taken_over_by.as_ref()),
            taken_over_by: connection.taken_over_by.map(|person| person.name),
            orphaned: connection.orphaned,
            label: connection.label,
            types: connection.types,
            requires_design: connection.requires_design,
            inbound_url: connection.inbound_url,
            on: connection.off.is_none(),
            problem: connection.off.or(connection.problem),
            has_authorization: connection.has_authorization,
            last_event_at: connection.last_event_at,
            last_pull_request_at: connection.last_pull_request_at,
        }
    }
}

#[derive(Serialize, ToSchema)]
pub struct HookList {
    items: Vec<Hook>,
    /// Whether the server has a key for secrets. Without one, nothing can be added.
    has_key: bool,
}

impl From<Connections> for HookList {
    fn from(Connections { items, has_key }: Connections) -> Self {
        Self { items: all(items), has_key }
    }
}

#[derive(Serialize, ToSchema)]
pub struct HookWithSecret {
    hook: Hook,
    /// What signs its webhooks. Null for chat, and in a response that is repeated for an `Idempotency-Key`: renew it then.
    secret: Option<String>,
}

impl From<NewSecret> for HookWithSecret {
    fn from(NewSecret { connection, secret }: NewSecret) -> Self {
        Self { hook: connection.into(), secret }
    }
}

/// Something that was sent to a hook, or waits for it.
#[derive(Serialize, ToSchema)]
pub struct HookDelivery {
    id: Uuid,
    /// Such as `proposal.sent` or `hook.test`.
    r#type: String,
    /// The number of the design that it is about.
    design: Option<i32>,
    /// `waiting`, `delivered`, `failed`, or `skipped` if there was nothing to send.
    state: &'static str,
    attempts: i32,
    /// What became of the last attempt, in Quorum's own words.
    outcome: Option<String>,
    #[serde(with = "time::serde::rfc3339")]
    at: OffsetDateTime,
    /// When it is tried next, if it waits after a failure.
    #[serde(with = "time::serde::rfc3339::option")]
    next_attempt: Option<OffsetDateTime>,
}

impl From<Delivery> for HookDelivery {
    fn from(Delivery { id, r#type, design, state, attempts, outcome, at, next_attempt }: Delivery) -> Self {
        Self { id: id.0, r#type, design, state: state.as_str(), attempts, outcome, at, next_attempt }
    }
}

#[derive(Serialize, ToSchema)]
pub struct HookDeliveryPage {
    items: Vec<HookDelivery>,
    /// Pass it as `after`. Null on the last page.
    next: Option<String>,
}

impl From<Page<Delivery>> for HookDeliveryPage {
    fn from(Page { items, next }: Page<Delivery>) -> Self {
        Self { items: all(items), next }
    }
}
