//! An in-memory connection to a room, which queues the room's messages for the test.

use std::sync::{Arc, Mutex, OnceLock};

use bytes::Bytes;
use rooms::{CloseReason, PeerSink};
use tokio::sync::mpsc;

/// How many messages the receiver may fall behind.
const MAX_QUEUED: usize = 512;

#[derive(Debug)]
struct Queue {
    messages: Mutex<Option<mpsc::Sender<Bytes>>>,
    closing: Arc<OnceLock<CloseReason>>,
}

/// The receiving end of the connection.
#[derive(Debug)]
pub struct RoomReceiver {
    messages: mpsc::Receiver<Bytes>,
    closing: Arc<OnceLock<CloseReason>>,
}

/// Creates a connection and its receiving end.
pub fn room_channel() -> (Arc<dyn PeerSink>, RoomReceiver) {
    let ((sender, messages), closing) = (mpsc::channel(MAX_QUEUED), Arc::<OnceLock<CloseReason>>::default());
    (Arc::new(Queue { messages: Mutex::new(Some(sender)), closing: closing.clone() }), RoomReceiver { messages, closing })
}

impl PeerSink for Queue {
    fn send(&self, message: Bytes) -> bool {
        let sender = self.messages.lock().unwrap();
        !matches!(sender.as_ref().map(|sender| sender.try_send(message)), Some(Err(mpsc::error::TrySendError::Full(_))))
    }

    fn close(&self, close: CloseReason) {
        let _ = self.closing.set(close);
        *self.messages.lock().unwrap() = None;
    }

    fn recheck_credentials(&self) {}
}

impl RoomReceiver {
    /// Waits for the next message. Returns the close reason once the connection has ended.
    pub async fn next(&mut self) -> Result<Bytes, CloseReason> {
        self.messages.recv().await.ok_or_else(|| *self.closing.get().expect("a reason"))
    }
}
