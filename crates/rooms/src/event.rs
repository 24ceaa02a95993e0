//! The events that a room handles.

use std::sync::Arc;

use bytes::Bytes;
use db::log::DocumentState;
use model::ids::AccountId;
use model::token::Scope;
use tokio::sync::oneshot;
use tokio::time::Instant;

use super::peer::{CloseReason, PeerIdentity, SinkGuard};
use super::{AnchorRange, CommittedText, EditTransaction, RoomError, ServerEdit};

/// The channel for a room's response.
pub type Reply<T> = oneshot::Sender<Result<T, RoomError>>;

/// Resolved UTF-16 ranges, each `None` if either end does not resolve.
pub type ResolvedRanges = Vec<Option<(u32, u32)>>;

/// Ranges as relative positions, each `None` if it is past the end of the text.
pub type AnchorRanges = Vec<Option<AnchorRange>>;

/// A notification or request to a room.
#[derive(Debug)]
pub enum RoomEvent {
    /// A peer connected.
    Join(JoinRequest),
    /// A reader connected, for presence only. Its frames and its leaving arrive like a peer's.
    Attend(JoinRequest),
    /// A peer sent a frame.
    Frame(u64, Bytes),
    /// A peer disconnected.
    Leave(u64),
    /// Requests the committed text.
    Read(Reply<CommittedText>),
    /// Requests a server edit.
    Edit(ServerEdit, Option<Arc<dyn EditTransaction>>, Reply<i64>),
    /// Requests the offsets of ranges.
    Resolve(Vec<AnchorRange>, Reply<(CommittedText, ResolvedRanges)>),
    /// Requests relative positions in the text at a seq. The reply is `None` if the text has changed since.
    Anchor(i64, Vec<(u32, u32)>, Reply<Option<AnchorRanges>>),
    /// Reports the document's state in the database, or `None` if it was deleted, and when the database was asked.
    State(Option<DocumentState>, Instant, oneshot::Sender<()>),
    /// Reports that the log has grown to this seq.
    HeadAdvanced(i64),
    /// Reports an account's current access.
    Access(AccountId, DocumentAccess, oneshot::Sender<()>),
}

/// What an account may do in a document.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DocumentAccess {
    Write,
    Read,
    None,
    /// The access could not be checked.
    Unknown,
}

/// A new connection.
#[derive(Debug)]
pub struct JoinRequest {
    /// The connection's id, unique in the process.
    pub peer: u64,
    pub identity: PeerIdentity,
    pub token: Option<model::ids::TokenId>,
    /// The token's scope in this document, where `draft` is one of the other two. A browser session is limited only by its account's role.
    pub scope: Scope,
    /// Whether the account may write.
    pub may_write: bool,
    /// Whether the client understands acknowledgements.
    pub acks: bool,
    pub(super) sink: SinkGuard,
}

impl RoomEvent {
    /// Replies with an error to an event that cannot be served.
    pub fn fail(self, error: &RoomError) {
        match self {
            Self::Join(join) | Self::Attend(join) => join.sink.0.close(match error {
                RoomError::NotFound => CloseReason::NOT_FOUND,
                RoomError::Damaged => CloseReason::INTERNAL_ERROR,
                _ => CloseReason::TRY_LATER,
            }),
            Self::Read(reply) => drop(reply.send(Err(error.clone()))),
            Self::Edit(_, _, reply) => drop(reply.send(Err(error.clone()))),
            Self::Resolve(_, reply) => drop(reply.send(Err(error.clone()))),
            Self::Anchor(_, _, reply) => drop(reply.send(Err(error.clone()))),
            Self::Frame(..) | Self::Leave(_) | Self::State(..) | Self::HeadAdvanced(_) | Self::Access(..) => {}
        }
    }
}
