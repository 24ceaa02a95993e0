//! A server that has a key and may reach loopback, with the team and the people of the service's tests. No worker runs by itself.

use std::ops::Deref;

use api::integrations::{AddConnection, EditConnection, ListConnections, ListDeliveries};
use model::ids::ConnectionId;
use model::integration::{Connection, ConnectionKind, Delivery, NewSecret};
use platform::outgoing::Guarded;
use serde_json::{Value, json};
use service::{Integrations, Service};
use sqlx::PgPool;
use testkit::world::World;
use time::Duration;

pub use super::receiver::{Answer, Received, Receiver};
use crate::common::{Server, ServerOptions};
pub use testkit::world::SLUG;

pub const KEY: &str = "0123456789abcdef0123456789abcdef";

/// Returns the settings of a server that has these keys and may reach loopback.
pub fn integrations(keys: &str) -> Integrations {
    Integrations { keys: keys.parse().expect("keys"), client: Guarded::new(vec!["127.0.0.1".parse().expect("an address")], None) }
}

pub struct Fixture {
    pub server: Server,
    world: World,
}

impl Deref for Fixture {
    type Target = World;

    fn deref(&self) -> &World {
        &self.world
    }
}

impl Fixture {
    pub async fn new(db: PgPool) -> Self {
        Self::with(db, ServerOptions::default()).await
    }

    /// Starts a server with more options, such as e-mail.
    pub async fn with(db: PgPool, options: ServerOptions) -> Self {
        let server = Server::start_with(db.clone(), ServerOptions { integrations: integrations(KEY), ..options }).await;
        Self { world: World { service: server.service.clone(), ..World::new(db).await }, server }
    }

    /// Returns the service as it is after a restart with other settings.
    pub fn service_with(&self, integrations: Integrations) -> Service {
        self.service.clone().with_integrations(integrations)
    }

    /// Adds a connection as Di, the admin.
    pub async fn connect(&self, kind: ConnectionKind, url: &str, token: &str) -> NewSecret {
        self.service.call(&self.di, AddConnection { token: token.into(), ..new_connection(kind, url) }).await.expect("a connection")
    }

    /// Adds a webhook for one type of event.
    pub async fn hook(&self, receiver: &Receiver, event: &str) -> ConnectionId {
        let add = AddConnection { types: vec![event.into()], ..new_connection(ConnectionKind::Webhook, &receiver.url) };
        self.service.call(&self.di, add).await.expect("a webhook").connection.id
    }

    /// Changes some fields of a connection as Di.
    pub async fn edit_connection(&self, id: ConnectionId, mut fields: Value) -> model::error::Result<Connection> {
        (fields["team"], fields["connection"]) = (json!(SLUG), json!(id));
        self.service.call(&self.di, serde_json::from_value::<EditConnection>(fields).expect("an edit")).await
    }

    /// Runs the jobs and the deliveries that are due, and waits for the answers.
    pub async fn deliver(&self) {
        self.service.run_due_jobs().await.expect("jobs");
        self.service.send_due_deliveries().await.expect("deliveries");
    }

    /// Does the same after moving the clock.
    pub async fn deliver_after(&self, time: Duration) {
        self.server.advance_clock(time);
        self.deliver().await;
    }

    /// Returns a connection as its page shows it.
    pub async fn connection(&self, id: ConnectionId) -> Connection {
        let all = self.service.call(&self.di, ListConnections { team: SLUG.into() }).await.expect("connections");
        all.items.into_iter().find(|connection| connection.id == id).expect("the connection")
    }

    /// Returns a connection's log, newest first.
    pub async fn log(&self, connection: ConnectionId) -> Vec<Delivery> {
        self.service.call(&self.di, ListDeliveries { team: SLUG.into(), connection, after: None }).await.expect("a log").items
    }
}

pub fn new_connection(kind: ConnectionKind, url: &str) -> AddConnection {
    let (name, token, authorization) = (String::new(), String::new(), String::new());
    AddConnection { team: SLUG.into(), kind, name, url: url.into(), token, authorization, types: Vec::new(), requires_design: false }
}
