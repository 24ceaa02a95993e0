//! `/sync/{proposal}`: a document's websocket, using the standard y-protocols. The route authenticates the caller and checks the origin
//! before the upgrade; the room checks every message.

use std::sync::Arc;

use axum::response::Response;
use futures::future::BoxFuture;
use messages::MessageReader;
use model::account::Caller;
use model::error::Result;
use model::ids::ProposalId;
use rooms::websocket::outgoing::Outgoing;
use rooms::{CloseReason, PeerSink, Rooms};
use serde::Deserialize;
use tokio::time::{Duration, timeout};

use super::upgrade::{Upgrade, Upgraded};

mod messages;
mod read_loop;

/// How long a client has to answer our close frame. Anything else it sends is discarded.
const CLOSE_TIMEOUT: Duration = Duration::from_secs(2);

/// The query string of `/sync/{proposal}`.
#[derive(Clone, Copy, Debug, Default, Deserialize)]
pub struct SyncQuery {
    /// `acks=1` opts in to messages 100 to 102.
    #[serde(default)]
    pub acks: u8,
    /// `presence=1` joins the page's readers instead of the text's peers.
    #[serde(default)]
    pub presence: u8,
}

/// Authenticates the caller again with the cookie or token that opened the socket.
pub type Reauthenticate = Box<dyn Fn() -> BoxFuture<'static, Result<Caller>> + Send + Sync>;

/// A client's connection to a document.
struct SyncConnection {
    document: ProposalId,
    caller: Caller,
    query: SyncQuery,
    rooms: Rooms,
    reauthenticate: Reauthenticate,
}

/// Upgrades the request to a connection to the document. Permissions are checked after the upgrade and reported by a close code.
pub fn upgrade(
    upgrade: Upgrade,
    document: ProposalId,
    caller: Caller,
    query: SyncQuery,
    rooms: Rooms,
    reauthenticate: Reauthenticate,
) -> Response {
    let client = SyncConnection { document, caller, query, rooms, reauthenticate };
    upgrade.then(move |connection| client.rooms.clone().track(client.serve(connection)))
}

impl SyncConnection {
    /// Serves one socket until it ends, then sends the close reason.
    async fn serve(self, connection: Upgraded) {
        let stall = self.rooms.limits().write_timeout;
        let (from, to) = connection.socket.into_split();
        let outgoing = Outgoing::new(to, self.rooms.clone());
        let mut messages = MessageReader::new(from, outgoing.clone(), &self.rooms, &connection.early);
        if let Some(close) = self.join_and_read(&mut messages, &outgoing).await {
            outgoing.close(close);
        }
        // Do not wait for a client that reads very slowly.
        let _ = timeout(stall, outgoing.flushed()).await;
        // Wait for the client's close frame: closing with unread input would discard our last frames, including acknowledgements.
        let _ = timeout(CLOSE_TIMEOUT, messages.drain()).await;
        outgoing.abort();
    }

    /// Joins the room and reads until the connection should end. Returns the close frame to send, if any.
    async fn join_and_read(&self, messages: &mut MessageReader, outgoing: &Arc<Outgoing>) -> Option<CloseReason> {
        // Boxed, or this short-lived future's memory would be held for the whole connection.
        let joined = if self.query.presence == 1 {
            Box::pin(self.rooms.attend(self.document, &self.caller, outgoing.clone())).await
        } else {
            Box::pin(self.rooms.connect(self.document, &self.caller, self.query.acks == 1, outgoing.clone())).await
        };
        match joined {
            Ok(peer) => self.read(messages, outgoing, &peer).await,
            Err(close) => Some(close),
        }
    }
}
