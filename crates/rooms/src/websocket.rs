//! The websocket framing between a room and its peers.

mod frame;
pub mod incoming;
pub mod outgoing;
