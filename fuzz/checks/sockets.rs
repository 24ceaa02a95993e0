//! Fuzz check that a client's bytes yield the same frames and errors whether they arrive whole or in chunks.

use std::sync::Arc;

use rooms::websocket::incoming::{FrameParser, IncomingFrame, ReadError};
use tokio::sync::Semaphore;

/// The longest accepted message. A message over 64 KiB takes semaphore permits, and there are enough for one such message.
const MAX_MESSAGE_BYTES: usize = 100_000;

/// The first byte sets the chunk size.
///
/// # Panics
///
/// If an invariant is violated.
pub fn check(input: &[u8]) {
    let Some((&piece, bytes)) = input.split_first() else { return };
    let permits = Arc::new(Semaphore::new(MAX_MESSAGE_BYTES));
    assert_eq!(read(bytes, usize::from(piece) + 1, &permits), read(bytes, bytes.len().max(1), &permits));
    assert_eq!(permits.available_permits(), MAX_MESSAGE_BYTES, "a closed parser holds no permits");
}

/// Returns the parsed frames and the error that ended them, if any.
fn read(bytes: &[u8], piece: usize, permits: &Arc<Semaphore>) -> (Vec<IncomingFrame>, Result<(), ReadError>) {
    let (mut frames, mut all) = (FrameParser::new(&[], MAX_MESSAGE_BYTES, permits.clone()), Vec::new());
    for piece in bytes.chunks(piece) {
        frames.buffer().extend_from_slice(piece);
        loop {
            match frames.next_frame() {
                Ok(Some(frame)) => all.push(frame),
                Ok(None) => break,
                Err(end) => return (all, Err(end)),
            }
        }
        frames.release_buffer();
    }
    (all, Ok(()))
}
