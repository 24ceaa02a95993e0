//! Parses a client's bytes into websocket frames.
//!
//! The library that the tests and `/events` use keeps a buffer per connection as large as its largest message so far. With messages as
//! large as documents, a few hundred connections would hold gigabytes. Here an idle connection holds nothing, and an active connection
//! holds only what has arrived. <https://www.rfc-editor.org/rfc/rfc6455#section-5>

use std::io::Cursor;
use std::sync::Arc;

use bytes::{Buf, Bytes, BytesMut};
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio_tungstenite::tungstenite::protocol::frame::FrameHeader;
use tokio_tungstenite::tungstenite::protocol::frame::coding::{Control, Data, OpCode};

/// Bytes to read at a time, unless more are expected.
const CHUNK: usize = 4 << 10;

/// A longer message reserves memory from a shared budget while it arrives and until it is handled.
const LARGE_MESSAGE_BYTES: usize = 64 << 10;

/// The longest payload of a ping, pong or close frame.
const MAX_CONTROL_BYTES: usize = 125;

/// What a client sent.
#[derive(Debug, PartialEq, Eq)]
pub enum Received {
    Message(Bytes),
    /// A ping, a pong or a fragment of a message.
    Activity,
}

/// Why reading ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReadError {
    Disconnected,
    /// An invalid client frame, or a text frame.
    Malformed,
    /// A message over the limit.
    TooLarge,
    /// A large message arrived while the shared memory budget was used up.
    NoMemory,
}

/// An incremental frame parser.
#[derive(Debug)]
pub struct FrameParser {
    input: BytesMut,
    /// The bytes known to be missing from the next frame.
    missing: usize,
    /// The fragments of an unfinished message.
    partial: Option<BytesMut>,
    max_message_bytes: usize,
    /// The shared memory budget for large messages, in bytes.
    memory: Arc<Semaphore>,
    /// The share of the budget that the current message holds.
    permit: Option<OwnedSemaphorePermit>,
}

/// A large message, which holds its share of the budget until it is dropped.
struct LargeMessage {
    body: BytesMut,
    _permit: OwnedSemaphorePermit,
}

impl AsRef<[u8]> for LargeMessage {
    fn as_ref(&self) -> &[u8] {
        &self.body
    }
}

#[derive(Debug, PartialEq, Eq)]
pub enum IncomingFrame {
    Received(Received),
    /// A ping with the payload to echo.
    Ping(Bytes),
    /// A close frame with the payload to echo.
    Close(Bytes),
}

impl FrameParser {
    /// Creates a parser that starts with the bytes read during the handshake.
    pub fn new(early: &[u8], max_message_bytes: usize, memory: Arc<Semaphore>) -> Self {
        Self { input: BytesMut::from(early), missing: 0, partial: None, max_message_bytes, memory, permit: None }
    }

    /// Returns the buffer to read into.
    pub fn buffer(&mut self) -> &mut BytesMut {
        self.input.reserve(self.missing.max(CHUNK));
        &mut self.input
    }

    /// Frees the buffer if it is empty, so that an idle client holds no memory.
    pub fn release_buffer(&mut self) {
        if self.input.is_empty() {
            self.input = BytesMut::new();
        }
    }

    /// Discards all buffered input.
    pub fn clear(&mut self) {
        (self.input, self.missing, self.partial, self.permit) = (BytesMut::new(), 0, None, None);
    }

    /// Returns the next frame once it has fully arrived.
    pub fn next_frame(&mut self) -> Result<Option<IncomingFrame>, ReadError> {
        let mut read = Cursor::new(&self.input[..]);
        let Some((header, length)) = FrameHeader::parse(&mut read).map_err(|_| ReadError::Malformed)? else {
            return Ok(None);
        };
        let head = usize::try_from(read.position()).map_err(|_| ReadError::Malformed)?;
        let length = usize::try_from(length).map_err(|_| ReadError::TooLarge)?;
        let mask = self.validate(&header, length)?;
        if matches!(header.opcode, OpCode::Data(_)) {
            self.reserve_memory(length)?;
        }
        self.missing = (head + length).saturating_sub(self.input.len());
        if self.missing > 0 {
            return Ok(None);
        }
        self.input.advance(head);
        // A short payload is copied, so that holding it does not keep the whole read buffer alive.
        let mut body = if length < CHUNK { BytesMut::from(&self.input[..length]) } else { self.input.split_to(length) };
        if length < CHUNK {
            self.input.advance(length);
        }
        unmask(&mut body, mask);
        Ok(Some(self.frame(&header, body)))
    }

    /// Checks that a client may send this frame, and returns its mask.
    fn validate(&self, header: &FrameHeader, length: usize) -> Result<[u8; 4], ReadError> {
        let malformed = match header.opcode {
            OpCode::Control(Control::Reserved(_)) | OpCode::Data(Data::Reserved(_) | Data::Text) => true,
            OpCode::Control(_) => !header.is_final || length > MAX_CONTROL_BYTES,
            OpCode::Data(Data::Binary) => self.partial.is_some(),
            OpCode::Data(Data::Continue) => self.partial.is_none(),
        };
        if malformed || header.rsv1 || header.rsv2 || header.rsv3 {
            return Err(ReadError::Malformed);
        }
        let partial = self.partial.as_ref().map_or(0, BytesMut::len);
        if length > self.max_message_bytes.saturating_sub(partial) {
            return Err(ReadError::TooLarge);
        }
        header.mask.ok_or(ReadError::Malformed)
    }

    /// Reserves memory for `length` more bytes of the current message.
    fn reserve_memory(&mut self, length: usize) -> Result<(), ReadError> {
        let bytes = self.partial.as_ref().map_or(0, BytesMut::len) + length;
        let held_permits = self.permit.as_ref().map_or(0, OwnedSemaphorePermit::num_permits);
        if bytes <= LARGE_MESSAGE_BYTES || bytes <= held_permits {
            return Ok(());
        }
        let more = u32::try_from(bytes - held_permits).map_err(|_| ReadError::TooLarge)?;
        let more = self.memory.clone().try_acquire_many_owned(more).map_err(|_| ReadError::NoMemory)?;
        match &mut self.permit {
            Some(permit) => permit.merge(more),
            None => self.permit = Some(more),
        }
        Ok(())
    }

    /// Interprets a validated frame.
    fn frame(&mut self, header: &FrameHeader, body: BytesMut) -> IncomingFrame {
        match header.opcode {
            OpCode::Control(Control::Close) => IncomingFrame::Close(body.freeze()),
            OpCode::Control(Control::Ping) => IncomingFrame::Ping(body.freeze()),
            OpCode::Control(_) => IncomingFrame::Received(Received::Activity),
            OpCode::Data(_) => {
                let whole = match self.partial.take() {
                    None => body,
                    Some(mut partial) => {
                        partial.extend_from_slice(&body);
                        partial
                    }
                };
                if header.is_final {
                    return IncomingFrame::Received(Received::Message(match self.permit.take() {
                        Some(permit) => Bytes::from_owner(LargeMessage { body: whole, _permit: permit }),
                        None => whole.freeze(),
                    }));
                }
                self.partial = Some(whole);
                IncomingFrame::Received(Received::Activity)
            }
        }
    }
}

/// Removes the mask that clients apply so that proxies cannot misread the payload.
fn unmask(body: &mut [u8], mask: [u8; 4]) {
    let [a, b, c, d] = mask;
    let key = u64::from_ne_bytes([a, b, c, d, a, b, c, d]);
    let (words, rest) = body.as_chunks_mut();
    for word in words {
        *word = (u64::from_ne_bytes(*word) ^ key).to_ne_bytes();
    }
    for (byte, key) in rest.iter_mut().zip(mask.iter().cycle()) {
        *byte ^= key;
    }
}

#[cfg(test)]
mod tests {
    use proptest::collection::vec;
    use proptest::prelude::*;
    use tokio_tungstenite::tungstenite::protocol::frame::Frame as Written;

    use super::*;

    const MAX_BYTES: usize = 20_000;

    fn frames() -> FrameParser {
        FrameParser::new(&[], MAX_BYTES, Arc::new(Semaphore::new(0)))
    }

    /// Encodes a frame as a client library would.
    fn encode(opcode: OpCode, body: &[u8], last: bool) -> Vec<u8> {
        let header = FrameHeader { opcode, is_final: last, mask: Some([1, 2, 3, 250]), ..FrameHeader::default() };
        let mut bytes = Vec::new();
        Written::from_payload(header, body.to_vec().into()).format(&mut bytes).unwrap();
        bytes
    }

    fn binary(body: &[u8]) -> Vec<u8> {
        encode(OpCode::Data(Data::Binary), body, true)
    }

    /// Parses bytes that arrive in pieces of the given size.
    fn parse_all(bytes: &[u8], piece: usize) -> Result<Vec<IncomingFrame>, ReadError> {
        let (mut frames, mut all) = (frames(), Vec::new());
        for piece in bytes.chunks(piece) {
            frames.buffer().extend_from_slice(piece);
            while let Some(frame) = frames.next_frame()? {
                all.push(frame);
            }
        }
        frames.release_buffer();
        assert!(!frames.input.is_empty() || frames.input.capacity() == 0, "something is kept for a client that says nothing");
        Ok(all)
    }

    proptest! {
        #[test]
        fn messages_are_reassembled_from_any_split(
            sent in vec((vec(any::<u8>(), 0..9_000), 1..4_000_usize, any::<bool>()), 1..6), piece in 1..9_000_usize,
        ) {
            let mut bytes = Vec::new();
            for (body, part, ping) in &sent {
                let parts: Vec<&[u8]> = if body.is_empty() { vec![&[]] } else { body.chunks(*part).collect() };
                for (n, some) in parts.iter().enumerate() {
                    let opcode = if n == 0 { Data::Binary } else { Data::Continue };
                    bytes.extend(encode(OpCode::Data(opcode), some, n + 1 == parts.len()));
                    if *ping {
                        bytes.extend(encode(OpCode::Control(Control::Ping), b"there?", true));
                    }
                }
            }
            let all = parse_all(&bytes, piece).unwrap();
            let pings = all.iter().filter(|frame| **frame == IncomingFrame::Ping(Bytes::from_static(b"there?"))).count();
            prop_assert_eq!(pings, sent.iter().filter(|sent| sent.2).map(|sent| sent.0.len().div_ceil(sent.1).max(1)).sum::<usize>());
            let messages: Vec<Bytes> =
                all.into_iter().filter_map(|frame| if let IncomingFrame::Received(Received::Message(body)) = frame { Some(body) } else { None }).collect();
            prop_assert_eq!(messages, sent.into_iter().map(|(body, ..)| Bytes::from(body)).collect::<Vec<_>>());
        }

        #[test]
        fn any_input_is_parsed_or_rejected(bytes in vec(any::<u8>(), 0..300), piece in 1..300_usize) {
            let _ = parse_all(&bytes, piece);
        }
    }

    #[test]
    fn a_large_message_holds_its_memory_until_it_is_handled() {
        let memory = Arc::new(Semaphore::new(5 * LARGE_MESSAGE_BYTES));
        let frames = || FrameParser::new(&[], 9 * LARGE_MESSAGE_BYTES, memory.clone());
        let (first, rest) = (encode(OpCode::Data(Data::Binary), &vec![1; LARGE_MESSAGE_BYTES], false), &vec![2; 2 * LARGE_MESSAGE_BYTES]);
        let last = encode(OpCode::Data(Data::Continue), rest, true);
        let mut one = frames();
        one.buffer().extend_from_slice(&[&first[..], &last[..20]].concat());
        assert_eq!(one.next_frame(), Ok(Some(IncomingFrame::Received(Received::Activity))));
        assert_eq!(memory.available_permits(), 5 * LARGE_MESSAGE_BYTES, "what is as long as a small one needs none");
        assert_eq!([one.next_frame(), one.next_frame()], [Ok(None), Ok(None)]);
        assert_eq!(memory.available_permits(), 2 * LARGE_MESSAGE_BYTES);

        let mut other = frames();
        other.buffer().extend_from_slice(&binary(rest)[..20]);
        assert_eq!(other.next_frame(), Ok(None));
        let mut third = frames();
        third.buffer().extend_from_slice(&binary(&vec![3; LARGE_MESSAGE_BYTES + 1])[..20]);
        assert_eq!(third.next_frame(), Err(ReadError::NoMemory));
        drop(other);

        one.buffer().extend_from_slice(&last[20..]);
        let Ok(Some(IncomingFrame::Received(Received::Message(message)))) = one.next_frame() else { panic!("no message") };
        assert_eq!(message.len(), 3 * LARGE_MESSAGE_BYTES);
        let kept = message.slice(9..);
        drop((one, message));
        assert_eq!(memory.available_permits(), 2 * LARGE_MESSAGE_BYTES, "a room still has it");
        drop(kept);
        assert_eq!(memory.available_permits(), 5 * LARGE_MESSAGE_BYTES);
    }

    #[test]
    fn invalid_frames_end_the_connection() {
        let [text, more] = [Data::Text, Data::Continue].map(OpCode::Data);
        let part = encode(OpCode::Data(Data::Binary), b"one", false);
        let mut bare = Vec::new();
        Written::message(b"bare".to_vec(), OpCode::Data(Data::Binary), true).format(&mut bare).unwrap();
        let mut marked = binary(b"marked");
        marked[0] |= 0x40;
        for (bytes, why) in [
            (encode(text, b"words", true), ReadError::Malformed),
            (encode(more, b"of nothing", true), ReadError::Malformed),
            ([part.clone(), binary(b"two")].concat(), ReadError::Malformed),
            (encode(OpCode::Control(Control::Ping), &[0; MAX_CONTROL_BYTES + 1], true), ReadError::Malformed),
            (encode(OpCode::Control(Control::Close), b"", false), ReadError::Malformed),
            (bare, ReadError::Malformed),
            (marked, ReadError::Malformed),
            (binary(&vec![0; MAX_BYTES + 1]), ReadError::TooLarge),
            ([part, encode(more, &vec![0; MAX_BYTES - 2], true)].concat(), ReadError::TooLarge),
            // Only the header of a huge message is read.
            (vec![0x82, 0xff, 0x7f, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 1, 2, 3, 4], ReadError::TooLarge),
        ] {
            assert_eq!(parse_all(&bytes, 7), Err(why), "{bytes:?}");
        }
        assert_eq!(parse_all(&binary(&vec![7; MAX_BYTES]), 999).unwrap().len(), 1);
        let close_frame = encode(OpCode::Control(Control::Close), b"\x03\xe8bye", true);
        assert_eq!(parse_all(&close_frame, 99).unwrap(), [IncomingFrame::Close(Bytes::from_static(b"\x03\xe8bye"))]);
    }
}
