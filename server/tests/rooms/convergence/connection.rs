//! A connection to a room that tracks which frames, and so which edits, were sent and acknowledged.

use bytes::Bytes;
use futures::FutureExt;
use rooms::varint::{Malformed, Reader};
use rooms::{CloseReason, Peer, wire};
use testkit::outlet::RoomReceiver;

pub struct Connection {
    peer: Peer,
    receiver: RoomReceiver,
    /// Whether it holds back edits until it has answered the server's sync step 1, as a page does.
    waits_for_sync: bool,
    sent: u64,
    acked: u64,
    answered: bool,
    /// Whether its own sync step 1 was answered.
    synced: bool,
    pub refused: u64,
    /// Each sent frame's number, with the number of edits that are on disk once it is acknowledged.
    frames: Vec<(u64, usize)>,
    /// The carets received, as Yjs client and name.
    pub carets: Vec<(u64, String)>,
}

impl Connection {
    pub fn new(peer: Peer, receiver: RoomReceiver, waits_for_sync: bool) -> Self {
        Self {
            peer,
            receiver,
            waits_for_sync,
            sent: 0,
            acked: 0,
            answered: false,
            synced: false,
            refused: 0,
            frames: Vec::new(),
            carets: Vec::new(),
        }
    }

    /// Sends frames that contain all edits up to `done`.
    pub async fn send(&mut self, frames: Vec<Bytes>, done: usize) {
        for frame in frames {
            let (edit, answer) = match wire::parse(&frame) {
                Ok(wire::Message::Step2(_)) => (true, true),
                Ok(wire::Message::Update(_)) => (true, false),
                _ => (false, false),
            };
            self.answered |= answer;
            if edit && self.waits_for_sync && !self.answered {
                // The sync reply will contain it.
                continue;
            }
            self.sent += u64::from(edit);
            // An edit sent before the sync reply guarantees nothing about earlier edits.
            if edit && self.answered {
                self.frames.push((self.sent, done));
            }
            // A stopped room is detected on the next receive.
            self.peer.send(frame).await;
        }
    }

    /// Returns the frames received so far, or the close reason.
    pub fn receive(&mut self) -> Result<Vec<Bytes>, CloseReason> {
        let mut frames = Vec::new();
        while let Some(frame) = self.receiver.next().now_or_never() {
            frames.push(frame?);
        }
        for frame in &frames {
            self.count(frame);
        }
        Ok(frames)
    }

    fn count(&mut self, frame: &[u8]) {
        match wire::parse(frame).expect("the server speaks clearly") {
            wire::Message::Step2(_) => self.synced = true,
            wire::Message::Awareness(states) => self.record_carets(states).expect("carets"),
            wire::Message::Unknown => {
                let mut reader = Reader::new(frame);
                match reader.number().expect("a kind") {
                    100 => self.acked = reader.number().expect("a count"),
                    102 => self.refused += 1,
                    _ => {}
                }
            }
            _ => {}
        }
    }

    fn record_carets(&mut self, states: &[u8]) -> Result<(), Malformed> {
        let mut reader = Reader::new(states);
        for _ in 0..reader.number()? {
            let (client, _, state) = (reader.number()?, reader.number()?, reader.text()?);
            let state: serde_json::Value = serde_json::from_str(state).map_err(|_| Malformed)?;
            if let Some(name) = state["user"]["name"].as_str() {
                self.carets.push((client, name.to_owned()));
            }
        }
        Ok(())
    }

    /// Returns how many edits are acknowledged.
    pub fn acknowledged_edits(&self) -> usize {
        self.frames.iter().filter(|(frame, _)| *frame <= self.acked).map(|(_, done)| *done).max().unwrap_or(0)
    }

    /// Returns whether everything is saved and the others' edits have arrived.
    pub fn is_settled(&self) -> bool {
        self.synced && self.answered && self.acked == self.sent
    }

    /// Returns whether an edit would be sent before the sync reply, which contains all offline deletions.
    pub fn edits_before_sync(&self) -> bool {
        !self.waits_for_sync && !self.answered
    }

    /// Returns whether its sync step 1 was answered.
    pub fn is_synced(&self) -> bool {
        self.synced
    }

    /// Returns whether its edits are saved or refused.
    pub fn has_outcome(&self) -> bool {
        self.refused > 0 || (self.answered && self.acked == self.sent)
    }

    /// Describes its state for a timeout message.
    pub fn describe(&self) -> String {
        let Self { sent, acked, answered, synced, refused, .. } = self;
        format!("sent {sent}, acknowledged {acked}, answered {answered}, synced {synced}, refused {refused}")
    }
}
