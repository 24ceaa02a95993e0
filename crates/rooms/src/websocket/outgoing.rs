//! Writes from the room to the client. The sender writes directly to the socket: in a large room that is nearly all the work, and waking a
//! task per peer would cost a quarter more. Only what the socket does not accept is queued, and a task runs only while the queue is not
//! empty.

use std::collections::VecDeque;
use std::fmt;
use std::io::{ErrorKind, IoSlice};
use std::mem::take;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};

use bytes::Bytes;
use socket2::SockRef;
use tokio::net::tcp::OwnedWriteHalf;
use tokio::sync::Notify;
use tokio::time::timeout;

use super::frame::OutgoingFrame;
use crate::{CloseReason, PeerSink, Rooms};

/// Queued frames written in one system call.
const FRAMES_PER_WRITE: usize = 32;

/// The memory that a queued frame uses in addition to its payload.
pub const FRAME_OVERHEAD_BYTES: usize = size_of::<OutgoingFrame>();

/// The write half of a socket, with its queue.
pub struct Outgoing {
    socket: OwnedWriteHalf,
    rooms: Rooms,
    /// Held during non-blocking writes, never across an await.
    state: Mutex<State>,
    /// Wakes the socket's read loop, the only waiter.
    wake_reader: Notify,
    me: Weak<Self>,
}

#[derive(Debug, Default)]
struct State {
    /// Frames that the socket has not accepted yet. A task drains them.
    queue: VecDeque<OutgoingFrame>,
    stage: QueueState,
    /// Whether the account's access has changed.
    access_changed: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum QueueState {
    #[default]
    Open,
    /// The close frame is queued or sent; nothing may follow it.
    Closing,
    /// The connection is gone.
    Closed,
}

/// An event for the socket's read loop.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SocketEvent {
    /// The credential must be checked again.
    AccessChanged,
    Ended,
}

impl Outgoing {
    pub fn new(socket: OwnedWriteHalf, rooms: Rooms) -> Arc<Self> {
        Arc::new_cyclic(|me| Self { socket, rooms, state: Mutex::default(), wake_reader: Notify::new(), me: me.clone() })
    }

    pub fn ping(&self) {
        self.send_frame(OutgoingFrame::ping());
    }

    /// Replies to a ping. Returns false if the queue is full.
    pub fn pong(&self, body: Bytes) -> bool {
        self.send_frame(OutgoingFrame::pong(body))
    }

    /// Replies to a close frame, unless we sent ours first.
    pub fn reply_to_close(&self, body: Bytes) {
        self.send_last(OutgoingFrame::close_reply(body));
    }

    /// Waits for the next event for the read loop.
    pub async fn next_event(&self) -> SocketEvent {
        loop {
            {
                let mut state = self.state();
                if state.stage != QueueState::Open {
                    return SocketEvent::Ended;
                }
                if take(&mut state.access_changed) {
                    return SocketEvent::AccessChanged;
                }
            }
            self.wake_reader.notified().await;
        }
    }

    /// Waits until the close frame and everything before it is written or discarded.
    pub async fn flushed(&self) {
        while self.state().is_flushing() {
            self.wake_reader.notified().await;
        }
    }

    /// Ends the connection and discards the queue.
    pub fn abort(&self) {
        self.state().abort();
        self.wake_reader.notify_one();
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Sends a frame if the connection is open. Returns false if the queue is full.
    fn send_frame(&self, frame: OutgoingFrame) -> bool {
        let mut state = self.state();
        if state.stage != QueueState::Open {
            return true;
        }
        let has_space = state.queue.len() < self.rooms.limits().peer_frames;
        if has_space {
            self.write(&mut state, frame);
        }
        has_space
    }

    /// Sends a close frame. Browsers fail a connection on which anything follows one.
    fn send_last(&self, frame: OutgoingFrame) {
        let mut state = self.state();
        if state.stage == QueueState::Open {
            state.stage = QueueState::Closing;
            self.write(&mut state, frame);
            self.wake_reader.notify_one();
        }
    }

    /// Writes as much of a frame as the socket accepts and queues the rest.
    fn write(&self, state: &mut State, mut frame: OutgoingFrame) {
        if state.queue.is_empty() {
            // Bypass tokio's readiness tracking: checking it costs a cache miss per peer, and the socket is nearly always writable.
            match frame.send(&SockRef::from(self.socket.as_ref())) {
                Ok(bytes) if frame.advance(bytes).is_some() => return,
                Ok(_) => {}
                Err(error) if error.kind() == ErrorKind::WouldBlock => {}
                Err(_) => {
                    state.abort();
                    self.wake_reader.notify_one();
                    return;
                }
            }
            // The upgrade cannot fail, because the sender holds a reference.
            self.me.upgrade().map(|me| tokio::spawn(me.drain_queue()));
        }
        state.queue.push_back(frame);
    }

    /// Writes the queue as the socket accepts it. Disconnects a client that accepts nothing for too long.
    async fn drain_queue(self: Arc<Self>) {
        let stall = self.rooms.limits().write_timeout;
        loop {
            let writable = timeout(stall, self.socket.writable()).await;
            let mut state = self.state();
            match writable {
                Ok(Ok(())) => self.write_queued(&mut state),
                Ok(Err(_)) => state.abort(),
                Err(_) => {
                    if state.stage == QueueState::Open {
                        self.rooms.record_stall();
                    }
                    state.abort();
                }
            }
            if state.queue.is_empty() {
                state.queue.shrink_to_fit();
                return self.wake_reader.notify_one();
            }
        }
    }

    fn write_queued(&self, state: &mut State) {
        while !state.queue.is_empty() {
            let mut slices = [IoSlice::new(&[]); 2 * FRAMES_PER_WRITE];
            for (pair, frame) in slices.as_chunks_mut().0.iter_mut().zip(&state.queue) {
                *pair = frame.slices();
            }
            match self.socket.try_write_vectored(&slices) {
                Ok(bytes) => state.advance(bytes),
                Err(error) if error.kind() == ErrorKind::WouldBlock => return,
                Err(_) => state.abort(),
            }
        }
    }
}

impl State {
    /// Returns whether frames must still be written before the connection ends.
    fn is_flushing(&self) -> bool {
        self.stage == QueueState::Closing && !self.queue.is_empty()
    }

    /// Removes the written bytes from the queue.
    fn advance(&mut self, bytes: usize) {
        let mut left = Some(bytes);
        while let (Some(bytes), Some(frame)) = (left, self.queue.front_mut()) {
            left = frame.advance(bytes);
            if left.is_some() {
                self.queue.pop_front();
            }
        }
    }

    fn abort(&mut self) {
        self.stage = QueueState::Closed;
        self.queue.clear();
    }
}

impl PeerSink for Outgoing {
    fn send(&self, message: Bytes) -> bool {
        self.send_frame(OutgoingFrame::message(message))
    }

    fn close(&self, close: CloseReason) {
        self.send_last(OutgoingFrame::close(close));
    }

    fn recheck_credentials(&self) {
        self.state().access_changed = true;
        self.wake_reader.notify_one();
    }
}

impl fmt::Debug for Outgoing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Outgoing").field("state", &self.state).finish_non_exhaustive()
    }
}

#[cfg(test)]
mod tests {
    use bus::Bus;
    use platform::clock::Clock;
    use sqlx::postgres::PgPoolOptions;
    use tokio::io::AsyncReadExt;
    use tokio::net::{TcpListener, TcpStream};
    use tokio::time::Duration;

    use super::*;
    use crate::Limits;

    /// Returns a connection with room for two queued frames and the given stall timeout, and its client.
    async fn connect(stall: Duration) -> (Arc<Outgoing>, TcpStream) {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let client = TcpStream::connect(listener.local_addr().unwrap()).await.unwrap();
        let nowhere = PgPoolOptions::new().connect_lazy("postgres://127.0.0.1:1/nowhere").unwrap();
        let rooms = Rooms::with_limits(
            nowhere,
            Clock::system(),
            &Bus::default(),
            Limits { peer_frames: 2, write_timeout: stall, ..Limits::default() },
        );
        (Outgoing::new(listener.accept().await.unwrap().0.into_split().1, rooms), client)
    }

    #[tokio::test]
    async fn a_full_queue_rejects_messages_and_still_delivers_the_accepted_ones() {
        let (outgoing, mut client) = connect(Duration::from_mins(1)).await;
        let message = Bytes::from(vec![7; 1 << 20]);
        let mut expected = Vec::new();
        while outgoing.send(message.clone()) {
            expected.extend(OutgoingFrame::message(message.clone()).slices().iter().flat_map(|slice| slice.to_vec()));
        }
        outgoing.close(CloseReason::RESYNC);
        outgoing.close(CloseReason::INTERNAL_ERROR);
        expected.extend(OutgoingFrame::close(CloseReason::RESYNC).slices().iter().flat_map(|slice| slice.to_vec()));
        assert!(outgoing.send(message), "it needs no more");
        assert_eq!(outgoing.next_event().await, SocketEvent::Ended);

        let mut read = vec![0; expected.len()];
        client.read_exact(&mut read).await.unwrap();
        assert!(read == expected, "something is missing or out of order");
        outgoing.flushed().await;
        outgoing.abort();
        drop(outgoing);
    }

    #[tokio::test]
    async fn nothing_follows_the_reply_to_a_close_frame() {
        let (outgoing, mut client) = connect(Duration::from_mins(1)).await;
        outgoing.reply_to_close(Bytes::new());
        outgoing.send(Bytes::from_static(b"a colleague's edit"));
        outgoing.close(CloseReason::RESYNC);
        drop(outgoing);

        let mut read = Vec::new();
        client.read_to_end(&mut read).await.unwrap();
        assert_eq!(read, [0x88, 0]);
    }

    #[tokio::test]
    async fn a_stalled_client_is_disconnected_and_counted() {
        let (outgoing, _client) = connect(Duration::from_millis(1)).await;
        while outgoing.send(Bytes::from(vec![7; 1 << 20])) {}
        assert_eq!(outgoing.next_event().await, SocketEvent::Ended);
        assert!(outgoing.rooms.metrics().contains("quorum_slow_peers_closed_total 1"));
    }
}
