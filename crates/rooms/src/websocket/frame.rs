//! An outgoing websocket frame. All its recipients share the payload.

use std::io::{IoSlice, Result};

use bytes::{Buf, Bytes};
use socket2::SockRef;
use tokio_tungstenite::tungstenite::protocol::CloseFrame;
use tokio_tungstenite::tungstenite::protocol::frame::coding::{Control, Data, OpCode};
use tokio_tungstenite::tungstenite::protocol::frame::{Frame as Whole, FrameHeader};

use crate::CloseReason;

/// The longest header of a frame from a server.
const MAX_HEADER_BYTES: usize = 10;

/// Frames up to this size are copied into one buffer, which is cheaper than a vectored write.
const MAX_COPIED_BYTES: usize = 512;

/// The unwritten part of a frame.
#[derive(Debug)]
pub struct OutgoingFrame {
    head: [u8; MAX_HEADER_BYTES],
    /// The unwritten range of the header.
    head_range: (u8, u8),
    body: Bytes,
}

impl OutgoingFrame {
    pub fn message(body: Bytes) -> Self {
        Self::new(OpCode::Data(Data::Binary), body)
    }

    pub fn ping() -> Self {
        Self::new(OpCode::Control(Control::Ping), Bytes::new())
    }

    /// Creates a pong that echoes a ping's payload.
    pub fn pong(body: Bytes) -> Self {
        Self::new(OpCode::Control(Control::Pong), body)
    }

    pub fn close(close: CloseReason) -> Self {
        let frame = Whole::close(Some(CloseFrame { code: close.code.into(), reason: close.reason.into() }));
        Self::close_reply(frame.into_payload())
    }

    /// Creates a close frame that echoes the client's payload.
    pub fn close_reply(body: Bytes) -> Self {
        Self::new(OpCode::Control(Control::Close), body)
    }

    fn new(opcode: OpCode, body: Bytes) -> Self {
        let mut head = [0; MAX_HEADER_BYTES];
        let mut rest = &mut head[..];
        let header = FrameHeader { opcode, ..FrameHeader::default() };
        let written = header.format(body.len() as u64, &mut rest).map(|()| MAX_HEADER_BYTES - rest.len());
        // An unmasked header always fits.
        let written = written.unwrap_or_default().try_into().unwrap_or_default();
        Self { head, head_range: (0, written), body }
    }

    /// Returns the header and the payload, for one vectored write.
    pub fn slices(&self) -> [IoSlice<'_>; 2] {
        [IoSlice::new(self.head()), IoSlice::new(&self.body)]
    }

    fn head(&self) -> &[u8] {
        &self.head[usize::from(self.head_range.0)..usize::from(self.head_range.1)]
    }

    /// Sends as much as the socket accepts without blocking, and returns the number of bytes.
    pub fn send(&self, socket: &SockRef<'_>) -> Result<usize> {
        let (head, length) = (self.head().len(), self.head().len() + self.body.len());
        if length > MAX_COPIED_BYTES {
            return socket.send_vectored(&self.slices());
        }
        let mut whole = [0; MAX_COPIED_BYTES];
        whole[..head].copy_from_slice(self.head());
        whole[head..length].copy_from_slice(&self.body);
        socket.send(&whole[..length])
    }

    /// Drops the written bytes. Returns how many of them belong to later frames, or `None` if this frame is not finished.
    pub fn advance(&mut self, bytes: usize) -> Option<usize> {
        let head = bytes.min(self.head().len());
        self.head_range.0 += u8::try_from(head).unwrap_or_default();
        let body = (bytes - head).min(self.body.len());
        self.body.advance(body);
        (self.head().is_empty() && self.body.is_empty()).then_some(bytes - head - body)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn bytes(frame: &OutgoingFrame) -> Vec<u8> {
        frame.slices().iter().flat_map(|slice| slice.iter().copied()).collect()
    }

    #[test]
    fn a_frame_matches_the_librarys_encoding() {
        for length in [0, 1, 125, 126, 65_535, 65_536] {
            let body = Bytes::from(vec![7; length]);
            let mut expected = Vec::new();
            Whole::message(body.clone(), OpCode::Data(Data::Binary), true).format(&mut expected).unwrap();
            assert_eq!(bytes(&OutgoingFrame::message(body)), expected, "{length} bytes");
        }
        let mut expected = Vec::new();
        Whole::close(Some(CloseFrame { code: 4509.into(), reason: "resync".into() })).format(&mut expected).unwrap();
        assert_eq!(bytes(&OutgoingFrame::close(CloseReason::RESYNC)), expected);
    }

    #[test]
    fn partial_writes_add_up_to_the_whole_frame() {
        let whole = bytes(&OutgoingFrame::message(Bytes::from_static(b"a message")));
        for piece in 1..=whole.len() {
            let (mut frame, mut written) = (OutgoingFrame::message(Bytes::from_static(b"a message")), Vec::new());
            let behind = loop {
                let next: Vec<u8> = bytes(&frame).into_iter().take(piece).collect();
                written.extend(&next);
                if let Some(behind) = frame.advance(next.len()) {
                    break behind;
                }
            };
            assert_eq!((&written, behind), (&whole, 0), "in pieces of {piece}");
        }
        assert_eq!(OutgoingFrame::ping().advance(5), Some(3), "the bytes of the next frame are returned");
    }
}
