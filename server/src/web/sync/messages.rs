//! Reads a client's messages from its socket.

use std::sync::Arc;

use rooms::Rooms;
use rooms::websocket::incoming::{FrameParser, IncomingFrame, ReadError, Received};
use rooms::websocket::outgoing::Outgoing;
use tokio::io::AsyncReadExt;
use tokio::net::tcp::OwnedReadHalf;

pub struct MessageReader {
    socket: OwnedReadHalf,
    /// For replies to pings and close frames.
    outgoing: Arc<Outgoing>,
    frames: FrameParser,
    /// Whether the client has disconnected or sent a close frame.
    disconnected: bool,
}

impl MessageReader {
    /// Creates a reader that starts with the bytes read during the handshake.
    pub fn new(socket: OwnedReadHalf, outgoing: Arc<Outgoing>, rooms: &Rooms, early: &[u8]) -> Self {
        let frames = FrameParser::new(early, rooms.limits().message_bytes, rooms.incoming_budget());
        Self { socket, outgoing, frames, disconnected: false }
    }

    /// Waits for the next message or sign of activity. Cancel-safe.
    pub async fn next(&mut self) -> Result<Received, ReadError> {
        while !self.disconnected {
            match self.frames.next_frame()? {
                None => self.read().await,
                Some(IncomingFrame::Received(received)) => return Ok(received),
                Some(IncomingFrame::Ping(body)) => {
                    self.disconnected = !self.outgoing.pong(body);
                    return Ok(Received::Activity);
                }
                Some(IncomingFrame::Close(body)) => {
                    self.outgoing.reply_to_close(body);
                    self.disconnected = true;
                }
            }
        }
        Err(ReadError::Disconnected)
    }

    /// Discards input until the client disconnects.
    pub async fn drain(&mut self) {
        while !self.disconnected {
            if self.next().await.is_err() {
                self.frames.clear();
                self.read().await;
            }
        }
    }

    /// Reads more bytes, or notes that the client is gone.
    async fn read(&mut self) {
        self.frames.release_buffer();
        // Allocate the buffer only once there is something to read.
        let read = match self.socket.readable().await {
            Ok(()) => self.socket.read_buf(self.frames.buffer()).await,
            Err(error) => Err(error),
        };
        self.disconnected = !matches!(read, Ok(1..));
    }
}
